package io.suanpan.backoffice.settle;

import java.io.IOException;
import java.time.LocalDate;
import java.util.regex.Pattern;

/**
 * Statement of the bank about one payout, or about all payouts of a file.
 *
 * @param amount in the smallest unit; -1 = the bank names none, or else {@link #FOREIGN}
 * @param count  number of payouts in the file; -1 = the bank names none
 * @param line   line of the answer's file
 */
record Verdict(PayoutNumber number, Status status, long amount, long count, long line) {
    /** Amount in another currency than the plan's. It is right for a payout of another plan. */
    static final long FOREIGN = -2;

    private static final Pattern DUPLICATE = Pattern.compile("\\b(AM05|DU0[1-5])\\b|dupl|doppel|重复", Pattern.CASE_INSENSITIVE);

    /** Fate of a payout. */
    enum Status {
        PAID,
        REJECTED,
        /** Paid, and then sent back by the merchant's bank. */
        RETURNED,
        PENDING,
        /** Rejected as a second copy. The first copy may be paid, so the money must not go back. */
        DUPLICATE;

        /** The status, given the bank's reason for it. */
        Status because(final String reason) {
            return this == REJECTED && Verdict.DUPLICATE.matcher(reason).find() ? DUPLICATE : this;
        }
    }

    static Verdict read(final Spool in) throws IOException {
        return new Verdict(new PayoutNumber(LocalDate.ofEpochDay(in.number()), in.number(), in.number() != 0),
            Status.values()[(int) in.number()], in.number(), in.number(), in.number());
    }

    void write(final Spool out) throws IOException {
        out.add(number.bookDate().toEpochDay()).add(number.account()).add(number.isFile() ? 1 : 0).add(status.ordinal()).add(amount)
            .add(count)
            .add(line);
    }
}
