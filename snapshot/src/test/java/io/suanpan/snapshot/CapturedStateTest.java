package io.suanpan.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.stream.CommandStream;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.snapshot.file.SnapshotFile;
import io.suanpan.snapshot.format.Compression;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** States that are written while their ledger continues with random commands, and has memory for only a few changes. */
class CapturedStateTest {
    private static final int STREAMS = 4;
    private static final int COMMANDS = 3_000;

    @TempDir
    private Path directory;

    /** With much memory, only the growth of the tables makes the ledger wait. */
    @ParameterizedTest
    @CsvSource({"1, 1", "64, 2", "2, 64", "100000, 100000"})
    void shouldLetTheLedgerWaitInsteadOfLosingTheState(final int ringImages, final int waitingImages) throws Exception {
        final long seed = Seeds.next(CapturedStateTest.class);
        for (int i = 0; i < STREAMS; i++) {
            final CommandStream stream = new CommandStream(seed + i).confirming().growing();
            final StreamLedger live = StreamLedger.after(stream, COMMANDS / 10);
            final long digest = live.ledger.digest();
            final Path file = directory.resolve("snapshot-" + i);
            final CapturedState state = new CapturedState(
                live.ledger, live.context.parameters(), Compression.LZ4, new ImageMemory(ringImages, waitingImages));
            final Thread applying = new Thread(() -> stream.batches(COMMANDS).forEach(live::apply));
            applying.start();
            try (state; FileChannel out = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                Await.until("the ledger to wait or to end", () -> applying.getState() == Thread.State.TIMED_WAITING || !applying.isAlive());
                write(out, state.write(record -> write(out, record)));
            }
            applying.join();
            final Ledger loaded = new Ledger(live.context);
            try (SnapshotFile snapshot = SnapshotFile.open(file)) {
                SnapshotLoader.load(snapshot, loaded, live.context.parameters());
            }
            assertEquals(digest, loaded.digest(), "seed " + (seed + i));
            assertTrue(live.ledger.sequence() >= loaded.sequence() + COMMANDS, "seed " + (seed + i));
        }
    }

    private static void write(final FileChannel out, final ByteBuffer record) {
        try {
            while (record.hasRemaining()) {
                out.write(record);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
