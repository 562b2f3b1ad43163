package io.suanpan.journal;

import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import java.nio.file.Path;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Compares the ledger parameters of an existing journal with the given ones. */
final class ParametersCheck {
    private ParametersCheck() {}

    static void check(final JournalContext context) {
        final SortedMap<String, String> journaled = journaled(context.directory());
        if (journaled != null) {
            compare(journaled, FormatOneParameters.migrated(context.parameters()));
        }
    }

    /** Parameters of the first file, as they are after a migration; null = the journal is new. */
    static SortedMap<String, String> journaled(final Path data) {
        try (JournalWalk walk = new JournalWalk(
            JournalFile.list(data.resolve(JournalContext.QUEUE_DIRECTORY)).stream().limit(1).toList())) {
            walk.next();
            return walk.parameters() == null ? null : FormatOneParameters.migrated(walk.parameters());
        }
    }

    private static void compare(final SortedMap<String, String> journaled, final SortedMap<String, String> given) {
        final SortedSet<String> names = new TreeSet<>(journaled.keySet());
        names.addAll(given.keySet());
        for (final String name : names) {
            if (!Objects.equals(journaled.get(name), given.get(name))) {
                throw new ParametersMismatchException(name, journaled.get(name), given.get(name));
            }
        }
    }
}
