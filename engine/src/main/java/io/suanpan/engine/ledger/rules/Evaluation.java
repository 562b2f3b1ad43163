package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;

/** Evaluation of the current command: what it has posted, or why it was declined. The rules fill it for the {@code ResultWriter}. */
public final class Evaluation {
    // Words of a declined id in the table of balances. If the amount was not the reason, all are 0.
    private static final int DECLINED_AMOUNT = 0;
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
    /** Result code with which the id was used up before; 0 = it was not. */
    public int reason;
    /** Leg that was declined; 0 = none, or the command has only one. */
    public int leg;
    /** True if the command was done with several legs, or by a fee rule. */
    public boolean hasLegs;
    /** Nanoseconds by which the first leg is older than its command. */
    public int earlierNs;

    private long firstAmount;
    private int firstDebitRow;
    private int firstCreditRow;

    /** Clears the decline of the previous command. */
    public void begin() {
        available = ResultFrame.NONE;
        reason = 0;
        leg = 0;
        hasLegs = false;
        earlierNs = 0;
    }

    /** Keeps what the first leg has posted, while the other legs follow. */
    void keep(final int furtherLegs) {
        earlierNs = furtherLegs;
        firstAmount = amount;
        firstDebitRow = debitRow;
        firstCreditRow = creditRow;
    }

    /** Returns to what the first leg has posted. */
    ResultCode restore() {
        posted(firstAmount, firstDebitRow, firstCreditRow);
        return ResultCode.OK;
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
    public ResultCode declined(final ResultCode code, final long declinedAmount, final long most, final long setLimit) {
        amount = declinedAmount;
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

    /** Returns true if a rule has declined the amount of the command. */
    public boolean isByAmount() {
        return available != ResultFrame.NONE;
    }

    /** Stores the figures with the record of a declined id. */
    public void store(final RecordTable records, final int record) {
        if (isByAmount()) {
            final int at = records.balancesAt(record);
            records.balances[at + DECLINED_AMOUNT] = amount;
            records.balances[at + AVAILABLE] = available;
            records.balances[at + LIMIT] = limit;
        }
    }

    /** Loads the reason, the leg and the figures of a declined id. The figures of a declined amount are never three zeros. */
    public void load(final RecordTable records, final int record) {
        final int at = records.balancesAt(record);
        reason = records.reason(records.at(record));
        leg = RecordRows.declinedLeg(records.words, records.at(record));
        amount = records.balances[at + DECLINED_AMOUNT];
        limit = records.balances[at + LIMIT];
        final long most = records.balances[at + AVAILABLE];
        available = (amount | most | limit) == 0 ? ResultFrame.NONE : most;
    }
}
