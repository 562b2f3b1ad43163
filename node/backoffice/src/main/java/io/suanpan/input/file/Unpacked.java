package io.suanpan.input.file;

import io.suanpan.engine.file.FileLookup;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Bytes of a file, or of the file in a gzip or ZIP archive. Verifies the archive's checksum and length, and the limits of
 * its unpacked size. Every fault is a {@link BadInputException}.
 */
final class Unpacked extends InputStream {
    static final int BUFFER_BYTES = 1 << 16;
    static final String GZIP = "\u001f\u008b";
    static final String ZIP = "PK";

    private static final int MAGIC_BYTES = 4;
    private static final String AGAIN = "; download it again";

    private final Path file;
    private final CRC32 crc = new CRC32();
    private String name;
    private InputStream in;
    private Counted packed;
    private ZipFile zip;
    private ZipEntry entry;
    private long totalBytes;
    private long unpackedBytes;

    private Unpacked(final Path file) {
        this.file = file;
        this.name = file.toString();
    }

    /** Opens a file. In an archive with several files, it takes the one with the extension. Their names have the charset. */
    static Unpacked open(final InputFile.Part part, final Charset charset, final String extension) {
        final Path file = part.file();
        if (!Files.isReadable(file) || FileLookup.isDirectory(file)) {
            throw new BadInputException(file + ": cannot be read");
        }
        final Unpacked unpacked = new Unpacked(file);
        try {
            unpacked.start(part.entry(), charset, extension);
            return unpacked;
        } catch (final IOException e) {
            unpacked.close();
            throw unpacked.refusal(e);
        } catch (final BadInputException e) {
            unpacked.close();
            throw e;
        }
    }

    private void start(final String named, final Charset charset, final String extension) throws IOException {
        packed = new Counted(new FileInputStream(file.toFile()));
        totalBytes = Files.size(file);
        in = new BufferedInputStream(packed, BUFFER_BYTES);
        in.mark(MAGIC_BYTES);
        final String magic = new String(in.readNBytes(MAGIC_BYTES), StandardCharsets.ISO_8859_1);
        in.reset();
        if (magic.startsWith(GZIP)) {
            in = new Gzip(in);
        } else if (isZip(magic)) {
            in.close();
            zip = ZipEntries.open(file);
            entry = named == null ? ZipEntries.choose(file, zip, charset, extension) : zip.stream()
                .filter(each -> each.getName().equals(named)).findFirst().orElseThrow(() -> new ZipException(named + " is missing"));
            name = file + "!" + ZipEntries.name(entry, charset);
            totalBytes = entry.getSize();
            requireSize(name, totalBytes, Math.min(entry.getCompressedSize(), Files.size(file)));
            in = zip.getInputStream(entry);
        }
    }

    /** A text may begin with the same two letters, but not with a control character after them. */
    static boolean isZip(final String start) {
        return start.startsWith(ZIP) && start.length() > ZIP.length() && start.charAt(ZIP.length()) < '\t';
    }

    boolean isEntry() {
        return zip != null;
    }

    boolean isPacked() {
        return isEntry() || in instanceof Gzip;
    }

    String name() {
        return name;
    }

    long bytes() {
        return zip == null ? packed.bytes : unpackedBytes;
    }

    long totalBytes() {
        return totalBytes;
    }

    @Override
    public int read() {
        final byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(final byte[] target, final int offset, final int length) {
        try {
            final int read = in.read(target, offset, length);
            unpackedBytes += Math.max(0, read);
            if (in instanceof Gzip gzip) {
                requireSize(name, unpackedBytes, packed.bytes);
                if (read < 0) {
                    gzip.requireEnd(file);
                }
            } else if (zip != null) {
                crc.update(target, offset, Math.max(0, read));
                if (unpackedBytes > totalBytes || (read < 0 && (unpackedBytes < totalBytes || crc.getValue() != entry.getCrc()))) {
                    throw new ZipException("its checksum or length is wrong");
                }
            }
            return read;
        } catch (final IOException e) {
            throw refusal(e);
        }
    }

    static void requireSize(final String name, final long size, final long packedBytes) {
        if (size > Math.min(InputLimits.UNPACKED_BYTES, InputLimits.UNPACKED_ALWAYS_BYTES + InputLimits.UNPACKED_RATIO * packedBytes)) {
            throw new BadInputException(name + ": unpacks to more than the limit: " + (InputLimits.UNPACKED_ALWAYS_BYTES >> 20)
                + " MiB plus " + InputLimits.UNPACKED_RATIO + " times its packed size, at most " + (InputLimits.UNPACKED_BYTES >> 30)
                + " GiB; if it is the right file, unpack it first");
        }
    }

    private BadInputException refusal(final IOException fault) {
        if (fault instanceof EOFException) {
            return new BadInputException(name + ": is incomplete" + AGAIN);
        }
        return new BadInputException(name + (fault instanceof ZipException ? ": is damaged: " + fault.getMessage() + AGAIN
            : ": cannot be read: " + fault.getMessage()));
    }

    @Override
    public void close() {
        try {
            if (in != null) {
                in.close();
            }
            if (zip != null) {
                zip.close();
            }
        } catch (final IOException e) {
            throw refusal(e);
        }
    }

    /** Counts what a buffer reads from it. */
    private static final class Counted extends FilterInputStream {
        private long bytes;

        Counted(final InputStream in) {
            super(in);
        }

        @Override
        public int read(final byte[] target, final int offset, final int length) throws IOException {
            final int read = super.read(target, offset, length);
            bytes += Math.max(0, read);
            return read;
        }
    }

    /** The JDK ignores all that follows a member of a gzip file and is no whole header, such as a damaged second member. */
    private static final class Gzip extends GZIPInputStream {
        Gzip(final InputStream in) throws IOException {
            super(in, BUFFER_BYTES);
        }

        /** A member ends with its length, so the file must end with the length of the last member that was read. */
        void requireEnd(final Path file) throws IOException {
            if (!FileLookup.isRegularFile(file)) {
                return;
            }
            try (RandomAccessFile tail = new RandomAccessFile(file.toFile(), "r")) {
                tail.seek(tail.length() - Integer.BYTES);
                if (Integer.reverseBytes(tail.readInt()) != (int) inf.getBytesWritten()) {
                    throw new ZipException("other bytes follow the packed text");
                }
            }
        }
    }
}
