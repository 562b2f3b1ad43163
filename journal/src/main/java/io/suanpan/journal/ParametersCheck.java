package io.suanpan.journal;

import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.journal.entry.Parameters;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Compares the ledger parameters of an existing journal with the given ones. */
final class ParametersCheck {
    private ParametersCheck() {}

    static void check(final JournalContext context) {
        final SortedMap<String, String> journaled = journaled(context);
        if (journaled != null) {
            compare(journaled, FormatOneParameters.migrated(context.parameters()));
        }
    }

    /** Also accepts a journal with a history if the given parameters have none: the engine may still add one. */
    static void checkExceptHistory(final JournalContext context) {
        final SortedMap<String, String> journaled = journaled(context);
        final SortedMap<String, String> given = FormatOneParameters.migrated(context.parameters());
        if (journaled != null) {
            compare(journaled, FormatOneParameters.isWithoutHistory(journaled) ? given : FormatOneParameters.withHistory(given));
        }
    }

    /** Parameters of the first file, as they are after a migration; null = the journal is new. */
    static SortedMap<String, String> journaled(final JournalContext context) {
        try (JournalWalk walk = new JournalWalk(
            JournalFile.list(context.directory().resolve(JournalContext.QUEUE_DIRECTORY)).stream().limit(1).toList())) {
            walk.next();
            return walk.parameters() == null ? null : FormatOneParameters.migrated(Parameters.decode(walk.parameters()));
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
