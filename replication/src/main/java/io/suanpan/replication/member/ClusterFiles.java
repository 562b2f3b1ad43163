package io.suanpan.replication.member;

import io.aeron.cluster.ClusterTool;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.replication.recording.SnapshotEnds;
import io.suanpan.replication.state.RecordingBytes;
import io.suanpan.snapshot.file.Recordings;
import io.suanpan.snapshot.file.SnapshotBytes;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;

/** Aeron's files in the directory of a member or a standby. The node may be running. */
public final class ClusterFiles implements Recordings {
    /** File with the terms and snapshots, in the directory {@link MemberParts#CLUSTER}. */
    public static final String TERMS = RecordingLog.RECORDING_LOG_FILE_NAME;

    private final Path directory;
    private final File clusterDirectory;

    /**
     * Progress of a directory's log.
     *
     * @param term     its newest term; -1 = none
     * @param snapshot position of its newest snapshot; 0 = none
     */
    public record Reached(long term, long snapshot) {}

    /**
     * Creates a description.
     *
     * @param directory directory of one member
     */
    public ClusterFiles(final Path directory) {
        this.directory = directory;
        clusterDirectory = directory.resolve(MemberParts.CLUSTER).toFile();
    }

    /** Whether the directory has files of a member; false = there is nothing to describe. */
    public boolean exist() {
        return FileLookup.isRegularFile(clusterDirectory.toPath().resolve(RecordingLog.RECORDING_LOG_FILE_NAME));
    }

    /** Whether the directory only copies a cluster, so that its snapshots can be ahead of its journal. */
    public boolean isCopy() {
        return exist() && !FileLookup.exists(clusterDirectory.toPath().resolve(NodeStateFile.FILENAME));
    }

    /** Reads how far the log has come. */
    public Reached reached() {
        if (!exist()) {
            return new Reached(-1, 0);
        }
        try (RecordingLog log = new RecordingLog(clusterDirectory, false)) {
            final RecordingLog.Entry term = log.findLastTerm();
            final RecordingLog.Entry snapshot = log.getLatestSnapshot(SnapshotEnds.LEDGER_SERVICE);
            return new Reached(term == null ? -1 : term.leadershipTermId, snapshot == null ? 0 : snapshot.logPosition);
        }
    }

    /** Gives another directory the votes of this stopped member. Returns false if it has none. */
    public boolean copyVotesTo(final Path other) throws IOException {
        if (!exist() || isCopy()) {
            return false;
        }
        final Path cluster = other.resolve(MemberParts.CLUSTER);
        DurableFiles.write(cluster.resolve(NodeStateFile.FILENAME),
            Files.readAllBytes(clusterDirectory.toPath().resolve(NodeStateFile.FILENAME)));
        try (NodeStateFile votes = new NodeStateFile(cluster.toFile(), false, 1)) { // it can have followed a term without a vote
            votes.proposeMaxCandidateTermId(reached().term(), 0, System.currentTimeMillis());
        }
        return true;
    }

    /** Lists the snapshots from which a node can start. Aeron's own part comes last; without it a snapshot does not count. */
    @Override
    public List<Path> list() {
        if (!exist()) {
            return List.of();
        }
        try (RecordingLog log = new RecordingLog(clusterDirectory, false)) {
            final List<RecordingLog.Entry> parts = log.entries().stream()
                .filter(entry -> entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT).toList();
            return parts.stream()
                .filter(entry -> entry.serviceId == 0 && parts.stream()
                    .anyMatch(own -> own.serviceId == ConsensusModule.Configuration.SERVICE_ID && own.logPosition == entry.logPosition))
                .map(entry -> entry.recordingId).distinct().filter(id -> FileLookup.exists(firstFile(id)) && !isUnfinished(id))
                .map(this::firstFile).toList();
        }
    }

    /** First file of a recording. */
    public Path firstFile(final long recordingId) {
        return directory.resolve(MemberParts.ARCHIVE).resolve(recordingId + RecordingBytes.FIRST_FILE);
    }

    private boolean isUnfinished(final long recordingId) {
        final SnapshotEnds.End end = new SnapshotEnds(clusterDirectory).of(recordingId);
        return end == SnapshotEnds.End.OPEN || end == SnapshotEnds.End.EARLY;
    }

    /**
     * Checks the part of the log that a start replays. Call it before the archive starts.
     *
     * @throws DamagedRecordingException if the header of a frame is damaged
     */
    public void checkLog() {
        checkLog(LongStream::max);
    }

    /** As {@link #checkLog}, for a backup or standby. Their users can begin at any snapshot. */
    public void checkCopy() {
        checkLog(LongStream::min);
    }

    private void checkLog(final Function<LongStream, OptionalLong> start) {
        final Path archive = directory.resolve(MemberParts.ARCHIVE);
        if (!exist() || !FileLookup.isDirectory(archive)) {
            return;
        }
        try (RecordingLog log = new RecordingLog(clusterDirectory, false)) {
            LogFrames.check(archive, log.findLastTermRecordingId(), start.apply(log.entries().stream()
                .filter(entry -> SnapshotEnds.isOfService(entry) && !isUnfinished(entry.recordingId))
                .mapToLong(entry -> entry.logPosition)).orElse(0));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the log in " + archive, e);
        }
    }

    /** Lets the member start before its unfinished snapshots. Call it between the starts of archive and consensus module. */
    void skipUnfinishedSnapshots() {
        if (exist()) {
            try (RecordingLog log = new RecordingLog(clusterDirectory, false)) {
                new SnapshotEnds(clusterDirectory).skipUnfinished(log);
            }
        }
    }

    @Override
    public SnapshotBytes open(final Path file) throws IOException {
        return file.toString().endsWith(RecordingBytes.FIRST_FILE) ? new RecordingBytes(file) : SnapshotBytes.of(file);
    }

    /**
     * Prints the terms and snapshots that the member knows, and the mark files of its processes.
     *
     * @param out receives the text
     */
    public void describe(final PrintStream out) {
        ClusterTool.recordingLog(out, clusterDirectory);
        if (ClusterTool.markFileExists(clusterDirectory)) {
            ClusterTool.describe(out, clusterDirectory);
        }
    }
}
