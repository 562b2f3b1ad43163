package io.suanpan.access;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * File in a data directory which notes that its books have had keys. A restore can bring back commands of keys that no file of keys has
 * any more. So it adds a line with the highest number in the journal, and the time of the last use. A key that was created later, and has
 * no higher number, would own the records of another.
 */
public record KeysNote(Path path) {
    /** Name of the file. */
    public static final String NAME = "keys-in-use";

    /** Note of a data directory, which need not exist. */
    public static KeysNote in(final Path data) {
        return new KeysNote(data.resolve(NAME));
    }

    public boolean exists() {
        return FileLookup.exists(path);
    }

    /** Creates the note, unless it exists. */
    public void put() throws IOException {
        if (!exists()) {
            DurableFiles.createDirectories(path.getParent());
            DurableFiles.write(path, "");
        }
    }

    /** Notes that the books have used the numbers up to one, all before a time; 0 = none. */
    public void add(final int number, final Instant lastUse) throws IOException {
        if (number > 0 && used().ceilingKey(number) == null) {
            DurableFiles.write(path, (exists() ? Files.readString(path) : "") + number + ' ' + lastUse + '\n');
        }
    }

    /** Times of the last use, by highest number. */
    NavigableMap<Integer, Instant> used() throws IOException {
        final NavigableMap<Integer, Instant> used = new TreeMap<>();
        try {
            for (final String line : (exists() ? Files.readString(path) : "").lines().toList()) {
                final int space = line.indexOf(' ');
                used.put(Integer.valueOf(line.substring(0, Math.max(0, space))), Instant.parse(line.substring(space + 1)));
            }
        } catch (final NumberFormatException | DateTimeException e) {
            throw new IOException(path + ": each line must have the number of a key and a time", e);
        }
        return used;
    }
}
