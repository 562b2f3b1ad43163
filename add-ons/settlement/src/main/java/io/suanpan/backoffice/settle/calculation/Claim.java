package io.suanpan.backoffice.settle.calculation;

import java.time.LocalDate;
import java.util.Locale;
import java.util.UUID;

/**
 * Amount that a merchant loses if a channel is right about one difference.
 *
 * @param since   first book date whose takings it reduces
 * @param borne   book date on which the merchant's account has borne it; null = it has not
 * @param posting id of the sale, or of another posting of the difference
 */
public record Claim(long account, long amount, Cause cause, LocalDate since, LocalDate borne, UUID posting) {
    /** Kind of the difference. Ledgers store the positions. */
    public enum Cause {
        /** The next bill can still have the sale. */
        SALE_NOT_YET_CONFIRMED,
        /** The bills lack the sale, have failed it, or have less. */
        SALE_NOT_CONFIRMED,
        REFUND,
        CHARGEBACK;

        public boolean isSale() {
            return this == SALE_NOT_YET_CONFIRMED || this == SALE_NOT_CONFIRMED;
        }

        /** The name in files and JSON. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public boolean isOpen() {
        return borne == null;
    }

    /** Returns true if the takings up to a book date have money that the claim takes. */
    public boolean reduces(final LocalDate cutoff) {
        return !since.isAfter(cutoff) && (isOpen() || borne.isAfter(cutoff));
    }
}
