package io.suanpan.engine.host;

import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.state.TimeSamples;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;

/** Comparison of a node's ledger with the marks of its clients. It counts those that must stop. Thread-safe; allocates. */
public final class BooksCheck {
    private final LedgerProgress progress;
    private final AtomicLongArray counts = new AtomicLongArray(BooksVerdict.values().length);
    private final AtomicReference<BooksMark> newestLost = new AtomicReference<>();

    /** Creates the check of the ledger that publishes a progress. */
    public BooksCheck(final LedgerProgress progress) {
        this.progress = progress;
    }

    /**
     * Compares these books with those that a client has seen, and counts a mismatch.
     *
     * @param newest sequence that no answer of these books has passed; {@link Long#MAX_VALUE} = unknown; 0 = this node's own
     */
    public BooksVerdict check(final BooksMark seen, final long newest) {
        final BooksVerdict verdict = compare(seen, newest);
        if (verdict.stops()) {
            counts.incrementAndGet(verdict.ordinal());
        }
        if (verdict == BooksVerdict.GONE_BACK) {
            newestLost.accumulateAndGet(seen, (one, other) -> one != null && one.timestamp() > other.timestamp() ? one : other);
        }
        return verdict;
    }

    private BooksVerdict compare(final BooksMark seen, final long newest) {
        final long[] now = new long[LedgerProgress.VALUES];
        progress.copyTo(now);
        final long sequence = now[LedgerProgress.SEQUENCE];
        if (progress.lineage().isForeign(seen.identity())) {
            return BooksVerdict.FOREIGN;
        }
        if (seen.sequence() == 0) {
            return BooksVerdict.SAME;
        }
        if (Math.max(sequence, newest) < seen.sequence()) {
            return sequence == 0 && newest == 0 ? BooksVerdict.FOREIGN : BooksVerdict.GONE_BACK;
        }
        if (sequence > 0 && (TimeSamples.contradict(sequence, now[LedgerProgress.TIMESTAMP], seen.sequence(), seen.timestamp())
            || progress.timeSamples().contradicts(seen.sequence(), seen.timestamp()))) {
            return BooksVerdict.GONE_BACK;
        }
        return sequence < seen.sequence() ? BooksVerdict.BEHIND : BooksVerdict.SAME;
    }

    /** Number of comparisons since the start that have stopped a client for a reason. */
    public long count(final BooksVerdict verdict) {
        return counts.get(verdict.ordinal());
    }

    /** Newest command that a client has seen, and that the books do not have; null = no client has named one since the start. */
    public BooksMark newestLost() {
        return newestLost.get();
    }
}
