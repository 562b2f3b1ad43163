package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.PageCache;
import io.suanpan.journal.file.UnwrittenPages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Disks that refuse writes for a moment, under nodes that take orders. Linux keeps the failed pages in its cache as clean ones. So a
 * restart finds them, unless the kernel has needed their memory. Only a new mount shows whether the disk has them.
 */
@Tag(Campaign.LONG)
class FailingDiskTest extends OrdersThroughFailures {
    /** Less than the time after which the kernel writes the file system's own changes. */
    private static final long MOST_FAILING_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MOST_FAILING_BATCHES = 30;
    private static final int BATCHES_IN_CACHE = 10;
    private static final int PART_BYTES = 1 << 16;
    private static final Set<PosixFilePermission> PRIVATE = PosixFilePermissions.fromString("rw-------");

    enum Failed {
        DATA, ZEROS_BEHIND, ZEROS_WITHIN
    }

    private enum Next {
        RESTART, REMOUNT
    }

    @Override
    boolean isThin() {
        return true;
    }

    /** The journal is small in the cache, and has an archive. So several threads fsync it, and any of them can be told of a failure. */
    @ParameterizedTest
    @ValueSource(strings = {"disk", "process", "cluster+disk", "cluster"})
    void shouldKeepEachAnsweredOrder(final String durability) throws IOException {
        final String settings = "journal { touch-bytes = 0, cached-bytes = 256 KiB, archive-to = \"" + home.resolve("archive") + "\" }\n";
        if (durability.startsWith("cluster")) {
            add(settings + "cluster { member-id = 0, members = [\"" + address() + "\"], durability = \"" + durability + "\" }", "serve");
        } else {
            add(settings + "node.durability = " + durability, "serve");
        }
        begin();
        for (int round = 0; round < Campaign.size(1, 1); round++) {
            fail(Next.RESTART);
            if (durability.endsWith("disk")) { // other levels have promised nothing about the disk
                fail(Next.REMOUNT);
            }
        }
        requireWholeJournals();
        start(nodes);
        awaitReady();
        requireNoLoss();
    }

    /** Some kernels read zeros in place of the dropped pages. Others refuse to read them until the next mount. */
    @Test
    void shouldKeepEachSyncedOrderIfTheKernelDropsTheFailedPages() throws IOException {
        final PoweredNode node = add("node.durability = disk, journal.touch-bytes = 0", "serve"); // touched pages have their blocks
        begin();
        paySome();
        node.disk().refuseWrites();
        final int wanted = answered.size() + BATCHES_IN_CACHE;
        while (node.isAlive() && sentBatches < wanted) {
            payOnce(MOST_FAILING_NS / 2);
        }
        node.kill();
        node.awaitEnd();
        noteAnswer();
        node.disk().refuseWrites(); // writes the cache, and waits until that has failed
        node.disk().takeWrites();
        node.disk().dropCleanPages();

        start(nodes);
        Await.until("the node is ready or has ended", () -> !node.isAlive() || !node.get("/health/ready").isEmpty());
        if (!node.isAlive()) {
            assertTrue(node.output().strip().matches("(?s).*\nsuanpan serve: cannot \\w+ \\S+/data/[^\n]+: Input/output error"));
            node.loseCache(random);
            start(nodes);
            awaitReady();
        }
        requireNoLoss();
    }

    /** The journal gives its pages back to the kernel. After a failed write, they are the only copy. */
    @Test
    void shouldNotGiveFailedPagesBack() throws IOException {
        final byte[] written = new byte[1 << 16];
        random.nextBytes(written);
        try (VolatileDisk disk = new VolatileDisk(home, true)) {
            disk.refuseWrites();
            final Path file = Files.write(disk.root().resolve("file"), written);

            assertThrows(IOException.class, () -> PageCache.drop(file));
            assertArrayEquals(written, Files.readAllBytes(file));
        }
    }

    /** Zeros are pages that were touched before their use. Held pages are those that a Chronicle tailer has mapped. */
    @ParameterizedTest
    @CsvSource({"DATA, false", "DATA, true", "ZEROS_BEHIND, false", "ZEROS_BEHIND, true", "ZEROS_WITHIN, false"})
    void shouldStoreFailedPagesAndLaterWritesToThem(final Failed failed, final boolean isHeld) throws IOException {
        final byte[] content = new byte[3 * PART_BYTES];
        random.nextBytes(content);
        final int failedAt = failed == Failed.ZEROS_WITHIN ? PART_BYTES : 2 * PART_BYTES;
        final ByteBuffer part = ByteBuffer.wrap(content, failedAt, PART_BYTES);
        try (VolatileDisk disk = new VolatileDisk(home, true)) {
            final Path file = Files.createFile(Files.createDirectory(disk.root().resolve("data")).resolve("file"),
                PosixFilePermissions.asFileAttribute(PRIVATE));
            write(file, ByteBuffer.wrap(content, 0, PART_BYTES), 0);
            if (failed == Failed.ZEROS_WITHIN) {
                write(file, ByteBuffer.wrap(content, 2 * PART_BYTES, PART_BYTES), 2 * PART_BYTES);
            } else {
                write(file, ByteBuffer.wrap(content, PART_BYTES, PART_BYTES), PART_BYTES);
            }
            disk.refuseWrites();
            assertThrows(IOException.class, () -> write(file, failed == Failed.DATA ? part : ByteBuffer.allocate(PART_BYTES), failedAt));
            disk.takeWrites();

            try (HeldPages pages = new HeldPages(file.getParent())) {
                if (isHeld) {
                    pages.hold();
                }
                UnwrittenPages.write(file);
                if (failed != Failed.DATA) {
                    write(file, part, failedAt);
                }
            }

            disk.remount();
            assertArrayEquals(content, Files.readAllBytes(file));
            assertEquals(PRIVATE, Files.getPosixFilePermissions(file));
            assertArrayEquals(new String[] {"file"}, file.getParent().toFile().list());
        }
    }

    @Test
    void shouldStoreALockWhoseFirstWriteHasFailed() throws IOException {
        try (VolatileDisk disk = new VolatileDisk(home, true)) {
            disk.refuseWrites();
            assertThrows(UncheckedIOException.class, () -> DirectoryLock.take(disk.root()).close());
            disk.takeWrites();
            try (DirectoryLock lock = DirectoryLock.take(disk.root())) {
                lock.opened("first boot", true, 0);
            }

            disk.remount();
            try (DirectoryLock lock = DirectoryLock.take(disk.root())) {
                assertTrue(lock.powerMayHaveFailed("second boot"));
            }
        }
    }

    private static void write(final Path file, final ByteBuffer bytes, final long at) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            assertEquals(bytes.remaining(), channel.write(bytes, at));
            channel.force(true);
        }
    }

    private void fail(final Next next) throws IOException {
        final PoweredNode node = nodes.get(0);
        paySome();
        try (HeldPages pages = new HeldPages(node.data())) {
            payWhileWritesFail(node, pages);
            System.out.println(next + " after " + answered.size() + " of " + sentBatches + " batches were answered");
            if (next == Next.REMOUNT) {
                pages.release();
                node.loseCache(random);
            }
            start(nodes);
            awaitReady();
        }
        assertEquals(0, repeatOrders(), "answered orders that were lost");
    }

    /** Returns when the disk takes writes again, and the node has ended. */
    private void payWhileWritesFail(final PoweredNode node, final HeldPages pages) throws IOException {
        pages.hold();
        node.disk().refuseWrites();
        final long startNs = System.nanoTime();
        final int last = sentBatches + MOST_FAILING_BATCHES;
        final int snapshotAt = sentBatches + random.nextInt(2 * MOST_FAILING_BATCHES);
        while (node.isAlive() && sentBatches < last && System.nanoTime() - startNs < MOST_FAILING_NS) {
            if (sentBatches == snapshotAt) {
                final var unused = node.post("/v1/snapshots", "");
            }
            payOnce(MOST_FAILING_NS / 2);
            pages.hold();
            if (sentBatches % BATCHES_IN_CACHE == 0) {
                node.disk().writeBack();
            }
        }
        node.disk().takeWrites();
        if (node.isAlive() && random.nextBoolean()) { // a node that has not noticed must not save a wrong end
            node.terminate();
        } else {
            node.kill();
        }
        node.awaitEnd();
        noteAnswer();
        pages.hold();
    }

    private void paySome() {
        final int wanted = answered.size() + random.nextInt(10, 40);
        payUntil(() -> answered.size() >= wanted);
    }
}
