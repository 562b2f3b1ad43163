package io.suanpan.backoffice.night;

import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.client.Account;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Consumer;

/** Statement of one account by book dates, from a running node. Its cost depends on these dates, not on the age of the books. */
record AccountRows(Books books, long account) {
    /** Passes on the rows of the dates from {@code first} to {@code last}, oldest first. */
    void read(final LocalDate first, final LocalDate last, final Receiver<StatementRow> listener) throws IOException {
        read(beginNs(first), first, last, rows -> {
        }, listener);
    }

    private void read(final long beginNs, final LocalDate first, final LocalDate last, final Consumer<List<StatementRow>> beforePage,
        final Receiver<StatementRow> listener) throws IOException {
        for (Statement next = Statement.of(account).fromNs(beginNs); next != null;) {
            final Statement.Page page = page(next);
            if (page.truncatedAtNs() != 0 && !books.hasRested(account, first, page.truncatedAtNs())) {
                throw new IOException("the node has forgotten postings of account " + account + " that can be of " + first
                    + ". It needs a history that reaches back to this date");
            }
            beforePage.accept(page.rows().stream().takeWhile(row -> !row.bookDate().isAfter(last)).toList());
            for (final StatementRow row : page.rows()) {
                if (row.bookDate().isAfter(last)) {
                    return;
                }
                listener.take(row);
            }
            next = page.next();
        }
    }

    /** The same for one date, with each page before its rows. The progress estimates their number from their times. */
    void read(final LocalDate date, final ReconcileProgress progress, final Consumer<List<StatementRow>> beforePage,
        final Receiver<StatementRow> listener)
        throws IOException {
        final long endNs = beginNs(date.plusDays(1));
        final long[] rows = new long[1];
        final long[] firstNs = {Long.MAX_VALUE};
        read(beginNs(date), date, date, beforePage, row -> {
            firstNs[0] = Math.min(firstNs[0], row.timestampNs());
            final double share = (row.timestampNs() + 1 - firstNs[0]) / (double) (endNs - firstNs[0]);
            rows[0]++;
            progress.onProgress("reading the channel's statement", rows[0], rows[0], (long) (rows[0] / share));
            listener.take(row);
        });
    }

    /** Balances at the beginning of a date; null = the node has forgotten them. */
    PastBalances before(final LocalDate date) {
        final Account earlier = books.accounts(account).get(0);
        final StatementRow first = first(Statement.of(account).fromNs(beginNs(date)));
        return PastBalances.of(earlier, page(PastBalances.request(account, first == null ? Long.MAX_VALUE : first.timestampNs())));
    }

    /** Time after the last known row of an earlier date, by bisection. */
    private long beginNs(final LocalDate date) {
        final StatementRow newest = first(Statement.of(account).newestFirst());
        long low = 0;
        for (long high = newest == null ? 0 : newest.timestampNs() + 1; low < high;) {
            final long middle = low + (high - low) / 2;
            final StatementRow before = middle == 0 ? null : first(Statement.of(account).newestFirst().toNs(middle));
            if (before != null && !isBefore(before, date)) {
                high = before.timestampNs();
                continue;
            }
            final StatementRow after = first(Statement.of(account).fromNs(middle + 1));
            if (after == null || !isBefore(after, date)) {
                return before == null ? low : before.timestampNs() + 1;
            }
            low = after.timestampNs() + 1;
        }
        return low;
    }

    private static boolean isBefore(final StatementRow row, final LocalDate date) {
        return row.bookDate() == null || row.bookDate().isBefore(date);
    }

    /** Null = the statement is empty. */
    StatementRow first(final Statement statement) {
        final List<StatementRow> rows = page(statement.limit(1)).rows();
        return rows.isEmpty() ? null : rows.get(0);
    }

    private Statement.Page page(final Statement statement) {
        final Statement.Page page = books.read(statement);
        if (page == null) {
            throw new BadInputException("account " + account + ": does not exist");
        }
        return page;
    }
}
