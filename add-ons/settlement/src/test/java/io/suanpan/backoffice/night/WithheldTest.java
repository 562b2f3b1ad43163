package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.night.Breaks.Choice;
import io.suanpan.backoffice.settle.confirm.Confirmations;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Reason;
import io.suanpan.engine.file.FileTree;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Withheld amounts, their ends, and the decisions of persons. The marketplace gets 30 % of the orders with its rule. */
class WithheldTest {
    private static final long MARKET = Shop.MARKET;
    private static final String PLAN = Shop.SETTLES + "channels.pay { key = user_data_128, stop-above = 5000 }\n";
    private static final String WITHOUT_CHANNELS = "first-date = 2020-01-06\n" + Shop.SETTLES;

    private Shop shop;
    private int day;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, PLAN);
        shop.market();
    }

    @AfterEach
    void close() {
        shop.close();
    }

    /** The books have the sale A of 1000, and the step of the first column. Other money shows what the order takes from it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # books    | bill                            | paid | with a commission
                   | P,A,,1000                       | 1000 | 700 300
                   |                                 |    0 | 0 0
                   | P,A,,1000,no                    |    0 | 0 0
                   | P,A,,600                        |  600 | 420 180
                   | P,A,,1000 P,A,,1000,no          |    0 | 0 0
                   | P,A,,1000 O,A,,-1000            |    0 | -300 0
                   | P,A,,1000 P,A,,1000             | 1000 | 700 300
                   | P,A,,1000 P,A,,1000 R,A,R,-300  |  700 | 400 210
                   | P,A,,1000 R,A,R,-300            |  700 | 490 210
                   | P,A,,1000 C,A,C,-300 C,A,C,300  |  700 | 400 300
        refund     | P,A,,1000 R,A,R,-300            |  700 | 490 210
        refund     | P,A,,1000 C,A,C,-300            |  400 | 190 210
        refund     | P,A,,1000 R,A,other,-300        |  400 | 190 120
        refund     | P,A,,700                        |  400 | 280 120
        refund     |                                 |    0 | 0 0
        refund     | R,A,R,-300                      | -300 | -210 -90
        chargeback | P,A,,1000 C,A,C,-300 C,A,C,300  |  700 | 400 300
        """)
    void shouldWithholdWhatTheBooksShowBeyondTheBills(final String step, final String bill, final long alone, final String shared)
        throws IOException {
        final List<Long> sellers = List.of(22_001L, Shop.MERCHANT, MARKET);
        shop.account(22_001);
        shop.merchants(MARKET + ",Market,2,default,", "22001,Alone,3,default,");
        sellers.forEach(account -> shop.move(Shop.WALLET, account, 5_000, 1));
        shop.send(OrderCommand.pay("A", Shop.CHANNEL, 22_001, 1_000));
        shop.send(OrderCommand.pay("B", Shop.CHANNEL, Shop.MERCHANT, 1_000).rule("market"));
        for (final String number : step == null ? List.<String>of() : List.of("A", "B")) {
            shop.send((step.equals("refund") ? OrderCommand.refund(number, "R") : OrderCommand.dispute(number, "C")).amount(300));
        }
        night(bill == null ? "" : bill + ' ' + bill.replace(",A,", ",B,"));
        assertEquals(alone + " " + shared, sellers.stream().map(account -> paid(account) - 5_000 + "").collect(Collectors.joining(" ")));
    }

    @Test
    void shouldLetNoWithdrawalTakeWhatIsWithheld() throws IOException {
        night(sale("A", 100) + ' ' + sale("B", 600) + ",no");
        assertEquals(List.of(100L, Reason.EXCEEDS_CREDITS),
            List.of(paid(Shop.MERCHANT), shop.client.execute(OrderCommand.pay("W", Shop.MERCHANT, Shop.BANK, 1).authorize(0)).reason()));
    }

    @Test
    void shouldStopForMoneyOutThatHasNoOrder() throws IOException {
        assertEquals(NightReport.Outcome.STOPPED, night(sale("A", 100) + " O,nobody,,-5001").outcome());
        assertEquals(0, shop.held());

        assertTrue(assertThrows(BadInputException.class, () -> decide(Choice.MERCHANT)).getMessage().contains("no merchant is known"));
        decide(Choice.WAIT);
        assertEquals(List.of(NightReport.Outcome.DONE, 100L), List.of(shop.night().outcome(), shop.held()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"R,X,R,-5001", "C,X,C,-5001"})
    void shouldStopForMoneyOutOfAnotherChannelsOrder(final String row) throws IOException {
        shop.account(11_001);
        shop.send(OrderCommand.pay("X", 11_001, Shop.MERCHANT, 9_000));

        assertEquals(List.of(NightReport.Outcome.STOPPED, 0L), List.of(night(row).outcome(), shop.held()));
        assertEquals(List.of(-5_001L), shop.breaks().list().stream().map(Break::owed).toList());
    }

    @Test
    void shouldWithholdAFailedSaleWhoseCodeIsNotCompared() throws IOException {
        shop.plan(PLAN + "channels.pay.codes = [1]");
        shop.send(OrderCommand.pay("B", Shop.CHANNEL, Shop.MERCHANT, 600).code(5));
        night(sale("A", 100) + " P,B,,600,no");

        assertEquals(List.of(0L, 2), List.of(paid(Shop.MERCHANT), shop.breaks().list().size()));
    }

    /** The sale B of 1000 has the commission. The last columns are what the merchant, the marketplace and the suspense account get. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        P,B,,1000,no           | MERCHANT | 5000 |   0 |     0
        P,B,,1000,no           | US       | 5700 | 300 | -1000
        P,B,,1000,no           | WAIT     | 5000 |   0 |     0
        P,B,,600               | US       | 5700 | 300 |  -400
        P,B,,600               | MERCHANT | 5420 | 180 |     0
        P,B,,1000 P,B,,1000,no | MERCHANT | 5000 |   0 |     0
        P,B,,1000 O,B,,-400    | MERCHANT | 5300 | 300 |     0
        P,B,,1100                           | MERCHANT | 5770 | 330 |     0
        P,B,,1100              | US       | 5700 | 300 |   100
        """)
    void shouldBookADecisionOnce(final String bill, final Choice choice, final long merchant, final long market, final long suspense)
        throws IOException {
        shop.send(OrderCommand.pay("B", Shop.CHANNEL, Shop.MERCHANT, 1_000).rule("market"));
        final String report = night(bill).json();
        final String id = shop.breaks().list().get(0).id().toString();
        assertEquals(!bill.equals("P,B,,1000,no"), report.contains("--decide " + id), report); // the run would book that itself

        shop.breaks().decide(id, choice);
        shop.breaks().decide(id, choice);
        FileTree.delete(shop.home.resolve("nights"));
        night(sale("C", 5_000));
        final NightReport last = night("");
        assertFalse(last.json().contains("--decide"), last::json);
        assertEquals(List.of(merchant, market, suspense), List.of(paid(Shop.MERCHANT), paid(MARKET), shop.ledger.balance(Shop.SUSPENSE)));
        assertEquals(choice == Choice.WAIT ? 1 : 0, shop.breaks().list().size());
    }

    @Test
    void shouldBookNothingOfADecisionThatTheLedgerDeclines() throws IOException {
        shop.account(22_001, Flag.DEBITS_MUST_NOT_EXCEED_CREDITS);
        shop.merchants("22001,Guarded,3,default,");
        shop.send(OrderCommand.pay("A", Shop.CHANNEL, 22_001, 500));
        night("P,A,,500");
        night("O,A,,-200");

        assertTrue(assertThrows(SettleException.class, () -> decide(Choice.MERCHANT)).getMessage().contains("exceeds_credits"));
        assertEquals(0, shop.ledger.balance(Shop.SUSPENSE));
        shop.send(OrderCommand.pay("B", Shop.CHANNEL, 22_001, 900));
        decide(Choice.MERCHANT);
        night("P,B,,900");
        assertEquals(List.of(1_200L, -1_200L), List.of(paid(22_001), shop.ledger.balance(Shop.CHANNEL)));
    }

    /** The correction is that of {@code suanpan reconcile}. It says nothing about the merchant. */
    @ParameterizedTest
    @CsvSource({"700, MERCHANT, 700", "700, US, 600", "500, MERCHANT, 500", "500, US, 600"})
    void shouldAskWhoBearsAnItemThatAPersonHasCorrected(final long row, final Choice choice, final long paid) throws IOException {
        sale("A", 600);
        night("P,A,," + row);
        shop.send(
            shop.posting(Command.transfer(), row > 600 ? Shop.CHANNEL : Shop.SUSPENSE, row > 600 ? Shop.SUSPENSE : Shop.CHANNEL, 100, 70)
                .id(shop.breaks().list().getFirst().id()));
        assertTrue(night("").json().contains("after its correction"));
        assertEquals(Math.min(row, 600), paid(Shop.MERCHANT));
        decide(choice);
        night("");
        assertEquals(List.of(paid, -row, List.of()), List.of(paid(Shop.MERCHANT), shop.ledger.balance(Shop.CHANNEL), shop.breaks().list()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"no channel", "later first date", "lost bills", "merchant unlisted"})
    void shouldKeepAClaimUntilAPersonDecidesIt(final String change) throws IOException {
        sale("B", 700);
        night("P,B,,100");
        final Path bill = shop.home.resolve("bill-" + Shop.FIRST + ".csv");
        switch (change) {
            case "no channel" -> shop.write("night.conf", WITHOUT_CHANNELS);
            case "later first date" -> shop.plan(PLAN + "first-date = " + Shop.day(1));
            case "lost bills" -> Files.move(bill, bill.resolveSibling("aside"));
            default -> shop.write("merchants.csv", "account,name,bank_account\n" + MARKET + ",Market,2\n");
        }
        FileTree.delete(shop.home.resolve("nights"));
        night("");
        shop.merchants();
        shop.settlement().run(Shop.day(1));
        assertEquals(List.of(100L, 600L), List.of(paid(Shop.MERCHANT), shop.client.execute(Account.read(Shop.MERCHANT)).unconfirmed()));
        shop.plan(PLAN + "first-date = " + Shop.day(change.startsWith("l") ? 1 : 0));
        shop.night();
        decide(Choice.US);
        night("");
        assertEquals(List.of(700L, -600L), List.of(paid(Shop.MERCHANT), shop.ledger.balance(Shop.SUSPENSE)));
    }

    @Test
    void shouldNameWhatIsWithheldForAChannelThatHasLeftThePlan() throws IOException {
        sale("A", 600);
        night("");
        shop.write("night.conf", WITHOUT_CHANNELS);
        night("");
        final NightReport report = night("");
        assertEquals(NightReport.Outcome.STOPPED, report.outcome());
        assertTrue(report.json().matches(".*account 1001.*Put the channel back.*6.00 CNY.*"), report::json);
        assertEquals(List.of(600L), shop.breaks().list().stream().map(Break::withheld).toList());
        assertTrue(assertThrows(BadInputException.class, () -> decide(Choice.US)).getMessage().contains("Put the channel back"));

        shop.plan(PLAN);
        shop.night();
        decide(Choice.US);
        shop.write("night.conf", WITHOUT_CHANNELS);
        night("");
        assertTrue(night("").json().contains("\"tasks\":[]"));
        assertEquals(600, paid(Shop.MERCHANT));
    }

    /** The sale is reconciled, and not due. Then its bill is replaced. */
    @ParameterizedTest
    @ValueSource(strings = {"a later bill is gone", "it stops the channel", "it is not valid"})
    void shouldPayNothingOnTheEvidenceOfAReplacedBill(final String trouble) throws IOException {
        shop.terms("terms.default.cycle = \"T+3\"");
        night(sale("A", 1_000));
        night("");
        final Path first = shop.home.resolve("bill-" + Shop.FIRST + ".csv");
        final Path second = shop.home.resolve("bill-" + Shop.day(1) + ".csv");
        final List<String> right = List.of(Files.readString(first), Files.readString(second));
        switch (trouble) {
            case "it stops the channel" -> Files.writeString(first, right.getFirst() + "C,case,C,-1000,ok\n");
            case "it is not valid" -> Files.writeString(first, right.getFirst() + "C,A,C,all,ok\n");
            default -> {
                Files.writeString(first, right.getFirst().replace(",ok", ",no") + '\n');
                Files.delete(second);
            }
        }
        night("");
        night("");
        shop.settlement().run(Shop.day(2));
        assertEquals(0, shop.held());

        Files.writeString(first, right.getFirst());
        Files.writeString(second, right.getLast());
        assertEquals(List.of(NightReport.Outcome.DONE, 1_000L), List.of(night("").outcome(), shop.held()));
    }

    @ParameterizedTest
    @ValueSource(longs = {300, 1_000})
    void shouldLetNoDecisionFreeMoneyThatAnotherBreakWithholds(final long refund) throws IOException {
        sale("A", 1_000);
        shop.send(OrderCommand.refund("A", "R").amount(refund));
        night("");
        night("");
        shop.breaks().decide(shop.breaks().list().stream().filter(each -> each.owed() > 0).findAny().orElseThrow().id().toString(),
            Choice.MERCHANT);

        shop.ledger.assertAvailable(Shop.MERCHANT, 0);
        night("");
        assertEquals(List.of(0L, 1_000L), List.of(shop.held(), shop.client.execute(Account.read(Shop.MERCHANT)).unconfirmed()));
    }

    @Test
    void shouldWithholdFromAMerchantThatIsListedAfterTheReview() throws IOException {
        shop.write("merchants.csv", "account,name,bank_account\n" + MARKET + ",Market,2\n");
        night(sale("A", 100) + ' ' + sale("B", 600) + ",no");
        shop.merchants();
        bill("");
        bill("");
        assertEquals(100, shop.settlement().run(Shop.day(1)).total());
    }

    @Test
    void shouldKeepAMerchantsGainAfterALostDirectory() throws IOException {
        sale("A", 600);
        night("P,A,,700");
        FileTree.delete(shop.home.resolve("nights"));
        shop.plan(PLAN + "first-date = " + Shop.day(1));
        night("");

        assertEquals(600, paid(Shop.MERCHANT));
        decide(Choice.MERCHANT);
        night("");
        assertEquals(List.of(700L, -700L, List.of()),
            List.of(paid(Shop.MERCHANT), shop.ledger.balance(Shop.CHANNEL), shop.breaks().list()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPayNoDateThatNoRunReconcilesUntilAPersonDecidesIt(final boolean hasChannel) throws IOException {
        night(sale("A", 100));
        sale("B", 600);
        shop.cut();
        day++;
        if (hasChannel) {
            shop.plan(PLAN + "first-date = " + Shop.day(2));
        } else {
            shop.write("night.conf", WITHOUT_CHANNELS);
        }

        night("");
        final NightReport report = night("");
        assertTrue(report.json().contains("--confirm-source 1001"), report::json);
        assertEquals(100, paid(Shop.MERCHANT));
        Confirmations.confirmSource(new Books(shop.client), Shop.CHANNEL, Shop.day(1));
        shop.plan(PLAN + "first-date = " + Shop.day(2));
        night("");
        assertEquals(700, paid(Shop.MERCHANT));
    }

    /** The second channel pays 600 on one day. Its bills show that sale as failed. It joins the plan after day 0 or day 2. */
    @ParameterizedTest
    @CsvSource({"0, 2, STOPPED", "1, 2, STOPPED", "2, 2, DONE", "1, 0, STOPPED", "2, 0, DONE"})
    void shouldPayNoDateThatANewChannelSkips(final int sold, final int joined, final NightReport.Outcome outcome)
        throws IOException {
        shop.account(11_001);
        for (int date = 0; date <= 2; date++) {
            if (date == sold) {
                shop.send(OrderCommand.pay("X", 11_001, Shop.MERCHANT, 600));
            }
            shop.write("other-" + Shop.day(date) + ".csv", "kind,no,step,amount,state\n" + (date == sold ? "P,X,,600,no\n" : ""));
            bill("");
            if (date == 0) {
                shop.night();
            }
            if (date == joined) {
                shop.plan(PLAN + "channels.other { account = 11001, ledger = 156, format = csv, map = map.conf, stop-above = 5000, "
                    + "bill = \"other-{date}.csv\", ignore = [no-totals], first-date = " + Shop.day(2) + " }");
                shop.night();
            }
        }

        assertEquals(List.of(outcome, 0L), List.of(shop.night().outcome(), paid(Shop.MERCHANT)));
    }

    @Test
    void shouldLetEachPlanConfirmOnlyItsOwnChannels() throws IOException {
        shop.account(11_001);
        final String first = Files.readString(shop.home.resolve("night.conf"));
        final String second = first + "\ndirectory = others, channels.pay { account = 11001, bill = \"other-{date}.csv\" }";
        shop.night();
        shop.write("night.conf", second);
        shop.night();
        shop.send(OrderCommand.pay("X", 11_001, Shop.MERCHANT, 900));
        shop.send(OrderCommand.pay("Y", 11_001, Shop.MERCHANT, 50));
        shop.write("other-" + Shop.FIRST + ".csv", "kind,no,step,amount,state\nP,X,,900,no\nP,Y,,50,ok\n");

        shop.write("night.conf", first);
        night(sale("A", 100) + ' ' + sale("B", 600) + ",no");
        assertEquals(100, paid(Shop.MERCHANT));
        shop.write("night.conf", second);
        shop.write("other-" + Shop.day(1) + ".csv.none", "");
        night("");
        assertEquals(150, paid(Shop.MERCHANT));
    }

    private void decide(final Choice choice) throws IOException {
        final List<Break> all = shop.breaks().list();
        assertEquals(1, all.size(), all::toString);
        shop.breaks().decide(all.get(0).id().toString(), choice);
    }

    private long paid(final long account) {
        return shop.client.execute(Account.read(account)).debitsPending();
    }

    private String sale(final String number, final long amount) {
        shop.send(OrderCommand.pay(number, Shop.CHANNEL, Shop.MERCHANT, amount));
        return "P," + number + ",," + amount;
    }

    /** Closes the day. The rows of its bill have blanks between them. */
    private void bill(final String rows) throws IOException {
        shop.write("bill-" + Shop.day(day++) + ".csv", Stream.of(rows.split(" ", -1)).filter(row -> !row.isEmpty())
            .map(row -> row + (row.endsWith("no") ? "\n" : ",ok\n")).collect(Collectors.joining("", "kind,no,step,amount,state\n", "")));
        shop.cut();
    }

    private NightReport night(final String rows) throws IOException {
        bill(rows);
        return shop.night();
    }
}
