package io.suanpan.standalone.compose;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.state.StateException;
import io.suanpan.history.DiskHistory;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.archive.ArchiveEnd;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.RestoreMark;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that the parts of a data directory belong to one ledger. They compare notes, before a start changes any part. */
public final class OwnParts {
    /** Directory for a member's new log while an archive is replayed. A member does not start while it exists. */
    public static final String REPLAY_PART = "replay.part";

    private static final Logger LOG = LoggerFactory.getLogger(OwnParts.class);

    private OwnParts() {}

    /** Checks the journal of a member or standby, and its archive; null = it has none. */
    public static void requireOfCluster(final Path data, final Path archive) {
        if (FileLookup.exists(data.resolve(REPLAY_PART))) {
            refuse(data + ": the replay of an archive was interrupted. Empty the directory, seed it, and replay the archive again");
        }
        refuse(LineageNote.foreignPart(data));
        refuse(isOpen(archive) ? ArchiveEnd.foreignTo(archive, LineageNote.ofData(data)) : null);
    }

    /** Checks the archive of a standalone node; null = it has none. */
    static void requireArchive(final Path data, final Path archive) {
        if (!isOpen(archive)) {
            return;
        }
        if (LineageNote.read(archive).identity() != 0 && !JournaledParameters.hasJournal(data)) {
            refuse("the archive " + archive + " belongs to " + LineageNote.read(archive).describe() + ", but " + data + " has no journal."
                + " Correct the data directory, or restore a backup. For a new ledger, name a new directory in journal.archive-to");
        }
        refuse(ArchiveEnd.foreignTo(archive, LineageNote.ofData(data)));
    }

    /** False if there is no archive, or this user may not read it. It then counts as not mounted, and the archiver warns. */
    private static boolean isOpen(final Path archive) {
        if (archive == null) {
            return false;
        }
        try {
            archive.getFileSystem().provider().checkAccess(archive, AccessMode.READ, AccessMode.EXECUTE);
            return true;
        } catch (final IOException e) {
            return !(e instanceof AccessDeniedException); // the checks report any other fault
        }
    }

    private static void refuse(final String reason) {
        if (reason != null) {
            throw new OpeningException(reason, null);
        }
    }

    /**
     * Returns a history, if it belongs to the journal beside it.
     *
     * @throws StateException if it does not; it is closed then
     */
    public static DiskHistory own(final DiskHistory history, final Path data) {
        final String foreign = history.lineage().foreignTo("history: it", LineageNote.ofData(data));
        if (foreign != null) {
            history.close();
            throw new StateException(foreign + ", which " + data.resolve(JournalContext.QUEUE_DIRECTORY).resolve(LineageNote.NAME)
                + " names. With it, retries would be paid again. Put this ledger's own history and journal back. If its history is lost,"
                + " move this one away, and run suanpan history rebuild");
        }
        return history;
    }

    /** True if a standalone node has started from a backup, or from a copy that its archive has passed. A failed read ends the start. */
    static boolean isRestored(final Path data, final Path archive, final LedgerHost host) {
        if (RestoreMark.exists(data) || !isOpen(archive)) {
            return RestoreMark.exists(data);
        }
        try {
            final ArchiveEnd end = ArchiveEnd.of(archive);
            final Lineage own = host.lineage();
            return own.identity() != 0 && end.lineage().identity() == own.identity() && end.lineage().epoch() >= own.epoch()
                && end.sequence() > host.atStart().sequence();
        } catch (final DamagedJournalException e) {
            LOG.warn("Cannot compare the books with their archive: {}", e.getMessage());
            return false;
        }
    }
}
