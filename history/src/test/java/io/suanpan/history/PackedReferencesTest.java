package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.pace.Steps;
import io.suanpan.history.references.ReferenceRing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** References under the newest rules: their size, and that each answer is complete or says that it is not. */
class PackedReferencesTest {
    private static final int PAYMENTS = 300;

    @TempDir
    private Path directory;
    private final ReferenceModel model = new ReferenceModel(1);

    private HistoryContext context(final String name) {
        return new HistoryContext().directory(directory.resolve(name)).segmentRows(100).cacheBytes(1 << 20);
    }

    private static DiskHistory continued(final DiskHistory history, final ReferenceModel state) {
        history.rules(RulesVersion.NEWEST);
        history.references().continueAfter(state.ordinal(), state.timestamp());
        return history;
    }

    private DiskHistory open(final String name) {
        return continued(new DiskHistory(context(name)), model);
    }

    private static void pay(final DiskHistory history, final ReferenceModel state) {
        for (int i = 0; i < PAYMENTS; i++) {
            state.pay(history.references());
        }
    }

    /** Rebuilds the first payments. The rows come last, so that no reference relies on them and only their number matters. */
    private void rebuild(final String name) {
        final ReferenceModel replay = new ReferenceModel(1);
        try (DiskHistory rebuilt = continued(RebuiltHistory.begin(context(name).segmentRows(10_000)), replay)) {
            while (replay.ordinal() < model.ordinal()) {
                replay.pay(rebuilt.references());
            }
            rebuilt.references().fsync();
            for (long ordinal = 1; ordinal <= replay.ordinal(); ordinal++) {
                rebuilt.append(ordinal, 1, new long[RecordHistory.ROW], 0, new long[RecordHistory.ROW], RecordTable.ROW,
                    new long[RecordHistory.ROW], RecordHistory.UNCONFIRMED_AT);
            }
        }
        RebuiltHistory.finish(context(name));
    }

    private List<Path> files(final String name, final String ending) throws IOException {
        try (Stream<Path> all = Files.list(directory.resolve(name))) {
            return all.filter(file -> Files.isRegularFile(file) && file.toString().endsWith(ending)).sorted().toList();
        }
    }

    private Path copy(final String from, final String to) throws IOException {
        final Path copy = Files.createDirectory(directory.resolve(to));
        for (final Path file : files(from, "")) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }
        return copy;
    }

    /** Random letters and digits pack worst. Derived ids also make the rows of three legs about 17 bytes larger. */
    @Test
    void shouldTakeAtMostThreeBytesMoreThanTheText() {
        final String alphabet = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
        final int orders = 50_000;
        final int length = 20;
        final SplittableRandom random = new SplittableRandom(1);
        final byte[] text = new byte[ReferenceFrames.MAX_BYTES];
        final UnsafeBuffer buffer = new UnsafeBuffer(text);
        try (DiskHistory history = continued(new DiskHistory(new HistoryContext().directory(directory)), model)) {
            for (int order = 1; order <= orders; order++) {
                for (int i = 0; i < length; i++) {
                    text[i] = (byte) alphabet.charAt(random.nextInt(alphabet.length()));
                }
                final Id128 id = ReferenceIds.id("pay", new String(text, 0, length, StandardCharsets.UTF_8), 1);
                for (int leg = 1; leg <= 3; leg++) {
                    history.references().append(model.timestamp() + order / 50 * 300_000L + order * 16L + leg,
                        LegIds.legLo(id.hi(), id.lo(), leg), LegIds.legHi(id.hi(), id.lo(), leg), buffer, 0);
                }
                history.references().endEntry(3L * order);
            }
            history.references().fsync();
            assertTrue(history.bytes() > orders * 15L && history.bytes() <= orders * (length + 3L), history.bytes() + " bytes");
        }
    }

    @Test
    void shouldFindTheOldestRecordsOfATextThatFillsManyBlocks() {
        try (DiskHistory history = continued(new DiskHistory(context("history").segmentRows(20_000)), model)) {
            for (int i = 0; i < 2 * ReferenceRing.CAPACITY; i++) {
                model.pay(history.references());
            }
            final List<Id128> expected = model.ids().get("HOT");
            assertEquals(expected, history.references().find("HOT", Integer.MAX_VALUE));
            assertEquals(expected.subList(0, 3_000), history.references().find("HOT", 3_000));
        }
    }

    @Test
    void shouldRefuseSearchesAfterAnOlderCopyUntilItIsRebuilt() {
        try (DiskHistory history = open("history")) {
            pay(history, model);
            history.references().fsync();
            history.copy();
            model.pay(history.references());
        }
        for (int start = 0; start < 2; start++) {
            try (DiskHistory history = open("history-copy")) {
                assertTrue(history.lacksReferences());
                assertNull(history.references().find("HOT", 1));
            }
        }
        rebuild("history-copy");
        try (DiskHistory history = open("history-copy")) {
            pay(history, model);
            assertFalse(history.lacksReferences());
            model.compare(history.references(), 1);
        }
    }

    @Test
    void shouldRefuseSearchesAfterTheDatabaseHasLostTheEndOfItsLog() throws IOException {
        try (DiskHistory history = open("history")) {
            pay(history, model);
        }
        final List<Path> logs = files("history", ".log");
        final byte[] bytes = Files.readAllBytes(logs.get(logs.size() - 1));
        Files.write(logs.get(logs.size() - 1), Arrays.copyOf(bytes, bytes.length * 3 / 4));
        try (DiskHistory history = open("history")) {
            assertNull(history.references().find("HOT", 1));
        }
    }

    @Test
    void shouldAnswerWhollyOrNotAtAllAfterAFlippedBitAndAgainAfterARebuild() throws IOException {
        try (DiskHistory history = open("history")) {
            pay(history, model);
        }
        open("history").close(); // moves the notes from the log to a file
        int refused = 0;
        for (final Path file : files("history", ".sst")) {
            final String name = "copy-" + file.getFileName();
            final byte[] bytes = Files.readAllBytes(file);
            bytes[20] ^= 1;
            Files.write(copy("history", name).resolve(file.getFileName()), bytes);
            try (DiskHistory history = open(name)) {
                for (final Map.Entry<String, List<Id128>> expected : model.ids().entrySet()) {
                    final List<Id128> found = history.references().find(expected.getKey(), Integer.MAX_VALUE);
                    refused += found == null ? 1 : 0;
                    assertTrue(found == null || found.equals(expected.getValue()), name);
                }
                rebuild(name);
                Await.until("the search answers", () -> history.references().find("HOT", Integer.MAX_VALUE) != null);
                model.compare(history.references(), 5);
            }
        }
        assertTrue(refused > 0);
    }

    /** A build without versions would delete the files that it does not know. */
    @Test
    void shouldChangeTheFormatOnlyWithTheRulesAndForGood() {
        final long[] row = new long[RecordHistory.ROW];
        try (DiskHistory history = new DiskHistory(context("history"))) {
            history.rules(RulesVersion.V2);
            history.references().continueAfter(0, 0);
            history.append(1, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
            pay(history, model);
        }
        final long released = format(false);
        try (DiskHistory history = new DiskHistory(context("history"))) {
            history.references().continueAfter(model.ordinal(), model.timestamp());
            history.rules(RulesVersion.NEWEST);
            pay(history, model);
        }
        assertNotEquals(released, format(true), "although no row was written");
        try (DiskHistory history = new DiskHistory(context("history"))) {
            history.rules(RulesVersion.V2);
            history.append(2, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
        }
        assertNotEquals(released, format(true));
    }

    private long format(final boolean hasPackedReferences) {
        try (BlockFiles files = new BlockFiles(directory.resolve("history"), 1 << 20, Steps.NONE, HistoryException::of)) {
            assertEquals(hasPackedReferences, !files.numbers(true).isEmpty());
            return ByteBuffer.wrap(files.catalog()).getLong();
        }
    }
}
