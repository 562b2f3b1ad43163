package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.engine.acts.NightStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The control totals, against whole nights whose code lacks one rule. */
class ChannelTotalTest {
    private static final long OTHER_CHANNEL = 11_001;
    private static final long MARKET = 12_001;
    private static final String FAULT = "faulty";

    /** The books have the sale A of 600 on the first date. The last columns are the bills of two dates, and what they confirm. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        Matcher    ; ours.status() != theirs.status()                 ; false         ; A,600,no     ;       ; 0
        Matcher    ; ours.amount() == theirs.amount()                 ; true          ; A,500        ;       ; 500
        Matcher    ; ours.row().key().compareTo(theirs.row().key())   ; 0             ; B,600        ;       ; 0
        Match      ; ours.status() == Status.PENDING                  ; true          ;              ;       ; 0
        CarryOver  ; !match.isDifference()                            ; match.ours() == null ; A,600 R,-50 ; ; 600
        PlainPairs ; isSame(own, other, AMOUNT)                       ; true          ; A,500        ;       ; 500
        PlainPairs ; other.bytes[otherCells[STATUS]] == Status.SUCCESS.digit() ; true ; A,600,no     ;       ; 0
        Match      ; outcome != MatchOutcome.EQUAL || duplicate       ; duplicate     ; A,600,later  ;       ; 0
        Side       ; compared.test(Kind.ofLetter(line.charAt(0)))     ; !ours         ;              ;       ; 0
        Movement   ; status(kind, isDebit), amount          ; Status.SUCCESS, 500 ; A,500  ;       ; 500
        CarryOver  ; item.match().hasMoved() || item.atRisk() < 0     ; false         ; A,500        ;       ; 500
        CarryOver  ; item.with(match, context.bookDate()).match().outcome() == MatchOutcome.EQUAL ; true ; ; A,500 ; 500
        CarryOver  ; while (next != null)                             ; while (next != null && next.owed() > 0) ; ; ; 0
        CarryOver  ; item.with(match, context.bookDate()).match().outcome() == MatchOutcome.EQUAL ; true ; ; A,600,no ; 0
        Matcher    ; row.amount() == sale.amount()                    ; false         ; A,600 A,600,no ;     ; 0
        """)
    void shouldStopWhatAMissingRuleWouldPay(final String name, final String rule, final String without, final String first,
        final String second, final long confirmed, @TempDir final Path home) throws Exception {
        final Mutant mutant = new Mutant(home, "reconcile/" + name, rule, without);

        assertEquals(List.of(false, confirmed), twoNights(home.resolve("right"), first, second));
        assertEquals(List.of(true, 0L), mutant.call(getClass(), "twoNights", home.resolve(FAULT), first, second));
    }

    /** Returns whether a control total has failed, and what is paid. */
    static List<Object> twoNights(final Path home, final String first, final String second) throws IOException {
        try (Shop shop = new Shop(Files.createDirectory(home), Shop.SETTLES + "channels.pay.key = user_data_128")) {
            shop.send(OrderCommand.pay("A", Shop.CHANNEL, Shop.MERCHANT, 600));
            shop.end(first == null ? new String[0] : first.split(" ", -1));
            shop.night();
            shop.end(second == null ? new String[0] : second.split(" ", -1));
            final NightReport report = shop.night();
            return List.of(report.json().contains("the control total of"), shop.held());
        }
    }

    /** Shop a has the sale A of 600, and B of 1000 a day later. The last columns are what is paid with the rule, and without it. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        PlainPairs ; fits(own, other, SCOPE)     ; true  ; b ; B,1000          ;    0 ;   0
        CarryOver  ; confirmed.has(row)          ; false ; a ; A,600,no B,1000 ; 1000 ; 600
        """)
    void shouldTellShopsAndFailuresApart(final String name, final String rule, final String without, final String scope,
        final String second, final long right, final long paid, @TempDir final Path home) throws Exception {
        final Mutant mutant = new Mutant(home, "reconcile/" + name, rule, without);

        assertEquals(List.of(false, right), twoSales(home.resolve("right"), scope, second));
        assertEquals(List.of(true, paid), mutant.call(getClass(), "twoSales", home.resolve(FAULT), scope, second));
    }

    static List<Object> twoSales(final Path home, final String scope, final String second) throws IOException {
        try (Shop shop = new Shop(Files.createDirectory(home), Shop.SETTLES + "channels.pay { key = user_data_128 }")) {
            shop.write("map.conf", Files.readString(home.resolve("map.conf")) + "\nscope = " + scope);
            shop.send(OrderCommand.pay("A", Shop.CHANNEL, Shop.MERCHANT, 600).scope("a"));
            shop.end("A,600");
            shop.night();
            shop.send(OrderCommand.pay("B", Shop.CHANNEL, Shop.MERCHANT, 1_000).scope("a"));
            shop.end(second.split(" ", -1));
            return List.of(shop.night().json().contains("the control total of"), shop.held());
        }
    }

    @Test
    void shouldNoticeAFailedRowThatIsPairedWithALaterCapture(@TempDir final Path home) throws Exception {
        final Mutant mutant = new Mutant(home, "reconcile/CarryOver", "match.ourAmount() != match.theirAmount()", "false");

        assertEquals(List.of(false, 1_000L), twoCaptures(home.resolve("right")));
        assertEquals(List.of(true, 600L), mutant.call(getClass(), "twoCaptures", home.resolve(FAULT)));
    }

    /** The first capture is paid, and fails a day later. The bill lacks the second one. */
    static List<Object> twoCaptures(final Path home) throws IOException {
        try (Shop shop = new Shop(Files.createDirectory(home), Shop.SETTLES + "channels.pay.key = user_data_128")) {
            shop.send(OrderCommand.pay("A", Shop.CHANNEL, Shop.MERCHANT, 1_000).authorize(0));
            shop.send(OrderCommand.capture("A", "1").amount(600).notFinal());
            shop.end("A,600");
            shop.night();
            shop.send(OrderCommand.capture("A", "2"));
            shop.send(OrderCommand.pay("B", Shop.CHANNEL, Shop.MERCHANT, 1_000));
            shop.end("A,600,no", "B,1000");
            return List.of(shop.night().json().contains("the control total of"), shop.held());
        }
    }

    @Test
    void shouldHoldBackOnlyTheMoneyOfThatChannel(@TempDir final Path home) throws Exception {
        new Mutant(home, "reconcile/Matcher", "ours.status() != theirs.status()", "false").call(getClass(), "twoChannels",
            home.resolve(FAULT));
    }

    /** The marketplace gets a tenth of each order. The fault shows while a bill has a failed row. */
    static void twoChannels(final Path home) throws IOException {
        try (Shop shop = new Shop(Files.createDirectory(home), Shop.SETTLES + "channels.pay.key = user_data_128\n"
            + "channels.other = ${channels.pay} { account = 11001, bill = \"other-{date}.csv\" }")) {
            List.of(OTHER_CHANNEL, MARKET).forEach(shop::account);
            shop.merchants(MARKET + ",Market,2,default,");
            shop.send(Command.setRule("market", Fee.to(MARKET, 30).ratePpm(100_000)));
            shop.night();
            for (int day = 0; day < 2; day++) {
                shop.send(OrderCommand.pay("A" + day, Shop.CHANNEL, Shop.MERCHANT, 600).rule("market"));
                shop.send(OrderCommand.pay("B" + day, OTHER_CHANNEL, Shop.MERCHANT, 100).rule("market"));
                shop.write("other-" + Shop.day(day) + ".csv", "no,amount,state\nB" + day + ",100,ok\n");
                shop.end(day == 0 ? "A0,600,no" : "A1,600");
                final NightReport report = shop.night();

                assertEquals(NightReport.Outcome.STOPPED, report.outcome(), report::json);
                assertTrue(Shop.states(report, NightStep.RECONCILED).startsWith("stopped"), report::json);
                assertEquals(90 * (day + 1) + " " + 10 * (day + 1), paid(shop), report::json);
            }
            final Path statements = home.resolve("out/statements-" + Shop.day(1) + ".csv");
            final String written = Files.readString(statements);
            Files.delete(statements);
            shop.settlement().rewrite(Shop.day(1), false);
            assertEquals(written, Files.readString(statements));

            shop.bill(0);
            shop.write("other-" + Shop.day(2) + ".csv.none", "");
            shop.end();
            final NightReport report = shop.night();
            assertEquals("720 80", paid(shop), report::json);
        }
    }

    @Test
    void shouldNotProveADateWhoseMerchantDoesNotAddUp(@TempDir final Path home) throws Exception {
        final Mutant mutant = new Mutant(home, "settle/Proceeds", "? change(row) : 0;", "? change(row) + 1 : 0;");

        assertEquals(List.of("done", "done", 600L, false), provedNight(home.resolve("right")));
        assertEquals(List.of("stopped", "stopped", 0L, true), mutant.call(getClass(), "provedNight", home.resolve(FAULT)));
    }

    /** Returns the state of the proof after two runs, what is paid, and whether a task asks for an audit. */
    static List<Object> provedNight(final Path home) throws IOException {
        try (Shop shop = new Shop(Files.createDirectory(home), Shop.SETTLES + Shop.PROVES)) {
            shop.pay(1, 600);
            shop.statement(0);
            shop.end("1,600");
            final NightReport first = shop.night();
            return List.of(first.note(Shop.FIRST, NightStep.PROVED).state().text(),
                shop.night().note(Shop.FIRST, NightStep.PROVED).state().text(),
                shop.held(), first.json().contains("\"command\":\"suanpan audit"));
        }
    }

    private static String paid(final Shop shop) {
        return Stream.of(Shop.MERCHANT, MARKET).map(id -> Objects.toString(shop.client.execute(Account.read(id)).debitsPending()))
            .collect(Collectors.joining(" "));
    }
}
