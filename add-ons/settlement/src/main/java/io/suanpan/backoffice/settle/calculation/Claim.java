package io.suanpan.backoffice.settle.calculation;

import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * Amount that an account loses if a channel is right about one break, or that waits for another reason. Only an amount above 0 is withheld.
 *
 * @param since   book date of the sale, or of the break's first row
 * @param posting id of the sale, or of another posting of the break
 * @param source  account from which the money has come, such as a channel's
 * @param item    id of the break
 * @param owed    amount of the break; 0 = it is not known
 * @param changed book date of its newest row
 */
public record Claim(long account, long amount, Cause cause, LocalDate since, UUID posting, long source, UUID item, long owed,
    LocalDate changed) {
    /** Stands for no posting and no break. */
    public static final UUID NONE = new UUID(0, 0);

    /** Reason why the money waits. Ledgers store the positions. */
    public enum Cause {
        /** The next bill can still have the sale. */
        SALE_NOT_YET_CONFIRMED,
        /** The bills lack the sale, have failed it, or have less. */
        SALE_NOT_CONFIRMED,
        REFUND,
        CHARGEBACK,
        /** The end-of-day run has the channel, and has not reconciled the date. */
        BILL_AWAITED,
        /** No end-of-day run reconciles the source on that date. */
        NOT_RECONCILED,
        /** Debits of dates that are not due have taken the money. The sales of those dates make up for it. */
        LATER_DEBIT;

        public boolean isSale() {
            return this == SALE_NOT_YET_CONFIRMED || this == SALE_NOT_CONFIRMED;
        }

        /** Returns true if all money of a source and a date waits. */
        public boolean isOfSource() {
            return this == BILL_AWAITED || this == NOT_RECONCILED;
        }

        /** The name in files and JSON. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Creates a claim on money of some dates, which no break causes. */
    public static Claim ofDates(final long account, final long amount, final Cause cause, final long source, final LocalDate first,
        final LocalDate last) {
        return new Claim(account, amount, cause, first, NONE, source, NONE, 0, last);
    }

    public Claim withAmount(final long value) {
        return new Claim(account, value, cause, since, posting, source, item, owed, changed);
    }

    /** Adds a claim on other money of the same source. */
    public Claim plus(final Claim other) {
        return ofDates(account, Math.addExact(amount, other.amount), cause, source, Collections.min(List.of(since, other.since)),
            Collections.max(List.of(changed, other.changed)));
    }

    /** Sum that some claims withhold. */
    public static long sum(final List<Claim> claims) {
        return claims.stream().mapToLong(claim -> Math.max(0, claim.amount)).reduce(0, Math::addExact);
    }
}
