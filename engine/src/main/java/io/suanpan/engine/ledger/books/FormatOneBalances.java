package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.TransferFlags;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Balances after each record of a snapshot of format 1, which does not have them. They follow backwards from the accounts. Posted
 * balances are exact. Pending ones lack what a hold freed at its expiry or its last capture, if that hold is older than all records.
 */
final class FormatOneBalances {
    private static final int SIDE = RecordTable.BALANCES / 2;
    private static final int DEBITS = 0;
    private static final int CREDITS = 2;

    private final AccountTable accounts;
    private final RecordTable records;
    private final Map<Id128, Hold> holds = new HashMap<>();
    private final Queue<Hold> expired = new PriorityQueue<>(Comparator.comparingLong((Hold hold) -> hold.expiryNs).reversed());
    /** Four balances of each account, as they were at the record that is next. */
    private final long[] balances;

    private static final class Hold {
        private int at;
        private long expiryNs;
        private long remaining;
    }

    FormatOneBalances(final AccountTable accounts, final RecordTable records) {
        this.accounts = accounts;
        this.records = records;
        this.balances = new long[(accounts.size() + 1) * SIDE];
    }

    void calculate() {
        final long[] pending = new long[records.size()];
        for (int younger = records.size() - 1; younger >= 0; younger--) {
            final int at = records.at(records.rowOf(records.inserted() - younger));
            pending[younger] = records.debitOrdinal(at) == 0 ? 0 : pendingChange(at);
        }
        for (int ordinal = 1; ordinal <= accounts.size(); ordinal++) {
            System.arraycopy(accounts.rows, AccountTable.rowOf(ordinal) + AccountTable.DEBITS_PENDING, balances, ordinal * SIDE, SIDE);
        }
        for (int younger = 0; younger < records.size(); younger++) {
            final int record = records.rowOf(records.inserted() - younger);
            final int at = records.at(record);
            while (!expired.isEmpty() && expired.peek().expiryNs > records.words[at + RecordTable.TIMESTAMP]) {
                final Hold hold = expired.remove();
                undo(hold.at, -hold.remaining, 0);
            }
            if (records.debitOrdinal(at) != 0) {
                for (int i = 0; i < SIDE; i++) {
                    records.balances[records.balancesAt(record) + i] = Math.max(0, balances[records.debitOrdinal(at) * SIDE + i]);
                    records.balances[records.balancesAt(record) + SIDE + i] = Math.max(0, balances[records.creditOrdinal(at) * SIDE + i]);
                }
                undo(at, pending[younger], posts(at) ? records.words[at + RecordTable.AMOUNT] : 0);
            }
        }
    }

    /** Change of the pending balances by a record. Follows the holds, so records must come oldest first. */
    private long pendingChange(final int at) {
        final long amount = records.words[at + RecordTable.AMOUNT];
        final Id128 named = new Id128(records.words[at + RecordTable.REFERENCE_HI], records.words[at + RecordTable.REFERENCE_LO]);
        final Hold hold = holds.get(named);
        final long held = hold == null ? amount : hold.remaining;
        final long change = switch (Operation.ofNumber(records.kind(at))) {
            case HOLD -> place(at, amount);
            case INCREMENT -> amount;
            case CAPTURE -> (records.flags(at) & TransferFlags.NOT_FINAL) == 0 ? -held : -Math.min(amount, held);
            default -> posts(at) ? 0 : -amount;
        };
        if (hold != null) {
            hold.remaining += change;
        }
        return change;
    }

    private long place(final int at, final long amount) {
        final Hold hold = new Hold();
        hold.at = at;
        hold.remaining = amount;
        hold.expiryNs = records.words[at + RecordTable.TIMESTAMP] + Integer.toUnsignedLong(records.timeoutS(at)) * Retention.NS_A_SECOND;
        holds.put(new Id128(records.words[at + RecordTable.ID_HI], records.words[at + RecordTable.ID_LO]), hold);
        if (records.status(at) == HoldStatus.EXPIRED.number()) {
            expired.add(hold);
        }
        return amount;
    }

    private boolean posts(final int at) {
        return records.isPosting(at) || records.kind(at) == Operation.REFUND.number()
            || (records.kind(at) == Operation.REVERSE.number() && records.status(at) == Reversed.POSTING.number());
    }

    private void undo(final int at, final long pending, final long posted) {
        balances[records.debitOrdinal(at) * SIDE + DEBITS] -= pending;
        balances[records.debitOrdinal(at) * SIDE + DEBITS + 1] -= posted;
        balances[records.creditOrdinal(at) * SIDE + CREDITS] -= pending;
        balances[records.creditOrdinal(at) * SIDE + CREDITS + 1] -= posted;
    }
}
