package io.suanpan.snapshot;

import io.suanpan.engine.ledger.FormatOneRestore;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.books.UnbalancedException;
import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.engine.state.StateException;
import io.suanpan.engine.state.StateTable;
import io.suanpan.snapshot.format.PageDecoder;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.snapshot.format.SnapshotFacts;
import io.suanpan.snapshot.format.SnapshotHeader;
import io.suanpan.snapshot.format.TableLength;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Loads the pages of one snapshot into a new ledger, from any source. Pages may come in any order and on several
 * threads. The ledger does not trust them: it calculates its digest again from all of them.
 */
public final class LedgerRestore {
    private final SnapshotHeader header;
    private final Ledger ledger;
    private final String source;
    private final List<StateTable> tables = new ArrayList<>();
    /** Null = the snapshot has today's tables. */
    private final FormatOneRestore formatOne;

    /**
     * Checks that the snapshot fits the ledger.
     *
     * @param header     header of the snapshot
     * @param ledger     a new ledger; do not use it after a failure
     * @param parameters parameters of the ledger
     * @param source     name of the file, or of another source
     * @throws SnapshotException if the snapshot does not fit this ledger
     * @throws StateException    if the heap is too small for the tables, which have grown since the ledger was created
     */
    public LedgerRestore(
        final SnapshotHeader header, final Ledger ledger, final SortedMap<String, String> parameters, final String source) {
        this.header = header;
        this.ledger = ledger;
        this.source = source;
        header.requireParameters(parameters, source);
        formatOne = FormatOneParameters.are(header.parameters()) ? new FormatOneRestore(ledger, header.numbers()) : null;
        if (formatOne == null) {
            ledger.size(header.scalars());
            matchTables(ledger.tables().list());
        }
    }

    /** Matches tables by name, because a snapshot may have them in another order than the ledger. */
    private void matchTables(final List<StateTable> ofLedger) {
        for (final TableLength length : header.tables()) {
            final StateTable table = ofLedger.stream().filter(each -> each.name().equals(length.name())).findFirst()
                .orElseThrow(() -> SnapshotException.unfit(source, "this build has no table " + length.name()));
            if (table.words() != length.words()) {
                throw SnapshotException.unfit(source, "table " + length.name() + " has " + length.words() + " words, the ledger's has "
                    + table.words());
            }
            tables.add(table);
        }
        if (tables.size() != ofLedger.size() || tables.stream().distinct().count() != tables.size()) {
            throw SnapshotException.unfit(source, "it has " + tables.size() + " tables, the ledger has " + ofLedger.size());
        }
    }

    /**
     * Loads a page.
     *
     * @param page a decoded page
     */
    public void put(final PageDecoder page) {
        if (formatOne == null) {
            tables.get(page.table()).write(page.from(), page.words(), 0, page.count());
        } else {
            formatOne.write(header.tables().get(page.table()).name(), page.from(), page.words(), page.count());
        }
    }

    /**
     * Activates the restored state in the ledger, after the last page. Checks that debits equal credits.
     *
     * @return facts about the state from the snapshot
     * @throws SnapshotException if no ledger can have had this state, or debits and credits differ
     */
    public SnapshotFacts finish() {
        final SnapshotFacts facts = finishUnbalanced();
        try {
            ledger.requireBalanced();
        } catch (final UnbalancedException e) {
            throw SnapshotException.damaged(source, e);
        }
        return facts;
    }

    /** Activates the restored state in the ledger, even if debits and credits differ. */
    SnapshotFacts finishUnbalanced() {
        final SnapshotFacts facts = header.facts();
        try {
            if (formatOne == null) {
                ledger.restore(facts.sequence(), facts.timestamp(), facts.digest(), header.scalars());
            } else {
                formatOne.finish(facts.sequence(), facts.timestamp(), facts.digest());
            }
        } catch (final StateException | IndexOutOfBoundsException e) {
            throw SnapshotException.damaged(source, e);
        }
        return facts;
    }
}
