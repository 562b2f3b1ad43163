package io.suanpan.history;

import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.Notes;
import io.suanpan.history.blocks.RocksFaults;
import io.suanpan.history.blocks.RowBlock;
import io.suanpan.history.blocks.Stretches;
import io.suanpan.history.filters.CommonFilter;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.pace.Steps;
import io.suanpan.history.runs.Catalog;
import io.suanpan.history.runs.CommonFilters;
import io.suanpan.history.runs.IdRange;
import io.suanpan.history.runs.Run;
import io.suanpan.history.runs.RunKeys;
import io.suanpan.history.runs.RunMerge;
import io.suanpan.history.runs.RunWriter;
import io.suanpan.history.runs.SegmentIds;
import io.suanpan.history.segments.FreshRows;
import io.suanpan.history.segments.Portion;
import io.suanpan.history.segments.SegmentWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.rocksdb.RocksDBException;

/**
 * Writes the rows of a {@link RowStore} in segments. After each segment it deletes rows that are too old, and merges runs. It publishes
 * each change as a new catalog. The history's writer thread writes; other threads only set the rules and the limits of age.
 */
final class RowWriter implements AutoCloseable {
    /** Entries that may be merged for each row that is written. */
    private static final int MERGED_PER_ROW = 3;
    /** Entries that may be merged after each segment, even if it is small. */
    private static final int MERGED_AT_LEAST = 1 << 12;
    /** Merged runs that are deleted after each segment. New rows must not wait for all 256 of a large merge. */
    private static final int DELETED_AT_ONCE = 32;

    private final RowStore store;
    private final BlockFiles files;
    private final IdHash hash;
    private final FreshRows fresh;
    private final Consumer<String> damageListener;
    private final int segmentRows;
    private final long keepForMs;
    private final LongSupplier clockMs;
    private final Consumer<Stretches> joins;
    private final CommonFilters commonFilters;
    private final SegmentIds ids;
    private final Notes notes = new Notes();
    private final ByteBuffer block = ByteBuffer.allocateDirect(Math.max(RowBlock.mostBytes(), RunWriter.BLOCK_BYTES))
        .order(ByteOrder.LITTLE_ENDIAN);
    private final RowBlock packer = new RowBlock(block);
    /** Numbers of merged runs whose files still exist. */
    private final List<Long> replaced = new ArrayList<>();
    private final AtomicLong keptAfter = new AtomicLong(Long.MAX_VALUE);
    private volatile long deleteBeforeMs;
    private volatile boolean isVersioned;
    private volatile RowBlock.Layout layout = RowBlock.Layout.PLAIN;
    private volatile RunKeys keys = RunKeys.OWN;
    /** Last used number; 0 = none. */
    private long numbers;
    /** Stretch of the rows that this opening writes; null = it has written none. */
    private Catalog.Stretch stretch;
    /** Segment that is being written; null = none. */
    private SegmentWriter segment;
    private RunMerge merge;
    /** Whether a merge found damage. No runs are merged after that. */
    private boolean mergesNoMore;

    RowWriter(final HistoryContext context, final RowStore store, final Steps steps) {
        this.store = store;
        files = store.files();
        hash = store.hash();
        fresh = store.fresh();
        damageListener = context.damageListener();
        segmentRows = context.segmentRows();
        keepForMs = context.keepForMs();
        clockMs = context.clockMs();
        joins = context.scale() == 1 ? files.joins(damageListener) : stretches -> {}; // in a model, a segment stands for a joined file
        commonFilters = new CommonFilters(context.filterBytes(), context.scale());
        ids = new SegmentIds(segmentRows, hash, steps);
    }

    /** Sets the format of the catalogs and blocks that are written from now on. */
    void rules(final RulesVersion rules) {
        isVersioned = rules.has(RuleChange.VERSION_IN_STATE);
        final RowBlock.Layout dense = rules.has(RuleChange.PACKED_LEGS) ? RowBlock.Layout.LEGS : RowBlock.Layout.PLAIN;
        layout = rules.has(RuleChange.SPARSE_COLUMNS) ? RowBlock.Layout.SPARSE : dense;
        keys = rules.has(RuleChange.ONE_KEY_FOR_FEES) ? RunKeys.FAMILIES : RunKeys.OWN;
        notes.promiseDisputes(rules.has(RuleChange.NOTED_DISPUTES), rules.has(RuleChange.NOTED_DISPUTES_OF_ALL));
    }

    /** Deletes older rows after the next segment. Without effect if the store has an age limit of its own. Any thread. */
    void deleteBefore(final long ms) {
        deleteBeforeMs = ms;
    }

    /** Keeps the rows after an ordinal, however old they are. Any thread. */
    void keepAfter(final long ordinal) {
        keptAfter.lazySet(ordinal);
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
            final RowBlock.Layout now = layout;
            if (now == RowBlock.Layout.SPARSE) {
                files.requireSparseFormat();
            }
            segment.add(portion, packer, now);
            if (portion.isAwaited || ids.rows() + portion.rows > segmentRows) {
                finishSegment();
            }
        }
    }

    private SegmentWriter begin(final long after) throws RocksDBException {
        if (stretch == null) {
            files.writeCatalog(store.catalog().store(hash, isVersioned)); // before files are deleted that an earlier one names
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
            replace(store.catalog().with(written.with(written.filter(), common), stretch));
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
        final Catalog catalog = store.catalog();
        final Set<Long> used = catalog.numbers();
        final List<Long> all = files.numbers(false);
        numbers = all.isEmpty() ? 0 : all.get(all.size() - 1);
        files.delete(all.stream().filter(number -> !used.contains(number)).toList());
        if (!catalog.runs().isEmpty()) {
            // a block is named by its last row; one that ends less than a block later may have rows that count
            files.deleteAfter(catalog.stretchOf(catalog.last()), catalog.last() + SegmentWriter.BLOCK);
        }
    }

    private long nextNumber() {
        numbers += BlockFiles.STEP;
        return numbers;
    }

    /** Deletes the oldest files if all their rows are too old. */
    private void forgetOld() throws RocksDBException {
        final Catalog before = store.catalog();
        final long old = merge != null ? 0
            : before.lastBefore(keepForMs == 0 ? deleteBeforeMs : clockMs.getAsLong() - keepForMs, keptAfter.get());
        if (old > 0) {
            replace(before.forget(old));
            final Set<Long> used = store.catalog().numbers();
            files.delete(before.numbers().stream().filter(number -> !used.contains(number)).toList());
            files.deleteUpTo(store.catalog().stretchOf(old + 1), old);
        }
    }

    private void merge(final long rows) throws RocksDBException {
        if (merge == null && !mergesNoMore) {
            merge = RunMerge.begin(store.catalog().runs(), segmentRows, files, nextNumber(), commonFilters, block);
        }
        if (merge != null && !mergesNoMore && !merge.step(MERGED_AT_LEAST + rows * MERGED_PER_ROW)) {
            files.add(List.of(merge.finish()));
            replace(store.catalog().withMerged(merge.merged()));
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
        store.use(next);
    }

    @Override
    public void close() {
        if (segment != null) {
            segment.close();
        }
        if (merge != null) {
            merge.close();
        }
    }
}
