package io.suanpan.history;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.log.ReferenceLog;
import io.suanpan.history.references.ReferenceBlock;
import io.suanpan.history.references.ReferenceCatalog;
import io.suanpan.history.references.ReferenceNotes;
import io.suanpan.history.references.ReferenceRing;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.rocksdb.RocksDBException;

/**
 * References of a history, on disk. A thread of its own writes what the ledger's thread appends; the first reference
 * starts it. Until a reference is on disk, it is found in memory.
 *
 * <p>References are written as {@link ReferenceNotes} under the rules of version 2, and packed into a {@link ReferenceStore} under later
 * ones. A history can have both.
 */
final class DiskReferences implements ReferenceLog, AutoCloseable {
    /** Each look begins with cold caches. The ring has room for the references of this time at a million a second. */
    private static final long LOOK_NS = 30_000_000;
    private static final long WAIT_NS = 100_000;
    private static final int NOTED_AT_ONCE = 1 << 12;

    private final RowStore rows;
    private final RebuiltHistory rebuilt;
    private final Runnable onWrite;
    private final Consumer<Throwable> onFault;
    private final ReferenceRing ring = new ReferenceRing();
    private final ReferenceStore store;
    private final ReferenceWriter packer;
    private final Indexer indexer;
    /** Held by the thread that writes: the writer's, or one that fsyncs. The ledger and searches never wait for it. */
    private final ReentrantLock writing = new ReentrantLock(true);
    /** Last record of the last entry whose references were all appended. */
    private final AtomicLong covered = new AtomicLong();
    /** Number of references up to the end of that entry. It is set after the record, and read before it. */
    private final AtomicLong ended = new AtomicLong();
    private Thread writer;
    /** Owned by the thread that writes the rows. */
    private boolean isCutStored;
    /** Whether the records before this opening are known to have no references. */
    private boolean beginsWithNone;
    /** Last record whose reference may be missing, because it was made before this history began or after its files end. */
    private volatile long missed;
    private volatile boolean packs;
    /** Whether damage was met. Searches then ask the rebuilt history first. */
    private volatile boolean isDamaged;
    private volatile ReferenceStore rebuiltStore;
    private volatile boolean closing;
    private volatile HistoryException fault;

    DiskReferences(final HistoryContext context, final RowStore rows, final RebuiltHistory rebuilt, final Consumer<Throwable> onFault) {
        this.onWrite = context.writeListener();
        this.onFault = onFault;
        this.rows = rows;
        this.rebuilt = rebuilt;
        store = new ReferenceStore(rows);
        packer = new ReferenceWriter(store, ring, context.segmentRows(), rows::report);
        indexer = new Indexer(context, rows, this);
        try {
            covered.set(store.load().catalog().covered());
        } catch (final DamagedHistoryException e) {
            onDamage(e);
        }
    }

    /** Packs the references from now on. */
    void pack() {
        packs = true;
    }

    /** Notes that no record so far has a reference. Before {@link #continueAfter}. */
    void beginWithNone() {
        beginsWithNone = true;
    }

    @Override
    public void continueAfter(final long ordinal, final long timestamp) {
        indexer.stop();
        writing.lock();
        try {
            final boolean isWhole = cutAfter(ordinal, timestamp) && !isDamaged && (!packs || store.catalog().covered() == ordinal);
            covered.set(ordinal);
            missed = ordinal;
            final byte[] note = rows.files().note(ReferenceNotes.TEXTS, ReferenceNotes.BEGINNING);
            if (isWhole && note != null && ByteBuffer.wrap(note).getLong() <= ordinal) {
                missed = ByteBuffer.wrap(note).getLong();
            } else {
                miss(beginsWithNone ? 0 : ordinal);
            }
        } catch (final DamagedHistoryException e) {
            rows.report(e);
        } catch (final RocksDBException e) {
            throw rows.unwritable(e);
        } finally {
            writing.unlock();
        }
        indexer.wake();
    }

    private void miss(final long ordinal) throws RocksDBException {
        missed = ordinal;
        rows.files().writeNote(ReferenceNotes.TEXTS, ReferenceNotes.BEGINNING, ByteBuffer.allocate(Long.BYTES).putLong(ordinal).array());
    }

    @Override
    public void requireNewest(final long timestamp) {
        try {
            if (missed < covered.get() && of(timestamp) == null) {
                miss(covered.get());
            }
        } catch (final RocksDBException e) {
            throw rows.unwritable(e);
        }
    }

    /** Returns false if the place of the cut is damaged. No packed reference counts then. */
    private boolean cutAfter(final long ordinal, final long timestamp) {
        try {
            packer.cutAfter(ordinal, timestamp);
            return true;
        } catch (final DamagedHistoryException e) {
            rows.report(e);
            store.replace(ReferenceCatalog.empty(store.catalog().hash()));
            return false;
        }
    }

    @Override
    public boolean areLost() {
        return (lastLost() > 0 && rebuilt.rows(lastLost()) == null) || (isDamaged && rebuiltRows(0) == null);
    }

    private long lastLost() {
        return Math.max(missed, rows.lost());
    }

    @Override
    public void append(final long timestamp, final long idLo, final long idHi, final UnsafeBuffer buffer, final int offset) {
        if (!ring.join(timestamp, idLo, idHi, buffer, offset)) {
            appendLegs(timestamp, 1, idLo, idHi, buffer, offset);
        }
    }

    @Override
    public void appendLegs(final long timestamp, final int legs, final long idLo, final long idHi, final UnsafeBuffer buffer,
        final int offset) {
        if (writer == null) {
            writer = new Thread(this::write, "history-references");
            writer.setDaemon(true);
            writer.start();
        }
        ring.publish();
        while (ring.isFull()) {
            if (fault != null) {
                throw fault;
            }
            LockSupport.unpark(writer);
            LockSupport.parkNanos(WAIT_NS);
        }
        ring.open(timestamp, legs, idLo, idHi, buffer, offset);
    }

    /** Returns true if the references of a small entry fit into the ring. */
    boolean hasRoom() {
        return ring.added() - ring.removed() < ReferenceRing.CAPACITY - ReferenceRing.CAPACITY / 16;
    }

    @Override
    public void markStep() {
        ring.markStep();
    }

    @Override
    public void outlastRow() {
        ring.outlastRow();
    }

    @Override
    public void endEntry(final long ordinal) {
        ring.publish();
        covered.lazySet(ordinal);
        ended.lazySet(ring.added());
    }

    @Override
    public void memoryAfter(final long ordinal) {
        if (packs && (writer != null || store.catalog().files().last() > 0)) {
            rows.writer().keepAfter(ordinal); // DerivedSearch needs them
        }
    }

    private void write() {
        while (!closing && fault == null) {
            final long end = packs && !ring.isFull() ? ended.get() : ring.added(); // only an entry that has ended tells its rows
            if (!write(() -> end - ring.removed() >= (packs ? packer.room() : 1) && writeSome(end))) {
                LockSupport.parkNanos(LOOK_NS);
            }
        }
    }

    /** Does a step with the lock, unless a fault has stopped the writing. Returns its result. */
    private boolean write(final Step step) {
        writing.lock();
        try {
            return fault == null && !closing && step.run();
        } catch (final Throwable e) { // also an Error: otherwise searches would miss references
            fault = rows.unwritable(e);
            onFault.accept(e);
            return false;
        } finally {
            writing.unlock();
        }
    }

    /** Work on the files. */
    private interface Step {
        boolean run() throws RocksDBException;
    }

    /** Writes some references before a number. Returns whether there were any. */
    private boolean writeSome(final long end) throws RocksDBException {
        final long waiting = end - ring.removed();
        if (waiting <= 0) {
            return false;
        }
        onWrite.run();
        if (packs) {
            final int count = (int) Math.min(waiting, packer.room());
            packer.add(count, ring.removed() + count <= ended.get() ? covered.get() : Long.MAX_VALUE);
        } else {
            final long next = ring.removed() + Math.min(waiting, NOTED_AT_ONCE);
            ReferenceNotes.write(rows.files(), ring, next);
            ring.remove(next);
        }
        return true;
    }

    /** Returns the number of references so far. */
    private long writeWaiting() throws RocksDBException {
        final long end = ring.added();
        boolean goesOn = true;
        while (goesOn) {
            goesOn = writeSome(end);
        }
        return end;
    }

    /** Brings the references from the ring to the {@link #store}. Returns the last row that does not wait for its own. */
    long packWaiting() {
        final long ordinal = covered.get();
        if (ring.added() == 0 || !packs) {
            return Long.MAX_VALUE;
        }
        return write(() -> writeWaiting() >= 0) ? ordinal : 0;
    }

    ReferenceStore store() {
        return store;
    }

    /** Indexer of these references and their rows. */
    Indexer indexer() {
        return indexer;
    }

    /** Makes {@link #continueAfter} durable. The thread that writes the rows calls it before it writes. */
    void storeCut() {
        isCutStored = isCutStored || write(() -> {
            packer.storeCut();
            return true;
        });
        if (!isCutStored && fault != null) {
            throw fault;
        }
    }

    @Override
    public void fsync() {
        write(() -> {
            final long ordinal = covered.get(); // first: its references are in the ring by now
            final long end = writeWaiting();
            if (packs) {
                packer.write(ordinal); // fsyncs the notes too
            } else if (end > 0) {
                rows.files().fsyncNotes();
            }
            return true;
        });
        if (fault != null) {
            throw fault;
        }
    }

    @Override
    public String of(final long timestamp) {
        final String pending = ring.text(timestamp); // first the ring: what leaves it meanwhile is in the store
        final String own = pending != null ? pending : of(store, timestamp);
        final ReferenceStore older = own != null ? null : rebuiltStore();
        return older == null ? own : of(older, timestamp);
    }

    private String of(final ReferenceStore source, final long timestamp) {
        try {
            final String packed = source.of(timestamp);
            return packed != null ? packed : ReferenceNotes.of(source.files(), timestamp);
        } catch (final DamagedHistoryException e) {
            onDamage(e);
            return null;
        }
    }

    @Override
    public LongFunction<String> forwards() {
        return new LongFunction<>() {
            private ReferenceBlock block;
            private long firstNs = -1;
            private String text;

            @Override
            public String apply(final long timestamp) {
                if (block == null || !block.moveOnTo(timestamp)) {
                    block = packedAt(timestamp);
                }
                if (block == null) {
                    return of(timestamp);
                }
                if (block.firstNs() != firstNs) { // the legs of a payment share their text
                    firstNs = block.firstNs();
                    text = block.text();
                }
                return text;
            }
        };
    }

    /** Packs a reference that still waits, because each search of the ring reads all of it. */
    private ReferenceBlock packedAt(final long timestamp) {
        try {
            if (packs && ring.text(timestamp) != null) {
                packWaiting();
            }
            return store.at(timestamp);
        } catch (final DamagedHistoryException e) {
            onDamage(e);
            return null;
        }
    }

    @Override
    public List<Id128> find(final String reference, final int most) {
        final long lost = lastLost();
        final RowStore older = rebuiltRows(lost);
        if (lost > 0 && older == null) {
            return null;
        }
        try {
            final List<Id128> found = find(reference, most, older == null ? null : storeOf(older));
            if (older == null || older.lost() == 0) {
                return lastLost() == lost ? found : find(reference, most); // the search can have met damaged rows
            }
        } catch (final DamagedHistoryException e) {
            onDamage(e);
        }
        return rebuilt.rows(older == null ? 1 : older.last() + 1) == null ? null : find(reference, most);
    }

    /** Asks a rebuilt store, if there is one, for all that it has. So damage in that part of this history does not matter. */
    private List<Id128> find(final String reference, final int most, final ReferenceStore older) {
        final TreeMap<Long, Id128> found = new TreeMap<>();
        ring.find(reference.getBytes(StandardCharsets.UTF_8), found);
        if (older != null) {
            older.find(reference, most, 0, found);
            ReferenceNotes.find(older.files(), reference, most, found);
        }
        store.find(reference, most, older == null ? 0 : older.catalog().lastNs(), found);
        if (older == null || older.catalog().covered() == 0) { // otherwise it has passed the last reference that became a note
            ReferenceNotes.find(store.files(), reference, most, found);
        }
        return found.values().stream().distinct().limit(most).toList();
    }

    private void onDamage(final DamagedHistoryException damage) {
        isDamaged = true;
        rows.report(damage);
    }

    /** Rebuilt history; null = none is needed, or there is none. */
    private RowStore rebuiltRows(final long lost) {
        return lost > 0 || isDamaged ? rebuilt.rows(Math.max(1, lost)) : null;
    }

    private ReferenceStore rebuiltStore() {
        final RowStore older = rebuiltRows(lastLost());
        try {
            return older == null ? null : storeOf(older);
        } catch (final DamagedHistoryException e) {
            rows.report(e);
            return null;
        }
    }

    private ReferenceStore storeOf(final RowStore older) {
        ReferenceStore known = rebuiltStore;
        if (known == null || known.files() != older.files()) {
            known = new ReferenceStore(older).load();
            rebuiltStore = known;
        }
        return known;
    }

    /** Writes and fsyncs what is left. After the last {@link #append}. */
    @Override
    public void close() {
        try {
            ring.publish();
            fsync();
        } finally {
            stop();
        }
    }

    private void stop() {
        writing.lock();
        try {
            closing = true;
            packer.close();
        } finally {
            writing.unlock();
        }
        if (writer != null) {
            LockSupport.unpark(writer);
            ThreadEnd.await(writer);
        }
    }
}
