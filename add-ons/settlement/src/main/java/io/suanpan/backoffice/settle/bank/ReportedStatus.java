package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.stored.Evidence;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.client.spool.Spool;
import java.io.IOException;
import java.time.LocalDate;

/**
 * Status that the bank reports for one payout, or for all payouts of a bank file.
 *
 * @param amount in the smallest unit; -1 = the bank names none, or else {@link #FOREIGN}
 * @param count  number of payouts in the file; -1 = the bank names none. In a statement: index of the line
 * @param line   line of the answer's file
 */
public record ReportedStatus(PayoutNumber number, Evidence status, long amount, long count, long line) {
    /** Amount in another currency than the plan's. It is right for a payout of another plan. */
    static final long FOREIGN = -2;

    public static ReportedStatus read(final Spool in) throws IOException {
        return new ReportedStatus(new PayoutNumber(LocalDate.ofEpochDay(in.number()), in.number(), in.number() != 0),
            Evidence.values()[(int) in.number()], in.number(), in.number(), in.number());
    }

    void write(final Spool out) throws IOException {
        out.add(number.bookDate().toEpochDay()).add(number.account()).add(number.isFile() ? 1 : 0).add(status.ordinal()).add(amount)
            .add(count)
            .add(line);
    }

    /** The same line, as other evidence about another payout. */
    ReportedStatus as(final PayoutNumber other, final Evidence kind) {
        return new ReportedStatus(other, kind, amount, count, line);
    }
}
