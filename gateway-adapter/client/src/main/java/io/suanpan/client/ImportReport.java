package io.suanpan.client;

import java.util.Locale;

/**
 * Result of a {@link WalletImport}. Amounts are in the smallest unit of the currency. After {@link WalletImport#run} without faults, each
 * wallet is counted in one of {@link #equal}, {@link #moved}, {@link #kept} and {@link #differences}.
 */
public final class ImportReport {
    long wallets;
    long total;
    long faults;
    long due;
    long dueTotal;
    long booked;
    long bookedTotal;
    long equal;
    long moved;
    long kept;
    long differences;
    boolean isCompared;

    ImportReport() {}

    /** Wallets in the source. */
    public long wallets() {
        return wallets;
    }

    /** Sum of their balances and frozen amounts. */
    public long total() {
        return total;
    }

    /** Faults that the check has found. If there is one, nothing was booked. */
    public long faults() {
        return faults;
    }

    /** Wallets that the check has found without an opening balance. */
    public long due() {
        return due;
    }

    /** Money of the wallets that were {@link #due}. */
    public long dueTotal() {
        return dueTotal;
    }

    /** Wallets that this run has booked. It lacks those whose answer was lost with a connection. */
    public long booked() {
        return booked;
    }

    /** Money of the wallets that were {@link #booked}. */
    public long bookedTotal() {
        return bookedTotal;
    }

    /** Wallets whose balances in the ledger are those of the source. */
    public long equal() {
        return equal;
    }

    /** Wallets that were opened with the balances of the source, and have moved money since. */
    public long moved() {
        return moved;
    }

    /** Wallets that differ from the source, and that {@link WalletImport#keepUsed} has left as they are. */
    public long kept() {
        return kept;
    }

    /** Wallets that differ from the source at the end, because another program has used them meanwhile. */
    public long differences() {
        return differences;
    }

    @Override
    public String toString() {
        if (faults > 0) {
            return String.format(Locale.ROOT, "%,d %s; nothing was booked", faults, faults == 1 ? "fault" : "faults");
        }
        final String source = String.format(Locale.ROOT, "%,d wallets with %,d minor units: ", wallets, total);
        return source + (isCompared
            ? String.format(Locale.ROOT, "booked %,d with %,d. Compared: %,d equal, %,d moved since, %,d kept, %,d different", booked,
                bookedTotal, equal, moved, kept, differences)
            : String.format(Locale.ROOT, "no faults, nothing was booked. An import would book %,d with %,d", due, dueTotal));
    }
}
