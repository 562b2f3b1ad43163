package io.suanpan.snapshot.format;

import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.engine.state.StateScalars;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * First record of a snapshot: everything except the words of the tables.
 *
 * @param schemaVersion version of the command schema
 * @param facts         description of the state
 * @param pageWords     number of words in a page
 * @param compression   compression of the pages
 * @param tables        tables in the order in which pages number them
 * @param numbers       numbers beside the tables, by name
 * @param parameters    ledger parameters ({@code LedgerContext.parameters()})
 */
public record SnapshotHeader(
    int schemaVersion,
    SnapshotFacts facts,
    int pageWords,
    Compression compression,
    List<TableLength> tables,
    SortedMap<String, Long> numbers,
    SortedMap<String, String> parameters) {

    /** Pages of all tables. */
    public long pages() {
        return tables.stream().mapToLong(table -> SnapshotLayout.pages(table.words(), pageWords)).sum();
    }

    /** Copies the numbers as a ledger restores them. */
    public StateScalars scalars() {
        final StateScalars scalars = new StateScalars();
        numbers.forEach(scalars::put);
        return scalars;
    }

    /**
     * Requires that a ledger has the same parameters.
     *
     * @param given  parameters of the ledger
     * @param source name of the file, or of another source
     * @throws SnapshotException if one differs; names it
     */
    public void requireParameters(final SortedMap<String, String> given, final String source) {
        final SortedMap<String, String> stored = FormatOneParameters.comparable(parameters, given);
        final SortedSet<String> names = new TreeSet<>(stored.keySet());
        names.addAll(given.keySet());
        for (final String name : names) {
            if (!Objects.equals(stored.get(name), given.get(name))) {
                throw SnapshotException.unfit(source, "it was taken with " + name + " = " + stored.get(name)
                    + ", the ledger has " + given.get(name));
            }
        }
    }
}
