package io.suanpan.backoffice.past;

import io.suanpan.engine.ledger.Ledger;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.snapshot.SnapshotLoader;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.snapshot.format.SnapshotFacts;
import io.suanpan.snapshot.starts.ReplayStarts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * States at which a replay of a journal can begin: the node's snapshots, its {@link ReplayStarts}, a reader's own snapshots, and the empty
 * books. Every reader of past books takes its start from here. The choice changes the time of a replay, and never its result.
 *
 * @param snapshots those of the node, in any role
 */
public record PastStates(JournalFiles files, SnapshotCatalog snapshots) {
    private static final Logger LOG = LoggerFactory.getLogger(PastStates.class);

    /** Maker of a replay. */
    @FunctionalInterface
    public interface Loader<T> {
        /** Creates it after the last command of a snapshot; null = before the first command. */
        T load(CatalogEntry snapshot) throws IOException;
    }

    /** First sequence of the journal; 0 = it has no file, or its beginning is unreadable. */
    public long firstSequence() {
        return files.list().stream().mapToLong(JournalFile::firstSequence).findFirst().orElse(JournalFile.UNKNOWN);
    }

    /**
     * Loads the newest state that is early enough, and that the journal continues. It passes over damaged ones.
     *
     * @param mayBeAhead whether the node's snapshots count although the journal has not reached them, because the reader checks that
     * @return null = the journal lacks its beginning, and no state is early enough
     */
    public <T> T open(final boolean mayBeAhead, final Predicate<CatalogEntry> isEarlyEnough, final Loader<T> loader) {
        final List<CatalogEntry> ofNode = snapshots.list();
        final List<CatalogEntry> all = new ArrayList<>(ofNode);
        all.addAll(new ReplayStarts(files.directory()).list());
        files.archives().forEach(archive -> all.addAll(new ReplayStarts(archive).list()));
        all.sort(Comparator.comparingLong(CatalogEntry::sequence).reversed());
        final T replay = openAny(all,
            isEarlyEnough.and(snapshot -> (mayBeAhead && ofNode.contains(snapshot)) || isInJournal(snapshot.header().facts())), loader);
        try {
            return replay != null || firstSequence() > 1 ? replay : loader.load(null);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Loads the first usable one of some snapshots; null = there is none. */
    public <T> T openAny(final List<CatalogEntry> candidates, final Predicate<CatalogEntry> isEarlyEnough, final Loader<T> loader) {
        final long first = firstSequence();
        for (final CatalogEntry snapshot : candidates) {
            try {
                if (reaches(snapshot, first) && isEarlyEnough.test(snapshot)) {
                    return loader.load(snapshot);
                }
            } catch (final SnapshotException | IOException | UncheckedIOException e) {
                LOG.warn("Cannot use {}, so the replay starts earlier: {}", snapshot.file(), e.getMessage());
            }
        }
        return null;
    }

    /** Oldest snapshot of the node that the journal continues, for a check of as much as a recovery can need; null = none. */
    public CatalogEntry oldest() {
        final long first = firstSequence();
        return snapshots.list().stream().filter(snapshot -> reaches(snapshot, first)).min(Comparator.comparingLong(CatalogEntry::sequence))
            .orElse(null);
    }

    /**
     * Loads a snapshot into a new ledger; null = leaves it empty.
     *
     * @throws SnapshotException if it is damaged, or has other parameters
     */
    public void load(final CatalogEntry snapshot, final Ledger ledger, final SortedMap<String, String> parameters) {
        if (snapshot != null) {
            try (SnapshotFile file = snapshots.open(snapshot.file())) {
                SnapshotLoader.load(file, ledger, parameters);
            }
        }
    }

    private static boolean reaches(final CatalogEntry snapshot, final long firstSequence) {
        return snapshot.fault() == null && snapshot.sequence() >= firstSequence - 1;
    }

    /** A snapshot can be ahead of a member's journal, or from the part that a restore has lost. */
    private boolean isInJournal(final SnapshotFacts state) {
        final List<JournalFile> all = files.list();
        final JournalFile next = all.isEmpty() ? null : all.get(JournalFile.indexOf(all, state.sequence() + 1));
        if (next != null && next.firstSequence() == state.sequence() + 1) {
            return next.timestampBefore() == state.timestamp();
        }
        try (JournalReader reader = JournalReader.open(files, state.sequence(), state.sequence())) {
            return reader.next() && reader.entry().lastSequence() == state.sequence()
                && reader.entry().lastTimestamp() == state.timestamp();
        }
    }
}
