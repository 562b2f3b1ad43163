package io.suanpan.replication.member;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.journal.file.UnwrittenPages;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cuts a recording at the first frame that a crash has left incomplete, and fsyncs the rest. Any part of the last write can be missing.
 * An archive that fsyncs begins no write before the last one is on disk. So a gap is damage if more than one write lies behind it, or
 * if the node has used the log behind it.
 */
final class RecordingTail {
    /** Longest write of an archive. */
    static final int WRITE_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(RecordingTail.class);

    private final long recordingId;
    private final List<Path> segments;
    private final LongSupplier neededPosition;
    private boolean wasCut;
    /** Index of the first file that was compared with the disk. */
    private int firstWritten = Integer.MAX_VALUE;

    /**
     * Lists the files of a recording.
     *
     * @param neededPosition gives a position before which nothing may be cut; called only if there is something to cut
     */
    RecordingTail(final Path archive, final long recordingId, final LongSupplier neededPosition) throws IOException {
        this.recordingId = recordingId;
        this.segments = LogFrames.segments(archive, recordingId);
        this.neededPosition = neededPosition;
    }

    /** Writes the pages that the disk lacks, from the file with a position on. {@link #end} then looks for gaps from there. */
    void writeUnwritten(final long position) throws IOException {
        firstWritten = Math.max(0, (int) segments.stream().filter(file -> LogFrames.base(file) <= position).count() - 1);
        for (final Path file : segments.subList(firstWritten, segments.size())) {
            UnwrittenPages.write(file);
        }
    }

    /**
     * Ends a recording that was being written, and returns the position of its end.
     *
     * @param start       position at which it begins
     * @param mayHaveGaps whether the power has failed while the archive did not fsync its writes
     * @throws DamagedRecordingException if no crash explains a gap; nothing has changed then
     */
    long end(final long start, final boolean mayHaveGaps) throws IOException {
        if (!mayHaveGaps && firstWritten == Integer.MAX_VALUE) {
            writeUnwritten(Long.MAX_VALUE);
        }
        for (int i = mayHaveGaps ? 0 : firstWritten; i < segments.size(); i++) {
            final Path file = segments.get(i);
            final long end = LogFrames.end(recordingId, file, start);
            final boolean isLast = i == segments.size() - 1;
            if (isLast || end < LogFrames.base(segments.get(i + 1))) {
                final long strayBytes = strayBytes(file, end, Long.MAX_VALUE);
                if ((strayBytes > WRITE_BYTES || !isLast) && !mayHaveGaps) {
                    throw damaged(file, end);
                }
                if (strayBytes > 0 || !isLast) {
                    cut(i, end);
                    wasCut = true;
                }
                DurableFiles.fsync(file); // a kill can come between a write and its fsync
                return end;
            }
        }
        return start;
    }

    /** Whether {@link #end} has removed anything. A disk that turns the last write into zeros leaves the same as a crash. */
    boolean wasCut() {
        return wasCut;
    }

    /** Removes bytes behind the end of a stopped recording. When Aeron truncates one, it fsyncs the new end, but not the files. */
    void clearBehind(final long end) throws IOException {
        final int index = (int) segments.stream().filter(file -> LogFrames.base(file) <= end).count() - 1;
        if (index >= 0 && (index < segments.size() - 1 || strayBytes(segments.get(index), end, WRITE_BYTES) > 0)) {
            cut(index, end);
        }
    }

    /** Distance from a position to the last byte that is not 0. A mapping would need space for the holes of some file systems. */
    private static long strayBytes(final Path file, final long position, final long mostBytes) throws IOException {
        final ByteBuffer piece = ByteBuffer.allocate(WRITE_BYTES);
        final ByteBuffer zeros = ByteBuffer.allocate(WRITE_BYTES);
        final long from = position - LogFrames.base(file);
        long stray = 0;
        try (FileChannel channel = FileChannel.open(file)) {
            for (long at = 0; at < mostBytes && channel.read(piece.clear(), from + at) > 0; at += piece.limit()) {
                if (!piece.flip().equals(zeros.limit(piece.limit()))) {
                    int length = piece.limit();
                    while (piece.get(length - 1) == 0) {
                        length--;
                    }
                    stray = at + length;
                }
            }
        }
        return stray;
    }

    /** Leaves zeros from a position on. It needs no space on the disk. */
    private void cut(final int index, final long end) throws IOException {
        final Path segment = segments.get(index);
        if (end < neededPosition.getAsLong()) {
            throw damaged(segment, end);
        }
        for (int later = segments.size() - 1; later > index; later--) {
            DurableFiles.delete(segments.get(later));
        }
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            final long length = file.length();
            file.setLength(end - LogFrames.base(segment));
            file.setLength(length);
            file.getFD().sync();
        }
        LOG.warn("The end of {} was incomplete, and has been removed from position {} on", segment, end);
    }

    private DamagedRecordingException damaged(final Path file, final long position) {
        return new DamagedRecordingException(recordingId, Long.toString(position), file, null);
    }
}
