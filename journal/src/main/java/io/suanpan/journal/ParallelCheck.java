package io.suanpan.journal;

import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.journal.archive.ArchiveCheck;
import io.suanpan.journal.archive.ArchivedFile;
import io.suanpan.journal.archive.RollCheck;
import io.suanpan.journal.archive.RollSummary;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.JournalFile;
import java.security.PublicKey;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Checks several roll files at the same time, with one thread for each core. Returns the results in the order of the
 * requests. For one use; called on one thread.
 */
final class ParallelCheck implements AutoCloseable {
    private final ArchiveCheck archiveCheck;
    private final JournalProgress progress;
    private final long totalBytes;
    private final ExecutorService threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    private long checkedBytes;

    /**
     * Prepares checks.
     *
     * @param key        key of the archives' signatures; null = do not check signatures
     * @param totalBytes size of all files
     * @param progress   receives only bytes; called on other threads, but never concurrently
     */
    ParallelCheck(final PublicKey key, final long totalBytes, final JournalProgress progress) {
        archiveCheck = new ArchiveCheck(key);
        this.totalBytes = totalBytes;
        this.progress = progress;
    }

    /** Checks a file. Of a part of an archived file, the whole is compared with its manifest. */
    Future<RollSummary> file(final JournalFile file) {
        return threads.submit(() -> {
            if (!JournalFile.isArchived(file.path())) {
                return RollCheck.of(file, this::checked);
            }
            final RollSummary whole = check(ArchivedFile.of(file.path()));
            return whole.fault() == null && file.isPart() ? RollCheck.of(file, bytes -> {}) : whole;
        });
    }

    Future<RollSummary> archive(final ArchivedFile file) {
        return threads.submit(() -> check(file));
    }

    private RollSummary check(final ArchivedFile file) {
        try {
            return archiveCheck.check(file, this::checked);
        } catch (final DamagedJournalException e) {
            return RollSummary.damaged(file.archive(), e.reason(), e.place());
        }
    }

    private synchronized void checked(final long bytes) {
        checkedBytes += bytes;
        progress.onProgress(0, 0, checkedBytes, totalBytes);
    }

    /** Waits for one result. If a file was unreadable, throws the exception of the thread that read it. */
    static RollSummary await(final Future<RollSummary> result) {
        try {
            return result.get();
        } catch (final ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException(e.getCause());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the journal was checked", e);
        }
    }

    /**
     * Ends the threads, and returns when no more progress will be reported. Checks that have not begun are dropped.
     */
    @Override
    public void close() {
        threads.shutdownNow();
        ThreadEnd.await(threads);
    }
}
