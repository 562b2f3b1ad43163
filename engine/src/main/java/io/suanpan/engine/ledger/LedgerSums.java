package io.suanpan.engine.ledger;

import io.suanpan.engine.command.TrialBalanceRecord;
import io.suanpan.engine.ledger.books.GroupTable;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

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

    /** Sums of a ledger as they are now, by ledger and code, for the pairs that had accounts at the close of a book date. */
    public static List<TrialBalanceRecord> ofGroupsOpenOn(final Ledger ledger, final int bookDate) {
        final GroupTable groups = ledger.books.groups;
        final LedgerSums sums = new LedgerSums(ledger);
        return IntStream.range(0, groups.size()).map(groups::sorted).filter(group -> groups.sumsAt(group, bookDate) != GroupTable.NOT_OPEN)
            .mapToObj(group -> new TrialBalanceRecord(groups.ledger(group), groups.code(group), sums.sum(group, 0), sums.sum(group, 1),
                sums.sum(group, 2), sums.sum(group, 3)))
            .toList();
    }

    private BigInteger sum(final int group, final int balance) {
        return sum(group * ROW + 1 + 2 * balance);
    }

    private BigInteger sum(final int at) {
        return new BigInteger(1, ByteBuffer.allocate(2 * Long.BYTES).putLong(rows[at + 1]).putLong(rows[at]).array());
    }
}
