package io.suanpan.backoffice.past;

import io.suanpan.engine.ledger.LedgerContext;
import java.util.Locale;

/** Check that the ledgers of a replay fit into the heap. Without it, the JVM ends during their allocation, and names no remedy. */
public final class ReplayHeap {
    private static final int MIB_SHIFT = 20;
    /** Heap beside the tables without which no tool runs. */
    private static final long LEAST_SPARE_BYTES = 16L << MIB_SHIFT;
    private static final long ADVISED_SPARE_MIB = 256;

    private ReplayHeap() {}

    /**
     * Returns a context whose ledger fits.
     *
     * @throws PastFailedException if it does not
     */
    public static LedgerContext checked(final LedgerContext context) {
        final long needed = context.sizes().bytes();
        final long heap = Runtime.getRuntime().maxMemory();
        if (needed + LEAST_SPARE_BYTES > heap) {
            throw new PastFailedException(String.format(Locale.ROOT,
                "memory: this replay needs %,d MiB for the tables of the ledger, but the heap has %,d MiB. Run it with SUANPAN_HEAP=%dm,"
                    + " on a machine that has so much free memory",
                needed >> MIB_SHIFT, heap >> MIB_SHIFT,
                (needed >> MIB_SHIFT) * 9 / 8 + ADVISED_SPARE_MIB), null);
        }
        return context;
    }
}
