package io.suanpan.history.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.history.filters.ReadBuffer;
import io.suanpan.history.pace.Steps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of keys and of marks deny nothing that they were given, and marks claim no other number, whatever word is damaged or cannot be read. */
class IndexFilesTest {
    private static final IndexShape SHAPE = new IndexShape(4, 26);
    private static final long SEED = 7;

    @TempDir
    private Path directory;
    private final Series series = new Series();
    private final ReadBuffer buffer = new ReadBuffer();
    private final long[] mark = new long[Mark.WORDS];

    /** The second range lies where the eras of entries begin again from 0. */
    @ParameterizedTest
    @ValueSource(longs = {0, (1L << 36) - 48})
    void shouldLeadToTheEraOfEachKey(final long after) throws IOException {
        final IndexName name = write(after);
        try (KeyFile whole = new KeyFile(name, path(name), SEED, SHAPE);
            KeyFile cut = new KeyFile(name.cutAfter(after + 16, 1), path(name), SEED, SHAPE)) {
            assertEquals(after + 32, newest(whole, 17));
            assertEquals(0, newest(cut, 17));
            spoilEachWord(whole, () -> LongStream.rangeClosed(1, 96).allMatch(id -> newest(whole, id) >= after + id));
        }
        spoilEachWord(name, () -> {
            try (KeyFile file = new KeyFile(name, path(name), SEED, SHAPE)) {
                return file.isDamaged || LongStream.rangeClosed(1, 96).allMatch(id -> newest(file, id) >= after + id);
            }
        });
    }

    /** An index of years takes hours to make again. */
    @Test
    void shouldCountOnlyALastingFaultAsDamage() throws IOException {
        final IndexName name = write(0);
        final byte[] bytes = Files.readAllBytes(path(name));
        final long laterNs = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        try (KeyFile file = new KeyFile(name, path(name), SEED, SHAPE)) {
            Files.write(path(name), new byte[0]);
            assertEquals(96, newest(file, 1_000));
            Files.write(path(name), bytes);
            file.repeatFailedRead(laterNs);
            assertEquals(0, newest(file, 1_000));
            assertFalse(file.isDamaged);

            Files.write(path(name), new byte[0]);
            final long beforeNs = System.nanoTime();
            assertEquals(96, newest(file, 1_000));
            file.repeatFailedRead(beforeNs);
            assertFalse(file.isDamaged);
            file.repeatFailedRead(laterNs);
            assertTrue(file.isDamaged);
        }
    }

    /** The callers of an embedded node search with their own threads. */
    @Test
    void shouldReadOnWhileItsReadersAreInterrupted() throws IOException, InterruptedException {
        final IndexName name = write(0);
        try (KeyFile file = new KeyFile(name, path(name), SEED, SHAPE)) {
            Thread.currentThread().interrupt();
            assertEquals(32, newest(file, 17));
            assertTrue(Thread.interrupted());

            final Thread reader = new Thread(() -> IntStream.range(0, 2_000).forEach(i -> newest(file, 17)));
            reader.start();
            while (reader.isAlive()) {
                reader.interrupt();
            }
            reader.join();
            assertEquals(32, newest(file, 17));
        }
    }

    /** The table grows once, and then half of the shops share slots. */
    @Test
    void shouldKeepTheNumbersOfMoreSeriesThanItHasSlots() throws IOException {
        final IndexName name = new IndexName(Series.OF_SCOPE, 0, 16, 7, 1, 1, 1);
        final MarkTable table = new MarkTable(16 << 10);
        try (IndexOutput output = output(name)) {
            IntStream.range(0, 128).forEach(shop -> table.add(place("N" + (1_000 + shop), "shop-" + shop, Series.OF_SCOPE)));
            table.flush();
            assertTrue(table.isFull());
            table.write(output);
            output.finish();
        }
        try (MarkFile file = new MarkFile(name, path(name), SEED)) {
            assertTrue(IntStream.range(0, 128).allMatch(shop -> file.lacks(place("N2000", "shop-" + shop, Series.OF_SCOPE), buffer)));
            spoilEachWord(file, () -> IntStream.range(0, 128)
                .noneMatch(shop -> file.lacks(place("N" + (1_000 + shop), "shop-" + shop, Series.OF_SCOPE), buffer)
                    || file.has(place("N2000", "shop-" + shop, Series.OF_SCOPE), buffer)));
        }
    }

    @Test
    void shouldNeverLackAValueThatWasAdded() {
        final SplittableRandom random = new SplittableRandom(Seeds.next(IndexFilesTest.class));
        for (int round = 0; round < 200; round++) {
            final List<long[]> added = new ArrayList<>();
            Arrays.fill(mark, 0);
            for (int i = 0; i < 40; i++) {
                added.add(new long[] {random.nextLong(-2, 3), random.nextLong() >> random.nextInt(Long.SIZE)});
                Mark.add(mark, 0, added.get(i)[0], added.get(i)[1]);
                assertTrue(added.stream().noneMatch(value -> Mark.lacks(mark, 0, value[0], value[1])));
            }
        }
    }

    @Test
    void shouldRiseBelowAFarOutlierAndPastANearOne() {
        for (long value = 1_000; value < 9_000; value++) {
            assertEquals(value != 5_000, Mark.lacks(mark, 0, 0, value), "value " + value);
            Mark.add(mark, 0, 0, value);
            if (value == 2_000 || value == 3_000) {
                Mark.add(mark, 0, 0, value == 2_000 ? 1L << 40 : 5_000);
            }
        }
    }

    /** The indexer and a search have a number in different memory, and have read other numbers before it. */
    @Test
    void shouldPlaceANumberWhateverFollowsIt() {
        final SplittableRandom random = new SplittableRandom(Seeds.next(IndexFilesTest.class));
        for (int round = 0; round < 2_000; round++) {
            final String number = text(random, 1 + random.nextInt(ReferenceFrames.MAX_BYTES));
            final String scope = text(random, 1 + random.nextInt(OrderFrames.SCOPE_BYTES));
            final Set<List<Long>> places = new HashSet<>();
            for (int i = 0; i < 2; i++) {
                place(text(random, ReferenceFrames.MAX_BYTES), scope, Series.OF_SCOPE);
                place(number + (number.length() < ReferenceFrames.MAX_BYTES ? "\0" : "") + text(random, 9),
                    scope + (scope.length() < OrderFrames.SCOPE_BYTES ? "\0" : "") + text(random, 9), Series.OF_SCOPE);
                places.add(List.of(series.tag, series.hi, series.lo));
            }
            assertEquals(1, places.size(), number);
        }
    }

    /** With other formulas, existing files would deny old numbers. A change needs a new format in {@link IndexName}. */
    @Test
    void shouldKeepTheFormulasOfItsFormat() {
        long sum = new IndexName(0, 1, 2, 3, 4, 5, 6).seed(7, SHAPE);
        for (int kind = 0; kind < Series.KINDS; kind++) {
            place("Ab-7-订单20261111000000000000000000000123x", "a scope of more than a word", kind);
            sum = LongStream
                .of(series.tag, series.hi, series.lo, MarkTable.shared(series.tag, 1 << 19), MarkTable.home(series.tag, 1 << 19))
                .reduce(sum, Mixing::mix);
        }
        final long[] entries = new long[Section.ALL.size()];
        for (final Section section : Section.ALL) {
            final long key = section.key(1, 2L << 40, 3);
            entries[section.ordinal()] = key << KeySource.ERA_BITS;
            KeyFilter.fill(mark, 0, entries, 0, section.ordinal() + 1);
            sum = LongStream.of(key, section.name().hashCode(), KeyFilter.number(key, 3, 1_000), Arrays.hashCode(mark)).reduce(sum,
                Mixing::mix);
        }
        assertEquals(-6_475_174_803_090_052_246L, sum);
    }

    /** Writes the ids 1 to 96, each in its own row. */
    private IndexName write(final long after) throws IOException {
        final IndexName name = new IndexName(IndexName.KEYS, after, after + 96, 0, 0, 1, 1);
        try (NewKeys keys = new NewKeys(SHAPE, 0); IndexOutput output = output(name)) {
            keys.clear();
            LongStream.rangeClosed(1, 96).forEach(id -> keys.add(Section.PLAIN, 0, id, after + id));
            new KeyFileWriter(buffer).write(output, List.of(keys));
            output.finish();
        }
        return name;
    }

    private static String text(final SplittableRandom random, final int length) {
        return random.ints(length, random.nextBoolean() ? 0 : 3, 13).mapToObj(i -> "-aZ0123456789".substring(i, i + 1))
            .collect(Collectors.joining());
    }

    private long newest(final KeyFile file, final long id) {
        final KeyFilter filter = file.filters[Section.PLAIN.ordinal()];
        final long key = Section.PLAIN.key(0, 0, id);
        if (!filter.pieces.read(filter.lineOf(key), buffer)) {
            return file.name.last();
        }
        final long newest = KeyFilter.passes(buffer.words(), key)
            ? file.newest(KeyFilter.bucketOf(buffer.words()), key, file.name.last(), buffer) : 0;
        return newest < 0 ? file.name.last() : newest;
    }

    /** Asks the open file, and a copy in memory if it makes one. */
    private void spoilEachWord(final IndexFile file, final Question deniesNothing) throws IOException {
        spoilEachWord(file.name, () -> {
            final boolean isRightInFile = deniesNothing.ask();
            file.parts().forEach(part -> part.makeCopy(buffer, Steps.NONE));
            final boolean isRightInCopy = !file.parts().allMatch(Pieces::hasCopy) || deniesNothing.ask();
            file.parts().forEach(part -> part.drop().run());
            return isRightInFile && isRightInCopy;
        });
    }

    /** Each word is zero, or has a flipped bit. From every 16th on, the file cannot be read. */
    private void spoilEachWord(final IndexName name, final Question deniesNothing) throws IOException {
        final ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(path(name))).order(ByteOrder.LITTLE_ENDIAN);
        try (FileChannel channel = FileChannel.open(path(name), StandardOpenOption.WRITE)) {
            for (int at = 0; at < bytes.capacity(); at += Long.BYTES) {
                for (final long wrong : new long[] {0, bytes.getLong(at) ^ 1L << (at / Long.BYTES * 7)}) {
                    channel.write(ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(0, wrong), at);
                    assertTrue(deniesNothing.ask(), "byte " + at);
                }
                if (at % (16 * Long.BYTES) == 0) {
                    channel.truncate(at);
                    assertTrue(deniesNothing.ask(), "unreadable from byte " + at);
                }
                channel.write(bytes.position(at), at);
            }
        }
    }

    private interface Question {
        boolean ask() throws IOException;
    }

    private Series place(final String number, final String scope, final int kind) {
        final UnsafeBuffer text = new UnsafeBuffer(new byte[192]);
        text.putStringWithoutLengthUtf8(0, number);
        text.putStringWithoutLengthUtf8(128, scope);
        series.take(text, 0, 128);
        assertTrue(series.turnTo(kind));
        return series;
    }

    private IndexOutput output(final IndexName name) throws IOException {
        return new IndexOutput(directory, name, SEED, ByteBuffer.allocateDirect(512).order(ByteOrder.LITTLE_ENDIAN), Steps.NONE);
    }

    private Path path(final IndexName name) {
        return directory.resolve(name.text());
    }
}
