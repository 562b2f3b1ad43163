package io.suanpan.input.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Size and time of a file, which show cheaply that it has not changed. Stored results hold this text. */
public final class FileStamp {
    private FileStamp() {}

    public static String of(final Path file) throws IOException {
        return Files.size(file) + "@" + Files.getLastModifiedTime(file);
    }
}
