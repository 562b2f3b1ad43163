package io.suanpan.replication.member;

import io.aeron.archive.ArchiveMarkFile;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingState;
import io.suanpan.replication.recording.RecordedLog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.BitUtil;
import org.agrona.IoUtil;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the ends of recordings whose writer has died, before their archive starts. It cuts off a write that a kill, a full disk or a loss
 * of power left incomplete. Such a write has never counted for a majority.
 *
 * <p>The archive would search the ends itself, but Aeron 1.51 reads a file in pieces of 1 MiB, and judges the last fragment by its place in
 * a piece. It cannot start if that fragment crosses the end of a piece, and it can keep an incomplete one. A damaged catalog is left to the
 * archive, which refuses it.
 */
final class RecordingEnds {
    private static final Logger LOG = LoggerFactory.getLogger(RecordingEnds.class);
    private static final int ENTRY_HEADER = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;

    private RecordingEnds() {}

    /** Gives every recording in a directory its end. No archive may run there. */
    static void store(final Path archive) throws IOException {
        final Path file = archive.resolve(RecordedLog.CATALOG);
        if (Files.isRegularFile(file) && Files.size(file) >= CatalogHeaderDecoder.BLOCK_LENGTH) {
            final MappedByteBuffer catalog = IoUtil.mapExistingFile(file.toFile(), RecordedLog.CATALOG);
            try {
                store(archive, new UnsafeBuffer(catalog));
                catalog.force();
            } finally {
                IoUtil.unmap(catalog);
            }
        }
    }

    private static void store(final Path archive, final UnsafeBuffer catalog) throws IOException {
        final CatalogHeaderDecoder header = new CatalogHeaderDecoder()
            .wrap(catalog, 0, CatalogHeaderDecoder.BLOCK_LENGTH, CatalogHeaderDecoder.SCHEMA_VERSION);
        if (SemanticVersion.major(header.version()) != ArchiveMarkFile.MAJOR_VERSION || !BitUtil.isPowerOfTwo(header.alignment())) {
            return;
        }
        final RecordingDescriptorHeaderDecoder entry = new RecordingDescriptorHeaderDecoder();
        final RecordingDescriptorDecoder recording = new RecordingDescriptorDecoder();
        int at = CatalogHeaderDecoder.BLOCK_LENGTH;
        while (at <= catalog.capacity() - ENTRY_HEADER) {
            final int length = entry.wrap(catalog, at, ENTRY_HEADER, RecordingDescriptorHeaderDecoder.SCHEMA_VERSION).length();
            if (length < RecordingDescriptorDecoder.BLOCK_LENGTH || length > catalog.capacity() - at - ENTRY_HEADER) {
                return;
            }
            recording.wrap(catalog, at + ENTRY_HEADER, RecordingDescriptorDecoder.BLOCK_LENGTH, RecordingDescriptorDecoder.SCHEMA_VERSION);
            if (entry.stateRaw() == RecordingState.VALID.value() && recording.stopPosition() == AeronArchive.NULL_POSITION) {
                new RecordingDescriptorEncoder().wrap(catalog, at + ENTRY_HEADER).stopPosition(end(archive, recording))
                    .stopTimestamp(System.currentTimeMillis());
            }
            at += BitUtil.align(ENTRY_HEADER + length, header.alignment());
        }
    }

    private static long end(final Path archive, final RecordingDescriptorDecoder recording) throws IOException {
        final List<Path> segments = LogFrames.segments(archive, recording.recordingId());
        if (segments.isEmpty()) {
            return recording.startPosition();
        }
        final Path last = segments.get(segments.size() - 1);
        final LogFrames.End end = LogFrames.end(recording.recordingId(), last, recording.startPosition());
        if (end.isIncomplete()) {
            cut(last, end.position() - LogFrames.base(last));
        }
        return end.position();
    }

    /** Leaves zeros from an offset on. It needs no space on the disk. */
    private static void cut(final Path segment, final long offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            final long length = file.length();
            file.setLength(offset);
            file.setLength(length);
            file.getFD().sync();
        }
        LOG.warn("The end of {} was incomplete and has been removed", segment);
    }
}
