package io.suanpan.history;

import io.suanpan.engine.file.IndexFiles;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.filters.SearchCounts;
import io.suanpan.history.index.OldIds;
import io.suanpan.history.index.OldSieve;
import io.suanpan.history.pace.Steps;
import io.suanpan.history.runs.Catalog;
import io.suanpan.history.runs.RunFilters;
import io.suanpan.history.runs.RunSearch;
import io.suanpan.history.segments.FreshRows;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;

/**
 * Rows on disk, found by id. It owns the files, the current catalog with its filters, and the record of damage. Its {@link RowWriter}
 * replaces the catalog on the writer thread; any thread searches and reads.
 */
final class RowStore implements AutoCloseable {
    /** Rows that wait for the indexer take at most one part in so many of the heap for filters. */
    private static final int FRESH_SHARE = 8;

    private final Consumer<String> damageListener;
    private final long keepForMs;
    private final BlockFiles files;
    private final RowReader reader;
    private final RowWriter writer;
    private final FilterPlaces filterPlaces;
    private final SearchCounts counts = new SearchCounts();
    private final OldIds index;
    private final OldSieve oldSieve;
    private final IdHash hash;
    private final FreshRows fresh;
    private final IdSearch search;
    private volatile Catalog catalog = Catalog.EMPTY;
    /** Follows the catalog when somebody searches. */
    private volatile RunFilters filters;
    /** Last ordinal in the runs in which a search found damage. */
    private final AtomicLong damaged = new AtomicLong();

    /** Opens the files. */
    RowStore(final HistoryContext context, final Steps steps) {
        damageListener = context.damageListener();
        keepForMs = context.keepForMs();
        fresh = new FreshRows(context.filterBytes() * context.scale() / FRESH_SHARE, context.indexShape().eraRows());
        RocksLibrary.load();
        files = new BlockFiles(context.directory(), context.cacheBytes(), steps, new LoudFaults(context.indexListener()));
        reader = new RowReader(files);
        try {
            final byte[] stored = files.catalog();
            hash = stored == null ? new IdHash(context.salts().getAsLong()) : Catalog.hashOf(stored, files);
            writer = new RowWriter(context, this, steps);
            index = new OldIds(context.directory(), context.indexShape(), hash.salt(), counts, this::witness, context.indexListener());
            search = new IdSearch(index, context.indexShape(), hash, counts, new RunSearch(files, hash, counts, reader::read));
            oldSieve = new OldSieve(index);
            filterPlaces = new FilterPlaces(files, context, index, this::placeFilters);
            load(stored == null ? Catalog.EMPTY : Catalog.load(stored));
        } catch (final RuntimeException e) {
            files.close();
            throw e;
        }
    }

    private synchronized void load(final Catalog stored) {
        catalog = stored;
        try {
            index.open(stored.after());
        } catch (final IOException e) {
            throw unusableIndex(e);
        }
        catalog = filterPlaces.load(stored);
        filters = new RunFilters(catalog, index.last(), hash, counts);
    }

    /** Hash of what a replay writes into a row again, and other books do not; 0 = it cannot be read. */
    private long witness(final long ordinal) {
        final long[] hashed = new long[1];
        readAll(ordinal, ordinal, (same, words, at) -> hashed[0] = 1 | LongStream
            .of(words[at + RecordTable.ID_LO], words[at + RecordTable.ID_HI], words[at + RecordTable.SEQUENCE],
                RecordTable.insertionTime(words, at))
            .reduce(ordinal, Mixing::mix));
        return hashed[0];
    }

    private RuntimeException unusableIndex(final IOException cause) {
        return files.unusable("cannot use its index: " + cause + ". Check the disk and the rights, or delete its directory "
            + IndexFiles.DIRECTORY, cause);
    }

    Catalog catalog() {
        return catalog;
    }

    RowWriter writer() {
        return writer;
    }

    OldIds index() {
        return index;
    }

    FreshRows fresh() {
        return fresh;
    }

    SearchCounts counts() {
        return counts;
    }

    /** Last ordinal on disk; 0 = none. */
    long last() {
        return catalog.last();
    }

    long bytes() {
        return files.bytes() + index.bytes();
    }

    long usedFilterBytes() {
        return catalog.filterBytes();
    }

    /** Last ordinal of rows that may be lost or damaged; 0 = none. */
    long lost() {
        return Math.max(catalog.lost(), damaged.get());
    }

    String forgetting() {
        return keepForMs > 0 ? "it forgets ids after " + keepForMs / 1_000 + " s"
            : deleted().last() > 0 ? "its history lacks the first " + deleted().last() + " records" : null;
    }

    Catalog.Deleted deleted() {
        return catalog.deleted();
    }

    /** As {@link RecordHistory#sift}, if no row is lost. */
    long sift(final long[] asked, final long[] floors, final int count, final long upTo, final boolean mayRead) {
        final RunFilters young = filters();
        final long passed = young.sift(asked, count, upTo);
        return young.after == 0 ? passed
            : passed | oldSieve.sift(asked, floors, ~passed & -1L >>> (Long.SIZE - count), Math.min(upTo, young.after), mayRead);
    }

    @SuppressWarnings("ReferenceEquality") // every change makes a new catalog
    private RunFilters filters() {
        final Catalog now = catalog;
        RunFilters known = filters;
        if (known.catalog != now) {
            known = new RunFilters(now, index.last(), hash, counts);
            filters = known;
        }
        return known;
    }

    /**
     * Finds the newest row of an id up to an ordinal. Returns its ordinal; 0 = none; {@link RecordHistory#LOST} = the id may belong
     * to a lost row up to {@link #lost}.
     */
    long find(final long hi, final long lo, final long upTo, final long[] row) {
        return find(hi, lo, 0, upTo, row);
    }

    /** The same for an id with a {@linkplain RecordHistory#floor floor}. */
    long find(final long hi, final long lo, final long floor, final long upTo, final long[] row) {
        final RunFilters runs = filters();
        try {
            final long ordinal = search.find(runs, hi, lo, floor, upTo, row);
            return ordinal == 0 && runs.catalog.lost() > 0 ? RecordHistory.LOST : ordinal;
        } catch (final IdSearch.DamagedRunException e) {
            if (!runs.catalog.equals(catalog)) { // a merge has replaced the run meanwhile
                return find(hi, lo, floor, upTo, row);
            }
            damaged.accumulateAndGet(e.last, Math::max);
            damageListener.accept(e.getMessage());
            return RecordHistory.LOST;
        }
    }

    /** Whether a search for an id up to an ordinal may read the disk. */
    boolean mayHave(final long hi, final long lo, final long floor, final long upTo) {
        final RunFilters runs = filters();
        return runs.catalog.lost() > 0 || search.mayHave(runs, hi, lo, floor, upTo);
    }

    /** Reads the row of an ordinal. Returns false if it is lost, damaged or deleted. */
    boolean read(final long ordinal, final long[] row) {
        final Catalog now = catalog;
        if (ordinal <= now.after()) {
            return false;
        }
        try {
            reader.read(now, ordinal, row);
            return true;
        } catch (final DamagedHistoryException e) {
            if (ordinal > catalog.after()) {
                damaged.accumulateAndGet(ordinal, Math::max);
                damageListener.accept(e.getMessage());
            }
            return false;
        }
    }

    /** As {@link RowReader#readAll}, with the current catalog. */
    boolean readAll(final long first, final long last, final RecordHistory.RowVisitor visitor) {
        return reader.readAll(catalog, first, last, visitor);
    }

    /**
     * Forgets the rows after an ordinal. Not while rows are written. The disk keeps them until the next write, so that a
     * start that fails for another reason loses nothing.
     */
    void cutAfter(final long ordinal) {
        if (ordinal < catalog.last()) {
            restart(ordinal, catalog.cutAfter(ordinal));
        }
    }

    /** Forgets all rows, and continues after an ordinal that is larger than the last one. */
    void beginAfter(final long ordinal) {
        restart(0, Catalog.beginningAfter(ordinal));
    }

    /** As {@link #beginAfter}, but the earlier rows count as deleted, not as lost. */
    void beginAfterForgotten(final long ordinal) {
        restart(0, Catalog.forgottenUpTo(ordinal));
    }

    /** Continues with a catalog that shares the rows up to an ordinal with the current one. */
    private synchronized void restart(final long shared, final Catalog next) {
        try {
            index.cutAfter(shared);
        } catch (final IOException e) {
            throw unusableIndex(e);
        }
        fresh.clear();
        use(next);
    }

    /** Releases the filters that the index has made needless, and takes those that were copied to files. Any thread. */
    synchronized void placeFilters() {
        use(catalog);
    }

    /** Makes a catalog the current one. */
    synchronized void use(final Catalog next) {
        catalog = next; // first, because moving a filter takes a moment
        catalog = filterPlaces.fit(next);
        filters = new RunFilters(catalog, index.last(), hash, counts); // releases the filters of merged runs, also if nobody searches
    }

    /** Reports damage that hides no row. */
    void report(final DamagedHistoryException damage) {
        damageListener.accept(damage.getMessage());
    }

    BlockFiles files() {
        return files;
    }

    IdHash hash() {
        return hash;
    }

    RuntimeException endsEarly(final long expected) {
        return files.unreadable("it ends at record " + catalog.last() + ", but the ledger needs it up to record " + expected, null);
    }

    HistoryException unwritable(final Throwable cause) {
        return (HistoryException) files.unwritable(cause);
    }

    @Override
    public void close() {
        writer.close();
        CloseHelper.closeAll(filterPlaces, oldSieve, index, files);
    }
}
