package io.suanpan.replication.seed;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.cluster.service.SnapshotTaker;
import io.aeron.exceptions.AeronException;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.recording.ServiceSnapshot;
import io.suanpan.replication.state.StateStream;
import io.suanpan.replication.wire.LogVersion;
import io.suanpan.snapshot.format.Compression;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/**
 * Gives a node an empty log and a snapshot, both at the position where another log ends. It looks like a member that
 * has purged its whole log. Terms and position stay, so an election still prefers the member that has every acknowledged command,
 * and a member that was behind cannot follow it.
 */
public final class ContinuedLog {
    private static final int LEDGER_SERVICE = 0;
    private static final String IPC = "aeron:ipc";

    private final Path directory;
    private final LogEnd end;
    private final IdleStrategy idle = new BackoffIdleStrategy();
    private long snapshotId;

    /** Describes the log of a new directory that continues another log. */
    public ContinuedLog(final Path directory, final LogEnd end) {
        this.directory = directory;
        this.end = end;
    }

    /**
     * Writes log and snapshot. The caller fsyncs the files.
     *
     * @param journal end of the member's journal after the ledger's last command
     */
    public void write(final Ledger ledger, final SortedMap<String, String> parameters, final JournalPoint journal) throws IOException {
        final Path cluster = Files.createDirectories(directory.resolve(MemberParts.CLUSTER));
        try (OpenedCopy copy = new OpenedCopy(directory, end.segmentBytes());
            RecordingLog recordingLog = new RecordingLog(cluster.toFile(), true)) {
            final AeronArchive archive = copy.archive();
            begin(archive, recordingLog);
            snapshotId = record(archive, IPC, ClusteredServiceContainer.Configuration.snapshotStreamId(), publication -> {
                mark(publication, ClusteredServiceContainer.Configuration.SNAPSHOT_TYPE_ID);
                new StateStream(Compression.LZ4).write(ledger, parameters, journal, publication, idle);
            });
            final long consensusId = record(archive, IPC, ConsensusModule.Configuration.snapshotStreamId(),
                publication -> mark(publication, ConsensusModule.Configuration.SNAPSHOT_TYPE_ID));
            list(recordingLog, snapshotId, consensusId, ledger.timestamp());
        } catch (final AeronException e) {
            throw new SeedException("cannot write the log in " + directory + ": " + e.getMessage(), e);
        }
        MemberSeed.deleteMarks(directory);
    }

    /** Creates the empty log in an archive, and lists its terms. */
    public void begin(final AeronArchive archive, final RecordingLog recordingLog) {
        final long logId = record(archive, new ChannelUriStringBuilder(IPC).mtu(end.mtuBytes())
            .initialPosition(end.position(), end.initialTermId(), end.termBytes()).build(),
            ConsensusModule.Configuration.logStreamId(), publication -> {});
        end.terms().forEach(term -> recordingLog.appendTerm(logId, term.id(), term.basePosition(), term.timestamp()));
    }

    /** Lists the two recordings of the snapshot at which the log begins. */
    public void list(final RecordingLog recordingLog, final long ledgerId, final long consensusId, final long timestamp) {
        final LogEnd.Term term = end.term();
        recordingLog.appendSnapshot(ledgerId, term.id(), term.basePosition(), end.position(), timestamp, LEDGER_SERVICE);
        recordingLog.appendSnapshot(
            consensusId, term.id(), term.basePosition(), end.position(), timestamp, ConsensusModule.Configuration.SERVICE_ID);
    }

    /** Puts what {@link #write} has written in place of the log and the snapshots of a member. It takes several steps. */
    public void replaceLogOf(final Path member) throws IOException {
        final Path terms = Path.of(MemberParts.CLUSTER, ClusterFiles.TERMS);
        FileTree.delete(member.resolve(MemberParts.ARCHIVE));
        DurableFiles.rename(directory.resolve(MemberParts.ARCHIVE), member.resolve(MemberParts.ARCHIVE));
        DurableFiles.rename(directory.resolve(terms), member.resolve(terms));
        FileTree.delete(directory);
    }

    /** Aeron's part of a snapshot without sessions and timers. */
    private void mark(final ExclusivePublication publication, final long type) {
        final SnapshotTaker taker = new SnapshotTaker(publication, idle, null);
        taker.markBegin(type, end.position(), end.term().id(), 0, TimeUnit.NANOSECONDS, LogVersion.OWN);
        taker.markEnd(type, end.position(), end.term().id(), 0, TimeUnit.NANOSECONDS, LogVersion.OWN);
    }

    /** Makes a recording, and returns its id. */
    private long record(final AeronArchive archive, final String channel, final int streamId, final Consumer<ExclusivePublication> writer) {
        final CountersReader counters = archive.context().aeron().countersReader();
        try (ExclusivePublication publication = archive.addRecordedExclusivePublication(channel, streamId)) {
            int counter = CountersReader.NULL_COUNTER_ID;
            while (counter == CountersReader.NULL_COUNTER_ID || !publication.isConnected()) {
                await(archive);
                counter = RecordingPos.findCounterIdBySession(counters, publication.sessionId(), archive.archiveId());
            }
            final long id = RecordingPos.getRecordingId(counters, counter);
            writer.accept(publication);
            while (counters.getCounterValue(counter) < publication.position()) {
                if (!RecordingPos.isActive(counters, counter, id)) {
                    throw new SeedException("cannot write the snapshot in " + directory + ": its recording has stopped", null);
                }
                await(archive);
            }
            archive.stopRecording(publication);
            while (archive.getStopPosition(id) == AeronArchive.NULL_POSITION) {
                await(archive);
            }
            return id;
        }
    }

    private void await(final AeronArchive archive) {
        archive.checkForErrorResponse();
        idle.idle();
    }

    /** Reads the snapshot again that {@link #write} has written, as a member does. */
    public Ledger read(final LedgerContext context) throws IOException {
        final Ledger ledger;
        try (OpenedCopy copy = new OpenedCopy(directory);
            ServiceSnapshot snapshot = ServiceSnapshot.open(copy.archive(), snapshotId, idle)) {
            ledger = new StateStream(Compression.LZ4).read(context, snapshot.image(), idle);
        }
        MemberSeed.deleteMarks(directory);
        return ledger;
    }
}
