package io.suanpan.journal.queue;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.file.DocumentScanner;
import io.suanpan.journal.file.JournalFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Cuts a file after its last whole document, by writing the documents again through Chronicle into a new file of the
 * same name.
 *
 * <p>So the index, write position and end mark are written by Chronicle, and do not depend on what a crash left. The
 * new file is written in a separate directory, synced, and renamed over the old one in one step. A crash at any moment
 * leaves either the old file or the new one, and the next start repeats the work.
 */
public final class QueueRewrite {
    private static final String ASIDE = "rewrite";
    private static final String DAMAGED = ".damaged";

    private QueueRewrite() {}

    /**
     * Cuts a file by writing it again.
     *
     * @param settings settings of the queue
     * @param file     the file
     * @param end      end of its last complete document
     * @param keep     true = keep the old file too
     * @return new name of the old file; null = it was not kept
     */
    public static Path cut(final QueueSettings settings, final Path file, final long end, final boolean keep) {
        final Path aside = settings.directory().resolve(ASIDE);
        try {
            clear(settings.directory());
            copy(settings, aside, file, end);
            final Path kept = keep ? keep(file) : null;
            DurableFiles.rename(aside.resolve(file.getFileName()), file);
            clear(settings.directory());
            return kept;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot rewrite " + file, e);
        }
    }

    /**
     * Tries to let Chronicle read its own data at the start of a file. Do not call it while the queue is open.
     *
     * @param settings settings of the queue
     * @param file     the file
     * @return false = Chronicle would refuse the file, even if its documents are intact
     */
    public static boolean tryToRead(final QueueSettings settings, final Path file) {
        try {
            clear(settings.directory());
            return ChronicleFiles.tryToRead(file, settings.directory().resolve(ASIDE));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        } finally {
            clear(settings.directory());
        }
    }

    /**
     * Writes the documents of a file into a new file of the same name.
     *
     * @param settings settings of the queue
     * @param aside    directory of the new file, without other files of the queue
     * @param file     the file, which is only read
     * @param end      end of its last complete document
     */
    public static void copy(final QueueSettings settings, final Path aside, final Path file, final long end) {
        final QueueSettings whole = new QueueSettings(aside, settings.blockBytes(), Math.max(end, settings.rollBytes()),
            settings.touchBytes(), settings.cachedBytes());
        try (DocumentScanner scanner = new DocumentScanner(); QueueAppender appender = QueueAppender.rewriting(whole, file)) {
            scanner.open(new JournalFile(file));
            while (scanner.next() && scanner.documentPosition() < end) {
                appender.append(scanner.window().buffer(), scanner.offset() + EntryLayout.LEAD_BYTES,
                    scanner.length() - EntryLayout.LEAD_BYTES);
            }
            appender.fsync();
        }
    }

    /**
     * Keeps a file under another name beside the journal.
     *
     * @param file file to keep; it has both names until the old one is removed
     * @return the other name
     * @throws IOException if the directory cannot be written
     */
    static Path keep(final Path file) throws IOException {
        Path kept = file.resolveSibling(file.getFileName() + DAMAGED);
        for (int i = 1; FileLookup.exists(kept); i++) {
            kept = file.resolveSibling(file.getFileName() + DAMAGED + '-' + i);
        }
        Files.createLink(kept, file);
        return kept;
    }

    /**
     * Removes a file without any complete document.
     *
     * @param file the file
     * @param keep true = rename it instead of deleting it
     * @return new name of the file; null = it was deleted
     */
    public static Path drop(final Path file, final boolean keep) {
        try {
            final Path kept = keep ? keep(file) : null;
            DurableFiles.delete(file);
            return kept;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot remove " + file, e);
        }
    }

    /**
     * Deletes the remains of an interrupted rewrite.
     *
     * @param directory directory of the queue
     */
    public static void clear(final Path directory) {
        final Path aside = directory.resolve(ASIDE);
        if (!FileLookup.exists(aside)) {
            return;
        }
        try {
            FileTree.delete(aside);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot remove " + aside, e);
        }
    }
}
