package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.journal.file.Boot;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.PageCache;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * File system that can lose power: ext4 in an image file. The image has only what the kernel has written to the device. A cut continues
 * with a copy of the image, and adds a random part of the pages that were only in the cache.
 *
 * <p>A <em>thin</em> disk has its image in a small pool in memory. While the pool is full, the first write to each block fails, as it does
 * on a thin volume. The file system's own blocks are always there, so it stays mounted.
 */
final class VolatileDisk implements AutoCloseable {
    private static final int PAGE_BYTES = 4096;
    /** The file system must not save more than a program asks for. */
    private static final String OPTIONS = "loop,commit=3600,noauto_da_alloc,noinit_itable,noatime";
    private static final Pattern FREE_BLOCKS = Pattern.compile("(?:  Free blocks: |\\G(?!\\A), )(\\d+)-(\\d+)");
    private static final String POOL = "size=1g";
    private static final String LARGEST_REQUEST = "queue/max_sectors_kb";

    /** Null = the disk is not thin. */
    private final Path pool;
    private final Path image;
    private final Path root;
    /** Largest request of the loop device before {@link #splitRequests}; null = it is unchanged. */
    private String usualRequest;

    /** Mounts an empty disk below a directory. Skips the test if this process may not mount. */
    VolatileDisk(final Path home, final boolean isThin) throws IOException {
        pool = isThin ? Files.createDirectories(home.resolve("pool")) : null;
        image = (isThin ? pool : home).resolve("disk.img");
        root = Files.createDirectories(home.resolve("disk"));
        assumeTrue(
            (isThin ? makeThin() : run("sh", "-c", "mkfs.ext4 -q -b 4096 -N 8192 -J size=16 \"$0\" 8G", image))
                && run("mount", "-o", OPTIONS, image, root),
            "this needs mkfs.ext4, and the right to mount a loop device");
        if (isThin) {
            splitRequests();
        }
    }

    /** A loop device can report success for a write of which the pool took only the first pages. One page is stored whole, or fails. */
    private void splitRequests() throws IOException {
        usualRequest = Files.readString(device().resolve(LARGEST_REQUEST));
        Files.writeString(device().resolve(LARGEST_REQUEST), Integer.toString(PAGE_BYTES / 1024));
    }

    /** The device would keep the setting for its next user. */
    private void restoreRequests() throws IOException {
        if (usualRequest != null) {
            Files.writeString(device().resolve(LARGEST_REQUEST), usualRequest);
            usualRequest = null;
        }
    }

    private Path device() throws IOException {
        return Path.of("/sys/block").resolve(Path.of(Files.getFileStore(root).name()).getFileName());
    }

    private boolean makeThin() throws IOException {
        final Path layout = pool.resolveSibling("layout");
        if (!run("mount", "-t", "tmpfs", "-o", POOL, "pool", pool) || !run("sh", "-c",
            "mkfs.ext4 -q -b 4096 -N 8192 -J size=16 \"$0\" 900M && dumpe2fs \"$0\" > \"$1\"", image, layout)) {
            return false;
        }
        long used = 0;
        for (final MatchResult free : FREE_BLOCKS.matcher(Files.readString(layout)).results().toList()) {
            allocate(used, Long.parseLong(free.group(1)) * PAGE_BYTES);
            used = (Long.parseLong(free.group(2)) + 1) * PAGE_BYTES;
        }
        allocate(used, Files.size(image));
        return true;
    }

    private void allocate(final long from, final long to) throws IOException {
        assertTrue(from == to || run("fallocate", "-o", from, "-l", to - from, image));
    }

    boolean isThin() {
        return pool != null;
    }

    Path root() {
        return root;
    }

    /** Cuts the power, and boots again. No process may use the disk. Returns the number of lost pages. */
    int cut(final SplittableRandom random) throws IOException {
        if (random.nextBoolean()) { // the fsync of any new file saves the names and lengths of all others
            DurableFiles.write(root.resolve("other"), "");
        }
        final Path copy = image.resolveSibling("next.img");
        final Path next = Files.createDirectories(root.resolveSibling("next"));
        copyImage(copy);
        assertTrue(run("mount", "-o", OPTIONS, copy, next));
        int lost = 0;
        try (Stream<Path> files = Files.walk(next)) {
            for (final Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                final Path cached = root.resolve(next.relativize(file));
                if (Files.exists(cached) && Files.getAttribute(cached, "unix:ino").equals(Files.getAttribute(file, "unix:ino"))) {
                    lost += keepSomePages(cached, file, random);
                }
                if (file.endsWith(DirectoryLock.FILE)) {
                    Files.writeString(file, Files.readString(file).replace(Boot.id(), new UUID(0, 0).toString()));
                }
            }
        } finally {
            assertTrue(run("sync", "-f", next) && run("umount", "-l", next));
        }
        close();
        Files.move(copy, image, StandardCopyOption.REPLACE_EXISTING);
        assertTrue(run("mount", "-o", OPTIONS, image, root));
        return lost;
    }

    /** Leaves the pool of a thin disk no room. */
    void refuseWrites() throws IOException {
        run("sync", "-f", root); // it also reports earlier failures
        final FileStore store = Files.getFileStore(pool);
        while (!run("mount", "-o", "remount,size=" + (store.getTotalSpace() - store.getUnallocatedSpace()), pool)) {
            Thread.onSpinWait(); // the node has taken more room meanwhile
        }
    }

    /** Lets the kernel write its cache, as it does every few seconds. Programs learn nothing of a failure until they ask. */
    void writeBack() throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                final int descriptor = PageCache.open(file);
                PageCache.startWriting(descriptor, 0, 0);
                PageCache.close(descriptor);
            }
        } catch (final IOException | UncheckedIOException e) {
            System.out.println("a file has gone: " + e.getMessage());
        }
    }

    /** Drops all clean pages, as a kernel does that wants memory. Those whose write has failed are clean. No process may use the disk. */
    void dropCleanPages() throws IOException {
        assertTrue(run("find", root, "-type", "f", "-exec", "dd", "if={}", "iflag=nocache", "count=0", "status=none", ";"));
    }

    void takeWrites() throws IOException {
        assertTrue(run("mount", "-o", "remount," + POOL, pool));
    }

    /** Empties the cache, which loses only the pages whose write has failed. No process may use the disk. */
    int remount() throws IOException {
        restoreRequests();
        assertTrue(run("umount", root) && run("mount", "-o", OPTIONS, image, root));
        splitRequests();
        return 0;
    }

    @Override
    public void close() throws IOException {
        restoreRequests();
        assertTrue(run("umount", "-l", root) && (pool == null || run("umount", "-l", pool)));
    }

    /** A copy counts only if the kernel has not used the device meanwhile. */
    private void copyImage(final Path copy) throws IOException {
        final Path device = device();
        String before;
        do {
            before = Files.readString(device.resolve("stat"));
            assertTrue(run("cp", "--sparse=always", image, copy));
        } while (!Files.readString(device.resolve("inflight")).matches("[0\\s]+")
            || !before.equals(Files.readString(device.resolve("stat"))));
    }

    private static int keepSomePages(final Path cached, final Path stored, final SplittableRandom random) throws IOException {
        final double keptShare = random.nextDouble();
        int lost = 0;
        try (InputStream now = new BufferedInputStream(Files.newInputStream(cached), 1 << 18);
            InputStream then = new BufferedInputStream(Files.newInputStream(stored), 1 << 18);
            FileChannel out = FileChannel.open(stored, StandardOpenOption.WRITE)) {
            final byte[] page = new byte[PAGE_BYTES];
            final byte[] old = new byte[PAGE_BYTES];
            final long bytes = Files.size(cached);
            final long oldBytes = out.size();
            for (long at = 0; at < bytes; at += PAGE_BYTES) {
                final int length = now.readNBytes(page, 0, PAGE_BYTES);
                Arrays.fill(old, at < oldBytes ? then.readNBytes(old, 0, PAGE_BYTES) : 0, PAGE_BYTES, (byte) 0);
                if (Arrays.equals(page, 0, length, old, 0, length)) {
                    continue;
                }
                if (random.nextDouble() < keptShare) {
                    out.write(ByteBuffer.wrap(page, 0, length), at);
                } else {
                    lost++;
                }
            }
        }
        return lost;
    }

    private static boolean run(final Object... command) throws IOException {
        final Process process = new ProcessBuilder(Stream.of(command).map(Object::toString).toList()).redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        final boolean succeeded = process.onExit().join().exitValue() == 0;
        if (!succeeded) {
            System.out.println(Arrays.toString(command) + ": " + output);
        }
        return succeeded;
    }
}
