package io.suanpan.client;

import java.io.Closeable;
import java.io.IOException;
import java.util.UUID;

/**
 * Import of opening balances. {@code docs/operate/import.md} is the guide.
 *
 * <pre>{@code
 * try (WalletImport wallets = new WalletImport(client, 156, 1, (row, text) -> System.err.println(row + ": " + text))) {
 *     wallets.add(new OpeningBalance(1, 20040001, 2004, 9_940).owner("alice"));
 *     ImportReport report = wallets.run();
 * }
 * }</pre>
 *
 * <p>It checks all wallets before it books one, and ends by comparing each with the ledger. A wallet gets one opening balance, for ever. So
 * you can interrupt an import, repeat it with other rows, or run it twice at once.
 *
 * <p>The wallets wait in a temporary file, so memory hardly grows with them. Methods that ask the node throw {@link ImportException} if
 * it does not answer, or declines a wallet. Not thread-safe, and for one run.
 */
public final class WalletImport implements Closeable {
    private final ImportTarget target;
    private final ImportListener listener;
    private final ImportReport report = new ImportReport();
    /** Both are null before the first wallet. */
    private OpeningSpool spool;
    private ImportCheck check;
    private boolean isChecked;

    /**
     * Prepares an import. The client stays open.
     *
     * @param ledger  currency of all wallets, such as 156 for CNY
     * @param against account from which the money comes. If it is missing, the import opens it with code 1001 and without a guard
     */
    public WalletImport(final SuanpanClient client, final int ledger, final long against, final ImportListener listener) {
        this.target = new ImportTarget(client, ledger, against);
        this.listener = listener;
    }

    /** Sets the user data of the account from which the money comes. */
    public WalletImport againstUserData128(final UUID value) {
        target.againstUserData = value;
        return this;
    }

    /**
     * Leaves wallets as they are that have another opening balance, or postings without one. Otherwise each of them is a fault. Call it
     * before the first wallet.
     */
    public WalletImport keepUsed(final boolean value) {
        target.keepsUsed = value;
        return this;
    }

    /** Whether the ledger can store names and owners: it follows version 3 of the rules, or a later one. */
    public boolean takesNames() throws IOException {
        try {
            return started().takesNames();
        } catch (final UnansweredException e) {
            throw unanswered(e);
        }
    }

    /** Adds a wallet. Do not change it afterwards. */
    public void add(final OpeningBalance wallet) throws IOException {
        try {
            started().add(wallet);
        } catch (final UnansweredException e) {
            throw unanswered(e);
        }
    }

    /** Reports a fault that you have found in the source, so that nothing is booked. Row 0 stands for the whole source. */
    public void fault(final long row, final String text) {
        report.faults++;
        listener.onFault(row, text);
    }

    /** Sum of the balances and frozen amounts so far. */
    public long total() {
        return report.total;
    }

    /** Ends the check, and books nothing. */
    public ImportReport check() throws IOException {
        try {
            if (!isChecked) {
                started().finish();
                isChecked = true;
            }
            return report;
        } catch (final UnansweredException e) {
            throw unanswered(e);
        }
    }

    /** Ends the check. If it has found no fault, books the wallets that are due, and compares all. */
    public ImportReport run() throws IOException {
        if (check().faults == 0 && !report.isCompared) {
            try {
                final ImportBooking booking = new ImportBooking(target, report, listener);
                booking.book(spool, check);
                booking.compare(spool);
            } catch (final UnansweredException e) {
                throw unanswered(e);
            }
        }
        return report;
    }

    /**
     * Books one wallet at once, in the place of {@link #add} and {@link #run}. It does nothing if the wallet has a posting. Under rules
     * that have no names, it leaves name and owner out.
     *
     * @return whether this call has booked it; also false if the first answer was lost with a connection
     */
    public boolean bookOne(final OpeningBalance wallet) {
        try {
            try {
                return new ImportBooking(target, report, listener).bookOne(wallet);
            } catch (final IllegalArgumentException e) { // nothing was applied
                return new ImportBooking(target, report, listener).bookOne(wallet.owner("").name(""));
            }
        } catch (final UnansweredException e) {
            throw unanswered(e);
        }
    }

    /** Deletes the temporary file. */
    @Override
    public void close() throws IOException {
        if (spool != null) {
            spool.close();
        }
    }

    private ImportCheck started() throws IOException {
        if (isChecked) {
            throw new IllegalStateException("the check has ended; create another import");
        }
        if (check == null) {
            spool = spool == null ? new OpeningSpool() : spool;
            check = new ImportCheck(target, report, listener, spool);
        }
        return check;
    }

    private static ImportException unanswered(final UnansweredException cause) {
        final String cure = cause.getMessage().contains(Reason.OUT_OF_BOUNDS.text()) ? "Use a key whose restrictions allow all accounts"
            : "Fix the cause";
        return new ImportException("the node does not take the import: " + cause.getMessage() + ". " + cure
            + ", and repeat the import: it continues, and books nothing twice", cause);
    }
}
