package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.confirm.Confirmations;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.Command;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nights after a payout of 9.00. */
class PayoutLifeTest {
    private static final String FILE = "20200106-C2909";
    private static final String WITHOUT_BILLS = "missing-bill = pay\n";

    private Shop shop;
    private int day;

    @BeforeEach
    void settle(@TempDir final Path home) throws IOException {
        shop = new Shop(home, "");
        shop.write("night.conf", "first-date = " + Shop.FIRST + '\n' + Shop.SETTLES + Shop.PROVES);
        shop.terms(WITHOUT_BILLS);
        shop.pay(1, 900);
        shop.move(Shop.BANK, Shop.CHANNEL, 900, 20);
        day("900");
    }

    @AfterEach
    void close() {
        shop.close();
    }

    /** Each word is a day: a status of the file or the payout, an amount in the statement (? = without the id), or a decision. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ACCP                        | accepted   |   0
        ACCP -900                   |            |   0
        ACSP RJCT . . . .           | unclear    |   0
        RJCT ACSP . . . =rejected   |            | 900
        RJCT . . -900 .             |            |   0
        RJCT . . .                  |            | 900
        RJCT ?-900 . . .            | rejected   |   0
        -900 returned               | returning  |   0
        -900 returned 885           |            | 885
        -900 20                     | mismatched |   0
        -899 rejected . . .         | mismatched |   0
        -900 -900 =paid 900         | mismatched |   0
        """)
    void shouldPayAgainOnlyWhatTheStatementsOrAPersonFree(final String days, final String state, final long again) throws IOException {
        for (final String word : days.split(" ", -1)) {
            if (word.matches("[A-Z]+")) {
                shop.write("answers/0.csv", SimulatedBank.report(FILE, word) + " ".repeat(day));
            } else if (word.matches("[a-z]+")) {
                shop.answer(0, word);
            } else if (word.startsWith("=")) {
                shop.decide(Shop.payout(0), Decision.valueOf(word.substring(1).toUpperCase(Locale.ROOT)));
            }
            day(word.startsWith("?") ? word.substring(1) : word.matches("-?\\d+") ? word + ' ' + Shop.payout(0) : "0");
        }
        FileTree.delete(shop.home.resolve("nights"));
        assertEquals("unclear".equals(state) || "mismatched".equals(state) || "rejected".equals(state), // that one is overdue
            shop.night().json().contains("plan.conf --decide " + Shop.payout(0) + " --as STATE"));
        final Map<Boolean, List<List<String>>> rows = shop.unpaid().stream()
            .collect(Collectors.partitioningBy(row -> row.get(1).equals(Shop.payout(0))));
        assertEquals(state, rows.get(true).stream().map(row -> row.get(5)).findAny().orElse(null));
        assertEquals(again, rows.get(false).stream().mapToLong(row -> Long.parseLong(row.get(2).replace(".", ""))).sum());
    }

    /** The bank has also got the money of the transfer. */
    @ParameterizedTest
    @CsvSource({"900", "600"})
    void shouldListATransferThatCanBeAReturnAsATask(final long amount) throws IOException {
        day("-900 " + Shop.payout(0));
        shop.move(Shop.BANK, Shop.MERCHANT, amount, 30);
        day(Long.toString(amount));
        final NightReport report = day("900 " + Shop.payout(0));
        assertEquals(List.of(NightReport.Outcome.STOPPED, 0L), List.of(report.outcome(), shop.held()), report::json);
        assertTrue(report.json().matches(".*STATE is paid or returned.{20,200}--decide " + Shop.payout(0) + " --as STATE.*"), report::json);

        shop.decide(Shop.payout(0), Decision.RETURNED);
        Confirmations.confirmSource(new Books(shop.client), Shop.BANK, Shop.day(2));
        final NightReport later = day("0");
        assertEquals(900 + amount, shop.held());
        assertTrue(later.json().contains("\"tasks\":[]") && Shop.states(later, NightStep.PROVED).endsWith("done"), later::json);
    }

    @ParameterizedTest
    @EnumSource(names = {"CAMT", "MT940"})
    void shouldNotSendAReturnToTheClosedAccountAgain(final Shop.Form form) throws IOException {
        final Path file = shop.statement(form, day++, "-900 " + Shop.payout(0), "900 " + Shop.payout(0) + " /RTRN/AC04");
        Files.writeString(file,
            Files.readString(file).replaceFirst("(?s)(.*)</Refs>", "$1</Refs><RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>"));
        shop.cut();
        shop.night();
        FileTree.delete(shop.home.resolve("nights"));
        final NightReport report = day("0");
        assertEquals(List.of(NightReport.Outcome.STOPPED, 0L), List.of(report.outcome(), shop.held()), report::json);
        assertTrue(report.json().contains("--confirm-payee " + Shop.MERCHANT), report::json);

        shop.settlement().confirmPayee(Shop.MERCHANT, "001");
        assertEquals(List.of(NightReport.Outcome.DONE, 900L), List.of(day("0").outcome(), shop.held()));
    }

    @Test
    void shouldListAReturnOfAnotherAmountAsATask() throws IOException {
        shop.write("answers/0.csv", "payout_id,status,amount\n" + Shop.payout(0) + ",returned,8.00");

        assertTrue(day("0").json().contains("STATE is paid or returned"));
    }

    @Test
    void shouldProveTheDayOfALateReturn() throws IOException {
        shop.write("night.conf", "first-date = " + Shop.FIRST + '\n' + Shop.SETTLES + Shop.PROVES + "banks.156.transit-days = 1");
        day("-900 " + FILE);
        day("0");
        assertThrows(SettleException.class, () -> shop.decide(Shop.payout(0), Decision.REJECTED));
        assertEquals("done done done done", Shop.states(day("880 " + Shop.payout(0)), NightStep.PROVED));
        final List<String> statement = shop.rows("out/statements-" + Shop.day(3) + ".csv").get(0);
        assertEquals(List.of("-0.20", "9.00", "8.80"), List.of(statement.get(7), statement.get(10), statement.get(15)));
    }

    @Test
    void shouldTakeANotificationAndItsStatementAsOneDebit() throws IOException {
        final Path statement = shop.statement(day++, "-900 " + Shop.payout(0));
        shop.write("answers/notice.xml",
            Files.readString(statement).replace("053", "054").replaceAll("<Bal>.*</Bal>", "").replace("Stmt>", "Ntfctn>"));
        shop.night();
        assertEquals(0, shop.held());
        shop.cut();
        assertEquals(NightReport.Outcome.DONE, shop.night().outcome());
        assertTrue(day("-900 " + Shop.payout(0)).json().contains("have it twice"));
    }

    /** An earlier release has proved these days, and a person has booked the return. */
    @Test
    void shouldNotBookAgainWhatWasProvedBefore() throws IOException {
        Files.delete(shop.home.resolve("out/payouts-" + Shop.day(0) + ".csv"));
        shop.decide(Shop.payout(0), Decision.PAID);
        shop.move(Shop.BANK, Shop.MERCHANT, 900, 11);
        shop.statement(day++, "-900 " + Shop.payout(0), "900 " + Shop.payout(0));
        shop.cut();
        NightDirectory.write(shop.home.resolve("nights/" + Shop.day(1) + "/proof-156.txt"), "");
        Confirmations.confirmSource(new Books(shop.client), Shop.BANK, Shop.day(1));
        shop.night();
        assertEquals(900, shop.held());
    }

    @Test
    void shouldNameAMerchantThatNoListHasAndPayItWithoutAPayday() throws IOException {
        shop.account(12_001);
        shop.move(Shop.CHANNEL, 12_001, 70, 1);
        day("-900 " + FILE);
        final NightReport report = day("0");
        assertEquals(NightReport.Outcome.STOPPED, report.outcome());
        assertEquals("done:1 stopped done", Shop.states(report, NightStep.SETTLED));
        assertEquals(List.of("12001", "", "0.70", "2020-01-07", "2", "held back"), shop.unpaid().get(0).subList(0, 6));
        shop.terms(WITHOUT_BILLS + "terms.monthly.cycle = \"monthly 8\"");
        shop.merchants("12001,New,002,monthly,");
        assertEquals(NightReport.Outcome.DONE, day("0").outcome());
        assertEquals(70, shop.held());
    }

    /** The bank has paid the other payout of the file, or accepted the file, so it is not silent. */
    @ParameterizedTest
    @CsvSource({"written, paid or rejected", "accepted, paid or rejected", "returning, paid or returned"})
    void shouldAskAboutAPayoutThatTheBankNeverFinishes(final String state, final String choices) throws IOException {
        settleTwo();
        if (!state.equals("written")) {
            shop.answer(1, state.equals("accepted") ? state : "returned");
        }
        shop.statement(day++, "-70 20200107-12001", state.equals("returning") ? "-30 " + Shop.payout(1) : "0");
        shop.cut();
        assertEquals(List.of(NightReport.Outcome.DONE, NightReport.Outcome.DONE), List.of(shop.night().outcome(), day("0").outcome()));
        day("0");
        day("0");
        final String report = day("0").json();

        assertTrue(report.matches(".*payout " + Shop.payout(1) + " is " + state + ".*STATE is " + choices + "\".*"), report);
    }

    @Test
    void shouldKeepADecisionOnAPayoutOfAnAcceptedFileWithoutTheDirectory() throws IOException {
        shop.write("answers/0.xml", SimulatedBank.report(FILE, "ACCP"));
        day("0");
        shop.decide(Shop.payout(0), Decision.REJECTED);
        day("0");
        FileTree.delete(shop.home.resolve("nights"));
        shop.pay(2, 300);
        shop.move(Shop.BANK, Shop.CHANNEL, 300, 20);

        assertEquals(List.of(NightReport.Outcome.DONE, Map.of(Shop.MERCHANT, 300L)), List.of(day("300").outcome(), shop.bankFile(3)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"frozen", "bad row", "row without account", "unclear payout", "unlisted"})
    void shouldEndTheTaskOfAnUnpaidMerchantWithItsCause(final String cause) throws IOException {
        shop.account(12_001);
        shop.merchants("12001,New,002,default,");
        shop.move(Shop.CHANNEL, 12_001, 70, 1);
        shop.pay(2, 30);
        switch (cause) {
            case "frozen" -> shop.send(Command.freeze(12_001, Command.Side.DEBIT));
            case "bad row" -> shop.merchants("12001,New,002,misspelt,");
            case "row without account" -> shop.merchants("12001,New,002,default,", "x,New,003,default,");
            case "unlisted" -> shop.merchants();
            default -> shop.write("answers/0.csv", "payout_id,status,amount\n" + Shop.payout(0) + ",paid,1.00");
        }
        shop.move(Shop.BANK, Shop.CHANNEL, 100, 20);
        shop.statement(day++, "100", cause.equals("unclear payout") ? "-1 " + Shop.payout(0) : "0", "1");
        shop.cut();
        assertEquals(List.of(NightReport.Outcome.STOPPED, NightReport.Outcome.STOPPED),
            List.of(shop.night().outcome(), shop.night().outcome()));

        shop.send(Command.unfreeze(12_001, Command.Side.DEBIT));
        shop.merchants("12001,New,002,default,");
        Files.delete(shop.home.resolve("out/payouts-" + Shop.day(0) + ".csv"));
        shop.decide(Shop.payout(0), Decision.REJECTED);
        final NightReport report = shop.night();
        assertEquals(NightReport.Outcome.DONE, report.outcome(), report::json);
    }

    /** Settles the second day, with payouts of 0.30 and 0.70. */
    private void settleTwo() throws IOException {
        shop.account(12_001);
        shop.merchants("12001,New,002,default,");
        shop.move(Shop.CHANNEL, 12_001, 70, 1);
        shop.pay(2, 30);
        shop.move(Shop.BANK, Shop.CHANNEL, 100, 20);
        shop.statement(day++, "-900 " + Shop.payout(0), "100");
        shop.cut();
        shop.night();
    }

    private NightReport day(final String entry) throws IOException {
        shop.statement(day++, entry);
        shop.cut();
        return shop.night();
    }
}
