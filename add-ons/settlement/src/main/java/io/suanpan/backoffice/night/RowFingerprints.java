package io.suanpan.backoffice.night;

import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.reconcile.RepeatedRows;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.input.file.BadInputException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.stream.LongStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/**
 * Files with the fingerprints of {@link RepeatedRows}, one for each channel and book date that has any. They hold words of 64 bits in
 * gzip, whose checksum finds damage.
 */
final class RowFingerprints {
    static final int DAYS = 92;

    private RowFingerprints() {}

    static String name(final Channel channel) {
        return "captures-" + channel.name() + ".gz";
    }

    /** Reads those of the dates before one. If they are too many, it leaves out the oldest dates. */
    static RepeatedRows before(final NightDirectory directory, final Channel channel, final LocalDate date) throws IOException {
        final LongStream.Builder all = LongStream.builder();
        int count = 0;
        for (int age = 1; age <= DAYS && count < RepeatedRows.MOST; age++) {
            final ByteBuffer words = read(directory.file(date.minusDays(age), name(channel)));
            for (; words.remaining() >= Long.BYTES; count++) {
                all.add(words.getLong());
            }
        }
        return new RepeatedRows(all.build().toArray());
    }

    /** Replaces those of a date. */
    static void write(final NightDirectory directory, final Channel channel, final LocalDate date, final RepeatedRows rows)
        throws IOException {
        final Path file = directory.file(date, name(channel));
        final long[] words = rows.fingerprints();
        if (words.length == 0) {
            if (FileLookup.exists(file)) {
                DurableFiles.delete(file);
            }
            return;
        }
        final ByteBuffer bytes = ByteBuffer.allocate(words.length * Long.BYTES);
        bytes.asLongBuffer().put(words);
        try (WholeFile whole = new WholeFile(file)) {
            final GZIPOutputStream packed = new GZIPOutputStream(whole.stream(), 1 << 16);
            packed.write(bytes.array());
            packed.finish();
            whole.complete();
        }
    }

    private static ByteBuffer read(final Path file) throws IOException {
        if (!FileLookup.exists(file)) {
            return ByteBuffer.allocate(0);
        }
        try (InputStream in = Files.newInputStream(file); InputStream unpacked = new GZIPInputStream(in, 1 << 16)) {
            return ByteBuffer.wrap(unpacked.readAllBytes());
        } catch (final ZipException | EOFException e) {
            throw new BadInputException(file + ": is damaged. Delete its folder; the run then compares the bills again from that date on");
        }
    }
}
