package io.suanpan.engine.stages;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.host.HistoryReader;
import io.suanpan.engine.host.PreparedBatch;
import io.suanpan.engine.ledger.books.FoundRecords;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Submits each batch after its {@linkplain PreparedBatch preparation}. The submitting thread prepares it, so that batches keep their order.
 * If the ledger's guard refuses the batch, a thread of the host prepares and submits it again. The client gets only the last answer.
 *
 * <p>If the history has lost records, it cannot tell whether an old id is new. The ledger then decides with the records
 * that were found, and may refuse the batch: {@link ResultCode#RECALL_NEEDED}. Only then are reads numbered, and their records recalled.
 */
final class Recaller {
    private static final int NEEDED = ResultCode.RECALL_NEEDED.number();
    private static final int RECALL = Operation.RECALL.number();
    private static final int RECORD = Operation.RECORD.number();
    private static final int FRAMES_A_RECORD = PreparedBatch.FRAMES_A_RECORD;
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(100);

    /** Null = the ledger has none. */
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
     * Submits a batch after the records that it needs. Hashes its numbers, which the ledger's thread would do otherwise.
     *
     * @param isRead whether it only reads. Its records then travel beside the ring, and enter neither the journal nor the ledger
     */
    Submission submit(final CommandBatch commands, final boolean isRead, final ResultHandler handler) {
        final boolean searches = history != null && PreparedBatch.needsSearch(commands, progress.pastNs());
        if (!searches && (isRead || commands.references() == 0)) {
            return ring.submit(null, commands, null, isRead ? FoundRecords.NONE : null, handler);
        }
        try (PreparedBatch found = PreparedBatch.of(commands, progress.hasOlderRecords())) {
            if (searches) {
                found.search(history, progress.lastToSearch());
            }
            if (found.isPutOff()) {
                return Submission.OVERLOADED; // the port sends it again from a thread that may wait
            }
            if (isRead && found.isWhole()) {
                return ring.submit(found.recall(found.records().size()), commands, null, FoundRecords.of(found.records()), handler);
            }
            final boolean recalls = searches && found.isWhole()
                && found.records().size() <= (CommandBatch.MAX_COMMANDS - commands.count()) / FRAMES_A_RECORD;
            return ring.submit(recalls ? found.recall(0) : null, commands, found.frameIds(), null, handler);
        }
    }

    /** Whether the ledger refused a batch because it needs the history, and the batch must be submitted again. */
    boolean isNeeded(final ResultBatch results, final ResultHandler handler) {
        return results.resultCode(0) == NEEDED && history != null && !(handler instanceof Last);
    }

    /** Reads the history for a refused batch, and submits the batch again. Copies the commands. Egress thread. */
    void repeat(final RingMemory memory, final long first, final int count, final ResultHandler handler) {
        final boolean isRead = memory.slot(first).isRead;
        final CommandBatch commands = new CommandBatch(Math.min(count, CommandBatch.MAX_COMMANDS));
        for (long at = first + memory.slot(first).before; at < first + count; at++) {
            final int offset = memory.commandOffset(at);
            final int operation = CommandFrame.operation(memory.commands, offset);
            if (operation != RECALL && operation != RECORD) {
                commands.add(memory.commands, offset);
                CommandFrame.control(commands.buffer(), (commands.count() - 1) << CommandFrame.SHIFT, 0);
            }
        }
        if (!reader.run(() -> repeat(commands, isRead, handler))) {
            handler.onUnknown(HistoryReader.closed());
        }
    }

    private void repeat(final CommandBatch commands, final boolean isRead, final ResultHandler handler) {
        try (PreparedBatch found = PreparedBatch.of(commands, progress.hasOlderRecords())) {
            found.search(history, Long.MAX_VALUE);
            final List<long[]> records = found.records();
            if (isRead && found.isWhole()) {
                submitAgain(found.recall(records.size()), commands, FoundRecords.of(records), handler);
                return;
            }
            final int most = found.isWhole() ? (CommandBatch.MAX_COMMANDS - commands.count()) / FRAMES_A_RECORD : 0;
            int done = 0;
            while (records.size() - done > most) { // these records stay in memory until the rest has been sent
                final int next = Math.min(records.size(), done + CommandBatch.MAX_COMMANDS / FRAMES_A_RECORD);
                submitAgain(null, found.part(done, next), null, ignored());
                done = next;
            }
            if (!found.isWhole()) {
                submitAgain(null, commands, null, new Last(handler));
                return;
            }
            submitAgain(found.recall(done), commands, null, handler);
        } catch (final Throwable e) { // also an Error: the client waits for its answer
            handler.onUnknown(e);
        }
    }

    /** Submits a batch that was accepted before, as soon as there is room. */
    private void submitAgain(final CommandBatch before, final CommandBatch batch, final FoundRecords found, final ResultHandler handler) {
        Submission submission = ring.submit(before, batch, null, found, handler);
        while (submission == Submission.OVERLOADED) {
            LockSupport.parkNanos(PAUSE_NS);
            submission = ring.submit(before, batch, null, found, handler);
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
