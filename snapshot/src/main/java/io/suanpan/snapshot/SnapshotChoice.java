package io.suanpan.snapshot;

import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.state.Lineage;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.snapshot.format.SnapshotFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Choice of the snapshot that an engine starts from: the newest; if it is unusable, the one before it; at last none.
 * Used for one opening, which may take several attempts.
 */
public final class SnapshotChoice {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotChoice.class);

    private final SnapshotCatalog catalog;
    private final SortedMap<String, String> parameters;
    private final Iterator<CatalogEntry> entries;
    private final List<String> refused = new ArrayList<>();
    private final List<Path> damaged = new ArrayList<>();
    private CatalogEntry chosen;
    private SnapshotFacts loaded;
    /** History of the next attempt; null = the restart point is not tried, or no longer. */
    private Supplier<RecordHistory> history;
    private boolean isAtRestartPoint;

    /**
     * Creates the choice from the snapshots of a data directory.
     *
     * @param catalog    catalogue of the directory
     * @param parameters ledger parameters
     * @param wanted     whether a snapshot may be used
     */
    public SnapshotChoice(
        final SnapshotCatalog catalog, final SortedMap<String, String> parameters, final Predicate<SnapshotFacts> wanted) {
        this.catalog = catalog;
        this.parameters = parameters;
        entries = catalog.list().stream()
            .filter(entry -> entry.header() == null || wanted.test(entry.header().facts())).iterator();
        chooseNext();
    }

    /** Tries the restart point of the chosen snapshot first, with a history that is open while the ledger loads. */
    public SnapshotChoice withRestartPoint(final Supplier<RecordHistory> value) {
        history = value;
        return this;
    }

    /** Moves to the next snapshot that may be usable; {@code chosen} is null if there is none. */
    private void chooseNext() {
        chosen = null;
        while (chosen == null && entries.hasNext()) {
            final CatalogEntry entry = entries.next();
            if (entry.fault() == null) {
                chosen = entry;
            } else {
                note(entry, entry.fault());
            }
        }
    }

    private void note(final CatalogEntry entry, final SnapshotException fault) {
        LOG.warn("{}. The node uses the previous snapshot instead", fault.getMessage());
        refused.add(fault.getMessage());
        if (fault.isDamaged()) {
            damaged.add(entry.file());
        }
    }

    /**
     * Loads the chosen snapshot, if there is one, into a new ledger.
     *
     * @param ledger do not use it after a failure
     * @throws SnapshotException if the snapshot is unusable
     */
    public void load(final Ledger ledger) {
        loaded = null;
        isAtRestartPoint = chosen != null && history != null; // first, so that an unreadable one is refused
        isAtRestartPoint = isAtRestartPoint && RestartPoint.follows(catalog, chosen.sequence());
        if (isAtRestartPoint) {
            loaded = RestartPoint.load(catalog, ledger, parameters, history.get());
        } else if (chosen != null) {
            try (SnapshotFile file = catalog.open(chosen.file())) {
                loaded = SnapshotLoader.load(file, ledger, parameters);
            }
        }
    }

    /**
     * Checks that the loaded state, if there is one, belongs to the ledger that has written the journal; 0 = that is unknown.
     *
     * @throws SnapshotException if it does not
     */
    public void requireOf(final long identity, final Ledger ledger) {
        if (loaded != null && ledger.lineage().isForeign(identity)) {
            throw SnapshotException.damaged(source(), 0,
                "it belongs to another journal: to that of " + ledger.lineage().describe() + ", not of ledger " + Lineage.text(identity));
        }
    }

    /**
     * Marks the chosen snapshot as unusable, and chooses the one before it.
     *
     * @param fault the reason
     */
    public void refuse(final SnapshotException fault) {
        history = null;
        if (isAtRestartPoint) {
            LOG.warn("{}. The node starts from its newest snapshot instead, and replays more", fault.getMessage());
            return;
        }
        note(chosen, fault);
        chooseNext();
    }

    /**
     * Creates the exception for a loaded snapshot whose last command has another timestamp in the journal.
     *
     * @param journaledTimestamp timestamp in the journal
     * @return the exception
     */
    public SnapshotException ofOtherBooks(final long journaledTimestamp) {
        return SnapshotException.damaged(source(), 0,
            "it belongs to another journal: this one has sequence " + loaded.sequence()
                + " at timestamp " + journaledTimestamp + ", the snapshot at " + loaded.timestamp());
    }

    /** Removes damaged snapshots from the catalogue. Only the owner of the directory may call it. */
    public void setDamagedAside() {
        for (final Path file : damaged) {
            try {
                LOG.warn("Renamed {} to {}", file, catalog.setAside(file));
            } catch (final IOException e) {
                LOG.warn("Cannot rename {}: {}", file, e.getMessage());
            }
        }
    }

    /** Description of the loaded state; null = no snapshot was usable. */
    public SnapshotFacts loaded() {
        return loaded;
    }

    /** Complete snapshot that was loaded, or whose restart point was; null = none. */
    public SnapshotFacts complete() {
        return loaded == null ? null : chosen.header().facts();
    }

    private String source() {
        return (isAtRestartPoint ? RestartPoint.file(catalog) : chosen.file()).toString();
    }

    /** Snapshots that were not usable, with the reasons, newest first. */
    public List<String> refused() {
        return List.copyOf(refused);
    }
}
