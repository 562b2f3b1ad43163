package io.suanpan.standalone.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.ring.LedgerProgress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Warnings about tables that are almost full. */
class TableWatchTest {
    private final List<String> warnings = new ArrayList<>();
    private final TableWatch watch = new TableWatch(true, warnings::add);

    /** One look: size and use of a table, and the number of warnings so far. */
    private void look(final LedgerTable table, final int size, final int used, final int warned) {
        watch.look(new LedgerProgress.Reading(1, 0, 0, 0, 0, rows(table, used), rows(table, size), 0, 0, 0, 0, 0, RulesVersion.NEWEST));
        assertEquals(warned, warnings.size(), () -> "at " + used + " of " + size + ": " + warnings);
    }

    private static TableRows rows(final LedgerTable table, final int rows) {
        return TableRows.of(each -> each == table ? rows : 0);
    }

    @Test
    void shouldWarnOnceAtFourFifthsAndAgainAfterThereWasRoom() {
        look(LedgerTable.ACCOUNTS, 0, 0, 0);
        look(LedgerTable.ACCOUNTS, 10_000, 7_999, 0);
        look(LedgerTable.ACCOUNTS, 10_000, 8_000, 1);
        assertEquals("8,000 of 10,000 accounts are in use. When all are, the node answers accounts_exhausted. Enlarge the table now:"
            + " suanpan grow --accounts N", warnings.get(0));
        look(LedgerTable.ACCOUNTS, 10_000, 10_000, 1);
        look(LedgerTable.ACCOUNTS, 20_000, 10_000, 1);
        look(LedgerTable.ACCOUNTS, 20_000, 16_000, 2);
        look(LedgerTable.ACCOUNTS, 20_000, 15_500, 2);
        look(LedgerTable.ACCOUNTS, 20_000, 16_000, 2);
    }

    @Test
    void shouldWarnOnceOfDailyLimitsWithoutADate() {
        look(LedgerTable.VELOCITIES, 1_000, 0, 0);
        look(LedgerTable.VELOCITIES, 1_000, 1, 1);
        look(LedgerTable.VELOCITIES, 1_000, 2, 1);
        assertTrue(warnings.get(0).contains("day-cut.at"), warnings::toString);
    }

    /** Tables that overwrite their oldest rows are full most of the time. */
    @Test
    void shouldNotWarnOfWhatIsInOrder() {
        look(LedgerTable.TRANSFERS, 1_000, 900, 0);
        look(LedgerTable.CLOSINGS, 1_000, 1_000, 0);
        look(LedgerTable.CLOSINGS, 1_000, 800, 1);
    }
}
