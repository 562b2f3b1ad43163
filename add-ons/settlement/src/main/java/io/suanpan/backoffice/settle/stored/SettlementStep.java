package io.suanpan.backoffice.settle.stored;

import java.time.LocalDate;
import java.util.UUID;

/**
 * Kind of command that a settlement sends, and the formula of its ids. An id is a UUID of version 8 that spells out the step, a book date,
 * an account and an attempt. So it depends on no plan and no run, two of them never collide, and a statement shows which rows are ours.
 *
 * <pre>{@code
 * hi = 0x5E771E (24 bits) | epoch day (24) | 8 (4) | step (4) | attempt (7) | bit 62 of the account
 * lo = binary 10 | bits 0 to 61 of the account
 * }</pre>
 *
 * <p>Ledgers store these ids: neither the formula nor the order of the constants may change.
 */
public enum SettlementStep {
    /** Hold for the bank, or a transfer of 0 if nothing is paid. It is the record that the merchant was settled for the date. */
    PAYOUT,
    /** Transfer to the merchant's reserve. */
    KEEP,
    /** Transfer from the merchant's reserve. */
    RELEASE,
    /** Capture of a payout. */
    CAPTURE,
    /** Release of a payout. */
    GIVE_BACK,
    /** Transfer for a payout that was given back, and that the bank has paid after all. */
    LATE,
    /** Refund of a payout that came back from the merchant's bank. */
    RETURN,
    /** Mark: a run begins. The id has the date of the run before, so only one run can follow that one. */
    BEGIN,
    /** Mark: a run changes its plan, withdraws payouts, or ends. The attempts count them, so only one process can make the next. */
    TURN,
    /** Mark: the bank has answered all payouts of a run. */
    PAID_OUT,
    /** Mark: the bank file of a run has appeared, so no copy of it may. */
    DELIVERED,
    /** Mark: an operator has said after a restore which bank files the bank has. The id has the day of the restore. */
    RESTORED,
    /** Note with the state of a {@link Payout}. The attempts count the notes. */
    NOTE,
    /** Transfer of the fee that the bank has kept of a return. */
    RETURN_FEE,
    /** Note of {@link UnpaidReason}. */
    ARREARS,
    /** Mark: a {@link RunAttribute}, whose kind stands in place of the attempt. A random number stands in place of the account. */
    ATTRIBUTE;

    public static final int ATTEMPTS = 128;

    private static final long PREFIX = 0x5E771EL;
    private static final long VERSION = 8;
    private static final long LOW_62 = -1L >>> 2;
    private static final SettlementStep[] ALL = values();

    /** Beginning of all these ids, as UUIDs in text. */
    static String idPrefix() {
        return Long.toHexString(PREFIX);
    }

    public UUID id(final LocalDate date, final long account) {
        return id(date, account, 0);
    }

    public UUID id(final LocalDate date, final long account, final int attempt) {
        return new UUID(
            PREFIX << 40 | date.toEpochDay() << 16 | VERSION << 12 | (long) ordinal() << 8 | (long) attempt << 1 | account >>> 62,
            Long.MIN_VALUE | (account & LOW_62));
    }

    /** Step of an id; null = the id is none of this account's. */
    public static SettlementStep of(final UUID id, final long account) {
        final long hi = id.getMostSignificantBits();
        final int step = (int) (hi >>> 8 & 15);
        return hi >>> 40 == PREFIX && id.equals(ALL[step].id(date(id), account, attempt(id))) ? ALL[step] : null;
    }

    /** Step of an id of any account; null = no settlement has made it. */
    static SettlementStep of(final UUID id) {
        return of(id, account(id));
    }

    public static long account(final UUID id) {
        return (id.getMostSignificantBits() & 1) << 62 | (id.getLeastSignificantBits() & LOW_62);
    }

    public static LocalDate date(final UUID id) {
        return LocalDate.ofEpochDay(id.getMostSignificantBits() >>> 16 & 0xFF_FFFF);
    }

    static int attempt(final UUID id) {
        return (int) (id.getMostSignificantBits() >>> 1) & (ATTEMPTS - 1);
    }
}
