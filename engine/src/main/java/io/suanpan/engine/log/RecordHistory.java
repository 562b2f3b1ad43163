package io.suanpan.engine.log;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.state.Lineage;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Store of every record that a ledger has made: transfers, holds, refunds and declined ids. The ledger keeps the newest
 * records in memory; the history has them all, on disk.
 *
 * <p>Records are rows of {@value #ROW} words: a row of {@link io.suanpan.engine.ledger.books.RecordTable}, and behind it the
 * balances after the posting. They have ordinals without a gap, from 1. A record that changes is appended again under a
 * new ordinal; the newest row of an id counts. Only the first row of a posting is in statements.
 */
public interface RecordHistory extends AutoCloseable {
    /** Words of a row. */
    int ROW = RecordTable.ROW + RecordTable.BALANCES + RecordTable.UNCONFIRMED;
    /** Index in a row of its first word of {@link RecordTable#UNCONFIRMED}. */
    int UNCONFIRMED_AT = RecordTable.ROW + RecordTable.BALANCES;
    /** Stands for all accounts in {@link #disputes}. */
    int ALL_ACCOUNTS = -1;
    /** Index of the low half of the id in a row. */
    int ID_LO = 0;
    /** Index of the high half of the id in a row. */
    int ID_HI = 1;
    /** Answer of {@link #find}: the history has lost rows, and the id may be that of one of them. */
    long LOST = -1;
    /** Words of an id for {@link #sift}. */
    int SIFTED_WORDS = 4;

    /**
     * Appends rows. Waits while the disk cannot keep up. The ledger's thread only.
     *
     * <p>The history may read the rows until they are {@link #written()}. Until then the caller must not change them, except
     * the words {@link RecordTable#KIND} and {@link RecordTable#REFUNDED}. The history keeps the values that these have now.
     *
     * @param ordinal    the last ordinal + 1
     * @param count      number of rows
     * @param words      memory of the records, which follow each other
     * @param at         index of their first word
     * @param balances   memory of the balances after each of them
     * @param balancesAt index of the first balance
     * @param unconfirmed memory of the unconfirmed balances after each of them
     * @param unconfirmedAt index of the first of these
     */
    void append(long ordinal, int count, long[] words, int at, long[] balances, int balancesAt, long[] unconfirmed, int unconfirmedAt);

    /**
     * Notes the start or the end of a long entry. While the ledger applies it, the disk is free and one core is busy. The ledger's
     * thread only.
     */
    default void ledgerBusy(final boolean value) {}

    /** Returns true if the rows and references of a small entry can be appended without waiting. The ledger's thread only. */
    default boolean hasRoom() {
        return false;
    }

    /** Notes the rules that the ledger follows from now on: they decide the format of the files. The ledger's thread only. */
    default void rules(final RulesVersion value) {}

    /** Identity and epoch of the ledger that has written this history; {@link Lineage#NONE} = unknown. */
    default Lineage lineage() {
        return Lineage.NONE;
    }

    /** Stores identity and epoch of the ledger. Waits for the disk if they are new. The ledger's thread only. */
    default void lineage(final Lineage value) {}

    /**
     * Passes on the first fault that stops the writing of rows or references; at once if it has already happened. The handler runs on
     * any thread.
     */
    default void onFault(final Consumer<RuntimeException> handler) {}

    /**
     * Tests many ids together, so that the processor waits for all their memory at once. Any thread; reads only memory.
     *
     * @param ids   for each id: its low half, its high half, and two words that this method may overwrite
     * @param count number of ids, from 1 to 64
     * @param upTo  {@link Long#MAX_VALUE} = any row. The test is then quicker, and lets more new ids pass
     * @return a bit for each id, the lowest first; 0 = it has no row up to the ordinal, and none is lost
     */
    default long sift(final long[] ids, final int count, final long upTo) {
        return -1L >>> (Long.SIZE - count);
    }

    /**
     * As {@link #sift(long[], int, long)}, for ids with {@linkplain #floor floors}.
     *
     * @param mayRead whether it may read the disk, for many ids at once
     */
    default long sift(final long[] ids, final long[] floors, final int count, final long upTo, final boolean mayRead) {
        return sift(ids, count, upTo);
    }

    /** Returns false if a {@link #floor} would save nothing now. Any thread. */
    default boolean hasFloors() {
        return false;
    }

    /**
     * Finds the <em>floor</em> of a number: a row up to which no known number equals it. A search for an id that is a hash of the number
     * may skip most of these rows. Rows whose number is not known are always searched. Any thread; reads only memory.
     *
     * @param numberAt offset of the number, which ends with a zero or at its limit
     * @param scopeAt  the same for its scope; -1 = it has none
     * @return 0 = nothing is skipped
     */
    default long floor(final UnsafeBuffer buffer, final int numberAt, final int scopeAt) {
        return 0;
    }

    /** Returns true if {@link #find} may read the disk for an id, among the rows up to an ordinal. Any thread; reads only memory. */
    default boolean mayHave(final long idLo, final long idHi, final long upTo) {
        return true;
    }

    /** The same for an id with a {@linkplain #floor floor}. */
    default boolean mayHave(final long idLo, final long idHi, final long floor, final long upTo) {
        return mayHave(idLo, idHi, upTo);
    }

    /**
     * Finds the newest row of an id among those up to {@link #written()}. Any thread; reads the disk.
     *
     * @param idLo low half of the id
     * @param idHi high half of the id
     * @param row  receives {@value #ROW} words
     * @return ordinal of the row; 0 = there is none; {@link #LOST} = nobody can know
     */
    long find(long idLo, long idHi, long[] row);

    /** As {@link #find(long, long, long[])}, but may ignore the rows after an ordinal, which the caller has in memory. */
    default long find(final long idLo, final long idHi, final long upTo, final long[] row) {
        return find(idLo, idHi, row);
    }

    /** The same for an id with a {@linkplain #floor floor}. */
    default long find(final long idLo, final long idHi, final long floor, final long upTo, final long[] row) {
        return find(idLo, idHi, upTo, row);
    }

    /** Id that is about to be searched, with its {@linkplain #floor floor}. */
    record Wanted(long idLo, long idHi, long floor) {}

    /**
     * Lets other threads search some ids now, if reads wait for the disk. {@link #find} then waits less. Any thread; does not wait.
     *
     * @param ids is asked only in that case, before this method returns
     */
    default void searchAhead(final Supplier<List<Wanted>> ids, final long upTo) {}

    /**
     * Reads a row. Any thread; reads the disk.
     *
     * @param ordinal from 1 to {@link #written()}
     * @param row     receives {@value #ROW} words
     * @return false = the row is lost, or was deleted for its age
     */
    boolean read(long ordinal, long[] row);

    /** Receiver of rows. */
    @FunctionalInterface
    interface RowVisitor {
        /** Called with a row that begins at an index of an array. It is valid during the call. */
        void onRow(long ordinal, long[] words, int at);
    }

    /**
     * Reads the rows from one ordinal to another, in order. Any thread; reads the disk.
     *
     * @return false = one of them is lost, or was deleted for its age
     */
    default boolean readAll(final long first, final long last, final RowVisitor visitor) {
        final long[] row = new long[ROW];
        for (long ordinal = first; ordinal <= last; ordinal++) {
            if (!read(ordinal, row)) {
                return false;
            }
            visitor.onRow(ordinal, row, 0);
        }
        return true;
    }

    /**
     * Gives a row the newest state of its record. The balances stay. Any thread; reads the disk if the record has changed.
     *
     * @param row first row of a posting
     */
    void refresh(long[] row);

    /** As {@link #refresh}. Returns false if the newest state may be lost. */
    default boolean tryRefresh(final long[] row) {
        refresh(row);
        return true;
    }

    /**
     * Finds a place in an account's chain of debits or credits from which on a reader can follow the links. Any thread;
     * reads the disk.
     *
     * @param account   ordinal of the account
     * @param side      {@link io.suanpan.engine.ledger.books.Postings#DEBIT} or CREDIT
     * @param timestamp nanoseconds since 1970
     * @return ordinal of a posting after that time, with few others of the chain between; 0 = none is known
     */
    long after(int account, int side, long timestamp);

    /**
     * Finds the newest postings of disputes up to a time. Any thread; reads the disk.
     *
     * @param account ordinal of the account, or {@link #ALL_ACCOUNTS}
     * @return null = the history has no index of them for that time
     */
    default DisputeIds disputes(final int account, final long toNs, final int most) {
        return null;
    }

    /** Last ordinal that {@link #find} can find; 0 = none. Any thread. */
    long written();

    /** Last ordinal that survives a power loss, with all before it; 0 = none. Any thread. */
    long durable();

    /**
     * Makes all appended rows {@link #written() written} and {@link #durable() durable}. The ledger's thread only.
     */
    void fsync();

    /**
     * Continues after an earlier ordinal, because the ledger restarts from a snapshot. Rows after it no longer count and
     * will be appended again. Before the first {@link #append}.
     *
     * @param ordinal from 0 to {@link #durable()}
     */
    void continueAfter(long ordinal);

    /**
     * Replaces the copy of this history, from which another node can be made while this one runs. The copy has everything up
     * to {@link #written()}. Any thread.
     */
    default void copy() {}

    /** Returns true if {@link #copy} would make the first copy. Any thread. */
    default boolean lacksCopy() {
        return false;
    }

    /**
     * Begins anew, because rows are missing that the ledger no longer has in memory. Before the first {@link #append}.
     *
     * @param ordinal last ordinal that is lost, with all before it
     */
    void beginAfter(long ordinal);

    /** Returns true if it lacks the records before {@link #beginAfterForgotten}, and has deleted none for their age. */
    default boolean beganLate() {
        return false;
    }

    /** As {@link #beginAfter}, for records that a ledger without a history has forgotten. Their ids count as new. */
    default void beginAfterForgotten(final long ordinal) {
        beginAfter(ordinal);
    }

    /**
     * Allows the history to delete old rows. It may do so much later. Any thread.
     *
     * @param timeNs time of the oldest rows that a start from any snapshot in use can need
     */
    default void deleteBefore(final long timeNs) {}

    /** Time since which no row was deleted for its age; 0 = none was. Any thread. */
    default long keptSinceNs() {
        return 0;
    }

    /** Text for operators that says which ids this history does not keep; null = it keeps all. */
    default String forgetting() {
        return null;
    }

    /** References of the records. */
    ReferenceLog references();

    /**
     * Last row that is lost, with all before it. For ids that may be among them, {@link #find} answers {@link #LOST}.
     *
     * @return 0 = no row is lost, or all were rebuilt
     */
    long lost();

    /** Fsyncs everything and closes the files. */
    @Override
    void close();
}
