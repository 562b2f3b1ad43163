package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.ledger.books.RecordTable;

/** Message of the rules to the {@code ResultWriter}: changes of a command that was done, or figures of a declined amount. */
public final class Ruling {
    // Words of a burnt id in the table of balances. If the amount was not the reason, all are 0.
    private static final int JUDGED_AMOUNT = 0;
    private static final int AVAILABLE = 1;
    private static final int LIMIT = 2;

    /** Amount that was done or declined. */
    public long amount;
    public int debitRow;
    public int creditRow;
    /** Kind of object that a reverse undid, as {@link Reversed#number()}; otherwise 0. */
    public int reversed;
    /** Most that the rule would have accepted; {@link ResultFrame#NONE} = no rule has declined the amount. */
    public long available = ResultFrame.NONE;
    /** Limit behind {@link #available}; 0 = none. */
    public long limit;

    /** Forgets why the command before was declined. */
    public void begin() {
        available = ResultFrame.NONE;
    }

    public void posted(final long postedAmount, final int debit, final int credit) {
        amount = postedAmount;
        debitRow = debit;
        creditRow = credit;
        reversed = 0;
    }

    public void reversed(final Reversed what) {
        reversed = what.number();
    }

    /** Notes the figures of a decline. Returns its code. */
    ResultCode declined(final ResultCode code, final long judgedAmount, final long most, final long setLimit) {
        amount = judgedAmount;
        available = most;
        limit = setLimit;
        return code;
    }

    /** Adds what a hold reserves to the figures of an excess that was declined: a capture can always take that. */
    void addHeld(final long held) {
        if (isByAmount()) {
            amount += held;
            available = held + Math.max(0, available);
        }
    }

    /** Whether a rule has declined the amount of the command. */
    public boolean isByAmount() {
        return available != ResultFrame.NONE;
    }

    /** Stores the figures with the record of a burnt id. */
    void store(final RecordTable records, final int record) {
        if (isByAmount()) {
            final int at = records.balancesAt(record);
            records.balances[at + JUDGED_AMOUNT] = amount;
            records.balances[at + AVAILABLE] = available;
            records.balances[at + LIMIT] = limit;
        }
    }

    /** Loads the figures of a burnt id. Those of a declined amount are never three zeros. */
    public void load(final RecordTable records, final int record) {
        final int at = records.balancesAt(record);
        amount = records.balances[at + JUDGED_AMOUNT];
        limit = records.balances[at + LIMIT];
        final long most = records.balances[at + AVAILABLE];
        available = (amount | most | limit) == 0 ? ResultFrame.NONE : most;
    }
}
