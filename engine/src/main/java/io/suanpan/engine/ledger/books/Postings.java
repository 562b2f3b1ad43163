package io.suanpan.engine.ledger.books;

import static io.suanpan.engine.ledger.books.AccountTable.HEADS;
import static io.suanpan.engine.ledger.books.AccountTable.INDEX_HEADS;
import static io.suanpan.engine.ledger.books.RecordTable.LINKS;
import static io.suanpan.engine.ledger.books.RecordTable.TIMESTAMP;

/**
 * Postings of each account, as two chains through all records: its debits and its credits, youngest first. The heads are
 * in the account's row, in the cache line that a posting touches anyway. Each record has the links to its two
 * predecessors.
 *
 * <p>A link has the lower 32 bits of a record's ordinal. The newest records are in memory; from a link to an older one a
 * history can continue. An index with jumps notes one of 64 postings, so that a page of a long chain can start and end
 * anywhere.
 */
public final class Postings {
    public static final int DEBIT = 0;
    public static final int CREDIT = 1;

    /** Postings of one chain from one note in the index to the next, on average. */
    public static final int INDEXED = 64;

    /**
     * Mark on the ordinal at which a chain continues: the chain seems to have no older posting. The link is 0, which from 2^32 on also
     * names a record, and no money was on this side before. Such a record counts only if the history has it.
     */
    public static final long UNLIKELY = 1L << 62;

    private static final int INDEXED_BITS = 6;

    private static final int NONE = -1;
    private static final long LOW = 0xFFFF_FFFFL;
    /** Twice as many as there are on average. */
    private static final int RECORDS_A_NOTE = INDEXED / 4;
    private static final int LEAST_NOTES = 64;

    /** Most postings that wait for the index: those of a full chain. Further ones are not in the index. */
    private static final int MOST_UNINDEXED = 1 << 14;

    private final AccountTable accounts;
    private final RecordTable records;
    private final SkipRing index;
    private final UndoLog undo;
    /** Tells which records statements show. Older ones may have changed copies among them. */
    private final Retention retention;
    private final int[] unindexedRecords = new int[MOST_UNINDEXED];
    private final int[] unindexedOwners = new int[MOST_UNINDEXED];
    private final long[] unindexedTimestamps = new long[MOST_UNINDEXED];
    private int unindexed;
    private long visited;

    public Postings(
        final BookSizes sizes, final AccountTable accounts, final RecordTable records, final Retention retention, final UndoLog undo) {
        this.accounts = accounts;
        this.records = records;
        this.undo = undo;
        this.retention = retention;
        this.index = new SkipRing("postings", notes(sizes), SkipRing.HEADER);
    }

    private static int notes(final BookSizes sizes) {
        return sizes.recordRows() / RECORDS_A_NOTE + LEAST_NOTES;
    }

    /** Makes room for the notes of more records. */
    void enlarge(final BookSizes sizes) {
        final LargerRing larger = index.enlarge(notes(sizes));
        final long[] details = accounts.details;
        for (int ordinal = 1; ordinal <= accounts.size(); ordinal++) {
            final int heads = AccountTable.rowOf(ordinal) + INDEX_HEADS;
            details[heads] = larger.links(details[heads]);
        }
    }

    public long bytes() {
        return index.bytes() + 2L * Integer.BYTES * MOST_UNINDEXED + (long) Long.BYTES * MOST_UNINDEXED;
    }

    public SkipRing notes() {
        return index;
    }

    /** Number of records and notes that reads have visited, which measures their cost. */
    public long visited() {
        return visited + index.visited();
    }

    /** Links a new record to its accounts' chains. An undo restores the accounts' rows, which include the links. */
    public void link(final int record, final int debit, final int credit) {
        final long[] rows = accounts.rows;
        final long debitHeads = rows[debit + HEADS];
        final long creditHeads = rows[credit + HEADS];
        records.words[records.at(record) + LINKS] = (debitHeads & LOW) | (creditHeads & ~LOW);
        final long ordinal = records.inserted() - records.younger(record);
        rows[debit + HEADS] = (debitHeads & ~LOW) | (ordinal & LOW);
        rows[credit + HEADS] = (creditHeads & LOW) | ordinal << 32;
        if (isNoted(ordinal, DEBIT)) {
            leaveForIndex(record, owner(debit, DEBIT));
        }
        if (isNoted(ordinal, CREDIT)) {
            leaveForIndex(record, owner(credit, CREDIT));
        }
    }

    /**
     * Whether the index has a posting: one of {@link #INDEXED}. A hash selects them, so that no regular pattern of
     * payments can avoid it.
     */
    public static boolean isNoted(final long ordinal, final int side) {
        return Mixing.mix(ordinal << 1 | side) >>> (Long.SIZE - INDEXED_BITS) == 0;
    }

    private void leaveForIndex(final int record, final int owner) {
        if (unindexed < MOST_UNINDEXED) {
            unindexedRecords[unindexed] = record;
            unindexedOwners[unindexed] = owner;
            unindexedTimestamps[unindexed] = records.words[records.at(record) + TIMESTAMP];
            unindexed++;
        }
    }

    /** Postings that wait to be indexed. */
    public int unindexed() {
        return unindexed;
    }

    /** Restores an earlier number of postings that wait for the index. */
    public void restore(final int savedUnindexed) {
        unindexed = savedUnindexed;
    }

    /**
     * Adds waiting postings to the index; no chain may be open. It is separate from the posting, because together they
     * are too large for the compiler to inline.
     */
    public void index() {
        for (int i = 0; i < unindexed; i++) {
            note(unindexedRecords[i], unindexedOwners[i], unindexedTimestamps[i]);
        }
        unindexed = 0;
    }

    /** As {@link #index}, but does nothing while the postings can be undone. */
    public void indexIfFinal() {
        if (!undo.isOpen()) {
            index();
        }
    }

    private void note(final int record, final int owner, final long timestamp) {
        final int heads = AccountTable.rowOf(owner >>> 1) + INDEX_HEADS;
        final long before = accounts.details[heads];
        final int shift = (owner & 1) * Integer.SIZE;
        if (undo.isWanted()) {
            undo.keep(accounts.detailsState, heads, 1);
            undo.keep(index.state, index.nextAt(), SkipRing.HEADER);
        }
        final int link = index.add((int) (before >>> shift), owner, timestamp);
        index.words[index.at(link) + SkipRing.OWNER] |= (records.inserted() - records.younger(record)) << Integer.SIZE;
        accounts.details[heads] = (before & ~(LOW << shift)) | (long) link << shift;
    }

    /** Whether statements do not show the oldest records. */
    public boolean hasForgotten() {
        return retention.lastPast(0) > 0;
    }

    /** Time since which statements show all records; 0 = there are none. */
    public long oldestTimestamp() {
        return records.insertionTime(shown() - 1);
    }

    /** Number of the newest records that statements show. */
    private int shown() {
        return (int) (records.inserted() - retention.lastPast(0));
    }

    /** Ordinal of the oldest record that statements show. */
    private long oldest() {
        return retention.lastPast(0) + 1;
    }

    /**
     * Whether the last posting of an account can have an ordinal in a range, both ends included. Below 2^32 it then certainly has. Reads
     * only the account's row.
     */
    public boolean mayEndBetween(final int row, final long from, final long to) {
        final long heads = accounts.rows[row + HEADS];
        final int debit = (int) heads;
        final int credit = (int) (heads >>> Integer.SIZE);
        final long next = Math.min(to, records.inserted()) + 1;
        return Math.max(debit & LOW, credit & LOW) <= to && Math.max(0, Math.max(ordinal(debit, next), ordinal(credit, next))) >= from;
    }

    /**
     * The last posting of one chain.
     *
     * @return its ordinal; 0 or less = there is none. If it has left the memory, this is the youngest record that the link can
     *         name: see {@link #ordinal} and {@link #UNLIKELY}
     */
    public long last(final int row, final int side) {
        final int link = (int) (accounts.rows[row + HEADS] >>> (side * Integer.SIZE));
        final int record = linked(link, side, row, Long.MAX_VALUE);
        return record == NONE ? older(link, oldest(), money(accounts.rows, row + AccountTable.DEBITS_PENDING, side))
            : records.inserted() - records.younger(record);
    }

    /** Time of a posting; 0 = it has left the memory. */
    public long timestamp(final long ordinal) {
        return ordinal < oldest() ? 0 : records.words[records.at(records.rowOf(ordinal)) + TIMESTAMP];
    }

    /**
     * Selects the records of one chain that a page may need: between two times the newest, or the oldest. Where the page
     * may need more, notes the link to the next older one.
     *
     * @param from nanoseconds since 1970, inclusive
     * @param to   nanoseconds since 1970, inclusive
     */
    public void select(final int row, final int side, final long from, final long to, final PageSelection selection) {
        final int youngest = (int) (accounts.rows[row + HEADS] >>> (side * Integer.SIZE));
        final int head = index.head(
            (int) (accounts.details[row + INDEX_HEADS] >>> (side * Integer.SIZE)), owner(row, side));
        final long[] notes = index.words;
        if (selection.isReversed()) {
            final boolean isPast = head != SkipRing.NONE && notes[head + SkipRing.TIMESTAMP] > to;
            walk(isPast ? noted(index.oldestAfter(head, to)) : youngest, row, side, from, to, selection);
            return;
        }
        final long oldest = Math.max(from, oldestTimestamp());
        final boolean isIndexed = head != SkipRing.NONE && notes[head + SkipRing.TIMESTAMP] >= oldest;
        final long depth = isIndexed ? notes[index.oldestAfter(head, oldest - 1) + SkipRing.DEPTH] : 0;
        final int least = selection.limit() / INDEXED;
        for (long more = least + 2 * (int) Math.sqrt(least) + 3L;; more *= 2) { // with so many it is nearly always enough
            selection.clear(side);
            if (!isIndexed || depth + more > notes[head + SkipRing.DEPTH]) {
                walk(youngest, row, side, from, to, selection);
                return;
            }
            final int note = index.atDepth(head, depth + more);
            walk(noted(note), row, side, from, to, selection);
            if (selection.isFull(side) || notes[note + SkipRing.TIMESTAMP] > to) {
                return;
            }
        }
    }

    /** Adds the records of a chain from a link on, backward in time. */
    private void walk(
        final int start, final int row, final int side, final long from, final long to, final PageSelection selection) {
        int link = start;
        int last = NONE;
        int record = linked(link, side, row, Long.MAX_VALUE);
        while (record != NONE) {
            final int at = records.at(record);
            final long timestamp = records.words[at + TIMESTAMP];
            if (timestamp < from || (timestamp <= to && !selection.add(side, at))) {
                return;
            }
            visited++;
            last = record;
            link = (int) (records.words[at + LINKS] >>> (side * Integer.SIZE));
            record = linked(link, side, row, timestamp);
        }
        final long money = last == NONE ? money(accounts.rows, row + AccountTable.DEBITS_PENDING, side)
            : moneyAfter(records.balances, records.balancesAt(last), side) - RecordTable.money(records.words, records.at(last));
        selection.older(side, older(link, oldest(), money));
    }

    /** The youngest record that can precede a posting of a history in its chain: see {@link #ordinal} and {@link #UNLIKELY}. */
    public static long before(final long[] row, final long ordinal, final int side) {
        return older((int) (row[LINKS] >>> (side * Integer.SIZE)), ordinal,
            moneyAfter(row, RecordTable.ROW, side) - RecordTable.money(row, 0));
    }

    private static long older(final int link, final long before, final long moneyBefore) {
        final long ordinal = ordinal(link, before);
        return ordinal > 0 && link == 0 && moneyBefore == 0 ? ordinal | UNLIKELY : ordinal;
    }

    /** Sum of one side of the account that a posting has on this side, from the balances of both accounts. */
    private static long moneyAfter(final long[] balances, final int at, final int side) {
        return money(balances, at + side * (RecordTable.BALANCES / 2), side);
    }

    /** Pending and posted sum of one side, from the four balances of an account. */
    private static long money(final long[] balances, final int at, final int side) {
        return balances[at + 2 * side] + balances[at + 2 * side + 1];
    }

    /**
     * The youngest record that a link can name.
     *
     * @param link   lower half of the record's ordinal
     * @param before ordinal of a record after it
     * @return its ordinal; 0 or less = there is none. If the record with this ordinal is not of the chain, the one that is
     *         lies a multiple of 2^32 before it
     */
    public static long ordinal(final int link, final long before) {
        return before - 1 - ((before - 1 - link) & LOW);
    }

    private int noted(final int note) {
        return (int) (index.words[note + SkipRing.OWNER] >>> Integer.SIZE);
    }

    /** Record that a link names, or {@link #NONE} if statements do not show it. */
    private int linked(final int link, final int side, final int row, final long before) {
        final int younger = (int) records.inserted() - link;
        if (Integer.compareUnsigned(younger, shown()) >= 0) {
            return NONE;
        }
        final int record = records.rowOf(records.inserted() - younger);
        final int at = records.at(record);
        final int ordinal = side == DEBIT ? records.debitOrdinal(at) : records.creditOrdinal(at);
        return records.words[at + TIMESTAMP] < before && ordinal == AccountTable.ordinal(row)
            && !RecordTable.isAgain(records.words, at)
                ? record : NONE;
    }

    private static int owner(final int row, final int side) {
        return AccountTable.ordinal(row) << 1 | side;
    }
}
