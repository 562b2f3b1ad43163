package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.night.NightReport.Outcome;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A date passes if the bank agrees with the books, and has the customers' money or a bill for it. */
class BankReconciliationTest {
    private static final long INCOME = 4001;
    private static final long OTHER_CHANNEL = 11_001;
    private static final String BOOKS = Shop.PROVES + """
        channels.pay { key = user_data_128, book { from = 2020-01-06, fees = 5001 } }
        banks.156 { map = bank.conf, transit-days = 4, book { from = 2020-01-06, mirror = 1002, charges = 5001, interest = 4001 } }
        """;
    private static final String REMITS = BOOKS + "banks.156.book.remittances = [pay]\n";

    private Shop shop;
    private int day;
    private long capital;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, "");
        shop.account(INCOME);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    /** The bank pays a day before the books learn of it, or a day after. A deposit is booked a day late. */
    @Test
    void shouldProveTheBankWithPaymentsInTransit() throws IOException {
        shop.plan(Shop.SETTLES + Shop.PROVES);
        shop.pay(1, 900);
        shop.move(Shop.BANK, Shop.CHANNEL, 900, 20);
        shop.end("1,900");
        assertEquals("waiting:1", proved(expect(Outcome.DONE, "waits for")));
        shop.statement(0, "900");
        shop.pay(2, 70);
        shop.end("2,70");
        shop.statement(1, "-900 " + Shop.payout(0), "70");
        assertEquals("done waiting:1", proved(expect(Outcome.DONE, "0.70 CNY more")));
        shop.move(Shop.BANK, Shop.CHANNEL, 70, 20);
        shop.answer(0, "paid");
        shop.answer(1, "paid");
        assertEquals("done done", proved(shop.night()));
        assertTrue(Files.readString(shop.home.resolve("nights/2020-01-07/proof-156.txt"))
            .matches("(?s).*transit +9.00 CNY.*later date +-0.70 CNY.*"));
        shop.end();
        shop.statement(2);
        shop.end();
        shop.end();
        shop.statement(4, "-70 20200107-C2909");
        assertEquals("done done done covered done", proved(shop.night()));
    }

    @Test
    void shouldNotTakeAPayoutThatWasMadeTwiceForOneInTransit() throws IOException {
        shop.plan(Shop.SETTLES + Shop.PROVES);
        shop.pay(1, 900);
        shop.move(Shop.BANK, Shop.CHANNEL, 900, 20);
        shop.end("1,900");
        shop.statement(0, "900");
        shop.night();
        shop.end();
        shop.statement(1, "-900 " + Shop.payout(0), "-900 " + Shop.payout(0));
        assertEquals("done stopped:1", proved(expect(Outcome.STOPPED, "9.00 CNY less")));
        shop.end();
        shop.statement(2, "900 " + Shop.payout(0));
        expect(Outcome.STOPPED, "have it twice");
        assertEquals(0, shop.held());
        shop.decide(Shop.payout(0), Decision.PAID);
        shop.end();
        shop.statement(3);
        assertEquals("done", expect(Outcome.DONE, "bank of ledger 156: reconciled").note(Shop.day(3), NightStep.PROVED).state().text());
        assertEquals(List.of(0L, 0L), List.of(shop.held(), shop.ledger.balance(Shop.MERCHANT)));
    }

    /** The usual merchant has one of the customer-codes. Another one and its reserve have none. */
    @ParameterizedTest
    @CsvSource({"2101, account-codes.merchants = [2101]", "2101, ''", "2103, ''"})
    void shouldCountWhatThePlansMerchantsOwnWhateverTheirCodes(final long owner, final String codes) throws IOException {
        List.of(2101L, 2103L, 2201L).forEach(shop::account);
        shop.plan(Shop.SETTLES + Shop.PROVES);
        shop.terms(codes);
        shop.merchants("2101,Other,2,default,2103");
        shop.move(Shop.BANK, Shop.MERCHANT, 500, 1);
        shop.move(Shop.COSTS, owner, 2_000, 3);
        shop.move(Shop.COSTS, 2201, 70, 3);
        shop.end();
        shop.statement(0, "500");
        expect(Outcome.STOPPED, "the customers own 20.00 CNY more");
    }

    @Test
    void shouldNotProveBooksThatOweMoreThanThereIs() throws IOException {
        shop.plan(Shop.PROVES);
        shop.pay(1, 900);
        shop.move(Shop.BANK, Shop.CHANNEL, 899, 20);
        shop.move(Shop.COSTS, Shop.CHANNEL, 1, 21);
        shop.end("1,900");
        final Path statement = shop.statement(0, "899");
        expect(Outcome.STOPPED, "the customers own 0.01 CNY more");
        shop.end();
        Files.copy(statement, shop.home.resolve("camt-20200107.xml"));
        expect(Outcome.BAD_INPUT, "closes on 2020-01-06, not on 2020-01-07");
        assertFalse(Files.exists(shop.home.resolve("nights/2020-01-06/proof-156.txt")));
    }

    @Test
    void shouldPassWithABreakThatWaitsIfOwnMoneyCoversIt() throws IOException {
        begin(REMITS, 500);
        sale("A", 1_000);
        night("P,A,,999");
        decide(Breaks.Choice.WAIT);
        night("", "999");
        for (int i = 0; i < 6; i++) {
            final NightReport report = night("");
            assertEquals(List.of(Outcome.DONE, "done"), List.of(report.outcome(), newest(report)), report::json);
        }
        assertTrue(proof(7).matches("(?s).*not counted +-0.01 CNY  rows of pay that do not match: 1.*left over +4.99 CNY.*"), proof(7));
    }

    /** The channel remits all that its bill leaves due. The loss is ours from the decision on. */
    @ParameterizedTest
    @CsvSource({"599, waiting, stopped", "600, done, done"})
    void shouldNotCountASaleThatTheChannelHasFailed(final long own, final String open, final String decided) throws IOException {
        begin(REMITS, own);
        assertEquals(open, newest(night(sale("A", 100) + ' ' + sale("B", 600) + ",no", "100")));
        decide(Breaks.Choice.US);
        assertEquals(open, newest(shop.night()));

        assertEquals(decided, newest(night("")));
        assertEquals(decided, newest(night("")));
    }

    @ParameterizedTest
    @CsvSource({"599, waiting", "600, done"})
    void shouldLetAnUnknownChannelCoverNothing(final long own, final String state) throws IOException {
        begin(BOOKS, own);
        shop.account(OTHER_CHANNEL);
        shop.account(OTHER_CHANNEL + 10_000);
        shop.send(OrderCommand.pay("B", OTHER_CHANNEL, Shop.MERCHANT, 600));
        shop.move(Shop.BANK, OTHER_CHANNEL + 10_000, 50, 20); // we owe that to another one
        final NightReport report = night(sale("A", 100), "50");

        assertEquals(state, newest(report), report::json);
        assertTrue(report.json().contains("-6.00 CNY  account 11001 is no channel of this plan"), report::json);
    }

    @Test
    void shouldNotCountAReceivableThatNoBillLeavesDue() throws IOException {
        begin(REMITS + "channels.pay.codes = [1]", 0);
        shop.move(Shop.CHANNEL, Shop.MERCHANT, 600, 7);
        final NightReport report = night(sale("A", 100));

        assertEquals("waiting", newest(report), report::json);
        assertTrue(report.json().contains("-6.00 CNY  no recent bill of pay leaves it due"), report::json);
    }

    @Test
    void shouldCountASaleOfMidnightOnceTheNextBillHasIt() throws IOException {
        begin(BOOKS, 0);
        String late = "";
        for (int i = 0; i < 7; i++) {
            final String row = sale("S" + i, 100);
            final NightReport report = night(late);
            assertEquals(List.of(Outcome.DONE, "done ".repeat(i) + "waiting:1"), List.of(report.outcome(), proved(report)), report::json);
            late = row;
        }
    }

    @Test
    void shouldBookRemittancesAndInterestOnce() throws IOException {
        begin(REMITS, 100_000);
        night(sale("A", 1_000) + " F,,,-6");
        night(sale("B", 1_000) + " F,,,-6", "994 - 财付通 已扣手续费");
        night(sale("C", 500), "7 - 结息");
        assertEquals("done done done done", proved(night(sale("D", 300), "1494")));
        night("", "300");
        shop.move(Shop.BANK, Shop.CHANNEL, 300, 20); // an old script has booked it too
        shop.night();
        assertEquals(0, shop.ledger.balance(Shop.CHANNEL));
        FileTree.delete(shop.home.resolve("nights"));

        assertEquals("done done done done done done", proved(night("")));
        assertEquals(List.of(0L, 100_007L, -12L), Stream.of(Shop.CHANNEL, INCOME, Shop.COSTS).map(shop.ledger::balance).toList());
    }

    @Test
    void shouldKeepARemittanceWhoseBillIsLostWithTheDirectory() throws IOException {
        begin(REMITS, 0);
        night(sale("A", 1_000));
        night("", "1000");
        FileTree.delete(shop.home.resolve("nights"));
        Files.delete(shop.home.resolve("bill-" + Shop.day(0) + ".csv"));
        night("");

        assertEquals(0, shop.ledger.balance(Shop.CHANNEL));
    }

    @Test
    void shouldHoldBackOnlyTheChannelWhoseRemittanceIsOverdue() throws IOException {
        begin(REMITS + """
            settlement.plans = [plan.conf]
            channels.other { account = 11001, ledger = 156, format = csv, map = map.conf, bill = "other-{date}.csv", ignore = [no-totals] }
            """, 100_000);
        shop.account(OTHER_CHANNEL);
        shop.terms("bank.wait-days = 30");
        for (int i = 0; i < 6; i++) {
            shop.write("other-" + Shop.day(i) + ".csv", "kind,no,step,amount,state\n" + (i == 4 ? "P,C,,30,ok\n" : ""));
        }
        night(sale("A", 1_000));
        for (int i = 0; i < 3; i++) {
            assertEquals(Outcome.DONE, night("").outcome());
        }
        shop.send(OrderCommand.pay("C", OTHER_CHANNEL, Shop.MERCHANT, 30));
        final NightReport report = night(sale("B", 200));
        assertEquals(List.of(Outcome.STOPPED, "stopped done done done done", 1_030L),
            List.of(report.outcome(), proved(report), shop.held()),
            report::json);

        assertEquals(List.of(Outcome.DONE, 1_230L), List.of(night("", "1000").outcome(), shop.held()));
    }

    @Test
    void shouldAskForARemittanceUntilAllOfItIsBooked() throws IOException {
        begin(REMITS, 100_000);
        night(sale("A", 1_000));
        night(sale("B", 2_000));
        night("", "990");
        night("", "2000");
        assertTrue(night("").json().contains("2020-01-06 pay: no statement has the remittance of 10.00 CNY"));
        shop.move(Shop.BANK, Shop.CHANNEL, 990, 20);
        expect(Outcome.STOPPED, "2020-01-06 pay: no statement has the remittance of 0.10 CNY");
        shop.move(Shop.BANK, Shop.CHANNEL, 10, 20);
        shop.move(Shop.COSTS, Shop.BANK, 10, 21);
        assertFalse(shop.night().json().contains("no statement has"));

        final NightReport report = night("");
        assertEquals(List.of(Outcome.DONE, "done"), List.of(report.outcome(), newest(report)), report::json);
    }

    @Test
    void shouldCountARemittanceOnceThatAPersonHasBookedEarly() throws IOException {
        begin(REMITS, 100_000);
        shop.move(Shop.BANK, Shop.CHANNEL, 1_000, 20);
        night(sale("A", 1_000));
        night("", "1000");

        assertEquals(0, shop.ledger.balance(Shop.CHANNEL));
    }

    @Test
    void shouldBookNoCreditByAWordInItsText() throws IOException {
        begin(BOOKS, 100_000);
        night("");

        assertEquals("done waiting:1", proved(night("", "900 - RETURN Point of Interest Tours", "5 - 退 利息")));
        assertEquals(100_000, shop.ledger.balance(INCOME));
    }

    @Test
    void shouldTakeBackTheProofOfAReplacedStatement() throws IOException {
        begin(BOOKS, 100_000);
        night("");
        assertEquals("done done", proved(night("")));
        shop.statement(Shop.Form.TABLE, 1, "-5");

        assertEquals("done stopped:1", proved(shop.night()));
    }

    /** Begins with own money at the bank, bills that name kinds, and statements in a table. */
    private void begin(final String plan, final long own) throws IOException {
        capital = own;
        shop.plan(plan);
        shop.send(shop.posting(Command.transfer(), Shop.BANK, INCOME, own, 80));
        shop.write("map.conf", """
            columns { merchant-no = no, refund-no = step, amount = amount, kind = kind, status = state }
            unit = minor, refunds = negative, statuses { ok = success, no = failed }, kinds { P = payment, R = refund, F = fee }
            """);
        shop.write("bank.conf", "columns { time = 日期, debit = 支出, credit = 收入, balance = 余额, reference = 用途, code = 用途 }");
    }

    /** Pays an order, and returns its row. */
    private String sale(final String number, final long amount) {
        shop.send(OrderCommand.pay(number, Shop.CHANNEL, Shop.MERCHANT, amount));
        return "P," + number + ",," + amount;
    }

    /** Closes a day with the rows of its bill, and the lines of its statement. */
    private NightReport night(final String rows, final String... lines) throws IOException {
        shop.write("bill-" + Shop.day(day) + ".csv", "kind,no,step,amount,state\n" + String.join("",
            Stream.of(rows.split(" ", -1)).filter(row -> !row.isEmpty()).map(row -> row + (row.endsWith("no") ? "\n" : ",ok\n")).toList()));
        shop.statement(Shop.Form.TABLE, day,
            Stream.concat(Stream.of(lines), day++ == 0 ? Stream.of(Long.toString(capital + 1), "-1") : Stream.empty())
                .toArray(String[]::new));
        shop.cut();
        return shop.night();
    }

    private void decide(final Breaks.Choice choice) throws IOException {
        shop.breaks().decide(shop.open().getFirst().getFirst(), choice);
    }

    private NightReport expect(final Outcome outcome, final String words) throws IOException {
        final NightReport report = shop.night();
        assertEquals(outcome, report.outcome(), report::json);
        assertTrue(report.json().contains(words), report::json);
        return report;
    }

    private String proof(final int of) throws IOException {
        return Files.readString(shop.home.resolve("nights/" + Shop.day(of) + "/proof-156.txt"));
    }

    private static String newest(final NightReport report) {
        return report.note(report.newest(), NightStep.PROVED).state().text();
    }

    private static String proved(final NightReport report) {
        return Shop.states(report, NightStep.PROVED);
    }
}
