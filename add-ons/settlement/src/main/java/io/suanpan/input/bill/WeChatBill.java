package io.suanpan.input.bill;

import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.Currencies;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.MapSettings;
import io.suanpan.input.file.StatedCharset;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Bills of WeChat Pay: the trade bills ALL, SUCCESS and REFUND, in today's layout and the earlier ones, and the bill of funds.
 * The header says which one a file is.
 *
 * <p>Columns and meaning after WeChat Pay, <i>Trade bill in detail</i> (交易账单详细说明),
 * <a href="https://pay.weixin.qq.com/docs/merchant/products/bill-download/format-trade.html">format-trade</a>, and <i>Apply for the
 * trade bill</i> (申请交易账单), <a href="https://pay.weixin.qq.com/docs/merchant/apis/jsapi-payment/get-trade-bill.html">
 * get-trade-bill</a>.
 */
public final class WeChatBill implements Bill {
    private static final String COUNT = "总交易单数";
    private static final String FEE = "手续费";
    private static final int FEE_DECIMALS = 5;
    private static final String NO_NUMBER = "0";
    /** Totals of the summary in all layouts, and the columns that they add up. */
    private static final Map<String, String> TOTALS = Map.of("应结订单总金额", "应结订单金额", "总交易额", "总金额", "退款总金额", "退款金额",
        "总退款金额", "退款金额", "充值券退款总金额", "充值券退款金额", "总企业红包退款金额", "企业红包退款金额",
        "总代金券或立减优惠退款金额", "代金券或立减优惠退款金额", "手续费总金额", FEE, "订单总金额", "订单金额", "申请退款总金额", "申请退款金额");
    private static final Map<String, Kind> KINDS = Map.of("SUCCESS", Kind.PAYMENT, "REFUND", Kind.REFUND, "REVOKED", Kind.REFUND);
    /** A refund is in one bill only, with the status that it had then. Its money has left when it is PROCESSING. */
    private static final Map<String, Status> REFUND_STATES = Map.of("SUCCESS", Status.SUCCESS, "PROCESSING", Status.SUCCESS,
        "FAIL", Status.FAILED, "CHANGE", Status.FAILED, "", Status.SUCCESS);

    private final String currency;
    private final int decimals;
    private final AmountChoice choice;
    private Shops shops = Shops.UNKNOWN;
    private Charset charset = StandardCharsets.UTF_8;
    private Columns at;

    /**
     * Prepares to read one bill.
     *
     * @param currency ISO 4217 letters that every row must have
     * @param choice   应结订单金额 and 退款金额, or 订单金额 and 申请退款金额
     */
    public WeChatBill(final String currency, final AmountChoice choice) {
        this.currency = currency;
        this.decimals = Math.max(0, AmountForm.decimalsOf(currency));
        this.choice = choice;
    }

    WeChatBill with(final MapSettings map) {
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
        final WeChatLines lines = new WeChatLines(text);
        if (lines.column(WeChatFunds.TIME) >= 0) {
            if (choice == AmountChoice.ORDERED || !currency.equals(AlipayBill.CURRENCY)) {
                throw new BadInputException(text.name() + ": a bill of funds has only settled amounts in CNY; use bill_type=ALL");
            }
            shops.requireColumn(-1, text.name(), "特约商户号");
            return new WeChatFunds(lines).read(row -> rows.accept(row.of(shops.of(null, -1, false), "")));
        }
        at = new Columns(lines, choice == AmountChoice.ORDERED);
        shops.requireColumn(at.shop, text.name(), "特约商户号");
        final List<Summed> summed = TOTALS.values().stream().distinct().filter(name -> lines.column(name) >= 0)
            .map(name -> new Summed(name, lines.column(name), decimalsOf(name), new ColumnSum()))
            .sorted(Comparator.comparingInt(Summed::column)).toList();
        for (Cells cells = lines.next(); cells != null; cells = lines.next()) {
            rows.accept(row(cells).of(shops.of(cells, at.shop, false), cells.number(at.merchantNo)));
            for (final Summed column : summed) {
                column.sum().add(cells, column.column(), cells.signedAmount(column.column(), column.decimals()));
            }
        }
        final Map<String, ColumnSum> sums = summed.stream().collect(Collectors.toMap(Summed::name, Summed::sum));
        requireSummary(lines, sums);
        return new BillTotals(sums.get(FEE).count(), sums.get(FEE).major(FEE_DECIMALS), 0);
    }

    @Override
    public boolean covers(final Kind kind) {
        return !kind.isDispute() && (at == null || (kind == Kind.PAYMENT ? at.refundTime < 0 : at.refunded >= 0));
    }

    private int decimalsOf(final String column) {
        return column.equals(FEE) ? FEE_DECIMALS : decimals;
    }

    private BillRow row(final Cells cells) {
        if (!Currencies.code(cells.text(at.currency)).equals(currency)) {
            throw cells.bad(at.currency, "must be " + currency);
        }
        final Kind kind = cells.meaning(at.state, KINDS);
        if (!covers(kind)) {
            throw cells.bad(at.state, "does not fit the columns of this bill; download the one with bill_type=ALL");
        }
        if (kind == Kind.PAYMENT) {
            return new BillRow(kind, Status.SUCCESS, cells.amount(at.paid, decimals), cells.requiredNumber(at.merchantNo),
                cells.number(at.channelNo), cells.label(at.time), cells.line());
        }
        return new BillRow(kind, cells.meaning(at.refundState, REFUND_STATES), cells.amount(at.refunded, decimals),
            either(cells, at.merchantRefundNo, at.merchantNo), either(cells, at.channelRefundNo, at.channelNo), cells.label(at.time),
            cells.line());
    }

    /** Number of the refund; for a revoked order without one, the number of the order. */
    private static String either(final Cells cells, final int refund, final int order) {
        final String number = cells.number(refund);
        return number.isEmpty() || number.equals(NO_NUMBER) ? cells.requiredNumber(order) : number;
    }

    private void requireSummary(final WeChatLines lines, final Map<String, ColumnSum> sums) throws IOException {
        final Cells summary = lines.summary(COUNT);
        final int count = lines.required(COUNT);
        sums.get(FEE).requireCount(summary, count);
        for (int i = 0; i < lines.names().size(); i++) {
            final String column = TOTALS.get(Cells.fold(lines.names().get(i)));
            if (column != null) {
                sums.getOrDefault(column, new ColumnSum()).requireSum(summary, i, decimalsOf(column));
            } else if (i != count) {
                throw summary.bad(i, "this total is not known, so it cannot be verified");
            }
        }
    }

    private record Summed(String name, int column, int decimals, ColumnSum sum) {}

    /** Indexes of the columns of a trade bill; -1 = its type has none. The earlier layouts have one amount for each row. */
    private static final class Columns {
        private final int refundTime;
        private final int time;
        private final int channelNo;
        private final int merchantNo;
        private final int shop;
        private final int state;
        private final int currency;
        private final int paid;
        private final int refunded;
        private final int channelRefundNo;
        private final int merchantRefundNo;
        private final int refundState;

        Columns(final WeChatLines lines, final boolean ordered) {
            refundTime = lines.column("退款申请时间");
            time = refundTime >= 0 ? refundTime : lines.required("交易时间"); // in a bill of refunds, 交易时间 is that of the payment
            channelNo = lines.required("微信订单号");
            merchantNo = lines.required("商户订单号");
            shop = lines.column("特约商户号", "子商户号");
            state = lines.required("交易状态");
            currency = lines.required("货币种类");
            paid = lines.required(ordered ? "订单金额" : "应结订单金额", "总金额");
            final boolean refunds = lines.column("退款金额", "商户退款单号") >= 0;
            final boolean applied = ordered && lines.column("总金额") < 0;
            refunded = refunds ? lines.required(applied ? "申请退款金额" : "退款金额") : -1;
            channelRefundNo = refunds ? lines.required("微信退款单号") : -1;
            merchantRefundNo = refunds ? lines.required("商户退款单号") : -1;
            refundState = refunds ? lines.required("退款状态") : -1;
            lines.required(FEE);
        }
    }
}
