package io.suanpan.backoffice.night;

import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.input.file.BadInputException;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/**
 * Items that are open after one book date of a channel. The file is text in gzip, whose checksum finds damage: a line with the
 * {@link Origin}, then one for each item. Its existence means that the date is reconciled.
 */
final class ItemFile implements Closeable {
    private static final String FORMAT = "suanpan-open-items-1";

    private final Path file;
    private final InputStream in;
    private BufferedReader lines;
    /** Null = not read yet. */
    private Origin origin;

    /**
     * Inputs from which the items were made.
     *
     * @param stamp    size and time of the bill
     * @param bill     hash of the bill
     * @param settings hash of the channel's settings and map
     */
    record Origin(String stamp, String bill, String settings) {}

    /** Opens a file for reading.  */
    ItemFile(final Path file) throws IOException {
        this.file = file;
        in = Files.newInputStream(file);
    }

    Origin origin() throws IOException {
        if (origin == null) {
            final String[] fields = String.valueOf(line()).split(" ", -1);
            if (fields.length != 4 || !fields[0].equals(FORMAT)) {
                throw damaged();
            }
            origin = new Origin(fields[1], fields[2], fields[3]);
        }
        return origin;
    }

    /** Null = there are no more. */
    OpenItem next() throws IOException {
        origin();
        final String line = line();
        try {
            return line == null ? null : OpenItem.ofLine(line);
        } catch (final RuntimeException e) {
            throw damaged();
        }
    }

    @Override
    public void close() throws IOException {
        (lines == null ? in : lines).close();
    }

    private String line() throws IOException {
        try {
            if (lines == null) {
                lines = new BufferedReader(new InputStreamReader(new GZIPInputStream(in), StandardCharsets.UTF_8));
            }
            return lines.readLine();
        } catch (final ZipException | EOFException e) {
            throw damaged();
        }
    }

    private BadInputException damaged() {
        return new BadInputException(file + ": is damaged. Delete it; the end-of-day run then compares the bills again from this date on");
    }

    /** File that is being written. It appears when it is complete. */
    static final class Output implements Closeable {
        private final WholeFile whole;
        private final GZIPOutputStream packed;
        private final Writer lines;

        Output(final Path file, final Origin origin) throws IOException {
            DurableFiles.createDirectories(file.getParent());
            whole = new WholeFile(file);
            packed = new GZIPOutputStream(whole.stream(), 1 << 16);
            lines = new BufferedWriter(new OutputStreamWriter(packed, StandardCharsets.UTF_8));
            lines.write(String.join(" ", FORMAT, origin.stamp(), origin.bill(), origin.settings()) + '\n');
        }

        void add(final OpenItem item) throws IOException {
            lines.write(item.line() + '\n');
        }

        void complete() throws IOException {
            lines.flush();
            packed.finish();
            whole.complete();
        }

        @Override
        public void close() throws IOException {
            whole.close();
        }
    }
}
