package io.suanpan.engine.model;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.LedgerContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** State of the model, the changes that affect several parts of it, and their undoing. */
final class ModelState {
    static final long CLOSING_ACT = 9;
    private static final long OPENING_ACT = 10;

    private final UndoLog undo = new UndoLog();
    private final ModelBooks books;
    private final ModelRecords records;
    private final ModelVelocities velocities;
    private final ModelFeeRules feeRules = new ModelFeeRules(undo);
    private final ModelNames names;
    /** Events of orders, by the serials of their notes. */
    private final Map<Long, ModelNote> notes = new HashMap<>();
    /** Book dates on which holds with a reference have expired, by their serials. */
    private final Map<Long, Integer> expiryDates = new HashMap<>();
    /** Changes of the unconfirmed balances of both accounts, by the serials of the records. */
    private final Map<Long, List<Long>> gains = new HashMap<>();
    private long rules = RulesVersion.NEWEST.number();
    private boolean hasOlderRecords;
    private boolean isClosed;

    ModelState(final LedgerContext context) {
        books = new ModelBooks(context, undo);
        records = new ModelRecords(context, undo);
        velocities = new ModelVelocities(context, undo, () -> rules);
        names = new ModelNames(context.accounts(), undo);
    }

    /** Raises the sizes of tables; a smaller one than now has no effect. */
    void enlarge(final TableRows wanted) {
        books.enlarge(wanted);
        records.enlarge(wanted);
        names.enlarge(wanted);
        velocities.enlarge(wanted);
    }

    /** Number of the version of the rules. */
    long rules() {
        return rules;
    }

    void rules(final long number) {
        hasOlderRecords = hasOlderRecords() && records.remembered().nextSerial() > 1;
        rules = number;
    }

    /** Returns true if rules before version 4 may have made records. */
    boolean hasOlderRecords() {
        return hasOlderRecords || rules < 4;
    }

    ModelBooks books() {
        return books;
    }

    /** Returns true if a record, which can be null, is out of the reach of commands with ids. */
    boolean belongsToOrder(final ModelRecord record) {
        return rules() >= 8 && record != null && record.isOfCall();
    }

    ModelRecords records() {
        return records;
    }

    ModelVelocities velocities() {
        return velocities;
    }

    ModelFeeRules feeRules() {
        return feeRules;
    }

    ModelNames names() {
        return names;
    }

    ModelAccount account(final long id) {
        return books.account(id);
    }

    int bookDate() {
        return books.bookDate();
    }

    void commit() {
        undo.commit();
    }

    int mark() {
        return undo.mark();
    }

    void rollback(final int mark) {
        undo.rollback(mark);
    }

    // Records

    /**
     * Stores the result of a command after its money has moved.
     *
     * @param content the command, with all fields resolved
     * @param status  status of a hold, otherwise null
     * @param marks   origin of the content
     * @return the record
     */
    ModelRecord insert(final Stamped stamped, final Command content, final HoldStatus status, final int marks) {
        return insert(stamped, content, status, null, marks);
    }

    /** Remembers a reverse. */
    void insert(final Stamped stamped, final Command content, final Reversed reversed) {
        insert(stamped, content, null, reversed, 0);
    }

    ModelRecord insert(
        final Stamped stamped, final Command content, final HoldStatus status, final Reversed reversed, final int marks) {
        final boolean moves = reversed != Reversed.TOMBSTONE;
        final ModelRecord record = new ModelRecord(records.remembered().nextSerial(), content, status, reversed, marks, 0,
            bookDate(), stamped.timestamp(), stamped.sequence(), null, moves ? account(content.debitAccountId()).balances() : null,
            moves ? account(content.creditAccountId()).balances() : null);
        undo.put(gains, record.serial(), books.lastGains());
        records.insert(record);
        if (status == HoldStatus.HELD) {
            velocities.onHold(content.debitAccountId(), stamped.sequence());
        }
        return record;
    }

    /** Remembers that a command's id was declined for a reason that could have passed, but not which attempt was before it. */
    void recordDecline(final Stamped stamped, final Result declined, final int leg) {
        final Command command = stamped.command();
        final CommandBuilder content = command.as(command.operation() == Operation.PAY ? Operation.TRANSFER : command.operation());
        insertBareId(stamped, (ModelAttempts.isPayment(command) ? content.reference(Id128.ZERO) : content).build(), ModelRecord.DECLINED,
            declined.with(ModelLegs.atLeg(leg)));
    }

    /** Remembers that an id was reversed before it came. */
    void entomb(final Stamped stamped) {
        final Command reversal = stamped.command();
        insertBareId(stamped, reversal.toBuilder().id(reversal.reference()).reference(reversal.id()).build(),
            ModelRecord.TOMBSTONE, null);
    }

    void insertBareId(final Stamped stamped, final Command content, final int mark, final Result declined) {
        records.insert(new ModelRecord(records.remembered().nextSerial(), content, null, null, mark, 0, bookDate(),
            stamped.timestamp(), stamped.sequence(), declined, null, null));
    }

    void insertNote(final Stamped stamped, final Command content, final ModelNote note) {
        undo.put(notes, records.remembered().nextSerial(), note);
        records.insert(new ModelRecord(records.remembered().nextSerial(), content, null, null,
            ModelRecord.TOMBSTONE | (rules() >= 7 ? ModelRecord.NOTES_REPEATS : 0) | (rules() >= 8 ? ModelRecord.OWN_ATTEMPTS : 0),
            note.event().result().number(), bookDate(), stamped.timestamp(), stamped.sequence(), null, null, null));
    }

    /** Amount by which a record has changed the unconfirmed balance of one of its accounts. */
    long gain(final ModelRecord record, final ModelAccount account) {
        return gains.get(record.serial()).get(record.content().debitAccountId() == account.id() ? 0 : 1);
    }

    /** Part of an account's unconfirmed money that a command may pass on. What is only held can take none. */
    long brought(final ModelAccount account, final boolean isHeld) {
        return isHeld ? 0 : books.gains().brought(account.id());
    }

    /** Event of a note; null = it has text. */
    ModelNote note(final ModelRecord record) {
        return notes.get(record.serial());
    }

    // Holds

    /** Amount that the hold of a record reserves now. */
    long reserved(final ModelRecord hold) {
        return hold.status() == HoldStatus.HELD ? records.live(hold.id()).remaining() : 0;
    }

    /** Posts an amount of a hold, which can be more than that reserves. */
    void capture(final ModelHold hold, final long amount, final boolean isFinal) {
        final Command content = hold.record().content();
        final long taken = Math.min(amount, hold.remaining());
        books.move(content.debitAccountId(), content.creditAccountId(), isFinal ? -hold.remaining() : -taken, amount);
        if (isFinal) {
            velocities.giveBack(hold, hold.remaining() - taken, 0, bookDate());
            finish(hold, HoldStatus.CAPTURED);
        } else {
            records.keep(hold.taking(amount));
        }
    }

    /** Releases a whole hold, for a release, a reverse or an expiry, and reopens the accounts that it had closed. */
    void giveBack(final ModelHold hold, final HoldStatus status) {
        final Command content = hold.record().content();
        books.move(content.debitAccountId(), content.creditAccountId(), -hold.remaining(), 0);
        close(content, false);
        velocities.giveBack(hold, hold.remaining(), hold.captured() == 0 ? 1 : 0, bookDate());
        finish(hold, status);
    }

    /** Frees a part of a hold, as if it had never reserved that. It ends if nothing stays. */
    void lower(final ModelHold hold, final long amount) {
        final boolean ends = amount == hold.remaining();
        books.move(hold.record().content().debitAccountId(), hold.record().content().creditAccountId(), -amount, 0);
        velocities.giveBack(hold, amount, ends && hold.captured() == 0 ? 1 : 0, bookDate());
        records.keep(hold.raised(-amount));
        if (ends) {
            finish(hold.raised(-amount), HoldStatus.RELEASED);
        }
    }

    int expiryDate(final ModelRecord hold) {
        return expiryDates.getOrDefault(hold.serial(), 0);
    }

    private void finish(final ModelHold hold, final HoldStatus status) {
        final boolean isDated = rules >= 6 && status == HoldStatus.EXPIRED && hold.record().hasFlag(TransferFlags.HAS_REFERENCE)
            && (hold.inAll() - hold.record().content().amount()) >>> 41 == 0 && bookDate() < 1 << 22;
        undo.put(expiryDates, hold.record().serial(), isDated ? bookDate() : 0);
        records.finish(hold, status, rules >= 4 && hold.captured() > 0 && hold.record().hasFlag(TransferFlags.HAS_REFERENCE));
    }

    /** Closes or reopens the accounts that a hold closes. */
    void close(final Command hold, final boolean closed) {
        if ((hold.flags() & TransferFlags.CLOSING_DEBIT) != 0) {
            books.keep(account(hold.debitAccountId()).with(AccountFlags.CLOSED, closed));
        }
        if ((hold.flags() & TransferFlags.CLOSING_CREDIT) != 0) {
            books.keep(account(hold.creditAccountId()).with(AccountFlags.CLOSED, closed));
        }
    }

    /** Lets every hold expire that is due, in the order of expiry, then creation. */
    void expire(final long now) {
        for (ModelHold due = records.firstDue(now); due != null && !(isClosed && rules() >= 4); due = records.firstDue(now)) {
            giveBack(due, HoldStatus.EXPIRED);
        }
    }

    /** Closes the books after a restore, or opens them. */
    void onAct(final long number) {
        isClosed = rules() >= 3 && (number == CLOSING_ACT || (isClosed && number != OPENING_ACT));
    }
}
