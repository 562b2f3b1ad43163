package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PlanPublisher;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.file.FileTree;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nights with a bill that has more than payments, after a sale of 10.00 that has earned us 1.00. */
class EveryRowTest {
    private static final String PLAN = Shop.SETTLES + Shop.PROVES + "channels.pay { format = stripe, key = user_data_128 }\n";
    private static final String SALE = "ch_1,,charge,10.00,0";

    private Shop shop;

    @BeforeEach
    void sell(@TempDir final Path home) throws IOException {
        shop = new Shop(home, PLAN);
        shop.write("map.conf", "");
        shop.send(shop.posting(Command.transfer(), Shop.CHANNEL, Shop.MERCHANT, 1_000, 1).reference("ch_1"));
        shop.move(Shop.MERCHANT, Shop.COSTS, 100, 2);
        shop.cut();
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void shouldHoldBackAChargebackUntilTheBooksHaveIt() throws IOException {
        shop.statement(0);
        final NightReport report = night(0, SALE, "dp_1,ch_1,dispute,-3.00,0");
        assertEquals(List.of(NightReport.Outcome.STOPPED, 600L), List.of(report.outcome(), shop.held()));
        shop.decideAll(Breaks.Choice.MERCHANT);
        shop.cut();
        assertEquals(NightReport.Outcome.DONE, night(1).outcome());
        assertEquals(List.of(List.of(), 600L), List.of(shop.items(), shop.held()));
    }

    /** The later refund is in no bill yet, but has left the account. */
    @Test
    void shouldLetNoLaterSaleCoverAChargebackThatItBooks() throws IOException {
        night(0, SALE);
        shop.send(OrderCommand.pay("ch_2", Shop.CHANNEL, Shop.MERCHANT, 2_000));
        shop.cut();
        shop.send(OrderCommand.pay("ch_3", Shop.CHANNEL, Shop.MERCHANT, 5_000));
        shop.send(OrderCommand.refund("ch_2", "re_1").amount(100));
        night(1, "ch_2,,charge,20.00,0", "dp_2,ch_2,dispute,-3.00,0");
        assertEquals(900 + 1_600, shop.held());

        shop.cut();
        night(2, "ch_3,,charge,50.00,0", "re_1,ch_2,refund,-1.00,0");
        assertEquals(List.of(List.of(), 900 + 1_700 + 4_900L), List.of(shop.items(), shop.held()));
    }

    /** The chargeback is in the bill of the second day, and in the books of the third. The first day is a Monday. */
    @ParameterizedTest
    @CsvSource({"T+1, 2600 7600 7600", "T+2, 900 2600 7600", "T+3, 0 900 2600", "weekly wednesday, 2600 2600 2600"})
    void shouldTakeAChargebackWithTheSalesOfItsBill(final String cycle, final String expected) throws IOException {
        shop.terms("terms.default.cycle = \"" + cycle + '"');
        night(0, SALE);
        shop.send(OrderCommand.pay("ch_2", Shop.CHANNEL, Shop.MERCHANT, 2_000));
        shop.cut();
        shop.send(OrderCommand.pay("ch_3", Shop.CHANNEL, Shop.MERCHANT, 5_000));
        night(1, "ch_2,,charge,20.00,0", "dp_2,ch_2,dispute,-3.00,0");
        final long first = shop.held();
        shop.cut();
        night(2, "ch_3,,charge,50.00,0");
        final long second = shop.held();
        shop.cut();
        night(3);
        assertEquals(expected, first + " " + second + " " + shop.held());
    }

    /** The sale of the first day is no order, so the night cannot book its chargeback. */
    @Test
    void shouldTakeBothAChargebackThatItBooksAndOneThatItCannot() throws IOException {
        night(0, SALE);
        shop.send(OrderCommand.pay("ch_2", Shop.CHANNEL, Shop.MERCHANT, 2_000));
        shop.cut();
        shop.send(OrderCommand.pay("ch_3", Shop.CHANNEL, Shop.MERCHANT, 5_000));
        night(1, "ch_2,,charge,20.00,0", "dp_2,ch_2,dispute,-3.00,0", "dp_1,ch_1,dispute,-2.00,0");
        assertEquals(900 + 1_500, shop.held(), shop.items()::toString);
    }

    @Test
    void shouldLetNoLaterSaleCoverAChargebackThatAPersonHasBooked() throws IOException {
        shop.send(shop.posting(Command.transfer(), Shop.MERCHANT, Shop.CHANNEL, 300, 60).reference("dp_1"));
        shop.send(shop.posting(Command.transfer(), Shop.CHANNEL, Shop.MERCHANT, 5_000, 1).reference("not in a bill"));
        shop.cut();
        shop.write("bill-" + Shop.day(1) + ".csv.none", "");
        night(0, SALE, "dp_1,ch_1,dispute,-3.00,0");
        assertEquals(List.of(List.of("carried 1 only_ours 50.00/"), 600L), List.of(shop.items(), shop.held()));
    }

    @Test
    void shouldLetNoLaterSaleCoverAChargebackThatAPersonHasDecided() throws IOException {
        shop.terms("terms.default.cycle = \"T+2\"");
        night(0, SALE, "dp_1,ch_1,dispute,-3.00,0");
        shop.decideAll(Breaks.Choice.MERCHANT);
        shop.send(OrderCommand.pay("ch_2", Shop.CHANNEL, Shop.MERCHANT, 2_000));
        shop.cut();
        night(1, "ch_2,,charge,20.00,0");
        assertEquals(600, shop.held());
    }

    @Test
    void shouldSettleNothingWhileNobodyKnowsWhoBearsAChargeback() throws IOException {
        assertTrue(night(0, SALE, "dp_1,,dispute,-0.01,0").json().contains("whose merchant is not known"));
        assertEquals(0, shop.held());
    }

    @Test
    void shouldShowFeesRemittancesAndOtherRowsUntilTheBooksHaveThem() throws IOException {
        night(0, SALE + ".30", "po_1,,payout,-20.00,0", ",,fee,-0.05,0", "adj_1,,other_adjustment,-0.07,0");
        assertEquals(List.of("carried 1 only_theirs /0.35", "carried 1 only_theirs /20.00", "difference 1 only_theirs /-0.07"),
            shop.items());
        assertEquals(List.of(900L, List.of(-7L)), List.of(shop.held(), shop.correct()));
        assertEquals(new BigDecimal("-10.42"), shop.rows("nights/2020-01-06/bill-pay.csv").stream().flatMap(row -> row.stream().skip(3))
            .filter(cell -> !cell.isEmpty()).map(BigDecimal::new).reduce(BigDecimal.ZERO, BigDecimal::add));
        shop.move(Shop.BANK, Shop.CHANNEL, 2_000, 20);
        shop.move(Shop.COSTS, Shop.CHANNEL, 30, 21);
        shop.cut();
        night(1, ",,fee,-0.02,0");
        assertEquals(List.of("carried 1 only_theirs /0.02", "difference 2 only_theirs /0.05"), shop.items());
    }

    @Test
    void shouldBookFeesAndRemittancesOnceAlsoForAReplacedBill() throws IOException {
        shop.plan(PLAN + "channels.pay.book { from = 2020-01-06, fees = 5001, remittances = 1002 }");
        night(0, SALE + ".4", "po_1,,payout,-9.70,0");
        night(0, SALE + ".30", "po_1,,payout,-9.70,0");
        FileTree.delete(shop.home.resolve("nights"));
        shop.cut();
        shop.statement(1);
        assertEquals("waiting:1 waiting:1", proved(night(1)), "the remittance is on its way");
        shop.statement(2, "970");
        assertEquals("covered done", proved(shop.night()));
        assertEquals(List.of(0L, 70L, -970L), Stream.of(Shop.CHANNEL, Shop.COSTS, Shop.BANK).map(shop.ledger::balance).toList());
        assertEquals(List.of(), shop.items());
    }

    /** Stripe still owes what it keeps as the minimum balance, and releases it with a later report. */
    @Test
    void shouldBookOnlyAPayoutAsMoneyAtTheBank() throws IOException {
        shop.plan(PLAN + "channels.pay.book { from = 2020-01-06, fees = 5001, remittances = 1002 }");
        night(0, SALE, ",,payout_minimum_balance_hold,-2.50,0", "po_1,,payout,-7.50,0");
        assertEquals(List.of(-250L, -750L), Stream.of(Shop.CHANNEL, Shop.BANK).map(shop.ledger::balance).toList());

        shop.cut();
        night(1, ",,payout_minimum_balance_release,2.50,0", "po_1,,payout_reversal,7.50,0");
        assertEquals(List.of(-1_000L, 0L), Stream.of(Shop.CHANNEL, Shop.BANK).map(shop.ledger::balance).toList());
        assertEquals(List.of(), shop.items());
    }

    @Test
    void shouldLeaveStripesOtherMovementsToAnOperator() throws IOException {
        shop.plan(PLAN + "channels.pay.book { from = 2020-01-06, fees = 5001, remittances = 1002 }");
        final List<String> categories = List.of("currency_conversion", "fee_credit_funding", "payment_network_reserve_hold",
            "payment_network_reserve_release", "revenue_share", "reward", "stripe_balance_payment_debit",
            "stripe_balance_payment_debit_reversal", "tax_fund", "tax_withholding", "unreconciled_customer_funds");
        night(0, Stream.concat(Stream.of(SALE), categories.stream().map(word -> word + ",," + word + ",-0.01,0")).toArray(String[]::new));

        assertEquals(List.of(categories.size(), 0L), List.of(shop.items().size(), shop.ledger.balance(Shop.BANK)));
    }

    @Test
    void shouldNotWaitForTheBillOfAnotherCurrency() throws IOException {
        shop.send(Command.openAccount(5).ledger(840).code(1));
        shop.plan(PLAN + "channels.usd { account = 5, ledger = 840, format = stripe, bill = \"usd-{date}.csv\" }");
        assertEquals(List.of(NightReport.Outcome.WAITING, 900L), List.of(night(0, SALE).outcome(), shop.held()));
    }

    @Test
    void shouldCountTheFeesBesideOneInAnotherCurrency() throws IOException {
        shop.plan("");
        shop.write("map.conf", "columns { merchant-no = no, amount = amount, fee = fee, fee-currency = in }");
        shop.write("bill-" + Shop.day(0) + ".csv", "no,amount,fee,in\n1,1.00,0.07,CNY\n2,1.00,0.01,USD\n");

        assertTrue(shop.night().json().contains("fees in other currencies are left out"));

        assertTrue(shop.items().contains("carried 1 only_theirs /0.07"), shop.items()::toString);
    }

    @Test
    void shouldNotLetACustomerBelowZeroHideAShortfall() throws IOException {
        shop.account(12_001);
        shop.account(12_003);
        shop.move(12_001, Shop.MERCHANT, 150, 1);
        shop.move(12_001, 12_003, 30, 12);
        shop.merchants("12001,Debtor,2,default,12003");
        shop.cut();
        shop.statement(1);
        assertTrue(night(0, SALE).json().contains("the customers own 0.50 CNY more"));
    }

    @Test
    void shouldPayAndProveWithTheTablesOfABank() throws IOException {
        shop.plan(PLAN + "banks.156 { map = bank.conf, statements = [\"bank-{date}.csv\"] }");
        shop.write("bank.conf",
            "charset = GBK, order = newest-first, columns { time = 日期, debit = 支出, credit = 收入, balance = 余额, reference = 用途 }");
        table(0, "");
        assertEquals("waiting:1", proved(night(0, SALE)));
        shop.move(Shop.BANK, Shop.CHANNEL, 1_000, 20);
        shop.cut();
        final String rows = "20200107,9.00,,1.00,货款" + Shop.payout(0) + "\n20200107,,10.00,10.00,\n合计,9.00,10.00";
        table(1, rows.replace(",1.00,", ",0.50,"));
        assertTrue(night(1).json().contains("does not follow from the row before"));
        assertEquals(900, shop.held());
        table(1, rows);
        table(2, "");
        shop.cut();
        assertEquals(List.of("covered done done", 0L), List.of(proved(night(2)), shop.held()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "商户 with all of its 32 bytes."})
    void shouldReconcileAndSettleOrdersWithTheirRefundsAndDisputes(final String scope) throws IOException {
        shop.terms("statement-files = html, statement-issuer = Us, terms.kept { cycle = \"T+0\", reserve { percent = 10, days = 9 } }");
        List.of(12_001L, 12_003L).forEach(shop::account);
        shop.merchants("12001,Partner,2,kept,12003");
        shop.send(Command.setRule("fee", Fee.to(Shop.COSTS, 2).ratePpm(10_000)));
        Stream.of(OrderCommand.pay("ch_2", 10_000).payer(Shop.CHANNEL, 10_000).payee(Shop.MERCHANT, 6_000).payee(12_001, 4_000).rule("fee"),
            OrderCommand.refund("ch_2", "re_1").amount(1_000), OrderCommand.pay("ch_3", Shop.CHANNEL, Shop.MERCHANT, 700).authorize(0),
            OrderCommand.capture("ch_3", "C-1").amount(500), OrderCommand.dispute("ch_3", "dp_3").amount(200))
            .forEach(call -> shop.send(call.scope(scope)));
        night(0, SALE);
        shop.cut();
        final NightReport report = night(1, "ch_2,,charge,100.00,0", "re_1,ch_2,refund,-10.00,0", "ch_3,,charge,5.00,0",
            "dp_3,ch_3,dispute,-2.00,0", "dp_2,ch_2,dispute,-50.00,0");
        assertEquals(NightReport.Outcome.DONE, report.outcome(), report::json);
        FileTree.delete(shop.home.resolve("nights"));
        shop.night();
        assertEquals(List.of("booked 1 only_theirs /50.00"), shop.items());
        assertEquals(5_000, shop.client.execute(OrderRecord.read(scope, "ch_2")).disputed());
        // The refund and the dispute have lowered the payout of the day before.
        assertEquals(List.of("65.00 -6.00 -0.54 -2.00 0.00 34.40", "40.00 -4.00 -0.36 0.00 -4.00 11.64"), statements(1));
        final String paper = Files.readString(shop.home.resolve("out/statements-" + Shop.day(1) + "/2001.html"))
            .replaceAll("(<[^>]*>|\\s)+", " ");
        Stream.of("ch_2 Payment 60.00 -0.60", "re_1 Refund -6.00 0.06", "ch_3 / dp_3 Chargeback -2.00")
            .forEach(row -> assertTrue(paper.contains(row), paper));
        shop.cut();
        night(2, "dp_2,ch_2,dispute_reversal,50.00,0");
        shop.cut();
        assertEquals(NightReport.Outcome.DONE, night(3).outcome());
        assertEquals(List.of("0.00 0.00 0.00 30.00 0.00 30.00", "0.00 0.00 0.00 20.00 0.00 20.00"), statements(3));
        assertEquals(List.of(List.of(), -10_300L), List.of(shop.items(), shop.ledger.balance(Shop.CHANNEL)));
    }

    @Test
    void shouldBookNoDisputeThatCanBeAnotherOne() throws IOException {
        shop.account(12_001);
        Stream.of(OrderCommand.pay("A", Shop.CHANNEL, Shop.MERCHANT, 100), OrderCommand.dispute("A", "our own").amount(30),
            OrderCommand.pay("B", Shop.CHANNEL, Shop.MERCHANT, 100), OrderCommand.pay("B", Shop.CHANNEL, 12_001, 100).scope("unknown"),
            Command.transfer().reference("C").debitAccountId(Shop.CHANNEL).creditAccountId(Shop.MERCHANT).amount(100).ledger(156).code(1))
            .forEach(shop::send);
        night(0, SALE);
        shop.cut();
        assertEquals(NightReport.Outcome.STOPPED,
            night(1, "dp_1,A,dispute,-0.30,0", "dp_2,B,dispute,-0.30,0", "dp_3,C,dispute,-0.40,0").outcome());
        assertEquals(List.of(30L, 0L, 0L),
            Stream.of("A", "B", "C").map(number -> shop.client.execute(OrderRecord.read(number)).disputed()).toList());
        assertTrue(shop.items().contains("difference 1 only_theirs /0.40"), "no call changes a number that an id has paid");
    }

    @Test
    void shouldBookAndWinDisputesOfAnOrderWithMoreEventsThanItsTimeline() throws IOException {
        shop.send(OrderCommand.pay("A", Shop.CHANNEL, Shop.MERCHANT, 500));
        shop.send(OrderCommand.dispute("A", "dp_1").amount(30));
        IntStream.range(0, 200).forEach(i -> shop.send(OrderCommand.refund("A", "R" + i).amount(1)));
        night(0, SALE);
        shop.cut();
        night(1, "dp_1,A,dispute,-0.30,0", "dp_1,A,dispute_reversal,0.30,0", "dp_2,A,dispute,-0.40,0");
        final OrderRecord order = shop.client.execute(OrderRecord.read("A"));
        assertEquals(List.of(40L, 5, "dp_1", "R4"),
            List.of(order.disputed(), order.eventsOmitted(), order.timeline().get(0).number(), order.timeline().get(1).number()));
    }

    @Test
    void shouldRefuseABillWithoutTotalsThatIsCutWithinAnyLine() throws IOException {
        night(0, SALE);
        shop.cut();
        final String rows = "source_id,charge_id,reporting_category,currency,gross\nch_2,,charge,cny,1.00\ndp_1,ch_1,dispute,cny,-3.00";
        final Path bill = shop.home.resolve("bill-" + Shop.day(1) + ".csv");
        for (int end = rows.indexOf('\n'); end < rows.length(); end++) {
            if (rows.charAt(end - 1) != '\n') {
                Files.writeString(bill, rows.substring(0, end));
                assertEquals(NightReport.Outcome.BAD_INPUT, shop.night().outcome(), rows.substring(0, end));
            }
        }
        try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(bill))) {
            packed.write(rows.getBytes(StandardCharsets.UTF_8));
        }
        assertTrue(shop.night().json().contains("chargeback (only theirs) ch_1"));
    }

    @Test
    void shouldPublishEveryChangeOfANoticeApartFromTheBankAccount() throws IOException {
        final PlanPublisher notices = new PlanPublisher(new Books(shop.client), SettlementPlan.read(shop.home.resolve("plan.conf")));
        for (int version = 0; version < 600; version++) {
            shop.send(shop.posting(Command.transfer(), 2909, Shop.COSTS, 0, 1).id(planNotice(version)));
        }
        for (final int plans : List.of(7, 7, 8)) {
            notices.publish(1, plans, Shop.FIRST, shop.home.resolve("cache"));
        }
        assertEquals(List.of(7, 8), shop.client.execute(Transfer.readAll(List.of(planNotice(600), planNotice(601)))).stream()
            .map(Transfer::userData32).toList());
        assertEquals(List.of(), shop.client.execute(Statement.of(Shop.BANK)).rows());
    }

    private static UUID planNotice(final int version) {
        return UUID.fromString("5e771f00-%04x-8000-8000-000000000001".formatted(version));
    }

    /** Payments, refunds, fees, chargebacks, the reserve that is kept, and the payout of each merchant. */
    private List<String> statements(final int day) throws IOException {
        return shop.rows("out/statements-" + Shop.day(day) + ".csv").stream()
            .map(row -> Stream.of(5, 6, 7, 8, 13, 15).map(row::get).collect(Collectors.joining(" "))).toList();
    }

    private void table(final int day, final String rows) throws IOException {
        Files.writeString(shop.home.resolve("bank-" + Shop.day(day) + ".csv"), "账户明细\n日期,支出,收入,余额,用途\n" + rows, InputFile.CHINESE);
    }

    private NightReport night(final int day, final String... rows) throws IOException {
        shop.write("bill-" + Shop.day(day) + ".csv", Stream.of(rows).map(row -> row + ",cny\n")
            .collect(Collectors.joining("", "source_id,charge_id,reporting_category,gross,fee,currency\n", "")));
        return shop.night();
    }

    private static String proved(final NightReport report) {
        return Shop.states(report, NightStep.PROVED);
    }
}
