package io.suanpan.journal;

import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Compares the ledger parameters of an existing journal with the given ones. */
final class ParametersCheck {
    private ParametersCheck() {}

    /** Returns true if only the history differs: the journal's ledger has one. The concluded context then names it, too. */
    static boolean check(final JournalContext context) {
        final SortedMap<String, String> journaled = journaled(context);
        final SortedMap<String, String> given = FormatOneParameters.migrated(context.parameters());
        if (journaled == null || journaled.equals(given)) {
            return false;
        }
        compare(journaled, FormatOneParameters.isWithoutHistory(journaled) ? given : FormatOneParameters.withHistory(given));
        context.parameters(journaled);
        return true;
    }

    /** Parameters of the first file, as they are after a migration; null = the journal is new. */
    static SortedMap<String, String> journaled(final JournalContext context) {
        try (JournalWalk walk = new JournalWalk(
            JournalFile.list(context.directory().resolve(JournalContext.QUEUE_DIRECTORY)).stream().limit(1).toList())) {
            walk.next();
            return walk.parameters() == null ? null : FormatOneParameters.migrated(walk.parameters());
        }
    }

    static void compare(final SortedMap<String, String> journaled, final SortedMap<String, String> given) {
        final SortedSet<String> names = new TreeSet<>(journaled.keySet());
        names.addAll(given.keySet());
        for (final String name : names) {
            if (!Objects.equals(journaled.get(name), given.get(name))) {
                throw new ParametersMismatchException(name, journaled.get(name), given.get(name));
            }
        }
    }
}
