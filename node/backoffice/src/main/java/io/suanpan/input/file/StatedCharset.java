package io.suanpan.input.file;

import io.suanpan.settings.TextReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Charset of a file that has no byte order mark.
 *
 * @param setting place at which the user states it, for messages; empty = there is none
 */
public record StatedCharset(Charset charset, String setting) {
    /** Charset of files that users write for Suanpan. */
    public static final StatedCharset UTF_8 = new StatedCharset(StandardCharsets.UTF_8, "");

    /** Charset that the setting {@code charset} of a map states, or can state. */
    public static StatedCharset ofMap(final Charset charset) {
        return new StatedCharset(charset, "the setting charset of its map");
    }

    boolean isUnicode() {
        return charset.name().contains("UTF");
    }

    /** Advice for a file that has another charset. */
    String cure() {
        return setting.isEmpty() ? TextReader.SAVE_AS_UTF_8 : "state its charset with " + setting;
    }
}
