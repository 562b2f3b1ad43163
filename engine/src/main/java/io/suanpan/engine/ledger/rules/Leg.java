package io.suanpan.engine.ledger.rules;

/** Copy of what the rules need of a posting or a hold. Reused. */
public final class Leg {
    /** Its record in memory; valid until a record is inserted. */
    public int record;
    /** Slot of a live hold; otherwise -1. */
    public int slot;
    public long idLo;
    public long idHi;
    /** Id that its record refers to. */
    public long referenceLo;
    public long referenceHi;
    /** Rows of its accounts. */
    public int debit;
    public int credit;
    public int code;
    public int bookDate;
    /** See {@code Roles}. */
    public int role;
    /** Role of the legs out of which a fee of a rule is paid; otherwise none. */
    public int base;
    /** See {@code OrderMarks.payee}. */
    public int payee;
    public long amount;
    /** Amount that raises have added to a hold, less what reversals have freed. */
    public long raised;
    /** Part of a posting that the channel has failed or reversed. It is not in {@link #amount}. */
    public long undone;
    /** Part of the amount that was not given back, negative after a dispute of refunded money; of a hold, what it still reserves. */
    public long left;
    /** Part of that which the current command takes. */
    public long due;
    /** Weight by which an amount is divided, see {@link Legs#divide}. */
    public long weight;
    /** Whether it is a hold that a call has made. */
    public boolean isOfOrder;
    public boolean hasExpired;
    /** True for a hold of the sale that was freed without a capture or an expiry. */
    public boolean wasReleased;
    /** True for a capture that has left its hold open. */
    public boolean isNotFinal;
    /** Whether refunds leave it where it is. */
    public boolean isKept;
    /** Whether it is a fee that a payer pays. */
    public boolean isOnTop;
}
