package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.stored.Evidence;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.client.spool.Spool;
import java.io.IOException;
import java.time.LocalDate;
import java.util.regex.Pattern;

/**
 * Status that the bank reports for one payout, or for all payouts of a bank file.
 *
 * @param amount in the smallest unit; -1 = the bank names none, or else {@link #FOREIGN}
 * @param count  number of payouts in the file; -1 = the bank names none. In a statement: index of the line
 * @param line   line of the answer's file
 * @param isBadAccount whether the bank's reason says that the merchant's bank account is closed or wrong
 */
public record ReportedStatus(PayoutNumber number, Evidence status, long amount, long count, long line, boolean isBadAccount) {
    /** Amount in another currency than the plan's. It is right for a payout of another plan. */
    static final long FOREIGN = -2;

    /** Reason codes of ISO 20022 and of NACHA, and usual words, for an account that is closed, blocked, unknown or somebody else's. */
    private static final Pattern BAD_ACCOUNT = Pattern.compile(
        "\\b(AC0[13467]|AC14|AG01|BE0[16]|MD07|RC0[147]|CNOR|R0[234]|R1[56]|R20)\\b"
            + "|account.{0,12}(closed|blocked|frozen|invalid|incorrect|unknown|not (found|exist))"
            + "|\\b(closed|blocked|frozen|invalid|incorrect|wrong|unknown|no)\\b.{1,10}(account|iban)|name.{0,10}(mismatch|not match)"
            + "|konto.{0,12}(erloschen|aufgel|gesperrt)|iban fehlerhaft|销户|(账[号户]|帐[号户]|卡号|户名).{0,6}(不存在|有误|错误|不符|冻结|注销|异常)",
        Pattern.CASE_INSENSITIVE);

    /** Returns true if a bank's reason for a failure says that the merchant's bank account is closed or wrong. */
    static boolean blamesAccount(final String reason) {
        return BAD_ACCOUNT.matcher(reason).find();
    }

    public static ReportedStatus read(final Spool in) throws IOException {
        return new ReportedStatus(new PayoutNumber(LocalDate.ofEpochDay(in.number()), in.number(), in.number() != 0),
            Evidence.values()[(int) in.number()], in.number(), in.number(), in.number(), in.number() != 0);
    }

    void write(final Spool out) throws IOException {
        out.add(number.bookDate().toEpochDay()).add(number.account()).add(number.isFile() ? 1 : 0).add(status.ordinal()).add(amount)
            .add(count)
            .add(line).add(isBadAccount ? 1 : 0);
    }

    /** The same line, as other evidence about another payout. */
    ReportedStatus as(final PayoutNumber other, final Evidence kind) {
        return new ReportedStatus(other, kind, amount, count, line, isBadAccount);
    }
}
