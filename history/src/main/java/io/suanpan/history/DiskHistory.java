package io.suanpan.history;

import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.DisputeIds;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.log.ReferenceLog;
import io.suanpan.engine.state.Lineage;
import io.suanpan.history.index.IndexSearch;
import io.suanpan.history.pace.EarlySyncer;
import io.suanpan.history.pace.WriterPace;
import io.suanpan.history.segments.Portion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * History on disk. The ledger's thread adds rows to a {@link Portion}. When it is full, the writer thread packs it while
 * the ledger fills the next one. Appending allocates nothing and takes no lock.
 *
 * <p>After a fault of the disk, all methods except {@link #written()} and {@link #durable()} throw an exception.
 * {@link #close()} closes the files first.
 */
public final class DiskHistory implements RecordHistory {
    /** Segments that can wait for the writer. */
    static final int SEGMENTS = 2;

    private static final long[] NO_FLOORS = new long[Long.SIZE];
    private static final int PORTION_ROWS = 1 << 12;
    private static final long WAIT_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final RowStore store;
    private final RebuiltHistory rebuilt;
    private final DiskReferences references;
    private final Indexer indexer;
    private final Runnable writeListener;
    private final SearchAhead ahead = new SearchAhead();
    private final Thread writer = new Thread(this::write, "history-writer");
    private final EarlySyncer syncer = new EarlySyncer(this::stopWith);
    private final WriterPace pace = new WriterPace(writer, syncer, Runtime.getRuntime().availableProcessors());
    /** Last ordinal that the ledger appended. Written by its thread, read by others without order. */
    private long appended;
    private Portion filling;
    /** Portions that the writer must write. */
    private final Queue<Portion> full;
    /** Portions that the ledger can fill. */
    private final Queue<Portion> free;
    private volatile boolean closing;
    private final int portions;
    private volatile HistoryException fault;
    private final CompletableFuture<HistoryException> firstFault = new CompletableFuture<>();

    /**
     * Opens a history, or creates it if the directory is missing or empty.
     *
     * @param settings concluded here; changes after this call have no effect
     * @throws HistoryException if files are damaged or missing; the message says what to do
     */
    public DiskHistory(final HistoryContext settings) {
        final HistoryContext context = settings.conclude();
        final int rows = Math.min(context.segmentRows(), PORTION_ROWS);
        portions = SEGMENTS * (context.segmentRows() / rows);
        full = new OneToOneConcurrentArrayQueue<>(portions);
        free = new OneToOneConcurrentArrayQueue<>(portions);
        for (int i = 1; i < portions; i++) {
            free.add(new Portion(rows));
        }
        filling = new Portion(rows);
        writeListener = context.writeListener();
        store = open(context);
        try {
            rebuilt = new RebuiltHistory(context);
            references = new DiskReferences(context, store, rebuilt, this::stopWith);
        } catch (final RuntimeException e) { // a program can try again
            store.close();
            throw e;
        }
        indexer = references.indexer();
        appended = store.last();
        filling.after = appended;
        writer.setDaemon(true);
        writer.start();
        syncer.start();
    }

    /**
     * Opens the files. If the database as a whole is damaged, renames its directory and starts a new one, because the
     * journal has the same records.
     */
    private RowStore open(final HistoryContext context) {
        try {
            return new RowStore(context, pace);
        } catch (final DamagedHistoryException e) {
            final Path directory = context.directory();
            final Path aside = RebuiltHistory.aside(directory);
            try {
                DurableFiles.rename(directory, aside);
            } catch (final IOException failure) {
                e.addSuppressed(failure);
                throw e;
            }
            context.damageListener().accept(e.getMessage() + ". It is now in " + aside);
            return new RowStore(context, pace);
        }
    }

    @Override
    public long lost() {
        final long lost = store.lost();
        return lost == 0 || rebuilt.has(lost) ? 0 : lost;
    }

    /** Whether searches by reference are refused until the history is rebuilt. */
    public boolean lacksReferences() {
        return references.areLost();
    }

    /** Number of records that are not on disk yet. Any thread; approximate. */
    public long behind() {
        return Math.max(0, appended - store.last());
    }

    /** Bytes of all files. */
    public long bytes() {
        return store.bytes();
    }

    /** Figures of the index of old ids. */
    public IndexStatus indexStatus() {
        return indexer.status();
    }

    Indexer indexer() {
        return indexer;
    }

    /** Heap that the filters of ids take now, in bytes. */
    public long filterBytes() {
        return store.usedFilterBytes();
    }

    @Override
    public void append(
        final long ordinal, final int count, final long[] words, final int at, final long[] balances, final int balancesAt,
        final long[] unconfirmed, final int unconfirmedAt) {
        if (ordinal != appended + 1) {
            throw new IllegalArgumentException("record " + ordinal + " cannot follow record " + appended + " in the history");
        }
        requireWorking();
        for (int done = 0; done < count;) {
            final int rows = Math.min(count - done, filling.room());
            filling.add(rows, words, at + done * RecordTable.ROW, balances, balancesAt + done * RecordTable.BALANCES,
                unconfirmed, unconfirmedAt + done * RecordTable.UNCONFIRMED);
            done += rows;
            appended += rows;
            if (filling.room() == 0) {
                handOver();
            }
        }
    }

    @Override
    public boolean hasRoom() {
        return fault == null && free.size() >= Math.min(2, portions - 1) && references.hasRoom();
    }

    /** Gives the portion to the writer, and takes a free one. Waits if there is none. */
    private void handOver() {
        final boolean isAwaited = filling.isAwaited;
        full.add(filling);
        pace.onWork(isAwaited || free.isEmpty() ? WriterPace.AWAITED : (double) full.size() / portions);
        awaitFree(1);
        filling = free.remove();
        filling.after = appended;
    }

    private void awaitFree(final int number) {
        while (free.size() < number && fault == null) {
            LockSupport.parkNanos(WAIT_NS);
        }
        requireWorking();
    }

    @Override
    public void rules(final RulesVersion value) {
        store.writer().rules(value);
        if (value.has(RuleChange.PACKED_REFERENCES)) {
            references.pack();
        }
    }

    @Override
    public Lineage lineage() {
        return OwnerNote.read(store);
    }

    @Override
    public void lineage(final Lineage value) {
        OwnerNote.write(store, value);
    }

    @Override
    public void ledgerBusy(final boolean value) {
        pace.ledgerBusy(value);
    }

    @Override
    public long sift(final long[] ids, final int count, final long upTo) {
        return sift(ids, NO_FLOORS, count, upTo, false);
    }

    @Override
    public long sift(final long[] ids, final long[] floors, final int count, final long upTo, final boolean mayRead) {
        return fault != null || store.lost() > 0 ? RecordHistory.super.sift(ids, count, upTo)
            : store.sift(ids, floors, count, upTo, mayRead);
    }

    @Override
    public boolean hasFloors() {
        return !store.index().isEmpty();
    }

    @Override
    public long floor(final UnsafeBuffer buffer, final int numberAt, final int scopeAt) {
        try (IndexSearch search = store.index().search()) {
            return search.floor(buffer, numberAt, scopeAt);
        }
    }

    @Override
    public boolean mayHave(final long idLo, final long idHi, final long upTo) {
        return mayHave(idLo, idHi, 0, upTo);
    }

    @Override
    public boolean mayHave(final long idLo, final long idHi, final long floor, final long upTo) {
        return store.mayHave(idHi, idLo, floor, upTo);
    }

    @Override
    public long find(final long idLo, final long idHi, final long[] row) {
        return find(idLo, idHi, Long.MAX_VALUE, row);
    }

    @Override
    public long find(final long idLo, final long idHi, final long upTo, final long[] row) {
        return find(idLo, idHi, 0, upTo, row);
    }

    @Override
    public long find(final long idLo, final long idHi, final long floor, final long upTo, final long[] row) {
        requireWorking();
        ahead.onFind(System::nanoTime);
        try {
            // Where rows are lost, only a row that is found gives a certain answer.
            final long found = store.find(idHi, idLo, floor, store.lost() > 0 ? Long.MAX_VALUE : upTo, row);
            return found == LOST ? rebuilt.find(idHi, idLo, row, store.lost()) : found;
        } finally {
            ahead.onFound();
        }
    }

    @Override
    public void searchAhead(final Supplier<List<Wanted>> ids, final long upTo) {
        if (store.files().isSlow() && ahead.isAlone(System.nanoTime())) {
            ahead.begin(ids.get(), id -> store.find(id.idHi(), id.idLo(), id.floor(), upTo, new long[ROW]));
        }
    }

    @Override
    public boolean read(final long ordinal, final long[] row) {
        requireWorking();
        if (store.read(ordinal, row)) {
            return true;
        }
        final RowStore older = rebuiltRows();
        return older != null && older.read(ordinal, row);
    }

    @Override
    public boolean readAll(final long first, final long last, final RowVisitor visitor) {
        requireWorking();
        return store.readAll(first, last, visitor);
    }

    @Override
    public void refresh(final long[] row) {
        tryRefresh(row);
    }

    @Override
    public boolean tryRefresh(final long[] row) {
        requireWorking();
        final RowStore older = rebuiltRows();
        final long timestamp = row[RecordTable.TIMESTAMP];
        if (NoteSearch.hasChanged(store, timestamp) || (older != null && NoteSearch.hasChanged(older, timestamp))) {
            final long[] newest = new long[ROW];
            final long found = find(row[ID_LO], row[ID_HI], newest);
            if (found > 0 && newest[RecordTable.TIMESTAMP] == timestamp) {
                System.arraycopy(newest, 0, row, 0, RecordTable.ROW);
            }
            return found != LOST;
        }
        return true;
    }

    @Override
    public long after(final int account, final int side, final long timestamp) {
        requireWorking();
        final RowStore older = rebuiltRows();
        final long place = older == null ? 0 : NoteSearch.after(older, account, side, timestamp);
        return place > 0 ? place : NoteSearch.after(store, account, side, timestamp);
    }

    @Override
    public DisputeIds disputes(final int account, final long toNs, final int most) {
        requireWorking();
        return NoteSearch.disputes(store, account, toNs, most);
    }

    /** Rebuilt rows; null = none are lost, or they were not rebuilt. */
    private RowStore rebuiltRows() {
        return store.lost() == 0 ? null : rebuilt.rows(store.lost());
    }

    @Override
    public void deleteBefore(final long timeNs) {
        store.writer().deleteBefore(TimeUnit.NANOSECONDS.toMillis(timeNs));
    }

    @Override
    public long keptSinceNs() {
        return TimeUnit.MILLISECONDS.toNanos(store.deleted().beforeMs());
    }

    @Override
    public boolean beganLate() {
        return store.deleted().last() > 0 && store.deleted().beforeMs() == 0;
    }

    @Override
    public String forgetting() {
        return store.forgetting();
    }

    @Override
    public ReferenceLog references() {
        return references;
    }

    @Override
    public long written() {
        return store.last();
    }

    @Override
    public long durable() {
        return store.last();
    }

    @Override
    public void fsync() {
        requireWorking();
        if (store.last() == appended) {
            return;
        }
        filling.isAwaited = true;
        handOver();
        awaitFree(portions - 1);
    }

    @Override
    public void continueAfter(final long ordinal) {
        if (ordinal > store.last()) {
            throw store.endsEarly(ordinal);
        }
        indexer.stop();
        store.cutAfter(ordinal);
        appended = ordinal;
        filling.after = ordinal;
    }

    @Override
    public void copy() {
        store.files().copy();
    }

    @Override
    public boolean lacksCopy() {
        return store.files().lacksCopy();
    }

    @Override
    public void beginAfter(final long ordinal) {
        indexer.stop();
        store.beginAfter(ordinal);
        appended = ordinal;
        filling.after = ordinal;
    }

    @Override
    public void beginAfterForgotten(final long ordinal) {
        indexer.stop();
        store.beginAfterForgotten(ordinal);
        continueAfter(ordinal);
        references.beginWithNone();
    }

    private void write() {
        try {
            while (!closing && fault == null) {
                final Portion portion = full.poll();
                if (portion == null) {
                    pace.awaitWork();
                } else {
                    writeListener.run();
                    references.storeCut();
                    store.writer().write(portion);
                    if (store.last() == portion.after + portion.rows) {
                        indexer.wake();
                    }
                    portion.clear();
                    free.add(portion);
                }
            }
        } catch (final Throwable e) {
            stopWith(e);
        }
    }

    private void stopWith(final Throwable cause) {
        fault = cause instanceof HistoryException known ? known : store.unwritable(cause);
        firstFault.complete(fault);
    }

    @Override
    public void onFault(final Consumer<RuntimeException> handler) {
        final var unused = firstFault.thenAccept(handler);
    }

    @Override
    public void close() {
        try (store; rebuilt; references; syncer; ahead) {
            try {
                fsync();
            } finally {
                stop();
            }
        }
    }

    private void stop() {
        closing = true;
        pace.onWork(WriterPace.AWAITED);
        ThreadEnd.await(writer);
        indexer.stop();
    }

    private void requireWorking() {
        if (fault != null) {
            throw fault;
        }
    }
}
