package io.suanpan.standalone.compose;

import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.archive.ArchiveIdentity;
import io.suanpan.journal.archive.ArchiveSettings;
import io.suanpan.journal.archive.ArchiveStep;
import io.suanpan.journal.archive.JournalArchiver;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.file.DirectoryChanges;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import io.suanpan.journal.file.StoreHeader;
import io.suanpan.journal.retention.JournalRetention;
import io.suanpan.journal.retention.RetentionPlan;
import io.suanpan.journal.retention.RetentionRules;
import io.suanpan.snapshot.file.Recordings;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.starts.ReplayStarts;
import io.suanpan.standalone.config.StandaloneSettings;
import io.suanpan.standalone.notes.FeedNotes;
import io.suanpan.standalone.notes.Task;
import io.suanpan.standalone.notes.TaskNotes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Archives the closed journal files of a running node, if configured, and deletes the oldest. A file is archived as soon as it
 * closes. Files are deleted after each snapshot, as far as the settings, the snapshots and the archive allow. Archiving takes time, so it
 * has its own thread. Failures are logged, counted, and tried again. The same thread keeps the starts of past dates.
 */
public final class JournalTrim implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JournalTrim.class);
    private static final long MIB = 1 << 20;
    private static final long LOOK_MS = 1_000;
    private static final long STARTS_LOOK_MS = 10_000;
    private static final long LEAST_FREE_BYTES = 4L << 30;
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);

    private final Path data;
    /** Sequence up to which no recovery needs the journal. */
    private final LongSupplier oldestSnapshot;
    private final Path queue;
    private final RetentionRules rules;
    private final JournalRetention retention;
    private final DirectoryChanges changes;
    private final String role;
    private final Path archive;
    private final long archiveAfterMs;
    private final long warnBytes;
    private final StartsUpkeep starts;
    private final AtomicBoolean isBegun = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor runner = new ScheduledThreadPoolExecutor(1, JournalTrim::thread,
        new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicLong archived = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile boolean closing;
    /** Time up to which the archive has all commands: milliseconds since 1970. */
    private volatile long completeUpToMs = System.currentTimeMillis();
    /** Newest file at the last complete run; the archive has all before it. Null = a run is due. */
    private Path openFile;
    private long firstCommandMs;
    private long seenPosition;
    private long nextTryNs = System.nanoTime();

    /** Recorded snapshots at the last run. */
    private List<Path> recordings = List.of();
    /** The same at the last look for starts. */
    private List<Path> recordingsOfStarts = List.of();

    /** Thrown to end an archiving run within a file when the node closes. */
    private static final class Closing extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private interface StartsStep {
        void run() throws IOException;
    }

    /** Creates the trim of a data directory. Without an archive in the settings, files are deleted by the rules alone. */
    JournalTrim(final Path data, final StandaloneSettings settings, final String role, final LongSupplier oldestSnapshot) {
        this.data = data;
        this.role = role;
        this.oldestSnapshot = oldestSnapshot;
        rules = settings.retention();
        archive = settings.archiveTo();
        archiveAfterMs = settings.archiveAfterMs();
        warnBytes = settings.disk().warnBytes();
        queue = data.resolve(JournalContext.QUEUE_DIRECTORY);
        retention = new JournalRetention(queue, rules).archives(archive == null ? List.of() : List.of(archive));
        changes = new DirectoryChanges(queue, System::nanoTime);
        final long neededBytes = Math.max(Math.max(warnBytes, settings.disk().reserveBytes()), settings.snapshot().freeBytes());
        starts = new StartsUpkeep(data, archive, deletes(),
            Math.max(LEAST_FREE_BYTES, 2 * Math.min(neededBytes, Long.MAX_VALUE / 2)), ReplayStarts.LEAST_SEQUENCES);
    }

    /**
     * Starts the trim of a member or a standby. It notices their new snapshots itself.
     *
     * @param role      name of the node in the identity of its archive
     * @param journaled last sequence in the journal; 0 while the node recovers, and no file may be deleted
     */
    public static JournalTrim watching(final StandaloneSettings settings, final Path data, final String role, final LongSupplier journaled,
        final Recordings recorded, final LongSupplier oldestSnapshot) {
        final JournalTrim trim = new JournalTrim(data, settings, role, oldestSnapshot);
        if (trim.isWanted()) {
            trim.everySecond(() -> trim.look(journaled, recorded));
        }
        trim.watchStarts(() -> {
            final List<Path> now = journaled.getAsLong() > 0 ? recorded.list() : List.of();
            if (!now.equals(trim.recordingsOfStarts)) {
                trim.recordingsOfStarts = now;
                trim.starts.run(new SnapshotCatalog(data, recorded), trim::requireOpen);
            }
        });
        return trim;
    }

    /** Starts to archive the files of a standalone node. Its journal closes an old file only while its thread is awake. */
    void watch(final Runnable wakeJournal) {
        watchStarts(() -> {});
        if (archive != null) {
            everySecond(() -> {
                wakeJournal.run();
                archiveClosed();
            });
        }
    }

    private void watchStarts(final StartsStep look) {
        final var unused = runner.scheduleWithFixedDelay(() -> onStarts(() -> {
            starts.makeRoom();
            look.run();
        }), STARTS_LOOK_MS, STARTS_LOOK_MS, TimeUnit.MILLISECONDS);
    }

    private static void onStarts(final StartsStep step) {
        try {
            step.run();
        } catch (final Closing e) {
            LOG.debug("The node copies the snapshot after its next start");
        } catch (final IOException | RuntimeException e) {
            LOG.warn("Cannot keep a snapshot for past dates, so their exports replay more: {}", e.toString());
        }
    }

    private void everySecond(final Runnable look) {
        final var unused = runner.scheduleWithFixedDelay(() -> {
            try {
                look.run();
            } catch (final RuntimeException e) { // it would end the schedule
                failures.incrementAndGet();
                LOG.warn("Cannot look for old journal files: {}", e.toString());
            }
        }, 0, LOOK_MS, TimeUnit.MILLISECONDS);
    }

    private static Thread thread(final Runnable run) {
        final Thread thread = new Thread(run, "suanpan-journal-trim");
        thread.setDaemon(true);
        return thread;
    }

    /** Starts archiving and deleting files, on its own thread. */
    void begin() {
        if (!isBegun.getAndSet(true)) {
            runner.execute(() -> {
                isBegun.set(false);
                onStarts(() -> starts.run(new SnapshotCatalog(data), this::requireOpen));
                run();
            });
        }
    }

    private boolean isWanted() {
        return archive != null || deletes();
    }

    private boolean deletes() {
        return rules.keepForS() > 0 || rules.keepBytes() > 0;
    }

    /** Returns true if the rules need a complete snapshot after that of a sequence, because a restart point frees no file. Any thread. */
    boolean wantsSnapshotAfter(final long sequence, final int snapshots) {
        try {
            return deletes()
                && retention.wantsSnapshotAfter(sequence, snapshots, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        } catch (final UncheckedIOException e) {
            return true; // the deletion after it reports the fault
        }
    }

    private void look(final LongSupplier journaled, final Recordings recorded) {
        if (journaled.getAsLong() <= 0) {
            return;
        }
        final List<Path> now = recorded.list();
        if (!now.equals(recordings)) {
            recordings = now;
            run();
        } else if (archive != null) {
            archiveClosed();
        }
    }

    private void archiveClosed() {
        final long nowMs = System.currentTimeMillis();
        if (changes.poll() && !CycleFiles.list(queue).stream().reduce((older, newer) -> newer).equals(Optional.ofNullable(openFile))) {
            openFile = null;
        }
        if (openFile == null && System.nanoTime() - nextTryNs >= 0) {
            archive();
        }
        if (openFile != null) {
            completeUpToMs = firstCommandMs() > 0 ? firstCommandMs : nowMs;
        }
    }

    /** Time of the first command in the open file; 0 = it has none. A walk takes memory, so it is made only after a change. */
    private long firstCommandMs() {
        final long position = StoreHeader.writePosition(openFile);
        if (firstCommandMs == 0 && position != seenPosition) {
            try (JournalWalk walk = new JournalWalk(List.of(new JournalFile(openFile)))) {
                firstCommandMs = walk.next() ? TimeUnit.NANOSECONDS.toMillis(walk.entry().timestamp()) : 0;
            }
            seenPosition = position;
        }
        return firstCommandMs;
    }

    private void run() {
        try {
            if (archive != null) {
                archive();
            }
            if (deletes() && (archive == null || new ArchiveIdentity(queue, archive).isClaimed())) {
                delete(oldestSnapshot.getAsLong());
            }
        } catch (final DamagedJournalException | IOException | UncheckedIOException e) {
            failures.incrementAndGet();
            LOG.warn("Cannot delete old journal files: {}", reason(e));
        }
    }

    private static String reason(final Exception failure) {
        final String cause = failure.getCause() == null ? "" : String.valueOf(failure.getCause().getMessage());
        return failure.getMessage().endsWith(cause) ? failure.getMessage() : failure.getMessage() + ": " + cause;
    }

    /** Archives files, and deletes none: the retention rules decide about that. */
    private void archive() {
        try {
            openFile = new JournalArchiver(
                new ArchiveSettings(queue, archive, Long.MAX_VALUE, 0, null, bytes -> requireOpen(), this::onStep)).catchUp(role);
            firstCommandMs = 0;
            seenPosition = 0;
            if (openFile != null) {
                new TaskNotes(data).note(Task.ARCHIVE, true);
            }
        } catch (final Closing e) {
            LOG.debug("The node archives the journal after its next start");
        } catch (final DamagedJournalException | DirectoryInUseException | UncheckedIOException | IllegalArgumentException e) {
            openFile = null;
            nextTryNs = System.nanoTime() + RETRY_NS;
            new TaskNotes(data).note(Task.ARCHIVE, false);
            failures.incrementAndGet();
            LOG.warn(
                "Cannot archive the journal: {}. Files that are not archived stay in the data directory. The node tries again in a minute",
                reason(e));
        }
    }

    private void requireOpen() {
        if (closing) {
            throw new Closing();
        }
    }

    private void onStep(final ArchiveStep step) {
        if (step == ArchiveStep.DESCRIBED) {
            archived.incrementAndGet();
        }
    }

    private void delete(final long floor) {
        final FeedNotes feeds = new FeedNotes(data);
        // A feed must not stop payments by filling the disk.
        retention.readUpTo(data.toFile().getUsableSpace() >= warnBytes ? feeds.readUpTo() : Long.MAX_VALUE);
        final RetentionPlan plan = retention.planOldest(floor, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        retention.delete(plan);
        if (!plan.deleted().isEmpty()) {
            feeds.reportDeleted(plan.deleted().get(plan.deleted().size() - 1).lastSequence());
            LOG.info("Deleted {} journal files, {} MiB: {}", plan.deleted().size(), plan.deletedBytes() / MIB,
                plan.deleted().stream().map(file -> file.file().getFileName().toString()).toList());
        }
    }

    /** Files that were archived since the start. */
    public long archived() {
        return archived.get();
    }

    /** Age of the oldest command that the archive lacks; 0 = there is no archive. */
    public long lagMs() {
        return archive == null ? 0 : Math.max(0, System.currentTimeMillis() - completeUpToMs);
    }

    /** Age at which a file is closed for the archive; 0 = none. */
    public long archiveAfterMs() {
        return archiveAfterMs;
    }

    /** Number of failed attempts to archive or delete files since the start. */
    public long failures() {
        return failures.get();
    }

    /** Stops archiving, and returns when no file is in use. */
    @Override
    public void close() {
        closing = true;
        runner.shutdown();
        ThreadEnd.await(runner);
    }
}
