package io.suanpan.backoffice.past;

import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.engine.state.StateException;
import io.suanpan.engine.wire.Extension;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Books of a stopped node as they were after a given command or at a given time. Answers reads as the node would have
 * then, and refuses commands that would change the books. Writes nothing to the directory.
 */
public final class PastBooks implements Submitter, AutoCloseable {
    private final Suanpan engine;
    private final PastLog log;
    private final Until until;

    private PastBooks(final Suanpan engine, final PastLog log, final Until until) {
        this.engine = engine;
        this.log = log;
        this.until = until;
    }

    /**
     * Opens the books.
     *
     * @param context  settings of the ring, without ledger and log. Its clock stamps the reads: it must stay at {@link
     *                 #timeNs()} after the opening; otherwise holds would expire between reads
     * @param ledger   returns the ledger's context for the parameters in the journal
     * @param files    files of a stopped node and its archives
     * @param until    end of the replay
     * @param progress receives the progress of the replay
     * @throws PastFailedException if they cannot be opened
     */
    public static PastBooks open(
        final SuanpanContext context, final Function<SortedMap<String, String>, LedgerContext> ledger, final JournalFiles files,
        final SnapshotCatalog snapshots, final Until until, final JournalProgress progress) {
        try {
            DirectoryLock.requireFree(files.directory());
            if (files.archives().isEmpty() && !JournaledParameters.hasJournal(files.directory())) {
                throw new PastFailedException(files.directory() + ": has no journal", null);
            }
            context.ledger(ledger.apply(JournaledParameters.read(files)));
            final PastStates states = new PastStates(files, snapshots);
            final Function<CatalogEntry, PastBooks> loader = start -> {
                final PastLog log = new PastLog(files, until, progress);
                return new PastBooks(Suanpan.open(context.commandLog(log).warnings(unused -> {}).state(fresh -> {
                    states.load(start, fresh, context.ledger().parameters());
                    log.startsAt(fresh.sequence(), fresh.timestamp());
                })), log, until);
            };
            final PastBooks books = states.open(true, start -> until.includes(start.sequence(), start.header().facts().timestamp()),
                loader::apply);
            return books != null ? books : loader.apply(null); // its log reports the missing beginning, if it needs that
        } catch (final DirectoryInUseException | DamagedJournalException | ReplayException | StateException e) {
            throw new PastFailedException(e.getMessage(), e);
        }
    }

    /**
     * Checks that a batch has only reads.
     *
     * @throws ReadOnlyException if a command would change the books
     */
    public void requireReads(final CommandBatch batch) {
        for (int i = 0; i < batch.count(); i++) {
            final int number = CommandFrame.operation(batch.buffer(), i << CommandFrame.SHIFT);
            if (!Operation.isRead(number) && number != Extension.OPERATION) {
                throw new ReadOnlyException(Operation.ofNumber(number).text()
                    + " would change the books. These are the books at sequence " + log.lastSequence() + "; only reads are allowed");
            }
        }
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        requireReads(batch);
        return new Node(engine, Durability.MEMORY).submit(batch, handler); // with the scopes of orders
    }

    /** Time that the books show, in nanoseconds since 1970: the limit, or the time of the last command in it. */
    public long timeNs() {
        return until.isBySequence() ? log.lastTimestamp() : until.timeNs();
    }

    /** Node with the past state, for its names. */
    public Node node() {
        return new Node(engine, Durability.MEMORY);
    }

    @Override
    public void close() {
        engine.close();
    }
}
