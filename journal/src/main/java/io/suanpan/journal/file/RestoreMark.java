package io.suanpan.journal.file;

import io.suanpan.engine.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Empty file in a backup, a standby or a seeded directory. It tells a node that starts there that the books may have gone back. */
public final class RestoreMark {
    /** Name of the file. */
    public static final String NAME = "restored";

    private RestoreMark() {}

    /** Whether a data directory has the mark. */
    public static boolean exists(final Path data) {
        return Files.exists(data.resolve(NAME));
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

    /** Removes the mark, durably. */
    public static void remove(final Path data) {
        try {
            DurableFiles.delete(data.resolve(NAME));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot delete " + data.resolve(NAME), e);
        }
    }
}
