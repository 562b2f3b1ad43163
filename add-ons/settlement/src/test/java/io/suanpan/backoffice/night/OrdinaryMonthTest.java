package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.Flag;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.engine.acts.NightNote;
import io.suanpan.engine.file.FileTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bookings that need no person, and the evidence that they need. */
class OrdinaryMonthTest {
    private static final long INCOME = 4001;
    private static final String PLAN = Shop.SETTLES + Shop.PROVES + """
        channels.pay { key = user_data_128, stop-above = 0 }
        channels.pay.book { from = 2020-01-06, fees = 5001, disputes = true, refunds = true, failed-refunds = true }
        banks.156 { map = bank.conf, transit-days = 4, book { from = 2020-01-06, charges = 5001, interest = 4001 } }
        """;
    private static final String REMITS = "banks.156.book.remittances = [pay]";

    private Shop shop;
    private int day;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, PLAN);
        shop.account(INCOME);
        shop.move(Shop.BANK, INCOME, 100_000, 80);
        shop.write("map.conf", """
            columns { merchant-no = no, refund-no = step, dispute-no = step, amount = amount, kind = kind, status = state }
            unit = minor, refunds = negative, statuses { ok = success, no = failed }
            kinds { P = payment, R = refund, U = failed_refund, C = chargeback, F = fee }
            """);
        shop.write("bank.conf", "columns { time = 日期, debit = 支出, credit = 收入, balance = 余额, reference = 用途, code = 用途 }");
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void shouldBookRemittancesAndInterestOnce() throws IOException {
        shop.plan(PLAN + REMITS);
        night(sale("A", 1_000) + " F,,,-6");
        night(sale("B", 1_000) + " F,,,-6", "994 - 财付通 已扣手续费");
        night(sale("C", 500), "7 - 结息");
        assertEquals("done done done done", proved(night(sale("D", 300), "1494")));
        night("", "300");
        shop.move(Shop.BANK, Shop.CHANNEL, 300, 20); // an old script has booked it too
        shop.night();
        assertEquals(0, shop.ledger.balance(Shop.CHANNEL));
        FileTree.delete(shop.home.resolve("nights"));
        shop.plan(PLAN + REMITS + "\nchannels.pay.codes = [1]");

        assertEquals("done done done done done done", proved(night("")));
        assertEquals(List.of(0L, 100_007L, -12L), Stream.of(Shop.CHANNEL, INCOME, Shop.COSTS).map(shop.ledger::balance).toList());
    }

    @Test
    void shouldProveNothingWhileARemittanceIsOverdue() throws IOException {
        shop.plan(PLAN + REMITS);
        night(sale("A", 1_000));
        for (int i = 0; i < 3; i++) {
            night("");
        }
        assertEquals("stopped:1 waiting:1 waiting:1 waiting:1 waiting:1", proved(night("")));
        assertEquals("done done done done done done", proved(night("", "1000")));
    }

    @Test
    void shouldLetAnAcceptedDateHideNoMissingRemittance() throws IOException {
        shop.plan(PLAN + REMITS);
        night(sale("A", 1_000));
        night(sale("B", 2_000));
        shop.night(run -> run.accepting(Shop.day(1)));
        night("");
        night("");
        assertEquals("stopped:1 waiting:1 waiting:1 waiting:1 waiting:1", proved(night("")));

        shop.move(Shop.BANK, Shop.CHANNEL, 990, 20); // another amount has come for the first bill
        assertEquals("done stopped:1 waiting:1 waiting:1 waiting:1 waiting:1", proved(night("", "990")));
        assertEquals("done done done done done done done", proved(night("", "2000")));
    }

    @Test
    void shouldCountARemittanceOnceThatAPersonHasBookedEarly() throws IOException {
        shop.plan(PLAN + REMITS);
        shop.move(Shop.BANK, Shop.CHANNEL, 1_000, 20);
        night(sale("A", 1_000));
        night("", "1000");

        assertEquals(0, shop.ledger.balance(Shop.CHANNEL));
    }

    @Test
    void shouldBookNoCreditByAWordInItsText() throws IOException {
        night("");

        assertEquals("done waiting:1", proved(night("", "900 - RETURN Point of Interest Tours", "5 - 退 利息")));
        assertEquals(100_000, shop.ledger.balance(INCOME));
    }

    @Test
    void shouldTakeBackTheProofOfAReplacedStatement() throws IOException {
        night("");
        assertEquals("done done", proved(night("")));
        shop.statement(Shop.Form.TABLE, 1, "-5");

        assertEquals("done stopped:1", proved(shop.night()));
    }

    @Test
    void shouldTakeBackTheProofWhenACorrectionIsReversed() throws IOException {
        sale("A", 1_000);
        night("P,A,,1100");
        final UUID id = UUID.fromString(shop.open().get(0).get(0));
        shop.correct();
        assertEquals("done done", proved(night("")));
        shop.send(Command.reverse(id).id(999));

        assertEquals("waiting:1 waiting:1", proved(shop.night()));
        assertEquals(List.of(100L), shop.correct());
        assertEquals("done done done", proved(night("")));
    }

    @Test
    void shouldBookASecondChargebackOfOneCaseForTheOnlyShop() throws IOException {
        shop.send(OrderCommand.pay("A", Shop.CHANNEL, Shop.MERCHANT, 1_000).scope("only"));
        night("P,A,,1000");
        long kept = 1_000;
        for (final long amount : List.of(-600, 600, -600, 400, -100)) {
            assertEquals(NightReport.Outcome.DONE, night("C,A,case," + amount).outcome());
            shop.night();
            kept += amount;
            assertEquals(kept, shop.client.execute(OrderRecord.read("only", "A")).kept());
        }
        night("");
        assertEquals(List.of(), shop.items());
    }

    @Test
    void shouldOnlyWithholdIfAnotherShopCanBeMeant() throws IOException {
        shop.account(12_001);
        shop.merchants("12001,Other,2,default,");
        shop.send(OrderCommand.pay("A", Shop.CHANNEL, Shop.MERCHANT, 1_000).scope("a"));
        night("P,A,,1000 C,A,case,-300");

        assertEquals(List.of(List.of("difference 1 only_theirs /3.00"), 700L), List.of(shop.items(), shop.held()));
    }

    @Test
    void shouldBookWhatTheChannelHasDoneAfterThePayout() throws IOException {
        shop.account(12_001, Flag.DEBITS_MUST_NOT_EXCEED_CREDITS);
        shop.merchants("12001,Guarded,2,default,");
        shop.send(OrderCommand.pay("A", Shop.CHANNEL, 12_001, 1_000));
        final String cancelled = sale("C", 50);
        shop.send(OrderCommand.cancel("C"));
        night("P,A,,1000 " + sale("B", 700) + ",no " + cancelled + " R,C,C,-50");
        night("R,A,R1,-400 U,C,C,50");

        assertEquals("done done done", proved(night("")), shop.items()::toString);
        assertEquals(List.of(600L, 50L, 1_050L), List.of(shop.ledger.balance(12_001), shop.ledger.balance(Shop.MERCHANT), shop.held()));
    }

    @Test
    void shouldWithholdTheShareOfEachPayeeLessItsFeesUntilTheNextBill() throws IOException {
        shop.account(12_001);
        shop.merchants("12001,Partner,2,default,");
        shop.send(Command.setRule("fee", Fee.to(INCOME, 2).ratePpm(10_000)));
        shop.send(OrderCommand.pay("A", 10_000).payer(Shop.CHANNEL, 10_000).payee(Shop.MERCHANT, 6_000).payee(12_001, 4_000).rule("fee"));

        assertEquals(List.of(NightReport.Outcome.DONE, 500L), List.of(night(sale("B", 500)).outcome(), shop.held()));
        assertEquals(List.of("59.40", "39.60"),
            shop.rows("out/statements-" + Shop.FIRST + ".csv").stream().map(row -> row.get(18)).toList());
        night("P,A,,10000");
        assertEquals(10_400, shop.held());
    }

    @Test
    void shouldBookAChargebackAndAFailedSaleWithAFeeOnTop() throws IOException {
        shop.send(Command.setRule("top", Fee.to(INCOME, 2).fixed(30).onTop()));
        List.of("A", "B").forEach(number -> shop.send(OrderCommand.pay(number, Shop.CHANNEL, Shop.MERCHANT, 1_000).rule("top")));
        night("P,A,,1030 P,B,,1030,no C,A,case,-1030 " + sale("C", 500));
        night("");

        assertEquals("done done done", proved(night("")), shop.items()::toString);
        assertEquals(List.of(470L, -500L), List.of(shop.held(), shop.ledger.balance(Shop.CHANNEL)));
    }

    @Test
    void shouldLetOneTransferBearOneDifference() throws IOException {
        night(sale("A", 700) + ",no " + sale("B", 700) + ",no " + sale("C", 2_000));
        shop.plan(PLAN + "channels.pay.book.refunds = false");
        shop.move(Shop.MERCHANT, Shop.SUSPENSE, 700, 70);
        night(sale("D", 1_000));
        shop.correct();
        night("");
        assertEquals(3_000, shop.held());

        final List<String> other = shop.rows("nights/withheld-pay.csv").stream().map(row -> row.get(0)).toList();
        assertTrue(shop.night(run -> run.clearing(other)).json().contains("RELEASED"));
        night("");
        assertEquals(3_700, shop.held());
    }

    /** The first bill has the sale A, which is due after the second. A failure before its sale is another attempt. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        P,A,,600             | P,A,,600,no             | 100
        P,A,,600             | P,A,,600,no P,A,,600,no | 100
        P,A,,600             | P,A,,200,no             | 500
        P,A,,600 P,A,,600,no |                         | 100
        P,A,,600,no P,A,,600 |                         | 700
        P,A,,600             | P,Z,,600,no             | 700
        P,A,,600             | P,A,,600                | 700
        """)
    void shouldWithholdASaleThatFailsAfterItWasPaid(final String first, final String second, final long paid) throws IOException {
        shop.terms("terms.default.cycle = \"T+2\"");
        sale("A", 600);
        night(first + ' ' + sale("B", 100));
        night(Objects.toString(second, ""));
        night("");

        assertEquals(List.of(paid, 700L), List.of(shop.held(), shop.ledger.balance(Shop.MERCHANT)));
    }

    @Test
    void shouldNotWithholdASaleThatWasCancelled() throws IOException {
        sale("A", 700);
        night(sale("B", 100));
        shop.send(OrderCommand.cancel("A"));
        night(sale("C", 2_000));

        assertEquals(2_100, shop.held());
    }

    private String sale(final String number, final long amount) {
        shop.send(OrderCommand.pay(number, Shop.CHANNEL, Shop.MERCHANT, amount));
        return "P," + number + ",," + amount;
    }

    /** The rows of the bill have blanks between them. */
    private NightReport night(final String rows, final String... lines) throws IOException {
        shop.write("bill-" + Shop.day(day) + ".csv", Stream.of(rows.split(" ", -1)).filter(row -> !row.isEmpty())
            .map(row -> row + (row.endsWith("no") ? "\n" : ",ok\n")).collect(Collectors.joining("", "kind,no,step,amount,state\n", "")));
        shop.statement(Shop.Form.TABLE, day, day == 0 ? new String[] {"100000"} : lines);
        day++;
        shop.cut();
        return shop.night();
    }

    private static String proved(final NightReport report) {
        return Shop.states(report, NightNote.Step.PROVED);
    }
}
