package io.suanpan.history.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.stream.Seeds;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.pace.Steps;
import io.suanpan.history.runs.Entries.Entry;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A merge gives the same entries as a sort of all that still count. */
class MergedEntriesTest {
    private static final Comparator<Entry> ORDER = Comparator.comparingLong(Entry::hash).thenComparingLong(entry -> -entry.ordinal());

    private final SplittableRandom random = new SplittableRandom(Seeds.next(MergedEntriesTest.class));
    private final ByteBuffer block = ByteBuffer.allocateDirect(RunWriter.BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private long number;

    /** Runs can be empty or cut. The ordinals pass 2^32, and the hashes can be few, or the largest ones. */
    @Test
    void shouldReturnTheEntriesThatCountInOrder(@TempDir final Path directory) throws RocksDBException {
        RocksDB.loadLibrary();
        try (BlockFiles files = new BlockFiles(directory, 1 << 20, Steps.NONE, (isDamage, text, cause) -> new RuntimeException(text))) {
            for (final int count : new int[] {1, 2, 3, 7, 16, 19}) {
                final long hashes = count % 2 == 0 ? 1L << IdHash.BITS : 50;
                final List<Run> runs = new ArrayList<>();
                final List<Entry> expected = new ArrayList<>();
                long after = (1L << Integer.SIZE) - 2_000;
                for (int i = 0; i < count; i++) {
                    final int rows = i % 5 == 2 ? 0 : random.nextInt(3 * Entries.MOST);
                    final long last = after + (i % 3 == 1 ? rows / (1 + random.nextInt(200)) : rows);
                    final List<Entry> entries = LongStream.rangeClosed(after + 1, after + rows)
                        .mapToObj(ordinal -> new Entry((1L << IdHash.BITS) - 1 - random.nextLong(hashes), ordinal)).sorted(ORDER).toList();
                    runs.add(write(files, entries, after).cutAfter(last));
                    entries.stream().filter(entry -> entry.ordinal() <= last).forEach(expected::add);
                    after = last;
                }
                expected.sort(ORDER);
                assertEquals(expected, merge(files, runs));
            }
        }
    }

    private Run write(final BlockFiles files, final List<Entry> entries, final long after) throws RocksDBException {
        number += BlockFiles.STEP;
        try (RunWriter writer = new RunWriter(files, number, entries.size(), null, block)) {
            for (final Entry entry : entries) {
                final Entries open = writer.room();
                open.set(open.size(), entry.hash(), entry.ordinal());
                open.size(open.size() + 1);
            }
            files.add(List.of(writer.finish()));
            return writer.run(after, after + entries.size(), null, 0);
        }
    }

    private List<Entry> merge(final BlockFiles files, final List<Run> runs) {
        final List<Entry> merged = new ArrayList<>();
        final Entries open = new Entries(Entries.MOST);
        try (MergedEntries entries = new MergedEntries(runs, files)) {
            int steps = 1;
            while (!entries.begin(3)) {
                steps++;
            }
            assertEquals((runs.size() + 2) / 3, steps);
            while (entries.hasMore()) {
                final int before = open.size();
                final int moved = entries.moveTo(open, 1 + random.nextInt(700));
                IntStream.range(before, before + moved).forEach(place -> merged.add(new Entry(open.hash(place), open.ordinal(place))));
                open.size(open.size() % Entries.MOST);
            }
            assertEquals(runs.stream().filter(run -> run.entries() > 0).count(), entries.ending());
        }
        return merged;
    }
}
