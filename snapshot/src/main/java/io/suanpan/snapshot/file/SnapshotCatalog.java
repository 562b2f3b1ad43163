package io.suanpan.snapshot.file;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.snapshot.format.SnapshotException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Snapshots of a data directory. There is no separate list that could contradict the directory: a snapshot gets its
 * final name only when it is complete and on disk. Names are sequences.
 */
public final class SnapshotCatalog {
    /** Name of the directory in a data directory. */
    public static final String DIRECTORY = "snapshots";

    static final String ASIDE = ".tmp";

    private static final String BAD = ".damaged";

    /** Sequence of an unreadable recording, whose name has none. It counts as the newest, so that no audit skips it. */
    private static final long UNNAMED = Long.MAX_VALUE;
    private static final Pattern NAME = Pattern.compile("snapshot-(\\d{20})\\.sps");

    private final Path directory;
    private final Recordings recordings;

    /**
     * The catalogue of a data directory.
     *
     * @param data the data directory; need not have one
     */
    public SnapshotCatalog(final Path data) {
        this(data, null);
    }

    /** A catalogue that also lists recordings. Use it only to read. */
    public SnapshotCatalog(final Path data, final Recordings recordings) {
        directory = data.resolve(DIRECTORY);
        this.recordings = recordings;
    }

    /** Opens a snapshot of this or another directory, like {@link SnapshotFile#open(Path)}. */
    public SnapshotFile open(final Path file) {
        return SnapshotFile.open(file, recordings);
    }

    /** Opens the bytes that a snapshot has as a plain file. */
    public SnapshotBytes bytes(final Path file) throws IOException {
        return recordings == null ? SnapshotBytes.of(file) : recordings.open(file);
    }

    /** Reads a snapshot completely. Returns its entry, with a fault if it is damaged. */
    public CatalogEntry checked(final CatalogEntry entry) {
        if (entry.fault() != null) {
            return entry;
        }
        try (SnapshotFile file = open(entry.file())) {
            file.check();
            return entry;
        } catch (final SnapshotException e) {
            return new CatalogEntry(entry.file(), entry.sequence(), entry.bytes(), null, e);
        }
    }

    /** Sequence of the oldest snapshot without damage, among entries that come newest first; 0 = none. Reads it completely. */
    public long oldestComplete(final List<CatalogEntry> entries) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (checked(entries.get(i)).fault() == null) {
                return entries.get(i).sequence();
            }
        }
        return 0;
    }

    /**
     * Creates the directory if it is missing, and deletes incomplete files of a process that died. Only the owner of
     * the data directory may call it.
     *
     * @throws IOException if that fails
     */
    public void prepare() throws IOException {
        DurableFiles.createDirectories(directory);
        for (final Path file : files()) {
            if (file.getFileName().toString().endsWith(ASIDE)) {
                Files.delete(file);
            }
        }
    }

    /**
     * File of a snapshot.
     *
     * @param sequence last sequence in the snapshot
     * @return path, even if the file does not exist
     */
    public Path file(final long sequence) {
        return directory.resolve(String.format(Locale.ROOT, "snapshot-%020d.sps", sequence));
    }

    /** Lists the snapshots, newest first. Reads the header and trailer of each. */
    public List<CatalogEntry> list() {
        final List<CatalogEntry> entries = new ArrayList<>();
        for (final Path file : files()) {
            final Matcher name = NAME.matcher(file.getFileName().toString());
            if (name.matches()) {
                entries.add(entry(file, Long.parseLong(name.group(1))));
            }
        }
        if (recordings != null) {
            recordings.list().forEach(file -> entries.add(entry(file, UNNAMED)));
        }
        entries.sort(Comparator.comparingLong(CatalogEntry::sequence).reversed());
        return entries;
    }

    private CatalogEntry entry(final Path path, final long sequence) {
        try (SnapshotFile file = open(path)) {
            final long inside = file.header().facts().sequence();
            if (sequence != UNNAMED && inside != sequence) {
                throw SnapshotException.damaged(path.toString(), 0, "it contains sequence " + inside);
            }
            return new CatalogEntry(path, inside, file.bytes(), file.header(), null);
        } catch (final SnapshotException e) {
            return new CatalogEntry(path, sequence, path.toFile().length(), null, e);
        }
    }

    private List<Path> files() {
        if (!FileLookup.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot list " + directory, e);
        }
    }

    /**
     * Deletes all snapshots except the newest complete ones. If none is complete, deletes nothing.
     *
     * @param keep number of snapshots to keep, at least 1
     * @return deleted files
     * @throws IOException if a file cannot be deleted
     */
    public List<Path> retire(final int keep) throws IOException {
        final List<Path> deleted = new ArrayList<>();
        int whole = 0;
        for (final CatalogEntry entry : list()) {
            if (whole >= keep) {
                Files.delete(entry.file());
                deleted.add(entry.file());
            } else if (entry.fault() == null) {
                whole++;
            }
        }
        return deleted;
    }

    /**
     * Removes a damaged snapshot from the catalogue by renaming it, so that an operator can examine it.
     *
     * @param file file of the snapshot
     * @return new path of the file
     * @throws IOException if it cannot be renamed
     */
    public Path setAside(final Path file) throws IOException {
        final Path aside = file.resolveSibling(file.getFileName() + BAD);
        DurableFiles.rename(file, aside);
        return aside;
    }
}
