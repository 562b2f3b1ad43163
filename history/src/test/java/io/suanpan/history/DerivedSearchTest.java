package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.history.pace.Steps;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Order numbers that have no index of their own, because the index of ids finds their rows. */
@Tag(Campaign.SCALED)
class DerivedSearchTest {
    private static final int WORLDS = Campaign.size(2, 6);
    private static final int BATCHES = 300;
    private static final int ORDERS = 60;
    private static final long START_NS = 1_790_000_000_000_000_000L;

    @TempDir
    private Path directory;

    private HistoryContext context(final String name) {
        return new HistoryContext().directory(directory.resolve(name)).segmentRows(20).cacheBytes(1 << 20);
    }

    private static Suanpan open(final RecordHistory history, final LedgerContext ledger) {
        final AtomicLong clockNs = new AtomicLong(START_NS);
        return Suanpan.open(new SuanpanContext().history(history).ledger(ledger).clock(clockNs::get));
    }

    private static LedgerContext ledger() {
        return new LedgerContext().accounts(16).holds(2_000).transfers(1_000).remembersAll(true);
    }

    /** References in the files of a closed history that no run has. */
    private long unindexed(final String name) {
        try (RowStore rows = new RowStore(context(name).conclude(), Steps.NONE)) {
            return new ReferenceStore(rows).load().catalog().files().runs().stream().mapToLong(run -> run.rows() - run.entries()).sum();
        }
    }

    @Test
    void shouldFindWhatAListFindsInRandomOrders() {
        final long first = Seeds.next(DerivedSearchTest.class);
        for (long seed = first; seed < first + WORLDS; seed++) {
            final MapHistory list = new MapHistory();
            final Set<String> texts = new TreeSet<>();
            try (DiskHistory disk = new DiskHistory(context("world" + seed).segmentRows(seed % 2 == 0 ? 100 : 2_000));
                Suanpan measured = open(disk, ledger());
                Suanpan model = open(list, ledger())) {
                final OrderStream stream = new OrderStream(seed);
                List<Command> batch = OrderStream.opening();
                for (int done = 0; done < BATCHES; done++, batch = stream.batch(RulesVersion.NEWEST)) {
                    measured.execute(batch);
                    stream.onResults(model.execute(batch));
                    batch.stream().map(Command::merchantReference).filter(text -> !text.isEmpty()).forEach(texts::add);
                    if (done % 25 == 24) {
                        compare(list, disk, texts, seed);
                        fsyncRows(measured, disk);
                        disk.references().fsync();
                        compare(list, disk, texts, seed);
                    }
                }
            }
            assertTrue(unindexed("world" + seed) > 10, "-Dsuanpan.seed=" + seed);
        }
    }

    private static void fsyncRows(final Suanpan suanpan, final DiskHistory history) {
        final AtomicBoolean isDone = new AtomicBoolean();
        suanpan.onLedger(ledger -> {
            history.fsync();
            isDone.set(true);
        });
        Await.until("the rows are written", isDone::get);
    }

    private static void compare(final RecordHistory list, final RecordHistory disk, final Set<String> texts, final long seed) {
        for (final String text : texts) {
            final List<Id128> expected = list.references().find(text, Integer.MAX_VALUE);
            assertEquals(expected, disk.references().find(text, Integer.MAX_VALUE), "-Dsuanpan.seed=" + seed + ", " + text);
            assertEquals(expected.stream().limit(1).toList(), disk.references().find(text, 1), "-Dsuanpan.seed=" + seed + ", " + text);
        }
    }

    private static CommandBuilder payment(final Operation operation) {
        return Command.of(operation).debitAccountId(1).creditAccountId(2).amount(1).ledger(156).code(1);
    }

    private static Id128 id(final int order) {
        return ReferenceIds.id("transfer", "N-" + order, 1);
    }

    private static void pay(final Suanpan suanpan, final long firstId, final int count) {
        suanpan.execute(IntStream.range(0, count).mapToObj(i -> payment(Operation.TRANSFER).id(firstId + i).build()).toList())
            .forEach(result -> assertEquals(ResultCode.OK, result.code()));
    }

    @Test
    void shouldNotFindADerivedIdThatCameWithoutItsNumber() {
        try (DiskHistory history = new DiskHistory(context("history"))) {
            try (Suanpan suanpan = open(history, ledger())) {
                suanpan.execute(OrderStream.opening());
                suanpan.execute(List.of(payment(Operation.TRANSFER).id(id(1)).build(),
                    payment(Operation.TRANSFER).id(id(2)).merchantReference("OTHER").build()));
                fsyncRows(suanpan, history);
                history.references().fsync();
                assertEquals(List.of(), history.references().find("N-1", 10));
                assertEquals(List.of(), history.references().find("N-2", 10));
                assertEquals(List.of(id(2)), history.references().find("OTHER", 10));
            }
        }
    }

    /** The reversal cancels the order. The tombstones of the order's ids have its timestamp. */
    @ParameterizedTest
    @CsvSource({"true, 0", "true, 1", "false, 0", "false, 1"})
    void shouldFindAReversalAndNotItsTombstones(final boolean isPaid, final int attempt) {
        final CommandBuilder builder = Command.of(Operation.REVERSE).reference(id(1)).merchantReference("N-1");
        final Command reverse = (attempt == 0 ? builder.id(7) : builder.attempt(attempt)).build();
        try (DiskHistory history = new DiskHistory(context("history")); Suanpan suanpan = open(history, ledger())) {
            suanpan.execute(OrderStream.opening());
            if (isPaid) {
                assertEquals(ResultCode.OK, suanpan.execute(payment(Operation.TRANSFER).merchantReference("N-1").build()).code());
            }
            assertEquals(ResultCode.OK, suanpan.execute(reverse).code());
            assertFound(isPaid ? List.of(id(1), reverse.id()) : List.of(reverse.id()), suanpan, history);
        }
    }

    /** The first attempt is declined, because the payee has spent the money. */
    @Test
    void shouldFindTheSecondAttemptOfAReversal() {
        final CommandBuilder reverse = Command.of(Operation.REVERSE).reference(id(1)).merchantReference("N-1");
        final Command declined = reverse.attempt(1).build();
        final Command second = reverse.attempt(2).build();
        try (DiskHistory history = new DiskHistory(context("history")); Suanpan suanpan = open(history, ledger())) {
            suanpan.execute(OrderStream.opening());
            suanpan.execute(payment(Operation.TRANSFER).merchantReference("N-1").build());
            suanpan.execute(payment(Operation.TRANSFER).id(7).debitAccountId(2).creditAccountId(1).build());
            assertEquals(ResultCode.EXCEEDS_CREDITS, suanpan.execute(declined).code());
            pay(suanpan, 8, 1);
            assertEquals(ResultCode.OK, suanpan.execute(second).code());
            assertFound(List.of(id(1), declined.id(), second.id()), suanpan, history);
        }
    }

    /** Release 5dd34a37 can have stored a reversal's reference under the order's id, which has only a tombstone. */
    @Test
    void shouldFindAReversalThatIsStoredWithTheIdOfItsTombstone() {
        final Id128 reversal = ReferenceIds.id("reverse", "N-1", 1);
        try (DiskHistory history = continued(new DiskHistory(context("history")), 0)) {
            final long[] tombstone = row(id(1), 1);
            tombstone[RecordTable.KIND] = RecordTable.kindWord(0, 0, 0, RecordTable.TOMBSTONE, 0);
            final long[] row = row(reversal, 1);
            history.append(1, 1, tombstone, 0, tombstone, RecordTable.ROW, tombstone, RecordHistory.UNCONFIRMED_AT);
            history.append(2, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
            history.fsync();
            appendReference(history, 1);
            history.references().endEntry(1);
            history.references().fsync();
            assertEquals(List.of(reversal), history.references().find("N-1", 10));
        }
    }

    /** Version 2 burns only the declined leg. The next attempt then burns the payment's id, with its own timestamp. */
    @Test
    void shouldFindTheAttemptThatFollowsADeclineOfOlderRules() {
        final Command first = payment(Operation.TRANSFER).build();
        final Command back = payment(Operation.TRANSFER).debitAccountId(2).creditAccountId(1).amount(5).build();
        final Payment declined = Payment.of("N-1", 1, first, back);
        final Payment paid = Payment.of("N-1", 2, first);
        try (DiskHistory history = new DiskHistory(context("history"));
            Suanpan suanpan = Suanpan.open(new SuanpanContext().history(history).ledger(ledger())
                .state(empty -> empty.rules(RulesVersion.V2)))) {
            suanpan.execute(OrderStream.opening());
            assertEquals(ResultCode.EXCEEDS_CREDITS, suanpan.execute(declined.commands()).get(1).code());
            suanpan.upgrade();
            assertEquals(ResultCode.OK, suanpan.execute(paid.commands()).get(0).code());
            assertFound(List.of(LegIds.leg(declined.id(), 2), paid.id()), suanpan, history);
        }
    }

    private static void assertFound(final List<Id128> expected, final Suanpan suanpan, final DiskHistory history) {
        assertEquals(expected, history.references().find("N-1", 10), "in memory");
        fsyncRows(suanpan, history);
        history.references().fsync();
        assertEquals(expected, history.references().find("N-1", 10), "on disk");
    }

    /** The ledger knows an open hold, and the records in its memory, for longer than {@code keep-for}. */
    @Test
    void shouldFindWhatTheLedgerStillKnowsWhenOldRowsAreDeleted() {
        final AtomicLong nowMs = new AtomicLong(START_NS / 1_000_000);
        final LedgerContext small = ledger();
        MapHistory.configure(small, 4_000);
        final Command hold = payment(Operation.HOLD).merchantReference("HELD").build();
        final long[] row = new long[RecordHistory.ROW];
        try (DiskHistory history = new DiskHistory(context("history").segmentRows(2_000).keepForMs(1_000).clockMs(nowMs::incrementAndGet));
            Suanpan suanpan = open(history, small)) {
            suanpan.execute(OrderStream.opening());
            suanpan.execute(List.of(hold, payment(Operation.TRANSFER).merchantReference("N-1").build()));
            long nextId = 1;
            fsyncRows(suanpan, history);
            history.references().fsync();
            for (; history.find(hold.id().lo(), hold.id().hi(), row) > 0; nextId += 4_000) {
                nowMs.addAndGet(10_000);
                pay(suanpan, nextId, 4_000);
                assertTrue(history.references().find("N-1", 10).equals(List.of(id(1))) || nextId > 1 << 16, "at id " + nextId);
            }
            assertEquals(List.of(hold.id()), history.references().find("HELD", 10));
        }
    }

    /** Appends one row and one reference for each order, as a ledger does. */
    private static void append(final DiskHistory history, final int from, final int to) {
        for (int order = from + 1; order <= to; order++) {
            final long[] row = row(id(order), order);
            history.append(order, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
        }
        history.fsync();
        for (int order = from + 1; order <= to; order++) {
            appendReference(history, order);
        }
        history.references().endEntry(to);
    }

    private static long[] row(final Id128 id, final int order) {
        final long[] row = new long[RecordHistory.ROW];
        row[RecordHistory.ID_LO] = id.lo();
        row[RecordHistory.ID_HI] = id.hi();
        row[RecordTable.TIMESTAMP] = START_NS + order;
        return row;
    }

    private static void appendReference(final DiskHistory history, final int order) {
        history.references().append(START_NS + order, id(order).lo(), id(order).hi(),
            new UnsafeBuffer(Arrays.copyOf(("N-" + order).getBytes(StandardCharsets.UTF_8), 128)), 0);
    }

    private static DiskHistory continued(final DiskHistory history, final int orders) {
        history.continueAfter(Math.min(orders, history.durable()));
        history.rules(RulesVersion.NEWEST);
        history.references().continueAfter(orders, orders == 0 ? 0 : START_NS + orders);
        return history;
    }

    private void write(final String name) {
        try (DiskHistory history = continued(new DiskHistory(context(name)), 0)) {
            append(history, 0, ORDERS);
        }
        assertEquals(ORDERS, unindexed(name));
    }

    /** A start from an older snapshot has cut the rows, and was killed. The next start takes the newer snapshot. */
    @Test
    void shouldNotTrustReferencesWhoseRowsWereCutOff() {
        write("history");
        try (DiskHistory history = continued(new DiskHistory(context("history")), ORDERS / 2)) {
            final long[] row = new long[RecordHistory.ROW];
            history.append(ORDERS / 2 + 1, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
            history.fsync();
            history.copy();
        }
        try (DiskHistory history = continued(new DiskHistory(context("history-copy")), ORDERS)) {
            assertTrue(history.lacksReferences());
        }
    }

    @Test
    void shouldAnswerWhollyOrNotAtAllAfterAFlippedBitAndAgainAfterARebuild() throws IOException {
        write("history");
        continued(new DiskHistory(context("history")), ORDERS).close(); // moves the notes from the log to a file
        int refused = 0;
        for (final Path file : files("history").stream().filter(file -> file.toString().endsWith(".sst")).toList()) {
            final String name = "copy-" + file.getFileName();
            Files.createDirectory(directory.resolve(name));
            for (final Path each : files("history")) {
                final byte[] bytes = Files.readAllBytes(each);
                if (each.equals(file)) {
                    bytes[20] ^= 1;
                }
                Files.write(directory.resolve(name).resolve(each.getFileName()), bytes);
            }
            refused += searchAndRebuild(name);
        }
        assertTrue(refused > 0);
    }

    private int searchAndRebuild(final String name) {
        int refused = 0;
        try (DiskHistory history = continued(new DiskHistory(context(name)), ORDERS)) {
            for (int order = 1; order <= ORDERS; order++) {
                final List<Id128> found = history.references().find("N-" + order, 10);
                refused += found == null ? 1 : 0;
                assertTrue(found == null || found.equals(List.of(id(order))), name + ", order " + order + ": " + found);
            }
        }
        try (DiskHistory rebuilt = continued(RebuiltHistory.begin(context(name).segmentRows(ORDERS)), 0)) {
            append(rebuilt, 0, ORDERS);
        }
        RebuiltHistory.finish(context(name));
        try (DiskHistory history = continued(new DiskHistory(context(name)), ORDERS)) {
            for (int order = 1; order <= ORDERS; order++) {
                assertEquals(List.of(id(order)), history.references().find("N-" + order, 10), name);
            }
            assertFalse(history.lacksReferences());
        }
        return refused;
    }

    private List<Path> files(final String name) throws IOException {
        try (Stream<Path> all = Files.list(directory.resolve(name))) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
