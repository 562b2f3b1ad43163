package io.suanpan.feed.sink;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.feed.format.Cursor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Cursor in a file, for receivers that cannot keep one. It is written at most five times a second, and at each {@link #fsync}. */
public final class CursorFile {
    private static final long EVERY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Path file;
    private final String receiver;

    private Cursor unwritten;
    private long writtenNs = System.nanoTime() - EVERY_NS;

    /**
     * Uses the file in a directory.
     *
     * @param directory null = the cursor is not kept
     * @param receiver  address of the receiver. The file has only its hash, because a URL can contain a secret
     */
    public CursorFile(final Path directory, final String receiver) {
        this.file = directory == null ? null : directory.resolve("cursor");
        this.receiver = UUID.nameUUIDFromBytes(receiver.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Null = there is none. */
    Cursor read() throws IOException {
        if (file == null || !FileLookup.exists(file)) {
            return null;
        }
        final List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        final Cursor cursor = lines.size() == 2 ? Cursor.parse(lines.get(0)) : null;
        if (cursor == null) {
            throw new IOException(file + ": is damaged. Use --restart --from ID, with the id of the last event that the receiver has");
        }
        if (!lines.get(1).equals(receiver)) {
            throw new IOException(file + ": belongs to another receiver. Give this feed another --name. If the receiver has moved, use"
                + " --restart --from " + cursor);
        }
        return cursor;
    }

    void note(final Cursor cursor) throws IOException {
        unwritten = cursor;
        if (System.nanoTime() - writtenNs >= EVERY_NS) {
            fsync();
        }
    }

    void fsync() throws IOException {
        if (file != null && unwritten != null) {
            DurableFiles.write(file, unwritten + "\n" + receiver + '\n');
        }
        unwritten = null;
        writtenNs = System.nanoTime();
    }
}
