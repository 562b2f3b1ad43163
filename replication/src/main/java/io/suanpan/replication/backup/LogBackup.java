package io.suanpan.replication.backup;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.RecordingLog;
import io.suanpan.replication.driver.DriverCounters;
import io.suanpan.replication.driver.LogCopy;
import io.suanpan.replication.driver.MemberThreads;
import io.suanpan.replication.driver.MemberThreads.Part;
import io.suanpan.replication.driver.SessionKey;
import io.suanpan.replication.driver.SocketWindow;
import io.suanpan.replication.driver.Termination;
import io.suanpan.replication.errors.AeronErrors;
import io.suanpan.replication.member.DamagedRecordingException;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.recording.RecordedLog;
import io.suanpan.replication.recording.SnapshotEnds;
import io.suanpan.replication.upkeep.CopyPurge;
import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Running backup: media driver, archive and Aeron's {@code ClusterBackup}. It copies all snapshots, and the log as far
 * as the members have agreed on it, from any member that answers. If that member is lost, it continues with another.
 * The copy is synced, so it survives a power failure.
 *
 * <p>One thread must open it, call it and close it.
 */
public final class LogBackup implements AutoCloseable {
    private static final AeronErrors ERRORS = new AeronErrors("copy of the log");
    private static final long BEGIN_ANEW_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long NO_PROGRESS_NS = TimeUnit.SECONDS.toNanos(5);

    private final BackupContext context;
    private final CopyArchive local;
    private final MemberParts parts;
    private final BackupEvents events;
    private final CopyProgress progress = new CopyProgress();
    private final Termination termination = new Termination(this::onTermination);
    private SourceLog sourceLog;
    private ClusterBackup backup;
    private AtomicCounter state;
    private CopyPurge purge;
    private RecordedLog log;
    private boolean live;
    private long purgedBehind = -1;
    private long purgedFor;
    private long failuresSeen;
    private volatile long neededPosition = Long.MAX_VALUE;
    private volatile boolean ended;

    private LogBackup(final BackupContext context) {
        this.context = context.conclude();
        this.local = new CopyArchive(this.context, ERRORS, this::onDamage);
        this.parts = local.parts;
        this.events = new BackupEvents(new SnapshotEnds(local.clusterDirectory()), new SourceCheck(context.sourceCheck()));
    }

    /** Ends the backup, because readers of a damaged copy would wait forever. */
    private void onDamage(final DamagedRecordingException damage) {
        ERRORS.onError(damage);
        ended = true;
    }

    private void onTermination() {
        ended = true;
    }

    /**
     * Starts a backup, or continues one.
     *
     * @throws io.suanpan.journal.file.DirectoryInUseException if another process uses the directory
     */
    public static LogBackup launch(final BackupContext context) {
        final LogBackup backup = new LogBackup(context);
        try {
            backup.start();
            return backup;
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietClose(backup);
            throw e;
        }
    }

    private void start() {
        local.start(parts::archive);
        purge = new CopyPurge(local::newClient, clusterDirectory(), context.upkeep());
        sourceLog = new SourceLog(local.aeron, context.address().host());
        try (RecordingLog recordingLog = new RecordingLog(clusterDirectory(), true)) {
            events.onRecordingLog(recordingLog);
        }
        backup = ClusterBackup.launch(backup());
        state = new DriverCounters(local.driver.aeronDirectoryName()).of(backup.context().stateCounter());
    }

    private ClusterBackup.Context backup() {
        final MemberAddress address = context.address();
        final Aeron agent = parts.connectAgent("cluster-backup");
        return new ClusterBackup.Context()
            .aeronDirectoryName(local.driver.aeronDirectoryName())
            .aeron(agent)
            .ownsAeronClient(true)
            .errorCounter(agent.addCounter(ClusterBackup.CLUSTER_BACKUP_ERROR_COUNT_TYPE_ID, "ClusterBackup Errors"))
            .clusterDir(clusterDirectory())
            .markFileDir(parts.part(MemberParts.MARKS).toFile())
            .clusterConsensusEndpoints(context.members().stream().map(MemberAddress::consensus).collect(Collectors.joining(",")))
            .consensusChannel("aeron:udp?endpoint=" + address.consensus())
            .catchupEndpoint(address.catchUp())
            .catchupChannel(LogCopy.channel(SocketWindow.granted(context.network().windowBytes())))
            .epochClock(parts.driverClock().epochClock())
            .archiveContext(parts.archiveClient())
            .clusterArchiveContext(new AeronArchive.Context().controlRequestChannel("aeron:udp")
                .controlResponseChannel("aeron:udp?endpoint=" + address.anyPort()))
            .clusterBackupIntervalNs(context.queryIntervalNs())
            .clusterBackupCoolDownIntervalNs(BEGIN_ANEW_NS)
            .clusterBackupProgressTimeoutNs(NO_PROGRESS_NS)
            .credentialsSupplier(new SessionKey(context.key(), true, challenge -> {}))
            .idleStrategySupplier(context.network().idleStrategy())
            .threadFactory(termination.watching(parts.pinned(Part.CONSENSUS)))
            .eventsListener(events)
            .terminationHook(termination)
            .errorHandler(ERRORS);
    }

    /**
     * Updates the status, and deletes data that a newer snapshot replaces. Asks the source member, and waits for its
     * answer.
     */
    public BackupStatus look() {
        final BackupEvents.Failures failures = events.failures();
        final ClusterBackup.State phase = ClusterBackup.State.get(state);
        if (failures.count() != failuresSeen || phase == ClusterBackup.State.RESET_BACKUP) {
            failuresSeen = failures.count();
            live = false;
        }
        live |= phase == ClusterBackup.State.BACKING_UP;
        purgeDiscarded();
        purgeBehindNewSnapshot();
        final BackupEvents.Source source = events.source();
        final long sourcePosition = source == null || !live ? -1 : sourceLog.position(source.archiveEndpoint());
        final long position = position();
        if (progress.note(position, sourcePosition, System.nanoTime())) {
            ERRORS.onError(new IllegalStateException("the copy stands at position " + position + " while the cluster's log grows, so it"
                + " ends. Start it again. If this repeats, check the disk of its source member"));
            ended = true;
        }
        return new BackupStatus(source == null ? -1 : source.memberId(), live && !progress.stands(), position, sourcePosition,
            events.termPosition(), events.snapshot(), failures.count(), failures.last());
    }

    /** A recording that cannot be deleted now is deleted after the next snapshot. */
    private void purgeDiscarded() {
        for (Long id = events.nextDiscarded(); id != null; id = events.nextDiscarded()) {
            try {
                local.client.purgeRecording(id);
            } catch (final ArchiveException e) {
                ERRORS.onError(e);
            }
        }
    }

    private void purgeBehindNewSnapshot() {
        final long snapshot = events.snapshot();
        final long needed = neededPosition;
        if (snapshot != purgedBehind || needed != purgedFor) {
            purgedBehind = snapshot;
            purgedFor = needed;
            purge.run(needed);
        }
    }

    /** Keeps the snapshot at a position of the log, and the log after it. Any thread. */
    public void keepFrom(final long position) {
        neededPosition = position;
    }

    /** End of the copied log. */
    private long position() {
        log = log == null ? RecordedLog.find(local.client) : log;
        return log == null ? 0 : log.end(local.client);
    }

    /** Opens the copied recordings for another thread. Returns the client, which must be closed before this backup. */
    public AeronArchive openArchive() {
        return AeronArchive.connect(parts.withConnection(parts.archiveClient()));
    }

    /** Cores of the threads. */
    public MemberThreads threads() {
        return parts.threads();
    }

    /** Directory of the {@link RecordingLog} with the copied terms and snapshots. */
    public File clusterDirectory() {
        return local.clusterDirectory();
    }

    /** Returns true if the backup has ended, because its agent has failed, it stalls, or its own records cannot be written. */
    public boolean isEnded() {
        return ended;
    }

    @Override
    public void close() {
        termination.expectClose();
        CloseHelper.closeAll(backup, sourceLog, local);
    }
}
