package io.suanpan.input.bill;

import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.Cells;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * WeChat Pay's bill of funds (资金账单): every movement of the merchant's account. The amount of a payment or refund can be
 * net of its fee; the remark then has both.
 */
final class WeChatFunds {
    static final String TIME = "记账时间";

    private static final int DECIMALS = 2;
    private static final String COUNT = "资金流水总笔数";
    private static final Pattern REMARK = Pattern.compile("(?:结算|退款)总金额 ?(\\d{1,15}\\.\\d\\d) ?元[;；] ?含手续费 ?(\\d{1,15}\\.\\d\\d) ?元");
    private static final Map<String, Boolean> INCOME = Map.of("收入", true, "支出", false);

    private final WeChatLines lines;
    private final int time;
    private final int channelNo;
    private final int type;
    private final int side;
    private final int amount;
    private final int remark;
    private final int merchantNo;
    private final ColumnSum all = new ColumnSum();
    private final ColumnSum received = new ColumnSum();
    private final ColumnSum spent = new ColumnSum();
    private final ColumnSum fees = new ColumnSum();
    private long ignored;

    WeChatFunds(final WeChatLines lines) {
        this.lines = lines;
        time = lines.required(TIME);
        channelNo = lines.required("微信支付业务单号");
        type = lines.required("业务类型");
        side = lines.required("收支类型");
        amount = lines.required("收支金额(元)", "收支金额");
        remark = lines.required("备注");
        merchantNo = lines.required("业务凭证号");
    }

    BillTotals read(final Consumer<BillRow> rows) throws IOException {
        for (Cells cells = lines.next(); cells != null; cells = lines.next()) {
            final boolean income = cells.meaning(side, INCOME);
            final long moved = cells.amount(amount, DECIMALS);
            all.add(cells, amount, 0);
            (income ? received : spent).add(cells, amount, moved);
            if (cells.text(type).equals(income ? "交易" : "退款")) {
                rows.accept(new BillRow(income ? Kind.PAYMENT : Kind.REFUND, Status.SUCCESS, gross(cells, moved, income),
                    cells.requiredNumber(merchantNo), cells.number(channelNo), cells.label(time), cells.line()));
            } else {
                ignored++;
                final String word = cells.label(type);
                final Kind kind = word.contains("手续费") ? Kind.FEE : word.contains("提现") ? Kind.REMITTANCE : Kind.OTHER;
                rows.accept(BillRow.beside(kind, income ? moved : -moved, word, cells.label(channelNo), cells.label(time), cells.line())
                    .naming(cells.label(merchantNo)));
                if (kind == Kind.FEE) {
                    fees.add(cells, amount, income ? -moved : moved);
                }
            }
        }
        final Cells summary = lines.summary(COUNT);
        all.requireCount(summary, lines.required(COUNT));
        received.requireCount(summary, lines.required("收入笔数"));
        received.requireSum(summary, lines.required("收入金额"), DECIMALS);
        spent.requireCount(summary, lines.required("支出笔数"));
        spent.requireSum(summary, lines.required("支出金额"), DECIMALS);
        return new BillTotals(all.count() - ignored, fees.major(DECIMALS), ignored);
    }

    private long gross(final Cells cells, final long moved, final boolean income) {
        final Matcher parts = REMARK.matcher(cells.text(remark));
        if (!parts.find()) {
            return moved;
        }
        final long gross = AmountForm.PLAIN.parse(parts.group(1), DECIMALS);
        final long fee = AmountForm.PLAIN.parse(parts.group(2), DECIMALS);
        if (moved != gross && moved != gross - fee) {
            throw cells.bad(remark, "does not fit the amount " + AmountForm.text(moved, DECIMALS));
        }
        fees.add(cells, amount, income ? gross - moved : moved - gross);
        return gross;
    }
}
