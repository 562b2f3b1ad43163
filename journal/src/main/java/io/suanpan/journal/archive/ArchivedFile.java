package io.suanpan.journal.archive;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.file.JournalFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Files of one archived roll file. Their names begin with the name of the roll file, so that they sort in the order of
 * the journal.
 *
 * @param name      name of the roll file
 * @param directory directory of the archive
 */
public record ArchivedFile(String name, Path directory) {
    private static final String MANIFEST = ".json";
    private static final String SIGNATURE = ".json.sig";

    /**
     * Derives all file names from one file.
     *
     * @param file the archive, or the roll file
     * @return the files
     */
    public static ArchivedFile of(final Path file) {
        final String name = file.getFileName().toString();
        return new ArchivedFile(JournalFile.isArchived(file) ? name.substring(0, name.length() - JournalFile.ARCHIVED.length()) : name,
            file.getParent());
    }

    /** Path of the compressed documents, whether it exists or not. */
    public Path archive() {
        return directory.resolve(name + JournalFile.ARCHIVED);
    }

    /** Path of the manifest, whether it exists or not. */
    public Path manifest() {
        return directory.resolve(name + MANIFEST);
    }

    /** Path of the signature, whether it exists or not. */
    public Path signature() {
        return directory.resolve(name + SIGNATURE);
    }

    /**
     * Lists archived files, including incomplete ones.
     *
     * @param directory directory of the archive; may be missing
     * @return oldest first
     */
    public static List<ArchivedFile> list(final Path directory) {
        return names(directory, List.of(JournalFile.ARCHIVED, MANIFEST)).stream().map(name -> new ArchivedFile(name, directory)).toList();
    }

    /** Lists the names of the roll files that have a manifest, in a new set. */
    static NavigableSet<String> described(final Path directory) {
        return names(directory, List.of(MANIFEST));
    }

    private static NavigableSet<String> names(final Path directory, final List<String> suffixes) {
        final NavigableSet<String> names = new TreeSet<>();
        if (!FileLookup.isDirectory(directory)) {
            return names;
        }
        try (Stream<Path> files = Files.list(directory)) {
            files.map(file -> file.getFileName().toString()).forEach(file -> {
                for (final String suffix : suffixes) {
                    if (file.endsWith(CycleFiles.SUFFIX + suffix)) {
                        names.add(file.substring(0, file.length() - suffix.length()));
                    }
                }
            });
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot list " + directory, e);
        }
        return names;
    }
}
