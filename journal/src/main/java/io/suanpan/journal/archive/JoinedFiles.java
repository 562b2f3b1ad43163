package io.suanpan.journal.archive;

import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.JournalFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Files of a journal and its archives, as one journal. The journal's own archives have its files under the same names. Another member or
 * a backup has the same entries in other files, so an archive of these only adds what comes before.
 *
 * @param files oldest first. If a file is also archived, it is the journal's
 * @param own   archives that have the journal's own files
 */
public record JoinedFiles(List<JournalFile> files, List<Path> own) {
    /** Joins the files in the directory of a queue with archives, and with those that a replacement has put aside in them. */
    public static JoinedFiles of(final Path queue, final List<Path> archives) {
        final List<JournalFile> journal = JournalFile.list(queue);
        final List<Path> own = archives.stream().filter(archive -> isOwn(journal, archive)).toList();
        final SortedMap<String, JournalFile> named = new TreeMap<>();
        journal.forEach(file -> named.put(name(file), file));
        own.forEach(archive -> filesOf(archive).forEach(file -> named.putIfAbsent(name(file), file)));
        final List<JournalFile> all = new ArrayList<>(named.values());
        Stream.concat(archives.stream().filter(archive -> !own.contains(archive)), archives.stream().flatMap(ArchiveIdentity::putAside))
            .distinct().map(ArchiveEnd::of).sorted(Comparator.comparingLong(ArchiveEnd::sequence).reversed())
            .forEach(other -> prepend(all, other));
        return new JoinedFiles(List.copyOf(all), own);
    }

    private static void prepend(final List<JournalFile> all, final ArchiveEnd archive) {
        final long begin = all.isEmpty() ? archive.sequence() + 1 : all.getFirst().firstSequence();
        final List<JournalFile> other = begin > 1 && archive.sequence() >= begin - 1 ? filesOf(archive.directory()) : List.of();
        if (!other.isEmpty() && other.getFirst().firstSequence() < begin) {
            final int last = JournalFile.indexOf(other, begin - 1);
            all.addFirst(other.get(last).before(begin));
            all.addAll(0, other.subList(0, last));
        }
    }

    /** Returns false if the journal and the archive have a command in different files. Damage is left to the reader, who names it. */
    static boolean isOwn(final List<JournalFile> journal, final Path archive) {
        try {
            final List<JournalFile> archived = filesOf(archive);
            if (journal.isEmpty() || archived.isEmpty() || journal.getLast().firstSequence() < archived.getFirst().firstSequence()) {
                return true;
            }
            final long first = Math.max(journal.getFirst().firstSequence(), archived.getFirst().firstSequence());
            final int inJournal = JournalFile.indexOf(journal, first);
            final int inArchive = JournalFile.indexOf(archived, first);
            // Two journals can begin a file at the same command and in the same minute.
            return IntStream.range(0, Math.min(2, Math.min(journal.size() - inJournal, archived.size() - inArchive)))
                .allMatch(step -> mayBeSame(journal.get(inJournal + step), archived.get(inArchive + step)))
                || first > ArchiveEnd.of(archive).sequence();
        } catch (final DamagedJournalException | UncheckedIOException e) {
            return true;
        }
    }

    private static boolean mayBeSame(final JournalFile one, final JournalFile other) {
        return one.firstSequence() == JournalFile.UNKNOWN || other.firstSequence() == JournalFile.UNKNOWN
            || (one.firstSequence() == other.firstSequence() && name(one).equals(name(other)));
    }

    private static List<JournalFile> filesOf(final Path archive) {
        return ArchivedFile.list(archive).stream().map(file -> new JournalFile(file.archive())).toList();
    }

    private static String name(final JournalFile file) {
        return ArchivedFile.of(file.path()).name();
    }
}
