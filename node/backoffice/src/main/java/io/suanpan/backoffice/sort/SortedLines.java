package io.suanpan.backoffice.sort;

import com.google.code.externalsorting.ExternalSort;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * External sort of lines. Lines that fit into memory are sorted and written to files, which are merged at the end, with
 * the library externalsortinginjava. Lines contain no line breaks.
 */
public final class SortedLines implements Closeable {
    private static final Comparator<String> ORDER = Comparator.naturalOrder();
    /** Memory of a line in addition to its characters: a string, an array, two references. */
    private static final int LINE_BYTES = 64;
    private static final int BUFFER_CHARACTERS = 1 << 16;

    private final Path directory;
    private final long memoryBytes;
    private final List<File> parts = new ArrayList<>();
    private List<String> lines = new ArrayList<>();
    private long usedBytes;
    private long count;
    private long bytes;
    private Path whole;
    private BufferedReader sorted;
    /** Index of the next line, if all are in memory. */
    private int next;

    /** Receiver of the progress of a sort. */
    @FunctionalInterface
    public interface Progress {
        /** Reports the lines that are sorted so far, their bytes, and the bytes of all lines. */
        void onProgress(String task, long rows, long part, long whole);
    }

    /**
     * Creates an empty sort.
     *
     * @param directory   directory for the files
     * @param memoryBytes memory for lines that are not written yet
     */
    public SortedLines(final Path directory, final long memoryBytes) {
        this.directory = directory;
        this.memoryBytes = memoryBytes;
    }

    /** Adds a line. */
    public void add(final String line) throws IOException {
        lines.add(line);
        count++;
        bytes += line.length() + 1;
        usedBytes += line.length() + LINE_BYTES;
        if (usedBytes > memoryBytes) {
            spill();
        }
    }

    private void spill() throws IOException {
        parts.add(ExternalSort.sortAndSave(lines, ORDER, StandardCharsets.UTF_8, directory.toFile(), false, false, true));
        lines = new ArrayList<>(lines.size());
        usedBytes = 0;
    }

    /** Number of lines that were added. */
    public long count() {
        return count;
    }

    /** Size of the lines on disk, if they are ASCII. */
    public long bytes() {
        return bytes;
    }

    /** Sorts the lines. After this, {@link #next()} returns them. */
    public void sort(final String task, final Progress progress) throws IOException {
        if (parts.isEmpty()) {
            lines.sort(ORDER);
            progress.onProgress(task, count, bytes, bytes);
            return;
        }
        spill();
        lines = List.of();
        whole = Files.createTempFile(directory, "sorted", ".txt");
        try (BufferedWriter out = new Counting(Files.newBufferedWriter(whole, StandardCharsets.UTF_8), task, progress)) {
            ExternalSort.mergeSortedFiles(parts, out, ORDER, StandardCharsets.UTF_8, false, false);
        }
        rewind();
    }

    /** Goes back to the first of the sorted lines. */
    public void rewind() throws IOException {
        next = 0;
        if (sorted != null) {
            sorted.close();
        }
        if (whole != null) {
            sorted = new BufferedReader(Files.newBufferedReader(whole, StandardCharsets.UTF_8), BUFFER_CHARACTERS);
        }
    }

    /** The next line in order; null at the end. */
    public String next() throws IOException {
        if (whole == null) {
            return next < lines.size() ? lines.get(next++) : null;
        }
        return sorted.readLine();
    }

    @Override
    public void close() throws IOException {
        if (sorted != null) {
            sorted.close();
            Files.deleteIfExists(whole);
        }
    }

    /** Counts the written lines. */
    private final class Counting extends BufferedWriter {
        private final String task;
        private final Progress progress;
        private long written;

        Counting(final Writer out, final String task, final Progress progress) {
            super(out, BUFFER_CHARACTERS);
            this.task = task;
            this.progress = progress;
        }

        @Override
        public void newLine() throws IOException {
            super.newLine();
            written++;
            progress.onProgress(task, written, bytes / count * written, bytes);
        }
    }
}
