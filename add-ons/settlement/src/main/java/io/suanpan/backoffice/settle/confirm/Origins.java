package io.suanpan.backoffice.settle.confirm;

import io.suanpan.backoffice.settle.plan.Codes;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.engine.ledger.books.PostingRole;
import io.suanpan.engine.past.PostingRow;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Finds the source of a credit. That is its debit account, unless this only passes on what the same command or chain has brought to it: a
 * commission belongs to the channel of its sale. It takes postings in their order, and remembers the newest. One thread.
 */
final class Origins {
    /** The postings so far do not show the source. */
    static final long UNKNOWN = 0;

    /** More than the legs of a command. */
    private static final int KEPT = 256;
    private static final int FIRST_ROWS = 8;

    private final long[] sequences = new long[KEPT];
    private final long[] accounts = new long[KEPT];
    private final long[] amounts = new long[KEPT];
    private final long[] sources = new long[KEPT];
    private long count;

    /** Takes the next row of a bulk read, and returns the source of its credit. */
    long next(final PostingRow row) {
        if (row.posted() == 0) {
            return row.debitAccountId();
        }
        final long source = sourceOf(row.sequence(), row.debitAccountId(), row.unconfirmedChange(row.debitAccountId()) < 0);
        final int at = (int) (count++ % KEPT);
        sequences[at] = row.sequence();
        accounts[at] = row.creditAccountId();
        amounts[at] = row.posted();
        sources[at] = source;
        return source;
    }

    /** Reads the sources of some credits from the statements of their debit accounts. */
    static List<Long> read(final Books books, final List<StatementRow> credits) {
        final List<Long> found = new ArrayList<>();
        for (int first = 0; first < credits.size(); first += MerchantRows.CHUNK) {
            final List<StatementRow> some = credits.subList(first, Math.min(credits.size(), first + MerchantRows.CHUNK));
            final List<List<StatementRow>> pages = books.pages(some.stream().map(credit -> upTo(credit, FIRST_ROWS)).toList()).stream()
                .map(Statement.Page::rows).toList();
            final List<StatementRow> brought = IntStream.range(0, some.size()).mapToObj(i -> brought(books, some.get(i), pages.get(i)))
                .toList();
            final Iterator<Long> earlier = read(books, brought.stream().filter(row -> row != null && !isSale(row)).toList()).iterator();
            for (int i = 0; i < some.size(); i++) {
                final StatementRow row = brought.get(i);
                found.add(row == null || isSale(row) ? Objects.requireNonNullElse(row, some.get(i)).debitAccountId() : earlier.next());
            }
        }
        return found;
    }

    /** Returns true if a credit is known to come from the payer itself. */
    static boolean isSale(final StatementRow credit) {
        return credit.step() != null && Codes.role(credit) == PostingRole.SALE;
    }

    /** The largest credit of the same command counts, or else the newest one if the debit has taken from its chain. */
    private long sourceOf(final long sequence, final long debit, final boolean takesFromChain) {
        int largest = -1;
        for (long i = count - 1; i >= Math.max(0, count - KEPT); i--) {
            final int at = (int) (i % KEPT);
            if (sequences[at] != sequence && (largest >= 0 || !takesFromChain)) {
                return largest < 0 ? debit : sources[largest];
            }
            if (accounts[at] == debit && (largest < 0 || amounts[at] > amounts[largest])) {
                largest = at;
            }
        }
        return UNKNOWN;
    }

    /** The same rule for the debit account's rows up to a credit, newest first. Null = it has passed on nothing. */
    private static StatementRow brought(final Books books, final StatementRow credit, final List<StatementRow> rows) {
        final boolean takesFromChain = !rows.isEmpty() && rows.getFirst().unconfirmedChange() < 0;
        StatementRow largest = null;
        for (final StatementRow row : rows) {
            if (row.sequence() != credit.sequence() && (largest != null || !takesFromChain)) {
                return largest;
            }
            if (row.creditAccountId() == credit.debitAccountId() && PastBalances.isPosting(row)
                && row.amount() > (largest == null ? 0 : largest.amount())) {
                largest = row;
            }
        }
        final List<StatementRow> more = rows.size() == FIRST_ROWS ? books.read(upTo(credit, Books.ROWS)).rows() : rows;
        return more.size() > rows.size() ? brought(books, credit, more) : largest;
    }

    private static Statement upTo(final StatementRow credit, final int rows) {
        return Statement.of(credit.debitAccountId()).newestFirst().toNs(credit.timestampNs()).limit(rows);
    }
}
