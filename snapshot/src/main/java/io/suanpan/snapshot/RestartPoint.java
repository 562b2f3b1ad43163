package io.suanpan.snapshot;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.StoredRecords;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.snapshot.format.SnapshotFacts;
import io.suanpan.snapshot.format.SnapshotHeader;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Snapshot that only shortens a start after a crash. It leaves out the {@link StoredRecords}. It counts only beside the complete snapshot
 * that was the newest when it was taken, so nothing else depends on it, and it can be deleted at any time. Its header has one more
 * parameter, which makes every reader of complete snapshots refuse it.
 *
 * @param base sequence of that complete snapshot
 */
record RestartPoint(long base, StoredRecords records) {
    private static final String FILE = "restart-point";
    private static final String PARAMETER = "restart_point";
    private static final Pattern VALUE = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (\\d{1,18}) ([1-9]\\d{0,8})");

    static boolean is(final SnapshotHeader header) {
        return header.parameters().containsKey(PARAMETER);
    }

    static Path file(final SnapshotCatalog catalog) {
        return catalog.file(0).resolveSibling(FILE);
    }

    /** Reads the header of the catalogue's restart point. Returns whether there is one for a complete snapshot. */
    static boolean follows(final SnapshotCatalog catalog, final long base) {
        if (!FileLookup.exists(file(catalog))) {
            return false;
        }
        try (SnapshotFile file = SnapshotFile.open(file(catalog))) {
            return of(file).base == base;
        }
    }

    /**
     * Loads the catalogue's restart point into a new ledger.
     *
     * @throws SnapshotException if it is damaged, or the history does not have its records
     */
    static SnapshotFacts load(final SnapshotCatalog catalog, final Ledger ledger, final SortedMap<String, String> parameters,
        final RecordHistory history) {
        try (SnapshotFile file = SnapshotFile.open(file(catalog))) {
            final RestartPoint point = of(file);
            final LedgerRestore restore = SnapshotLoader.read(file, ledger, point.addedTo(parameters));
            if (history == null || !point.records.putBack(ledger, history)) {
                throw SnapshotException.unfit(file.path().toString(), "the history lacks some of its records");
            }
            final SnapshotFacts facts = restore.finish();
            if (!StoredRecords.index(ledger)) {
                throw SnapshotException.unfit(file.path().toString(), "its records do not give the index of ids that it had");
            }
            return facts;
        }
    }

    SortedMap<String, String> addedTo(final SortedMap<String, String> parameters) {
        final SortedMap<String, String> all = new TreeMap<>(parameters);
        all.put(PARAMETER, base + " " + records.after() + " " + records.last() + " " + records.ringRows());
        return all;
    }

    private static RestartPoint of(final SnapshotFile file) {
        final Matcher value = VALUE.matcher(file.header().parameters().getOrDefault(PARAMETER, ""));
        if (!value.matches()) {
            throw SnapshotException.unfit(file.path().toString(), "it is no restart point");
        }
        return new RestartPoint(Long.parseLong(value.group(1)),
            new StoredRecords(Long.parseLong(value.group(2)), Long.parseLong(value.group(3)), Integer.parseInt(value.group(4))));
    }
}
