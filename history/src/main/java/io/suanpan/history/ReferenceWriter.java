package io.suanpan.history;

import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.BlockWriter;
import io.suanpan.history.blocks.Notes;
import io.suanpan.history.blocks.RocksFaults;
import io.suanpan.history.blocks.Stretches;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.pace.Steps;
import io.suanpan.history.references.ReferenceBlock;
import io.suanpan.history.references.ReferenceCatalog;
import io.suanpan.history.references.ReferencePacker;
import io.suanpan.history.references.ReferenceRing;
import io.suanpan.history.runs.Catalog;
import io.suanpan.history.runs.IdRange;
import io.suanpan.history.runs.RunMerge;
import io.suanpan.history.runs.RunWriter;
import io.suanpan.history.runs.SegmentIds;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;

/**
 * Writer of a {@link ReferenceStore}. It collects packed blocks in memory, writes a segment of them with its run, and merges runs. One
 * thread at a time.
 *
 * <p>A run leaves out what {@link DerivedSearch} finds, if the row is already on disk. So a segment waits in memory until the next one is
 * full too: by then its rows are usually written.
 */
final class ReferenceWriter implements AutoCloseable {
    /** Bytes of open blocks for each reference that a segment can have. */
    private static final int OPEN_BYTES = 16;
    /** Entries that may be merged for each reference. Each is merged once for every size of runs. */
    private static final int MERGED_PER_REFERENCE = 4;
    private static final int MERGED_AT_LEAST = 1 << 10;
    private static final IdRange NO_IDS = new IdRange(0, 0, 0, 0, 0);

    private final ReferenceStore store;
    private final BlockFiles files;
    private final Consumer<Stretches> joins;
    private final ReferenceRing ring;
    private final int segment;
    private final int segmentBytes;
    private final Consumer<DamagedHistoryException> onDamage;
    // The first reference allocates these.
    private ReferencePacker packer;
    private SegmentIds hashes;
    private ByteBuffer buffer;

    private int openReferences;
    private int openBytes;
    /** Timestamp of the youngest record in the open blocks. */
    private long openNs;
    /** Whether the disk still has references that were cut off. */
    private boolean isCutPending;
    /** Time of a cut after which the disk still has notes about blocks; 0 = there was none. */
    private long cutNs;
    /** Last used number. */
    private long numbers;
    /** Stretch of the blocks that this opening writes; null = it has written nothing. */
    private Catalog.Stretch stretch;
    private RunMerge merge;
    /** Ordinal up to which no runs are merged, because a merge found damage. */
    private long damaged;

    ReferenceWriter(final ReferenceStore store, final ReferenceRing ring, final int segment,
        final Consumer<DamagedHistoryException> onDamage) {
        this.store = store;
        this.files = store.files();
        this.joins = files.joins(message -> onDamage.accept(new DamagedHistoryException(message, null)));
        this.ring = ring;
        this.segment = segment;
        this.segmentBytes = Math.max(ReferencePacker.MOST_BYTES, OPEN_BYTES * segment);
        this.onDamage = onDamage;
    }

    /** References that the next block can take. */
    int room() {
        return Math.min(ReferenceBlock.MOST, segment);
    }

    /**
     * Forgets the references after a time. The disk keeps them until the first write, so that a start that fails for another reason loses
     * nothing. Before the first write.
     *
     * @param covered last record of the ledger at that time
     */
    void cutAfter(final long covered, final long timeNs) {
        final ReferenceCatalog before = store.catalog();
        final long last = store.lastUpTo(timeNs);
        cutNs = timeNs < before.lastNs() ? timeNs : cutNs;
        isCutPending |= last < before.files().last();
        store.replace(new ReferenceCatalog(before.files().cutAfter(last), before.hash(), Math.min(before.covered(), covered),
            last == 0 ? 0 : Math.min(before.lastNs(), timeNs), List.of()));
    }

    /** Stores the cut, before that of the rows. Otherwise a later start could have references again that only lost rows lead to. */
    void storeCut() throws RocksDBException {
        if (isCutPending && stretch == null) {
            begin();
        }
    }

    /**
     * Packs the oldest references of the ring as one block. They must find {@link #room}.
     *
     * @param lastRow ordinal up to which the rows have their records
     */
    void add(final int count, final long lastRow) throws RocksDBException {
        if (packer == null) {
            packer = new ReferencePacker(ring);
            hashes = new SegmentIds(segment, store.catalog().hash(), Steps.NONE);
            buffer = ByteBuffer.allocateDirect(Math.max(ReferencePacker.MOST_BYTES, RunWriter.BLOCK_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        }
        final ReferenceCatalog.OpenBlock block = packer.pack(ring.removed(), count, store.catalog().hash(),
            Math.max(openNs, store.catalog().lastNs()), lastRow);
        store.replace(store.catalog().with(block));
        ring.remove(ring.removed() + count); // only now: a search looks at the ring first
        openNs = Math.max(openNs, block.lastNs);
        openReferences += count;
        openBytes += block.bytes.length;
        while (openReferences >= 2 * segment || openBytes >= 2 * segmentBytes) {
            writeOldest(store.catalog().covered());
        }
        if (merge != null) {
            merge(MERGED_AT_LEAST + count * MERGED_PER_REFERENCE);
        }
    }

    /**
     * Makes all packed references durable.
     *
     * @param covered last record of the ledger whose reference is among them, if it has one
     */
    void write(final long covered) throws RocksDBException {
        while (openReferences > 0) {
            writeOldest(covered);
        }
        if (covered != store.catalog().covered()) {
            if (stretch == null) {
                begin();
            }
            replace(store.catalog().covering(covered), List.of());
        }
    }

    /**
     * Writes the oldest open blocks as a segment.
     *
     * @param covered counts only if no block stays open
     */
    private void writeOldest(final long covered) throws RocksDBException {
        if (stretch == null) {
            begin();
        }
        final ReferenceCatalog before = store.catalog();
        final int count = oldestSegment(before.open());
        final List<ReferenceCatalog.OpenBlock> rest = List.copyOf(before.open().subList(count, before.open().size()));
        final List<Notes.Note> notes = new ArrayList<>();
        final Catalog longer = writeSegment(before, count, notes);
        replace(new ReferenceCatalog(longer, before.hash(), rest.isEmpty() ? covered : before.covered(),
            notes.isEmpty() ? before.lastNs() : notes.get(notes.size() - 1).timestamp(), rest), notes);
        openReferences = rest.stream().mapToInt(block -> block.hashes.length).sum();
        openBytes = rest.stream().mapToInt(block -> block.bytes.length).sum();
        if (merge == null) {
            merge = RunMerge.begin(longer.runs().stream().filter(run -> run.after() >= damaged).toList(), segment, files, nextNumber(),
                null,
                buffer);
        }
    }

    /** Number of the first blocks that fit into a segment. */
    private int oldestSegment(final List<ReferenceCatalog.OpenBlock> open) {
        int count = 0;
        int references = 0;
        for (int bytes = 0; count < open.size() && bytes < segmentBytes && references + open.get(count).hashes.length <= segment; count++) {
            references += open.get(count).hashes.length;
            bytes += open.get(count).bytes.length;
        }
        return count;
    }

    /** Stores the cut. Then deletes the files that remained from it, from an interrupted write, or from a merge. */
    private void begin() throws RocksDBException {
        final ReferenceCatalog now = store.catalog();
        final Catalog stored = now.files();
        files.requireVersions(Catalog.EMPTY.store(now.hash(), true));
        final boolean isCut = stored.last() > 0 && now.lastNs() == cutNs;
        files.writeReferences(now.store(), isCut ? List.of(new Notes.Note(Notes.REFERENCE_BLOCKS, now.lastNs(), stored.last())) : List.of(),
            now.lastNs() + 1);
        final Set<Long> used = stored.numbers();
        final List<Long> all = files.numbers(true);
        numbers = Stream.concat(used.stream(), all.stream()).max(Long::compare).orElse(BlockFiles.REFERENCES);
        files.delete(all.stream().filter(number -> !used.contains(number)).toList());
        if (stored.last() > 0) {
            files.deleteAfter(stored.stretchOf(stored.last()), stored.last() + ReferenceBlock.MOST);
        }
        stretch = new Catalog.Stretch(nextNumber(), stored.last());
    }

    private Catalog writeSegment(final ReferenceCatalog now, final int count, final List<Notes.Note> notes) throws RocksDBException {
        final long after = now.files().last();
        collectHashes(now.open().subList(0, count));
        try (BlockWriter blocks = files.create(stretch.number());
            RunWriter run = new RunWriter(files, nextNumber(), hashes.size(), null, buffer)) {
            long ordinal = after;
            long lastNs = now.lastNs();
            for (final ReferenceCatalog.OpenBlock block : now.open().subList(0, count)) {
                ordinal += block.hashes.length;
                blocks.put(stretch.number(), 0, ordinal, buffer.clear().put(block.bytes).flip());
                if (block.lastNs > lastNs) { // otherwise it has only second references of records
                    lastNs = block.lastNs;
                    notes.add(new Notes.Note(Notes.REFERENCE_BLOCKS, lastNs, ordinal));
                }
            }
            hashes.write(run, after);
            files.add(List.of(blocks.finish(), run.finish()));
            return now.files().with(run.run(after, ordinal, NO_IDS, 0), stretch);
        }
    }

    private void collectHashes(final List<ReferenceCatalog.OpenBlock> blocks) {
        final long writtenRows = store.rows().last();
        int first = 0;
        hashes.clear();
        for (final ReferenceCatalog.OpenBlock block : blocks) {
            final boolean lacksRows = block.lastRow > writtenRows;
            final int[] ofTexts = lacksRows ? block.fullHashes(store.catalog().hash()) : block.hashes;
            for (int i = 0; i < ofTexts.length; i++) {
                if (lacksRows || !block.isFoundById[i]) {
                    hashes.addHash(IdHash.widened(ofTexts[i]), first + i);
                }
            }
            first += block.hashes.length;
        }
    }

    private void merge(final int entries) throws RocksDBException {
        try {
            if (merge.step(entries)) {
                return;
            }
            files.add(List.of(merge.finish()));
            replace(store.catalog().with(store.catalog().files().withMerged(merge.merged())), List.of());
            files.delete(merge.inputs());
        } catch (final DamagedHistoryException e) {
            damaged = merge.merged().last();
            onDamage.accept(e);
        } catch (final HistoryException e) {
            if (!RocksFaults.isFailedRead(e.getCause())) { // otherwise the next segment begins it again
                throw e;
            }
        }
        merge.close();
        merge = null;
    }

    private void replace(final ReferenceCatalog next, final List<Notes.Note> notes) throws RocksDBException {
        files.writeReferences(next.store(), notes, 0);
        store.replace(next);
        joins.accept(next.files().joinable());
    }

    private long nextNumber() {
        numbers += BlockFiles.STEP;
        return numbers;
    }

    @Override
    public void close() {
        if (merge != null) {
            merge.close();
        }
    }
}
