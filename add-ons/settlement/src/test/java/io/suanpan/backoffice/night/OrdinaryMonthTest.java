package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.Flag;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.engine.acts.NightStep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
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
        channels.pay.book { from = 2020-01-06, fees = 5001 }
        banks.156 { map = bank.conf, transit-days = 4, book { from = 2020-01-06, charges = 5001, interest = 4001 } }
        """;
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
    void shouldOpenABreakAgainWhoseCorrectionIsReversed() throws IOException {
        sale("A", 1_000);
        night("P,A,,1100");
        final UUID id = shop.breaks().list().getFirst().id();
        shop.correct();
        assertEquals(NightReport.Outcome.DONE, night("").outcome());
        shop.send(Command.reverse(id).id(999));
        assertEquals(NightReport.Outcome.STOPPED, shop.night().outcome());
        assertEquals(List.of(100L), shop.correct());
        assertEquals("done done done", proved(night("")));
    }

    /** Sales around midnight, refunds, the channel's own facts and its fees. The bank pays each file on the next day. */
    @Test
    void shouldAskForNobodyInAnOrdinaryMonth() throws IOException {
        shop.plan(PLAN + "banks.156.book.remittances = [pay]");
        final List<String> lines = new ArrayList<>();
        long billed = 0;
        for (int date = 0; date < 31; date++) {
            final List<String> rows = new ArrayList<>(List.of(sale("A" + date, 5_000), sale("B" + date, 900), "F,,,-6"));
            sale("late" + date, 300);
            shop.send(OrderCommand.refund("A" + date, "R" + date).amount(100));
            rows.add("R,A" + date + ",R" + date + ",-100");
            if (date > 0) {
                rows.add("P,late" + (date - 1) + ",,300");
            }
            switch (date % 7) {
                case 1 -> rows.add("C,B" + (date - 1) + ",case" + date + ",-900");
                case 2 -> rows.add("R,B" + (date - 1) + ",portal" + date + ",-200");
                case 3 -> rows.add("U,A" + (date - 1) + ",R" + (date - 1) + ",100");
                case 4 -> rows.add("C,B" + (date - 4) + ",case" + (date - 3) + ",900");
                default -> rows.add(sale("failed" + date, 700) + ",no");
            }
            final NightReport report = night(String.join(" ", rows), lines.toArray(String[]::new));
            assertEquals(NightReport.Outcome.DONE, report.outcome(), report::json);
            final long due = rows.stream().filter(row -> !row.endsWith("no")).mapToLong(row -> Long.parseLong(row.split(",", -1)[3])).sum();
            final long payout = Long.parseLong(shop.rows("out/payouts-" + Shop.day(date) + ".csv").getFirst().get(5).replace(".", ""));
            billed += due + 6 - payout;
            assertEquals(date % 7 == 3 ? 100 : date % 7 == 4 ? 900 : 0, billed, "a gain that the run books is paid with the next date");
            lines.clear();
            lines.addAll(List.of(Long.toString(due), -payout + " " + Shop.payout(date)));
        }
    }

    @Test
    void shouldBookASecondChargebackOfOneCaseForTheOnlyShop() throws IOException {
        shop.send(OrderCommand.pay("A", Shop.CHANNEL, Shop.MERCHANT, 1_000).scope("only"));
        night("P,A,,1000");
        long kept = 1_000;
        for (final long amount : List.of(-600, 600, -600, 400, -100)) {
            assertFalse(night("C,A,case," + amount).json().contains("suanpan breaks"));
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
        return Shop.states(report, NightStep.PROVED);
    }
}
