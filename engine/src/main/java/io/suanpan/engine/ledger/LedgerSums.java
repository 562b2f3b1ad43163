package io.suanpan.engine.ledger;

import io.suanpan.engine.ledger.books.GroupTable;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/** Sums of the balances in each ledger, at one sequence. The ledger's thread only copies; another thread adds. Immutable. */
public final class LedgerSums {
    private static final int BALANCES = 4;
    /** The ledger of a group, then its sums of two words each, the low one first. */
    private static final int ROW = 1 + 2 * BALANCES;

    private final long[] rows;

    /** Copies the sums of all groups. On the ledger's thread, between two entries. */
    public LedgerSums(final Ledger ledger) {
        final GroupTable groups = ledger.books.groups;
        rows = new long[groups.size() * ROW];
        for (int group = 0; group < groups.size(); group++) {
            rows[group * ROW] = Integer.toUnsignedLong(groups.ledger(group));
            System.arraycopy(groups.words, groups.sums(group), rows, group * ROW + 1, ROW - 1);
        }
    }

    /** For each ledger: pending debits, posted debits, pending credits, posted credits. */
    public SortedMap<Long, BigInteger[]> byLedger() {
        final SortedMap<Long, BigInteger[]> ledgers = new TreeMap<>();
        for (int at = 0; at < rows.length; at += ROW) {
            final int first = at + 1;
            final BigInteger[] sums = ledgers.computeIfAbsent(rows[at], ledger -> new BigInteger[BALANCES]);
            Arrays.setAll(sums, i -> sum(first + 2 * i).add(sums[i] == null ? BigInteger.ZERO : sums[i]));
        }
        return ledgers;
    }

    private BigInteger sum(final int at) {
        return new BigInteger(1, ByteBuffer.allocate(2 * Long.BYTES).putLong(rows[at + 1]).putLong(rows[at]).array());
    }
}
