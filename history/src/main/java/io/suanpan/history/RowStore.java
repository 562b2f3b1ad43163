package io.suanpan.history;

import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.file.IndexFiles;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.history.blocks.Block;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.Notes;
import io.suanpan.history.blocks.RocksFaults;
import io.suanpan.history.blocks.RowBlock;
import io.suanpan.history.blocks.Stretches;
import io.suanpan.history.filters.CommonFilter;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.filters.SearchCounts;
import io.suanpan.history.index.OldIds;
import io.suanpan.history.index.OldSieve;
import io.suanpan.history.pace.Steps;
import io.suanpan.history.runs.Catalog;
import io.suanpan.history.runs.CommonFilters;
import io.suanpan.history.runs.IdRange;
import io.suanpan.history.runs.Run;
import io.suanpan.history.runs.RunFilters;
import io.suanpan.history.runs.RunKeys;
import io.suanpan.history.runs.RunMerge;
import io.suanpan.history.runs.RunSearch;
import io.suanpan.history.runs.RunWriter;
import io.suanpan.history.runs.SegmentIds;
import io.suanpan.history.segments.FreshRows;
import io.suanpan.history.segments.Portion;
import io.suanpan.history.segments.SegmentWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;
import org.rocksdb.RocksDBException;

/**
 * Rows on disk, and the runs that find them by id. The writer thread changes it, by replacing the catalog; any thread
 * reads.
 */
final class RowStore implements AutoCloseable {
    private static final int BLOCK = SegmentWriter.BLOCK;
    private static final int BLOCKS_AHEAD = 32;
    private static final int KEPT_BLOCKS = 64;

    /** Entries that may be merged for each row that is written. */
    private static final int MERGED_PER_ROW = 3;
    /** Entries that may be merged after each segment, even if it is small. */
    private static final int MERGED_AT_LEAST = 1 << 12;
    /** Merged runs that are deleted after each segment. New rows must not wait for all 256 of a large merge. */
    private static final int DELETED_AT_ONCE = 32;
    /** Rows that wait for the indexer take at most one part in so many of the heap for filters. */
    private static final int FRESH_SHARE = 8;

    private final int segmentRows;
    private final Consumer<String> damageListener;
    private final long keepForMs;
    private final LongSupplier clockMs;
    private final BlockFiles files;
    private final Consumer<Stretches> joins;
    private final CommonFilters commonFilters;
    private final FilterPlaces filterPlaces;
    private final SearchCounts counts = new SearchCounts();
    private final OldIds index;
    private final OldSieve oldSieve;
    /** Numbers of merged runs whose files still exist. */
    private final List<Long> replaced = new ArrayList<>();
    private final IdHash hash;
    private final SegmentIds ids;
    private final FreshRows fresh;
    private final IdSearch search;
    private final Notes notes = new Notes();
    private final ByteBuffer block = ByteBuffer.allocateDirect(Math.max(RowBlock.mostBytes(), RunWriter.BLOCK_BYTES))
        .order(ByteOrder.LITTLE_ENDIAN);
    private final RowBlock packer = new RowBlock(block);
    private volatile Catalog catalog = Catalog.EMPTY;
    /** Follows the catalog when somebody searches. */
    private volatile RunFilters filters;
    private volatile long deleteBeforeMs;
    private final AtomicLong keptAfter = new AtomicLong(Long.MAX_VALUE);
    private volatile boolean isVersioned;
    private volatile boolean packsLegs;
    private volatile RunKeys keys = RunKeys.OWN;
    /** Blocks that were read last, at the places of the rows that were asked for. They never change, so threads need no order. */
    private final NumberedBlock[] lastRead = new NumberedBlock[KEPT_BLOCKS];
    /** Last used number; 0 = none. */
    private long numbers;
    /** Stretch of the rows that this opening writes; null = it has written none. */
    private Catalog.Stretch stretch;
    /** Segment that is being written; null = none. */
    private SegmentWriter segment;
    private RunMerge merge;
    /** Whether a merge found damage. No runs are merged after that. */
    private boolean mergesNoMore;
    /** Last ordinal in the runs in which a search found damage. */
    private final AtomicLong damaged = new AtomicLong();

    /** Opens the files. */
    RowStore(final HistoryContext context, final Steps steps) {
        segmentRows = context.segmentRows();
        damageListener = context.damageListener();
        keepForMs = context.keepForMs();
        clockMs = context.clockMs();
        fresh = new FreshRows(context.filterBytes() * context.scale() / FRESH_SHARE, context.indexShape().eraRows());
        RocksLibrary.load();
        files = new BlockFiles(context.directory(), context.cacheBytes(), steps, new LoudFaults(context.indexListener()));
        joins = context.scale() == 1 ? files.joins(damageListener) : stretches -> {}; // in a model, a segment stands for a joined file
        try {
            final byte[] stored = files.catalog();
            hash = stored == null ? new IdHash(context.salts().getAsLong()) : Catalog.hashOf(stored, files);
            ids = new SegmentIds(segmentRows, hash, steps);
            index = new OldIds(context.directory(), context.indexShape(), hash.salt(), counts, this::witness, context.indexListener());
            search = new IdSearch(index, context.indexShape(), hash, counts, new RunSearch(files, hash, counts, this::read));
            oldSieve = new OldSieve(index);
            commonFilters = new CommonFilters(context.filterBytes(), context.scale());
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

    /** Sets the format of the catalogs and blocks that are written from now on. */
    void rules(final RulesVersion rules) {
        isVersioned = rules.has(RuleChange.VERSION_IN_STATE);
        packsLegs = rules.has(RuleChange.PACKED_LEGS);
        keys = rules.has(RuleChange.ONE_KEY_FOR_FEES) ? RunKeys.FAMILIES : RunKeys.OWN;
        notes.promiseDisputes(rules.has(RuleChange.NOTED_DISPUTES), rules.has(RuleChange.NOTED_DISPUTES_OF_ALL));
    }

    /** Lets the writer delete older rows after its next segment. Without effect if the store has an age limit of its own. */
    void deleteBefore(final long ms) {
        deleteBeforeMs = ms;
    }

    /** Keeps the rows after an ordinal, however old they are. */
    void keepAfter(final long ordinal) {
        keptAfter.lazySet(ordinal);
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
            read(now, ordinal, row);
            return true;
        } catch (final DamagedHistoryException e) {
            if (ordinal > catalog.after()) {
                damaged.accumulateAndGet(ordinal, Math::max);
                damageListener.accept(e.getMessage());
            }
            return false;
        }
    }

    /** As {@link RecordHistory#readAll}. Damage is left to the search that meets it. */
    boolean readAll(final long first, final long last, final RecordHistory.RowVisitor visitor) {
        final Catalog now = catalog;
        final long[] rows = new long[BLOCK * RecordHistory.ROW];
        final Queue<Block> ahead = new ArrayDeque<>();
        long ordinal = first;
        try {
            while (ordinal <= Math.min(last, now.last()) && ordinal > now.after()) {
                final long number = now.stretchOf(ordinal);
                if (ahead.isEmpty() && last - ordinal > BLOCK && number == now.stretchOf(Math.min(last, now.last()))) {
                    ahead.addAll(files.between(number, ordinal, Math.min(last, now.last()), BLOCKS_AHEAD));
                }
                final Block found = ahead.isEmpty() ? files.ceiling(number, 0, ordinal) : ahead.remove();
                final long blockFirst = found == null ? Long.MAX_VALUE : found.ordinal() - RowBlock.rows(found.bytes()) + 1;
                if (blockFirst > ordinal) {
                    return false;
                }
                RowBlock.readAll(found.bytes(), rows);
                final long end = Math.min(found.ordinal(), Math.min(last, now.last()));
                final boolean isCut = now.stretchOf(end) != number;
                for (; ordinal <= end && (!isCut || now.stretchOf(ordinal) == number); ordinal++) {
                    visitor.onRow(ordinal, rows, (int) (ordinal - blockFirst) * RecordHistory.ROW);
                }
            }
        } catch (final DamagedHistoryException e) {
            return false;
        }
        return ordinal > last;
    }

    /** Block with an ordinal. The legs of a payment and the rows of a statement often need the same one again. */
    private Block blockOf(final long number, final long ordinal) {
        final int place = (int) (ordinal / BLOCK % KEPT_BLOCKS);
        final NumberedBlock last = lastRead[place];
        if (last != null && last.number == number && ordinal <= last.block.ordinal()
            && ordinal > last.block.ordinal() - RowBlock.rows(last.block.bytes())) {
            return last.block;
        }
        final Block block = files.ceiling(number, 0, ordinal);
        lastRead[place] = block == null ? null : new NumberedBlock(number, block);
        return block;
    }

    /** Block with the number of its stretch. */
    private record NumberedBlock(long number, Block block) {}

    private void read(final Catalog now, final long ordinal, final long[] row) {
        final Block rows = blockOf(now.stretchOf(ordinal), ordinal);
        final long place = rows == null ? -1 : RowBlock.rows(rows.bytes()) - 1 - (rows.ordinal() - ordinal);
        if (place < 0) {
            throw files.unreadable("record " + ordinal + " is missing", null);
        }
        RowBlock.read(rows.bytes(), (int) place, row);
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

    /**
     * Writes rows. When this returns, they are on disk and can be found if they were awaited or their segment is full;
     * otherwise this is so later.
     */
    void write(final Portion portion) throws RocksDBException {
        if (segment == null && portion.rows > 0) {
            segment = begin(portion.after);
        }
        if (segment != null) {
            segment.add(portion, packer, packsLegs);
            if (portion.isAwaited || ids.rows() + portion.rows > segmentRows) {
                finishSegment();
            }
        }
    }

    private SegmentWriter begin(final long after) throws RocksDBException {
        if (stretch == null) {
            files.writeCatalog(catalog.store(hash, isVersioned)); // before files are deleted that an earlier one names
            sweep();
            stretch = new Catalog.Stretch(nextNumber(), after);
        }
        return new SegmentWriter(files.create(stretch.number()), stretch.number(), after, ids, notes, fresh, keys);
    }

    private void finishSegment() throws RocksDBException {
        final long after = segment.after();
        final IdRange range = ids.range();
        final CommonFilter common = commonFilters.add(ids, range);
        try (SegmentWriter rows = segment; RunWriter run = new RunWriter(files, nextNumber(), ids.size(), rows.keys(), block)) {
            segment = null;
            ids.write(run, after);
            files.add(List.of(rows.finish(), run.finish()));
            notes.write(files);
            final Run written = run.run(after, after + ids.rows(), range, Math.max(clockMs.getAsLong(), rows.newestMs()));
            fresh.publish();
            replace(catalog.with(written.with(written.filter(), common), stretch));
        }
        forgetOld();
        try {
            merge(ids.rows());
        } catch (final DamagedHistoryException e) {
            damageListener.accept(e.getMessage());
            mergesNoMore = true;
        } catch (final HistoryException e) {
            if (!RocksFaults.isFailedRead(e.getCause())) {
                throw e;
            }
            merge.close(); // the next segment begins it again
            merge = null;
        }
    }

    /**
     * Deletes files that remained from an interrupted write, a merge or a cut. This happens before the first write, not
     * earlier: if the ledger refuses a history because a file is missing, the other files must still exist.
     */
    private void sweep() throws RocksDBException {
        final Set<Long> used = catalog.numbers();
        final List<Long> all = files.numbers(false);
        numbers = all.isEmpty() ? 0 : all.get(all.size() - 1);
        files.delete(all.stream().filter(number -> !used.contains(number)).toList());
        if (!catalog.runs().isEmpty()) {
            // a block is named by its last row; one that ends less than a block later may have rows that count
            files.deleteAfter(catalog.stretchOf(catalog.last()), catalog.last() + BLOCK);
        }
    }

    private long nextNumber() {
        numbers += BlockFiles.STEP;
        return numbers;
    }

    /** Deletes the oldest files if all their rows are too old. */
    private void forgetOld() throws RocksDBException {
        final Catalog before = catalog;
        final long old = merge != null ? 0
            : before.lastBefore(keepForMs == 0 ? deleteBeforeMs : clockMs.getAsLong() - keepForMs, keptAfter.get());
        if (old > 0) {
            replace(before.forget(old));
            final Set<Long> used = catalog.numbers();
            files.delete(before.numbers().stream().filter(number -> !used.contains(number)).toList());
            files.deleteUpTo(catalog.stretchOf(old + 1), old);
        }
    }

    private void merge(final long rows) throws RocksDBException {
        if (merge == null && !mergesNoMore) {
            merge = RunMerge.begin(catalog.runs(), segmentRows, files, nextNumber(), commonFilters, block);
        }
        if (merge != null && !mergesNoMore && !merge.step(MERGED_AT_LEAST + rows * MERGED_PER_ROW)) {
            files.add(List.of(merge.finish()));
            replace(catalog.withMerged(merge.merged()));
            merge.close();
            replaced.addAll(merge.inputs());
            merge = null;
        }
        final List<Long> some = replaced.subList(0, Math.min(DELETED_AT_ONCE, replaced.size()));
        if (!some.isEmpty()) {
            files.delete(List.copyOf(some));
            some.clear();
        }
    }

    private void replace(final Catalog next) throws RocksDBException {
        files.writeCatalog(next.store(hash, isVersioned));
        joins.accept(next.joinable());
        use(next);
    }

    /** Releases the filters that the index has made needless, and takes those that were copied to files. Any thread. */
    synchronized void placeFilters() {
        use(catalog);
    }

    private synchronized void use(final Catalog next) {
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
        if (segment != null) {
            segment.close();
        }
        if (merge != null) {
            merge.close();
        }
        CloseHelper.closeAll(filterPlaces, oldSieve, index, files);
    }
}
