package io.suanpan.feed.sink;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.settings.TextReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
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
        final StringWriter text = new StringWriter();
        try (InputStream in = Files.newInputStream(file)) {
            new TextReader(in, StandardCharsets.UTF_8, TextReader.SAVE_AS_UTF_8, MOST_BYTES,
                (line, what) -> new IllegalArgumentException(file + ", line " + line + ": " + what)).transferTo(text);
        }
        return text.toString();
    }
}
