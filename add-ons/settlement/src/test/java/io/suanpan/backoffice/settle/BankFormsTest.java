package io.suanpan.backoffice.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.bank.BankAnswers;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Reason;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.StatedCharset;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files in the forms that banks and merchants want. */
class BankFormsTest extends OnLedger {
    @ParameterizedTest
    @ValueSource(strings = {"csv", "xlsx"})
    void shouldWriteAndReadTheTablesOfABank(final String type) throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY + ", bank { map = out.conf, answers-map = in.conf }").merchants(2);
        Files.writeString(books.home.resolve("out.conf"), "type = " + type + """
            , charset = GBK, header = [序号, 户名, 账号, 金额, 用途]
            row = ["{row}", "{name}", "{bank_account}", "{amount}", "货款{payout_id}"], last-row = [合计, "{count}", "", "{total}", ""]
            """);
        Files.writeString(books.home.resolve("in.conf"),
            "charset = GBK, columns { payout-id = 用途, status = 状态, amount = 金额 }, statuses.\"冲正*\" = returned");
        books.list(List.of(books.rows().get(0).replace("Shop 1", "\"茶, $1{bank}\""), books.rows().get(1), "合计,2"));
        books.pay(1, 101);
        books.pay(2, 202);
        final LocalDate date = books.cut();
        assertEquals(0, books.settlement().run(date).problems());
        books.settlement().rewrite(date, true);
        try (InputFile file = InputFile.open(books.home.resolve("out/payouts-" + date + '.' + type),
            StatedCharset.ofMap(InputFile.CHINESE), "")) {
            assertEquals(List.of("序号,户名,账号,金额,用途", "1,\"茶, $1{bank}\",001,1.01,货款" + books.number(date, 1),
                "2,Shop 2,002,2.02,货款" + books.number(date, 2), "合计,2,,3.03,"), file.reader().lines().toList());
        }
        final String answer = "用途,状态,金额\n货款" + books.number(date, 1) + ",交易成功,1.01\n货款" + books.number(date, 2)
            + (type.equals("csv") ? ",退汇" : ",冲正完成") + ",2.02\n合计,,3.03\n";
        assertThrows(BadInputException.class, () -> books.answer(answer.replace("3.03", "4.03")));
        new BankAnswers(books.client, books.plan()).apply(Files.writeString(books.home.resolve("answer"), answer, InputFile.CHINESE));
        assertEquals(List.of(101L, 202L), List.of(books.paid(), books.free(books.account(2))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"GBK", "windows-1252"})
    void shouldSendNoMisreadNameToTheBank(final String charset) throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY + ", merchants-charset = " + charset).merchants(1);
        books.list(List.of(books.rows().get(0).replace("Shop 1", "Café Müller")));
        books.pay(1, 101);
        final LocalDate date = books.cut();
        final String message = assertThrows(BadInputException.class, () -> books.settlement().run(date)).getMessage();
        assertTrue(message.contains("is valid UTF-8") && message.contains("merchants-charset") && message.endsWith("order mark"), message);

        final Path list = books.home.resolve("merchants.csv");
        Files.writeString(list, Files.readString(list), Charset.forName(charset));
        assertEquals(0, books.settlement().run(date).problems());
        assertTrue(Files.readString(books.home.resolve("out/payouts-" + date + ".csv")).contains("Café Müller"));
    }

    @Test
    void shouldFollowTheRulesOfSepa() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY + ", ledger = 978, bank-account = 71, control-account = 72\n"
            + "bank { format = pain.001, sepa = true, name = Zahlstelle, account = DE89370400440532013000, "
            + "address { town = Köln, country = DE } }");
        LongStream.rangeClosed(70, 76).forEach(id -> books.send(Command.openAccount(id).ledger(978).code(1)));
        LongStream.rangeClosed(73, 76).forEach(
            id -> books.send(Acquirer.identified(Command.transfer()).debitAccountId(70).creditAccountId(id).amount(5).ledger(978).code(1)));
        Files.writeString(books.home.resolve("merchants.csv"), """
            account,name,bank_account,street,town,country
            73,Weiß & Søn Café %s,GB82WEST12345698765432,1 High St,Leeds,gb
            74,No address,GB82WEST12345698765432,,,
            75,茶馆,DE89370400440532013000,,,
            76,No IBAN,532013000,,,
            """.formatted("x".repeat(70)));
        IntStream.range(0, 4).forEach(day -> books.cut());
        final LocalDate friday = books.cut();
        assertEquals(3, books.settlement().run(friday).problems());
        final String xml = Files.readString(books.home.resolve("out/payouts-" + friday + ".xml"));
        for (final String part : List.of("<Cd>SEPA</Cd></SvcLvl></PmtTpInf><ReqdExctnDt><Dt>" + friday.plusDays(3),
            "</DbtrAgt><ChrgBr>SLEV", "<TwnNm>Koln<",
            "<Nm>Weiss + Son Cafe " + "x".repeat(53) + "</Nm><PstlAdr><StrtNm>1 High St</StrtNm><TwnNm>Leeds</TwnNm><Ctry>GB<")) {
            assertTrue(xml.contains(part), xml);
        }
        for (final String goodFriday : List.of("2025-04-18", "2026-04-03", "2027-03-26", "2038-04-23", "2049-04-16")) {
            assertEquals(LocalDate.parse(goodFriday).plusDays(4), books.plan().workingDay(LocalDate.parse(goodFriday)));
        }
    }

    @Test
    void shouldWriteAStatementThatOneCanSend() throws IOException {
        final String plan = Acquirer.DAILY
            + ", statement-files = html, statement-issuer = \"Pay <Ltd>\", terms.default.reserve { percent = 10, days = 9 }";
        final Acquirer books = acquirer(plan).merchant("default", true);
        books.send(Command.setRule("paper", Fee.to(books.channel, 2).fixed(60)));
        final UUID sale = books.send(Command.pay("paper").reference("A-1").debitAccountId(books.channel).creditAccountId(books.account(1))
            .amount(10_000).ledger(156).code(1)).id();
        final LocalDate first = books.cut();
        books.send(books.refund(sale, 5_000).reference("R-1").proportionalFees());
        books.send(books.charge(1, 500, 60).reference("D-1"));
        final LocalDate date = books.cut();
        books.pay(1, 7);
        books.settlement().run(date);
        assertShown(books, date, "Pay &lt;Ltd&gt;", "Period " + first + " to " + date, "Payout 34.70 CNY", "payday " + books.today,
            "•••• 001",
            "A-1 Payment 100.00 -0.60 99.40", "R-1 Refund -50.00 0.30 -49.70", "D-1 Chargeback -5.00", "Total 45.00 -0.30 44.70",
            "After this statement 10.00");
        books.night();
        books.plan(plan + ", statement-language = zh");
        books.list(List.of(books.rows().get(0).replace(",001,", ",009,")));
        books.settlement().rewrite(date, false);
        assertShown(books, date, "付款金额 34.70", "R-1 退款 -50.00", "当时登记的账户", "结算后余额 10.00");
    }

    private static void assertShown(final Acquirer books, final LocalDate date, final String... parts) throws IOException {
        final String text = Files.readString(books.home.resolve("out/statements-" + date + '/' + books.account(1) + ".html"))
            .replaceAll("(<[^>]*>|\\s)+", " ");
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), () -> part + " in " + text));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHaveAnIdThatNoFormatCuts(final boolean isShort) throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY + ", bank.short-ids = " + isShort).merchants(1);
        books.pay(1, 101);
        final LocalDate date = books.cut();
        books.settlement().run(date);
        final PayoutNumber number = new PayoutNumber(date, books.account(1), false);
        final String[] row = Files.readAllLines(books.home.resolve("out/payouts-" + date + ".csv")).get(1).split(",", -1);
        assertEquals(List.of(isShort ? number.shortText() : number.toString(),
            (isShort || number.toString().length() > 16 ? number.shortText() + ' ' : "") + "Settlement " + date), List.of(row[0], row[7]));
        books.answer("payout_id,status\n" + number.shortText() + ",paid\n");
        assertEquals(101, books.paid());
    }

    @Test
    void shouldShowAHoldAsAHoldAndTheOrderOfARefund() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY + ", statement-files = html, statement-issuer = Pay").merchants(1);
        Stream.of(OrderCommand.pay("B-7", books.channel, books.account(1), 1_000), OrderCommand.refund("B-7", "R-7").amount(100),
            OrderCommand.pay("W-1", books.account(1), books.channel, 300).authorize(0))
            .forEach(call -> assertEquals(Reason.OK, books.client.execute(call).reason()));
        final LocalDate date = books.cut();
        books.settlement().run(date);
        assertEquals(Map.of("payments", 1_000L, "refunds", -100L, "holds", -300L), books.statements(date).get(1));
        assertShown(books, date, "B-7 / R-7 Refund -1.00");
    }

    @Test
    void shouldCallEachPostingByItsStep() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY + ", statement-files = html, statement-issuer = Pay").merchants(1);
        Stream.of(OrderCommand.pay("A", books.channel, books.account(1), 20_000), OrderCommand.reverse("A", "V").amount(300),
            OrderCommand.dispute("A", "D").amount(10_000).fee(1_500, books.channel), OrderCommand.loseDispute("A", "D").returnFee(),
            OrderCommand.pay("B", books.channel, books.account(1), 900).authorize(0),
            OrderCommand.reverseAuthorization("B", "V").amount(100),
            OrderCommand.capture("B", "C"), OrderCommand.failCapture("B", "C"), OrderCommand.pay("C", books.channel, books.account(1), 50),
            OrderCommand.cancel("C"), OrderCommand.failCancellation("C"))
            .forEach(call -> assertEquals(Reason.OK, books.client.execute(call).reason()));
        final LocalDate date = books.cut();
        books.settlement().run(date);
        assertEquals(Map.of("payments", 19_750L, "chargebacks", -10_000L), books.statements(date).get(1));
        for (final String row : List.of("A Reversal -3.00", "A / D Chargeback -100.00 -15.00", "A Dispute fee 0.00 15.00",
            "B Capture that has failed -8.00", "C Cancellation -0.50", "C Refund that has failed 0.50")) {
            assertShown(books, date, row);
        }
    }
}
