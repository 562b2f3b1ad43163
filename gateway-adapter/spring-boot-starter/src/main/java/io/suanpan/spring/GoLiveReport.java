package io.suanpan.spring;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;

/** Result of comparing every row of the wallet tables with the ledger. Calls that are only under way are not in it. */
public final class GoLiveReport {
    private static final int MAX_LINES = 20;

    final List<Difference> differences = new ArrayList<>();
    final List<String> stuck = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    long wallets;

    GoLiveReport() {}

    /** Number of rows that were compared. */
    public long wallets() {
        return wallets;
    }

    /** Wallets whose amounts differ. */
    public List<Difference> differences() {
        return Collections.unmodifiableList(differences);
    }

    /** Committed calls that the ledger declines, each with its row and the reason. */
    public List<String> stuck() {
        return Collections.unmodifiableList(stuck);
    }

    /** The newest 100 calls of shadow mode that ledger mode would have refused, each with its time and the reason. */
    public List<String> warnings() {
        return Collections.unmodifiableList(warnings);
    }

    /** Whether nothing differs and no call is stuck. */
    public boolean isClean() {
        return differences.isEmpty() && stuck.isEmpty();
    }

    /** The counts, and a line for each of the first 20 differences, stuck calls and warnings. */
    @Override
    public String toString() {
        final StringJoiner lines = new StringJoiner("\n");
        lines.add("wallets: " + wallets + ", differences: " + differences.size() + ", stuck calls: " + stuck.size());
        differences.stream().limit(MAX_LINES).forEach(difference -> lines.add(difference.toString()));
        stuck.stream().limit(MAX_LINES).forEach(lines::add);
        warnings.stream().limit(MAX_LINES).forEach(lines::add);
        return lines.toString();
    }

    /** Amounts of one wallet on both sides, in minor units. Both include the calls that are under way or stuck. */
    public static final class Difference {
        final Funds table;
        final Funds ledger;
        final boolean hasRow;
        private final Wallet wallet;

        Difference(final Wallet wallet, final Funds table, final Funds ledger) {
            this.wallet = wallet;
            this.hasRow = table != null;
            this.table = hasRow ? table : Funds.NONE;
            this.ledger = ledger;
        }

        /** The wallet. */
        public Wallet wallet() {
            return wallet;
        }

        /** Balance in the application's table; 0 if the row was deleted. */
        public long tableBalance() {
            return table.balance;
        }

        /** Frozen amount in the application's table. */
        public long tableFrozen() {
            return table.frozen;
        }

        /** Balance in the ledger. */
        public long ledgerBalance() {
            return ledger.balance;
        }

        /** Frozen amount in the ledger. */
        public long ledgerFrozen() {
            return ledger.frozen;
        }

        @Override
        public String toString() {
            return wallet + ": the table has " + (hasRow ? table : "no row (insert it, then call cure)") + "; the ledger has " + ledger;
        }
    }
}
