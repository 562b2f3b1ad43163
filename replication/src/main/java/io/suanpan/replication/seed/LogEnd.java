package io.suanpan.replication.seed;

import io.aeron.archive.CatalogView;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.aeron.exceptions.AeronException;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.recording.RecordedLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * End of a cluster's log, with all that a log needs which continues it.
 *
 * @param terms         terms up to the end, oldest first
 * @param position      position after the last message
 * @param initialTermId Aeron's first term buffer of the log
 * @param termBytes     size of its term buffers
 * @param mtuBytes      size of its largest datagram
 * @param segmentBytes  size of its files
 */
public record LogEnd(List<Term> terms, long position, int initialTermId, int termBytes, int mtuBytes, int segmentBytes) {
    /**
     * Term of one leader.
     *
     * @param id           number of the term
     * @param basePosition position at which it begins
     * @param timestamp    time at which it begins
     */
    public record Term(long id, long basePosition, long timestamp) {
        /** Term of an entry in Aeron's list, which can be a snapshot. */
        public static Term of(final RecordingLog.Entry entry) {
            return new Term(entry.leadershipTermId, entry.termBaseLogPosition, entry.timestamp);
        }
    }

    /** Reads the end of the log in a directory that no process uses; null = it has no term. */
    public static LogEnd of(final Path directory) throws IOException {
        MemberSeed.deleteMarks(directory);
        try (OpenedCopy copy = new OpenedCopy(directory)) {
            return of(directory, copy.archive());
        } catch (final AeronException e) {
            throw new SeedException("cannot read the log in " + directory + ": " + e.getMessage(), e);
        } finally {
            MemberSeed.deleteMarks(directory);
        }
    }

    static LogEnd of(final Path directory, final AeronArchive archive) {
        final RecordedLog log = RecordedLog.find(archive);
        final long position = log == null ? -1 : log.end(archive);
        final List<Term> terms;
        try (RecordingLog recordingLog = new RecordingLog(directory.resolve(MemberParts.CLUSTER).toFile(), false)) {
            terms = recordingLog.entries().stream()
                .filter(entry -> entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_TERM && entry.termBaseLogPosition <= position)
                .map(Term::of).toList();
        }
        return terms.isEmpty() || position <= 0 ? null : of(directory, log.id(), terms, position);
    }

    /** Describes the log of a directory up to a position. Its node may be running. */
    public static LogEnd of(final Path directory, final long logId, final List<Term> terms, final long position) {
        final LogEnd[] end = new LogEnd[1];
        CatalogView.listRecording(directory.resolve(MemberParts.ARCHIVE).toFile(), logId,
            (controlSessionId, correlationId, recordingId, startTimestamp, stopTimestamp, startPosition, stopPosition, initialTermId,
                segmentBytes, termBytes, mtuBytes, sessionId, streamId, strippedChannel, originalChannel,
                sourceIdentity) -> end[0] = new LogEnd(terms, position, initialTermId, termBytes, mtuBytes, segmentBytes));
        return Objects.requireNonNull(end[0], "the archive has no log");
    }

    /** The same log, with its end at a later position. */
    public LogEnd at(final long later) {
        return new LogEnd(terms, later, initialTermId, termBytes, mtuBytes, segmentBytes);
    }

    /** Term of the last message. */
    public Term term() {
        return terms.get(terms.size() - 1);
    }

    /** Whether an election prefers this log to another. Only then it can have acknowledged commands that the other lacks. */
    public boolean isAfter(final LogEnd other) {
        return term().id() == other.term().id() ? position > other.position : term().id() > other.term().id();
    }
}
