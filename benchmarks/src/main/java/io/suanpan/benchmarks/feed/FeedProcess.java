package io.suanpan.benchmarks.feed;

import io.suanpan.feed.format.Cursor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Feed in a process of its own. A thread reads its standard output, and notes the sequence of the last event of each read. */
public final class FeedProcess implements AutoCloseable {
    private static final int READ_BYTES = 1 << 20;
    private static final int SAMPLE_BYTES = 16 << 20;
    private static final int ID_OFFSET = "{\"id\":\"".length();
    private static final int MOST_ID_BYTES = 100;

    private final Process process;
    private final long sampleAfter;
    private final Curve sequences = new Curve();
    private final ByteArrayOutputStream sample = new ByteArrayOutputStream();
    private final Thread onExit;

    /**
     * Starts a command line.
     *
     * @param sampleAfter sequence after which some events are kept
     */
    public FeedProcess(final List<String> command, final long sampleAfter) throws IOException {
        this.sampleAfter = sampleAfter;
        process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        onExit = new Thread(process::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(onExit);
        final Thread reader = new Thread(this::read, "bench-feed-reader");
        reader.setDaemon(true);
        reader.start();
    }

    public Curve sequences() {
        return sequences;
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Some consecutive events. */
    public List<byte[]> sample() {
        return sample.toString(StandardCharsets.US_ASCII).lines().map(line -> line.getBytes(StandardCharsets.US_ASCII)).toList();
    }

    private void read() {
        final byte[] bytes = new byte[READ_BYTES];
        int kept = 0;
        try (InputStream events = process.getInputStream()) {
            for (int read = events.read(bytes); read > 0; read = events.read(bytes, kept, bytes.length - kept)) {
                final int length = kept + read;
                final int whole = lineStart(bytes, length);
                if (whole > 0) {
                    onLines(bytes, whole);
                }
                kept = length - whole;
                System.arraycopy(bytes, whole, bytes, 0, kept);
            }
        } catch (final IOException e) {
            // The feed has ended.
        }
    }

    private void onLines(final byte[] bytes, final int length) {
        if (sequences.last() >= sampleAfter && sample.size() < SAMPLE_BYTES) {
            sample.write(bytes, 0, length);
        }
        final String id = new String(bytes, lineStart(bytes, length - 1) + ID_OFFSET, MOST_ID_BYTES, StandardCharsets.US_ASCII);
        sequences.add(Cursor.parse(id.substring(0, id.indexOf('"'))).sequence());
    }

    private static int lineStart(final byte[] bytes, final int before) {
        int start = before;
        while (start > 0 && bytes[start - 1] != '\n') {
            start--;
        }
        return start;
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(onExit);
        process.destroyForcibly().onExit().join();
    }
}
