package io.suanpan.node.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.Keys;
import io.suanpan.access.OrderList;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Page;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.past.PostingRow;
import io.suanpan.engine.past.PostingScan;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.damage.DataDirectory;
import io.suanpan.node.golden.ReleasedData;
import io.suanpan.snapshot.SnapshotOutcome.Kind;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import io.suanpan.standalone.compose.OpeningException;
import io.suanpan.standalone.notes.Task;
import io.suanpan.standalone.notes.TaskNotes;
import io.suanpan.text.RecordTexts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.stream.LongStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node with a history: it knows payments that have left its memory, after restarts, kills and snapshots. */
class NodeHistoryTest {
    private static final int BATCH = CommandBatch.MAX_COMMANDS;
    /** More than such a node has in memory. */
    private static final int MANY = 45 * BATCH;
    private static final long NOW_MS = System.currentTimeMillis();

    @TempDir
    private Path home;

    private static NodeSettings settings(final Path home) throws IOException {
        return NodeSettings.read(Files.writeString(home.resolve("suanpan.conf"), """
            ledger { accounts = 100, transfers = 1000, holds = 100, closings = 100, velocities = 100 }
            journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 16 MiB, touch-bytes = 256 KiB }
            snapshot { compression = none, free-bytes = 0, bytes-per-second = 0 }
            """));
    }

    private static NodeEngine open(final Path home, final boolean fromGenesis) throws IOException {
        return new EngineOpening(settings(home)).keptIn(home.resolve("data"), Durability.PROCESS).takingSnapshots().fromGenesis(fromGenesis)
            .open();
    }

    private static Command transfer(final long id) {
        return Command.of(Operation.TRANSFER).id(id).debitAccountId(1).creditAccountId(2).amount(5).ledger(156).code(1).build();
    }

    private static Command refund(final long id, final long original, final long amount) {
        return Command.of(Operation.REFUND).id(id).reference(Id128.of(original)).amount(amount).build();
    }

    private static int ordersOf(final long account, final NodeEngine node) throws ExecutionException, InterruptedException {
        return new OrderList(account, null, 0, 0, 10, 0, 0, true)
            .read(new Node(node.engine(), node.durability()), new Keys().find(new byte[0])).get().orders().size();
    }

    private static void openAccounts(final Suanpan engine) {
        engine.execute(List.of(Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1).build(),
            Command.of(Operation.OPEN_ACCOUNT).id(2).ledger(156).code(1).build()));
    }

    private static Result pay(final Suanpan engine, final long firstId) {
        final List<Result> results = engine
            .execute(LongStream.range(firstId, firstId + BATCH).mapToObj(NodeHistoryTest::transfer).toList());
        results.forEach(result -> assertEquals(ResultCode.OK, result.code()));
        return results.get(BATCH - 1);
    }

    /** Payment from a wallet that has a credit limit of 3 and no money. */
    private static Command declined(final long id) {
        return transfer(id).toBuilder().debitAccountId(3).build();
    }

    /** What support staff ask for: the amount, what was available, the limit. */
    private static void assertSaysWhy(final Suanpan engine, final long id) {
        final Result found = engine.execute(Command.of(Operation.LOOKUP_TRANSFER).id(id).build());
        assertEquals(ResultCode.DECLINED, found.code());
        for (final Result result : List.of(found, engine.execute(declined(id)))) {
            assertEquals(ResultCode.EXCEEDS_CREDITS, result.reason());
            assertEquals(new Figures(3, 3), result.figures());
        }
        assertEquals(5, found.transfer().amount());
    }

    @Test
    void shouldRefundAnOldPaymentAndExplainAnOldDeclineAfterARestart() throws Exception {
        final long digest;
        try (NodeEngine node = open(home, false)) {
            openAccounts(node.engine());
            node.engine().execute(Command.of(Operation.OPEN_ACCOUNT).id(3).flags(AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS).creditLimit(3)
                .ledger(156).code(1).build());
            assertEquals(ResultCode.EXCEEDS_CREDITS, node.engine().execute(declined(MANY + 50)).code());
            for (long id = 1; id < MANY; id += BATCH) {
                pay(node.engine(), id);
            }
            assertEquals(ResultCode.EXISTS, node.engine().execute(transfer(7)).code());
            assertEquals(ResultCode.OK, node.engine().execute(refund(MANY + 1, 7, 3)).code());
            assertSaysWhy(node.engine(), MANY + 50);
            assertEquals(ResultCode.EXCEEDS_CREDITS, node.engine().execute(declined(MANY + 51)).code());
            assertEquals(Kind.TAKEN, node.snapshotter().request().get().kind());
            digest = node.engine().status().digest();
        }
        try (NodeEngine node = open(home, false)) {
            assertEquals(digest, node.engine().status().digest());
            assertSaysWhy(node.engine(), MANY + 50);
            assertSaysWhy(node.engine(), MANY + 51);
            assertEquals(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, node.engine().execute(refund(MANY + 2, 7, 3)).code());
            assertEquals(ResultCode.OK, node.engine().execute(refund(MANY + 3, 7, 2)).code());
            assertEquals(ResultCode.EXISTS, node.engine().execute(transfer(8)).code());
            final Page page = node.engine().execute(Command.of(Operation.ACCOUNT_TRANSFERS).id(1).flags(PageFlags.DEBITS)
                .rowLimit(7).build()).page();
            assertEquals(0, page.truncatedAt());
            assertEquals(Id128.of(7), page.transfers().get(6).id());
            assertEquals(5, page.transfers().get(6).remaining(), "refunded after the restart");
            assertEquals(35, page.balances().get(6).debitsPosted());
        }
    }

    @Test
    void shouldKeepWhatIsUnconfirmedInOldRows() throws Exception {
        final Command confirm = Command.of(Operation.CONFIRM).id(MANY + 2).debitAccountId(1).creditAccountId(3).amount(2).ledger(156)
            .code(1).build();
        final long digest;
        try (NodeEngine node = open(home, false)) {
            openAccounts(node.engine());
            node.engine()
                .execute(Command.of(Operation.OPEN_ACCOUNT).id(3).flags(AccountFlags.NEEDS_CONFIRMATION).ledger(156).code(1).build());
            node.engine().execute(List.of(transfer(MANY + 1).toBuilder().creditAccountId(3).build(), confirm));
            for (long id = 1; id < MANY; id += BATCH) {
                pay(node.engine(), id);
            }
            assertEquals(ResultCode.OK, node.engine().execute(refund(MANY + 3, MANY + 1, 1)).code());
            assertEquals(Kind.TAKEN, node.snapshotter().request().get().kind());
            digest = node.engine().status().digest();
        }
        try (NodeEngine node = open(home, false)) {
            assertEquals(digest, node.engine().status().digest());
            final Result repeated = node.engine().execute(confirm);
            assertEquals(ResultCode.EXISTS, repeated.code());
            final Page page = node.engine()
                .execute(Command.of(Operation.ACCOUNT_TRANSFERS).id(3).flags(PageFlags.DEBITS | PageFlags.CREDITS).rowLimit(9).build())
                .page();
            assertEquals(List.of("5 5", "-2 3", "0 3"),
                page.balances().stream().map(row -> row.unconfirmedChange() + " " + row.unconfirmed()).toList());
            final List<String> scanned = new ArrayList<>();
            node.engine().lists(lists -> {
                final byte[] rows = lists.postings(new PostingScan()).read(1, 2, Bounds.NONE);
                PostingRow.read(rows, 0, rows.length,
                    row -> scanned.add(row.posted() + " " + row.unconfirmedChange(3) + " " + row.unconfirmed(3)));
            });
            assertEquals(List.of("5 5 5", "0 -2 3"), scanned);
        }
    }

    /** The node goes on with what it knows, and never takes an old payment for a new one. */
    @Test
    void shouldServeWhileALostHistoryIsRebuilt() throws Exception {
        final Result youngest;
        final Command order = transfer(0).toBuilder().merchantReference("ORDER-1").build();
        try (NodeEngine node = open(home, false)) {
            openAccounts(node.engine());
            assertEquals(ResultCode.OK, node.engine().execute(order).code());
            node.engine().execute(Command.of(Operation.OPEN_ACCOUNT).id(3).ledger(156).code(1).build());
            assertEquals(ResultCode.OK, node.engine().execute(OrderCall.pay("ORDER-2", 1, 3, 100).build()).code());
            for (long id = 1; id < MANY; id += BATCH) {
                pay(node.engine(), id);
            }
            youngest = node.engine().execute(transfer(MANY + 1));
            assertEquals(Kind.TAKEN, node.snapshotter().request().get().kind());
        }
        IoUtil.delete(home.resolve("data/history").toFile(), false);
        for (int start = 0; start < 2; start++) {
            try (NodeEngine node = open(home, false)) {
                assertTrue(node.history().lost() > 0);
                assertEquals(ResultCode.RECALL_NEEDED, node.engine().execute(transfer(7)).code());
                assertNull(node.history().references().find("ORDER-1", 1));
                assertEquals(ResultCode.RECALL_NEEDED, node.engine().execute(refund(MANY + 10, 7, 5)).code());
                assertEquals(ResultCode.RECALL_NEEDED, node.engine().execute(transfer(5_000_000)).code(),
                    "it cannot know that this is new");
                assertEquals(youngest.sequence(), node.engine().execute(transfer(MANY + 1)).sequence(), "it is in memory");
                assertEquals(ResultCode.OK, node.engine().execute(timed(start)).code(), "its id says that it is new");
                assertInstanceOf(OrderList.Refused.class, assertThrows(ExecutionException.class, () -> ordersOf(3, node)).getCause());
            }
        }
        final ReleasedData files = new ReleasedData(home);
        final TaskNotes notes = new TaskNotes(home.resolve("data"));
        notes.prepare();
        assertTrue(files.run(1, "backup --config @suanpan.conf --data @data --to @short").contains("NOT COMPLETE"));
        assertTrue(notes.hasFailed(Task.BACKUP));
        assertTrue(files.run(0, "restore --config @suanpan.conf --data @restored --from @short").contains("NOT COMPLETE"));
        try (NodeEngine node = open(home, false)) {
            final JournalFiles journal = JournalFiles.of(home.resolve("data"));
            new HistoryRebuild(settings(home), journal, (documents, sequence, bytes, totalBytes) -> {}).run();
            Await.until("the node has its history again", () -> node.history().lost() == 0);
            assertEquals(List.of(order.id()), node.history().references().find("ORDER-1", 1));
            assertEquals(1, ordersOf(3, node));
            assertEquals(0, NodeBackup.make(settings(home), home.resolve("data"), home.resolve("whole"), null).lostRecords());
            assertEquals(ResultCode.EXISTS, node.engine().execute(transfer(7)).code());
            assertEquals(ResultCode.OK, node.engine().execute(transfer(5_000_000)).code());
            assertEquals(ResultCode.OK, node.engine().execute(refund(MANY + 10, 7, 5)).code());
        }
        try (NodeEngine node = open(home, false)) {
            assertEquals(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, node.engine().execute(refund(MANY + 11, 7, 1)).code());
            assertEquals(ResultCode.EXISTS, node.engine().execute(timed(0)).code());
        }
    }

    /** The ledger writes its records into a new history again, but it has no references. "Not found" would be a wrong answer. */
    @Test
    void shouldRefuseSearchesAfterTheLossOfAHistoryWhoseRecordsAreInMemory() throws Exception {
        final Command order = transfer(0).toBuilder().merchantReference("ORDER-1").build();
        try (NodeEngine node = open(home, false)) {
            openAccounts(node.engine());
            node.engine().execute(order);
            assertEquals(Kind.TAKEN, node.snapshotter().request().get().kind());
        }
        IoUtil.delete(home.resolve("data/history").toFile(), false);
        open(home, false).close();
        try (NodeEngine node = open(home, false)) {
            final Result paid = node.engine().execute(order);
            assertEquals(ResultCode.EXISTS, paid.code());
            assertNull(node.history().references().find("ORDER-1", 1));
            assertEquals("", RecordTexts.of(new Node(node.engine(), node.durability())).references().apply(paid.timestamp()));
            new HistoryRebuild(settings(home), JournalFiles.of(home.resolve("data")), (documents, sequence, bytes, all) -> {}).run();
            Await.until("the order is found", () -> List.of(order.id()).equals(node.history().references().find("ORDER-1", 1)));
        }
    }

    /** The other ledger has paid more, so its history is long enough. A copy has the same identity, but went another way. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseTheHistoryOfOtherBooks(final boolean isCopy) throws Exception {
        final Path other = Files.createDirectory(home.resolve("other"));
        if (isCopy) {
            try (NodeEngine node = open(home, false)) {
                openAccounts(node.engine());
            }
            DataDirectory.copy(home.resolve("data"), other.resolve("data"));
        }
        for (final Path place : List.of(home, other)) {
            try (NodeEngine node = open(place, false)) {
                openAccounts(node.engine());
                node.engine().execute(LongStream.rangeClosed(1, place.equals(home) ? 10 : 20).mapToObj(NodeHistoryTest::transfer).toList());
                assertEquals(Kind.TAKEN, node.snapshotter().request().get().kind());
            }
        }
        final Path history = home.resolve("data/history");
        Files.move(history, home.resolve("own"));
        Files.move(other.resolve("data/history"), history);
        final String refusal = assertThrows(OpeningException.class, () -> open(home, false)).getMessage();
        assertTrue(refusal.startsWith("history: it belongs to other books" + (isCopy ? ". Its record 10 is from " : ": to ledger ")),
            refusal);
        Files.move(history, other.resolve("data/history"));
        Files.move(home.resolve("own"), history);
        for (final Path place : List.of(home, other)) {
            try (NodeEngine node = open(place, false)) {
                assertEquals(List.of(), node.history().references().find("ORDER-1", 1), "nothing was changed");
            }
        }
    }

    /** Payment with a UUIDv7 of now. */
    private static Command timed(final int number) {
        return transfer(1).toBuilder().id(new Id128(NOW_MS << 16 | 0x7000, Long.MIN_VALUE | number)).build();
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldKnowAllAcknowledgedPaymentsAfterKill() throws Exception {
        final Process child = ChildJvm.of(List.of(), NodeHistoryTest.class, home.toString()).start();
        long acknowledged = 0;
        try (BufferedReader said = new BufferedReader(new InputStreamReader(child.getInputStream(), StandardCharsets.UTF_8))) {
            while (acknowledged < MANY) {
                acknowledged = Long.parseLong(said.readLine());
            }
            child.destroyForcibly().waitFor();
        }
        final SplittableRandom random = new SplittableRandom(Seeds.next(NodeHistoryTest.class));
        try (NodeEngine node = open(home, false)) {
            for (int i = 0; i < 200; i++) {
                final long id = 1 + random.nextLong(acknowledged);
                assertEquals(ResultCode.EXISTS, node.engine().execute(transfer(id)).code(), () -> "payment " + id);
            }
            final long posted = node.engine().execute(Command.of(Operation.LOOKUP_ACCOUNT).id(2).build()).account().balances()
                .creditsPosted();
            assertTrue(posted >= 5 * acknowledged && posted % (5L * BATCH) == 0, posted + " for " + acknowledged);
        }
    }

    /** Pays until it is killed. Prints the last acknowledged id. */
    public static void main(final String[] arguments) throws IOException {
        final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        final NodeEngine node = open(Path.of(arguments[0]), false);
        openAccounts(node.engine());
        for (long id = 1;; id += BATCH) {
            pay(node.engine(), id);
            out.println(id + BATCH - 1);
        }
    }
}
