package io.suanpan.engine.ledger.books;

import static io.suanpan.engine.ledger.books.RecordTable.HELD;
import static io.suanpan.engine.ledger.books.RecordTable.ID_HI;
import static io.suanpan.engine.ledger.books.RecordTable.KIND;
import static io.suanpan.engine.ledger.books.RecordTable.LINKS;
import static io.suanpan.engine.ledger.books.RecordTable.REFUNDED;

import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.state.StateScalars;
import java.util.Arrays;
import java.util.List;

/**
 * Part of the {@link Books} that keeps the records of transfers, holds and declined ids, and the index of their ids. Each
 * change updates the digest and can be undone, as in the other books.
 *
 * <p>A new record overwrites the oldest one. Then the ledger forgets that one, unless a history has all records. In this
 * case a record that has changed since it was inserted is inserted again: what leaves the memory is in the history as it
 * was last, and has been there for a long time.
 */
public final class RecordBooks {
    /** Most records that one command inserts: its own, and those of ended holds. */
    private static final int MOST_A_COMMAND = 4;
    private static final int REFRESHED_AT_ONCE = 1 << 12;
    private static final int INDEXED_AT_ONCE = 128;
    private static final long[] NO_BALANCES = new long[RecordTable.BALANCES];

    private final RecordTable records;
    private final ChangedRecords changed;
    private final HoldTable holds;
    private final IdIndex ids;
    private final Retention retention;
    private final UnconfirmedBooks unconfirmed;
    private final StateDigest digest;
    private final UndoLog undo;
    private final long[] hashes = new long[INDEXED_AT_ONCE];
    private final int[] places = new int[INDEXED_AT_ONCE];
    private boolean remembersAll;
    /** Sum of the hashes of all records that only the history has. */
    private long gone;
    /** Receives holds that end when the ring has forgotten them; null = nobody needs them. */
    private List<long[]> forgottenHolds;
    private final long[] insertedAtBegin = new long[UndoLog.MOST_OPEN];
    private final int[] sizeAtBegin = new int[UndoLog.MOST_OPEN];
    private final long[] horizonAtBegin = new long[UndoLog.MOST_OPEN];
    private final long[] goneAtBegin = new long[UndoLog.MOST_OPEN];
    private final int[] forgottenHoldsAtBegin = new int[UndoLog.MOST_OPEN];

    RecordBooks(
        final BookSizes sizes, final RecordTable records, final HoldTable holds, final IdIndex ids, final Retention retention,
        final UnconfirmedBooks unconfirmed,
        final StateDigest digest, final UndoLog undo) {
        this.records = records;
        this.changed = new ChangedRecords(records, undo);
        this.holds = holds;
        this.ids = ids;
        this.retention = retention;
        this.unconfirmed = unconfirmed;
        this.digest = digest;
        this.undo = undo;
        this.remembersAll = sizes.remembersAll();
    }

    public void note(final StateScalars scalars) {
        scalars.put("records.gone", gone);
    }

    public void restore(final StateScalars scalars) {
        gone = scalars.getOrZero("records.gone");
    }

    /** Continues with the rows of a larger table, which has all records. */
    void enlarge(final RecordTable larger) {
        records.become(larger);
        changed.forget();
    }

    /** Remembers and forgets records as other sizes say, which must fit into the tables. */
    void follow(final BookSizes sizes) {
        remembersAll = sizes.remembersAll();
        retention.follow(sizes);
        records.window(sizes.recordRows());
    }

    /** Passes on the last state of each hold that ends when the ring has forgotten it. The caller empties the list between entries. */
    public void reportForgottenHolds(final List<long[]> target) {
        forgottenHolds = target;
    }

    /** Lets the digest cover a hash as that of a record that only the history has. */
    void addGone(final long hash) {
        gone += hash;
        digest.enter(hash);
    }

    /** Sum of the hashes of all records that only the history has. */
    public long gone() {
        return gone;
    }

    /** The record of an id, whatever its age, or {@link IdIndex#NONE}. */
    public int find(final long idLo, final long idHi) {
        return ids.find(Mixing.mix(idLo, idHi), idLo, idHi);
    }

    /** Returns true if no younger copy of a record was inserted. */
    public boolean isNewest(final int at) {
        return !remembersAll || find(records.words[at + RecordTable.ID_LO], records.words[at + ID_HI]) == records.rowAt(at);
    }

    /** Allocates a new record. If the ring is full, this overwrites the oldest one. The caller must write all words. */
    public int newRecord() {
        final int record = newPosting();
        final int balances = records.balancesAt(record);
        Arrays.fill(records.balances, balances, balances + RecordTable.BALANCES, 0);
        return record;
    }

    /** As {@link #newRecord}, for a caller that writes the balances too. */
    public int newPosting() {
        while (records.isFull() && !pushOut(records.rowOf(records.inserted() - records.size() + 1))) {
            insertAgain(records.head());
        }
        final int record = records.head();
        noteRow(record);
        if (undo.isWanted()) {
            undo.push(UndoLog.RECORD_BALANCES, record, records.balancesState, records.balancesAt(record), RecordTable.BALANCES);
        }
        unconfirmed.clear(record);
        records.advance();
        return record;
    }

    /** Enters a record into the index of ids, when all its words are written. */
    void filled(final int record, final long hash) {
        final int at = records.at(record);
        ids.add(hash, record);
        digest.enter(StateDigest.record(records.words, at));
        retention.onRecord(records.words, at);
    }

    /** Notes that a declined id has its next attempt. */
    public void markFollowed(final int record) {
        addUse(record, RecordRows.FOLLOWED);
    }

    /** Adds an amount to the refunded amount of a posting. */
    public void refund(final int record, final long amount) {
        addUse(record, amount);
    }

    /** Sets or clears a bit by which a posting tells of its order, such as {@link RecordTable#DISPUTED_BIT}. */
    public void mark(final int record, final long bit, final boolean isSet) {
        final int at = records.at(record);
        noteRow(record);
        digest.leave(StateDigest.record(records.words, at));
        records.words[at + KIND] = (records.words[at + KIND] & ~bit) | (isSet ? bit : 0);
        markChanged(record);
        digest.enter(StateDigest.record(records.words, at));
    }

    private void addUse(final int record, final long amount) {
        final int at = records.at(record);
        noteRow(record);
        digest.leave(StateDigest.record(records.words, at));
        records.words[at + REFUNDED] += amount;
        markChanged(record);
        digest.enter(StateDigest.record(records.words, at));
    }

    /**
     * Releases an id, so that it is new again. Its record stays until the ring overwrites it, but can no longer be
     * found.
     */
    public void releaseId(final int record) {
        ids.removeRemembered(records.hash(records.at(record)), record);
    }

    /** Ends the record of a hold. If its place in the ring was already overwritten, only a history remembers it. */
    void endHold(final int slot, final HoldStatus status, final long total, final boolean isPartlyCaptured) {
        final int record = holds.record(slot);
        final int at = records.at(record);
        final long[] words = records.words;
        noteRow(record);
        words[at + RecordTable.HOLD_SLOT] = 0;
        digest.leave(StateDigest.record(words, at));
        if (isPartlyCaptured && (records.flags(at) & TransferFlags.HAS_REFERENCE) != 0) {
            words[at + KIND] |= RecordTable.kindWord(0, 0, 0, RecordTable.PARTLY_CAPTURED, 0);
        }
        if (!records.isKept(record)) {
            words[at + KIND] = RecordTable.withStatus(words[at + KIND], status.number());
            words[at + HELD] = total;
            markChanged(record);
            digest.enter(StateDigest.record(words, at));
            return;
        }
        ids.removeKept(records.hash(at), slot);
        words[at + KIND] = RecordTable.withStatus(words[at + KIND], status.number());
        words[at + HELD] = total;
        if (!remembersAll) {
            retention.onForgotten(words[at + ID_HI]);
            if (forgottenHolds != null) {
                forgottenHolds.add(Arrays.copyOfRange(words, at, at + RecordTable.ROW));
            }
            return;
        }
        digest.enter(StateDigest.record(words, at));
        insert(words, at, NO_BALANCES, 0);
    }

    /** Returns true if a record stays in memory until the current batch ends, or as long as its hold lives. */
    public boolean stays(final int record) {
        return records.isLiveHold(records.at(record)) || retention.isNear(record, 0);
    }

    /** Returns true if a record stays in memory even if a number of further records come before the current batch. */
    public boolean stays(final int record, final int further) {
        return records.isKept(record) || retention.isNear(record, further);
    }

    /**
     * Adds a record from the history. If the record is still in memory, that one counts.
     *
     * @param row the record as the history has it
     */
    public void recall(final long[] row) {
        final int record = find(row[RecordTable.ID_LO], row[ID_HI]);
        if (record == IdIndex.NONE) {
            FormatOneBooks.endIfOpen(row);
            gone -= StateDigest.record(row, 0);
            insert(row, 0, row, RecordTable.ROW);
        } else if (!stays(record)) {
            insertCopy(record);
        }
    }

    /**
     * Inserts changed records again before commands could push them out. If the commands themselves did that, they could
     * push out many more records than they insert, and among them those that they need.
     *
     * @param commands number of the next commands
     * @return true = call it again, after the history has received what was inserted
     */
    public boolean refresh(final int commands) {
        final int reach = commands * MOST_A_COMMAND;
        int refreshed = 0;
        for (int next = changed.next(0, reach); next < reach && refreshed < REFRESHED_AT_ONCE; next = changed.next(next, reach)) {
            if (refreshed % INDEXED_AT_ONCE == 0) {
                touchChanged(next, reach);
            }
            insertCopy(changed.row(next));
            refreshed++;
        }
        return refreshed > 0;
    }

    /** Reads the lines of the index for the next changed records together, so that the waits for the memory overlap. */
    private void touchChanged(final int first, final int reach) {
        int count = 0;
        for (int next = first; next < reach && count < INDEXED_AT_ONCE; next = changed.next(next + 1, reach)) {
            hashes[count++] = records.hash(records.at(changed.row(next)));
        }
        places[0] = (int) ids.touch(hashes, 0, count, places); // the store keeps the compiler from removing the reads
    }

    /** Inserts a record of the ring again as the youngest one. */
    private void insertCopy(final int record) {
        releaseId(record);
        final int at = records.at(record);
        noteRow(record);
        records.words[at + KIND] &= ~RecordTable.CHANGED_BIT;
        gone -= StateDigest.record(records.words, at); // the ring adds it when it overwrites the row
        if (records.isDeclined(at)) {
            insert(records.words, at, records.balances, records.balancesAt(record));
        } else {
            insert(records.words, at, NO_BALANCES, 0);
        }
    }

    /**
     * Inserts a copy of a record as the youngest one. Its balances are in the history, beside the record that was first; a
     * declined id has the figures of its decline there.
     */
    private void insert(final long[] source, final int sourceAt, final long[] figures, final int figuresAt) {
        final long time = records.youngestInsertion();
        final int record = newPosting();
        final int at = records.at(record);
        System.arraycopy(source, sourceAt, records.words, at, RecordTable.ROW);
        System.arraycopy(figures, figuresAt, records.balances, records.balancesAt(record), RecordTable.BALANCES);
        markInserted(at, time);
        ids.add(records.hash(at), record);
    }

    /** Makes the oldest record the youngest one, in the same place. */
    private void insertAgain(final int record) {
        noteRow(record);
        final int at = records.at(record);
        markInserted(at, records.youngestInsertion());
        records.advance();
        ids.add(records.hash(at), record);
    }

    private void markInserted(final int at, final long time) {
        records.words[at + KIND] = (records.words[at + KIND] & ~RecordTable.CHANGED_BIT) | RecordTable.AGAIN_BIT;
        records.words[at + LINKS] = time;
    }

    private void markChanged(final int record) {
        if (remembersAll) {
            changed.mark(record);
        }
    }

    /** Removes the oldest record; returns false if it has to be inserted again first. */
    private boolean pushOut(final int record) {
        final int at = records.at(record);
        if (records.isLiveHold(at)) {
            keep(at);
        } else if (!remembersAll) {
            digest.leave(StateDigest.record(records.words, at));
            retention.onForgotten(records.words[at + ID_HI]);
        } else if ((records.words[at + KIND] & RecordTable.CHANGED_BIT) != 0) {
            return false;
        } else {
            gone += StateDigest.record(records.words, at);
        }
        return true;
    }

    /** Moves the record of a live hold, which the ring is about to overwrite, to the place that its slot has for it. */
    private void keep(final int at) {
        final int slot = (int) records.words[at + RecordTable.HOLD_SLOT];
        final int kept = records.keptRow(slot);
        final int keptAt = records.at(kept);
        noteRow(kept);
        System.arraycopy(records.words, at, records.words, keptAt, RecordTable.ROW);
        ids.addKept(records.hash(keptAt), slot);
        if (undo.isWanted()) {
            undo.push(UndoLog.HOLD_ROW, slot, holds.state, holds.at(slot), HoldTable.ROW);
        }
        holds.record(slot, kept);
    }

    private void noteRow(final int record) {
        if (undo.isWanted()) {
            undo.push(UndoLog.RECORD_ROW, record, records.state, records.at(record), RecordTable.ROW);
        }
    }

    void begin(final int depth) {
        insertedAtBegin[depth] = records.inserted();
        sizeAtBegin[depth] = records.size();
        horizonAtBegin[depth] = retention.horizon();
        goneAtBegin[depth] = gone;
        forgottenHoldsAtBegin[depth] = forgottenHolds == null ? 0 : forgottenHolds.size();
    }

    void rollback(final int depth) {
        records.restore(insertedAtBegin[depth], sizeAtBegin[depth]);
        retention.restore(horizonAtBegin[depth]);
        gone = goneAtBegin[depth];
        if (forgottenHolds != null) {
            forgottenHolds.subList(forgottenHoldsAtBegin[depth], forgottenHolds.size()).clear();
        }
    }

    /** Builds the index of ids anew: the youngest record of each id, whatever its age, and every open hold. No capture may run. */
    public void index() {
        ids.clear();
        for (int younger = 0; younger < records.size(); younger += INDEXED_AT_ONCE) {
            index(records.inserted() - younger, Math.min(INDEXED_AT_ONCE, records.size() - younger));
        }
        holds.slots.used().stream().filter(slot -> records.isKept(holds.record(slot)))
            .forEach(slot -> ids.addKept(records.hash(records.at(holds.record(slot))), slot));
    }

    private void index(final long youngest, final int count) {
        for (int i = 0; i < count; i++) {
            hashes[i] = records.hash(records.at(records.rowOf(youngest - i)));
        }
        places[0] = (int) ids.touch(hashes, 0, count, places);
        for (int i = 0; i < count; i++) {
            final int record = records.rowOf(youngest - i);
            final int at = records.at(record);
            if (!ids.mayHave(hashes[i]) || records.isLiveHold(at)
                || find(records.words[at + RecordTable.ID_LO], records.words[at + ID_HI]) == IdIndex.NONE) {
                ids.add(hashes[i], record);
            }
        }
    }
}
