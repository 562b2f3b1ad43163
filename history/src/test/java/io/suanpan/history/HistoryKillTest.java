package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.history.index.IndexShape;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Process that appends rows and is killed with SIGKILL again and again: all rows are there that it called durable. Its index of old ids has tiny eras, so it is killed during merges. */
@Tag(Campaign.SCALED)
class HistoryKillTest {
    private static final int KILLS = Campaign.size(1, 4);

    @TempDir
    private Path directory;

    @Test
    void shouldHaveEveryDurableRowAfterEachKill() throws IOException {
        final SplittableRandom random = new SplittableRandom(Seeds.next(HistoryKillTest.class));
        for (int i = 0; i < KILLS; i++) {
            final long durable = runAndKill(1 + random.nextInt(30));
            try (DiskHistory history = open(directory)) {
                assertTrue(history.durable() >= durable, () -> history.durable() + " of " + durable);
                final Rows rows = new Rows(1);
                final long[] row = new long[RecordHistory.ROW];
                for (long ordinal = 1; ordinal <= history.durable(); ordinal++) {
                    final long[] expected = rows.next();
                    assertEquals(ordinal, history.find(expected[RecordHistory.ID_LO], expected[RecordHistory.ID_HI], row));
                    assertArrayEquals(expected, row);
                }
            }
        }
    }

    /** Kills the child after some lines. Returns the last ordinal that it printed. */
    private long runAndKill(final int lines) throws IOException {
        final Process child = ChildJvm.of(List.of("-Xmx256m"), HistoryKillTest.class, directory.toString()).start();
        long durable = 0;
        try (BufferedReader output = new BufferedReader(new InputStreamReader(child.getInputStream(), StandardCharsets.UTF_8))) {
            for (int i = 0; i < lines; i++) {
                durable = Long.parseLong(output.readLine());
            }
            child.toHandle().destroyForcibly();
            child.onExit().join();
        } finally {
            child.destroyForcibly();
        }
        return durable;
    }

    private static DiskHistory open(final Path directory) {
        return new DiskHistory(
            new HistoryContext().directory(directory).segmentRows(50).cacheBytes(1 << 20).indexShape(new IndexShape(2, 7)));
    }

    /**
     * The child. Goes back to an earlier row, as a ledger does that restarts from a snapshot; then appends without end.
     *
     * @param arguments directory
     */
    public static void main(final String[] arguments) {
        final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        final DiskHistory history = open(Path.of(arguments[0]));
        final long start = history.durable() * 3 / 4;
        history.continueAfter(start);
        final Rows rows = new Rows(1);
        long printed = start;
        for (long ordinal = 1;; ordinal++) {
            final long[] row = rows.next();
            if (ordinal > start) {
                history.append(ordinal, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
            }
            if (history.durable() > printed) {
                printed = history.durable();
                out.println(printed);
            }
        }
    }
}
