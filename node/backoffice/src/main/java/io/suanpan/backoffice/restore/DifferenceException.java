package io.suanpan.backoffice.restore;

import java.time.Instant;

/** Thrown when a lost command cannot have its first outcome. The books that it was applied to must be discarded. */
public final class DifferenceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DifferenceException(final Saved saved, final String difference) {
        this(saved, difference, "");
    }

    DifferenceException(final Saved saved, final String difference, final String suspects) {
        super(saved.place() + ": " + difference + ". Nothing was restored." + suspects + " " + cure(saved, difference)
            + " To restore only what came earlier, add --before " + Instant.EPOCH.plusNanos(saved.timestamp()));
    }

    private static String cure(final Saved saved, final String difference) {
        if (difference.contains("_exhausted")) {
            return "A table is full: increase its size in the section ledger of --config.";
        }
        return "The files lack something before it, such as a payment, a fee rule, a day-cut or a payout: add that"
            + (saved.source() == Saved.Source.EVENT && !saved.isDeclined() ? "." : ", or see --incomplete in docs/operate/restore.md.");
    }
}
