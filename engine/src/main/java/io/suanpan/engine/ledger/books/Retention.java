package io.suanpan.engine.ledger.books;

import io.suanpan.engine.state.StateScalars;

/**
 * Rules for how long the ledger remembers an id, and which ids are too old to accept.
 *
 * <p>The ledger knows an id while it is among the newest records and, if a maximum age is set, younger than that. It
 * always knows the id of a live hold. With {@link IdTime#UUIDV7} it refuses an unknown id if the time in that id says
 * that the ledger may have forgotten it.
 */
public final class Retention {
    /**
     * An id may be ahead of the ledger's time by no more: one that is forgotten could otherwise come again as new. No more than
     * clocks differ, either, since an id that is ahead, once forgotten, refuses all others up to its own time.
     */
    public static final long ID_TIME_AHEAD_NS = 10L * 1_000_000_000L;

    static final long NS_A_SECOND = 1_000_000_000L;
    private static final long NS_A_MILLISECOND = 1_000_000L;
    private static final long NONE = -1;
    private static final int MILLIS_SHIFT = 16;
    /** In the year 2109. The bits of a later time are random. */
    private static final long LAST_MILLIS = 1L << 42;

    /** Records that may come between a search of the history and its batch, however small the memory is. */
    private static final int LEAST_AHEAD = 1 << 18;

    private static final long ID_VERSIONS = 1L << 7 | 1L << 8;

    private final RecordTable records;
    /** Records that stay in memory until the current batch ends; only with a history. */
    private int near;
    private boolean hasHistory;
    private boolean remembersAll;
    private long ageNs;
    private long historyAgeNs;
    private boolean idsHaveTime;
    private final PastIdTimes past;
    private long horizon = NONE;
    /** Last record that was not among the newest ones when their number rose; 0 = none. */
    private long passed;

    public Retention(final BookSizes sizes, final RecordTable records) {
        this.records = records;
        this.hasHistory = sizes.remembersAll();
        this.past = new PastIdTimes(sizes.transfers());
        follow(sizes);
    }

    /** Remembers and forgets as other sizes say from now on. */
    void follow(final BookSizes sizes) {
        passed = lastPast(0);
        near = sizes.transfers();
        remembersAll = sizes.remembersAll();
        ageNs = remembersAll ? 0 : sizes.retentionS() * NS_A_SECOND;
        historyAgeNs = remembersAll ? sizes.retentionS() * NS_A_SECOND : 0;
        idsHaveTime = sizes.idTime() == IdTime.UUIDV7 && !remembersAll;
    }

    /** Notes the times of ids from now on, for a history that begins later. */
    void expectHistory() {
        hasHistory = true;
    }

    /** Times in the ids of all records. */
    PastIdTimes past() {
        return past;
    }

    /** Lets more of the newest records stay in memory from now on. */
    void enlarge(final int newest) {
        passed = lastPast(0);
        near = newest;
        past.enlarge(near);
    }

    /** Time up to which the ledger has forgotten ids; 0 = none. Part of the digest. */
    long forgottenUpTo() {
        return remembersAll ? historySinceNs() : Math.max(0, horizon);
    }

    /** Time of the oldest rows of the history that still count; 0 = all count. Only a new record makes it later. */
    public long historySinceNs() {
        return historyAgeNs == 0 ? 0 : Math.max(0, records.youngestInsertion() - historyAgeNs);
    }

    /** False if a row of the history is too old. The ledger then ignores it, even if it is still on disk. */
    public boolean counts(final long[] row) {
        return RecordTable.insertionTime(row, 0) >= historySinceNs();
    }

    /** Newest own time of all ids that the ring has forgotten; negative while there is none. */
    public long horizon() {
        return horizon;
    }

    public void note(final StateScalars scalars) {
        scalars.put("retention.horizon", horizon);
        scalars.put("retention.passed", passed);
        past.note(scalars);
    }

    public void restore(final StateScalars scalars) {
        horizon = scalars.get("retention.horizon");
        passed = scalars.getOrZero("retention.passed");
        past.restore(scalars);
    }

    public void restore(final long savedHorizon) {
        horizon = savedHorizon;
    }

    public void onForgotten(final long idHi) {
        if (idsHaveTime) {
            horizon = Math.max(horizon, idTimeNs(idHi));
        }
    }

    /** Whether a record that the tables still have is young enough to count at a time. */
    public boolean isKnown(final int recordAt, final long now) {
        if (ageNs == 0 || records.isLiveHold(recordAt)) {
            return true;
        }
        long since = records.words[recordAt + RecordTable.TIMESTAMP];
        if (idsHaveTime) {
            since = Math.max(since, idTimeNs(records.words[recordAt + RecordTable.ID_HI]));
        }
        return now - since < ageNs;
    }

    /** Returns true if a record is a live hold that is older than all else that the ledger remembers. */
    public boolean outlastsMemory(final int record, final long now) {
        final long madeNs = records.words[records.at(record) + RecordTable.TIMESTAMP];
        return records.isLiveHold(records.at(record))
            && (remembersAll ? madeNs < historySinceNs() : records.isKept(record) || (ageNs != 0 && now - madeNs >= ageNs));
    }

    /** Whether an id that is not known may be one that was forgotten. */
    public boolean isExpired(final long idHi, final long now) {
        if (!idsHaveTime) {
            return horizon != NONE && idTimeNs(idHi) <= horizon; // ids that were forgotten before the history began
        }
        final long idTime = idTimeNs(idHi);
        return idTime <= horizon || (ageNs != 0 && now - idTime >= ageNs) || idTime - now > ID_TIME_AHEAD_NS;
    }

    /** Notes the time of a new record's id, for {@link #mayBePast}. */
    void onRecord(final long[] words, final int at) {
        if (hasHistory && hasTime(words[at + RecordTable.ID_LO], words[at + RecordTable.ID_HI])) {
            final long idTime = idTimeNs(words[at + RecordTable.ID_HI]);
            if (idTime - words[at + RecordTable.TIMESTAMP] > ID_TIME_AHEAD_NS) {
                past.addAhead(idTime);
            } else {
                past.add(records.inserted(), idTime);
            }
        }
    }

    /**
     * Whether an id may be that of a record that is not among the newest ones. An id with a time (UUIDv7, and the legs of
     * a payment with such an id) is new if that time is later than all of them.
     */
    public boolean mayBePast(final long idLo, final long idHi) {
        return mayBePast(idLo, idHi, 0);
    }

    /** As {@link #mayBePast(long, long)}, after a number of further records. */
    public boolean mayBePast(final long idLo, final long idHi, final int further) {
        final long pastNs = pastNs(further);
        return mayBePast(idLo, idHi, pastNs) || isAhead(idLo, idHi, pastNs);
    }

    /** Whether the time in an id is among those that were far ahead of their record, and records of the past exist. */
    public boolean isAhead(final long idLo, final long idHi, final long pastNs) {
        return pastNs != NONE && hasTime(idLo, idHi) && past.isAhead(idTimeNs(idHi));
    }

    /**
     * As {@link #mayBePast(long, long)}, for callers that know {@link #pastNs} from elsewhere. Does not know of ids whose time
     * is far ahead of their record.
     *
     * @param idLo   low half of the id
     * @param idHi   high half of the id
     * @param pastNs newest time in the ids of records that are not among the newest ones
     * @return false = the id is certainly not that of such a record
     */
    public static boolean mayBePast(final long idLo, final long idHi, final long pastNs) {
        return pastNs != NONE && (!hasTime(idLo, idHi) || idTimeNs(idHi) <= pastNs);
    }

    /** Time up to which an id with a time may be that of a record that is not among the newest ones; -1 = there is none. */
    public long pastNs() {
        return pastNs(0);
    }

    private long pastNs(final int further) {
        return remembersAll ? past.newest(lastPast(further)) : NONE;
    }

    /** Whether a history has all records. */
    public boolean remembersAll() {
        return remembersAll;
    }

    /** Warning for operators that says which ids are forgotten; null = none. */
    public String forgetting() {
        if (remembersAll) {
            return historyAgeNs == 0 ? null : "it forgets ids after " + historyAgeNs / NS_A_SECOND + " s";
        }
        return "it has no history, and remembers only the newest " + near + " ids"
            + (ageNs == 0 ? "" : ", each for at most " + ageNs / NS_A_SECOND + " s");
    }

    /** Whether the tables are made for a history that has not begun. */
    public boolean awaitsHistory() {
        return hasHistory && !remembersAll;
    }

    /** Whether a record in the ring is among the newest ones after a number of further records. */
    boolean isNear(final int record, final int further) {
        return records.younger(record) + further < near;
    }

    /** Number of the newest records that stay in memory until the current batch ends. */
    public int near() {
        return near;
    }

    /** Last record that is not among the newest ones after a number of further records; 0 = there is none. */
    public long lastPast(final int further) {
        return Math.max(passed, records.inserted() + further - near);
    }

    /** Last record among which a node must search for a batch that it submits now. The later ones will still be in memory. */
    public long lastToSearch() {
        return lastPast(0) + Math.max(near / 8, LEAST_AHEAD);
    }

    /** Ids that follow from references are of version 8 too, but random: most of them name a time after the last one. */
    private static boolean hasTime(final long idLo, final long idHi) {
        return idLo >>> 62 == 2 && (ID_VERSIONS >>> (idHi >>> 12 & 15) & 1) != 0 && idHi >>> MILLIS_SHIFT < LAST_MILLIS;
    }

    private static long idTimeNs(final long idHi) {
        final long millis = idHi >>> MILLIS_SHIFT;
        return millis > Long.MAX_VALUE / NS_A_MILLISECOND ? Long.MAX_VALUE : millis * NS_A_MILLISECOND;
    }
}
