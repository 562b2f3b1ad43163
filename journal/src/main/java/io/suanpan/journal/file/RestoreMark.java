package io.suanpan.journal.file;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** File in a backup, a standby or a seeded directory. It tells a node that starts there that the books may have gone back. */
public final class RestoreMark {
    /** Name of the file. */
    public static final String NAME = "restored";

    private RestoreMark() {}

    /** Whether a data directory has the mark. */
    public static boolean exists(final Path data) {
        return FileLookup.exists(data.resolve(NAME));
    }

    /** Marks a data directory, durably. */
    public static void put(final Path data) {
        try {
            if (!exists(data)) {
                DurableFiles.write(data.resolve(NAME), "");
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + data.resolve(NAME), e);
        }
    }

    /** Marks the result of a restore, with its last sequence. */
    public static void putResult(final Path data, final long sequence) throws IOException {
        DurableFiles.write(data.resolve(NAME), Long.toString(sequence));
    }

    /** Sequence of {@link #putResult}; -1 = the directory is no such result. */
    public static long resultSequence(final Path data) throws IOException {
        final String text = exists(data) ? Files.readString(data.resolve(NAME), StandardCharsets.ISO_8859_1) : "";
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : -1;
    }

    /** Removes the mark, durably. */
    public static void remove(final Path data) {
        try {
            DurableFiles.delete(data.resolve(NAME));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot delete " + data.resolve(NAME), e);
        }
    }
}
