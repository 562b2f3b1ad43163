package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.night.Breaks.Choice;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.Reconciler;
import io.suanpan.backoffice.settle.SettleReport;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.Withholding;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.engine.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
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
    private static final String RULES = "channels.pay.book { from = 2020-01-06, disputes = true, refunds = true }";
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

    /** The books have the sale A of 1000, and the step of the first column. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # books    | bill                            | withheld | with a commission
                   | P,A,,1000                       |        0 | 0 0
                   |                                 |     1000 | 700 300
                   | P,A,,1000,no                    |     1000 | 700 300
                   | P,A,,600                        |      400 | 280 120
                   | P,A,,1000 P,A,,1000,no          |     1000 | 700 300
                   | P,A,,1000 O,A,,-1000            |     1000 | 1000 300
                   | P,A,,1000 P,A,,1000             |        0 | 0 0
                   | P,A,,1000 P,A,,1000 R,A,R,-300  |      300 | 300 90
                   | P,A,,1000 C,A,C,-300 C,A,C,300  |      300 | 300 90
        refund     | P,A,,1000 R,A,R,-300            |        0 | 0 0
        refund     | P,A,,1000 C,A,C,-300            |      300 | 300 90
        refund     | P,A,,1000 R,A,other,-300        |      300 | 300 90
        refund     | P,A,,700                        |      300 | 210 90
        refund     |                                 |      700 | 490 210
        refund     | R,A,R,-300                      |     1000 | 700 300
        chargeback | P,A,,1000 C,A,C,-300 C,A,C,300  |        0 | 0 0
        """)
    void shouldWithholdWhatTheBooksShowBeyondTheBills(final String step, final String bill, final long alone, final String shared)
        throws IOException {
        for (final String number : List.of("A", "B")) {
            final OrderCommand sale = OrderCommand.pay(number, Shop.CHANNEL, Shop.MERCHANT, 1_000);
            shop.send(number.equals("A") ? sale : sale.rule("market"));
            if (step != null) {
                shop.send((step.equals("refund") ? OrderCommand.refund(number, "R") : OrderCommand.dispute(number, "C")).amount(300));
            }
        }
        night(bill == null ? "" : bill + ' ' + bill.replace(",A,", ",B,"));

        assertEquals(alone + " 0 " + shared, withheld("A") + ' ' + withheld("B"));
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

        assertEquals(List.of(100L, 1), List.of(paid(Shop.MERCHANT), shop.breaks().list().size()));
    }

    /** The sale B of 1000 has the commission. The last columns are what the merchant, the marketplace and the suspense account get. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        P,B,,1000,no           | MERCHANT | 5000 |   0 |     0
        P,B,,1000,no           | US       | 5700 | 300 | -1000
        P,B,,1000,no           | WAIT     | 5000 |   0 |     0
        P,B,,600               | MERCHANT | 5420 | 180 |     0
        P,B,,1000 P,B,,1000,no | MERCHANT | 5000 |   0 |     0
        P,B,,1000 O,B,,-400    | MERCHANT | 5300 | 300 |     0
        P,B,,1000 C,B,C,-400   | MERCHANT | 5300 | 300 |     0
        P,B,,1000 R,B,R,-400   | MERCHANT | 5420 | 180 |     0
        P,B,,1100              | MERCHANT | 5770 | 330 |     0
        P,B,,1100              | US       | 5700 | 300 |   100
        """)
    void shouldBookADecisionOnce(final String bill, final Choice choice, final long merchant, final long market, final long suspense)
        throws IOException {
        shop.send(OrderCommand.pay("B", Shop.CHANNEL, Shop.MERCHANT, 1_000).rule("market"));
        final String report = night(bill).json();
        final String id = shop.breaks().list().get(0).id().toString();
        assertEquals(!bill.contains(" R,"), report.contains("--decide " + id), report); // the next date can still have a refund

        shop.breaks().decide(id, choice);
        shop.breaks().decide(id, choice);
        night(sale("C", 5_000));
        assertEquals(NightReport.Outcome.DONE, night("").outcome());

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

    @Test
    void shouldNotBookASaleThatItsMerchantHasBorne() throws IOException {
        shop.plan(PLAN + RULES);
        night(sale("A", 600) + ",no");
        shop.move(Shop.MERCHANT, Shop.SUSPENSE, 600, 70);
        night(sale("B", 1_000));
        night("");

        assertEquals(1_000, paid(Shop.MERCHANT));
    }

    @Test
    void shouldNameAMerchantsMoneyInSuspenseUntilItHasIt() throws IOException {
        night(sale("A", 600) + ",no");
        shop.move(Shop.MERCHANT, Shop.SUSPENSE, 600, 70);
        shop.night();

        assertTrue(night("P,A,,600").json().contains("has 6.00 CNY that belong to merchants"));
        decide(Choice.MERCHANT);
        assertFalse(night("").json().contains("NEEDS A PERSON"));
        assertEquals(List.of(600L, 0L), List.of(paid(Shop.MERCHANT), shop.ledger.balance(Shop.SUSPENSE)));
    }

    @Test
    void shouldNameACorrectedGain() throws IOException {
        sale("A", 600);
        night("P,A,,700");
        shop.correct();

        assertTrue(night("").json().contains("has 1.00 CNY that belong to merchants"));
        shop.move(Shop.SUSPENSE, Shop.MERCHANT, 100, 70);
        assertFalse(night("").json().contains("NEEDS A PERSON"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"no channel", "later first date", "lost bills", "merchant unlisted"})
    void shouldKeepAClaimUntilAPersonDecidesIt(final String change) throws IOException {
        shop.terms("missing-bill = pay");
        night(sale("A", 100) + ' ' + sale("B", 600) + ",no");
        switch (change) {
            case "no channel" -> shop.write("night.conf", WITHOUT_CHANNELS);
            case "later first date" -> shop.plan(PLAN + "first-date = " + Shop.day(1));
            case "lost bills" -> Files.delete(shop.home.resolve("bill-" + Shop.FIRST + ".csv"));
            default -> shop.write("merchants.csv", "account,name,bank_account\n" + MARKET + ",Market,2\n");
        }
        FileTree.delete(shop.home.resolve("nights"));
        night("");
        shop.merchants();
        shop.settlement().run(Shop.day(1));
        assertEquals(600, Withholding.current(new Books(shop.client), Runs.read(shop.client, 2909)).claims().get(0).amount());
        assertEquals(100, paid(Shop.MERCHANT));

        decide(Choice.US);
        night("");
        shop.settlement().run(Shop.day(2));
        assertEquals(700, paid(Shop.MERCHANT));
    }

    @Test
    void shouldWithholdFromAMerchantThatIsListedAfterTheReview() throws IOException {
        shop.write("merchants.csv", "account,name,bank_account\n" + MARKET + ",Market,2\n");
        shop.night();
        bill(sale("A", 100) + ' ' + sale("B", 600) + ",no");
        final Reconciler drafts = new DraftReconciliation(shop.client, Plan.read(shop.home.resolve("plan.conf")),
            new DayPostings(shop.home.resolve("cache"), ReconcileProgress.NONE), ReconcileProgress.NONE);

        assertEquals(100, shop.settlement().reconcilingWith((known, date, isAsOfThen, publishes) -> {
            final Reconciler.Result result = drafts.reconcile(known, date, isAsOfThen, publishes);
            shop.merchants();
            return result;
        }).run(Shop.FIRST).total());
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

        assertEquals(NightReport.Outcome.WAITING, night("").outcome());
        assertEquals(SettleReport.Outcome.WAITS_FOR_NIGHT, shop.settlement().run(Shop.day(2)).outcome());
        assertEquals(100, paid(Shop.MERCHANT));
        decide(Choice.US);
        assertEquals(List.of(NightReport.Outcome.DONE, 700L), List.of(shop.night().outcome(), paid(Shop.MERCHANT)));
    }

    /** The second channel pays 600 on one day. Its bills show that sale as failed. It joins the plan after day 0 or day 2. */
    @ParameterizedTest
    @CsvSource({"0, 2, DONE", "1, 2, WAITING", "2, 2, DONE", "1, 0, WAITING", "2, 0, DONE"})
    void shouldPayNoUnsettledDateThatANewChannelSkips(final int sold, final int joined, final NightReport.Outcome outcome)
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

        assertEquals(List.of(outcome, sold == 0 ? 600L : 0L), List.of(shop.night().outcome(), paid(Shop.MERCHANT)));
    }

    @ParameterizedTest
    @CsvSource({"merchant added, true", "bill replaced, true", "bill replaced, false"})
    void shouldSettleByTheBillsAndMerchantsOfNow(final String change, final boolean hasNightRun) throws IOException {
        if (hasNightRun) {
            shop.night();
        }
        shop.account(22_001);
        shop.send(OrderCommand.pay("B", Shop.CHANNEL, 22_001, 600));
        sale("A", 100);
        final boolean isReplaced = change.equals("bill replaced");
        if (isReplaced) {
            shop.merchants("22001,New,3,default,");
        }
        bill("P,A,,90 P,B,,600" + (isReplaced ? "" : ",no"));
        assertThrows(BadInputException.class, () -> shop.breaks().decide("unknown", Choice.WAIT)); // it has compared the bill
        shop.merchants("22001,New,3,default,");
        if (isReplaced) {
            shop.write("bill-" + Shop.FIRST + ".csv", "kind,no,step,amount,state\nP,A,,90,ok\nP,B,,600,no\n\n");
        }

        assertEquals(90, shop.settlement().run(Shop.FIRST).total());
    }

    @Test
    void shouldSettleWhenThePlansOfAllChannelsHaveRun() throws IOException {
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
        assertEquals(NightReport.Outcome.WAITING, night(sale("A", 100) + ' ' + sale("B", 600) + ",no").outcome());
        shop.write("night.conf", second);
        assertEquals(List.of(NightReport.Outcome.DONE, 150L), List.of(shop.night().outcome(), paid(Shop.MERCHANT)));
    }

    @Test
    void shouldPayOnlyTheMissingBillByTheBooksAndRecoverWhatItDenies() throws IOException {
        shop.night();
        sale("A", 100);
        shop.cut();
        day++;
        bill(sale("B", 600) + ",no " + sale("C", 20));

        assertEquals(120, shop.settlement().run(Shop.day(1)).total());
        assertFalse(Files.exists(shop.home.resolve("nights/" + Shop.day(1))));
        shop.write("bill-" + Shop.FIRST + ".csv", "kind,no,step,amount,state\nP,A,,100,no\n");
        night(sale("D", 1_000));
        assertEquals(1_020, paid(Shop.MERCHANT));
    }

    @Test
    void shouldWithholdWhatThePresentPartOfABillDenies() throws IOException {
        shop.plan(PLAN + "channels.pay.bill = [\"bill-{date}.csv\", \"more-{date}.csv\"]");
        shop.night();
        sale("A", 100);
        bill(sale("B", 600) + ",no");

        assertEquals(100, shop.settlement().run(Shop.FIRST).total());
    }

    /** Release 0.6 has written one list of claims, without channels and items. */
    @ParameterizedTest
    @CsvSource({"true, 700", "false, 100"})
    void shouldTakeOverTheListOfAnEarlierRelease(final boolean hasChannel, final long paid) throws IOException {
        sale("A", 100);
        sale("B", 600);
        bill("P,A,,100 P,B,,600");
        final UUID posting = shop.client.execute(OrderRecord.read("B")).timeline().get(0).id();
        shop.account(0x5E771FL << 32 | 156);
        final List<UUID> halves = List.of(new UUID(Shop.MERCHANT, 600),
            new UUID(Shop.FIRST.toEpochDay() << 32, posting.getMostSignificantBits()));
        for (int part = 0; part < 2; part++) {
            shop.send(shop.posting(Command.transfer(), 2909, 0x5E771FL << 32 | 156, 0, 11)
                .id(new UUID(0x5E7720L << 40 | part << 16 | 8 << 12, -7))
                .userData128(halves.get(part)).userData64(part == 0 ? 1 : posting.getLeastSignificantBits()).userData32(6));
        }
        shop.send(shop.posting(Command.transfer(), Shop.BANK, 2909, 0, 11)
            .id(io.suanpan.backoffice.settle.stored.Step.ATTRIBUTE.id(LocalDate.EPOCH, 5, RunAttribute.WITHHELD.ordinal())).userData64(-7)
            .userData128(new UUID(Shop.day(1).toEpochDay(), LocalDate.MAX.toEpochDay())));
        if (!hasChannel) {
            shop.write("night.conf", WITHOUT_CHANNELS);
        }
        shop.night();

        assertEquals(paid, paid(Shop.MERCHANT));
    }

    private void decide(final Choice choice) throws IOException {
        final List<Break> all = shop.breaks().list();
        assertEquals(1, all.size(), all::toString);
        shop.breaks().decide(all.get(0).id().toString(), choice);
    }

    /** Amounts of an order that are withheld from the merchant and from the marketplace. */
    private String withheld(final String order) throws IOException {
        final List<List<String>> rows = shop.rows("nights/withheld-pay.csv");
        return Stream.of(Shop.MERCHANT, MARKET)
            .map(account -> rows.stream().filter(row -> row.get(1).equals("" + account) && row.get(7).equals(order))
                .mapToLong(row -> Long.parseLong(row.get(2).replace(".", ""))).sum() + "")
            .collect(Collectors.joining(" "));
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
