package io.suanpan.backoffice.reconcile;

import io.suanpan.input.bill.Kind;
import io.suanpan.text.JsonBytes;
import java.io.PrintWriter;
import java.util.Locale;

/** Prints a summary, for people and as JSON. */
public record SummaryReport(ReconcileSettings context, Summary summary) {
    /** Prints a summary for people. */
    public void print(final PrintWriter out) {
        out.printf(Locale.ROOT, "book date %s%s, account %d, ledger %d, minor units: %s%n%n", date(),
            summary.isComplete() ? "" : " (still open)", context.account(), context.ledger(),
            summary.isEqual() ? "all equal" : "BREAKS");
        print(out, "payments", Kind.PAYMENT, "refunds", Kind.REFUND);
        if (summary.tallies().keySet().stream().anyMatch(group -> group.kind().isDispute())) {
            out.println();
            print(out, "disputes", Kind.CHARGEBACK, "reversed", Kind.CHARGEBACK_REVERSAL);
        }
        out.printf(Locale.ROOT, "%nrows: %,d ours, %,d in the bill; %,d with a key that appears more than once%n", summary.ourRows(),
            summary.bill().rows(), summary.duplicates());
        out.printf(Locale.ROOT, "not compared: %,d lines that are never in a bill, %,d holds that moved no money%n", summary.notCompared(),
            summary.unsettled());
        if (summary.bill().ignored() > 0) {
            final BillSums sums = summary.sums();
            out.printf(Locale.ROOT, "not compared: %,d rows of the bill that belong to no order: %,d fees, %,d remittances of %,d, "
                + "%,d others of %,d, %,d that the map leaves out%n", summary.bill().ignored(), sums.rows(Kind.FEE),
                sums.rows(Kind.REMITTANCE),
                sums.theirs(Kind.REMITTANCE), sums.rows(Kind.OTHER), sums.theirs(Kind.OTHER), sums.leftOut(summary.bill()));
        }
        if (summary.bill().fees() != null) {
            out.printf(Locale.ROOT, "fees of the bill: %s, in major units%n", summary.bill().fees().toPlainString());
        }
        out.flush();
    }

    /** The summary as a JSON object without a line break. */
    public String json() {
        final JsonBytes json = new JsonBytes(2_048);
        json.startObject()
            .name("book_date").text(context.bookDate() == null ? null : context.bookDate().toString())
            .name("complete").bool(summary.isComplete())
            .name("account_id").plain(context.account())
            .name("ledger").plain(context.ledger())
            .name("equal").bool(summary.isEqual())
            .name("our_rows").plain(summary.ourRows())
            .name("their_rows").plain(summary.bill().rows())
            .name("duplicates").plain(summary.duplicates())
            .name("not_compared").plain(summary.notCompared())
            .name("their_not_compared").plain(summary.bill().ignored())
            .name("unsettled").plain(summary.unsettled())
            .name("their_fees").text(summary.bill().fees() == null ? null : summary.bill().fees().toPlainString())
            .name("outcomes").startObject();
        for (final MatchOutcome outcome : MatchOutcome.values()) {
            json.name(outcome.text()).startObject();
            write(json.name("payments"), summary.tally(outcome, Kind.PAYMENT));
            write(json.name("refunds"), summary.tally(outcome, Kind.REFUND));
            write(json.name("chargebacks"), summary.tally(outcome, Kind.CHARGEBACK));
            write(json.name("chargeback_reversals"), summary.tally(outcome, Kind.CHARGEBACK_REVERSAL));
            json.endObject();
        }
        json.endObject().name("bill").startObject();
        for (final Kind kind : Kind.values()) { // as text, because a sum can be negative, and can have more than 64 bits
            json.name(kind.text()).startObject().name("rows").plain(summary.sums().rows(kind)).name("sum")
                .text(summary.sums().theirs(kind).toString()).endObject();
        }
        json.name("left_out").plain(summary.sums().leftOut(summary.bill())).name("net").text(summary.sums().net().toString());
        return json.endObject().endObject().toString();
    }

    private void print(final PrintWriter out, final String leftTitle, final Kind leftKind, final String rightTitle, final Kind rightKind) {
        out.printf(Locale.ROOT, "%-15s %10s %18s %18s %10s %18s %18s%n", "", leftTitle, "ours", "theirs", rightTitle, "ours", "theirs");
        for (final MatchOutcome outcome : MatchOutcome.values()) {
            final Summary.Tally left = summary.tally(outcome, leftKind);
            final Summary.Tally right = summary.tally(outcome, rightKind);
            out.printf(Locale.ROOT, "%-15s %,10d %,18d %,18d %,10d %,18d %,18d%n", outcome.text().replace('_', ' '), left.count(),
                left.ours(),
                left.theirs(), right.count(), right.ours(), right.theirs());
        }
    }

    private static void write(final JsonBytes json, final Summary.Tally tally) {
        json.startObject().name("count").plain(tally.count()).name("ours").sum(tally.ours()).name("theirs").sum(tally.theirs()).endObject();
    }

    private String date() {
        return context.bookDate() == null ? "none" : context.bookDate().toString();
    }
}
