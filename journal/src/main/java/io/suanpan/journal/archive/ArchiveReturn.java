package io.suanpan.journal.archive;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.file.EndMark;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * Return of archived files to the journal of a stopped node. They are the same bytes as before, so the archive fits the journal again.
 * After an interruption the journal is whole, and has at least the commands that were to be kept.
 */
public final class ArchiveReturn {
    private final Path archive;
    private final List<ArchivedFile> files;
    private final JournalPoint begin;

    /**
     * Finds the archived files from the one with a command on, and checks them.
     *
     * @param sequence  last command that the books have in common with the archive; 0 = none
     * @param timestamp timestamp of that command
     * @throws DamagedJournalException if the archive does not continue these books, or is damaged
     */
    public ArchiveReturn(final Path archive, final long sequence, final long timestamp) {
        this.archive = archive;
        final List<JournalFile> all = ArchivedFile.list(archive).stream().filter(file -> FileLookup.exists(file.manifest()))
            .map(file -> new JournalFile(file.archive())).toList();
        final List<JournalFile> needed = all.subList(JournalFile.indexOf(all, sequence + 1), all.size());
        files = needed.stream().map(file -> ArchivedFile.of(file.path())).toList();
        if (needed.get(0).firstSequence() > sequence + 1) {
            throw fault(sequence, "it begins at sequence " + needed.get(0).firstSequence() + ", and these books end at " + sequence
                + ". Restore a newer backup, or first replay the archive with the commands between them");
        }
        if (timestampOf(needed, sequence) != timestamp) {
            throw fault(sequence, "its command " + sequence + " is not that of these books, so they went different ways before it."
                + " Restore the backup again, or name the archive of its time");
        }
        begin = JournalArchiver.begin(needed.get(0).path());
    }

    /** Reads all entries, which checks them and their chain. */
    private static long timestampOf(final List<JournalFile> files, final long sequence) {
        long timestamp = files.get(0).timestampBefore();
        try (JournalWalk walk = new JournalWalk(files)) {
            while (walk.next()) {
                final EntryView entry = walk.entry();
                if (entry.firstSequence() <= sequence && sequence <= entry.lastSequence()) {
                    final FrameWindow frames = entry.frames();
                    timestamp = CommandFrame.timestamp(frames.buffer(), frames.offset((int) (sequence - entry.firstSequence())));
                }
            }
            if (walk.fault() != null) {
                throw new DamagedJournalException(walk.place(), walk.fault());
            }
        }
        return timestamp;
    }

    private DamagedJournalException fault(final long sequence, final String reason) {
        return new DamagedJournalException(new JournalPlace(archive, 0, 0, sequence), "the archive does not continue the books: " + reason);
    }

    /** End of the last file. */
    public JournalPoint end() {
        return new ArchiveCheck(null).manifest(files.get(files.size() - 1)).end();
    }

    /** Puts the files into the directory of a journal. Its own files stay only as far as these continue them. */
    public void replaceEnd(final Path queue) throws IOException {
        DurableFiles.createDirectories(queue);
        final List<Path> kept = continues(queue) ? earlier(queue) : List.of();
        for (final ArchivedFile file : files) {
            try (InputStream raw = new ZstdInputStreamNoFinalizer(Files.newInputStream(file.archive()))) {
                Files.copy(raw, part(queue, file), StandardCopyOption.REPLACE_EXISTING);
            }
            DurableFiles.fsync(part(queue, file));
        }
        final List<Path> own = CycleFiles.list(queue);
        for (int i = own.size() - 1; i >= kept.size(); i--) {
            if (i > kept.size() || !own.get(i).endsWith(files.get(0).name())) { // that one is replaced in one step
                DurableFiles.delete(own.get(i));
            }
        }
        if (!kept.isEmpty()) {
            EndMark.write(kept.get(kept.size() - 1)); // the newest file of a backup has none
        }
        for (final ArchivedFile file : files) {
            DurableFiles.rename(part(queue, file), queue.resolve(file.name()));
        }
    }

    /**
     * True if the earlier files of a journal end exactly where these begin, or it has none. The journals of members begin their files at
     * different commands.
     */
    public boolean continues(final Path queue) {
        final List<Path> earlier = earlier(queue);
        if (earlier.isEmpty()) {
            return true;
        }
        final Path last = earlier.get(earlier.size() - 1);
        final RollSummary own = RollCheck.of(new JournalFile(last), bytes -> {});
        return own.fault() == null && begin.equals(own.end()) && last.getFileName().toString().compareTo(files.get(0).name()) < 0
            && JoinedFiles.isOwn(earlier.stream().map(JournalFile::new).toList(), archive);
    }

    /** Files of a journal, up to the last one that begins before these. */
    private List<Path> earlier(final Path queue) {
        final List<Path> own = CycleFiles.list(queue);
        int count = own.size();
        while (count > 0 && !beginsEarlier(new JournalFile(own.get(count - 1)))) {
            count--;
        }
        return own.subList(0, count);
    }

    private boolean beginsEarlier(final JournalFile file) {
        return file.firstSequence() != JournalFile.UNKNOWN && file.firstSequence() < begin.nextSequence();
    }

    private static Path part(final Path queue, final ArchivedFile file) {
        return queue.resolve(file.name() + ArchiveWriter.PART);
    }
}
