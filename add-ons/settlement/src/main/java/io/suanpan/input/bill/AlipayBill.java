package io.suanpan.input.bill;

import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.MapSettings;
import io.suanpan.input.file.StatedCharset;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Bills of Alipay: the business detail bill (业务明细) and the account bill (账务明细). Each is CSV in GBK, usually in a ZIP archive
 * with an overview that is ignored. Money that leaves is negative; amounts are in yuan.
 *
 * <p>After Alipay, <i>Query for the address of the bill</i> (查询对账单下载地址),
 * <a href="https://opendocs.alipay.com/open/02e7go">alipay.data.dataservice.bill.downloadurl.query</a> with {@code bill_type=trade} or
 * {@code signcustomer}, and the bills themselves, which name their columns.
 */
public final class AlipayBill implements Bill {
    /** ISO 4217 currency of every bill. */
    public static final String CURRENCY = "CNY";

    private static final int DECIMALS = AlipayLines.DECIMALS;
    private static final String CHANNEL_NO = "支付宝交易号";
    private static final String MERCHANT_NO = "商户订单号";
    private static final String SHOP = "门店编号";
    private static final String TYPE = "业务类型";
    private static final String TIME = "完成时间";
    private static final String ORDERED = "订单金额（元）";
    private static final String SETTLED = "商家实收（元）";
    private static final String DISCOUNT = "商家优惠（元）";
    private static final String REFUND_NO = "退款批次号/请求号";
    private static final String FEE = "服务费（元）";
    private static final Map<String, Kind> KINDS = Map.of("交易", Kind.PAYMENT, "退款", Kind.REFUND);

    private static final String BUSINESS_NO = "业务流水号";
    private static final String MOVED_AT = "发生时间";
    private static final String RECEIVED = "收入金额（+元）";
    private static final String SPENT = "支出金额（-元）";
    private static final Set<String> PAYMENTS = Set.of("在线支付", "交易付款");
    private static final Set<String> FEES = Set.of("收费", "退费", "服务费");

    private final AmountChoice choice;
    private final Map<String, Integer> at = new HashMap<>();
    private final ColumnSum fees = new ColumnSum();
    private Shops shops = Shops.UNKNOWN;
    private Charset charset = InputFile.CHINESE;
    private AlipayLines lines;
    private int shop;

    /** Creates a reader that compares one of the two amounts: 商家实收 or 订单金额. */
    public AlipayBill(final AmountChoice choice) {
        this.choice = choice;
    }

    AlipayBill with(final MapSettings map) {
        map.allow("", List.of("scope", "scopes", "charset"));
        shops = Shops.of(map);
        charset = map.has("charset") ? map.charset("charset") : charset;
        return this;
    }

    @Override
    public InputFile open(final Path file) throws IOException {
        return InputFile.open(file, StatedCharset.ofMap(charset), "");
    }

    @Override
    public BillTotals read(final InputFile text, final Consumer<BillRow> rows) throws IOException {
        final String start = text.peek();
        if (start.contains("汇总查询") && !start.contains("明细列表")) {
            throw new BadInputException(text.name() + ": is an overview (汇总); use the file with the details (业务明细)");
        }
        return start.contains(CHANNEL_NO + ',') || !start.contains("账务流水号") ? readBusiness(text, rows) : readAccount(text, rows);
    }

    @Override
    public BillDays days() {
        return lines.days();
    }

    private void begin(final InputFile text, final String end, final String... columns) throws IOException {
        lines = new AlipayLines(text, List.of(columns), end);
        Stream.of(columns).forEach(name -> at.put(name, lines.column(name)));
        shop = lines.column(SHOP);
        shops.requireColumn(shop, text.name(), SHOP);
    }

    private BillTotals readBusiness(final InputFile text, final Consumer<BillRow> rows) throws IOException {
        begin(text, "业务明细列表结束", CHANNEL_NO, MERCHANT_NO, TYPE, TIME, ORDERED, SETTLED, DISCOUNT, REFUND_NO, FEE);
        final ColumnSum[] payments = {new ColumnSum(), new ColumnSum()};
        final ColumnSum[] refunds = {new ColumnSum(), new ColumnSum()};
        lines.total("交易合计", payments);
        lines.total("退款合计", refunds);
        for (Cells cells = lines.next(); cells != null; cells = lines.next()) {
            final Kind kind = cells.meaning(at.get(TYPE), KINDS);
            final ColumnSum[] sums = kind == Kind.PAYMENT ? payments : refunds;
            final long settled = unsigned(cells, kind, SETTLED);
            sums[0].add(cells, at.get(SETTLED), settled);
            sums[1].add(cells, at.get(DISCOUNT), signed(cells, DISCOUNT));
            fees.add(cells, at.get(FEE), -cells.signedAmount(at.get(FEE), DECIMALS));
            final String channelNo = cells.requiredNumber(at.get(CHANNEL_NO));
            final String refundNo = kind == Kind.PAYMENT ? "" : cells.number(at.get(REFUND_NO));
            rows.accept(new BillRow(kind, Status.SUCCESS, choice == AmountChoice.SETTLED ? settled : unsigned(cells, kind, ORDERED),
                refundNo.isEmpty() ? cells.requiredNumber(at.get(MERCHANT_NO)) : refundNo, refundNo.isEmpty() ? channelNo : refundNo,
                cells.label(at.get(TIME)), cells.line()).of(shops.of(cells, shop, false), cells.number(at.get(MERCHANT_NO))));
        }
        lines.requireTotals();
        return new BillTotals(payments[0].count() + refunds[0].count(), fees.major(DECIMALS), 0);
    }

    /** Refunds are negative or 0, payments are not negative. */
    private long unsigned(final Cells cells, final Kind kind, final String name) {
        if (kind == Kind.PAYMENT) {
            return cells.amount(at.get(name), DECIMALS);
        }
        final long amount = cells.signedAmount(at.get(name), DECIMALS);
        if (amount > 0) {
            throw cells.bad(at.get(name), "must not be positive in a refund");
        }
        return -amount;
    }

    private long signed(final Cells cells, final String name) {
        return cells.text(at.get(name)).isEmpty() ? 0 : cells.signedAmount(at.get(name), DECIMALS);
    }

    private BillTotals readAccount(final InputFile text, final Consumer<BillRow> rows) throws IOException {
        if (choice == AmountChoice.ORDERED) {
            throw new BadInputException(text.name() + ": an account bill has only settled amounts; use the one with bill_type=trade");
        }
        begin(text, "账务明细列表结束", BUSINESS_NO, MERCHANT_NO, TYPE, MOVED_AT, RECEIVED, SPENT);
        final ColumnSum received = new ColumnSum();
        final ColumnSum spent = new ColumnSum();
        lines.total("收入合计", received);
        lines.total("支出合计", spent);
        long compared = 0;
        long ignored = 0;
        for (Cells cells = lines.next(); cells != null; cells = lines.next()) {
            final long in = signed(cells, RECEIVED);
            final long out = Math.abs(signed(cells, SPENT));
            if (in < 0 || (in > 0 && out > 0)) {
                throw cells.bad(at.get(RECEIVED), "must not be negative, and must be 0 beside " + SPENT);
            }
            if (in != out) {
                (in > 0 ? received : spent).add(cells, at.get(in > 0 ? RECEIVED : SPENT), in + out);
            }
            final String type = cells.text(at.get(TYPE));
            if (in > 0 ? PAYMENTS.contains(type) : type.contains("交易退款")) {
                compared++;
                rows.accept(new BillRow(in > 0 ? Kind.PAYMENT : Kind.REFUND, Status.SUCCESS, in + out,
                    cells.requiredNumber(at.get(MERCHANT_NO)), cells.number(at.get(BUSINESS_NO)), cells.label(at.get(MOVED_AT)),
                    cells.line()).of(shops.of(cells, shop, false), ""));
            } else {
                ignored++;
                rows.accept(BillRow.beside(FEES.contains(type) ? Kind.FEE : type.contains("提现") ? Kind.REMITTANCE : Kind.OTHER, in - out,
                    cells.label(at.get(TYPE)), cells.label(at.get(BUSINESS_NO)), cells.label(at.get(MOVED_AT)), cells.line())
                    .naming(cells.label(at.get(MERCHANT_NO))));
                fees.add(cells, at.get(SPENT), FEES.contains(type) ? out - in : 0);
            }
        }
        return new BillTotals(compared, fees.major(DECIMALS), ignored);
    }
}
