package io.suanpan.backoffice.settle.stored;

import java.time.LocalDate;

/** Beginnings of the ids that a settlement of a book date uses, as UUIDs in text. A query finds its records by them. */
public record StepIds(String payouts, String returns, String paidLate, String kept, String released) {
    private static final int CHARACTERS = 16;

    public static StepIds of(final LocalDate date) {
        return new StepIds(start(SettlementStep.PAYOUT, date), start(SettlementStep.RETURN, date), start(SettlementStep.LATE, date),
            start(SettlementStep.KEEP, date),
            start(SettlementStep.RELEASE, date));
    }

    private static String start(final SettlementStep step, final LocalDate date) {
        return step.id(date, 0).toString().substring(0, CHARACTERS);
    }
}
