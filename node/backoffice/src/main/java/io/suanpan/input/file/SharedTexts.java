package io.suanpan.input.file;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** Texts of a workbook by their index, in two temporary files without names. A bill has several for each row. One thread. */
final class SharedTexts implements Closeable {
    private final FileChannel texts = temporary();
    private final FileChannel ends = temporary();
    private final OutputStream textsOut = new BufferedOutputStream(Channels.newOutputStream(texts));
    private final DataOutputStream endsOut = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(ends)));
    private long count;
    private long bytes;

    SharedTexts() throws IOException {
        endsOut.writeLong(0);
    }

    void add(final String text) throws IOException {
        final byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        textsOut.write(encoded);
        bytes += encoded.length;
        endsOut.writeLong(bytes);
        count++;
    }

    /** Null = there is no such text. */
    String text(final long index) throws IOException {
        if (index >= count) {
            return null;
        }
        textsOut.flush();
        endsOut.flush();
        final ByteBuffer range = read(ends, index * Long.BYTES, 2 * Long.BYTES);
        return new String(read(texts, range.getLong(0), (int) (range.getLong(Long.BYTES) - range.getLong(0))).array(),
            StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        try (texts) {
            ends.close();
        }
    }

    private static ByteBuffer read(final FileChannel file, final long position, final int length) throws IOException {
        final ByteBuffer buffer = ByteBuffer.allocate(length);
        while (buffer.hasRemaining()) {
            if (file.read(buffer, position + buffer.position()) < 0) {
                throw new EOFException("a temporary file of a workbook ends too early");
            }
        }
        return buffer;
    }

    private static FileChannel temporary() throws IOException {
        return FileChannel.open(Files.createTempFile("suanpan-workbook-", null), StandardOpenOption.READ, StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    }
}
