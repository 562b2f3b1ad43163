package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.TableRows;
import java.util.Locale;

/**
 * Sizes of the ledger's tables, and its rules for remembering ids: a concluded {@code LedgerContext}.
 *
 * @param accounts   most accounts that can be opened
 * @param transfers  number of the newest records that the ledger remembers
 * @param holds      most live holds
 * @param groups     most pairs of ledger and code
 * @param closings   closing balances that are kept
 * @param velocities most velocity limits
 * @param retentionS longest time for which an id is remembered, in seconds; 0 = no limit. Applies to the history, if any
 * @param idTime     whether ids contain their time
 * @param remembersAll whether a history has every record that leaves the memory
 */
public record BookSizes(
    int accounts, int transfers, int holds, int groups, int closings, int velocities, long retentionS, IdTime idTime,
    boolean remembersAll) {
    /** Fewest records in memory with a history: more than the ledger can make while a batch waits for the history. */
    public static final int LEAST_WITH_HISTORY = 1 << 18;
    /** Most legs that the commands of one batch can make beyond their first ones. The ring of records has a reserve for so many. */
    public static final int MOST_LEGS = 1 << 14;

    /** Records that a batch can add at most, including those of holds that end meanwhile. */
    private static final int MOST_PER_BATCH = 1 << 16;

    // Heap that a row of each table needs, close, not exact.
    private static final long ACCOUNT_BYTES = 159;
    private static final long TRANSFER_BYTES = 245;
    private static final long HOLD_BYTES = 250;
    private static final long GROUP_BYTES = 9_350;
    private static final long CLOSING_BYTES = 48;
    private static final long VELOCITY_BYTES = 64;
    private static final int MIB_SHIFT = 20;

    /** Rows for records: what the ledger remembers when a batch begins stays until it ends. */
    int recordRows() {
        return transfers + (remembersAll ? MOST_PER_BATCH : 0);
    }

    /** Sizes of the tables. */
    public TableRows rows() {
        return TableRows.of(table -> switch (table) {
            case ACCOUNTS -> accounts;
            case TRANSFERS -> transfers;
            case HOLDS -> holds;
            case GROUPS -> groups;
            case CLOSINGS -> closings;
            case VELOCITIES -> velocities;
        });
    }

    /**
     * Raises sizes. There are always at least as many closings as accounts.
     *
     * @param wanted new sizes; a smaller one than now has no effect
     */
    public BookSizes enlarged(final TableRows wanted) {
        final TableRows rows = rows().max(wanted);
        return new BookSizes(rows.of(LedgerTable.ACCOUNTS), rows.of(LedgerTable.TRANSFERS), rows.of(LedgerTable.HOLDS),
            rows.of(LedgerTable.GROUPS), Math.max(rows.of(LedgerTable.ACCOUNTS), rows.of(LedgerTable.CLOSINGS)),
            rows.of(LedgerTable.VELOCITIES), retentionS, idTime, remembersAll);
    }

    /** Sizes of a ledger that began without a history, after it has got one. */
    public BookSizes withHistory() {
        return remembersAll ? this
            : new BookSizes(accounts, Math.max(transfers, LEAST_WITH_HISTORY), holds, groups, closings, velocities, 0, idTime, true);
    }

    /** Estimate of the heap that the tables need. */
    public long bytes() {
        return accounts * ACCOUNT_BYTES + recordRows() * TRANSFER_BYTES + holds * HOLD_BYTES + groups * GROUP_BYTES
            + closings * CLOSING_BYTES + velocities * VELOCITY_BYTES;
    }

    /** Estimate of the heap that is needed while the tables are copied from smaller ones. */
    public long bytesAfter(final BookSizes before) {
        final long accountCopy = accounts > before.accounts ? before.accounts * ACCOUNT_BYTES : 0;
        final long recordCopy = recordRows() > before.recordRows() || holds > before.holds
            ? before.recordRows() * TRANSFER_BYTES + before.holds * HOLD_BYTES : 0;
        return bytes() + Math.max(accountCopy, recordCopy);
    }

    /**
     * Says whether a heap is too small to enlarge the tables. Without this check the JVM would end during the allocation,
     * without a message that helps an operator. Two fifths of the heap are for young objects and for everything else.
     *
     * @param wanted    new sizes
     * @param heapBytes largest heap
     * @return null = it is large enough
     */
    public String obstacle(final TableRows wanted, final long heapBytes) {
        final BookSizes larger = enlarged(wanted);
        final long needed = larger.bytesAfter(this) / 3 * 5;
        return needed <= heapBytes ? null
            : String.format(Locale.ROOT, "memory: to grow to %s, the tables need a heap of %,d MiB, but it has"
                + " %,d MiB. Start with SUANPAN_HEAP=%dm", larger.rows(), needed >> MIB_SHIFT, heapBytes >> MIB_SHIFT,
                (needed >> MIB_SHIFT) + 1);
    }
}
