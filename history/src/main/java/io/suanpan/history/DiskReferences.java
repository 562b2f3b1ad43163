package io.suanpan.history;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.log.ReferenceLog;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.rocksdb.RocksDBException;

/**
 * References of a history, on disk. A thread of its own writes what the ledger's thread appends; the first reference
 * starts it. Until a reference is on disk, it is found in memory.
 */
final class DiskReferences implements ReferenceLog, AutoCloseable {
    private static final long LOOK_NS = 10_000_000;
    private static final long WAIT_NS = 100_000;

    private final RowStore store;
    private final RebuiltHistory rebuilt;
    private final Runnable onWrite;
    private final Consumer<Throwable> onFault;
    private final ReferenceRing ring = new ReferenceRing();
    private Thread writer;
    /** Last record that was made before this history began. */
    private volatile long missed;
    private volatile boolean closing;
    private volatile HistoryException fault;

    DiskReferences(final RowStore store, final RebuiltHistory rebuilt, final Runnable onWrite, final Consumer<Throwable> onFault) {
        this.onWrite = onWrite;
        this.onFault = onFault;
        this.store = store;
        this.rebuilt = rebuilt;
    }

    @Override
    public void continueAfter(final long ordinal) {
        missed = ordinal;
        try {
            final byte[] note = store.files().note(ReferenceNotes.TEXTS, ReferenceNotes.BEGINNING);
            if (note != null && ByteBuffer.wrap(note).getLong() <= ordinal) {
                missed = ByteBuffer.wrap(note).getLong();
            } else {
                store.files().writeNote(ReferenceNotes.TEXTS, ReferenceNotes.BEGINNING,
                    ByteBuffer.allocate(Long.BYTES).putLong(ordinal).array());
            }
        } catch (final DamagedHistoryException e) {
            store.report(e);
        } catch (final RocksDBException e) {
            throw store.unwritable(e);
        }
    }

    /** Whether references are lost, and were not rebuilt. */
    boolean areLost() {
        return lastLost() > 0 && rebuilt.rows(lastLost()) == null;
    }

    private long lastLost() {
        return Math.max(missed, store.lost());
    }

    @Override
    public void append(final long timestamp, final long idLo, final long idHi, final UnsafeBuffer buffer, final int offset) {
        if (writer == null) {
            writer = new Thread(this::write, "history-references");
            writer.setDaemon(true);
            writer.start();
        }
        if (ring.isFull()) {
            await(() -> !ring.isFull());
        }
        ring.add(timestamp, idLo, idHi, buffer, offset);
    }

    private void await(final BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (fault != null) {
                throw fault;
            }
            LockSupport.parkNanos(WAIT_NS);
        }
    }

    private void write() {
        try {
            while (!closing || ring.removed() < ring.added()) {
                if (ring.removed() == ring.added()) {
                    LockSupport.parkNanos(LOOK_NS);
                } else {
                    onWrite.run();
                    ring.remove(store.files().writeReferences(ring));
                }
            }
        } catch (final Throwable e) { // also an Error: without this thread, searches would miss references
            fault = store.unwritable(e);
            onFault.accept(e);
        }
    }

    @Override
    public String of(final long timestamp) {
        final String pending = ring.text(timestamp); // first the memory: what leaves it meanwhile is on disk
        if (pending != null) {
            return pending;
        }
        byte[] text = null;
        try {
            for (final BlockFiles files : files()) {
                text = text == null ? files.note(ReferenceNotes.TEXTS, timestamp) : text;
            }
        } catch (final DamagedHistoryException e) {
            store.report(e);
        }
        return text == null ? null : new String(text, StandardCharsets.UTF_8);
    }

    @Override
    public List<Id128> find(final String reference, final int most) {
        if (areLost()) {
            return null;
        }
        final TreeMap<Long, Id128> found = new TreeMap<>();
        ring.forEach(entry -> {
            if (entry.text().equals(reference)) {
                found.put(entry.timestamp(), entry.id());
            }
        });
        for (final BlockFiles files : files()) {
            files.forEachNote(ReferenceNotes.chain(reference.getBytes(StandardCharsets.UTF_8)), most, (timestamp, note) -> {
                if (ReferenceNotes.text(note).equals(reference)) {
                    found.put(timestamp, ReferenceNotes.id(note));
                }
            });
        }
        return found.values().stream().distinct().limit(most).toList();
    }

    /** Files of this history, and of what was rebuilt of it. */
    private List<BlockFiles> files() {
        final RowStore older = lastLost() == 0 ? null : rebuilt.rows(lastLost());
        return older == null ? List.of(store.files()) : List.of(older.files(), store.files());
    }

    @Override
    public void force() {
        final long end = ring.added();
        await(() -> ring.removed() >= end);
        if (end > 0) {
            store.files().forceNotes();
        }
    }

    /** Writes and forces what is left. After the last {@link #append}. */
    @Override
    public void close() {
        try {
            force();
        } finally {
            closing = true;
            while (writer != null && writer.isAlive()) {
                LockSupport.unpark(writer);
                LockSupport.parkNanos(WAIT_NS);
            }
        }
    }
}
