package io.suanpan.engine.ledger.recall;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.BookSizes;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Retention;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.KeptOutcomes;
import io.suanpan.engine.wire.RecordFrames;
import java.util.function.IntToLongFunction;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Guard of a ledger with a history: finds out, before a batch is applied, whether the ledger knows everything that it
 * needs. If a command names an id that an older record may have, the whole batch is refused without any effect. The
 * node then reads the history, and sends the batch again behind a {@code recall} and the records that it has found.
 *
 * <p>Only the ledger decides. So an old id is never accepted as new, even if the history answers late.
 */
public final class Recalls {
    /** Most records by which a first leg, which leads to the others, can follow them. A refund gives it back last. */
    public static final int FIRST_LEG_AFTER = 1 << 12;

    private static final int TRANSFER = Operation.TRANSFER.number();
    private static final int RECALL = Operation.RECALL.number();
    /** Records that may come between a search on the ledger's thread and the batch that needs it: half of a batch's reserve. */
    private static final int FURTHER = 1 << 15;

    private final Books books;
    private final long[] record = new long[RecordHistory.ROW];
    private final IdSieve sieve = new IdSieve();
    private final NamedRecords named = new NamedRecords();
    private final NamedRecords.Visitor guard = this::guard;

    private final IntToLongFunction visited = this::visited;
    /** Record that was found last: its words, and the index of the first. */
    private long[] lastWords;
    private int lastAt;
    private RecordHistory history;
    /** Memory of frames that bring their prepared ids, and those; null = there is none. */
    private UnsafeBuffer frames;
    private FrameIds ofFrames;
    /** Record in memory of the id that {@link #mayBeNeeded} was last asked for; {@link IdIndex#NONE} = none, or it is of no interest. */
    private int asked;
    private long pastNs;
    private boolean isNeeded;
    private boolean areLegsMissing;
    private int weight;
    /** Whether the history is known to lack records that the ledger has made. */
    private boolean forgets;
    /** Results that decide which batches need the history; null = this ledger decides. */
    private FrameWindow followed;

    public Recalls(final Books books) {
        this.books = books;
    }

    /** Refuses exactly those batches that another ledger has refused, whose results of the same entry are in a window. */
    public void follow(final FrameWindow results) {
        followed = results;
    }

    /** Sets where {@link #findNeeded} searches. */
    public void history(final RecordHistory value) {
        history = value;
    }

    /** Lets the ledger take the prepared ids for the references in some memory from the places beside them. */
    public void frameIdsOf(final UnsafeBuffer memory, final FrameIds places) {
        frames = memory;
        ofFrames = places;
    }

    /** Places of the frames in some memory; null = it has none. */
    @SuppressWarnings("ReferenceEquality") // the places belong to one memory, not to equal bytes
    public FrameIds frameIdsOf(final UnsafeBuffer memory) {
        return memory == frames ? ofFrames : null;
    }

    /** Examines the batch that starts at a command. Returns the index after its last command. */
    public int examine(final FrameWindow commands, final int first) {
        final UnsafeBuffer buffer = commands.buffer();
        final int start = commands.offset(first);
        final boolean isRecalled = CommandFrame.operation(buffer, start) == RECALL;
        isNeeded = isRecalled && CommandFrame.idLo(buffer, start) < books.retention.lastPast(0);
        areLegsMissing = isRecalled && CommandFrame.idHi(buffer, start) != 0;
        pastNs = isRecalled ? -1 : books.retention.pastNs();
        named.begin(books.rules(), books.hasOlderRecords(), guard, visited);
        int legs = 0;
        int next = first;
        int offset;
        do {
            offset = commands.offset(next);
            legs += CommandFrame.mostLegs(buffer, offset) - 1;
            if (pastNs >= 0 && !isNeeded) {
                examine(commands, next, offset);
            }
            next++;
        } while ((CommandFrame.control(buffer, offset) & CommandFrame.END_OF_BATCH) == 0);
        isNeeded |= named.areLegsMissing();
        isNeeded ^= KeptOutcomes.of(buffer, start, KeptOutcomes.OTHER_RECALL) != 0;
        if (followed != null) {
            isNeeded = ResultFrame.resultCode(followed.buffer(), followed.offset(first)) == ResultCode.RECALL_NEEDED.number();
        }
        // A leg inserts at most half as many records as a command can.
        weight = next - first + (books.rules().has(RuleChange.LEGS_AND_FEES) ? (Math.min(legs, BookSizes.MOST_LEGS) + 1) / 2 : 0);
        return next;
    }

    private void examine(final FrameWindow commands, final int index, final int offset) {
        final UnsafeBuffer buffer = commands.buffer();
        if (CommandFrame.operation(buffer, offset) == TRANSFER && !CommandFrame.namesOther(buffer, offset)) {
            guard(CommandFrame.idLo(buffer, offset), CommandFrame.idHi(buffer, offset));
        } else {
            named.visit(commands, index);
        }
    }

    /** Whether the examined batch needs the history. */
    public boolean isNeeded() {
        return isNeeded;
    }

    /** Whether the examined batch names so many legs that the node has not recalled all of them. */
    public boolean areLegsMissing() {
        return areLegsMissing;
    }

    /** Number of plain commands that can insert as many records as the examined batch. */
    public int weight() {
        return weight;
    }

    /** The ids of all legs have the same time. So if an id is new by its time, its legs are too. */
    private int guard(final long idLo, final long idHi) {
        if ((!Retention.mayBePast(idLo, idHi, pastNs) && !books.retention.isAhead(idLo, idHi, pastNs))
            || (idLo | idHi) == 0 || (idLo & idHi) == -1L) {
            return RecordRows.UNKNOWN;
        }
        final int known = books.recordBooks.find(idLo, idHi);
        isNeeded |= known == IdIndex.NONE || !books.recordBooks.stays(known);
        return link(known);
    }

    /** {@link RecordRows#lead} of the record in memory that {@link #mayBeNeeded} has just found, if its legs can need a recall soon. */
    public int link() {
        return link(asked);
    }

    /** Whether the record that {@link #mayBeNeeded} has just found is so young that its legs need no recall either. */
    public boolean staysWithLegs() {
        return asked != IdIndex.NONE && sparesYoungLegs() && !books.records.isKept(asked)
            && !(books.rules().has(RuleChange.ORDER_CALLS) && books.records.isBare(books.records.at(asked))) // a tombstone can be renewed
            && !RecordTable.isAgain(books.records.words, books.records.at(asked))
            && books.recordBooks.stays(asked, FURTHER + FIRST_LEG_AFTER);
    }

    /** Members with other builds must recall alike. */
    private boolean sparesYoungLegs() {
        return books.rules().has(RuleChange.LEGS_AND_FEES);
    }

    /** See {@link Books#hasOlderRecords()}. */
    public boolean hasOlderRecords() {
        return books.hasOlderRecords();
    }

    /** Begins a batch in a list of ids, as this ledger needs it. */
    public void begin(final NamedRecords list, final NamedRecords.Visitor visitor) {
        list.begin(books.rules(), books.hasOlderRecords(), visitor, visited);
    }

    private int link(final int known) {
        if (known == IdIndex.NONE) {
            return RecordRows.UNKNOWN;
        }
        lastWords = books.records.words;
        lastAt = books.records.at(known);
        return RecordRows.lead(lastWords, lastAt);
    }

    private long visited(final int word) {
        return lastWords[lastAt + word];
    }

    /** Takes half of a record from the history; with the second half, the ledger remembers it again. */
    public void take(final UnsafeBuffer buffer, final int offset) {
        if (RecordFrames.read(buffer, offset, record)) {
            books.recordBooks.recall(record);
        }
    }

    /**
     * Returns true if a command with an id can need a {@code recall} soon. With {@link #upTo} and {@link #findNeeded}, the
     * ledger's own thread can then do what a standalone node does before it submits a batch. The answers depend only on the
     * ledger's state: they are the same on all members of a cluster.
     */
    public boolean mayBeNeeded(final long idLo, final long idHi) {
        if (!books.retention.mayBePast(idLo, idHi, FURTHER) || (idLo | idHi) == 0 || (idLo & idHi) == -1L) {
            asked = IdIndex.NONE;
            return false;
        }
        asked = books.recordBooks.find(idLo, idHi);
        return asked == IdIndex.NONE || !books.recordBooks.stays(asked, FURTHER);
    }

    /**
     * Frames of a {@linkplain IdSieve group} that may need a record, from memory or from the history. The ids of the others are new, or
     * {@linkplain #staysWithLegs stay with their legs}. Valid until the ledger applies a command. Members can differ in the frames
     * that they name needlessly.
     *
     * @param frameIds has a place for each frame of the window
     */
    public int sift(final FrameWindow commands, final int first, final int end, final FrameIds frameIds, final NumberFloors floors) {
        sieve.take(commands, first, end, frameIds, books.retention.pastNs());
        final boolean isWhole = areYoungAfter(history.written()); // first: the history has at least so much when it is asked
        return sieve.inHistory(history, floors, first, Long.MAX_VALUE, true) | (isWhole ? 0 : sieve.inMemory(books.ids));
    }

    /** Returns true if each record in memory after an ordinal {@linkplain #staysWithLegs stays with its legs}, and none is forgotten. */
    public boolean areYoungAfter(final long ordinal) {
        return keepsAll() && sparesYoungLegs() && ordinal >= books.retention.lastPast(FURTHER + FIRST_LEG_AFTER);
    }

    private boolean keepsAll() {
        forgets = forgets || books.retention.historySinceNs() != 0 || history.forgetting() != null;
        return !forgets;
    }

    /**
     * Returns true if a record in memory is where it was made. If all attempts of an order are, then all its notes are in memory too. Books
     * that forget can still have notes of an earlier order with the same number.
     */
    public boolean isYoung(final int record) {
        final RecordTable records = books.records;
        return record != IdIndex.NONE && history != null && keepsAll() && !records.isKept(record)
            && !RecordTable.isAgain(records.words, records.at(record))
            && (records.kind(records.at(record)) == RecordTable.NOTE
                || !RecordRows.isMarked(records.words, records.at(record), RecordTable.TOMBSTONE)); // a tombstone can be renewed
    }

    /** The same for the id that {@link #mayBeNeeded} was last asked for. */
    public boolean isYoung() {
        return isYoung(asked);
    }

    /** History in which {@link #findNeeded} searches. */
    public RecordHistory history() {
        return history;
    }

    /** See {@link Retention#pastNs()}. */
    public long pastNs() {
        return books.retention.pastNs();
    }

    /** Number of records that commands and reads have needed from the history. No part of the state. */
    public long recordsRead() {
        return books.oldRows.rowsFound();
    }

    /** Last record that a {@code recall} names if {@link #findNeeded} was asked for all ids that may need it. */
    public long upTo() {
        return books.retention.lastPast(FURTHER);
    }

    /**
     * Finds the record of an id in memory, or else on disk. Call it only right after {@link #mayBeNeeded} was true for that id.
     *
     * @param row receives the record
     * @return false = the id is new
     */
    public boolean findNeeded(final long idLo, final long idHi, final long floor, final long[] row) {
        final int known = asked;
        lastWords = row;
        lastAt = 0;
        if (known == IdIndex.NONE) {
            return books.oldRows.find(history, idLo, idHi, floor, row);
        }
        final RecordTable records = books.records;
        System.arraycopy(records.words, records.at(known), row, 0, RecordTable.ROW);
        if (!records.isKept(known)) {
            System.arraycopy(records.balances, records.balancesAt(known), row, RecordTable.ROW, RecordTable.BALANCES);
        }
        return true;
    }
}
