package io.suanpan.snapshot.format;

import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Reads pages that a {@link PageWalk} has found. Each thread has its own decoder. */
public final class PageDecoder {
    private final String source;
    private final ByteBuffer page;
    private final LongBuffer pageWords;
    private final long[] words;
    private final BytePlanes planes;
    private final CRC32C crc = new CRC32C();
    private int table;
    private int from;
    private int count;

    /**
     * Creates a decoder with memory for one page.
     *
     * @param header header of the snapshot
     * @param source name of the file, or of another source
     */
    public PageDecoder(final SnapshotHeader header, final String source) {
        this.source = source;
        page = ByteBuffer.allocateDirect(header.pageWords() * Long.BYTES).order(SnapshotLayout.ORDER);
        pageWords = page.asLongBuffer();
        words = new long[header.pageWords()];
        planes = new BytePlanes(header.pageWords());
    }

    /**
     * Checks the payload of a page.
     *
     * @param bytes  buffer with the page's record, little-endian
     * @param at     start of the record in the buffer
     * @param offset start of the record in the snapshot
     * @return size of the record in bytes
     * @throws SnapshotException if the checksum is wrong
     */
    public int check(final ByteBuffer bytes, final int at, final long offset) {
        final int payload = bytes.getInt(at + SnapshotLayout.PAYLOAD_BYTES_OFFSET);
        if (Checksum.of(crc, bytes, at + SnapshotLayout.PAGE_HEADER_BYTES, payload)
            != bytes.getInt(at + SnapshotLayout.PAYLOAD_CHECKSUM_OFFSET)) {
            throw SnapshotException.damaged(source, offset, "the page's checksum is wrong");
        }
        return SnapshotLayout.PAGE_HEADER_BYTES + payload;
    }

    /**
     * Checks a page and decodes its words.
     *
     * @param bytes  direct buffer with the page's record, little-endian
     * @param at     start of the record in the buffer
     * @param offset start of the record in the snapshot
     * @return size of the record in bytes
     * @throws SnapshotException if the payload is damaged
     */
    public int decode(final ByteBuffer bytes, final int at, final long offset) {
        final int length = check(bytes, at, offset);
        table = bytes.getInt(at + SnapshotLayout.TABLE_OFFSET);
        from = bytes.getInt(at + SnapshotLayout.FROM_OFFSET);
        count = bytes.getInt(at + SnapshotLayout.WORDS_OFFSET);
        final int codec = bytes.getInt(at + SnapshotLayout.CODEC_OFFSET);
        final int payload = length - SnapshotLayout.PAGE_HEADER_BYTES;
        if (codec == SnapshotLayout.ZERO && payload == 0) {
            Arrays.fill(words, 0, count, 0);
            return length;
        }
        if (!decompress(codec, bytes, at + SnapshotLayout.PAGE_HEADER_BYTES, payload)) {
            throw SnapshotException.damaged(source, offset, "the page does not decompress to " + count + " words");
        }
        return length;
    }

    /** Size in bytes of the page's record at a place. */
    public static int length(final ByteBuffer bytes, final int at) {
        return SnapshotLayout.PAGE_HEADER_BYTES + bytes.getInt(at + SnapshotLayout.PAYLOAD_BYTES_OFFSET);
    }

    /** Returns true if the page at a place has a word of a table. */
    public static boolean has(final ByteBuffer bytes, final int at, final int table, final int word) {
        final int index = word - bytes.getInt(at + SnapshotLayout.FROM_OFFSET);
        return bytes.getInt(at + SnapshotLayout.TABLE_OFFSET) == table && index >= 0
            && index < bytes.getInt(at + SnapshotLayout.WORDS_OFFSET);
    }

    /** Number of the page's table, from 0. */
    public int table() {
        return table;
    }

    /** Word of the table with which the page begins. */
    public int from() {
        return from;
    }

    /** The page's words. */
    public int count() {
        return count;
    }

    /** The words, valid until the next page, up to {@link #count()}. */
    public long[] words() {
        return words;
    }

    private boolean decompress(final int codec, final ByteBuffer bytes, final int at, final int payload) {
        if (codec < SnapshotLayout.PLANES) {
            final boolean isWhole = Compression.decompress(codec, bytes, at, payload, page, count * Long.BYTES);
            pageWords.get(0, words, 0, count);
            return isWhole;
        }
        if (payload < BytePlanes.HEAD_BYTES || count % BytePlanes.ROW != 0) {
            return false;
        }
        final int planeBytes = BytePlanes.bytes(bytes, at, count);
        final int packed = payload - BytePlanes.HEAD_BYTES;
        if (planeBytes > 0
            && !Compression.decompress(codec - SnapshotLayout.PLANES, bytes, at + BytePlanes.HEAD_BYTES, packed, page, planeBytes)) {
            return false;
        }
        planes.join(bytes, at, page, words, count);
        return true;
    }
}
