package io.suanpan.input.bill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows and figures that real bills have beside payments and refunds. A result is its rows, its fees and the rows not compared. */
class OrdinaryBillsTest {
    private static final String TWO = "columns { merchant-no = no, amount = sum }, ";
    private static final String STRIPE = """
        created_utc,currency,gross,fee,net,reporting_category,source_id,payment_metadata[order]
        2026-11-24 09:00:00,usd,100.00,3.20,96.80,charge,ch_1,A
        2026-11-24 09:00:00,usd,-5.00,-0.10,-4.90,refund,re_1,A
        2026-11-24 09:00:00,jpy,100,3,97,charge,ch_2,B
        2026-11-25 01:00:00,usd,-20.00,15.00,-35.00,dispute,dp_1,A
        2026-11-25 01:00:00,usd,-56.90,0.00,-56.90,payout,po_1,
        """;
    private static final String PAYPAL = Sample.Rows.PAYPAL + """

        SB,X1,A,T0006,,CR,150000,JPY,DR,9400,JPY
        SB,X2,,T1107,,DR,50000,JPY,CR,1800,JPY
        SB,X3,B,T0006,,DR,70000,JPY,,,
        SB,X4,,T0400,,DR,10000,JPY,,,
        SB,X5,C,T0006,,CR,999,USD,DR,30,USD
        SF,JPY,150000,130000,1800,9400
        SF,USD,999,0,0,30
        SC,5
        RF,5
        RC,5
        FF,5
        """;
    private static final String FUNDS = Sample.Rows.FUNDS + """

        `2026-11-24 10:00:00,`42,`1,`交易,`交易,`收入,`100.00,`100.00,`system,`结算总金额100.00元;含手续费0.60元,`A
        `2026-11-24 10:00:00,`42,`2,`交易,`扣除交易手续费,`支出,`0.60,`99.40,`system,`,`A
        `2026-11-24 11:00:00,`50,`3,`退款,`退款,`支出,`49.70,`49.70,`API,`退款总金额50.00元;含手续费0.30元,`R
        `2026-11-24 12:00:00,`60,`4,`充值/提现,`提现,`支出,`49.70,`0.00,`system,`,`
        """ + Sample.Rows.FUNDS_SUMMARY + "\n`4,`1,`100.00,`3,`100.00\n";
    private static final String ACCOUNT = Sample.Rows.ACCOUNT + """

        1,20,A,茶,2026-11-24 10:00:00,*三,100.00,0.00,100.00,支付宝,在线支付,
        2,20,A,茶,2026-11-24 10:00:00,支付宝,0.00,-0.60,99.40,支付宝,收费,
        3,21,B,纸,2026-11-24 10:00:00,*四,0.00,-9.40,90.00,支付宝,在线支付,
        #账务明细列表结束
        #支出合计：2笔，共-10.00元
        #收入合计：1笔，共100.00元
        """;

    @TempDir
    private Path home;

    @Test
    void shouldReadTheFundsOfWeChatAndTheAccountOfAlipay() throws IOException {
        assertEquals("A 10000, R -5000; 0.3; 2", read(BillFormat.WECHAT, null, "CNY", FUNDS));
        assertRefused(BillFormat.WECHAT, null, "CNY", FUNDS.replace("50.00元", "60.00元"), "line 4: 备注: does not fit the amount 49.70");
        assertRefused(BillFormat.WECHAT, null, "CNY", FUNDS.replace("`3,`100.00", "`3,`99.00"), "line 7: 支出金额: the rows add up to 100.00");
        assertEquals("A 10000; 0.6; 2", read(BillFormat.ALIPAY, null, "CNY", ACCOUNT));
        assertRefused(BillFormat.ALIPAY, null, "CNY", ACCOUNT.replace("2笔", "3笔"), "line 6: 支出合计: the bill has 2 such rows");
    }

    @Test
    void shouldReadStripe() throws IOException {
        assertEquals("ch_1 10000, re_1 -500, dp_1 -2000; 18.1; 2", read(BillFormat.STRIPE, null, "USD", STRIPE));
        assertEquals("B 100; 3; 4", read(BillFormat.STRIPE, "columns.merchant-no = \"payment_metadata[order]\"", "JPY", STRIPE));
        assertEquals("; 0; 5", read(BillFormat.STRIPE, null, "EUR", STRIPE));
        assertRefused(BillFormat.STRIPE, null, "USD", STRIPE.replace("96.80", "96.08"),
            "line 2: net: must be the amount less the fee, 96.80");
        assertRefused(BillFormat.STRIPE, null, "USD", STRIPE.replace("dispute", "news"), "or be added to kinds in the map; is 'news'");
        assertRefused(BillFormat.STRIPE, null, "USD", STRIPE.replace("payout", "payout_news"), "in the map; is 'payout_news'");
        assertRefused(BillFormat.STRIPE, null, "USD", STRIPE.replace("dispute", "dispute_news"), "in the map; is 'dispute_news'");
    }

    @Test
    void shouldReadAdyen() throws IOException {
        final String bill = Sample.Rows.ADYEN + """

            Shop,P1,A,2026-11-24 10:00:00,Settled,EUR,,1653.75,EUR,,0.10,0.20,3.30,
            Shop,P1,A,2026-11-24 10:00:00,Refunded,EUR,25.00,,EUR,0.05,,,,
            Shop,,,2026-11-25 04:00:00,MerchantPayout,,,,EUR,,,,,
            """;
        assertEquals("A 165375, A -2500; 3.65; 1", read(BillFormat.ADYEN, null, "EUR", bill));
        assertEquals("A 165375, A -2500; 0.05; 1", read(BillFormat.ADYEN, null, "EUR", bill.replace("75,EUR", "75,GBP")));
    }

    @Test
    void shouldReadPayPalInHundredths() throws IOException {
        assertEquals("A 1500, X2 -500; 76; 3", read(BillFormat.PAYPAL, null, "JPY", PAYPAL));
        assertEquals("C 999; 0.3; 4", read(BillFormat.PAYPAL, null, "USD", PAYPAL));
        assertRefused(BillFormat.PAYPAL, null, "JPY", PAYPAL.replace("DR,30", "DR,31"), "line 11: fee debits: the rows add up to 31");
        assertRefused(BillFormat.PAYPAL, null, "JPY", PAYPAL.replace("RC,5", "RC,6"), "line 14: RC: there are 5 rows");
        assertRefused(BillFormat.PAYPAL, null, "JPY", PAYPAL.replace("SF,USD,999,0,0,30", ""), "there is no SF for USD");
        assertRefused(BillFormat.PAYPAL, null, "JPY", PAYPAL.replace("CR,150000", "CR,150050"), "must have at most 0 decimals");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "JPY |                      | no,sum/A,1500                             | A 1500; null; 0",
        "KWD |                      | no,sum/A,1.5                              | A 1500; null; 0",
        "JPY | decimals = 2         | no,sum/A,1500                             | A 150000; null; 0",
        "EUR | decimal-mark = comma | NO;Sum/A;1.653,75 €/B;EUR 1 000           | A 165375, B 100000; null; 0",
        "USD | decimal-mark = point, refunds = negative | no,sum/A,\"$1,653.75\"/B,-$2 | A 165375, B -200; null; 0",
        "EUR |                      | Report/,/no,sum/A,1/Subtotal,1/B,2/Subtotal,2/TOTAL:,3/,/ | A 100, B 200; null; 0",
        "EUR |                      | payer,no,sum/Shell,A,1/Total,B,1          | A 100, B 100; null; 0",
        "EUR | footers { SC = count, \"Page *\" = ignore } | no,sum/A,1/SC,1/Page 1 | A 100; null; 1",
        "EUR | columns.side = s, sides { S = debit, H = credit } | no,sum,s/A,1,H/B,2,s | A 100, B -200; null; 0",
        "EUR | columns { amount = null, debit = out, credit = in } | no,out,in/A,0.00,1/B,2,/C,-3,0 | A 100, B -200, C -300; null; 0",
        "EUR | columns.fee = fee, fees = negative | no,sum,fee/A,1,-0.10/B,1,   | A 100, B 100; 0.1; 0",
        "EUR | header = [sum, no], skip-records = 1 | Title/1;A/2;B | A 100, B 200; null; 0",
        "EUR | header = [no, sum], widths = [5, 4], unit = minor, charset = GBK | 订单10100/B     200/Total 300 | 订单1 100, B 200; null; 0",
        "EUR | signs { CR = credit, DR = debit }, refunds = negative | no,sum/A,1.00 CR/B,2.00 DR | A 100, B -200; null; 0",
        "EUR | columns.fee = fee, unit = minor | no,sum,fee/A,100,10            | A 100; 0.1; 0",
    })
    void shouldReadAsAMapSays(final String currency, final String map, final String bill, final String expected) throws IOException {
        assertEquals(expected, read(BillFormat.CSV, TWO + Objects.toString(map, ""), currency, bill.replace('/', '\n')));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "                     | no;sum/A;1,50         | line 2: sum: must be a plain decimal number, or the map must say decimal-mark",
        "                     | no,sum/A,1.500        | line 2: sum: must have at most 2 decimals, or the map must say decimal-mark",
        "decimal-mark = point | no;sum/A;1,50         | line 2: sum: must be a number such as 1,653.75",
        "                     | no,sum/A,$1.50        | line 2: sum: must be a plain decimal number",
        "                     | no,sum/2.02611E+27,1  | line 2: no: has lost its digits in a spreadsheet",
        "                     | no,sum/8815302345678900.0,1 | line 2: no: has lost its digits in a spreadsheet",
        "                     | no,sum/A,1/Total,2    | line 3: sum: the rows above Total add up to 1.00",
        "header = [no, sum]   | /                     | is empty",
        "header = [no, sum], widths = [2, 4] | A 0100/B 020 | line 2: must have 2 columns",
        "footers.SC = count   | no,sum/A,1/SC,2       | line 3: SC: the bill has 1 rows",
        "footers.SC = count   | no,sum/A,1            | the bill is incomplete: there is no SC at its end",
        "columns { amount = null, debit = out, credit = in } | no,out,in/A,1,1 | line 2: out: must be empty or 0 in a row that has a credit",
        "columns.time = at    | no,sum,at/A,1,2026-11-24/B,1,20261123/C,1,23.11.2026 | line 3: is of '20261123', and 2 of 3 rows are not of",
    })
    void shouldRefuseWhatIsAmbiguousOrWrong(final String map, final String bill, final String expected) {
        assertRefused(BillFormat.CSV, TWO + Objects.toString(map, ""), "EUR", bill.replace('/', '\n'), expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-11-24T23:00:00Z", "2026/11/24 9:00", "20261124093000", "2026年11月24日", "24.11.2026", "11/24/26 9:00",
        "24-NOV-26", "Tue, 24 Nov 2026", "November 24, 2026", "09:30 24/11/2026"})
    void shouldFindTheDayOfARow(final String time) {
        assertTrue(BillDays.readings(time).contains(Sample.DAY));
        assertFalse(BillDays.readings(time).contains(Sample.DAY.plusDays(1)));
    }

    @Test
    void shouldReadTheAccountAndTheMovementsOfABankThatTheMapNames() throws IOException {
        final String one = Sample.CAMT053.text(1, 0).replace(Sample.Rows.balance("CLBD", "0.00"), Sample.Rows.balance("CLBD", "0.00")
            + Sample.Rows.entry("CRDT").replace("</Refs>", "</Refs><RmtInf><Ustrd>Order\n7</Ustrd></RmtInf>") + Sample.Rows.entry("DBIT"))
            .replace("{yuan}", "1.00").replace("{no}", "E");
        final String statement = one.substring(one.indexOf("<Stmt>"), one.indexOf("</BkToCstmrStmt>"));
        final String two = one.replace(statement, statement + statement.replace("6222", "6333"));
        assertEquals("E 100, E -100; null; 0", read(BillFormat.CAMT053, null, "CNY", one));
        assertEquals("Order 7 100; null; 3", read(BillFormat.CAMT053, "account = 6333, number = reference, debits = ignore", "CNY", two));
        assertRefused(BillFormat.CAMT053, null, "CNY", two, "must have one account in CNY");
        assertRefused(BillFormat.CAMT053, null, "CNY", one.replace(statement, statement + statement), "repeats an earlier statement");
    }

    @Test
    void shouldGiveEachRowItsKind() throws IOException {
        assertEquals("payment A 10000, fee 扣除交易手续费 60, refund R 5000, remittance 提现 4970", kinds(BillFormat.WECHAT, "CNY", write(FUNDS)));
        assertEquals("payment A 10000, fee 收费 60, other 在线支付 -940", kinds(BillFormat.ALIPAY, "CNY", write(ACCOUNT)));
        assertEquals("payment A 1500, refund X2 500, chargeback B 700, remittance T0400 100", kinds(BillFormat.PAYPAL, "JPY",
            write(PAYPAL.replace("B,T0006", "B,T1201").replace("RF,5", "RF,USD,999,0,0,30\nRF,JPY,150000,130000,1800,9400"))));
        assertRefused(BillFormat.PAYPAL, null, "JPY", PAYPAL.replace("RF,5", "RF,USD,998,0,0,30"), "gross credits: the rows add up to 999");
        assertEquals("chargeback A 900, chargeback_reversal A 900, fee Fee 180, remittance MerchantPayout 400",
            kinds(BillFormat.ADYEN, "EUR",
                write(Sample.Rows.ADYEN + """
                    ,Net Debit (NC),Net Credit (NC)
                    Shop,P1,A,,Chargeback,EUR,9.00,,EUR,2.00,,,,,11.00,
                    Shop,P1,A,,ChargebackReversed,EUR,,9.00,EUR,,,,,,,9.00
                    Shop,,,,Fee,USD,,,EUR,,,,,,1.80,
                    Shop,,,,MerchantPayout,,,,EUR,,,,,,4.00,
                    """)));
    }

    @Test
    void shouldReadAllFilesOfAnArchive() throws IOException {
        final String correction = "E23 01030000    00010000    000009 1124100000 620000*********0001 000000000300 5411 07 00 000001 1101100000 4501 "
            + "000000000300 C000000000000 D000000000300";
        assertEquals("chargeback 000001 300, payment A 5", kinds(BillFormat.UNIONPAY, "CNY", zip(Map.of("RD2008261124_1", "overview",
            "INN26112488ZM_1", Sample.UNIONPAY.line(new Sample.Movement(Kind.PAYMENT, 5, "A")), "INN26112488ZME_1", correction))));
        final Path both = zip(Map.of("1.xml", Sample.CAMT053.text(1, 2), "2.sta", Sample.MT940.text(2, 3), "3.pdf", "%PDF-"));
        assertEquals(5, kinds(BillFormat.CAMT053, "CNY", both).split(",", -1).length);
    }

    @Test
    void shouldReadOwnCodesOfBalancesAndAllPages() throws IOException {
        final String own = Sample.CAMT053.text(1, 0).replace("<Cd>OPBD</Cd>", "<Prtry>010</Prtry>").replace("<Cd>CLBD</Cd>",
            "<Prtry>015</Prtry>");
        assertEquals("; null; 0", read(BillFormat.CAMT053, null, "CNY", own));
        assertRefused(BillFormat.CAMT053, null, "CNY", own.replace("015", "END"), "name its code in balances");
        assertEquals("; null; 0",
            read(BillFormat.CAMT053, "balances { \"010\" = opening, END = closing }", "CNY", own.replace("015", "END")));
        final String first = ":20:1\n:25:7\n:60F:D261123EUR1,\n:61:261124RD3,NTRFEREF\n:86:/EREF/A/1//REMI/x\n:62M:C261124EUR2,\n-\n";
        final String second = ":20:1\n:25:7\n:60M:C261124EUR2,\n:61:261124RC0,5NTRFB\n:62F:C261124EUR1,50\n-\n";
        assertEquals("A/1 300, B -50; null; 0", read(BillFormat.MT940, null, "EUR", first + second));
        assertRefused(BillFormat.MT940, null, "EUR", first, "incomplete");
        assertRefused(BillFormat.MT940, null, "EUR", second, "a page is missing");
    }

    private Path write(final String bill) throws IOException {
        return Files.writeString(home.resolve("bill"), '\uFEFF' + bill);
    }

    /** UnionPay's files have no extension, and its charset. */
    private Path zip(final Map<String, String> files) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(home.resolve("zip")))) {
            for (final Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(file.getKey().contains(".") ? StandardCharsets.UTF_8 : InputFile.CHINESE));
            }
        }
        return home.resolve("zip");
    }

    private static String kinds(final BillFormat format, final String currency, final Path file) throws IOException {
        final Bill bill = Sample.dated(new BillChoice(format, null, Bill.AmountChoice.SETTLED).bill(currency), Sample.DAY);
        final List<String> rows = new ArrayList<>();
        try (InputFile text = bill.open(file)) {
            bill.read(text, row -> rows.add(row.kind().text() + ' ' + row.orderNo() + ' ' + row.amount()));
        }
        return String.join(", ", rows);
    }

    private void assertRefused(final BillFormat format, final String map, final String currency, final String bill, final String expected) {
        final String message = assertThrows(BadInputException.class, () -> read(format, map, currency, bill)).getMessage();
        assertTrue(message.startsWith(home.resolve("bill") + ": ") && message.contains(expected), message);
    }

    private String read(final BillFormat format, final String map, final String currency, final String bill) throws IOException {
        return read(format, map, currency, write(bill));
    }

    private String read(final BillFormat format, final String map, final String currency, final Path bill) throws IOException {
        final List<BillRow> rows = new ArrayList<>();
        final Bill reader = new BillChoice(format, map == null ? null : Files.writeString(home.resolve("map"), map),
            Bill.AmountChoice.SETTLED).bill(currency);
        final BillTotals totals = BillContract.read(Sample.dated(reader, Sample.DAY), bill, rows);
        return rows.stream().map(row -> row.merchantNo() + ' ' + row.kind().sign() * row.amount())
            .collect(Collectors.joining(", ")) + "; " + totals.fees() + "; " + totals.ignored();
    }

    @Test
    void shouldRefuseNothingOrdinary() throws IOException {
        final String longest = "N".repeat(100);
        assertEquals(longest + " 100, B\"  C 200; null; 0",
            read(BillFormat.CSV, TWO, "CNY", "no,sum\n\"" + longest + "\"\t,\"1\" \t\n\"B\"\"  C\",2\n"));
        assertRefused(BillFormat.CSV, TWO, "CNY", "no,sum\n\"A\" \"B\",1\n", "text follows the closing quote");
        assertEquals("; null; 0", read(BillFormat.UNIONPAY, null, "CNY", zip(Map.of("RD2010", "类型 交易笔数\n合计 0\n"))));
        assertThrows(BadInputException.class, () -> read(BillFormat.UNIONPAY, null, "CNY", zip(Map.of("RD2010", "类型 交易笔数\n合计 1\n"))));
        assertEquals("A 100; null; 0", readBook("no,sum,~;~;A,1"));
    }

    @Test
    void shouldReadADashAndChineseCurrencies() throws IOException {
        final String map = "columns { merchant-no = no, debit = out, credit = in, currency = ccy }";
        assertEquals("A 500, 007 -100; null; 0", read(BillFormat.CSV, map, "CNY", "no,out,in,ccy\nA,-,5.00,人民币\n'007,1.00,－,rmb\n"));
        assertRefused(BillFormat.CSV, map, "CNY", "no,out,in,ccy\nA,-,5.00,美元\n", "line 2: ccy");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        NTRFORDER-7                  | free text                  | ORDER-7
        NTRFNONREF                   | ORDER-7                    | ORDER-7
        NTRFNTRF                     | 166?20ORDER-7?31123        | ORDER-7
        NTRF0001234567               | 166?20ORDER-7?311234567    | ORDER-7
        NTRFNL99TEST0123456789       | /REMI/ORDER-7              | ORDER-7
        NTRFP001234567 Tea House     | ORDER-7                    | ORDER-7
        """)
    void shouldTakeNeitherTypeNorAccountForANumberInMt940(final String reference, final String details, final String number)
        throws IOException {
        assertEquals(number + " 100; null; 0", read(BillFormat.MT940, null, "EUR",
            ":20:1\n:25:7\n:60F:C261123EUR0,\n:61:261124C1," + reference + "\n:86:" + details + "\n:62F:C261124EUR1,\n-\n"));
    }

    @Test
    void shouldKeepTheLongestOrderNumberOfABank() throws IOException {
        final String number = "N".repeat(100);
        assertEquals(number + " 100; null; 0", read(BillFormat.MT940, null, "EUR",
            ":20:1\n:25:7\n:60F:C261123EUR0,\n:61:261124C1,NTRFNONREF\n:86:" + number + "\n:62F:C261124EUR1,\n-\n"));
    }

    @Test
    void shouldJoinTheLinesOfMt940WithoutTheirPadding() throws IOException {
        final String text = ":20:1\n:25:7\n:60F:C261123EUR0,\n:61:261124C1,NTRFNONREF\n:86:EREF+A-\n17\n:62F:C261124EUR1,\n-\n";
        assertEquals("A-17 100; null; 0", read(BillFormat.MT940, null, "EUR", text.replace("\n", "   \n")));
        assertEquals("A 17 100; null; 0", read(BillFormat.MT940, null, "EUR", text.replace("A-", "A ")));
    }

    @Test
    void shouldCompareUnionPaysSummaryWithItsBill() throws IOException {
        final String bill = Sample.UNIONPAY.line(new Sample.Movement(Kind.PAYMENT, 500, "A"));
        final String summary = "交易类型  交易笔数  交易金额  清算金额\n消费  %1$s  %2$s  %2$s\n合  计  %1$s  %2$s  %2$s\n";
        assertEquals("payment A 500",
            kinds(BillFormat.UNIONPAY, "CNY", zip(Map.of("RD2008261124_1", summary.formatted(1, "5.00"), "INN26112488ZM_1", bill))));
        for (final String wrong : List.of(summary.formatted(2, "5.00"), summary.formatted(1, "9.00"))) {
            final Path archive = zip(Map.of("RD2008261124_1", wrong, "INN26112488ZM_1", bill));
            final String message = assertThrows(BadInputException.class, () -> kinds(BillFormat.UNIONPAY, "CNY", archive)).getMessage();
            assertTrue(message.contains("RD2008261124_1") && message.contains("line 3"), message);
        }
    }

    @Test
    void shouldLimitTheUnpackedSizeOfAWholeArchive() throws IOException {
        final String part = Sample.MT940.text(1, 1) + "\n".repeat(30 << 20);
        final Path archive = zip(Map.of("1.sta", part, "2.sta", part, "3.sta", part));
        final String message = assertThrows(BadInputException.class, () -> kinds(BillFormat.MT940, "CNY", archive)).getMessage();
        assertTrue(message.contains("npack"), message);
    }

    @Test
    void shouldReadEachSheetByItsOwnHeader() throws IOException {
        assertEquals("A 500, B 700; null; 0", readBook("no,sum;A,5", "A title;sum,memo,no;7,x,B", ""));
        for (final String[] bad : new String[][] {{"7,8", "sheet S2: has no header with no, sum"},
            {"sum,no;x,B", "sheet S2: line 2: sum"}}) {
            final String message = assertThrows(BadInputException.class, () -> readBook("no,sum;A,5", bad[0])).getMessage();
            assertTrue(message.contains(bad[1]), message);
        }
    }

    /** A semicolon ends a row of a sheet. */
    private String readBook(final String... sheets) throws IOException {
        final Map<String, String> parts = new HashMap<>();
        final StringBuilder names = new StringBuilder();
        final StringBuilder targets = new StringBuilder();
        for (int i = 1; i <= sheets.length; i++) {
            names.append("<sheet name='S#' id='r#'/>".replace("#", "" + i));
            targets.append("<Relationship Id='r#' Type='/worksheet' Target='#.xml'/>".replace("#", "" + i));
            parts.put("xl/" + i + ".xml", "<worksheet><sheetData>"
                + sheets[i - 1].replaceAll("[^;]+", "\0$0\1").replaceAll("[^\0\1,;]+", "<c t='inlineStr'><is><t>$0</t></is></c>")
                    .replaceAll("[,;]", "").replace("\0", "<row>").replace("\1", "</row>")
                    .replace("<c t='inlineStr'><is><t>~</t></is></c>", "<c s='1'/>".repeat(16_382))
                + "</sheetData></worksheet>");
        }
        parts.put("xl/workbook.xml", "<workbook><sheets>" + names + "</sheets></workbook>");
        parts.put("xl/_rels/workbook.xml.rels", "<Relationships>" + targets + "</Relationships>");
        return read(BillFormat.CSV, TWO, "CNY", zip(parts));
    }
}
