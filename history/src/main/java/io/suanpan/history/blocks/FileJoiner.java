package io.suanpan.history.blocks;

import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.history.blocks.Stretches.Part;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/**
 * Joins the files of segments into large ones, because RocksDB visits all its files whenever it adds or deletes one. Keys and blocks stay
 * the same, and RocksDB replaces the files in one step, so neither readers nor catalogs notice a join. Has a thread while it has work.
 */
final class FileJoiner implements AutoCloseable {
    /** Catalogs between two searches for due files, unless a span becomes full earlier. */
    private static final int CATALOGS_PER_SEARCH = 256;
    /** A join needs this multiple of its size as free space. A copy of the history can keep the old files, and payments come first. */
    private static final int ROOM = 16;
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final BlockFiles files;
    private final RocksDB database;
    private final RocksSettings settings;
    private final Path directory;
    private final ExecutorService thread = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
        final Thread created = new Thread(task, "history-joiner");
        created.setDaemon(true);
        return created;
    });
    private final List<Joins> writers = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isQueued = new AtomicBoolean();
    /** Names of the files that cannot be read. The joiner's thread. */
    private final Set<String> damaged = new HashSet<>();
    private volatile RuntimeException fault;

    FileJoiner(final BlockFiles files, final RocksDB database, final RocksSettings settings, final Path directory) {
        this.files = files;
        this.database = database;
        this.settings = settings;
        this.directory = directory;
    }

    /** Adds a writer, whose keys follow those of the earlier ones. */
    Consumer<Stretches> add(final Consumer<String> damageListener) {
        final Joins joins = new Joins(damageListener);
        writers.add(joins);
        return joins;
    }

    /** Joins in the order of the keys. For each file of a join, RocksDB visits all files before it, and holds its lock meanwhile. */
    private void search() {
        isQueued.set(false);
        try {
            for (final Joins writer : writers) {
                if (writer.valid == null || thread.isShutdown()) {
                    return;
                }
                writer.joinDue();
            }
        } catch (final Throwable e) {
            if (!(e instanceof RocksDBException known && RocksFaults.isShortage(known))) {
                fault = files.unwritable(e);
            }
        }
    }

    /** Joins for one writer: that of the rows, or that of the references. */
    private final class Joins implements Consumer<Stretches> {
        private final Consumer<String> damageListener;
        private volatile Stretches valid;
        private long catalogs;

        Joins(final Consumer<String> damageListener) {
            this.damageListener = damageListener;
        }

        @Override
        public void accept(final Stretches next) {
            if (fault != null) {
                throw fault;
            }
            final boolean mayBeDue = catalogs++ % CATALOGS_PER_SEARCH == 0 || next.fullSpans() != valid.fullSpans();
            valid = next;
            if (mayBeDue && !isQueued.getAndSet(true)) {
                thread.execute(FileJoiner.this::search);
            }
        }

        private void joinDue() throws RocksDBException {
            for (final List<Part> group : valid.due(parts())) {
                if (directory.toFile().getUsableSpace() / ROOM >= group.stream().mapToLong(Part::bytes).sum()) {
                    joinAroundDamage(group);
                }
            }
        }

        private void joinAroundDamage(final List<Part> group) throws RocksDBException {
            int from = 0;
            for (int to = 0; to <= group.size() && !thread.isShutdown(); to++) {
                if (to < group.size() && !damaged.contains(group.get(to).name())) {
                    continue;
                }
                final List<Part> neighbours = group.subList(from, to);
                from = to + 1;
                if (neighbours.size() > 1 && verify(neighbours)) {
                    join(neighbours);
                    files.deleteUpTo(group.get(0).number(), valid.after()); // RocksDB deletes no file while it joins it
                }
            }
        }

        /**
         * Reads files, and returns whether all are whole. If a join itself met the damage, RocksDB would refuse all writes. The next
         * search joins the files on each side of a damaged one.
         */
        private boolean verify(final List<Part> group) throws RocksDBException {
            final int known = damaged.size();
            for (final Part file : group) {
                if (thread.isShutdown()) {
                    return false;
                }
                try {
                    read(file);
                } catch (final RocksDBException e) {
                    if (RocksFaults.isShortage(e)) {
                        throw e;
                    }
                    if (RocksFaults.isFailedRead(e)) {
                        return false; // the next search tries again
                    }
                    if (file.first() <= valid.after() || !valid.numbers().contains(file.number())) {
                        return false; // deleted for its age meanwhile
                    }
                    damaged.add(file.name());
                    damageListener.accept(files.unreadable(e.getMessage(), e).getMessage());
                }
            }
            return damaged.size() == known;
        }
    }

    /** Files of blocks, in the order of their keys. They overlap with nothing, so RocksDB has put them all into its last level. */
    private List<Part> parts() {
        return database.getColumnFamilyMetaData().levels().get(lastLevel()).files().stream()
            .filter(file -> file.smallestKey().length == BlockFiles.KEY_BYTES).map(Part::of).toList();
    }

    private int lastLevel() {
        return settings.blocks.numLevels() - 1;
    }

    private void read(final Part file) throws RocksDBException {
        try (SstFileReader reader = new SstFileReader(settings.files)) {
            reader.open(directory + file.name());
            reader.verifyChecksum();
        }
        database.get(settings.once, BlockFiles.key(file.number(), 0, file.last())); // fails for a whole file that is not the right one
        LockSupport.parkNanos(Math.min(LONGEST_PAUSE_NS, TimeUnit.SECONDS.toNanos(file.bytes()) / RocksSettings.JOIN_BYTES_PER_SECOND));
    }

    private void join(final List<Part> group) throws RocksDBException {
        settings.pace.setBytesPerSecond(RocksSettings.JOIN_BYTES_PER_SECOND);
        try {
            database.compactFiles(settings.join, group.stream().map(Part::name).toList(), lastLevel(), 0, null);
        } catch (final RocksDBException e) {
            final Status.Code code = e.getStatus() == null ? null : e.getStatus().getCode();
            if (code != Status.Code.InvalidArgument && code != Status.Code.Aborted) { // these mean that a file was deleted meanwhile
                throw e;
            }
        } finally {
            settings.pace.setBytesPerSecond(RocksSettings.USUAL_BYTES_PER_SECOND);
        }
    }

    /** Abandons the join that is under way. The next opening repeats it. */
    @Override
    public void close() {
        if (!thread.isShutdown()) {
            thread.shutdown();
            database.abortAllCompactions();
            ThreadEnd.await(thread);
        }
    }
}
