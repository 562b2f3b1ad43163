package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Transfer;
import io.suanpan.text.JsonBytes;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** Totals of the recent settlements as JSON, from the marks of their runs. For one request. */
public final class SettlementView {
    private final PayoutView.Source books;
    private final JsonBytes json;

    /** Newest marks of one run; null = it has none of that kind. */
    private static final class Marks {
        Transfer end;
        Transfer sums;
        Transfer failed;
        boolean isAnswered;
        boolean isWatched;

        void add(final Step step, final Transfer mark) {
            if (step == Step.TURN && mark.userData32() != 0) {
                end = mark;
            } else if (step == Step.PAID_OUT) {
                isAnswered = true;
            } else if (step == Step.ATTRIBUTE) {
                add(RunAttribute.of(mark.id()), mark);
            }
        }

        private void add(final RunAttribute attribute, final Transfer mark) {
            if (attribute == RunAttribute.SUMS) {
                sums = mark;
            } else if (attribute == RunAttribute.FAILED) {
                failed = mark;
                isWatched = false;
            } else if (attribute == RunAttribute.WATCHED || attribute == RunAttribute.CLOSED) {
                isWatched = attribute == RunAttribute.WATCHED;
            }
        }
    }

    public SettlementView(final PayoutView.Source books, final JsonBytes json) {
        this.books = books;
        this.json = json;
    }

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
        final List<Transfer> marks = books.credits(control, 0, PayoutView.MARKS);
        final SortedMap<LocalDate, Marks> runs = new TreeMap<>();
        for (int i = marks.size() - 1; i >= 0; i--) {
            final Transfer mark = marks.get(i);
            final Step step = Step.of(mark.id());
            if (step != null) {
                runs.computeIfAbsent(Step.date(mark.id()), date -> new Marks()).add(step, mark);
            }
        }
        runs.values().removeIf(run -> run.end == null);
        json.startObject().name("control_account_id").unsigned(control).name("settlements").startArray();
        runs.forEach(this::writeRun);
        json.endArray().endObject();
    }

    private void writeRun(final LocalDate date, final Marks run) {
        json.startObject().name("book_date").text(date.toString()).name("ledger").plain(run.end.ledger());
        amount("total", run.end.userData64());
        if (run.sums != null) {
            amount("payments", run.sums.userData128().getMostSignificantBits());
            amount("refunds", run.sums.userData128().getLeastSignificantBits());
            amount("fees", run.sums.userData64());
        }
        if (run.failed != null) {
            amount("failed", run.failed.userData64());
        }
        json.name("answered").bool(run.isAnswered).name("in_doubt").bool(run.isWatched).endObject();
    }

    private void amount(final String name, final long amount) {
        json.name(name).sum(BigInteger.valueOf(amount));
    }
}
