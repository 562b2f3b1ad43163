package io.suanpan.analytics.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.Shoppers;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.BookSizes;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The table of orders and the ready reports, on the books of a node in this process. */
class OrdersTest {
    private static final JournalProgress UNSEEN = (documents, sequence, bytes, totalBytes) -> {};
    private static final String SETTINGS = """
        node { warn-free-bytes = 0, reserve-free-bytes = 0 }
        journal { block-bytes = 4 MiB, touch-bytes = 64 KiB }
        snapshot { every = 0 s, at-day-cut = false, at-shutdown = false }
        ledger { accounts = 100, transfers = 20000, holds = 2000, groups = 16, closings = 100, velocities = 10 }
        history.filter-bytes = 16 MiB
        """;

    private final AtomicLong clock = new AtomicLong(20_000 * TimeUnit.DAYS.toNanos(1));
    @TempDir
    private Path home;

    /** In campaigns, all records leave the memory halfway. */
    @Test
    @Tag(Campaign.SCALED)
    void shouldShowEachOrderAsItsLookupDoes() throws Exception {
        final Shoppers shoppers = new Shoppers(Seeds.next(OrdersTest.class), 2);
        final int batches = Campaign.isOn() ? 2_000 : 300;
        final List<String> expected = new ArrayList<>();
        try (NodeEngine node = open("")) {
            for (int i = 0; i < batches; i++) {
                clock.addAndGet(200_000_000);
                shoppers.onResults(node.engine().execute(shoppers.batch()));
                if (i == batches / 2) {
                    age(node.engine());
                }
            }
            for (final Command lookup : shoppers.lookups()) {
                final Result found = node.engine().execute(lookup);
                final OrderRecord order = found.order();
                if (order != null) {
                    expected.add(List.of(lookup.order().scope(), lookup.order().number(), order.state().text(),
                        found.reason() == null ? "" : found.reason().text(), order.attempt(), order.ledger(), order.payer(),
                        order.payees().size() > 1 ? 0 : order.payee(),
                        order.amount(), order.reserved(), order.captured(), order.fee(), order.net(), order.refunded(), order.feeRefunded(),
                        order.disputed(), order.chargedBack()).toString());
                }
            }
        }

        try (Database books = exportAndLoad()) {
            assertTrue(expected.size() > batches / 5);
            assertIterableEquals(expected.stream().sorted().toList(), TablesTest.rows(books, """
                select coalesce(scope, ''), number, state, coalesce(reason, ''), attempt, ledger, coalesce(payer, 0), coalesce(payee, 0),
                    amount, reserved, captured, fee, net, refunded, fee_refunded, disputed, charged_back
                from orders""").stream().sorted().toList());
            assertEquals(TablesTest.rows(books, "select sum(captured), sum(net), sum(refunded) from orders"), TablesTest.rows(books, """
                select sum(volume), sum(net), (select sum(refunded) from refund_rate where account_id > 1)
                from volume_by_merchant where account_id > 1"""));
        }
    }

    @Test
    void shouldReportWhatEachMerchantOfASplitPaymentHasReceivedAndGivenBack() throws Exception {
        try (NodeEngine node = open("")) {
            final Suanpan engine = node.engine();
            engine.execute(Stream.of(
                OrderCall.pay("A", List.of(new Party(1, 1_000)), List.of(new Party(2, 700), new Party(3, 300))).rule("shop"),
                OrderCall.refund("A", "R").amount(100), OrderCall.dispute("A", "D").fee(15, 6), OrderCall.winDispute("A", "D"),
                OrderCall.pay("B", 4, 2, 1), OrderCall.pay("C", 1, 2, 500).rule("shop").authorize(0)).map(OrderCall::build).toList());
            engine.execute(
                Payment.of(Id128.of(1), leg(1, 4, 600, 1).build(), leg(2, 4, 400, 1).build(), leg(4, 6, 60, 2).build()).commands());
            engine.execute(List.of(leg(1, 5, 1_000, 1).id(2).flags(TransferFlags.LINKED).build(), leg(5, 6, 60, 2).id(3).build(),
                leg(5, 1, 10, 2).id(4).build(), Command.of(Operation.REFUND).id(5).reference(LegIds.leg(Id128.of(1), 3)).build()));
            engine.execute(Stream.of(OrderCall.pay("D", 1, 2, 9).code(7).authorize(0), OrderCall.capture("D", "1").amount(5),
                OrderCall.pay("E", 1, 2, 9).code(7).authorize(0), OrderCall.capture("E", "1"),
                OrderCall.pay("E", 1, 2, 9).code(7).scope("other")).map(OrderCall::build).toList());
            engine.execute(LongStream.of(6, 7, 8).mapToObj(id -> leg(1, 2, 9, 7).id(id).merchantReference(id == 6 ? "D" : "F").build())
                .toList());
        }

        try (Database books = exportAndLoad()) {
            assertEquals(List.of("[2, 1, 700, 44]", "[3, 1, 300, 19]", "[4, 1, 1000, 60]", "[5, 1, 1000, 60]"),
                TablesTest.rows(books, "select account_id, payments, volume, fees from volume_by_merchant where code = 1 order by 1"));
            assertEquals(List.of("[2, 1, 70, 10.0]", "[3, 1, 30, 10.0]"),
                TablesTest.rows(books, "select account_id, refunds, refunded, percent from refund_rate"));
            assertEquals(List.of("[156, 1, exceeds_credits, 1, 5]"),
                TablesTest.rows(books, "select ledger, code, reason, declines, attempts from decline_rate"));
            assertEquals(List.of("[D, 2, 14]", "[F, 2, 18]"),
                TablesTest.rows(books, "select number, times, total from repeated_references"));
            assertEquals(List.of("[C, 500]"), TablesTest.rows(books, "select order_number, amount from uncaptured_holds"));
            assertEquals(List.of("[pay_order, 1000, 63]"),
                TablesTest.rows(books, "select operation, amount, fees from payments where order_number = 'A'"));
        }
    }

    @Test
    void shouldCountAFailedCaptureAsNoSale() throws Exception {
        try (NodeEngine node = open("")) {
            node.engine()
                .execute(Stream
                    .of(OrderCall.pay("A", 1, 2, 1_000).rule("shop").authorize(1), OrderCall.reverseAuthorization("A", "V").amount(100)
                        .includesFees(false), OrderCall.capture("A", "1").amount(500).notFinal(), OrderCall.failCapture("A", "1"))
                    .map(OrderCall::build).toList());
            clock.addAndGet(TimeUnit.SECONDS.toNanos(2));
            node.engine().execute(OrderCall.pay("B", 1, 2, 1).build());
        }
        try (Database books = exportAndLoad()) {
            assertEquals(List.of("[declined, capture_failed, 900, 0]"),
                TablesTest.rows(books, "select state, reason, amount, captured from orders where number = 'A'"));
            assertEquals(List.of("[expired, 0]"), TablesTest.rows(books, "select status, remaining from holds where role = 'sale'"));
            assertEquals(List.of("[1, 0, 1, 0, 0]"), TablesTest.rows(books, """
                select sum(amount), sum(fees), (select sum(volume) from volume_by_merchant), (select sum(fees) from volume_by_merchant),
                    (select count(*) from refund_rate)
                from payments"""));
        }
    }

    /** The notes are a run's mark, one on the account of notes, and a question about a return. */
    @Test
    void shouldListNoNoteOfSettlementAsAPayment() throws Exception {
        final long notes = 0x5E771FL << 32 | 156;
        try (NodeEngine node = open("")) {
            node.engine().execute(List.of(Command.of(Operation.OPEN_ACCOUNT).id(notes).ledger(156).code(2909).build(),
                leg(1, 2, 0, 11).id(uuid("5e771e00-512d-8700-8000-000000000002")).build(), leg(2, notes, 0, 11).id(1).build(),
                leg(2, 1, 0, 11).id(uuid("00000000-0000-3000-8000-000000000001")).userData128(Id128.of(9)).build(),
                leg(1, 2, 0, 11).id(2).userData128(Id128.of(9)).build(),
                leg(1, 3, 5, 12).id(uuid("5e771e00-512d-8100-8000-000000000001")).build()));
        }
        try (Database books = exportAndLoad()) {
            assertEquals(List.of("[2, 0]", "[3, 5]"), TablesTest.rows(books, "select credit_account_id, amount from payments order by 1"));
            assertEquals(List.of("[2, 1]", "[3, 1]"),
                TablesTest.rows(books, "select account_id, payments from volume_by_merchant order by 1"));
            assertEquals(List.of("[note, 3]", "[sale, 2]"),
                TablesTest.rows(books, "select role, count(*) from postings group by 1 order by 1"));
        }
    }

    private static Id128 uuid(final String text) {
        return Id128.of(UUID.fromString(text));
    }

    private NodeEngine open(final String more) {
        final NodeEngine node = new EngineOpening(NodeSettings.parse(SETTINGS + more)).keptIn(home.resolve("data"), Durability.PROCESS)
            .clock(clock::get).open();
        node.engine().execute(OrderStream.opening());
        assertEquals(ResultCode.OK, node.engine().execute(Shoppers.rule()).code());
        return node;
    }

    private static void age(final Suanpan engine) {
        for (long first = 1; Campaign.isOn() && first < BookSizes.LEAST_WITH_HISTORY * 3 / 2; first += 2_000) {
            engine.execute(LongStream.range(first, first + 2_000).mapToObj(id -> leg(98, 99, 1, 1).id(id + 1).build()).toList());
        }
        assertEquals(ResultCode.OK, engine.execute(Command.of(Operation.DAY_CUT).bookDate(20_000).build()).code());
    }

    private Database exportAndLoad() throws IOException, SQLException {
        final JournalFiles files = JournalFiles.of(home.resolve("data"));
        final ParquetFolder folder = new ParquetFolder(home.resolve("parquet"), false);
        final Database books = new Database(home);
        new FolderWriter(files, Start.behind(folder, List.of(), 0), folder).write(books.duck(), UNSEEN);
        books.load(folder, files, 0, true, UNSEEN);
        return books;
    }

    private static CommandBuilder leg(final long debit, final long credit, final long amount, final int code) {
        return Command.of(Operation.TRANSFER).debitAccountId(debit).creditAccountId(credit).amount(amount).ledger(156).code(code);
    }
}
