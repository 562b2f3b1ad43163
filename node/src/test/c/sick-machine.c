/*
 * Preloaded library that makes the machine of one node ill; see SickMachine.java. The file $SUANPAN_SYMPTOMS has an int for each symptom.
 * Socket buffers always have Linux's usual limit, and the name node.invalid means loopback.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <netdb.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { SYNC_MS, NAME_MS, SENT_LOST_PERCENT, RECEIVED_LOST_PERCENT, JOURNAL_MS, SYMPTOMS };
static const int USUAL_BUFFER_BYTES = 212992;
static const volatile int *symptoms;

__attribute__((constructor)) static void map_symptoms(void) {
    const int file = open(getenv("SUANPAN_SYMPTOMS"), O_RDONLY);
    symptoms = mmap(NULL, SYMPTOMS * sizeof(int), PROT_READ, MAP_SHARED, file, 0);
    close(file);
}

/* Ends early if the machine recovers. */
static void delay(const int symptom) {
    for (int waited_ms = 0; waited_ms < symptoms[symptom]; waited_ms += 10) {
        usleep(10000);
    }
}

static int is_lost(const int socket, const int symptom) {
    int type = 0;
    socklen_t size = sizeof type;
    return symptoms[symptom] > 0 && random() % 100 < symptoms[symptom] && getsockopt(socket, SOL_SOCKET, SO_TYPE, &type, &size) == 0
        && type == SOCK_DGRAM;
}

int fsync(const int file) {
    delay(SYNC_MS);
    return syscall(SYS_fsync, file);
}

int fdatasync(const int file) {
    delay(SYNC_MS);
    return syscall(SYS_fdatasync, file);
}

/* The journal writes into mapped files, where no call could hang. So its threads hang in their next sleep. */
int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *end) {
    static int (*next)(pthread_cond_t *, pthread_mutex_t *, const struct timespec *);
    char name[16];
    if (next == NULL) {
        void *const newer = dlvsym(RTLD_NEXT, "pthread_cond_timedwait", "GLIBC_2.3.2");
        next = newer != NULL ? newer : dlsym(RTLD_NEXT, "pthread_cond_timedwait");
    }
    if (symptoms[JOURNAL_MS] > 0 && prctl(PR_GET_NAME, name) == 0 && strcmp(name, "suanpan-journal") == 0) {
        delay(JOURNAL_MS);
    }
    return next(condition, mutex, end);
}

ssize_t sendto(const int socket, const void *bytes, const size_t count, const int flags, const struct sockaddr *to, const socklen_t size) {
    return is_lost(socket, SENT_LOST_PERCENT) ? (ssize_t) count : syscall(SYS_sendto, socket, bytes, count, flags, to, size);
}

ssize_t send(const int socket, const void *bytes, const size_t count, const int flags) {
    return sendto(socket, bytes, count, flags, NULL, 0);
}

ssize_t recvfrom(const int socket, void *bytes, const size_t count, const int flags, struct sockaddr *from, socklen_t *size) {
    ssize_t received;
    do {
        received = syscall(SYS_recvfrom, socket, bytes, count, flags, from, size);
    } while (received > 0 && is_lost(socket, RECEIVED_LOST_PERCENT));
    return received;
}

ssize_t recv(const int socket, void *bytes, const size_t count, const int flags) {
    return recvfrom(socket, bytes, count, flags, NULL, NULL);
}

int setsockopt(const int socket, const int level, const int name, const void *value, const socklen_t size) {
    if (level == SOL_SOCKET && (name == SO_SNDBUF || name == SO_RCVBUF) && *(const int *) value > USUAL_BUFFER_BYTES) {
        value = &USUAL_BUFFER_BYTES;
    }
    return syscall(SYS_setsockopt, socket, level, name, value, size);
}

int getaddrinfo(const char *host, const char *service, const struct addrinfo *hints, struct addrinfo **result) {
    int (*const next)(const char *, const char *, const struct addrinfo *, struct addrinfo **) = dlsym(RTLD_NEXT, "getaddrinfo");
    if (host != NULL && strcmp(host, "node.invalid") == 0) {
        delay(NAME_MS);
        host = "127.0.0.1";
    }
    return next(host, service, hints, result);
}
