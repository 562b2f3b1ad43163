package io.suanpan.node.cli.journal;

import io.suanpan.node.cli.VerbException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Options for the keys of archives. */
final class KeyFiles {
    /** Reader of a key of type {@code K}. */
    interface Reader<K> {
        K read(Path file) throws IOException;
    }

    private KeyFiles() {}

    /** Reads a key; null = the option is not set. */
    static <K> K read(final String option, final Path file, final Reader<K> reader) {
        try {
            return file == null ? null : reader.read(file);
        } catch (final IOException e) {
            throw VerbException.badInput(option + ": " + e.getMessage() + (e instanceof NoSuchFileException ? ": no such file" : ""));
        }
    }
}
