package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.history.index.IndexShape;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random rows, restarts and returns to earlier ordinals, compared with a list of all rows. The ids are of several kinds
 * and come again and again; the segments are so small that runs are merged all the time.
 */
@Tag(Campaign.SCALED)
class RandomHistoryTest {
    private static final int WORLDS = Campaign.size(2, 4);
    private static final int STEPS = 200;
    private static final int MOST_ROWS = 30;
    private static final int IDS = 300;

    @TempDir
    private Path directory;

    private final List<long[]> model = new ArrayList<>();
    private final long[] row = new long[RecordHistory.ROW];
    private SplittableRandom random;
    private DiskHistory history;
    private HistoryContext context;
    /** Rows on disk after a close. Rows that were cut off stay there until the next one is written. */
    private int stored;

    @Test
    void shouldAnswerLikeAListOfAllRows() {
        final long seed = Seeds.next(RandomHistoryTest.class);
        for (int world = 0; world < WORLDS; world++) {
            random = new SplittableRandom(seed + world);
            model.clear();
            stored = 0;
            context = new HistoryContext().directory(directory.resolve("world" + world)).cacheBytes(1 << 20).salts(random::nextLong)
                .segmentRows(1 + random.nextInt(2 * MOST_ROWS)).filterBytes(random.nextBoolean() ? 1 << 20 : random.nextInt(5_000));
            if (world % 2 == 1) {
                context.indexShape(new IndexShape(1 + random.nextInt(4), 8));
            }
            history = new DiskHistory(context);
            for (int step = 0; step < STEPS; step++) {
                step();
            }
            history.fsync();
            compareAll();
            history.close();
        }
    }

    private void step() {
        history.rules(model.size() < IDS ? RulesVersion.V2 : RulesVersion.NEWEST);
        final int rows = random.nextInt(MOST_ROWS);
        for (int i = 0; i < rows; i++) {
            final long[] words = id(random.nextInt(IDS));
            for (int word = 2; word < words.length; word++) {
                words[word] = random.nextLong() >> random.nextInt(Long.SIZE);
            }
            model.add(words);
            stored = model.size();
            history.append(model.size(), 1, words, 0, words, RecordTable.ROW, words, RecordHistory.UNCONFIRMED_AT);
        }
        switch (random.nextInt(40)) {
            case 0 -> restart(model.size());
            case 1 -> restart(random.nextInt(model.size() + 1));
            case 2, 3, 4, 5 -> history.fsync();
            default -> {
                // the writer follows when it can
            }
        }
        for (int i = 0; i < 5; i++) {
            compare(id(random.nextInt(IDS)));
        }
    }

    private void restart(final int ordinal) {
        history.close();
        history = new DiskHistory(context);
        assertEquals(stored, history.durable());
        if (ordinal < stored) {
            history.continueAfter(ordinal);
            model.subList(ordinal, model.size()).clear();
        }
        compareAll();
    }

    private void compareAll() {
        for (int i = 0; i < IDS; i++) {
            compare(id(i));
        }
    }

    private void compare(final long[] id) {
        final long before = history.written();
        final long ordinal = history.find(id[0], id[1], row);
        if (ordinal != 0) {
            assertEquals(1, history.sift(new long[] {id[0], id[1], 0, 0}, 1, ordinal));
        }
        final long after = history.written();
        if (ordinal > 0) {
            assertArrayEquals(model.get((int) ordinal - 1), row);
        }
        // the writer may go on during the search
        assertTrue(ordinal >= newest(id, before) && ordinal <= newest(id, after), () -> "ordinal " + ordinal);
    }

    private long newest(final long[] id, final long last) {
        int i = (int) last;
        while (i > 0 && (model.get(i - 1)[0] != id[0] || model.get(i - 1)[1] != id[1])) {
            i--;
        }
        return i;
    }

    /** A row with nothing but its id: small numbers, times, random ones, legs of a few payments, and the ends of the range. */
    private static long[] id(final int number) {
        final SplittableRandom own = new SplittableRandom(number);
        final long[] words = new long[RecordHistory.ROW];
        words[0] = own.nextLong();
        switch (number % 5) {
            case 0 -> words[0] = number;
            case 1 -> words[1] = (1_790_000_000_000L + number) << 16 | 0x7000;
            case 2 -> words[1] = number % 2 == 0 ? own.nextLong() : Mixing.mix(number % 7) << 16 | 0x8000 | number;
            case 3 -> words[1] = 7;
            default -> {
                words[0] = own.nextInt(2) - 1L;
                words[1] = own.nextInt(2) - 1L;
            }
        }
        return words;
    }
}
