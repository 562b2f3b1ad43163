package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.export.Sha256;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;

/** Temporary file that is written once and then read. It has no name, so nothing is left of it however the process ends. */
final class Spool implements Closeable {
    static final int BUFFER_BYTES = 1 << 16;

    private final FileChannel file;
    private final DataOutputStream out;

    Spool() throws IOException {
        file = FileChannel.open(Files.createTempFile("suanpan-settle-", null), StandardOpenOption.READ, StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES));
    }

    DataOutputStream out() {
        return out;
    }

    /** Reads from the beginning. Do not close the stream. */
    DataInputStream in() throws IOException {
        out.flush();
        return new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(0)), BUFFER_BYTES));
    }

    /** First 64 bits of the SHA-256 of a text and the content. */
    long fingerprint(final String text) throws IOException {
        final MessageDigest sha256 = Sha256.start();
        sha256.update(text.getBytes(StandardCharsets.UTF_8));
        in().transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), sha256));
        return ByteBuffer.wrap(sha256.digest()).getLong();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
