package io.suanpan.history;

import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.filters.CommonFilter;
import io.suanpan.history.filters.FileFilter;
import io.suanpan.history.filters.IdFilter;
import io.suanpan.history.filters.RunFilter;
import io.suanpan.history.index.OldIds;
import io.suanpan.history.runs.Catalog;
import io.suanpan.history.runs.Run;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;

/**
 * Decides where the filter of each run is. The newest are on the heap. A large run needs none once the index of old ids has it. Until then,
 * it needs one if its ids are in no order, and gets a {@link FileFilter}. A thread of its own makes the large ones, so that neither a
 * start nor the writer waits for them. One thread at a time.
 */
final class FilterPlaces implements AutoCloseable {
    /** Smaller runs are not worth a file: they are merged soon. */
    private static final int LEAST_IN_FILE = 1 << 12;
    /** The runs' own filters get at least one part of the heap in so many. */
    private static final int OWN_SHARE = 8;
    /** Ids whose filters the calling thread copies itself. */
    private static final int COPIED_AT_ONCE = 1 << 22;

    private final BlockFiles files;
    private final long heapBytes;
    private final Consumer<String> damageListener;
    /** Numbers of the runs whose filter cannot be had. Each search reads such a run, which is slow but right. */
    private final Set<Long> failed = new HashSet<>();
    private final OldIds index;
    private final long eraRows;
    private final Runnable onCopied;
    /** Filters that the thread makes or has made, by the numbers of their runs. */
    private final Map<Long, CompletableFuture<FileFilter>> ordered = new HashMap<>();
    private final ExecutorService copier = Executors.newSingleThreadExecutor(task -> {
        final Thread thread = new Thread(task, "history-filters");
        thread.setDaemon(true);
        return thread;
    });
    /** Filters in files that are open. */
    private final Set<FileFilter> open = new HashSet<>();
    private long copiedNow;
    private volatile boolean isClosed;

    /** Creates the places; {@code onCopied} must call {@link #fit}. */
    FilterPlaces(final BlockFiles files, final HistoryContext context, final OldIds index, final Runnable onCopied) {
        this.files = files;
        this.heapBytes = context.filterBytes();
        this.damageListener = context.damageListener();
        this.eraRows = context.indexShape().eraRows();
        this.index = index;
        this.onCopied = onCopied;
    }

    /** Reads the filters of a catalog that was stored. */
    Catalog load(final Catalog stored) {
        final Run[] runs = stored.runs().toArray(Run[]::new);
        long room = heapBytes;
        for (int i = runs.length - 1; i >= 0; i--) {
            final Run run = runs[i];
            if (!isSpared(run)) {
                room -= run.entries() * IdFilter.BYTES_PER_ID;
                runs[i] = run.with(room >= 0 ? read(run, () -> run.readFilter(files)) : inFile(run), null);
            }
        }
        return new Catalog(stored.lost(), stored.deleted(), stored.stretches(), Arrays.asList(runs));
    }

    /** Moves the filters out of the heap that no longer fit. Common ones come first, because they answer nearly every search. */
    Catalog fit(final Catalog catalog) {
        final Run[] runs = catalog.runs().toArray(Run[]::new);
        final Set<CommonFilter> kept = new HashSet<>();
        copiedNow = 0;
        if (!ordered.isEmpty()) {
            cancelAllBut(catalog.runs().stream().filter(run -> !isSpared(run)).map(Run::number).collect(Collectors.toSet()));
        }
        long room = heapBytes;
        for (int i = runs.length - 1; i >= 0; i--) {
            final CommonFilter common = runs[i].last() > index.last() ? runs[i].common() : null;
            if (common != null && room - common.bytes() >= heapBytes / OWN_SHARE && kept.add(common)) {
                room -= common.bytes();
            }
        }
        for (int i = runs.length - 1; i >= 0; i--) {
            final Run run = runs[i];
            final boolean isSpared = isSpared(run);
            final RunFilter own = isSpared ? null : run.filter();
            room -= own == null ? 0 : own.bytes();
            runs[i] = run.with(isSpared || (own != null && room >= 0) ? own : inFile(run),
                kept.contains(run.common()) ? run.common() : null);
        }
        closeAllBut(runs);
        return new Catalog(catalog.lost(), catalog.deleted(), catalog.stretches(), Arrays.asList(runs));
    }

    /** Waits for the filter that is being made. The caller must not hold what {@code onCopied} needs. */
    @Override
    public void close() {
        isClosed = true;
        copier.shutdownNow();
        ThreadEnd.await(copier);
        cancelAllBut(Set.of());
        closeAllBut();
    }

    /** The index leads to an era, so smaller runs still need their filters. */
    private boolean isSpared(final Run run) {
        return run.rows() >= eraRows && index.covers(run.after(), run.last());
    }

    private void cancelAllBut(final Set<Long> numbers) {
        for (final long number : List.copyOf(ordered.keySet())) {
            if (!numbers.contains(number)) {
                final CompletableFuture<FileFilter> filter = ordered.remove(number);
                filter.cancel(false);
                if (!filter.isCompletedExceptionally()) {
                    used(filter.join());
                }
            }
        }
    }

    /** A search that still has a closed filter only reads its run. */
    private void closeAllBut(final Run... runs) {
        final Set<FileFilter> unused = new HashSet<>(open);
        Arrays.stream(runs).map(Run::filter).forEach(unused::remove);
        unused.forEach(FileFilter::close);
        open.removeAll(unused);
    }

    private FileFilter used(final FileFilter filter) {
        open.add(filter);
        return filter;
    }

    /** A run keeps what it has until the thread has made its filter. */
    private RunFilter inFile(final Run run) {
        if (run.filter() instanceof FileFilter) {
            return run.filter();
        }
        if (!run.ids().isScattered() || run.entries() < LEAST_IN_FILE || failed.contains(run.number()) || isClosed) {
            return null;
        }
        if (!ordered.containsKey(run.number()) && copiedNow + run.entries() <= COPIED_AT_ONCE) {
            copiedNow += run.entries();
            return read(run, () -> used(run.copyFilter(files)));
        }
        return ordered.computeIfAbsent(run.number(), number -> order(run)).isDone() ? read(run, () -> used(take(run))) : run.filter();
    }

    private CompletableFuture<FileFilter> order(final Run run) {
        final CompletableFuture<FileFilter> filter = new CompletableFuture<>();
        copier.execute(() -> {
            try {
                final FileFilter made = filter.isCancelled() ? null : run.copyFilter(files);
                if (!filter.complete(made)) {
                    CloseHelper.close(made);
                }
            } catch (final IOException | RuntimeException e) { // also if a merge has replaced the run; nobody takes it then
                filter.completeExceptionally(e);
            }
            onCopied.run();
        });
        return filter;
    }

    private FileFilter take(final Run run) throws IOException {
        try {
            return ordered.get(run.number()).join();
        } catch (final CompletionException e) {
            if (e.getCause() instanceof DamagedHistoryException damage) {
                throw damage;
            }
            throw new IOException(e.getCause());
        }
    }

    private interface Reading {
        RunFilter read() throws IOException;
    }

    private RunFilter read(final Run run, final Reading reading) {
        try {
            return reading.read();
        } catch (final DamagedHistoryException e) {
            damageListener.accept(e.getMessage());
        } catch (final IOException | HistoryException ignored) {
            // A node must start on a full or faulty disk too. The next write or search reports the disk.
        }
        failed.add(run.number());
        return null;
    }
}
