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
 *     ImportReport report = wallets.expectTotal(9_940).run();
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
    /** Null = nobody has stated it. */
    private Long expected;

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

    /**
     * States the sum of all balances and frozen amounts, before the check ends. Any other sum is a fault. Take it from the old system, not
     * from the rows that you add: only then does it show a source that has lost its end.
     */
    public WalletImport expectTotal(final long minorUnits) {
        requireUnchecked();
        expected = minorUnits;
        return this;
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
                if (expected != null && report.faults == 0 && expected != report.total) {
                    fault(0, "the amounts add up to " + report.total + " minor units, but the stated total is " + expected
                        + ". Check that the source is complete, and in the right unit");
                }
                started().finish();
                isChecked = true;
            }
            return report;
        } catch (final UnansweredException e) {
            throw unanswered(e);
        }
    }

    /**
     * Ends the check. If it has found no fault, books the wallets that are due, and compares all.
     *
     * @throws IllegalStateException without {@link #expectTotal}
     */
    public ImportReport run() throws IOException {
        if (expected == null) {
            throw new IllegalStateException("total: is missing, so a source that has lost its end would book wrong balances; "
                + "call expectTotal with the sum from the old system");
        }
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
     * Books one wallet at once, in the place of {@link #add} and {@link #run}. It does nothing if the wallet has a posting.
     *
     * @return whether this call has booked it; also false if the first answer was lost with a connection
     */
    public boolean bookOne(final OpeningBalance wallet) {
        try {
            return new ImportBooking(target, report, listener).bookOne(wallet);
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

    private void requireUnchecked() {
        if (isChecked) {
            throw new IllegalStateException("the check has ended; create another import");
        }
    }

    private ImportCheck started() throws IOException {
        requireUnchecked();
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
