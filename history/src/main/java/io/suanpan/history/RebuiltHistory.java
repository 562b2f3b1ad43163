package io.suanpan.history;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.history.pace.Steps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Lost rows that were rebuilt from the journal. They are in a directory next to the history, which another process may
 * finish at any time. The history opens the newest one when it needs it. Any thread.
 */
public final class RebuiltHistory implements AutoCloseable {
    private static final String UNFINISHED = "unfinished";
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final HistoryContext context;
    private final List<RowStore> opened = new ArrayList<>();
    private Path newestPlace;
    private long lookedNs = System.nanoTime() - LOOK_NS;
    private volatile RowStore newest;

    /** Creates the rebuilt part of a history. Deletes all rebuilt directories except the newest. */
    RebuiltHistory(final HistoryContext context) {
        this.context = context;
        final List<Path> finished = finished(context.directory());
        finished.subList(0, Math.max(0, finished.size() - 1)).forEach(RebuiltHistory::delete);
    }

    /**
     * Starts to rebuild a history. Close the result when it has all rows, then call {@link #finish}.
     *
     * @param context settings of the history, which a running node may use
     */
    public static DiskHistory begin(final HistoryContext context) {
        final Path place = place(context.directory()).resolve(UNFINISHED);
        delete(place);
        return new DiskHistory(context.conclude().directory(place));
    }

    /**
     * Lets the node use the rebuilt history.
     *
     * @param context same settings as for {@link #begin}
     */
    public static void finish(final HistoryContext context) {
        final Path place = place(context.directory());
        try {
            DurableFiles.rename(place.resolve(UNFINISHED), place.resolve(String.format(Locale.ROOT, "%019d", System.currentTimeMillis())));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot finish the rebuilt history", e);
        }
    }

    /**
     * Puts the rebuilt history in the place of the old one, instead of {@link #finish}. The node must not run.
     *
     * @param context same settings as for {@link #begin}
     */
    public static void replace(final HistoryContext context) {
        final Path history = context.directory();
        try {
            if (FileLookup.exists(history)) {
                DurableFiles.rename(history, aside(history));
            }
            DurableFiles.rename(place(history).resolve(UNFINISHED), history);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot replace " + history, e);
        }
        delete(place(history));
    }

    /** New name for a damaged history. */
    static Path aside(final Path history) {
        return history.resolveSibling(history.getFileName() + "-damaged-" + System.currentTimeMillis());
    }

    static Path place(final Path history) {
        return history.resolveSibling(history.getFileName() + "-rebuilt");
    }

    /** Returns true if all rows up to an ordinal were rebuilt, and have not been damaged since. */
    boolean has(final long lost) {
        return isWhole(newest, lost) || isWhole(look(lost), lost);
    }

    private static boolean isWhole(final RowStore store, final long lost) {
        return store != null && store.last() >= lost && store.lost() == 0;
    }

    /** Finds an id whose newest row is lost, or that has none. */
    long find(final long hi, final long lo, final long[] row, final long lost) {
        final RowStore rebuilt = rows(lost);
        return rebuilt == null ? RecordHistory.LOST : rebuilt.find(hi, lo, Long.MAX_VALUE, row);
    }

    /** Rows up to an ordinal; null = they were not rebuilt. */
    RowStore rows(final long lost) {
        final RowStore store = newest;
        return store != null && store.last() >= lost ? store : look(lost);
    }

    private synchronized RowStore look(final long lost) {
        if (System.nanoTime() - lookedNs >= LOOK_NS) {
            final List<Path> finished = finished(context.directory());
            final Path last = finished.isEmpty() ? null : finished.get(finished.size() - 1);
            if (last != null && !last.equals(newestPlace)) {
                open(last);
                newestPlace = last; // only now: after a failed read, the next look tries again
            }
            lookedNs = System.nanoTime();
        }
        return newest != null && newest.last() >= lost ? newest : null;
    }

    private void open(final Path place) {
        try {
            opened.add(new RowStore(context.conclude().directory(place).segmentRows(1), Steps.NONE));
            newest = opened.get(opened.size() - 1);
        } catch (final DamagedHistoryException e) {
            context.damageListener().accept(e.getMessage());
        }
    }

    static List<Path> finished(final Path history) {
        final Path place = place(history);
        if (!FileLookup.isDirectory(place)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(place)) {
            return all.filter(each -> !each.endsWith(UNFINISHED)).sorted().toList();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + place, e);
        }
    }

    private static void delete(final Path directory) {
        try {
            FileTree.deleteIfExists(directory);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot delete " + directory, e);
        }
    }

    @Override
    public synchronized void close() {
        opened.forEach(RowStore::close);
    }
}
