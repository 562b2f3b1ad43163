package io.suanpan.backoffice.export;

import io.suanpan.engine.sums.AmountSum;
import java.io.IOException;

/** Totals of the exported lines of one ledger. */
final class LedgerTotal {
    private final AmountSum debitAmounts = new AmountSum();
    private final AmountSum creditAmounts = new AmountSum();
    private final AmountSum debitsPending = new AmountSum();
    private final AmountSum debitsPosted = new AmountSum();
    private final AmountSum creditsPending = new AmountSum();
    private final AmountSum creditsPosted = new AmountSum();
    private long lines;

    /** Adds one line: its amount, and the changes of the pending and posted balance of its side. */
    void add(final boolean debit, final long amount, final long pending, final long posted) {
        lines++;
        (debit ? debitAmounts : creditAmounts).add(amount);
        (debit ? debitsPending : creditsPending).add(pending);
        (debit ? debitsPosted : creditsPosted).add(posted);
    }

    void write(final int ledger, final LineWriter out) throws IOException {
        out.startTrailer("total");
        out.plain("ledger", Integer.toUnsignedLong(ledger));
        out.plain("lines", lines);
        out.sum("debit_amounts", debitAmounts.value());
        out.sum("credit_amounts", creditAmounts.value());
        out.sum("debits_pending", debitsPending.value());
        out.sum("debits_posted", debitsPosted.value());
        out.sum("credits_pending", creditsPending.value());
        out.sum("credits_posted", creditsPosted.value());
        out.endLine();
    }
}
