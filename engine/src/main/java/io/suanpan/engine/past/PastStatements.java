package io.suanpan.engine.past;

import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.books.Postings;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.PageResultDecoder;
import io.suanpan.engine.sbe.PageResultEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Adds the rows to pages of statements that have left the ledger's memory. The history has the postings as they were
 * made. The ledger adds their current state and the ids of their accounts, for a few rows at a time. Any thread except
 * the ledger's.
 */
public final class PastStatements {
    /** Rows that the ledger's thread completes at once. */
    private static final int ROWS_A_TASK = 128;
    private static final Comparator<PastChain.Posting> OLDEST_FIRST = Comparator.comparingLong(PastChain.Posting::ordinal);

    private final RecordHistory history;
    private final Consumer<Consumer<Ledger>> onLedger;

    /**
     * Creates the reader.
     *
     * @param history  history of the ledger
     * @param onLedger runs a task on the ledger's thread between two entries, and returns when it is done
     */
    public PastStatements(final RecordHistory history, final Consumer<Consumer<Ledger>> onLedger) {
        this.history = history;
        this.onLedger = onLedger;
    }

    /**
     * Whether any page of a batch needs older rows than the ledger has in memory.
     *
     * @param results results from a ledger with a history
     * @return true = {@link #continued} adds them
     */
    public static boolean areNeeded(final ResultBatch results) {
        for (int i = 0; i < results.count(); i++) {
            if (isNeeded(results, i)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isNeeded(final ResultBatch results, final int index) {
        return results.isPage(index) && (results.page(index).olderDebit() | results.page(index).olderCredit()) != 0;
    }

    /**
     * Copies results, and adds the missing rows to their pages.
     *
     * @param results results of the ledger
     * @return an independent batch; a page has {@code truncatedAt} only if the history lacks rows that can belong to it
     */
    public ResultBatch continued(final ResultBatch results) {
        final UnsafeBuffer[] past = new UnsafeBuffer[results.count()];
        final long[] truncatedAt = new long[results.count()];
        final HistoryGaps gaps = new HistoryGaps(history);
        for (int i = 0; i < past.length; i++) {
            past[i] = isNeeded(results, i) ? past(results.page(i), gaps, truncatedAt, i) : null;
        }
        final ResultBatch copy = results.copy(past);
        for (int i = 0; i < past.length; i++) {
            if (past[i] != null) {
                page(copy, i).truncatedAt(truncatedAt[i]).hasLostRows((short) (truncatedAt[i] != 0 && history.lost() > 0 ? 1 : 0));
            }
        }
        return copy;
    }

    /** Notes in the pages of some results that their old rows cannot be read. A reader must not take these for forgotten. */
    public static void markLost(final ResultBatch results) {
        for (int i = 0; i < results.count(); i++) {
            if (isNeeded(results, i)) {
                page(results, i).hasLostRows((short) 1);
            }
        }
    }

    private static PageResultEncoder page(final ResultBatch results, final int index) {
        return new PageResultEncoder().wrap(results.frames().buffer(),
            results.frames().offset(index) + MessageHeaderEncoder.ENCODED_LENGTH);
    }

    /** A page begins after each posting whose present state is lost. Otherwise it could show a refunded payment as not refunded. */
    private UnsafeBuffer past(final PageResultDecoder page, final HistoryGaps gaps, final long[] truncatedAt, final int index) {
        for (long from = page.fromTimestamp();; from = truncatedAt[index]) {
            final List<long[]> records = postings(page, from, gaps, truncatedAt, index);
            final UnsafeBuffer rows = new UnsafeBuffer(new byte[records.size() * RowMemory.ROW_BYTES]);
            final long lostNs = write(records, page.accountOrdinal(), rows);
            if (lostNs == 0) {
                return rows;
            }
            truncatedAt[index] = Math.max(truncatedAt[index], lostNs + 1);
        }
    }

    private List<long[]> postings(final PageResultDecoder page, final long from, final HistoryGaps gaps, final long[] truncatedAt,
        final int index) {
        final boolean isReversed = (page.flags() & PageFlags.REVERSED) != 0;
        final int most = page.rowLimit() - (isReversed ? page.rowCount() : 0);
        final long to = page.toTimestamp() == 0 ? Long.MAX_VALUE : page.toTimestamp();
        final PastChain debits = new PastChain(history, page.accountOrdinal(), Postings.DEBIT, page.olderDebit(), page.truncatedAt());
        final PastChain credits = new PastChain(history, page.accountOrdinal(), Postings.CREDIT, page.olderCredit(), page.truncatedAt());
        final List<long[]> records = isReversed ? merge(debits.newest(from, to), credits.newest(from, to), OLDEST_FIRST.reversed(), most)
            : merge(debits.oldest(from, to), credits.oldest(from, to), OLDEST_FIRST, most);
        final long wholeSinceNs = Math.max(debits.truncatedAt(gaps), credits.truncatedAt(gaps));
        if (wholeSinceNs > from) {
            truncatedAt[index] = wholeSinceNs;
        }
        return records;
    }

    /** Takes the first postings of two chains. Each can cost a read of the disk, so no chain is read beyond the page. */
    private static List<long[]> merge(final Supplier<PastChain.Posting> debits, final Supplier<PastChain.Posting> credits,
        final Comparator<PastChain.Posting> order, final int most) {
        final List<long[]> records = new ArrayList<>();
        PastChain.Posting debit = debits.get();
        PastChain.Posting credit = credits.get();
        while (records.size() < most && (debit != null || credit != null)) {
            if (credit == null || (debit != null && order.compare(debit, credit) < 0)) {
                records.add(debit.words());
                debit = records.size() < most ? debits.get() : null;
            } else {
                records.add(credit.words());
                credit = records.size() < most ? credits.get() : null;
            }
        }
        return records;
    }

    /** Writes the rows with their present state. Returns 0, or the time of a posting whose state is lost. */
    private long write(final List<long[]> records, final int account, final UnsafeBuffer rows) {
        for (int done = 0; done < records.size(); done += ROWS_A_TASK) {
            final List<long[]> next = records.subList(done, Math.min(records.size(), done + ROWS_A_TASK));
            final UnsafeBuffer target = new UnsafeBuffer(rows, done * RowMemory.ROW_BYTES, next.size() * RowMemory.ROW_BYTES);
            final boolean[] isPresent = new boolean[1];
            while (!isPresent[0]) {
                final long upTo = history.written();
                long lostNs = 0;
                for (final long[] record : next) {
                    lostNs = history.tryRefresh(record) ? lostNs : Math.max(lostNs, record[RecordTable.TIMESTAMP]);
                }
                if (lostNs > 0) {
                    return lostNs;
                }
                onLedger.accept(ledger -> isPresent[0] = ledger.past(next, upTo, account, target));
            }
        }
        return 0;
    }
}
