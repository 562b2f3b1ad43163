package io.suanpan.replication.member;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.replication.recording.RecordedLog;
import io.suanpan.replication.wire.LogVersion;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/**
 * Start of a member whose directory has the {@link RestoreMark}. If it wins an election with the log of its backup, the cluster was
 * restored, and its term says so. If it receives more of the log first, it only replaces a member, and the mark is removed.
 */
final class RestoredStart implements LongConsumer {
    private final Path directory;
    private final ConsensusModule.Context consensus;
    private final int logVersion;
    private final long backupEnd;

    private boolean isOver;

    /** Prepares the settings of a consensus module that is not launched yet. The archive must run. */
    RestoredStart(final Path directory, final MemberParts parts, final ConsensusModule.Context consensus) {
        this.directory = directory;
        this.consensus = consensus;
        this.logVersion = consensus.appVersion();
        try (AeronArchive archive = AeronArchive.connect(parts.withConnection(parts.archiveClient()))) {
            final RecordedLog log = RecordedLog.find(archive);
            backupEnd = log == null ? 0 : log.end(archive);
        }
        consensus.appVersion(LogVersion.restored(logVersion));
    }

    /** Takes the position of the agreed log that the service has applied. Aeron reads the version anew for each term. */
    @Override
    public void accept(final long position) {
        if (!isOver && position > backupEnd) {
            isOver = true;
            consensus.appVersion(logVersion);
            RestoreMark.remove(directory);
        }
    }
}
