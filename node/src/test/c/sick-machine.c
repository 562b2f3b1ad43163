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
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

enum { SYNC_MS, NAME_MS, SENT_LOST_PERCENT, RECEIVED_LOST_PERCENT, JOURNAL_MS, JITTER_MS, DELAY_MS, LARGEST_BYTES, SYMPTOMS };
static const int USUAL_BUFFER_BYTES = 212992;
static const volatile int *symptoms;

__attribute__((constructor)) static void map_symptoms(void) {
    const int file = open(getenv("SUANPAN_SYMPTOMS"), O_RDONLY);
    symptoms = mmap(NULL, SYMPTOMS * sizeof(int), PROT_READ, MAP_SHARED, file, 0);
    close(file);
    srandom(getpid());
}

/* Ends early if the machine recovers. */
static void delay(const int symptom) {
    for (int waited_ms = 0; waited_ms < symptoms[symptom]; waited_ms += 10) {
        usleep(10000);
    }
}

static void delay_sync(void) {
    delay(SYNC_MS);
    if (symptoms[JITTER_MS] > 0) {
        usleep(1000 * (random() % (symptoms[JITTER_MS] + 1)));
    }
}

static int is_udp(const int socket) {
    int type = 0;
    socklen_t size = sizeof type;
    return getsockopt(socket, SOL_SOCKET, SO_TYPE, &type, &size) == 0 && type == SOCK_DGRAM;
}

static int is_lost(const int socket, const int symptom, const size_t bytes) {
    const size_t largest = symptoms[LARGEST_BYTES];
    return ((symptoms[symptom] > 0 && random() % 100 < symptoms[symptom]) || (largest > 0 && bytes > largest)) && is_udp(socket);
}

int fsync(const int file) {
    delay_sync();
    return syscall(SYS_fsync, file);
}

int fdatasync(const int file) {
    delay_sync();
    return syscall(SYS_fdatasync, file);
}

int msync(void *start, const size_t bytes, const int flags) {
    delay_sync();
    return syscall(SYS_msync, start, bytes, flags);
}

/*
 * A delayed packet waits in a local socket pair, behind a label, and one thread sends it on. The label has a duplicate of the sender's
 * socket, which may be closed by then. The pair is the link's queue: a sender waits while it is full.
 */
struct label {
    struct timespec arrival;
    int socket;
    socklen_t address_size;
    struct sockaddr_storage address;
};
static int wire[2];

static void *deliver(void *nothing) {
    static char bytes[1 << 16];
    struct label label;
    struct iovec parts[] = {{&label, sizeof label}, {bytes, sizeof bytes}};
    for (;;) {
        const ssize_t count = readv(wire[1], parts, 2) - (ssize_t) sizeof label;
        if (count >= 0) {
            clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &label.arrival, NULL);
            syscall(SYS_sendto, label.socket, bytes, count, 0, label.address_size > 0 ? &label.address : NULL, label.address_size);
            close(label.socket);
        }
    }
    return nothing;
}

static void lay_wire(void) {
    const int queue_bytes = 4 << 20;
    pthread_t thread;
    socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, wire);
    syscall(SYS_setsockopt, wire[0], SOL_SOCKET, SO_SNDBUF, &queue_bytes, sizeof queue_bytes);
    pthread_create(&thread, NULL, deliver, NULL);
}

static void send_later(const int socket, const void *bytes, const size_t count, const struct sockaddr *to, const socklen_t size) {
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, lay_wire);
    struct label label = {.socket = fcntl(socket, F_DUPFD_CLOEXEC, 0), .address_size = to == NULL ? 0 : size};
    if (to != NULL) {
        memcpy(&label.address, to, size);
    }
    clock_gettime(CLOCK_MONOTONIC, &label.arrival);
    const long ns = label.arrival.tv_nsec + symptoms[DELAY_MS] * 1000000L;
    label.arrival.tv_sec += ns / 1000000000;
    label.arrival.tv_nsec = ns % 1000000000;
    const struct iovec parts[] = {{&label, sizeof label}, {(void *) bytes, count}};
    if (writev(wire[0], parts, 2) < 0) {
        close(label.socket);
    }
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
    if (is_lost(socket, SENT_LOST_PERCENT, count)) {
        return count;
    }
    if (symptoms[DELAY_MS] > 0 && is_udp(socket)) {
        send_later(socket, bytes, count, to, size);
        return count;
    }
    return syscall(SYS_sendto, socket, bytes, count, flags, to, size);
}

ssize_t send(const int socket, const void *bytes, const size_t count, const int flags) {
    return sendto(socket, bytes, count, flags, NULL, 0);
}

ssize_t recvfrom(const int socket, void *bytes, const size_t count, const int flags, struct sockaddr *from, socklen_t *size) {
    ssize_t received;
    do {
        received = syscall(SYS_recvfrom, socket, bytes, count, flags, from, size);
    } while (received > 0 && is_lost(socket, RECEIVED_LOST_PERCENT, received));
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
