package io.suanpan.journal;

import io.suanpan.engine.file.FileLookup;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Ledger parameters that an existing journal was written with. */
public final class JournaledParameters {
    private JournaledParameters() {}

    /** Whether a data directory has a journal, even an empty one. */
    public static boolean hasJournal(final Path data) {
        return FileLookup.isDirectory(data.resolve(JournalContext.QUEUE_DIRECTORY));
    }

    /** Whether a program has written the journal without naming its ledger's parameters. */
    public static boolean areOmitted(final Path data) {
        return hasJournal(data) && Map.of().equals(ParametersCheck.journaled(data));
    }

    /**
     * Reads the parameters.
     *
     * @param data the data directory
     * @return parameters by name; empty = there is no journal, or no file in it
     * @throws io.suanpan.journal.entry.DamagedJournalException if they are unreadable
     */
    public static SortedMap<String, String> read(final Path data) {
        return hasJournal(data) ? read(JournalFiles.of(data)) : new TreeMap<>();
    }

    /**
     * Reads the parameters of a journal with archives.
     *
     * @param files files of the journal
     * @return parameters by name; empty = there are no files
     * @throws io.suanpan.journal.entry.DamagedJournalException if they are unreadable
     */
    public static SortedMap<String, String> read(final JournalFiles files) {
        try (JournalReader reader = JournalReader.open(files, 1, 1)) {
            reader.next();
            return reader.parameters();
        }
    }
}
