package io.suanpan.journal;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.file.OwnerOnly;
import io.suanpan.engine.ledger.IdMemory;
import io.suanpan.engine.ledger.LateHistory;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.Numbering;
import io.suanpan.engine.log.RecordHistory;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Commands that begin the history of a ledger that had none: the upgrade, the records of forgotten holds, and a checkpoint. They
 * follow the last old command by one nanosecond each, so the same input always gives the same ledger.
 */
public final class MigratedJournal implements AutoCloseable {
    private static final int FRAMES_AN_ENTRY = 1 << 10;

    private final Ledger ledger;
    private final LateHistory end;
    /** Records of forgotten holds. There can be more than the heap holds. */
    private final Path file;
    private final DataOutputStream holds;
    private final UnsafeBuffer results = new UnsafeBuffer(new byte[FRAMES_AN_ENTRY * ResultFrame.BYTES]);
    private long holdCount;

    /** Sequence of the upgrade, if the replay has passed it; 0 = it has not. */
    private long upgradeSequence;

    /** Begins before the replay of the old commands. */
    public MigratedJournal(final Ledger ledger, final Path directory) throws IOException {
        this.ledger = ledger;
        end = new LateHistory(ledger);
        file = directory.resolve("forgotten-holds");
        holds = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(OwnerOnly.createFile(file))));
    }

    /** Follows the replay. Call it after each entry. */
    public void onEntry() {
        if (upgradeSequence == 0 && !new IdMemory(ledger).forgets()) {
            upgradeSequence = ledger.sequence();
        }
        try {
            for (final long[] record : end.takeForgottenHolds()) {
                for (final long word : record) {
                    holds.writeLong(word);
                }
                holdCount++;
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** Appends the upgrade, as the last command in the old files. */
    public void upgrade(final ChronicleCommandLog log, final long logPosition) {
        apply(end.upgrade(), log, logPosition);
        onEntry();
    }

    /** Whether the checkpoint after the upgrade is missing. */
    public boolean isUnfinished() {
        return ledger.checkpoints().lastSequence() < upgradeSequence;
    }

    /** Appends the other commands. */
    public void finish(final ChronicleCommandLog log, final RecordHistory history, final long logPosition) throws IOException {
        holds.close();
        final CommandBatch batch = new CommandBatch(FRAMES_AN_ENTRY);
        final long[] record = new long[RecordHistory.ROW];
        final long[] newest = new long[RecordHistory.ROW];
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            for (long hold = 0; hold < holdCount; hold++) {
                for (int i = 0; i < RecordTable.ROW; i++) {
                    record[i] = in.readLong();
                }
                // If the id was used again, its later record counts.
                if (history.find(record[RecordHistory.ID_LO], record[RecordHistory.ID_HI], newest) == 0
                    || newest[RecordTable.TIMESTAMP] <= record[RecordTable.TIMESTAMP]) {
                    batch.record(record);
                }
                if (batch.count() == batch.capacity()) {
                    apply(batch, log, logPosition);
                }
            }
        }
        batch.lookup(Operation.CHECKPOINT);
        apply(batch, log, logPosition);
    }

    private void apply(final CommandBatch batch, final ChronicleCommandLog log, final long logPosition) {
        final FrameWindow frames = new FrameWindow(CommandFrame.BYTES).wrap(batch.buffer(), batch.count());
        Numbering.number(frames, 0, ledger.sequence(), ledger.timestamp(), ledger.rules());
        log.append(frames, ledger.sequence(), ledger.digest(), ledger.bookDate(), logPosition);
        log.commit();
        ledger.apply(frames, new FrameWindow(ResultFrame.BYTES).wrap(results, batch.count()));
        batch.clear();
    }

    @Override
    public void close() throws IOException {
        holds.close();
        Files.delete(file);
    }
}
