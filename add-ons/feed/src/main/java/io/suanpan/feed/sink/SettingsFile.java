package io.suanpan.feed.sink;

import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a small text that an option names. */
final class SettingsFile {
    private static final int MOST_BYTES = 1 << 20;

    private SettingsFile() {}

    /** Throws an {@link IllegalArgumentException} for a file that is no such text. */
    static String text(final String option, final Path file) throws IOException {
        if (!FileLookup.isRegularFile(file) || !Files.isReadable(file) || Files.size(file) > MOST_BYTES) {
            throw new IllegalArgumentException(option + ": " + file + " must be a readable file of at most 1 MiB");
        }
        try {
            final String text = Files.readString(file);
            if (text.indexOf(0) < 0) {
                return text.startsWith("\uFEFF") ? text.substring(1) : text;
            }
        } catch (final CharacterCodingException e) {
            // See the exception below.
        }
        throw new IllegalArgumentException(file + ": is not UTF-8. Save it with that encoding");
    }
}
