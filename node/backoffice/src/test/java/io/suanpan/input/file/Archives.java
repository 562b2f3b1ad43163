package io.suanpan.input.file;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Packs bytes as users' programs do. */
public final class Archives {
    private Archives() {}

    public static byte[] gzip(final byte[] content) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    /** The last name gets the content; the others are what the system adds. */
    public static byte[] zip(final byte[] content, final Charset names, final String... entries) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes, names)) {
            for (final String entry : entries) {
                out.putNextEntry(new ZipEntry(entry));
            }
            out.write(content);
        }
        return bytes.toByteArray();
    }
}
