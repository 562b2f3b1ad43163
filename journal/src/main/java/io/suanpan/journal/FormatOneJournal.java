package io.suanpan.journal;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Journal of format 1. Every reader reads it as it is. A writer needs a migration, which appends to a copy. The copy keeps the
 * old files, so their archives and signatures stay valid. It is migrated when its newest file has the parameters of a later format.
 */
public final class FormatOneJournal {
    /** File in a data directory whose migration is not complete. */
    public static final String UNFINISHED = "migration-unfinished";

    private FormatOneJournal() {}

    /** Whether a data directory has a journal of format 1 that is not migrated. */
    public static boolean isIn(final Path data) {
        final List<JournalFile> files = JournalFile.list(data.resolve(JournalContext.QUEUE_DIRECTORY));
        for (int i = files.size() - 1; i >= 0; i--) {
            try (JournalWalk walk = new JournalWalk(files.subList(i, i + 1))) {
                walk.next();
                if (walk.parameters() != null) {
                    return FormatOneParameters.are(walk.parameters());
                }
            }
        }
        return false;
    }

    /**
     * Refuses a data directory of format 1, or one whose migration is not complete. Writes nothing.
     *
     * @throws DamagedJournalException with the command that the operator must run
     */
    public static void refuse(final Path data) {
        refuseUnfinished(data);
        if (isIn(data)) {
            throw DamagedJournalException.unmigrated(new JournalPlace(data, 0, 0, 0), data + " has format 1. " + advice(data.toString()));
        }
    }

    /** Refuses the target of a migration that is not complete, and the directories of members in it. */
    public static void refuseUnfinished(final Path data) {
        for (final Path target : List.of(data, data.resolve("..").normalize())) {
            if (FileLookup.exists(target.resolve(UNFINISHED))) {
                throw DamagedJournalException.unmigrated(new JournalPlace(data, 0, 0, 0),
                    "the migration to " + target + " is not complete. Run `suanpan migrate --data OLD --to " + target + "` again");
            }
        }
    }

    /** Sentence that names the command for a data directory of format 1. */
    public static String advice(final String data) {
        return "Run `suanpan migrate --data " + data + " --to NEW`, and use the directory NEW (docs/operate/migrate.md)";
    }

    /**
     * Copies the files of format 1 with which a migrated journal begins, if it has any, into a new data directory. Returns the point at
     * which the other files begin.
     */
    public static JournalPoint copyOldFiles(final JournalFiles from, final Path data) throws IOException {
        final Path queue = Files.createDirectories(data.resolve(JournalContext.QUEUE_DIRECTORY));
        for (final JournalFile file : from.list()) {
            try (JournalWalk walk = new JournalWalk(List.of(file))) {
                final boolean hasEntry = walk.next();
                if (walk.parameters() == null) {
                    throw new DamagedJournalException(walk.place(), walk.fault());
                }
                if (!FormatOneParameters.are(walk.parameters())) {
                    return hasEntry ? new JournalPoint(file.firstSequence(), file.timestampBefore(), walk.entry().chain())
                        : walk.order().point();
                }
            }
            try (InputStream stored = Files.newInputStream(file.path());
                InputStream raw = JournalFile.isArchived(file.path()) ? new ZstdInputStreamNoFinalizer(stored) : stored) {
                Files.copy(raw, queue.resolve(file.path().getFileName().toString().replace(JournalFile.ARCHIVED, "")));
            }
        }
        throw new IllegalArgumentException(from.directory() + " has only files of format 1");
    }

    /** Opens the copy that a migration has made. Call {@link ChronicleCommandLog#replay} next. The next entry begins a new file. */
    public static ChronicleCommandLog openCopy(final JournalContext context) {
        return ChronicleCommandLog.open(context.conclude().durability(Durability.PROCESS).migrating());
    }
}
