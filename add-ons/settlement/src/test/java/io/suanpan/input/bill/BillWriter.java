package io.suanpan.input.bill;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes bills byte by byte as the channels do: back-ticks and a byte order mark, GBK in a ZIP file, totals that agree
 * with the rows.
 */
public final class BillWriter {
    static final Charset GBK = Charset.forName("GBK");
    static final String WECHAT_ORDER = "交易时间,公众账号ID,商户号,特约商户号,设备号,微信订单号,商户订单号,用户标识,交易类型,交易状态,付款银行,货币种类,";
    static final String WECHAT_HEADER = WECHAT_ORDER + "应结订单金额,代金券金额,微信退款单号,商户退款单号,退款金额,充值券退款金额,退款类型,退款状态,"
        + "商品名称,商户数据包,手续费,费率,订单金额,申请退款金额,费率备注";
    static final String WECHAT_SUMMARY = "总交易单数,应结订单总金额,退款总金额,充值券退款总金额,手续费总金额,订单总金额,申请退款总金额";
    static final String ALIPAY_HEADER = "支付宝交易号,商户订单号,业务类型,商品名称,创建时间,完成时间,门店编号,门店名称,操作员,终端号,对方账户,"
        + "订单金额（元）,商家实收（元）,支付宝红包（元）,集分宝（元）,支付宝优惠（元）,商家优惠（元）,券核销金额（元）,券名称,商家红包消费金额（元）,"
        + "卡消费金额（元）,退款批次号/请求号,服务费（元）,分润（元）,备注";

    private static final String NEXT_DAY = "2026-11-25";

    private final List<String> rows = new ArrayList<>();
    private BigDecimal paid = BigDecimal.ZERO;
    private BigDecimal refunded = BigDecimal.ZERO;
    private BigDecimal fees = BigDecimal.ZERO;
    private int payments;
    private int refunds;

    private BillWriter() {}

    public static BillWriter bill() {
        return new BillWriter();
    }

    /** A payment of WeChat Pay's. */
    public BillWriter wechatPayment(final String number, final String yuan, final String fee) {
        paid = paid.add(new BigDecimal(yuan));
        fees = fees.add(new BigDecimal(fee));
        payments++;
        return row("`2026-11-24 10:00:00,`wx0123456789abcdef,`1900000001,`0,`,`42000000" + number + ",`" + number
            + ",`openid,`JSAPI,`SUCCESS,`OTHERS,`CNY,`" + yuan + ",`0.00,`0,`0,`0.00,`0.00,`,`,`苹果, 5\" 的,`{\"a\":1,\"b\":2},`" + fee
            + ",`0.60%,`" + yuan + ",`0.00,`");
    }

    /** A refund of WeChat Pay's. */
    public BillWriter wechatRefund(final String number, final String refundNo, final String yuan, final String state) {
        return wechatBack("REFUND", number, refundNo, yuan, state);
    }

    public BillWriter wechatBack(
        final String tradeState, final String number, final String refundNo, final String yuan, final String state) {
        refunded = refunded.add(new BigDecimal(yuan));
        refunds++;
        return row("`2026-11-24 11:00:00,`wx0123456789abcdef,`1900000001,`0,`,`42000000" + number + ",`" + number
            + ",`openid,`JSAPI,`" + tradeState + ",`OTHERS,`CNY,`0.00,`0.00,`" + (refundNo.equals("0") ? "0" : "5030000" + refundNo)
            + ",`" + refundNo + ",`" + yuan + ",`0.00,`ORIGINAL,`" + state + ",`苹果,`,`0.00000,`0.60%,`0.00,`" + yuan + ",`");
    }

    /** A payment of Alipay's. */
    public BillWriter alipayPayment(final String number, final String yuan, final String fee) {
        paid = paid.add(new BigDecimal(yuan));
        payments++;
        return row("20261124220014" + number + "\t," + number + "\t,交易\t,苹果,2026-11-24 10:00:00,2026-11-24 10:00:05,\t,\t,\t,\t,"
            + "*三(138****00)," + yuan + "," + yuan + ",0.00,0.00,0.00,0.00,0.00,,0.00\t,0.00,\t," + fee + ",0.00,");
    }

    /** A refund of Alipay's; the amount is negative. */
    public BillWriter alipayRefund(final String number, final String refundNo, final String yuan) {
        refunded = refunded.add(new BigDecimal(yuan));
        refunds++;
        return row("20261124220014" + number + "\t," + number + "\t,退款\t,苹果,2026-11-24 10:00:00,2026-11-24 11:00:05,\t,\t,\t,\t,"
            + "*三(138****00)," + yuan + "," + yuan + ",0.00,0.00,0.00,0.00,0.00,,0.00\t,0.00," + refundNo + "\t,0.00,0.00,");
    }

    /** Any line. */
    public BillWriter row(final String line) {
        rows.add(line);
        return this;
    }

    public String wechat() {
        return "\uFEFF" + WECHAT_HEADER + "\r\n" + rows.stream().map(row -> row + "\r\n").reduce("", String::concat)
            + WECHAT_SUMMARY + "\r\n`" + (payments + refunds) + ",`" + paid + ",`" + refunded + ",`0.00,`"
            + fees + ",`" + paid + ",`" + refunded + "\r\n";
    }

    public String alipay() {
        return "#支付宝业务明细查询\r\n#账号：[20880000000000000156]\r\n#起始日期：[2026年11月24日 00:00:00]   终止日期：[2026年11月25日 00:00:00]\r\n"
            + "#-----------------------------------------业务明细列表----------------------------------------\r\n"
            + ALIPAY_HEADER + "\r\n" + rows.stream().map(row -> row + "\r\n").reduce("", String::concat)
            + "#-----------------------------------------业务明细列表结束------------------------------------\r\n"
            + "#交易合计：" + payments + "笔，商家实收共" + paid + "元，商家优惠共0.00元\r\n"
            + "#退款合计：" + refunds + "笔，商家实收退款共" + refunded + "元，商家优惠退款共0.00元\r\n"
            + "#导出时间：[" + NEXT_DAY + " 05:46:49]\r\n";
    }

    public static Path write(final Path file, final String text) throws IOException {
        return Files.write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static Path gzip(final Path file, final String text) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    /** As Alipay packs it: names in GBK, an overview beside the details. */
    public static Path zip(final Path file, final String text, final String... names) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file), GBK)) {
            for (final String name : names) {
                out.putNextEntry(new ZipEntry(name));
                out.write(text.getBytes(GBK));
                out.closeEntry();
            }
        }
        return file;
    }
}
