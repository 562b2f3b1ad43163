package io.suanpan.engine.ledger.rules;

/** Fees that a capture shares with the other captures of its order, for a command with an id that undoes the capture. */
public interface SharedFees {
    /** Reads the order of the capture whose record begins at an index. Returns its postings; null = the records do not lead to them all. */
    Legs read(int capture, long now);

    /** Returns true if the order that was not found can be in the history, which a later batch will search for it. */
    boolean awaitsHistory();

    /** Sets what is due of the fees among those postings, after the dues of the sale. */
    void setDues(boolean isReversal);
}
