package io.suanpan.backoffice.audit;

import io.suanpan.backoffice.past.PastStates;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.state.StateException;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.snapshot.SnapshotLoader;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import io.suanpan.snapshot.format.SnapshotException;
import java.nio.file.Path;
import java.util.SortedMap;

/** State in a snapshot, in any directory. */
public final class SnapshotState implements StateSource {
    private final SnapshotCatalog catalog;
    private final Path file;
    private final SortedMap<String, String> parameters;
    private final long sequence;

    /**
     * Creates a state that is not loaded yet.
     *
     * @param catalog opens the snapshot, which may be in another directory
     * @param files   journal that it is compared with
     * @throws AuditFailedException if the snapshot is incomplete
     */
    public SnapshotState(final SnapshotCatalog catalog, final Path file, final JournalFiles files) {
        this.catalog = catalog;
        this.file = file;
        this.parameters = LedgerContext.of(JournaledParameters.read(files)).parameters();
        try (SnapshotFile snapshot = catalog.open(file)) {
            sequence = snapshot.header().facts().sequence();
        } catch (final SnapshotException e) {
            throw new AuditFailedException(e.getMessage(), e);
        }
    }

    /**
     * Oldest state that a journal continues.
     *
     * @return null = the journal begins with the first command
     * @throws AuditFailedException if no snapshot reaches its beginning
     */
    public static StateSource oldest(final SnapshotCatalog catalog, final JournalFiles files) {
        final PastStates states = new PastStates(files, catalog);
        final long first = states.firstSequence();
        if (first <= 1) {
            return null;
        }
        final CatalogEntry oldest = states.oldest();
        if (oldest == null) {
            throw new AuditFailedException("the journal begins at sequence " + first + ". Add the earlier files with --archive", null);
        }
        return new SnapshotState(catalog, oldest.file(), files);
    }

    @Override
    public String name() {
        return file.toString();
    }

    @Override
    public long sequence() {
        return sequence;
    }

    @Override
    public void load(final Ledger ledger) {
        try (SnapshotFile snapshot = catalog.open(file)) {
            SnapshotLoader.loadForAudit(snapshot, ledger, parameters);
        } catch (final SnapshotException | StateException e) {
            throw new AuditFailedException(e.getMessage(), e);
        }
    }
}
