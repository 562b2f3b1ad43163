package io.suanpan.replication.seed;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.aeron.exceptions.AeronException;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.IndexFiles;
import io.suanpan.engine.file.SparseCopy;
import io.suanpan.journal.FormatOneJournal;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.DamagedRecordingException;
import io.suanpan.replication.member.LogDirectory;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.member.NetworkContext;
import io.suanpan.replication.recording.RecordedLog;
import io.suanpan.replication.recording.RestartPoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * Creates the directory of a member from the directory of a backup, a standby or another stopped member: log, snapshots,
 * journal and history. It does not copy votes, so any member can be created. The directory appears under its name
 * completely or not at all. It has the {@link RestoreMark}.
 *
 * <p>A journal beside the log is copied too. If there is none, the member's journal begins after the newest snapshot,
 * which names that point. From there on it has the same documents as the journals of all members.
 *
 * <p>Do not use it while a process uses the backup.
 */
public final class MemberSeed {
    private static final String PART = ".part";
    private static final String RECORDING = ".rec";

    private final Path from;
    private final Path to;
    private final Path part;
    private final JournalContext journal;
    private final SparseCopy copy = new SparseCopy();

    private MemberSeed(final Path from, final Path to, final JournalContext journal) {
        this.from = from;
        this.to = to.toAbsolutePath().normalize();
        this.part = this.to.resolveSibling(this.to.getFileName() + PART);
        this.journal = journal.directory(part);
    }

    /**
     * Creates a member's directory.
     *
     * @param from    directory to copy
     * @param to      the member's directory, which must be missing or empty
     * @param journal settings of its journal; directory and parameters are replaced
     * @return description of the new directory
     * @throws SeedException                                       if it cannot be created; nothing is left then
     * @throws io.suanpan.journal.file.DirectoryInUseException     if a process uses the directory to copy
     */
    public static SeedReport seed(final Path from, final Path to, final JournalContext journal) {
        final MemberSeed seed = new MemberSeed(from, to, journal);
        seed.requirePlaces();
        final LogDirectory lock = new LogDirectory(from);
        boolean done = false;
        try {
            final SeedReport report = seed.make(lock.powerFailed());
            done = true;
            return report;
        } catch (final IOException e) {
            throw new SeedException("cannot copy: " + e.getMessage(), e);
        } catch (final AeronException | DamagedRecordingException | UncheckedIOException e) {
            throw new SeedException(e.getMessage(), e);
        } finally {
            if (!done) {
                IoUtil.delete(seed.part.toFile(), true);
            }
            lock.close();
        }
    }

    private void requirePlaces() {
        try {
            FormatOneJournal.refuse(from);
        } catch (final DamagedJournalException e) {
            throw new SeedException(e.getMessage(), e);
        }
        if (!FileLookup.isRegularFile(from.resolve(MemberParts.CLUSTER).resolve(RecordingLog.RECORDING_LOG_FILE_NAME))
            || !FileLookup.isRegularFile(from.resolve(MemberParts.ARCHIVE).resolve(RecordedLog.CATALOG))) {
            throw new SeedException(from + ": contains no copy of a cluster's log", null);
        }
        final String foreign = LineageNote.foreignPart(from);
        if (foreign != null) {
            throw new SeedException(foreign, null);
        }
        if (FileLookup.exists(part)) {
            throw new SeedException(part + ": is left from a run that was interrupted; delete it", null);
        }
        try {
            if (FileLookup.exists(to) && (!FileLookup.isDirectory(to) || isFilled(to))) {
                throw new SeedException(to + ": is not empty", null);
            }
        } catch (final IOException e) {
            throw new SeedException("cannot read " + to + ": " + e.getMessage(), e);
        }
    }

    private static boolean isFilled(final Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.findAny().isPresent();
        }
    }

    private SeedReport make(final boolean powerFailed) throws IOException {
        if (FileLookup.exists(to)) { // the new directory replaces this empty one, and keeps its group and mode
            Files.copy(to, part, StandardCopyOption.COPY_ATTRIBUTES);
        }
        copyLog(copy, from, part);
        final Path queue = from.resolve(JournalContext.QUEUE_DIRECTORY);
        if (FileLookup.isDirectory(queue)) {
            copy.directory(queue, part.resolve(JournalContext.QUEUE_DIRECTORY), name -> name.endsWith(CycleFiles.SUFFIX));
            if (FileLookup.exists(from.resolve(DirectoryLock.FILE))) { // it says whether the journal's end can have gaps
                copy.file(from.resolve(DirectoryLock.FILE), part.resolve(DirectoryLock.FILE));
            }
        }
        final Path history = from.resolve(MemberParts.HISTORY);
        if (FileLookup.isDirectory(history)) {
            copy.directory(history, part.resolve(MemberParts.HISTORY), name -> !name.equals("LOCK"));
            IndexFiles.copy(history, part.resolve(MemberParts.HISTORY), copy::file);
        }
        final SeedReport report = examine(
            powerFailed ? new RestartPoint(from.resolve(MemberParts.CLUSTER).toFile()).read() : Long.MAX_VALUE);
        deleteMarks(part);
        LineageNote.writeAll(part, LineageNote.ofData(from));
        RestoreMark.put(part);
        Files.deleteIfExists(to);
        DurableFiles.publish(part, to);
        return report;
    }

    /** Copies the terms, the log and the snapshots of a directory. */
    static void copyLog(final SparseCopy copy, final Path from, final Path to) throws IOException {
        final Path recordingLog = Path.of(MemberParts.CLUSTER, RecordingLog.RECORDING_LOG_FILE_NAME);
        DurableFiles.createDirectories(to.resolve(MemberParts.CLUSTER));
        copy.file(from.resolve(recordingLog), to.resolve(recordingLog));
        copy.directory(from.resolve(MemberParts.ARCHIVE), to.resolve(MemberParts.ARCHIVE),
            name -> name.equals(RecordedLog.CATALOG) || name.endsWith(RECORDING));
    }

    /** Deletes what an {@link OpenedCopy} has left in a directory. */
    public static void deleteMarks(final Path directory) throws IOException {
        IoUtil.delete(directory.resolve(MemberParts.MARKS).toFile(), true);
        Files.deleteIfExists(directory.resolve(MemberParts.ARCHIVE).resolve("archive-mark.lnk"));
    }

    /** Checks the copy as a member would, and adjusts terms and journal. */
    private SeedReport examine(final long syncedPosition) throws IOException {
        try (OpenedCopy copied = new OpenedCopy(part)) {
            final AeronArchive archive = copied.archive();
            final RecordedLog log = RecordedLog.find(archive);
            if (log == null || !CopiedTerms.fit(part, archive, log)) {
                throw new SeedException(from + ": has nothing of the log yet; let the backup continue", null);
            }
            try (RecordingLog recordingLog = new RecordingLog(part.resolve(MemberParts.CLUSTER).toFile(), false)) {
                return new SeededJournal(archive, recordingLog, journal, new NetworkContext().idleStrategy().get())
                    .fit(log.startPosition(), log.end(archive), syncedPosition, copy.bytes(), new ClusterFiles(from).isCopy());
            }
        }
    }
}
