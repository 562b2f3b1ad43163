package io.suanpan.history;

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
    private final ReferenceRing ring;
    private final int segment;
    private final Consumer<DamagedHistoryException> onDamage;
    // The first reference allocates these.
    private ReferencePacker packer;
    private SegmentIds hashes;
    private ByteBuffer buffer;

    private int openBytes;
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
        this.ring = ring;
        this.segment = segment;
        this.onDamage = onDamage;
    }

    /** References that the next block can take. */
    int room() {
        return Math.min(ReferenceBlock.MOST, segment - (hashes == null ? 0 : hashes.size()));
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
        store.replace(new ReferenceCatalog(before.files().cutAfter(last), before.hash(), Math.min(before.covered(), covered),
            last == 0 ? 0 : Math.min(before.lastNs(), timeNs), List.of()));
    }

    /** Packs the oldest references of the ring as one block. They must find {@link #room}. */
    void add(final int count) throws RocksDBException {
        if (packer == null) {
            packer = new ReferencePacker(ring);
            hashes = new SegmentIds(segment, store.catalog().hash(), Steps.NONE);
            hashes.clear();
            buffer = ByteBuffer.allocateDirect(Math.max(ReferencePacker.MOST_BYTES, RunWriter.BLOCK_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        }
        final ReferenceCatalog.OpenBlock block = packer.pack(ring.removed(), count, store.catalog().hash());
        store.replace(store.catalog().with(block));
        ring.remove(ring.removed() + count); // only now: a search looks at the ring first
        for (final int hash : block.hashes) {
            hashes.addHash(IdHash.widened(hash));
        }
        openBytes += block.bytes.length;
        if (room() == 0 || openBytes >= Math.max(ReferencePacker.MOST_BYTES, OPEN_BYTES * segment)) {
            write(store.catalog().covered());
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
        final ReferenceCatalog before = store.catalog();
        if (before.open().isEmpty() && covered == before.covered()) {
            return;
        }
        if (stretch == null) {
            begin();
        }
        if (before.open().isEmpty()) {
            replace(before.covering(covered), List.of());
            return;
        }
        final List<Notes.Note> notes = new ArrayList<>();
        final Catalog longer = writeSegment(before, notes);
        replace(new ReferenceCatalog(longer, before.hash(), covered,
            notes.isEmpty() ? before.lastNs() : notes.get(notes.size() - 1).timestamp(), List.of()), notes);
        hashes.clear();
        openBytes = 0;
        if (merge == null) {
            merge = RunMerge.begin(longer.runs().stream().filter(run -> run.after() >= damaged).toList(), segment, files, nextNumber(),
                null,
                buffer);
        }
    }

    /** Stores the cut. Then deletes the files that remained from it, from an interrupted write, or from a merge. */
    private void begin() throws RocksDBException {
        final ReferenceCatalog now = store.catalog();
        final Catalog stored = now.files();
        files.requireVersions(now.hash());
        final boolean isCut = stored.last() > 0 && now.lastNs() == cutNs;
        files.writeReferences(now.store(), isCut ? List.of(new Notes.Note(ReferenceStore.BLOCKS, now.lastNs(), stored.last())) : List.of(),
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

    private Catalog writeSegment(final ReferenceCatalog now, final List<Notes.Note> notes) throws RocksDBException {
        final long after = now.files().last();
        try (BlockWriter blocks = files.create(stretch.number());
            RunWriter run = new RunWriter(files, nextNumber(), hashes.size(), false, null, buffer)) {
            long ordinal = after;
            long lastNs = now.lastNs();
            for (final ReferenceCatalog.OpenBlock block : now.open()) {
                ordinal += block.hashes.length;
                blocks.put(stretch.number(), 0, ordinal, buffer.clear().put(block.bytes).flip());
                if (block.lastNs > lastNs) { // otherwise it has only second references of records
                    lastNs = block.lastNs;
                    notes.add(new Notes.Note(ReferenceStore.BLOCKS, lastNs, ordinal));
                }
            }
            hashes.write(run, after);
            files.add(List.of(blocks.finish(), run.finish()));
            return now.files().with(run.run(after, ordinal, NO_IDS, 0), stretch);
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
        }
        merge.close();
        merge = null;
    }

    private void replace(final ReferenceCatalog next, final List<Notes.Note> notes) throws RocksDBException {
        files.writeReferences(next.store(), notes, 0);
        store.replace(next);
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
