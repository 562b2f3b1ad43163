package io.suanpan.engine.model;

import io.suanpan.engine.command.BalanceRecord;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.TransferRecord;

/**
 * Remembered content of an id.
 *
 * @param serial    counts the insertions, from 1
 * @param content   the command with everything resolved: inherited fields, balancing and left-out amounts; of a declined id the
 *                  command as it came; of a tombstone its reversal, with the two ids exchanged
 * @param status    of a hold, otherwise null
 * @param reversed  of a reverse, otherwise null
 * @param marks     {@link #DECLINED}, {@link #TOMBSTONE} and how a record came to its content
 * @param settled   of a finished hold all that was ever held; of a transfer or capture what was refunded; minor units. Of a declined
 *                  id 1 if it has its next attempt
 * @param bookDate  epoch day that was current; 0 before the first cut
 * @param timestamp of the command
 * @param sequence  of the command
 * @param declined  first result of a declined id, otherwise null
 * @param debited   the debited account after the posting; null if no account was touched
 * @param credited  the credited account after the posting
 */
record ModelRecord(
    long serial,
    Command content,
    HoldStatus status,
    Reversed reversed,
    int marks,
    long settled,
    int bookDate,
    long timestamp,
    long sequence,
    Result declined,
    Balances debited,
    Balances credited) {

    /** The id was declined for a reason that could have passed. */
    static final int DECLINED = 1;
    /** The amount was all that remained of the hold, or all that could still be refunded. */
    static final int TOOK_ALL = 2;
    /** user_data_128 equals the hold's. */
    static final int USER_DATA_128_INHERITED = 4;
    /** user_data_64 equals the hold's. */
    static final int USER_DATA_64_INHERITED = 8;
    /** user_data_32 equals the hold's. */
    static final int USER_DATA_32_INHERITED = 16;
    /** The id was reversed before it came. */
    static final int TOMBSTONE = 32;
    /** A hold with a reference had a capture that has not ended it. */
    static final int PARTLY_CAPTURED = 4;
    /** Place among the marks of the role in an order. */
    static final int ROLE_SHIFT = 8;
    /** Its order has a refund that has not taken from it. */
    static final int UNGUARDED = 1 << 13;
    /** Of a posting: more than its amount has gone back of a part of its order. */
    static final int EXCESS = 1 << 14;
    /** Of a hold or an event of an order: it is from version 7 or later. */
    static final int NOTES_REPEATS = EXCESS;
    /** Mark of a note: cancellations count their own attempts. */
    static final int OWN_ATTEMPTS = UNGUARDED;
    /** Its order has withheld fees, or has several captures that share them. */
    static final int ORDER_FEES = 1 << 15;
    /** A dispute of its order is open or lost. */
    static final int DISPUTED = 1 << 16;
    /** Place among the marks of the kind of its order's event. */
    static final int STEP_SHIFT = 17;

    ModelRecord marked(final int mark, final boolean isSet) {
        return new ModelRecord(serial, content, status, reversed, isSet ? marks | mark : marks & ~mark, settled, bookDate, timestamp,
            sequence, declined, debited, credited);
    }

    ModelRecord finished(final HoldStatus newStatus, final long heldInAll) {
        return new ModelRecord(
            serial, content, newStatus, reversed, marks, heldInAll, bookDate, timestamp, sequence, declined, debited, credited);
    }

    ModelRecord refunded(final long amount) {
        return new ModelRecord(serial, content, status, reversed, marks, Math.addExact(settled, amount), bookDate, timestamp,
            sequence, declined, debited, credited);
    }

    /** The same record of a payment that has used the version of a fee rule in a row. */
    ModelRecord byRule(final int row) {
        return new ModelRecord(serial, content.toBuilder().timeoutS(row).build(), status, reversed, marks, settled, bookDate, timestamp,
            sequence, declined, debited, credited);
    }

    /** Row of the version of the fee rule; 0 = none. */
    int rule() {
        return isPosting() ? content.timeoutS() : 0;
    }

    /** The same of a hold of an order. */
    int heldRule() {
        return content.ruleVersion();
    }

    /** Of a declined order that has kept its terms, 1 + the row of its rule; otherwise 0. */
    int keptTerms() {
        return has(DECLINED) && marks >> STEP_SHIFT != 0 ? content.ruleVersion() : 0;
    }

    /** Role in an order; 0 = no call on an order has made it. */
    int role() {
        return marks >> ROLE_SHIFT & 0x1F;
    }

    /** Returns true for a posting, a hold or a decline that a call on an order has made. */
    boolean isOfCall() {
        return marks >> STEP_SHIFT != 0;
    }

    boolean sharesFees() {
        return has(ORDER_FEES) && role() != 0;
    }

    /** Scope that a payment or authorization has left in it; empty = none. */
    String scope() {
        return marks >> STEP_SHIFT == 1 || marks >> STEP_SHIFT == 2 ? content.order().scope() : "";
    }

    boolean isNote() {
        return kind() == Operation.REFERENCE;
    }

    boolean hasFlag(final int flag) {
        return (content.flags() & flag) != 0;
    }

    Id128 id() {
        return content.id();
    }

    Operation kind() {
        return content.operation();
    }

    /** Code of the first result of a declined id, otherwise null. */
    ResultCode reason() {
        return declined == null ? null : declined.code();
    }

    /** Of a declined id the amount that was checked, if it was the reason. */
    private long amount() {
        return declined == null || declined.figures() == null ? content.amount() : declined.amount();
    }

    boolean has(final int mark) {
        return (marks & mark) != 0;
    }

    /** Returns true if the record only reserves an id: there is nothing that could be reversed. */
    boolean isContentless() {
        return has(DECLINED) || has(TOMBSTONE);
    }

    boolean isPosting() {
        return !isContentless() && (kind() == Operation.TRANSFER || kind() == Operation.CAPTURE);
    }

    /** Returns true if money moved, or was held or given back: only then is there a row in statements. */
    boolean hasAccounts() {
        return !isContentless() && reversed != Reversed.TOMBSTONE;
    }

    /** Balances of one of the two accounts after the posting. */
    BalanceRecord after(final ModelAccount account, final long gain) {
        final Balances after = debited.accountId() == account.id() ? debited : credited;
        return new BalanceRecord(id(), after.debitsPending(), after.debitsPosted(), after.creditsPending(), after.creditsPosted(),
            timestamp, sequence, after.unconfirmed(), gain);
    }

    long refundable() {
        return Math.max(0, content.amount() - settled);
    }

    TransferRecord toRecord(final long remaining) {
        final boolean namesAccounts = !has(DECLINED) || ModelAttempts.isPayment(content);
        return new TransferRecord(content.id(), content.operation(), status, reversed,
            namesAccounts ? content.debitAccountId() : 0, namesAccounts ? content.creditAccountId() : 0, amount(), remaining,
            content.reference(), content.userData128(),
            content.userData64(), content.userData32(), kind() == Operation.HOLD ? content.timeoutS() : 0, content.overcaptureBps(),
            content.ledger(), content.code(), content.flags(), bookDate, timestamp, sequence, 0);
    }
}
