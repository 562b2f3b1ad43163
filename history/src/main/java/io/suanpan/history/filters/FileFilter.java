package io.suanpan.history.filters;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.suanpan.engine.ledger.books.Mixing;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;
import org.agrona.IoUtil;

/**
 * Copy of an {@link IdFilter} for which the heap has no room, in a temporary file. The operating system caches as much of it as it can.
 *
 * <p>A wrong "no" would pay an order twice. So each line has a checksum. A line that is damaged or cannot be read lets every hash pass.
 */
public final class FileFilter implements RunFilter, AutoCloseable {
    private static final int LINE = IdFilter.LINE;
    /** Words of a line with its checksum. */
    private static final int CHECKED = LINE + 1;
    private static final ThreadLocal<ReadBuffer> BUFFERS = ThreadLocal.withInitial(ReadBuffer::new);

    private final Path path;
    private final WordFile file;
    private final int parts;
    private final int partWords;

    private FileFilter(final Path path, final IdFilter shape) throws IOException {
        this.path = path;
        file = new WordFile(path);
        parts = shape.parts();
        partWords = shape.partWords();
    }

    /**
     * Writes the filter of a number of ids.
     *
     * @param stored returns each part, as {@link IdFilter#store} has written it
     */
    public static FileFilter create(final Path path, final long ids, final IntFunction<ByteBuffer> stored) throws IOException {
        final IdFilter shape = new IdFilter(ids);
        try (FileChannel channel = FileChannel.open(path, CREATE_NEW, WRITE)) {
            write(channel, shape, stored);
            return new FileFilter(path, shape);
        } catch (final IOException | RuntimeException e) {
            Files.deleteIfExists(path);
            throw e;
        }
    }

    @Override
    public boolean mayHave(final long hash) {
        final long place = IdFilter.place(hash, parts);
        final int at = ((int) (place >>> Integer.SIZE) * partWords + IdFilter.line(place, partWords)) / LINE * CHECKED;
        final ReadBuffer buffer = BUFFERS.get();
        final long[] line = buffer.words();
        try {
            file.read(at, CHECKED, line, 0, buffer.via);
        } catch (final IOException e) {
            return true;
        }
        return line[LINE] != checksum(line, at) || IdFilter.mayHave(line, 0, hash);
    }

    @Override
    public long touch(final long hash) {
        return 0;
    }

    @Override
    public long bytes() {
        return 0;
    }

    /** Deletes the file. Every hash passes from now on. */
    @Override
    public void close() {
        file.close();
        IoUtil.delete(path.toFile(), true);
    }

    private static void write(final FileChannel channel, final IdFilter shape, final IntFunction<ByteBuffer> stored) throws IOException {
        final int lines = shape.partWords() / LINE;
        final ByteBuffer bytes = ByteBuffer.allocate(lines * CHECKED * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        final long[] words = new long[CHECKED];
        for (int part = 0; part < shape.parts(); part++) {
            final LongBuffer source = stored.apply(part).asLongBuffer();
            final LongBuffer copy = bytes.clear().asLongBuffer();
            for (int line = 0; line < lines; line++) {
                source.get(words, 0, LINE);
                words[LINE] = checksum(words, (part * lines + line) * CHECKED);
                copy.put(words);
            }
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        }
    }

    /** Covers the place in the file too, so that neither zeros nor another line pass. */
    private static long checksum(final long[] line, final int place) {
        long sum = place + 1L;
        for (int i = 0; i < LINE; i++) {
            sum = Mixing.mix(sum + line[i]);
        }
        return sum;
    }
}
