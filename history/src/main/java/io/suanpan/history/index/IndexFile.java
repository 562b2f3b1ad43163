package io.suanpan.history.index;

import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.history.filters.ReadBuffer;
import io.suanpan.history.filters.WordFile;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * File of the index, which consists of little-endian words and never changes. A wrong "no" would pay an order twice. So a search copies
 * each piece, checks the checksum of that copy, and decides from it. Any thread.
 */
abstract class IndexFile implements AutoCloseable {
    private static final long ODD = 0x9E37_79B9_7F4A_7C15L;
    /** A file is made again if a read fails for so long. That can take hours, so a brief fault must not cause it. */
    private static final long LASTING_NS = TimeUnit.SECONDS.toNanos(5);

    final IndexName name;
    final long seed;
    /** True after a checksum has failed, or after reads have failed for a while. The indexer then makes the file again. */
    volatile boolean isDamaged;
    private final WordFile content;
    /** Only tells which pages are in the page cache. Nothing reads it, because a failed read could not be caught. */
    private final MappedByteBuffer pages;
    private volatile FailedRead failed;

    private record FailedRead(int at, int count, long timeNs) {}

    IndexFile(final IndexName name, final Path path, final long seed) throws IOException {
        this.name = name;
        this.seed = seed;
        try (FileChannel channel = FileChannel.open(path)) {
            pages = channel.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(channel.size(), Integer.MAX_VALUE));
        }
        content = new WordFile(path);
    }

    /** Completes a piece in an array, for its place in a file. A piece is a seal, and a number of words behind it. */
    static void seal(final long[] words, final int at, final int count, final long seedAndPlace, final int value) {
        words[at] = sealOf(words, at, count, seedAndPlace, value);
    }

    /** Parts that searches read piece by piece. */
    abstract Stream<Pieces> parts();

    final int bytes() {
        return pages.capacity();
    }

    final int words() {
        return bytes() / Long.BYTES;
    }

    /** Copies words, which the caller must then {@link #verify}. Returns false if they cannot be read. */
    final boolean read(final int at, final int count, final long[] target, final int targetAt, final ReadBuffer buffer) {
        try {
            content.read(at, count, target, targetAt, buffer.via);
            return true;
        } catch (final IOException e) {
            if (failed == null) {
                failed = new FailedRead(at, count, System.nanoTime());
            }
            return false;
        }
    }

    /** Checks the copy of the piece at a place. It begins at an index, and has a number of words behind its seal. Notes damage. */
    final boolean verify(final int place, final long[] copy, final int at, final int count) {
        if (copy[at] == sealOf(copy, at, count, seed + place, (int) copy[at])) {
            return true;
        }
        isDamaged = true;
        return false;
    }

    /** Copies and checks neighbouring pieces of one size, to the start of an array. Returns false if it cannot have them all. */
    final boolean readPieces(final int place, final int words, final int pieceWords, final long[] target, final ReadBuffer buffer) {
        boolean isWhole = read(place, words, target, 0, buffer);
        for (int at = 0; at < words && isWhole; at += pieceWords) {
            isWhole = verify(place + at, target, at, pieceWords - 1);
        }
        return isWhole;
    }

    /** Repeats the first read that has failed, if there is one. The indexer's thread. */
    final void repeatFailedRead(final long nowNs) {
        final FailedRead first = failed;
        if (first == null) {
            return;
        }
        if (read(first.at, first.count, new long[first.count], 0, new ReadBuffer())) {
            failed = null;
        } else if (nowNs - first.timeNs >= LASTING_NS) {
            isDamaged = true;
        }
    }

    /** Asks the operating system whether it has some bytes in its page cache. */
    final boolean isCached(final int offset, final int length) {
        return pages.slice(offset, length).isLoaded();
    }

    /** No search may use the file any longer. */
    @Override
    public final void close() {
        parts().forEach(part -> part.drop().run());
        content.close();
        IoUtil.unmap(pages);
    }

    /**
     * A seal has a value in its low half, and the checksum of its piece and that value in its high half. The sum begins with the seed plus
     * the place in the file, so that neither zeros nor another piece pass.
     */
    private static long sealOf(final long[] words, final int at, final int count, final long seedAndPlace, final int value) {
        long sum = seedAndPlace;
        for (int i = 1; i <= count; i++) {
            sum = Long.rotateLeft((sum ^ words[at + i]) * ODD, 29);
        }
        return Mixing.mix(sum + value) << Integer.SIZE | Integer.toUnsignedLong(value);
    }
}
