package io.suanpan.engine.ledger;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.FormatOneTables;
import io.suanpan.engine.state.StateException;
import io.suanpan.engine.state.StateScalars;
import io.suanpan.engine.state.StateTable;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Restores a new ledger from a snapshot of format 1. The ledger follows the rules of format 1 afterwards, and must have the
 * snapshot's digest.
 */
public final class FormatOneRestore {
    /** Tables that follow from the others. */
    private static final Set<String> DERIVED = Set.of("ids", "postings", "history");

    private final Ledger ledger;
    private final FormatOneTables converted;
    private final Map<String, StateTable> tables = new HashMap<>();
    private final StateScalars scalars = new StateScalars();

    /**
     * Begins the restore.
     *
     * @param ledger a new ledger with the snapshot's parameters
     * @param stored numbers of the snapshot
     */
    public FormatOneRestore(final Ledger ledger, final Map<String, Long> stored) {
        this.ledger = ledger;
        ledger.rules(RulesVersion.V1);
        ledger.tables().list().forEach(table -> tables.put(table.name(), table));
        final StateScalars empty = new StateScalars();
        ledger.state.note(empty);
        empty.all().forEach((name, value) -> scalars.put(name, name.startsWith("postings.") ? value : stored.getOrDefault(name, value)));
        converted = new FormatOneTables(ledger.books, scalars.get("records.inserted"));
    }

    /** Writes a page. Several threads may write different pages. */
    public void write(final String table, final int from, final long[] words, final int count) {
        if (table.equals("records")) {
            converted.writeRecords(from, words, count);
        } else if (table.equals("accounts.details")) {
            converted.writeDetails(from, words, count);
        } else if (!DERIVED.contains(table)) {
            tables.get(table).write(from, words, 0, count);
        }
    }

    /**
     * Lets the ledger continue from the pages, like {@link Ledger#restore}.
     *
     * @throws StateException if no ledger can have had this state, or its digest differs
     */
    public void finish(final long sequence, final long timestamp, final long digest) {
        ledger.books.holds.slots.restore(scalars);
        converted.relink((int) scalars.get("accounts.size"));
        ledger.restore(sequence, timestamp, digest, scalars);
        converted.index();
    }
}
