package io.suanpan.standalone.watch;

import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.ring.LedgerProgress;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Watches the use of the ledger's tables: logs one warning when four fifths of a table are in use, and again after the
 * use has fallen below three quarters. Single thread.
 */
final class TableWatch {
    private static final double FULL = 0.8;
    private static final double ROOM = 0.75;

    private final boolean remembersAll;
    private final Consumer<String> warnings;
    private final Set<LedgerTable> warned = EnumSet.noneOf(LedgerTable.class);
    private boolean hasWarnedOfDate;

    /**
     * Watches a ledger.
     *
     * @param remembersAll whether it has a history
     * @param warnings     receives the warnings for operators
     */
    TableWatch(final boolean remembersAll, final Consumer<String> warnings) {
        this.remembersAll = remembersAll;
        this.warnings = warnings;
    }

    /**
     * Looks at the tables.
     *
     * @param reading progress of the ledger
     */
    void look(final LedgerProgress.Reading reading) {
        if (reading.bookDate() == 0 && reading.used().of(LedgerTable.VELOCITIES) > 0 && !hasWarnedOfDate) {
            hasWarnedOfDate = true;
            warnings.accept("DAILY LIMITS NEVER START AGAIN, because " + DayCuts.NO_DATE);
        }
        for (final LedgerTable table : LedgerTable.values()) {
            final int size = reading.sizes().of(table);
            final int used = reading.used().of(table);
            if (size == 0 || used < ROOM * size) { // 0: the ledger has not started
                warned.remove(table);
            } else if (used >= FULL * size && !isInOrder(table, reading.used(), reading.sizes()) && warned.add(table)) {
                warnings.accept(String.format(Locale.ROOT, "%,d of %,d %s are in use. %s. Enlarge the table now: suanpan grow --%s N",
                    used, size, name(table), consequence(table), table.text()));
            }
        }
    }

    /** Tables that overwrite their oldest rows are full most of the time. With a history, the oldest transfers are on disk. */
    private boolean isInOrder(final LedgerTable table, final TableRows used, final TableRows sizes) {
        return switch (table) {
            case TRANSFERS -> remembersAll || used.of(table) == sizes.of(table);
            case CLOSINGS -> used.of(table) == sizes.of(table);
            default -> false;
        };
    }

    private static String name(final LedgerTable table) {
        return switch (table) {
            case TRANSFERS -> "transfers in memory";
            case GROUPS -> "pairs of ledger and code";
            case CLOSINGS -> "closing balances";
            case VELOCITIES -> "accounts with velocity limits";
            case ACCOUNTS, HOLDS -> table.text();
        };
    }

    private static String consequence(final LedgerTable table) {
        return switch (table) {
            case TRANSFERS -> "When all are, the node forgets the oldest ids: a retry after that PAYS AGAIN";
            case CLOSINGS -> "When all are, balances_at answers book_date_forgotten for the oldest dates";
            default -> "When all are, the node answers " + table.text() + "_exhausted";
        };
    }
}
