package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.confirm.MerchantRows;
import io.suanpan.backoffice.settle.plan.Codes;
import io.suanpan.backoffice.settle.plan.Party;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.OrderSteps;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.ledger.books.PostingRole;
import io.suanpan.text.Html;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Printable statement of one merchant, in English or Chinese. It streams the postings to its file. For one use. */
final class HtmlStatement implements MerchantRows.Reader {
    /** Rows that wait in memory. The statements of a whole chunk are written at once, so none keeps its file open. */
    private static final int ROWS_A_WRITE = 192;
    private static final int SHOWN_DIGITS = 4;
    private static final String CELL = "</td><td>";
    private static final String NO_DATE = "–";
    private static final String STYLE = """
        @page { margin: 18mm; @bottom-right { content: counter(page) " / " counter(pages); font: 8pt sans-serif; } }
        body { font: 10pt/1.45 system-ui, sans-serif; color: #111; background: #fff; max-width: 180mm; margin: auto; }
        @media screen { body { padding: 10mm 4mm; } }
        header { display: flex; justify-content: space-between; gap: 8mm; border-bottom: 2px solid; padding-bottom: 3mm; }
        h1 { font-size: 17pt; margin: 0; } h2 { font-size: 11pt; margin: 7mm 0 1mm; break-after: avoid; }
        address { font-style: normal; white-space: pre-line; text-align: right; } address::first-line { font-weight: 700; }
        dl { display: grid; grid-template-columns: max-content 1fr; gap: 1mm 8mm; } dt, th, p { color: #555; }
        dd { margin: 0; } dd, td { overflow-wrap: anywhere; }
        table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums; } tr { break-inside: avoid; }
        th, td { text-align: left; font-weight: 400; padding: 1mm 3mm 1mm 0; border-bottom: 1px solid #ddd; vertical-align: top; }
        tr > :last-child, tr > :nth-child(n+4) { text-align: right; white-space: nowrap; padding: 1mm 0 1mm 3mm; }
        .orders td:first-child { white-space: nowrap; }
        tbody tr:last-child td { font-weight: 700; border-top: 2px solid; border-bottom: 0; }
        """;

    private final Books books;
    private final SettlementPlan plan;
    private final Run run;
    private final MerchantSettlement settlement;
    private final Html html;
    private final Path file;
    private int rows;
    /** Markup before the rows, until it is written. Apart from it, they often need only one byte for a character. */
    private String head = "";
    private LocalDate lastDate;
    private String lastDateText = NO_DATE;
    /** Order of the row that is being collected; null = it is not needed, or not known. */
    private OrderName order;
    /** Posting of the row that is being collected, and its fee; null = it has none. */
    private StatementRow posting;
    private StatementRow feeLeg;
    private long fee;
    private long amounts;
    private long fees;

    HtmlStatement(final Books books, final SettlementPlan plan, final Run run, final MerchantSettlement settlement, final Path file) {
        this.file = file;
        this.books = books;
        this.plan = plan;
        this.run = run;
        this.settlement = settlement;
        html = new Html(say("en", "zh-CN"), title() + ' ' + run.bookDate() + " · " + settlement.merchant.party().name(), STYLE);
    }

    /** Writes all that stands before the postings from a time on. */
    HtmlStatement begin(final long recentNs) throws IOException {
        head();
        lines();
        if (settlement.merchant.reserveAccount() != 0) {
            reserve();
        }
        if (settlement.proceeds.firstDue != null) {
            olderOrders(settlement.proceeds.firstDue.timestampNs(),
                Math.min(recentNs - 1, settlement.proceeds.lastDue.timestampNs()));
        }
        head = html.take();
        return this;
    }

    @Override
    public void onRow(final StatementRow row, final OrderName of, final long origin) throws IOException {
        if (settlement.proceeds.counts(row)) {
            onPosting(row, of);
        }
        if (rows >= ROWS_A_WRITE) {
            write(html.take());
        }
    }

    void finish() throws IOException {
        if (settlement.proceeds.firstDue != null) {
            endOrder();
            total(say("Total", "合计"), "", "", money(amounts), money(fees), money(amounts + fees));
        }
        write(html.finish());
    }

    private void write(final String markup) throws IOException {
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            out.write(head.getBytes(StandardCharsets.UTF_8));
            out.write(markup.getBytes(StandardCharsets.UTF_8));
        }
        head = "";
        rows = 0;
    }

    private String title() {
        return say("Settlement statement", "商户结算单");
    }

    private void head() {
        final Party party = settlement.merchant.party();
        html.raw("<header>").add("h1", title()).add("address", plan.issuer()).raw("</header><dl>");
        fact(say("Merchant", "商户"), party.name() + " (" + settlement.id() + ')');
        fact(say("Number", "结算单号"), new PayoutNumber(run.bookDate(), settlement.id(), false).toString());
        fact(say("Period", "交易期间"), settlement.proceeds.firstDue == null ? say("no new transactions", "本期无新交易")
            : Stream.of(settlement.proceeds.firstDue, settlement.proceeds.lastDue).map(this::date).distinct()
                .collect(Collectors.joining(say(" to ", " 至 "))));
        fact(say("Payout", "付款金额"), settlement.payout() > 0 ? plan.money(settlement.payout()) : say("none this time", "本期不付款"));
        if (settlement.payout() > 0) {
            final boolean isChanged = settlement.hasNewBankAccount() && settlement.proceeds.lastPayee != PayoutRecord.FORGOTTEN_PAYEE;
            fact(say("Planned payday", "预计付款日"), plan.workingDay(run.begin().bookDate()).toString());
            fact(say("Bank account", "收款账户"),
                settlement.isPaidElsewhere ? say("the one registered at that time", "当时登记的账户")
                    : "•••• " + party.account().substring(Math.max(0, party.account().length() - SHOWN_DIGITS))
                        + (party.bank().isEmpty() ? "" : say(", bank ", "，开户行 ") + party.bank())
                        + (isChanged ? say(" (changed since the last payout)", "（自上次付款后已变更）") : ""));
        }
        html.raw("</dl>");
    }

    private void lines() {
        section(say("Summary", "结算汇总"), "", "", plan.currency());
        for (final Line line : Line.ALL) {
            final long amount = settlement.line(line) - (line == Line.FEES ? settlement.proceeds.returnFees : 0)
                + (line == Line.CARRIED_FORWARD ? settlement.withheld : 0);
            if (line == Line.CARRIED_FORWARD && settlement.withheld > 0) {
                row(say("Withheld: not confirmed by the payment channel, or taken back since", "暂扣：支付渠道未确认或已扣回"),
                    money(-settlement.withheld));
            }
            if (amount != 0) {
                row(label(line, amount > 0), money(amount));
            }
            if (line == Line.PAYOUTS_RETURNED && settlement.proceeds.returnFees != 0) {
                row(say("The bank's fees for returned payouts", "银行退汇手续费"), money(settlement.proceeds.returnFees));
            }
        }
        total(say("Payout", "付款金额"), money(settlement.payout()));
        if (settlement.proceeds.notDue != 0) {
            html.add("p",
                say("Transactions that a later statement will list: ", "未到结算期的交易（列入后续结算单）：") + plan.money(settlement.proceeds.notDue));
        }
    }

    private String label(final Line line, final boolean isCredit) {
        return switch (line) {
            case BROUGHT_FORWARD -> isCredit ? say("Balance brought forward", "上期结余") : say("Your debt brought forward", "上期欠款");
            case PAYMENTS -> isCredit ? say("Payments received", "收款") : say("Payments that have failed", "收款失败扣回");
            case REFUNDS -> isCredit ? say("Refunds that have failed", "退款失败退回") : say("Refunds and payments made", "退款及支出");
            case FEES -> isCredit ? say("Fees given back", "手续费退回") : say("Fees", "手续费");
            case CHARGEBACKS -> isCredit ? say("Chargebacks reversed", "拒付退回") : say("Chargebacks", "拒付");
            case OTHER -> isCredit ? say("Other credits", "其他入账") : say("Other debits", "其他扣款");
            case PAYOUTS_RETURNED -> isCredit ? say("Earlier payouts that did not reach you", "前期付款退回")
                : say("Earlier payouts that the bank has paid after all", "前期退回款项银行已付，予以扣回");
            case HOLDS -> isCredit ? say("Money no longer on hold", "解冻金额") : say("Money put on hold", "冻结金额");
            case RESERVE_RELEASED -> say("Released from your reserve", "保证金释放");
            case RESERVE_KEPT -> say("Kept in your reserve", "保证金留存");
            case CARRIED_FORWARD ->
                isCredit ? say("Your debt, carried forward", "欠款结转下期") : say("Not paid now, carried forward", "暂未支付，结转下期");
        };
    }

    private void reserve() {
        final PastBalances pastBalances = PastBalances.before(books, settlement.merchant.reserveAccount(), run.begunNs());
        final long before = pastBalances == null ? 0 : pastBalances.balance();
        section(say("Reserve", "保证金"), "", "", plan.currency());
        row(say("Before this statement", "结算前余额"), money(before));
        row(say("Kept", "本期留存"), money(settlement.figures.kept()));
        row(say("Released", "本期释放"), money(-settlement.figures.released()));
        total(say("After this statement", "结算后余额"), money(before + settlement.figures.kept() - settlement.figures.released()));
    }

    private void olderOrders(final long fromNs, final long toNs) throws IOException {
        section(say("Orders and other transactions", "交易明细"), "orders", say("Date", "日期"), say("Number", "单号"), say("Type", "类型"),
            say("Amount", "金额"), say("Fees", "手续费"), say("Net", "净额"));
        Statement next = fromNs > toNs ? null : Statement.of(settlement.id()).fromNs(fromNs).toNs(toNs);
        while (next != null) {
            final Statement.Page page = books.read(next);
            final Map<UUID, OrderName> orders = OrderSteps.orders(books,
                page.rows().stream().filter(row -> namesOrder(line(row))).toList());
            for (final StatementRow row : page.rows()) {
                onRow(row, orders.get(row.id()), 0);
            }
            next = page.next();
        }
    }

    private static boolean namesOrder(final Line line) {
        return line == Line.REFUNDS || line == Line.CHARGEBACKS;
    }

    /** A fee stands in the row of the posting that the same command or order number has made. */
    private void onPosting(final StatementRow row, final OrderName of) {
        final StatementRow last = posting != null ? posting : feeLeg;
        final Line line = line(row);
        final boolean isFee = line == Line.FEES;
        if (last != null && ((!isFee && posting != null)
            || (row.sequence() != last.sequence()
                && (row.reference() == null || !row.reference().equals(last.reference()) || !last.kind().equals("transfer")
                    || !row.kind().equals("transfer"))))) {
            endOrder();
        }
        if (isFee) {
            feeLeg = row;
            fee += settlement.proceeds.change(row);
        } else {
            posting = row;
            order = namesOrder(line) ? of : null;
        }
    }

    private void endOrder() {
        final StatementRow row = posting != null ? posting : feeLeg;
        if (row != null) {
            final long amount = posting == null ? 0 : settlement.proceeds.change(posting);
            html.raw("<tr><td>" + date(row) + CELL + Html.escape(number(row)) + CELL + type(row) + CELL + money(amount) + CELL + money(fee)
                + CELL
                + money(amount + fee) + "</td></tr>");
            rows++;
            amounts += amount;
            fees += fee;
        }
        posting = null;
        feeLeg = null;
        order = null;
        fee = 0;
    }

    private String number(final StatementRow row) {
        if (order != null && row.reference() != null
            && (row.step() == OrderEvent.Kind.REFUND || row.step() == OrderEvent.Kind.REFUND_FAILED)) {
            return order.number() + " / " + row.reference();
        }
        final String dispute = OrderSteps.disputeNumber(books, row, order);
        return row.reference() == null ? Id128.of(row.id()).toString()
            : row.reference() + (dispute.isEmpty() ? "" : " / " + dispute);
    }

    private String type(final StatementRow row) {
        final boolean isCredit = settlement.proceeds.change(row) >= 0;
        if (Codes.role(row) == PostingRole.DISPUTE_FEE) {
            return say("Dispute fee", "争议手续费");
        }
        return switch (line(row)) {
            case PAYMENTS, REFUNDS -> switch (step(row)) {
                case REFUND -> isCredit ? say("Refund received", "收到退款") : say("Refund", "退款");
                case REFUND_FAILED -> say("Refund that has failed", "退款失败退回");
                case CANCELLATION -> say("Cancellation", "撤销");
                case CAPTURE_FAILED -> say("Capture that has failed", "请款失败扣回");
                case REVERSAL -> say("Reversal", "冲正");
                default -> isCredit ? say("Payment", "收款") : say("Payment made", "支出");
            };
            case FEES -> isCredit ? say("Fee given back", "手续费退回") : say("Fee", "手续费");
            case CHARGEBACKS -> isCredit ? say("Chargeback reversed", "拒付退回") : say("Chargeback", "拒付");
            default -> say("Other, code ", "其他，代码 ") + row.code();
        };
    }

    /** The posting of a command with an id has the name of the step that would do the same. */
    private static OrderEvent.Kind step(final StatementRow row) {
        return row.step() != null ? row.step() : switch (row.kind()) {
            case "refund" -> OrderEvent.Kind.REFUND;
            case "reverse" -> OrderEvent.Kind.CANCELLATION;
            default -> OrderEvent.Kind.PAYMENT;
        };
    }

    private Line line(final StatementRow row) {
        return plan.codes().line(row, settlement.proceeds.change(row));
    }

    private String date(final StatementRow row) {
        if (!Objects.equals(row.bookDate(), lastDate)) {
            lastDate = row.bookDate();
            lastDateText = Objects.toString(lastDate, NO_DATE);
        }
        return lastDateText;
    }

    private void fact(final String name, final String value) {
        html.add("dt", name).add("dd", value);
    }

    private void section(final String title, final String style, final String... columns) {
        html.add("h2", title)
            .raw("<table class='" + style + "'><thead><tr><th>" + String.join("</th><th>", columns) + "</th></tr></thead><tbody>");
    }

    private void row(final String... cells) {
        html.raw(Stream.of(cells).map(Html::escape).collect(Collectors.joining(CELL, "<tr><td>", "</td></tr>")));
    }

    private void total(final String... cells) {
        row(cells);
        html.raw("</tbody></table>");
    }

    private String money(final long amount) {
        return plan.amount(amount);
    }

    private String say(final String english, final String chinese) {
        return plan.isChinese() ? chinese : english;
    }
}
