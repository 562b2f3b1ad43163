package io.suanpan.replication.member;

import io.aeron.archive.ArchiveMarkFile;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.CatalogHeaderDecoder;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import io.aeron.archive.codecs.RecordingDescriptorHeaderDecoder;
import io.aeron.archive.codecs.RecordingState;
import io.aeron.cluster.ConsensusModule;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.file.UnwrittenPages;
import io.suanpan.replication.recording.RecordedLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.agrona.BitUtil;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Stores the ends of recordings whose writer has died, before their archive starts. It cuts off a write that a kill, a full disk or a loss
 * of power left incomplete. Such a write has never counted for a majority.
 *
 * <p>The archive would search the ends itself, but Aeron 1.51 reads a file in pieces of 1 MiB, and judges the last fragment by its place in
 * a piece. It cannot start if that fragment crosses the end of a piece, and it can keep an incomplete one. A damaged catalog is left to the
 * archive, which refuses it.
 */
final class RecordingEnds {
    private static final int ENTRY_HEADER = RecordingDescriptorHeaderDecoder.BLOCK_LENGTH;
    /** No entry of the catalog is longer. */
    private static final int ENTRY_BYTES = 1024;
    /** Texts at the end of an entry: two forms of the channel, and the source. */
    private static final int ENTRY_TEXTS = 3;
    private static final int PAGE_BYTES = 4096;

    private final Path archive;
    private final boolean mayHaveGaps;
    private final long unsyncedFrom;
    private final LongSupplier neededLogPosition;
    private boolean wasLogCut;

    /**
     * Prepares the work for a directory in which no archive runs. {@link RecordingTail} explains the other parameters.
     *
     * @param unsyncedFrom position from which a start needs a log that nobody has synced; {@link Long#MAX_VALUE} = it was synced
     */
    RecordingEnds(final Path archive, final boolean mayHaveGaps, final long unsyncedFrom, final LongSupplier neededLogPosition) {
        this.archive = archive;
        this.unsyncedFrom = unsyncedFrom;
        this.mayHaveGaps = mayHaveGaps;
        this.neededLogPosition = neededLogPosition;
    }

    /** Gives every recording its end. Returns whether it has removed a part of the log. */
    boolean store() throws IOException {
        final Path file = archive.resolve(RecordedLog.CATALOG);
        if (FileLookup.isRegularFile(file) && isBlank(file) && !hasFilesAfter(-1)) { // Aeron fsyncs a new catalog only with its first entry
            DurableFiles.delete(file);
        }
        if (FileLookup.isRegularFile(file) && Files.size(file) >= CatalogHeaderDecoder.BLOCK_LENGTH) {
            UnwrittenPages.write(file);
            final byte[] before = Files.readAllBytes(file); // a failed read of a mapped page would look like a torn entry
            final byte[] after = before.clone();
            store(new UnsafeBuffer(after));
            writeChanges(file, before, after);
        }
        return wasLogCut;
    }

    private static void writeChanges(final Path file, final byte[] before, final byte[] after) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            for (int at = 0; at < after.length; at += PAGE_BYTES) {
                final int end = Math.min(after.length, at + PAGE_BYTES);
                final ByteBuffer page = ByteBuffer.wrap(after, at, end - at);
                while (page.hasRemaining() && !Arrays.equals(before, at, end, after, at, end)) {
                    channel.write(page, page.position());
                }
            }
            channel.force(false);
        }
    }

    private static boolean isBlank(final Path catalog) throws IOException {
        try (InputStream in = Files.newInputStream(catalog)) {
            final byte[] header = in.readNBytes(CatalogHeaderDecoder.BLOCK_LENGTH);
            return Arrays.equals(header, new byte[header.length]);
        }
    }

    private boolean hasFilesAfter(final long recordingId) throws IOException {
        try (Stream<Path> files = Files.list(archive)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.matches("\\d{1,18}-\\d+\\.rec"))
                .anyMatch(name -> Long.parseLong(name.substring(0, name.indexOf('-'))) > recordingId);
        }
    }

    private void store(final UnsafeBuffer catalog) throws IOException {
        final CatalogHeaderDecoder header = new CatalogHeaderDecoder()
            .wrap(catalog, 0, CatalogHeaderDecoder.BLOCK_LENGTH, CatalogHeaderDecoder.SCHEMA_VERSION);
        if (SemanticVersion.major(header.version()) != ArchiveMarkFile.MAJOR_VERSION || !BitUtil.isPowerOfTwo(header.alignment())) {
            return;
        }
        final RecordingDescriptorHeaderDecoder entry = new RecordingDescriptorHeaderDecoder();
        final RecordingDescriptorDecoder recording = new RecordingDescriptorDecoder();
        long lastId = -1;
        int at = CatalogHeaderDecoder.BLOCK_LENGTH;
        while (at <= catalog.capacity() - ENTRY_HEADER) {
            final int length = entry.wrap(catalog, at, ENTRY_HEADER, RecordingDescriptorHeaderDecoder.SCHEMA_VERSION).length();
            if (length < RecordingDescriptorDecoder.BLOCK_LENGTH || length > catalog.capacity() - at - ENTRY_HEADER) {
                break;
            }
            recording.wrap(catalog, at + ENTRY_HEADER, RecordingDescriptorDecoder.BLOCK_LENGTH, RecordingDescriptorDecoder.SCHEMA_VERSION);
            if (recording.recordingId() >= header.nextRecordingId() || !hasTexts(new UnsafeBuffer(catalog, at + ENTRY_HEADER, length))) {
                break;
            }
            if (entry.stateRaw() == RecordingState.VALID.value()) {
                end(recording, new RecordingDescriptorEncoder().wrap(catalog, at + ENTRY_HEADER));
            }
            lastId = recording.recordingId();
            at += BitUtil.align(ENTRY_HEADER + length, header.alignment());
        }
        // A new entry and the header can lie in three pages. Aeron fsyncs them before it creates a file for the recording.
        if (header.nextRecordingId() <= lastId + 2 && !hasFilesAfter(lastId) && at < catalog.capacity()) {
            catalog.setMemory(at, Math.min(ENTRY_BYTES, catalog.capacity() - at), (byte) 0);
        }
    }

    private static boolean hasTexts(final UnsafeBuffer entry) {
        long at = RecordingDescriptorDecoder.BLOCK_LENGTH;
        for (int text = 0; text < ENTRY_TEXTS; text++) {
            if (at + Integer.BYTES > entry.capacity() || entry.getInt((int) at, ByteOrder.LITTLE_ENDIAN) <= 0) {
                return false;
            }
            at += (long) Integer.BYTES + entry.getInt((int) at, ByteOrder.LITTLE_ENDIAN);
        }
        return true;
    }

    private void end(final RecordingDescriptorDecoder recording, final RecordingDescriptorEncoder stored) throws IOException {
        final boolean isLog = recording.streamId() == ConsensusModule.Configuration.logStreamId();
        final RecordingTail tail = new RecordingTail(archive, recording.recordingId(), isLog ? neededLogPosition : () -> 0);
        if (unsyncedFrom != Long.MAX_VALUE) {
            tail.writeUnwritten(isLog ? unsyncedFrom : 0);
        }
        if (recording.stopPosition() == AeronArchive.NULL_POSITION) {
            stored.stopPosition(tail.end(recording.startPosition(), mayHaveGaps)).stopTimestamp(System.currentTimeMillis());
            wasLogCut |= isLog && tail.wasCut();
        } else if (isLog) {
            tail.clearBehind(recording.stopPosition());
        }
    }
}
