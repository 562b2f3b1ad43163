package io.suanpan.node.cluster;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.file.IndexFiles;
import io.suanpan.engine.file.OwnerOnly;
import io.suanpan.history.HistoryBackup;
import io.suanpan.node.cluster.HistoryFiles.HistoryFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.IoUtil;

/**
 * Incomplete copy of a history, in a directory next to the last complete copy. At the end it replaces that copy. It
 * survives a power failure. Both directories contain the list from which they were made, so that only files with
 * the same content are used again.
 */
final class HistoryPart {
    private static final String LIST = "copied-from.json";
    /** Note that exists during a write: the name of the file, and its synced length. */
    private static final String APPENDING = "appending";

    private final Path whole;
    private final Path part;
    private final Path old;

    HistoryPart(final Path whole) throws IOException {
        this.whole = whole;
        this.part = whole.resolveSibling(whole.getFileName() + ".part");
        this.old = whole.resolveSibling(whole.getFileName() + ".old");
        if (FileLookup.exists(old) && !FileLookup.exists(whole)) { // the process ended while it replaced the one by the other
            DurableFiles.rename(old, whole);
        }
        cutInterruptedWrite();
    }

    /** After a power failure, a file can have its new length without the bytes. */
    private void cutInterruptedWrite() throws IOException {
        final Path note = part.resolve(APPENDING);
        if (FileLookup.exists(note)) {
            final List<String> lines = Files.readAllLines(note);
            try (FileChannel channel = FileChannel.open(part.resolve(lines.get(0)), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.truncate(Long.parseLong(lines.get(1))).force(true);
            }
            DurableFiles.delete(note);
        }
    }

    /** List of the complete copy; null = there is none, or another program made it. */
    HistoryFiles whole() throws IOException {
        return listIn(whole);
    }

    /** List of the incomplete copy; null = there is none. */
    HistoryFiles begun() throws IOException {
        return listIn(part);
    }

    private static HistoryFiles listIn(final Path directory) throws IOException {
        final Path list = directory.resolve(LIST);
        return FileLookup.exists(list) ? HistoryFiles.read(Files.readAllBytes(list)) : null;
    }

    /** Begins with a new list. It keeps files that did not change, and links them from the complete copy. */
    void begin(final HistoryFiles list) throws IOException {
        OwnerOnly.createDirectories(part);
        final Set<String> kept = new HashSet<>();
        common(begun(), list).forEach(file -> kept.add(file.name()));
        kept.add(LIST);
        if (list.files().stream().anyMatch(HistoryFile::isOfIndex)) {
            kept.add(IndexFiles.DIRECTORY);
            deleteOthers(OwnerOnly.createDirectories(part.resolve(IndexFiles.DIRECTORY)), kept);
        }
        deleteOthers(part, kept);
        DurableFiles.write(part.resolve(LIST), list.write());
        for (final HistoryFile file : common(whole(), list)) {
            final Path from = whole.resolve(file.name());
            if (!isComplete(file) && FileLookup.exists(from) && Files.size(from) == file.bytes()) {
                Files.deleteIfExists(part.resolve(file.name()));
                Files.createLink(part.resolve(file.name()), from);
            }
        }
    }

    private void deleteOthers(final Path directory, final Set<String> kept) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, file -> !kept.contains(part.relativize(file).toString()))) {
            for (final Path file : files) {
                FileTree.delete(file);
            }
        }
        DurableFiles.fsync(directory); // the new list must not meet the deleted files
    }

    /** Files that have the same content in two lists. */
    private static List<HistoryFile> common(final HistoryFiles before, final HistoryFiles now) {
        if (before == null || before.member() != now.member()) {
            return List.of();
        }
        final Set<HistoryFile> known = new HashSet<>(before.files());
        return now.files().stream().filter(file -> file.isFinal() && known.contains(file)).toList();
    }

    boolean isComplete(final HistoryFile file) throws IOException {
        return FileLookup.exists(part.resolve(file.name())) && length(file) == file.bytes();
    }

    /** Length of a file so far. */
    long length(final HistoryFile file) throws IOException {
        final Path path = part.resolve(file.name());
        return FileLookup.exists(path) ? Files.size(path) : 0;
    }

    /**
     * Adds the next part to a file, and fsyncs it. A file counts as complete only after its check, also if the process is killed.
     *
     * @return damage of the complete file, which is deleted then; null = none
     */
    String append(final HistoryFile file, final byte[] piece) throws IOException {
        DurableFiles.write(part.resolve(APPENDING), file.name() + '\n' + length(file));
        DurableFiles.fsync(Files.write(part.resolve(file.name()), piece, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
        final String fault = isComplete(file) ? HistoryBackup.faultOfFile(part.resolve(file.name())) : null;
        if (fault != null) {
            DurableFiles.delete(part.resolve(file.name()));
        }
        Files.delete(part.resolve(APPENDING));
        return fault;
    }

    /**
     * Replaces the last complete copy. Each file was synced when it was written, so only the names are left to fsync.
     *
     * @return damage that keeps this copy from being used; null = none
     */
    String finish() throws IOException {
        final String fault = HistoryBackup.faultOfList(part);
        if (fault != null) {
            return fault;
        }
        if (FileLookup.exists(part.resolve(IndexFiles.DIRECTORY))) {
            DurableFiles.fsync(part.resolve(IndexFiles.DIRECTORY));
        }
        DurableFiles.fsync(part);
        IoUtil.delete(old.toFile(), true);
        if (FileLookup.exists(whole)) {
            DurableFiles.rename(whole, old);
        }
        DurableFiles.rename(part, whole);
        IoUtil.delete(old.toFile(), true);
        return null;
    }
}
