package io.suanpan.replication.member;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.suanpan.journal.file.DocumentScanner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.agrona.BitUtil;

/**
 * Frames of a recording, read before the archive starts. Their headers need a check, because Aeron's checksums cover only the payloads.
 * With a damaged length or type, a replay never ends, or the log seems to end there. It also finds the end that a crash has left.
 *
 * <p>It reads into a window, because a failed read of a mapped page could look like that end.
 */
final class LogFrames {
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;
    private static final int ALIGNMENT = FrameDescriptor.FRAME_ALIGNMENT;
    /** No packet is longer, and every term is a multiple of it. */
    private static final int MOST_BYTES = 1 << 16;
    /** Smallest part of a write that a disk can lose. */
    private static final int SECTOR_BYTES = 512;
    private static final int WINDOW_BYTES = 4 * MOST_BYTES;

    private final long recordingId;
    private final Path file;
    private final long base;
    private final FileChannel channel;
    private final int size;
    private final ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).order(ByteOrder.LITTLE_ENDIAN).limit(0);

    private int windowStart;

    private LogFrames(final long recordingId, final Path file, final FileChannel channel) throws IOException {
        this.recordingId = recordingId;
        this.file = file;
        this.base = base(file);
        this.channel = channel;
        this.size = Math.toIntExact(channel.size());
    }

    /**
     * Checks a recording from the position of a frame on.
     *
     * @throws DamagedRecordingException at the first header that cannot be right
     */
    static void check(final Path archive, final long recordingId, final long from) throws IOException {
        long position = from;
        for (final Path file : segments(archive, recordingId)) {
            final long start = position;
            if (start >= base(file) && start < base(file) + Files.size(file)) {
                position = walk(recordingId, file, start, false);
            }
        }
    }

    /**
     * Finds the position of the first frame in a file that is missing or incomplete.
     *
     * @param start position at which the recording begins
     * @throws DamagedRecordingException at a header that no interrupted write leaves
     */
    static long end(final long recordingId, final Path file, final long start) throws IOException {
        final long from = Math.max(start, base(file));
        return from >= base(file) + Files.size(file) ? from : walk(recordingId, file, from, true);
    }

    /** Files of a recording, in their order. */
    static List<Path> segments(final Path archive, final long recordingId) throws IOException {
        try (Stream<Path> files = Files.list(archive)) {
            return files.filter(file -> file.getFileName().toString().matches(recordingId + "-\\d{1,18}\\.rec"))
                .sorted(Comparator.comparingLong(LogFrames::base)).toList();
        }
    }

    private static long walk(final long recordingId, final Path file, final long from, final boolean endsAtIncomplete) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            return new LogFrames(recordingId, file, channel).walk(from, endsAtIncomplete);
        }
    }

    /** Position at which a file begins. */
    static long base(final Path file) {
        final String name = file.getFileName().toString();
        return Long.parseLong(name.substring(name.indexOf('-') + 1, name.indexOf('.')));
    }

    /** Returns the position after the last frame of this file, or that of the first incomplete one. */
    private long walk(final long from, final boolean endsAtIncomplete) {
        int at = (int) (from - base);
        int before = -1;
        while (at <= size - HEADER && !isEmpty(at, HEADER)) {
            if (!isHeader(at)) {
                throw damaged(before >= 0 && hasOtherLength(before) ? before : at);
            }
            before = at;
            if (endsAtIncomplete && isIncomplete(at)) {
                break;
            }
            at += BitUtil.align(intAt(at), ALIGNMENT);
        }
        if (before >= 0 && hasOtherLength(before)) { // a wrong length can lead to zeros, which look like the end
            throw damaged(before);
        }
        return base + at;
    }

    /**
     * Returns true if a frame reaches a sector of zeros and has a wrong checksum, as an interrupted write leaves it. A wrong checksum
     * alone means damage, and the replay reports it.
     */
    private boolean isIncomplete(final int at) {
        final int end = at + BitUtil.align(intAt(at), ALIGNMENT);
        if (end > size) {
            throw damaged(at);
        }
        for (int sector = (at & -SECTOR_BYTES) + SECTOR_BYTES; isData(at) && sector < end; sector += SECTOR_BYTES) {
            if (isEmpty(sector, Math.min(SECTOR_BYTES, (size - sector) & -ALIGNMENT))) {
                final CRC32C checksum = new CRC32C();
                checksum.update(slice(at + HEADER, end - at - HEADER));
                return (int) checksum.getValue() != intAt(at + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET);
            }
        }
        return false;
    }

    private boolean isEmpty(final int at, final int length) {
        final int first = load(at, length);
        long bits = 0;
        for (int i = 0; i < length && bits == 0; i += Long.BYTES) {
            bits |= window.getLong(first + i);
        }
        return bits == 0;
    }

    private boolean isHeader(final int at) {
        final int length = intAt(at);
        final int most = isData(at) ? MOST_BYTES : type(at) == HeaderFlyweight.HDR_TYPE_PAD ? Integer.MAX_VALUE - at - ALIGNMENT : 0;
        return length >= HEADER && length <= most
            && (base + at - intAt(at + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET)) % MOST_BYTES == 0;
    }

    private boolean isData(final int at) {
        return type(at) == HeaderFlyweight.HDR_TYPE_DATA;
    }

    private int type(final int at) {
        return window.getChar(load(at + HeaderFlyweight.TYPE_FIELD_OFFSET, Character.BYTES));
    }

    /** Whether the checksum of a frame fits another length than its own. The archive stores it in place of the session id. */
    private boolean hasOtherLength(final int at) {
        final int own = BitUtil.align(intAt(at), ALIGNMENT);
        final CRC32C checksum = new CRC32C();
        for (int length = HEADER + ALIGNMENT; isData(at) && length <= Math.min(MOST_BYTES, size - at); length += ALIGNMENT) {
            checksum.update(slice(at + length - ALIGNMENT, ALIGNMENT));
            if ((int) checksum.getValue() == intAt(at + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET)) {
                return length != own;
            }
        }
        return false;
    }

    private int intAt(final int at) {
        return window.getInt(load(at, Integer.BYTES));
    }

    private ByteBuffer slice(final int at, final int length) {
        return window.slice(load(at, length), length);
    }

    /** Returns the place of some bytes in the window. A new window also has the frame before them. */
    private int load(final int at, final int length) {
        if (at < windowStart || at + length > windowStart + window.limit()) {
            windowStart = Math.max(0, at - MOST_BYTES);
            try {
                DocumentScanner.read(channel, windowStart, window);
            } catch (final IOException e) {
                throw new UncheckedIOException("cannot read " + file, e);
            }
            window.flip();
        }
        return at - windowStart;
    }

    private DamagedRecordingException damaged(final int at) {
        return new DamagedRecordingException(recordingId, Long.toString(base + at), file, null);
    }
}
