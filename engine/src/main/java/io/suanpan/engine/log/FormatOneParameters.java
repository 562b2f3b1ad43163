package io.suanpan.engine.log;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Ledger parameters as format 1 stored them in journals and snapshots. They have the size of a table that no longer exists, and do
 * not say whether there is a history. A migrated ledger has one.
 */
public final class FormatOneParameters {
    private static final String BALANCE_ROWS = "history";
    private static final String REMEMBERS_ALL = "remembers_all";

    private FormatOneParameters() {}

    /** Whether parameters are of format 1. */
    public static boolean are(final Map<String, String> parameters) {
        return parameters.containsKey(BALANCE_ROWS) && !parameters.containsKey(REMEMBERS_ALL);
    }

    /** Parameters that a ledger has after its migration; those of later formats stay as they are. */
    public static SortedMap<String, String> migrated(final Map<String, String> parameters) {
        final SortedMap<String, String> migrated = new TreeMap<>(parameters);
        if (are(parameters)) {
            migrated.remove(BALANCE_ROWS);
            migrated.put(REMEMBERS_ALL, "true");
        }
        return migrated;
    }

    /** Stored parameters for a comparison with those of a ledger. Those of format 1 fit a ledger with or without a history. */
    public static SortedMap<String, String> comparable(final Map<String, String> stored, final Map<String, String> ofLedger) {
        final SortedMap<String, String> comparable = migrated(stored);
        if (are(stored) && isWithoutHistory(ofLedger)) {
            comparable.put(REMEMBERS_ALL, "false");
        }
        return comparable;
    }

    /** Whether parameters are those of a ledger that has no history, and so can continue a journal of format 1 as it is. */
    public static boolean isWithoutHistory(final Map<String, String> parameters) {
        return "false".equals(parameters.get(REMEMBERS_ALL));
    }

    /** Whether parameters name a history. */
    public static boolean isWithHistory(final Map<String, String> parameters) {
        return "true".equals(parameters.get(REMEMBERS_ALL));
    }

    /** Parameters of format 1 for a ledger whose files name none. */
    public static SortedMap<String, String> of(final Map<String, String> migrated) {
        final SortedMap<String, String> parameters = new TreeMap<>(migrated);
        parameters.remove(REMEMBERS_ALL);
        parameters.put(BALANCE_ROWS, "1");
        return parameters;
    }
}
