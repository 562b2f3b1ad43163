/*
 * File system that shows a directory as it is, but fails chosen reads with EIO; see UnreadableDisk.java. It speaks the kernel's FUSE
 * protocol, and never returns a wrong byte. Usage: unreadable-disk DIRECTORY MOUNT-POINT. It ends with its input, which has these lines:
 *
 *   fail ACCESS SKIPPED LASTING PATTERN   lets SKIPPED accesses to matching files pass, and fails the next one, or all later ones
 *   heal                                  ends that
 *   evict PATTERN                         takes the pages of matching files out of the cache, and out of all mappings
 *   report                                prints "READS LOOKS PATH" for each file that was used since the last report
 *
 * ACCESS is 0 for reads of content, and 1 for looks at names and sizes. Each answer ends with a line that counts the failed accesses.
 */
#define _GNU_SOURCE
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <linux/fuse.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/uio.h>
#include <unistd.h>

enum { READ, LOOK, ACCESSES };
enum { MOST_FILES = 1 << 16, MOST_BYTES = 128 << 10, READ_AHEAD_BYTES = 32 << 10, FOREVER_S = 1 << 20, NO_REPLY = INT_MIN };

/* The index of a file is its number for the kernel. Its descriptor keeps the inode from being used again. */
static struct file {
    int descriptor;
    ino_t inode;
    char *second_path;
    long accesses[ACCESSES];
} files[MOST_FILES];
static int file_count = FUSE_ROOT_ID;

static struct {
    char pattern[PATH_MAX];
    int access, is_lasting, repeated_file;
    long skipped, failed;
} fault;

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int device;
static size_t root_length;
static _Alignas(8) char request[MOST_BYTES + 4096], reply[MOST_BYTES];

/* Name by which calls without a descriptor reach a file, also a deleted one. */
static const char *link_to(const int file) {
    static _Thread_local char link[32];
    snprintf(link, sizeof link, "/proc/self/fd/%d", files[file].descriptor);
    return link;
}

/* Path below the root, with a slash in front. A file whose first name is gone has that of its first link, if it has one. */
static const char *path_of(const int file) {
    static _Thread_local char path[PATH_MAX];
    const ssize_t length = readlink(link_to(file), path, sizeof path - 1);
    path[length < 0 ? 0 : length] = 0;
    char *deleted = strstr(path, " (deleted)");
    if (deleted != NULL && files[file].second_path != NULL) {
        return files[file].second_path;
    } else if (deleted != NULL) {
        *deleted = 0;
    }
    return length <= (ssize_t) root_length ? "/" : path + root_length;
}

/* The kernel repeats a failed access once, so a brief fault also takes the next one of that file. */
static int fails(const int access, const int file) {
    pthread_mutex_lock(&lock);
    files[file].accesses[access]++;
    int is_failed = 0;
    if (fault.access == access && fault.repeated_file == file) {
        is_failed = 1;
        fault.repeated_file = 0;
    } else if (fault.access == access && fault.pattern[0] != 0 && fnmatch(fault.pattern, path_of(file), FNM_PATHNAME) == 0) {
        is_failed = fault.is_lasting ? fault.skipped <= 0 : fault.skipped == 0;
        fault.repeated_file = is_failed ? file : fault.repeated_file;
        fault.skipped--;
    }
    fault.failed += is_failed;
    pthread_mutex_unlock(&lock);
    return is_failed;
}

static int describe(const int file, struct fuse_attr *to) {
    struct stat is;
    if (fstat(files[file].descriptor, &is) != 0) {
        return -errno;
    }
    *to = (struct fuse_attr) {.ino = is.st_ino, .size = is.st_size, .blocks = is.st_blocks, .mode = is.st_mode, .nlink = is.st_nlink,
        .uid = is.st_uid, .gid = is.st_gid, .blksize = 4096, .mtime = is.st_mtim.tv_sec, .mtimensec = is.st_mtim.tv_nsec,
        .ctime = is.st_ctim.tv_sec, .ctimensec = is.st_ctim.tv_nsec};
    return 0;
}

/* Returns the number of a file in a directory, or a negative error. */
static int find(const int directory, const char *name) {
    struct stat is;
    if (fstatat(files[directory].descriptor, name, &is, AT_SYMLINK_NOFOLLOW) != 0) {
        return -errno;
    }
    for (int file = file_count; file >= FUSE_ROOT_ID; file--) {
        if (files[file].inode == is.st_ino) {
            return file;
        }
    }
    const int descriptor = file_count + 1 < MOST_FILES ? openat(files[directory].descriptor, name, O_PATH | O_NOFOLLOW) : -1;
    if (descriptor < 0) {
        return -ENFILE;
    }
    pthread_mutex_lock(&lock);
    files[++file_count] = (struct file) {.descriptor = descriptor, .inode = is.st_ino};
    pthread_mutex_unlock(&lock);
    return file_count;
}

/* The kernel may remember no name, so that each look comes here. */
static int reply_entry(const int file) {
    struct fuse_entry_out *out = memset(reply, 0, sizeof *out);
    out->nodeid = file;
    const int error = file < 0 ? file : describe(file, &out->attr);
    out->attr_valid = FOREVER_S;
    return error < 0 ? error : (int) sizeof *out;
}

static int reply_attributes(const int file) {
    struct fuse_attr_out *out = memset(reply, 0, sizeof *out);
    out->attr_valid = FOREVER_S;
    const int error = describe(file, &out->attr);
    return error < 0 ? error : (int) sizeof *out;
}

static int reply_handle(const int offset, const int descriptor) {
    if (descriptor < 0) {
        return -errno;
    }
    *(struct fuse_open_out *) (reply + offset) = (struct fuse_open_out) {.fh = descriptor};
    return offset + sizeof(struct fuse_open_out);
}

static int result(const long value) {
    return value < 0 ? -errno : 0;
}

static int on_init(void) {
    *(struct fuse_init_out *) reply = (struct fuse_init_out) {.major = FUSE_KERNEL_VERSION, .minor = 28, .flags = FUSE_BIG_WRITES,
        .max_readahead = READ_AHEAD_BYTES, .max_write = MOST_BYTES};
    return sizeof(struct fuse_init_out);
}

static int on_lookup(const int directory, const char *name) {
    const int file = find(directory, name);
    return file > 0 && fails(LOOK, file) ? -EIO : reply_entry(file);
}

static int on_setattr(const int file, const struct fuse_setattr_in *in) {
    const struct timespec times[] = {{0, UTIME_OMIT}, {in->mtime, in->valid & FATTR_MTIME ? in->mtimensec : UTIME_OMIT}};
    if ((in->valid & FATTR_SIZE && truncate(link_to(file), in->size) != 0)
        || (in->valid & FATTR_MODE && chmod(link_to(file), in->mode) != 0) || utimensat(AT_FDCWD, link_to(file), times, 0) != 0) {
        return -errno;
    }
    return reply_attributes(file);
}

static int on_create(const int directory, const struct fuse_create_in *in) {
    const char *name = (const char *) (in + 1);
    const int descriptor = openat(files[directory].descriptor, name, O_RDWR | O_CREAT | (in->flags & O_EXCL), in->mode);
    const int length = descriptor < 0 ? -errno : reply_entry(find(directory, name));
    return length < 0 ? length : reply_handle(length, descriptor);
}

static int on_link(const int file, const int directory, const char *name) {
    char *path = NULL;
    if (linkat(AT_FDCWD, link_to(file), files[directory].descriptor, name, AT_SYMLINK_FOLLOW) != 0) {
        return -errno;
    }
    if (files[file].second_path == NULL && asprintf(&path, "%s/%s", path_of(directory), name) > 0) {
        pthread_mutex_lock(&lock);
        files[file].second_path = path;
        pthread_mutex_unlock(&lock);
    }
    return reply_entry(file);
}

/* Reserved space is large and has only zeros. A brief fault in a scan of it would show little, so it does not count. */
static int on_read(const int file, const struct fuse_read_in *in) {
    const ssize_t length = pread(in->fh, reply, in->size, in->offset);
    if (length <= 0) {
        return result(length);
    }
    const int is_empty = length > 4096 && reply[0] == 0 && memcmp(reply, reply + 1, length - 1) == 0;
    return (!is_empty || fault.is_lasting || fault.repeated_file == file) && fails(READ, file) ? -EIO : length;
}

static int on_write(const struct fuse_write_in *in) {
    const ssize_t length = pwrite(in->fh, in + 1, in->size, in->offset);
    *(struct fuse_write_out *) reply = (struct fuse_write_out) {.size = length};
    return length < 0 ? -errno : (int) sizeof(struct fuse_write_out);
}

static int on_readdir(const int directory, const struct fuse_read_in *in) {
    _Alignas(8) char names[4096];
    if (fails(LOOK, directory)) {
        return -EIO;
    }
    const ssize_t length = lseek(in->fh, in->offset, SEEK_SET) < 0 ? -1 : getdents64(in->fh, names, sizeof names);
    size_t used = 0;
    for (ssize_t at = 0; at < length; at += ((struct dirent64 *) (names + at))->d_reclen) {
        const struct dirent64 *name = (struct dirent64 *) (names + at);
        const size_t bytes = FUSE_DIRENT_ALIGN(FUSE_NAME_OFFSET + strlen(name->d_name));
        if (used + bytes > in->size) {
            break;
        }
        struct fuse_dirent *out = memset(reply + used, 0, bytes);
        out->ino = name->d_ino;
        out->off = name->d_off;
        out->type = name->d_type;
        out->namelen = strlen(name->d_name);
        memcpy(out->name, name->d_name, out->namelen);
        used += bytes;
    }
    return length < 0 ? -errno : (int) used;
}

static int on_statfs(void) {
    struct statvfs is;
    if (fstatvfs(files[FUSE_ROOT_ID].descriptor, &is) != 0) {
        return -errno;
    }
    *(struct fuse_kstatfs *) reply = (struct fuse_kstatfs) {.blocks = is.f_blocks, .bfree = is.f_blocks, .bavail = is.f_blocks,
        .bsize = is.f_bsize, .frsize = is.f_frsize, .namelen = is.f_namemax};
    return sizeof(struct fuse_statfs_out);
}

/* Returns the length of the reply, or a negative error. Without an answer to FUSE_FSYNC, the kernel only hands over its dirty pages. */
static int serve(const struct fuse_in_header *header) {
    const int file = header->nodeid;
    const int directory = files[file].descriptor;
    const void *in = header + 1;
    const struct fuse_mkdir_in *made = in;
    const struct fuse_rename_in *renamed = in;
    const struct fuse_link_in *linked = in;
    const struct fuse_fallocate_in *range = in;
    const char *name = (const char *) in + 8; /* behind one of the first three */
    switch (header->opcode) {
    case FUSE_INIT: return on_init();
    case FUSE_LOOKUP: return on_lookup(file, in);
    case FUSE_GETATTR: return reply_attributes(file);
    case FUSE_SETATTR: return on_setattr(file, in);
    case FUSE_OPEN: return reply_handle(0, open(link_to(file), O_RDWR));
    case FUSE_OPENDIR: return reply_handle(0, open(link_to(file), O_RDONLY));
    case FUSE_CREATE: return on_create(file, in);
    case FUSE_READ: return on_read(file, in);
    case FUSE_WRITE: return on_write(in);
    case FUSE_READDIR: return on_readdir(file, in);
    case FUSE_STATFS: return on_statfs();
    case FUSE_FALLOCATE: return result(fallocate(range->fh, range->mode, range->offset, range->length));
    case FUSE_RELEASE: case FUSE_RELEASEDIR: return result(close(((const struct fuse_release_in *) in)->fh));
    case FUSE_UNLINK: return result(unlinkat(directory, in, 0));
    case FUSE_RMDIR: return result(unlinkat(directory, in, AT_REMOVEDIR));
    case FUSE_MKDIR: return mkdirat(directory, name, made->mode) != 0 ? -errno : reply_entry(find(file, name));
    case FUSE_RENAME: return result(renameat(directory, name, files[renamed->newdir].descriptor, name + strlen(name) + 1));
    case FUSE_LINK: return on_link(linked->oldnodeid, file, name);
    case FUSE_FORGET: case FUSE_BATCH_FORGET: case FUSE_INTERRUPT: return NO_REPLY;
    default: return -ENOSYS;
    }
}

static void send(const uint64_t unique, const int error, void *body, const size_t length) {
    struct fuse_out_header header = {.len = sizeof header + length, .error = error, .unique = unique};
    const struct iovec parts[] = {{&header, sizeof header}, {body, length}};
    if (writev(device, parts, 2) < 0 && errno != ENOENT) { /* the kernel no longer knows the request, or the file */
        perror("unreadable-disk");
    }
}

static void *serve_all(void *unused) {
    while (1) {
        if (read(device, request, sizeof request) > 0) {
            const struct fuse_in_header *header = (struct fuse_in_header *) request;
            const int length = serve(header);
            if (length != NO_REPLY) {
                send(header->unique, length < 0 ? length : 0, reply, length < 0 ? 0 : length);
            }
        } else if (errno == ENODEV) {
            return unused;
        }
    }
}

static void obey(const char *line) {
    char pattern[PATH_MAX] = "";
    pthread_mutex_lock(&lock);
    const int count = file_count;
    const long failed = fault.failed;
    if (strcmp(line, "heal\n") == 0 || strncmp(line, "fail ", 5) == 0) {
        memset(&fault, 0, sizeof fault);
        sscanf(line, "fail %d %ld %d %4095s", &fault.access, &fault.skipped, &fault.is_lasting, fault.pattern);
    }
    for (int file = FUSE_ROOT_ID; file <= count && strcmp(line, "report\n") == 0; file++) {
        if (files[file].accesses[READ] + files[file].accesses[LOOK] > 0) {
            printf("%ld %ld %s\n", files[file].accesses[READ], files[file].accesses[LOOK], path_of(file));
            memset(files[file].accesses, 0, sizeof files[file].accesses);
        }
    }
    pthread_mutex_unlock(&lock); /* the kernel writes dirty pages before it evicts them */
    for (int file = FUSE_ROOT_ID; file <= count && sscanf(line, "evict %4095s", pattern) == 1; file++) {
        if (fnmatch(pattern, path_of(file), FNM_PATHNAME) == 0) {
            struct fuse_notify_inval_inode_out all_pages = {.ino = file};
            send(0, FUSE_NOTIFY_INVAL_INODE, &all_pages, sizeof all_pages);
        }
    }
    printf("%ld\n", failed);
    fflush(stdout);
}

int main(const int count, char **arguments) {
    char text[PATH_MAX + 64];
    struct rlimit descriptors;
    getrlimit(RLIMIT_NOFILE, &descriptors);
    descriptors.rlim_cur = descriptors.rlim_max;
    setrlimit(RLIMIT_NOFILE, &descriptors);
    device = open("/dev/fuse", O_RDWR);
    snprintf(text, sizeof text, "fd=%d,rootmode=40000,user_id=%d,group_id=%d", device, getuid(), getgid());
    if (count != 3 || device < 0 || mount("unreadable", arguments[2], "fuse", MS_NOSUID | MS_NODEV | MS_NOATIME, text) != 0) {
        perror("unreadable-disk");
        return 1;
    }
    files[FUSE_ROOT_ID].descriptor = open(arguments[1], O_PATH);
    root_length = strlen(arguments[1]);
    pthread_t server;
    pthread_create(&server, NULL, serve_all, NULL);
    obey("heal\n");
    while (fgets(text, sizeof text, stdin) != NULL) {
        obey(text);
    }
    return umount2(arguments[2], MNT_DETACH) != 0;
}
