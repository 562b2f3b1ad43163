package io.suanpan.backoffice.settle.stored;

import java.util.UUID;

/**
 * Attribute of a settlement run, with a number as its value. Each write is a mark of {@link SettlementStep#ATTRIBUTE}, and can be repeated.
 * Ledgers store the ordinals of the constants.
 */
public enum RunAttribute {
    /** The bank has accepted the file. */
    ACCEPTED,
    /** A payout has left its usual way, so reviews must read the run. */
    WATCHED,
    /** No payout holds back a merchant. The number counts the marks of {@link #WATCHED} before that review. */
    HARMLESS,
    /** No payout needs another review. The number is as for {@link #HARMLESS}. */
    CLOSED,
    /** The accounts that no list has were searched. The number counts them. */
    UNLISTED,
    /** On the first run: statements decide the payouts of the plan, from the epoch day in the number on. */
    STATEMENTS,
    /** For the console: the sum of the fees. {@code user_data_128} has those of the payments, and of refunds and chargebacks. */
    SUMS,
    /** For the console: the sum of the payouts that are rejected, returned or in doubt. */
    FAILED,
    /** 1 = the bank file has left the output directory; 0 = it was written again. */
    TAKEN,
    /** The bank file has the short forms of its payouts' numbers. */
    SHORT_IDS,
    /** Of no run, and only from earlier releases: a {@link Withholding}. The number names its notes. */
    WITHHELD,
    /** Only from earlier releases: the run has paid dates without their bills. */
    UNRECONCILED,
    /** Number of merchants whose control totals have failed. */
    UNEXPLAINED,
    /** Money that is due waits. The number is the first epoch day whose postings the next run needs for it. */
    WAITING,
    /** The payouts of the dates that a restore has lost agree with the bank's files. */
    COMPARED;

    private static final RunAttribute[] ALL = values();

    /** Kind that an id of {@link SettlementStep#ATTRIBUTE} names; null = a later release has added it. */
    static RunAttribute of(final UUID id) {
        return SettlementStep.attempt(id) < ALL.length ? ALL[SettlementStep.attempt(id)] : null;
    }
}
