package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Transfer;
import io.suanpan.text.JsonBytes;
import java.math.BigInteger;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** Totals of the recent settlements as JSON, from the marks of their runs. For one request. */
public record SettlementView(PayoutView.Source books, JsonBytes json) {
    /** Writes all plans of the end-of-day run, or none if the caller may not read the control account of one. */
    public void write(final LongPredicate mayRead) {
        final List<Long> plans = new PublishedPlans(books).plans();
        json.name("plans").startArray();
        if (plans.stream().allMatch(mayRead::test)) {
            plans.forEach(this::writePlan);
        }
        json.endArray();
    }

    private void writePlan(final long control) {
        final Runs runs = new Runs(books, control, PayoutView.MARKS, 0);
        json.startObject().name("control_account_id").unsigned(control).name("settlements").startArray();
        runs.all().stream().filter(run -> run.state() != Run.State.BEGUN).forEach(run -> writeRun(runs, run));
        json.endArray().endObject();
    }

    private void writeRun(final Runs runs, final Run run) {
        json.startObject().name("book_date").text(run.bookDate().toString()).name("ledger").plain(run.begin().ledger());
        amount("total", run.total());
        final Transfer sums = runs.newest(run, RunAttribute.SUMS);
        if (sums != null) {
            amount("payments", sums.userData128().getMostSignificantBits());
            amount("refunds", sums.userData128().getLeastSignificantBits());
            amount("fees", sums.userData64());
        }
        if (runs.attribute(run, RunAttribute.FAILED) >= 0) {
            amount("failed", runs.attribute(run, RunAttribute.FAILED));
        }
        final Transfer watched = runs.newest(run, RunAttribute.WATCHED);
        final boolean isInDoubt = watched != null && Stream.of(RunAttribute.FAILED, RunAttribute.CLOSED).map(end -> runs.newest(run, end))
            .allMatch(end -> end == null || end.timestampNs() < watched.timestampNs());
        json.name("answered").bool(run.paidOutNs() != 0).name("in_doubt").bool(isInDoubt).endObject();
    }

    private void amount(final String name, final long amount) {
        json.name(name).sum(BigInteger.valueOf(amount));
    }
}
