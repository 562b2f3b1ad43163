package io.suanpan.backoffice.settle.calculation;

import java.time.LocalDate;
import java.util.Locale;
import java.util.UUID;

/**
 * Amount that a merchant loses if a channel is right about one break.
 *
 * @param since   first book date whose proceeds it reduces
 * @param charged   book date on which the merchant's account was charged; null = not yet
 * @param posting id of the sale, or of another posting of the break
 */
public record Claim(long account, long amount, Cause cause, LocalDate since, LocalDate charged, UUID posting) {
    /** Kind of the break. Ledgers store the positions. */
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
        return charged == null;
    }

    /** Returns true if the proceeds up to a book date have money that the claim takes. */
    public boolean reduces(final LocalDate cutoff) {
        return !since.isAfter(cutoff) && (isOpen() || charged.isAfter(cutoff));
    }
}
