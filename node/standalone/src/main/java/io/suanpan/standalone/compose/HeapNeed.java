package io.suanpan.standalone.compose;

import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.history.HistoryContext;
import io.suanpan.standalone.config.StandaloneSettings;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.LoggerFactory;

/**
 * Estimate of the heap that the ledger's tables need, made before they are allocated. Without this check, a JVM with
 * too small a heap would end during the allocation, without a message that helps an operator. The estimate is close,
 * not exact; the exact size is known after the allocation.
 */
public final class HeapNeed {
    private static final int FILTER_SHARE = 3;
    private static final double MIB = 1 << 20;
    /** Heap beside the tables without which no node runs. */
    private static final long LEAST_SPARE_BYTES = 48L << 20;
    private static final int MOST_HALVINGS = 5;

    private HeapNeed() {}

    /** Fits a history to its ledger. Its filters only save time, so they take at most a third of the heap that the tables leave. */
    static HistoryContext fit(final HistoryContext history, final LedgerContext ledger, final long heapBytes) {
        final long spare = Math.max(0, heapBytes - bytes(ledger));
        return history.segmentRows(HistoryContext.segmentRowsFor(ledger))
            .filterBytes(Math.min(history.filterBytes(), spare / FILTER_SHARE));
    }

    private static long historyBytes(final LedgerContext ledger) {
        return ledger.remembersAll() ? (long) HistoryContext.segmentRowsFor(ledger) * HistoryContext.ROW_BYTES : 0;
    }

    /** Bytes that the tables will take. */
    static long bytes(final LedgerContext ledger) {
        return ledger.sizes().bytes() + historyBytes(ledger);
    }

    /**
     * Ledger of new standalone books. If the default tables do not fit into a heap, they shrink to half of it. Sizes in the settings stay.
     */
    static LedgerContext ofNewBooks(final StandaloneSettings settings, final long heapBytes) {
        final LedgerContext usual = settings.newLedger(new TreeMap<>());
        if (bytes(usual) + LEAST_SPARE_BYTES <= heapBytes) {
            return usual;
        }
        for (int halvings = 1; halvings <= MOST_HALVINGS; halvings++) {
            final LedgerContext less = settings.newLedger(new TreeMap<>(Map.of("accounts", Integer.toString(usual.accounts() >> halvings),
                "transfers", Integer.toString(usual.transfers() >> halvings), "holds", Integer.toString(usual.holds() >> halvings))));
            if (bytes(less) <= heapBytes / 2) {
                LoggerFactory.getLogger(HeapNeed.class).warn("The default tables do not fit into a heap of {} MiB. These books begin with"
                    + " room for {} accounts, {} open holds and {} transfers in memory; suanpan grow enlarges them",
                    Math.round(heapBytes / MIB), less.accounts(), less.holds(), less.transfers());
                return less;
            }
        }
        return usual;
    }

    /** Refuses tables that cannot fit into a heap. */
    public static void require(final LedgerContext ledger, final long heapBytes) {
        final long needed = bytes(ledger);
        if (needed >= heapBytes) {
            throw new OpeningException(String.format(Locale.ROOT, "memory: the ledger's tables need %,.0f MiB, but the heap has %,.0f MiB."
                + " Increase SUANPAN_HEAP, or reduce ledger.accounts, closings, transfers or holds (%,d, %,d, %,d, %,d)",
                needed / MIB, heapBytes / MIB, ledger.accounts(), ledger.closings(), ledger.transfers(), ledger.holds()), null);
        }
    }
}
