package io.suanpan.replication.state;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.journal.entry.JournalPoint;
import java.util.SortedMap;
import org.agrona.concurrent.IdleStrategy;

/** State as part of the cluster's snapshots. The service's thread calls it. */
public interface SnapshotStream {
    /**
     * Writes the state, which does not change meanwhile.
     *
     * @param ledger      ledger with the state
     * @param parameters  ledger parameters
     * @param journal     end of every member's journal after the state; null = members keep no journal
     * @param publication publication of the snapshot's recording
     * @param idle        idle strategy for waiting
     */
    void write(
        Ledger ledger, SortedMap<String, String> parameters, JournalPoint journal, ExclusivePublication publication, IdleStrategy idle);

    /**
     * Captures the state, so that another thread can write it while the ledger continues.
     *
     * @param memory keeps what the ledger changes meanwhile
     */
    Captured capture(Ledger ledger, SortedMap<String, String> parameters, ImageMemory memory);

    /**
     * Reads a state.
     *
     * @param context settings of the new ledger
     * @param image   replay of the snapshot's recording
     * @param idle    idle strategy for waiting
     * @return a ledger with the state, whose digest was checked
     */
    Ledger read(LedgerContext context, Image image, IdleStrategy idle);

    /** State that waits to be written, by one thread. */
    interface Captured extends AutoCloseable {
        /**
         * Writes the same messages as {@link SnapshotStream#write}.
         *
         * @param beforeEnd runs before the last message, which makes the snapshot whole
         */
        void write(JournalPoint journal, ExclusivePublication publication, IdleStrategy idle, Runnable beforeEnd);

        /** Lets the ledger continue, whatever was written. */
        @Override
        void close();
    }
}
