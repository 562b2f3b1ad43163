package io.suanpan.engine.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Files of a backup that never change. One that an earlier backup has becomes a hard link to that, and is not opened. So each backup is a
 * whole directory, and deleting one leaves the others whole. One thread.
 *
 * <p>A backup has a list of these files, with the length and the time of original and copy. A file is shared only if neither has changed.
 */
public final class BackupFiles {
    /** Name of the list in a backup. */
    public static final String LIST = "backup-files";

    private final Path root;
    private final Path earlier;
    private final NavigableMap<String, String> earlierStamps = new TreeMap<>();
    private final Map<String, String> stamps = new HashMap<>();
    private final SparseCopy copy = new SparseCopy();
    private final Set<String> shared = new HashSet<>();

    /**
     * Begins a backup.
     *
     * @param earlier complete backup with a {@link #LIST}; null = all files are copied
     */
    public BackupFiles(final Path root, final Path earlier) throws IOException {
        this.root = root;
        this.earlier = earlier;
        if (earlier != null) {
            try (Stream<String> lines = Files.lines(earlier.resolve(LIST), StandardCharsets.ISO_8859_1)) {
                lines.map(line -> line.split("\t", 2)).filter(parts -> parts.length == 2)
                    .forEach(parts -> earlierStamps.put(parts[0], parts[1]));
            }
        }
    }

    /** Shares or copies a file. Returns true if it was copied, so that the caller must check it. */
    public boolean add(final Path source, final Path target) throws IOException {
        final String name = name(target);
        final String original = stamp(source);
        if (tryToShare(name, original)) {
            shared.add(name);
            stamps.put(name, earlierStamps.get(name));
            return false;
        }
        copy.file(source, target);
        stamps.put(name, original + stamp(target));
        return true;
    }

    /** Copies a file that a node may still change, and that no later backup shares. */
    public void addAlone(final Path source, final Path target) throws IOException {
        copy.file(source, target);
    }

    /** Whether the original of a file is as it was when it was added. */
    public boolean isCurrent(final Path source, final Path target) throws IOException {
        try {
            return stamps.get(name(target)).startsWith(stamp(source));
        } catch (final NoSuchFileException e) {
            return false;
        }
    }

    /** Whether two files are shared, and the earlier backup has no name between theirs. */
    public boolean wereNeighbours(final Path first, final Path second) {
        return shared.contains(name(first)) && shared.contains(name(second)) && name(first).equals(earlierStamps.lowerKey(name(second)));
    }

    /** Deletes a file that the backup does not need. */
    public void remove(final Path target) throws IOException {
        stamps.remove(name(target));
        shared.remove(name(target));
        Files.deleteIfExists(target);
    }

    /** Number of the files that are shared with the earlier backup. */
    public int shared() {
        return shared.size();
    }

    /** Writes the list, and forces the whole backup. The files of the list are on disk already. */
    public void finish() throws IOException {
        final Iterable<String> lines = stamps.entrySet().stream().map(file -> file.getKey() + '\t' + file.getValue()).toList();
        Files.write(root.resolve(LIST), lines);
        try (Stream<Path> all = Files.walk(root)) {
            for (final Path other : all.filter(path -> !stamps.containsKey(name(path))).toList()) {
                DurableFiles.fsync(other);
            }
        }
    }

    private boolean tryToShare(final String name, final String original) throws IOException {
        try {
            if (!earlierStamps.containsKey(name) || !earlierStamps.get(name).equals(original + stamp(earlier.resolve(name)))) {
                return false;
            }
            Files.createLink(root.resolve(name), earlier.resolve(name));
            return true;
        } catch (final FileSystemException e) { // the earlier backup is being deleted, or the file system refuses the link
            return false;
        }
    }

    private String name(final Path target) {
        return root.relativize(target).toString();
    }

    private static String stamp(final Path file) throws IOException {
        final BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return attributes.size() + "@" + attributes.lastModifiedTime().to(TimeUnit.NANOSECONDS) + ';';
    }
}
