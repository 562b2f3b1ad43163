package io.suanpan.backoffice.settle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.backoffice.settle.bank.AnswerReport;
import io.suanpan.backoffice.settle.bank.BankAnswers;
import io.suanpan.backoffice.settle.confirm.Confirmations;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.input.file.BadInputException;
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
        assertEquals(new Runs.Answers(2, 1, 200), runs.answers(runs.of(date)));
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

    /** A payee check comes before the payment, so even a match says nothing about the money. */
    @ParameterizedTest
    @CsvSource({"RCVC, RCVC, 0", "RVNC, , 0", "RVCM, RVNM, 1", "RVCM, RVMC, 1", "RVCM, RVNA, 1", "RVCM, , 1"})
    void shouldNameWhatAPayeeCheckDoubtsAndMoveNoMoney(final String group, final String first, final long problems) throws IOException {
        final AnswerReport check = books.answer(report(group, 2, first));
        assertEquals(List.of(problems, 0L, 300L), List.of(check.problems(), books.paid(), books.held()));
        assertEquals(problems > 0 && first != null, check.json().contains(books.number(date, 1)), check::json);

        books.answer(report("ACSC", 2, null));
        assertEquals(List.of(0L, 300L), List.of(books.answer(report(group, 2, first)).problems(), books.paid()));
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
        books.send(Acquirer.identified(Command.release(SettlementStep.PAYOUT.id(date, books.account(3)))));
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

    /** Each word is the answer, or a transfer from the bank account as amount/code. Neither of these decides anything. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # words              | decision; none = the transfers are reversed | paid then | paid when the transfers are confirmed
        100/11 returned      | PAID     |   0 | 100
        60/11 40/30 returned | PAID     |   0 | 100
        99/30 returned       | PAID     |   0 |  99
        100/30 returned      | RETURNED | 100 | 100
        1/30 returned        | RETURNED | 100 |   1
        101/30 returned      | RETURNED | 100 | 101
        100/11 returned      |          | 100 |   0
        """)
    void shouldWaitWhileATransferMayBeTheReturn(final String words, final Decision decision, final long then, final long confirmed)
        throws IOException {
        final List<UUID> transfers = play(words);
        assertWaits();
        if (decision == null) {
            transfers.forEach(id -> books.send(Acquirer.identified(Command.reverse(id))));
            new BankAnswers(books.client, books.plan()).confirm(null); // as the end-of-day run does
        } else {
            decide(decision);
            decide(decision);
        }
        assertEquals(then, night());
        assertEquals(List.of(), tasks());

        Confirmations.confirmSource(new Books(books.client), books.bank, books.today.minusDays(1));
        assertEquals(List.of(confirmed, 0L), List.of(night(), night()));
    }

    @Test
    void shouldNotGiveBackAPayoutWhoseReturnByHandIsPaidAlready() throws IOException {
        play("100/11");
        Confirmations.confirmSource(new Books(books.client), books.bank, books.cut());
        assertEquals(100, night());
        decide(Decision.RETURNED); // by somebody who does not know of the transfer
        assertWaits();

        decide(Decision.PAID);
        assertEquals(List.of(0L, List.of()), List.of(night(), tasks()));
    }

    @ParameterizedTest
    @CsvSource({"returned 100/11, false", "returned 99/30, false", "returned 60/11 40/11, false", "returned 100/11, true"})
    void shouldPayNoTransferThatFollowsAReturn(final String words, final boolean moves) throws IOException {
        play(words);
        if (moves) {
            books.move(Acquirer.DAILY);
        }

        assertEquals(List.of(100L, 0L), List.of(night(), night()));
    }

    /** Release 0.7.0 has withheld the transfer because of this note. */
    @Test
    void shouldKeepAQuestionOfAnEarlierRelease() throws IOException {
        final UUID transfer = play("returned 60/30").getFirst();
        books.send(Command.transfer().id(UUID.nameUUIDFromBytes(("suanpan suspect " + books.number(date, 1) + " 0").getBytes(UTF_8)))
            .debitAccountId(books.control).creditAccountId(books.bank).amount(0).ledger(156).code(11).userData128(transfer));
        Confirmations.confirmSource(new Books(books.client), books.bank, books.cut());
        assertWaits();

        decide(Decision.RETURNED);
        assertEquals(160, night());
    }

    @Test
    void shouldMakeAReturnAvailableAtOnce() throws IOException {
        books.pay(1, 7);
        play("returned");
        final Account account = books.client.execute(Account.read(books.account(1)));

        assertEquals(List.of(100L, 7L), List.of(account.available().orElseThrow(), account.unconfirmed()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rejected | AC04                       | 0
        returned | R03                        | 0
        failed   | Beneficiary account closed | 0
        退汇     | 收款账号不存在             | 0
        rejected | AM04                       | 100
        rejected | not enough in the account  | 100
        """)
    void shouldPayNothingMoreToABankAccountThatIsRefused(final String status, final String reason, final long again) throws IOException {
        final String answer = "payout_id,status,reason\n" + books.number(date, 1) + ',' + status + ',' + reason;
        books.answer(answer);
        assertEquals(List.of(again, again == 0), List.of(night(), tasks().contains(books.account(1))));

        books.settlement().confirmPayee(books.account(1), "001");
        books.answer(answer);
        assertEquals(100 - again, night());
    }

    @Test
    void shouldFindARefusedBankAccountInAStatusReport() throws IOException {
        books.answer(report("PART", 2, "RJCT").replace("</TxSts>", "</TxSts><StsRsnInf><Rsn><Cd>AC01</Cd></Rsn></StsRsnInf>"));
        books.pay(2, 5);

        assertEquals(Map.of(2, 5L), books.night());
        assertEquals(List.of(books.account(1)), tasks());
    }

    @Test
    void shouldTakeTwoFailuresInARowForARefusedBankAccount() throws IOException {
        books.answer(date, 1, "rejected");
        assertEquals(100, night());
        books.answer(books.today.minusDays(1), 1, "paid");
        books.pay(1, 5);
        assertEquals(5, night());
        books.answer(books.today.minusDays(1), 1, "returned");
        assertEquals(5, night());
        books.answer(books.today.minusDays(1), 1, "rejected");

        assertWaits();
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

    /** Payout of merchant 1 in the next night. */
    private long night() throws IOException {
        return books.night().getOrDefault(1, 0L);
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
        new UnpaidItems(new Books(books.client), books.plan(), date, items::add).list(_ -> false);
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
