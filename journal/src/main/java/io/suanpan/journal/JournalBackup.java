package io.suanpan.journal;

import io.suanpan.engine.file.BackupFiles;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import io.suanpan.journal.file.OperatingSystem;
import io.suanpan.journal.file.StoreHeader;
import io.suanpan.journal.queue.QueueRewrite;
import io.suanpan.journal.queue.QueueSettings;
import io.suanpan.journal.ring.RingScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Copy of a journal that another process may be writing. The copy ends with a complete entry, and needs no commit ring.
 *
 * @param firstSequence first command in the copy
 * @param lastSequence  last command in the copy
 */
public record JournalBackup(long firstSequence, long lastSequence) {
    /**
     * Copies a journal, and reads back the files that it has copied.
     *
     * @param from data directory, which is only read
     * @param to   settings of the journal, with the data directory of the copy
     * @param backup backup that has this directory
     * @throws IOException             if the copy cannot be written, or would lack answered commands
     * @throws DamagedJournalException if the journal or its copy is damaged
     */
    public static JournalBackup copy(final Path from, final JournalContext to, final BackupFiles backup) throws IOException {
        final QueueSettings settings = to.queueSettings();
        final long ringSequence = ringOfStoppedNode(from);
        final List<JournalFile> files = new ArrayList<>(JournalFiles.of(from).list());
        if (!files.isEmpty() && isBeingCreated(files.get(files.size() - 1).path())) {
            files.remove(files.size() - 1);
        }
        if (files.isEmpty()) {
            throw new IOException("the journal in " + from + " has no commands yet");
        }
        Files.createDirectories(settings.directory());
        final JournalFile newest = files.remove(files.size() - 1);
        // A copy of the bytes would have Chronicle's index from one moment and the entries from another.
        QueueRewrite.copy(settings, settings.directory(), newest.path(), end(newest));
        final Path rewritten = settings.directory().resolve(newest.path().getFileName());
        OperatingSystem.current().release(rewritten, end(new JournalFile(rewritten)) + QueueSettings.SLACK_BYTES);
        copyClosed(files, settings.directory(), backup);
        final JournalBackup copy = read(JournalFile.list(settings.directory()), backup);
        if (copy.lastSequence < ringSequence) {
            throw new IOException("the node has crashed, and its last commands are only in the commit ring. Start it once");
        }
        return copy;
    }

    /** Last sequence in the commit ring; 0 = there is none, or the node runs and moves these entries to the journal. */
    private static long ringOfStoppedNode(final Path data) {
        try {
            DirectoryLock.requireFree(data);
        } catch (final DirectoryInUseException e) {
            return 0;
        }
        final RingScan ring = RingScan.of(JournalFiles.of(data).ring());
        return ring == null ? 0 : ring.lastSequence();
    }

    private static boolean isBeingCreated(final Path file) {
        final long written = StoreHeader.writePosition(file);
        return (written == 0 || written == Long.MAX_VALUE) && new JournalFile(file).firstSequence() == JournalFile.UNKNOWN;
    }

    /** End of the complete entries. Chronicle's write position tells damage from an entry that is being written. */
    private static long end(final JournalFile file) {
        final long written = StoreHeader.writePosition(file.path());
        try (JournalWalk walk = new JournalWalk(List.of(file))) {
            while (walk.next()) {
                // The walk checks each entry.
            }
            if (walk.place().offset() <= written) {
                throw new DamagedJournalException(walk.place(), walk.fault() == null ? "a document is missing" : walk.fault());
            }
            return walk.place().offset();
        }
    }

    private static void copyClosed(final List<JournalFile> files, final Path to, final BackupFiles backup) throws IOException {
        try {
            for (int i = files.size() - 1; i >= 0; i--) {
                final Path file = files.get(i).path();
                if (i == files.size() - 1) { // it may still get its end mark
                    backup.addAlone(file, to.resolve(file.getFileName()));
                } else {
                    backup.add(file, to.resolve(file.getFileName()));
                }
            }
        } catch (final NoSuchFileException e) {
            // The node has deleted its oldest files meanwhile. The copy begins after them, too.
        }
    }

    /** Checks each new file, and that it continues the file before it. */
    private static JournalBackup read(final List<JournalFile> files, final BackupFiles backup) {
        int first = 0;
        for (int next = 1; next < files.size(); next++) {
            if (backup.wereNeighbours(files.get(next - 1).path(), files.get(next).path())) {
                if (next - first > 1) {
                    check(files.subList(first, next));
                }
                first = next;
            }
        }
        return new JournalBackup(files.get(0).firstSequence(), check(files.subList(first, files.size())));
    }

    /** Returns the last sequence. */
    private static long check(final List<JournalFile> files) {
        try (JournalWalk walk = new JournalWalk(files)) {
            while (walk.next()) {
                // The walk checks each entry.
            }
            if (walk.fault() != null) {
                throw new DamagedJournalException(walk.place(), walk.fault());
            }
            return walk.order().nextSequence() - 1;
        }
    }
}
