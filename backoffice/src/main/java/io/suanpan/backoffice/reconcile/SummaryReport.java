package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.text.JsonBytes;
import java.io.PrintWriter;
import java.util.Locale;

/** Prints a summary, for people and as JSON. */
public record SummaryReport(ReconcileSettings context, Summary summary) {
    /** Prints a summary for people. */
    public void print(final PrintWriter out) {
        out.printf(Locale.ROOT, "book date %s%s, account %d, ledger %d, minor units: %s%n%n", date(),
            summary.isComplete() ? "" : " (still open)", context.account(), context.ledger(),
            summary.isEqual() ? "all equal" : "DIFFERENCES");
        out.printf(Locale.ROOT, "%-15s %10s %18s %18s %10s %18s %18s%n", "", "payments", "ours", "theirs", "refunds", "ours", "theirs");
        for (final MatchOutcome outcome : MatchOutcome.values()) {
            final Summary.Tally payments = summary.tally(outcome, Kind.PAYMENT);
            final Summary.Tally refunds = summary.tally(outcome, Kind.REFUND);
            out.printf(Locale.ROOT, "%-15s %,10d %,18d %,18d %,10d %,18d %,18d%n", outcome.text().replace('_', ' '), payments.count(),
                payments.ours(), payments.theirs(), refunds.count(), refunds.ours(), refunds.theirs());
        }
        out.printf(Locale.ROOT, "%nrows: %,d ours, %,d in the bill; %,d with a key that appears more than once%n", summary.ourRows(),
            summary.bill().rows(), summary.duplicates());
        out.printf(Locale.ROOT, "not compared: %,d lines that are never in a bill, %,d holds that moved no money%n", summary.notCompared(),
            summary.unsettled());
        if (summary.bill().ignored() > 0) {
            out.printf(Locale.ROOT, "not compared: %,d rows of the bill that are neither payment nor refund%n", summary.bill().ignored());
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
            json.endObject();
        }
        return json.endObject().endObject().toString();
    }

    private static void write(final JsonBytes json, final Summary.Tally tally) {
        json.startObject().name("count").plain(tally.count()).name("ours").sum(tally.ours()).name("theirs").sum(tally.theirs()).endObject();
    }

    private String date() {
        return context.bookDate() == null ? "none" : context.bookDate().toString();
    }
}
