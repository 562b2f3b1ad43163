package io.suanpan.journal;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.archive.ArchiveEnd;
import io.suanpan.journal.archive.ArchivedFile;
import io.suanpan.journal.archive.JoinedFiles;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.ring.RingFile;
import java.nio.file.Path;
import java.util.List;

/**
 * Files of a journal: in its data directory and, if a part was archived, in archive directories.
 *
 * @param directory the data directory; may be empty if everything is archived
 * @param archives  directories that {@link io.suanpan.journal.archive.JournalArchiver} wrote
 * @param covered   last sequence whose outcome is in a snapshot: a journal that begins after it is still whole; 0 = the
 *                  journal must begin with the first command
 */
public record JournalFiles(Path directory, List<Path> archives, long covered) {
    /** Copies the list of archives. */
    public JournalFiles {
        archives = List.copyOf(archives);
    }

    /**
     * Journal without archives.
     *
     * @param directory the data directory
     */
    public static JournalFiles of(final Path directory) {
        return new JournalFiles(directory, List.of(), 0);
    }

    /**
     * Same files, with the information that a snapshot covers their beginning.
     *
     * @param sequence last sequence whose outcome is in the snapshot
     */
    public JournalFiles coveredTo(final long sequence) {
        return new JournalFiles(directory, archives, sequence);
    }

    /** Files with documents, oldest first. If a file is also archived, the one in the data directory is returned. */
    public List<JournalFile> list() {
        for (final Path archive : archives) {
            final String foreign = ArchiveEnd.foreignTo(archive, LineageNote.read(queue()));
            if (foreign != null) {
                throw new DamagedJournalException(new JournalPlace(archive, 0, 0, 0), foreign);
            }
        }
        return JoinedFiles.of(queue(), archives).files();
    }

    /**
     * Files of the journal's own archives. A file without a manifest is ignored if the data directory has its original, because its
     * archiving was interrupted.
     *
     * @return oldest first, directory by directory
     */
    List<ArchivedFile> archived() {
        return JoinedFiles.of(queue(), archives).own().stream().flatMap(archive -> ArchivedFile.list(archive).stream())
            .filter(archived -> FileLookup.exists(archived.manifest()) || !FileLookup.exists(queue().resolve(archived.name()))).toList();
    }

    /** Number of files with documents in the data directory. */
    int inJournal() {
        return CycleFiles.list(queue()).size();
    }

    /** Reason why a journal must not begin at this sequence; null = it may. */
    String startFault(final long firstSequence) {
        return firstSequence <= covered + 1 ? null
            : "the journal begins at sequence " + firstSequence + ": earlier entries are missing";
    }

    private Path queue() {
        return directory.resolve(JournalContext.QUEUE_DIRECTORY);
    }

    Path ring() {
        return directory.resolve(RingFile.NAME);
    }
}
