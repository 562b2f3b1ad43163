package io.suanpan.engine.log;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import java.util.List;
import java.util.function.LongFunction;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * References of records: order numbers, or other texts that callers know their payments by. Part of a
 * {@link RecordHistory}. A record is named by its timestamp, which no other record has.
 */
public interface ReferenceLog {
    /**
     * Notes that a ledger appends the references of all records after this one. A log that is new, or ends earlier, has lost the
     * ones before, because the ledger keeps none in memory. Before the first {@link #append}.
     *
     * @param ordinal   of the ledger's last record
     * @param timestamp of its last command; later references no longer count
     */
    void continueAfter(long ordinal, long timestamp);

    /**
     * Checks that the log has the newest reference of the ledger's records. If not, its end was lost. After {@link #continueAfter}.
     *
     * @param timestamp of the record with that reference
     */
    default void requireNewest(final long timestamp) {}

    /** Whether some references are lost or damaged. Any thread. */
    default boolean areLost() {
        return false;
    }

    /**
     * Appends the reference of a record. Copies it. Waits while the disk cannot keep up. The ledger's thread only.
     *
     * <p>Commands come in their order. The legs of one command come in theirs, and have neighbouring timestamps, which may fall. A
     * text must stay in its buffer until {@link #endEntry}.
     *
     * @param timestamp of the record, nanoseconds since 1970
     * @param idLo      low half of its id
     * @param idHi      high half of its id
     * @param buffer    buffer with the text
     * @param offset    start of the text: {@link io.suanpan.engine.wire.ReferenceFrames#MAX_BYTES} bytes, with zeros at the end
     */
    void append(long timestamp, long idLo, long idHi, UnsafeBuffer buffer, int offset);

    /** Notes that the id of the last reference is no hash of its text, so that the log need not try that. The ledger's thread only. */
    default void markStep() {}

    /**
     * As {@link #append}, for all legs of a payment, whose timestamps rise by one nanosecond.
     *
     * @param timestamp of the first leg, nanoseconds since 1970
     * @param legs      number of legs
     * @param idLo      low half of the payment's id
     * @param idHi      high half of the payment's id
     * @param buffer    buffer with the text
     * @param offset    start of the text
     */
    default void appendLegs(final long timestamp, final int legs, final long idLo, final long idHi, final UnsafeBuffer buffer,
        final int offset) {
        for (int leg = 1; leg <= legs; leg++) {
            append(timestamp + leg - 1, LegIds.legLo(idHi, idLo, leg), LegIds.legHi(idHi, idLo, leg), buffer, offset);
        }
    }

    /**
     * Notes that the reference which was appended last must be found even after its row was deleted for its age. The ledger keeps an
     * open hold for any time. The ledger's thread only.
     */
    default void outlastRow() {}

    /**
     * Ends a journal entry. Its references are found from now on. The ledger's thread only.
     *
     * @param ordinal of the ledger's last record; the references of all records up to it were appended
     */
    default void endEntry(final long ordinal) {}

    /**
     * Notes which records the ledger has in memory. Their references must be found, however old they are. The ledger's thread only.
     *
     * @param ordinal last record that has left the memory
     */
    default void memoryAfter(final long ordinal) {}

    /**
     * Reads the reference of a record. Any thread; reads the disk.
     *
     * @param timestamp of the record
     * @return null = it has none
     */
    String of(long timestamp);

    /** As {@link #of}, for one thread that asks for many records in the order of their times. */
    default LongFunction<String> forwards() {
        return this::of;
    }

    /**
     * Finds records by their reference. Any thread; reads the disk.
     *
     * @param reference whole text
     * @param most      most ids
     * @return ids of the records, oldest first; null = the history has lost references, and nobody can know all ids
     */
    List<Id128> find(String reference, int most);

    /** Makes all entries durable that have ended. Every snapshot needs it, even without references. Any thread; waits for the disk. */
    void fsync();
}
