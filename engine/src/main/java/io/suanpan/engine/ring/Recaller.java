package io.suanpan.engine.ring;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.books.Retention;
import io.suanpan.engine.log.RecordHistory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the history for batches that may need records which have left memory. Usually the submitting thread does it, so
 * that batches keep their order. If the ledger nevertheless refuses a batch, a thread of the host reads the history
 * and submits the batch again. The client gets only the last answer.
 *
 * <p>If the history has lost records, it cannot tell whether an old id is new. The ledger then decides with the records
 * that were found, and may refuse the batch: {@link ResultCode#RECALL_NEEDED}.
 */
final class Recaller {
    private static final int NEEDED = ResultCode.RECALL_NEEDED.number();
    private static final int RECALL = Operation.RECALL.number();
    private static final int RECORD = Operation.RECORD.number();
    private static final int FRAMES_A_RECORD = 2;
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final RecordHistory history;
    private final LedgerProgress progress;
    private final Ingress ring;
    private final HistoryReader reader;

    Recaller(final RecordHistory history, final LedgerProgress progress, final Ingress ring, final HistoryReader reader) {
        this.history = history;
        this.progress = progress;
        this.ring = ring;
        this.reader = reader;
    }

    /** Handler of a batch that was submitted with records before it. It passes on only the results of the batch. */
    private record Behind(int frames, ResultHandler handler) implements ResultHandler {
        @Override
        public void onResults(final ResultBatch results) {
            results.frames().skip(frames);
            handler.onResults(results);
        }

        @Override
        public void onUnknown(final Throwable cause) {
            handler.onUnknown(cause);
        }
    }

    /** Handler of a batch that was submitted again. It passes on every answer, also a refusal. */
    private record Last(ResultHandler handler) implements ResultHandler {
        @Override
        public void onResults(final ResultBatch results) {
            handler.onResults(results);
        }

        @Override
        public void onUnknown(final Throwable cause) {
            handler.onUnknown(cause);
        }
    }

    /**
     * Records of the ids in a batch.
     *
     * @param records records that the history has
     * @param isWhole whether all other ids certainly have no record
     */
    private record Found(List<long[]> records, boolean isWhole) {}

    /** Submits a batch after the records that it needs. */
    Submission submit(final CommandBatch commands, final ResultHandler handler) {
        if (!mayNeedHistory(commands)) {
            return ring.submit(commands, handler);
        }
        final long upTo = history.written();
        final Found found = find(commands);
        final List<long[]> records = found.records;
        if (!found.isWhole || records.size() > (CommandBatch.MAX_COMMANDS - commands.count()) / FRAMES_A_RECORD) {
            return ring.submit(commands, handler);
        }
        final CommandBatch recall = recall(upTo, records);
        return ring.submit(recall, commands, new Behind(recall.count(), handler));
    }

    private boolean mayNeedHistory(final CommandBatch commands) {
        final long pastNs = progress.pastNs();
        if (pastNs < 0) {
            return false; // all records are in memory
        }
        final UnsafeBuffer buffer = commands.buffer();
        for (int i = 0; i < commands.count(); i++) {
            final int offset = i << CommandFrame.SHIFT;
            final int operation = CommandFrame.operation(buffer, offset);
            if (Operation.namesRecord(operation) && (Retention.mayBePast(
                CommandFrame.idLo(buffer, offset), CommandFrame.idHi(buffer, offset), pastNs)
                || (CommandFrame.namesOther(buffer, offset)
                    && Retention.mayBePast(CommandFrame.referenceLo(buffer, offset), CommandFrame.referenceHi(buffer, offset), pastNs)))) {
                return true;
            }
        }
        return false;
    }

    /** Whether the ledger refused a batch because it needs the history, and the batch must be submitted again. */
    static boolean isNeeded(final ResultBatch results, final ResultHandler handler) {
        return results.resultCode(0) == NEEDED && !(handler instanceof Last);
    }

    /** Reads the history for a refused batch, and submits the batch again. Copies the commands. Egress thread. */
    void repeat(final RingMemory memory, final long first, final int count, final ResultHandler handler) {
        final CommandBatch commands = new CommandBatch(Math.min(count, CommandBatch.MAX_COMMANDS));
        for (long at = first; at < first + count; at++) {
            final int offset = memory.commandOffset(at);
            final int operation = CommandFrame.operation(memory.commands, offset);
            if (operation != RECALL && operation != RECORD) {
                commands.add(memory.commands, offset);
                CommandFrame.control(commands.buffer(), (commands.count() - 1) << CommandFrame.SHIFT, 0);
            }
        }
        final ResultHandler client = handler instanceof Behind behind ? behind.handler : handler;
        if (!reader.run(() -> repeat(commands, client))) {
            client.onUnknown(HistoryReader.closed());
        }
    }

    private void repeat(final CommandBatch commands, final ResultHandler handler) {
        try {
            final long upTo = history.written();
            final Found found = find(commands);
            final List<long[]> records = found.records;
            final int most = found.isWhole ? (CommandBatch.MAX_COMMANDS - commands.count()) / FRAMES_A_RECORD : 0;
            int done = 0;
            while (records.size() - done > most) { // these records stay in memory until the rest has been sent
                final int next = Math.min(records.size(), done + CommandBatch.MAX_COMMANDS / FRAMES_A_RECORD);
                submitAgain(null, recall(upTo, records.subList(done, next)), new Behind(0, ignored()));
                done = next;
            }
            if (!found.isWhole) {
                submitAgain(null, commands, new Last(handler));
                return;
            }
            final CommandBatch recall = recall(upTo, records.subList(done, records.size()));
            submitAgain(recall, commands, new Behind(recall.count(), handler));
        } catch (final Throwable e) { // also an Error: the client waits for its answer
            handler.onUnknown(e);
        }
    }

    private Found find(final CommandBatch commands) {
        final List<long[]> records = new ArrayList<>();
        final Set<Long> found = new HashSet<>();
        final long[] record = new long[RecordHistory.ROW];
        final UnsafeBuffer buffer = commands.buffer();
        for (int i = 0; i < commands.count(); i++) {
            final int offset = i << CommandFrame.SHIFT;
            record[0] += history.touch(CommandFrame.idLo(buffer, offset), CommandFrame.idHi(buffer, offset));
        }
        boolean isWhole = true;
        for (int i = 0; i < commands.count(); i++) {
            final int offset = i << CommandFrame.SHIFT;
            if (Operation.namesRecord(CommandFrame.operation(buffer, offset))) {
                isWhole &= find(CommandFrame.idLo(buffer, offset), CommandFrame.idHi(buffer, offset), record, found, records);
                isWhole &= find(CommandFrame.referenceLo(buffer, offset), CommandFrame.referenceHi(buffer, offset), record, found, records);
            }
        }
        return new Found(records, isWhole);
    }

    /** Adds the record of an id, if the history has it. Returns false if the history may have lost it. */
    private boolean find(
        final long idLo, final long idHi, final long[] record, final Set<Long> found, final List<long[]> records) {
        final long ordinal = (idLo | idHi) == 0 ? 0 : history.find(idLo, idHi, record);
        if (ordinal > 0 && found.add(ordinal)) {
            records.add(record.clone());
        }
        return ordinal != RecordHistory.LOST;
    }

    /** Commands that the node sends before a batch: up to where it has read the history, and the records that it found. */
    private static CommandBatch recall(final long upTo, final List<long[]> records) {
        final CommandBatch recall = CommandBatch.recall(FRAMES_A_RECORD * records.size(), upTo);
        records.forEach(recall::record);
        return recall;
    }

    /** Submits a batch that was accepted before, as soon as there is room. */
    private void submitAgain(final CommandBatch before, final CommandBatch batch, final ResultHandler handler) {
        Submission submission = ring.submit(before, batch, handler);
        while (submission == Submission.OVERLOADED) {
            LockSupport.parkNanos(PAUSE_NS);
            submission = ring.submit(before, batch, handler);
        }
        if (submission != Submission.ACCEPTED) {
            throw new IllegalStateException("the node was closed while it read the history; the batch was not applied");
        }
    }

    private static ResultHandler ignored() {
        return new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {
                // if a record is missing, the batch after the records is refused, and its handler reports that
            }

            @Override
            public void onUnknown(final Throwable cause) {
                // the batch after the records fails in the same way, and its handler reports that
            }
        };
    }
}
