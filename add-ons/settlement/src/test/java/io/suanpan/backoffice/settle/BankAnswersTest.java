package io.suanpan.backoffice.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.settle.bank.AnswerReport;
import io.suanpan.backoffice.settle.bank.BankAnswers;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.client.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BankAnswersTest extends OnLedger {
    private Acquirer books;
    private LocalDate date;

    @BeforeEach
    void settle() throws IOException {
        books = acquirer(Acquirer.DAILY).merchants(2);
        books.pay(1, 100);
        books.pay(2, 200);
        books.night();
        date = books.today.minusDays(1);
    }

    /** An answer with ! is a problem. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        pending                                 |   0 |   0
        pending paid paid pending               | 100 |   0
        rejected rejected returned              |   0 | 100
        paid !rejected !rejected                | 100 |   0
        paid returned returned paid rejected    |   0 | 100
        returned paid                           |   0 | 100
        rejected !paid paid rejected            | 100 |   0
        rejected !paid returned paid returned   |   0 | 100
        """)
    void shouldBookAnswersInAnyOrder(final String answers, final long paid, final long back) throws IOException {
        for (final String answer : answers.split(" ", -1)) {
            assertEquals(answer.startsWith("!") ? 1 : 0, books.answer(date, 1, answer.replace("!", "")).problems(), answer);
        }
        assertEquals(List.of(paid, back), List.of(books.paid(), books.free(books.account(1))));
        assertEquals(back == 0 ? Map.of() : Map.of(1, back), books.night());
    }

    @Test
    void shouldSayWhenAllPayoutsAreAnswered() throws IOException {
        books.answer(date, 1, "PAID");
        final Runs runs = Runs.read(books.client, books.control);
        assertEquals(Run.State.SETTLED, runs.of(date).state());
        assertEquals(new Runs.Answers(1, 200, 1, 0), runs.answers(runs.of(date)));
        books.night();
        books.answer(date, 2, "失败");
        assertEquals(Run.State.PAID_OUT, Runs.read(books.client, books.control).of(date).state());
        books.night();
        assertEquals(Map.of(2, Map.of("payouts_returned", 200L)), books.statements(books.today.minusDays(1)));
    }

    @Test
    void shouldTakeALatePayoutBackAsSoonAsTheMerchantHasMoney() throws IOException {
        books.answer(date, 1, "rejected");
        assertEquals(Map.of(1, 100L), books.night());
        assertEquals(1, books.answer(date, 1, "paid").problems());
        assertEquals(0, books.paid());
        books.pay(1, 130);
        assertEquals(1, books.answer(date, 1, "paid").paid());
        assertEquals(Map.of(1, 30L), books.night());
    }

    @Test
    void shouldHoldBackAMerchantWhoseRejectionIsContradicted() throws IOException {
        books.answer(date, 1, "rejected");
        assertEquals(1, books.answer(report("ACSP", 2, null)).problems());
        books.pay(2, 5);
        assertEquals(Map.of(2, 5L), books.night());
        assertRefused("has answered", () -> books.settlement().rewrite(date, true));
        final BankAnswers bank = new BankAnswers(books.client, books.plan());
        assertEquals(2, bank.decide(new PayoutNumber(date, books.control, true), Decision.PAID).paid());
        assertEquals(0, books.answer(date, 1, "rejected").problems());
        assertEquals(Map.of(), books.night());
        for (final Decision mistaken : List.of(Decision.RETURNED, Decision.PAID, Decision.RETURNED, Decision.RETURNED)) {
            bank.decide(PayoutNumber.parse(books.number(date, 1)), mistaken);
            assertEquals(mistaken == Decision.PAID ? 0 : 100, books.free(books.account(1)));
        }
    }

    @Test
    void shouldCaptureAfterADecline() throws IOException {
        final UUID closing = books.send(Acquirer.identified(Command.hold()).debitAccountId(books.account(1)).creditAccountId(books.channel)
            .amount(0).ledger(156).code(9).flags(io.suanpan.client.Flag.CLOSING_DEBIT)).id();
        assertEquals(1, books.answer(date, 1, "paid").problems());
        books.send(Acquirer.identified(Command.release(closing)));
        assertEquals(1, books.answer(date, 1, "paid").paid());
        assertEquals(1, books.answer(date, 1, "returned").givenBack());
    }

    @Test
    void shouldBookNothingThatIsUnclear() throws IOException {
        final AnswerReport report = books.answer(String.join("\n", "Payout ID;Status;Amount;Reason", books.number(date, 1) + ";paid;1.01;",
            books.number(date, 2) + ";rejected;2.00;Duplicate payment", books.number(date, 3) + ";paid;;", "INV-7;paid;;"));
        assertEquals(List.of(4L, 300L), List.of(report.problems(), books.held()));
        assertEquals(5, Files.readAllLines(books.home.resolve("out/problems-in-answer.csv")).size());

        assertThrows(BadInputException.class, () -> books.answer("payout_id,status\n" + books.number(date, 1) + ",paid\nx,perhaps\n"));
        assertEquals(300, books.held());
    }

    @ParameterizedTest
    @CsvSource({"reason_code, AM05", "Error Message, duplicate", "失败原因, 重复交易"})
    void shouldFindADuplicateInAnyColumnOfReasons(final String column, final String reason) throws IOException {
        assertEquals(1, books.answer("payout_id,status," + column + "\n" + books.number(date, 1) + ",failed," + reason).problems());
        assertEquals(300, books.held());
    }

    /** Each report is the status of the file, with its reason, and that of payout 1. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ACSP                        | 0 |   0 | 300
        ACSC ACSC                   | 0 | 300 |   0
        RJCT                        | 2 |   0 | 300
        ACSP RJCT                   | 2 |   0 | 300
        ACCP PART:RJCT              | 0 |   0 | 200
        PART:RJCT                   | 0 |   0 | 200
        ACSC:RJCT                   | 0 | 200 |   0
        ACSC:PDNG                   | 0 |   0 | 300
        PART:RJCT ACSC              | 0 | 200 |   0
        RJCT/AM05                   | 2 |   0 | 300
        RJCT/DU01:RJCT              | 3 |   0 | 300
        PART:ACSC RJCT              | 2 | 100 | 200
        RJCT ACSC                   | 4 | 300 |   0
        """)
    void shouldBookStatusReports(final String reports, final long problems, final long paid, final long held) throws IOException {
        long found = 0;
        for (final String report : reports.split(" ", -1)) {
            final String[] parts = report.split(":", -1);
            found += books.answer(report(parts[0], 2, parts.length == 1 ? null : parts[1])).problems();
        }
        assertEquals(List.of(problems, paid, held), List.of(found, books.paid(), books.held()));
    }

    @Test
    void shouldCompareTheCountOfAReport() throws IOException {
        assertEquals(1, books.answer(report("RJCT", 3, null)).problems());
        assertEquals(300, books.held());
    }

    @Test
    void shouldNotBookAWholeFileAgainstTheReportsOwnCounts() throws IOException {
        final String count = "<NbOfTxsPerSts><DtldNbOfTxs>1</DtldNbOfTxs><DtldSts>%s</DtldSts></NbOfTxsPerSts></OrgnlGrpInfAndSts>";
        assertEquals(1, books.answer(report("RJCT", 2, null).replace("</OrgnlGrpInfAndSts>", count.formatted("ACSC"))).problems());
        assertEquals(1, books.answer(report("ACSC", 2, null).replace("</OrgnlGrpInfAndSts>", count.formatted("RJCT"))).problems());
        assertEquals(300, books.held());
        assertEquals(0, books.answer(report("ACSC", 2, "RJCT").replace("</OrgnlGrpInfAndSts>", count.formatted("RJCT"))).problems());
        assertEquals(List.of(200L, 0L), List.of(books.paid(), books.held()));
    }

    @Test
    void shouldNotGiveBackAFileThatIsRejectedUnderAnotherMessageId() throws IOException {
        final String copy = report("RJCT", 2, "RJCT").replaceFirst("<OrgnlMsgId>", "<OrgnlMsgId>AGAIN-");
        assertEquals(2, books.answer(copy.replaceAll("(?s)<TxInfAndSts>.*</TxInfAndSts>", "")).problems());
        assertEquals(300, books.held());
        assertEquals(3, books.answer(copy).problems());
        assertEquals(300, books.held());
    }

    @Test
    void shouldNotChargeForAPayoutThatWasCancelledBeforeTheFile() throws IOException {
        books.answer(report("ACSC", 2, null));
        books.merchants(1);
        List.of(1, 2, 3).forEach(merchant -> books.pay(merchant, 150));
        date = books.cut();
        assertThrows(CancellationException.class, () -> new Settlement(books.client, books.plan(), (done, all) -> {
            throw new CancellationException();
        }).run(date));
        books.send(Acquirer.identified(Command.release(Step.PAYOUT.id(date, books.account(3)))));
        assertEquals(2, books.settlement().run(date).payouts());
        assertEquals(1, books.answer(report("ACSC", 2, null)).problems());
        assertEquals(150, books.free(books.account(3)));
    }

    /** A night gives each answer to each of its plans. */
    @Test
    void shouldPassOverAnswersInTheCurrencyOfAnotherPlan() throws IOException {
        final String table = "payout_id,status,amount,currency\n" + books.number(date, 1) + ",rejected,1.50,";
        assertEquals(1, books.answer(table + "EUR\n").problems());
        assertEquals(2, books.answer(report("RJCT", 2, "RJCT").replace("CNY", "EUR")).problems());
        books.send(Command.openAccount(books.control + 1).ledger(392).code(1));
        books.plan(Acquirer.DAILY + ", ledger = 392, control-account = " + (books.control + 1));
        assertEquals(0, books.answer(table + "CNY\n").problems());
        assertEquals(0, books.answer(report("RJCT", 2, "RJCT").replace(">3<", ">3.50<")).problems());
        assertEquals(300, books.held());
    }

    /** Each word is the answer, or a transfer from the bank account as amount/code. A person then keeps or reverses the transfers. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        99/11 returned             | true  |  99
        99/11 returned             | false | 100
        60/11 40/11 returned       | true  | 100
        10/11 returned             | false | 100
        returned 99/11             | false | 100
        returned 100/30            | false | 100
        returned 60/11 40/11       | false | 100
        """)
    void shouldWaitWhileATransferMayBeTheReturn(final String words, final boolean keeps, final long again) throws IOException {
        final List<UUID> transfers = play(words);
        assertWaits();
        if (keeps) {
            decide(Decision.PAID);
        } else {
            transfers.forEach(id -> books.send(Acquirer.identified(Command.reverse(id))));
            new BankAnswers(books.client, books.plan()).confirm(null); // as the end-of-day run does
        }
        assertEquals(Map.of(1, again), books.night());
        assertEquals(Map.of(), books.night());
    }

    @ParameterizedTest
    @CsvSource({"49/30 returned, 149", "returned 49/30, 149", "101/30 returned, 201", "returned 101/30, 201", "100/11 returned, 100",
        "100/30 100/11 returned, 200"})
    void shouldNotWaitForATransferThatIsEvident(final String words, final long again) throws IOException {
        play(words);

        assertEquals(Map.of(1, again), books.night());
        assertEquals(List.of(), tasks());
    }

    /** The merchant also has a sale of 7. Its transfers have another code than payouts, so only the money in question waits. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # words                    | paid at once | decision | paid then
        100/30 returned            | 107 | BOOKED  |   0
        100/30 returned            | 107 | DEPOSIT | 100
        99/30 returned             | 106 | BOOKED  |   0
        60/30 returned             |  67 | DEPOSIT | 100
        40/30 30/30 30/30 returned | 107 | BOOKED  |   0
        returned 60/30             | 107 | DEPOSIT |  60
        returned 99/30             | 107 |         |   0
        """)
    void shouldAskAboutATransferThatCanBeADeposit(final String words, final long first, final Decision decision, final long then)
        throws IOException {
        final List<UUID> transfers = play(words);
        books.pay(1, 7);
        final SettleReport report = books.settlement().run(books.cut());
        assertEquals(List.of(first, 0L), List.of(report.total(), report.problems()));
        assertTrue(report.json().contains("--as deposit"), report::json);
        assertWaits();

        if (decision == null) {
            assertThrows(SettleException.class, () -> decide(Decision.BOOKED));
            books.send(Acquirer.identified(Command.reverse(transfers.get(0))));
        } else {
            decide(decision);
            decide(decision);
        }
        assertEquals(then == 0 ? Map.of() : Map.of(1, then), books.night());
        assertEquals(List.of(Map.of(), List.of()), List.of(books.night(), tasks()));
    }

    @Test
    void shouldFindARepeatOfAReturnThatADecisionHasBooked() throws IOException {
        assertThrows(SettleException.class, () -> decide(Decision.DEPOSIT));
        play("100/30");
        assertTrue(books.answer(date, 1, "returned").json().contains("was taken for its return"));
        decide(Decision.DEPOSIT);
        fromBank(100, 30);
        assertWaits();

        decide(Decision.DEPOSIT);
        assertEquals(Map.of(1, 300L), books.night());
    }

    @Test
    void shouldMissAReturnByHandThatIsReversed() throws IOException {
        books.send(Acquirer.identified(Command.reverse(play("100/11 returned").get(0))));
        assertWaits();
        fromBank(100, 11);
        assertEquals(Map.of(1, 100L), books.night());
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldKeepAskingAboutAReturnOfAnotherAmount(final boolean isPaidFirst) throws IOException {
        if (isPaidFirst) {
            books.answer(date, 1, "paid");
        }
        for (int i = 0; i < 2; i++) {
            assertEquals(1, books.answer("payout_id,status,amount\n" + books.number(date, 1) + ",returned,0.99").problems());
            books.answer(date, 1, "paid");
            assertEquals(Map.of(), books.night());
            assertEquals(List.of(books.account(1)), tasks());
        }
        decide(Decision.RETURNED);
        assertEquals(Map.of(1, 100L), books.night());
        assertEquals(List.of(), tasks());
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldHoldBackAnUnclearPayoutInAnotherPlan(final boolean movesFirst) throws IOException {
        if (movesFirst) {
            books.pay(1, 5);
            final String first = Files.readString(books.home.resolve("plan.conf"));
            books.move(Acquirer.DAILY);
            assertEquals(Map.of(1, 5L), books.night());
            Files.writeString(books.home.resolve("plan.conf"), first);
        }
        books.answer(date, 1, "rejected");
        books.answer(date, 1, "accepted");
        final BankAnswers former = new BankAnswers(books.client, books.plan());
        books.move(Acquirer.DAILY);
        assertWaits();
        former.decide(PayoutNumber.parse(books.number(date, 1)), Decision.REJECTED);
        assertEquals(Map.of(1, 100L), books.night());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 50})
    void shouldHoldBackAnUnclearPayoutFromBeforeThePlansStart(final int days) throws IOException {
        books.answer(date, 1, "rejected");
        books.answer(date, 1, "accepted");
        books.pay(1, 5);
        assertEquals(Map.of(), books.night());
        IntStream.range(0, days).forEach(day -> books.cut());
        books.move(Acquirer.DAILY + ", start = " + books.today);

        assertWaits();
    }

    @ParameterizedTest
    @CsvSource({"returned 100/11, 0", "returned 99/30, 0", "returned 100/11, 50"})
    void shouldFindASecondReturnFromBeforeThePlansStart(final String words, final int days) throws IOException {
        play(words);
        IntStream.rangeClosed(0, days).forEach(day -> books.cut());
        final BankAnswers former = new BankAnswers(books.client, books.plan());
        books.move(Acquirer.DAILY + ", start = " + books.today);
        assertWaits();

        former.decide(PayoutNumber.parse(books.number(date, 1)), Decision.DEPOSIT);
        assertEquals(Map.of(1, words.contains("99") ? 199L : 200L), books.night());
    }

    @Test
    void shouldFindASecondReturnInAnotherPlan() throws IOException {
        play("returned 100/11");
        books.move(Acquirer.DAILY);
        assertWaits();
    }

    private List<UUID> play(final String words) throws IOException {
        books.answer(date, 1, "paid");
        final List<UUID> transfers = new ArrayList<>();
        for (final String word : words.split(" ", -1)) {
            final String[] parts = word.split("/", -1);
            if (parts.length == 1) {
                books.answer(date, 1, word);
            } else {
                transfers.add(fromBank(Long.parseLong(parts[0]), Integer.parseInt(parts[1])));
            }
        }
        return transfers;
    }

    private UUID fromBank(final long amount, final int code) {
        return books.send(Acquirer.identified(Command.transfer()).debitAccountId(books.bank).creditAccountId(books.account(1))
            .amount(amount).ledger(156).code(code)).id();
    }

    private void decide(final Decision decision) throws IOException {
        new BankAnswers(books.client, books.plan()).decide(PayoutNumber.parse(books.number(date, 1)), decision);
    }

    /** Each run pays nothing, and names merchant 1. */
    private void assertWaits() throws IOException {
        for (int i = 0; i < 2; i++) {
            assertEquals(Map.of(), books.night());
            assertEquals(List.of(books.account(1)), tasks());
        }
    }

    private List<Long> tasks() throws IOException {
        final List<UnpaidItems.Item> items = new ArrayList<>();
        new UnpaidItems(new Books(books.client), books.plan(), items::add).list();
        return items.stream().filter(UnpaidItems.Item::needsPerson).map(UnpaidItems.Item::account).distinct().toList();
    }

    private String report(final String group, final int count, final String first) {
        final String file = date.toString().replace("-", "") + "-C" + books.control;
        return """
            <Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.10"><CstmrPmtStsRpt><GrpHdr><MsgId>1</MsgId></GrpHdr>
            <OrgnlGrpInfAndSts><OrgnlMsgId>%s</OrgnlMsgId><OrgnlNbOfTxs>%d</OrgnlNbOfTxs><OrgnlCtrlSum>3</OrgnlCtrlSum><GrpSts>%s</GrpSts>
            <StsRsnInf><Rsn><Cd>%s</Cd></Rsn></StsRsnInf></OrgnlGrpInfAndSts>%s</CstmrPmtStsRpt></Document>
            """.formatted(file, count, group.substring(0, 4), group.length() > 4 ? group.substring(5) : "MS03", first == null ? "" : """
            <OrgnlPmtInfAndSts><OrgnlPmtInfId>%s</OrgnlPmtInfId><TxInfAndSts><OrgnlEndToEndId>%s</OrgnlEndToEndId><TxSts>%s</TxSts>
            <OrgnlTxRef><Amt><InstdAmt Ccy="CNY">1.00</InstdAmt></Amt></OrgnlTxRef></TxInfAndSts></OrgnlPmtInfAndSts>
            """.formatted(file, books.number(date, 1), first));
    }
}
