package io.suanpan.input.bill;

import io.suanpan.input.file.InputFile;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/**
 * Writers of a bill of 2026-11-24 in every format and layout. In the patterns, {@code {no}} is a number, {@code {yuan}} and
 * {@code {fen}} its amount; the end has the counts {@code {rows}}, {@code {payments}} and {@code {refunds}}, and the sums
 * {@code {paid}}, {@code {refunded}} and {@code {net}}, which {@code {paid-fen}} and {@code {refunded-fen}} have in minor units.
 */
enum Sample {
    WECHAT(BillFormat.WECHAT, BillWriter.WECHAT_HEADER,
        Rows.ORDER + "SUCCESS,`CMB,`CNY,`{yuan},`0.00,`0,`0,`0.00,`0.00,`,`,`茶, \"绿,`,`0.00000,`0%,`{yuan},`0.00,`",
        Rows.ORDER + "REFUND,`CMB,`CNY,`0.00,`0.00,`5,`{no},`{yuan},`0.00,`ORIGINAL,`SUCCESS,`茶,`,`0.00000,`0%,`0.00,`{yuan},`",
        BillWriter.WECHAT_SUMMARY + "\n`{rows}.0,`{paid},`{refunded},`0.00,`0.00,`{paid},`{refunded}"),

    WECHAT_EARLIER(BillFormat.WECHAT,
        BillWriter.WECHAT_ORDER + "总金额,企业红包金额,微信退款单号,商户退款单号,退款金额,企业红包退款金额，退款类型，退款状态,商品名称,商户数据包,手续费,费率",
        Rows.ORDER + "SUCCESS,`CMB,`CNY,`{yuan},`0.0,`0,`0,`0,`0,`,`,`茶,`,`0,`0%",
        Rows.ORDER + "REFUND,`CMB,`CNY,`0.00,`0.0,`5,`{no},`{yuan},`0,`ORIGINAL,`SUCCESS,`茶,`,`0,`0%",
        "总交易单数,总交易额,总退款金额,总企业红包退款金额,手续费总金额\n`{rows},`{paid},`{refunded},`0.0,`0"),

    WECHAT_SUCCESS(BillFormat.WECHAT, BillWriter.WECHAT_ORDER + "应结订单金额,代金券金额,商品名称,商户数据包,手续费,费率,订单金额,费率备注",
        Rows.ORDER + "SUCCESS,`CMB,`CNY,`{yuan},`0.00,`茶,`,`0.00000,`0%,`{yuan},`", null,
        "总交易单数,应结订单总金额,手续费总金额,订单总金额\n`{rows},`{paid},`0.00,`{paid}"),

    WECHAT_REFUND(BillFormat.WECHAT, BillWriter.WECHAT_HEADER.replace("微信退款单号", "退款申请时间,退款成功时间,微信退款单号"), null,
        Rows.ORDER.replace("11-24", "10-01") + "REFUND,`CMB,`CNY,`0.00,`0.00,`2026-11-24 09:00:00,`2026-11-24 09:00:02,`5,`{no},`{yuan},"
            + "`0.00,`ORIGINAL,`SUCCESS,`茶,`,`0.00000,`0%,`0.00,`{yuan},`",
        BillWriter.WECHAT_SUMMARY + "\n`{rows},`0.00,`{refunded},`0.00,`0.00,`0.00,`{refunded}"),

    WECHAT_FUNDS(BillFormat.WECHAT, Rows.FUNDS,
        "`2026-11-24 10:00:00,`42,`7,`交易,`交易,`收入,`{yuan},`9.00,`system,`,`{no}",
        "`2026-11-24 10:00:00,`50,`7,`退款,`退款,`支出,`{yuan},`9.00,`system,`缺货,`{no}",
        Rows.FUNDS_SUMMARY + "\n`{rows}.0,`{payments}.0,`{paid},`{refunds}.0,`{refunded}"),

    ALIPAY(BillFormat.ALIPAY, "#支付宝业务明细查询\n" + Rows.ALIPAY_DAY + BillWriter.ALIPAY_HEADER,
        "2026\t,{no}\t,交易\t,茶,,2026-11-24 10:00:05,,,,,*三,{yuan},{yuan},0.00,0.00,0.00,0.00,0.00,,0.00,0.00,\t,0.00,0.00,",
        "2026\t,A\t,退款\t,茶,,2026-11-24 10:00:05,,,,,*三,-{yuan},-{yuan},0.00,0.00,0.00,0.00,0.00,,0.00,0.00,{no}\t,0.00,0.00,",
        "#---业务明细列表结束---\n#交易合计：{payments}笔，商家实收共{paid}元，商家优惠共0.00元\n"
            + "#退款合计：{refunds}笔，商家实收退款共-{refunded}元，商家优惠退款共0.00元"),

    ALIPAY_ACCOUNT(BillFormat.ALIPAY, "#支付宝账务明细查询\n" + Rows.ALIPAY_DAY + Rows.ACCOUNT,
        "3\t,2026\t,{no}\t,茶\t,2026-11-24 10:00:00,*三\t,{yuan},0.00,9.00,支付宝,在线支付,",
        "3\t,2026\t,{no}\t,茶\t,2026-11-24 10:00:00,*三\t,0.00,-{yuan},9.00,支付宝,交易退款,",
        "#---账务明细列表结束---\n#支出合计：{refunds}笔，共-{refunded}元\n#收入合计：{payments}笔，共{paid}元"),

    STRIPE(BillFormat.STRIPE, "balance_transaction_id,created,currency,gross,fee,net,reporting_category,source_id,description",
        "txn_1,2026-11-24 10:00:00,cny,{yuan},0.00,{yuan},charge,{no},\"茶, green\"",
        "txn_2,2026-11-24 10:00:00,cny,-{yuan},0.00,-{yuan},refund,{no},", ""),

    ADYEN(BillFormat.ADYEN, Rows.ADYEN,
        "Shop,PSP1,{no},2026-11-24 10:00:00,Settled,CNY,,{yuan},CNY,,,,,",
        "Shop,PSP1,A,2026-11-24 10:00:00,Refunded,CNY,{yuan},,CNY,,,,,{no}",
        ""),

    PAYPAL(BillFormat.PAYPAL, Rows.PAYPAL,
        "\"SB\",\"8X\",\"{no}\",\"T0006\",2026/11/24 10:00:00 +0800,\"CR\",{fen},\"CNY\",\"\",,\"\"",
        "\"SB\",\"8Y\",\"{no}\",\"T1107\",2026/11/24 10:00:00 +0800,\"DR\",{fen},\"CNY\",\"\",,\"\"",
        "\"SF\",\"CNY\",{paid-fen},{refunded-fen},0,0,\"CR\",0,{rows}\n\"SC\",{rows}\n\"RF\",\"CNY\",{paid-fen},{refunded-fen},0,0,\"CR\",0,{rows}\n\"RC\",{rows}\n\"FF\",{rows}"),

    CAMT053(BillFormat.CAMT053, "<?xml version=\"1.0\"?>\n<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:camt.053.001.08\">"
        + "<BkToCstmrStmt><Stmt><Id>1</Id>\n<Acct><Id><Othr><Id>6222</Id></Othr></Id></Acct>\n" + Rows.balance("OPBD", "{refunded}")
        + Rows.balance("CLBD", "{paid}"), Rows.entry("CRDT"), Rows.entry("DBIT"), "</Stmt></BkToCstmrStmt></Document>"),

    CAMT054(BillFormat.CAMT054,
        "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:camt.054.001.08\"><BkToCstmrDbtCdtNtfctn><Ntfctn><Id>1</Id>\n"
            + "<Acct><Id><Othr><Id>6222</Id></Othr></Id><Ccy>CNY</Ccy></Acct><TxsSummry><TtlNtries><NbOfNtries>{rows}</NbOfNtries></TtlNtries></TxsSummry>",
        Rows.entry("CRDT"), Rows.entry("DBIT"), "</Ntfctn></BkToCstmrDbtCdtNtfctn></Document>"),
    MT940(BillFormat.MT940, "{1:F01BANKCNSHAXXX0000000000}{4:\n:20:1\n:25:6222\n:28C:1/1\n:60F:C261123CNY{refunded}",
        ":61:2611241124CY{yuan}NTRFNONREF//B1\n:86:166?00GUTSCHRIFT?20ER\nEF+?21{no}?22SVWZ+茶?32Payer",
        ":61:261124D{yuan}NTRF{no}//B2", ":62F:C261124CNY{paid}\n-}"),
    UNIONPAY(BillFormat.UNIONPAY, "", Rows.unionPay("S22", "C", "01"), Rows.unionPay("S30", "D", "04"), ""),
    MAPPED(BillFormat.CSV, "Export of 24.11.2026\nOrder;Day;Amount;Memo", "{no};24.11.2026;{yuan};茶",
        "{no};24.11.2026;({yuan});\"a;\"\"b\"",
        "Total;;{net};");

    static final LocalDate DAY = LocalDate.of(2026, 11, 24);

    private final BillFormat format;
    private final String start;
    private final String payment;
    private final String refund;
    private final String end;

    /** Values that a reader must find in a row. */
    record Movement(Kind kind, long amount, String number) {
        static Movement of(final BillRow row) {
            return new Movement(row.kind(), row.amount(), row.merchantNo());
        }
    }

    Sample(final BillFormat format, final String start, final String payment, final String refund, final String end) {
        this.format = format;
        this.start = start;
        this.payment = payment;
        this.refund = refund;
        this.end = end;
    }

    /** Charset in which the channel writes it. */
    Charset charset() {
        return format == BillFormat.ALIPAY || format == BillFormat.UNIONPAY ? InputFile.CHINESE : StandardCharsets.UTF_8;
    }

    boolean has(final Kind kind) {
        return (kind == Kind.PAYMENT ? payment : refund) != null;
    }

    /** Returns true if the file states counts or sums, and so can never lose a row. */
    boolean hasTotals() {
        return !end.isEmpty();
    }

    /** The same movements for the same seed, each with its own number. */
    Stream<Movement> movements(final long seed, final int count) {
        final SplittableRandom random = new SplittableRandom(seed);
        return IntStream.range(0, count).mapToObj(i -> new Movement(
            !has(Kind.REFUND) || (has(Kind.PAYMENT) && random.nextInt(4) > 0) ? Kind.PAYMENT : Kind.REFUND,
            1 + random.nextLong(1L << random.nextInt(1, 30)), List.of("A-", "000", "订单", "=1+").get(random.nextInt(4)) + i));
    }

    String line(final Movement movement) {
        return (movement.kind() == Kind.PAYMENT ? payment : refund).replace("{yuan}", yuan(movement.amount()))
            .replace("{fen}", Long.toString(movement.amount())).replace("{no}", movement.number())
            .replace("{n12}", Long.toString(1_000_000_000_000L + movement.amount()).substring(1))
            .replace("{no32}", movement.number() + " ".repeat(32 - movement.number().getBytes(BillWriter.GBK).length));
    }

    String text(final long seed, final int count) throws IOException {
        final StringWriter out = new StringWriter();
        write(seed, count, out);
        return out.toString();
    }

    void write(final long seed, final int count, final Writer out) throws IOException {
        final long refunds = movements(seed, count).filter(movement -> movement.kind() == Kind.REFUND).count();
        final long all = movements(seed, count).mapToLong(Movement::amount).sum();
        final long back = movements(seed, count).filter(movement -> movement.kind() == Kind.REFUND).mapToLong(Movement::amount).sum();
        final UnaryOperator<String> totals = text -> text.replace("{rows}", "" + count).replace("{payments}", "" + (count - refunds))
            .replace("{refunds}", "" + refunds).replace("{paid}", yuan(all - back)).replace("{refunded}", yuan(back))
            .replace("{net}", yuan(all - 2 * back)).replace("{paid-fen}", "" + (all - back)).replace("{refunded-fen}", "" + back) + '\n';
        out.write(totals.apply(start));
        for (final Iterator<Movement> each = movements(seed, count).iterator(); each.hasNext();) {
            out.write(line(each.next()) + '\n');
        }
        out.write(totals.apply(end));
    }

    /** The reader, which expects the bill of a day. */
    Bill bill(final Path home, final LocalDate day) throws IOException {
        final Path map = home.resolve("sample.conf");
        if (!Files.exists(map)) {
            Files.writeString(map,
                "columns { merchant-no = order, amount = amount, time = day }, refunds = negative, footers.Total = total");
        }
        return dated(new BillChoice(format, format == BillFormat.CSV ? map : null, Bill.AmountChoice.SETTLED).bill("CNY"), day);
    }

    /** Reads as a reconciliation does. */
    static Bill dated(final Bill bill, final LocalDate day) {
        return new Bill() {
            @Override
            public InputFile open(final Path file) throws IOException {
                return bill.open(file);
            }

            @Override
            public BillTotals read(final InputFile text, final Consumer<BillRow> rows) throws IOException {
                return DateCheck.read(bill, day, text, rows);
            }

            @Override
            public boolean covers(final Kind kind) {
                return bill.covers(kind);
            }
        };
    }

    /** Writes the rows of {@link #MAPPED} as a spreadsheet keeps them: shared texts, dates as numbers, amounts with binary errors. */
    static void writeWorkbook(final Path file, final long seed, final int count) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file)); Workbook book = new Workbook(out, "test", null)) {
            final Worksheet sheet = book.newWorksheet("bill");
            IntStream.range(0, 4).forEach(i -> sheet.value(2, i + 1, List.of("Order", "Day", "Amount", "Memo").get(i)));
            int row = 3;
            long net = 0;
            for (Iterator<Movement> each = MAPPED.movements(seed, count).iterator(); each.hasNext(); row++) {
                final Movement movement = each.next();
                net += movement.kind().sign() * movement.amount();
                sheet.value(row, 1, movement.number());
                sheet.value(row, 2, DAY);
                sheet.style(row, 2).format("d/m/yy").set();
                sheet.value(row, 3, movement.kind().sign() * movement.amount() * 0.01);
            }
            sheet.value(row, 1, "Total");
            sheet.value(row, 3, net * 0.01);
        }
    }

    private String yuan(final long fen) {
        return BigDecimal.valueOf(fen, 2).toPlainString().replace('.', this == MT940 ? ',' : '.');
    }

    /** Parts that several samples and tests have. */
    static final class Rows {
        static final String ORDER = "`2026-11-24 10:00:00,`wx1,`19,`0,`,`42,`{no},`o1,`JSAPI,`";
        static final String FUNDS = "记账时间,微信支付业务单号,资金流水单号,业务名称,业务类型,收支类型,收支金额（元）,账户结余（元）,资金变更提交申请人,备注,业务凭证号";
        static final String FUNDS_SUMMARY = "资金流水总笔数,收入笔数,收入金额,支出笔数,支出金额";
        static final String ALIPAY_DAY = "#起始日期：[2026年11月24日 00:00:00]   终止日期：[2026年11月25日 00:00:00]\n";
        static final String ACCOUNT = "账务流水号,业务流水号,商户订单号,商品名称,发生时间,对方账号,收入金额（+元）,支出金额（-元）,账户余额（元）,交易渠道,业务类型,备注";
        static final String ADYEN = "Merchant Account,Psp Reference,Merchant Reference,Creation Date,Type,Gross Currency,Gross Debit (GC),"
            + "Gross Credit (GC),Net Currency,Commission (NC),Markup (NC),Scheme Fees (NC),Interchange (NC),Modification Merchant Reference";
        static final String PAYPAL = "\"RH\",2026/11/25 03:00:00 +0800,\"A\",\"SHOP\",009\n\"FH\",01\n"
            + "\"SH\",2026/11/24 00:00:00 +0800,2026/11/24 23:59:59 +0800,\"SHOP\",\"\"\n"
            + "\"CH\",\"Transaction ID\",\"Invoice ID\",\"Transaction Event Code\",\"Transaction Completion Date\","
            + "\"Transaction  Debit or Credit\",\"Gross Transaction Amount\",\"Gross Transaction Currency\",\"Fee Debit or Credit\","
            + "\"Fee Amount\",\"Fee Currency\"";

        private Rows() {}

        static String balance(final String code, final String amount) {
            return "<Bal><Tp><CdOrPrtry><Cd>" + code + "</Cd></CdOrPrtry></Tp><Amt Ccy=\"CNY\">" + amount
                + "</Amt><CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2026-11-24</Dt></Dt></Bal>\n";
        }

        static String unionPay(final String code, final String side, final String type) {
            return code + " 01030000    00010000    000001 1124100000 620000*********0001 {n12} 5411 07 " + "7".repeat(21) + " 00 {no32} 01"
                + " ".repeat(19) + "D000000000000 " + side + "{n12} 0001" + " ".repeat(17) + type + " 01 000201";
        }

        static String entry(final String side) {
            return "<Ntry><Amt Ccy=\"CNY\">{yuan}</Amt><CdtDbtInd>" + side + "</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>2026-11-24"
                + "</Dt></BookgDt><NtryDtls><TxDtls><Refs><EndToEndId>{no}</EndToEndId></Refs></TxDtls></NtryDtls></Ntry>";
        }
    }
}
