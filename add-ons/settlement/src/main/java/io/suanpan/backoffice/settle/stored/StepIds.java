package io.suanpan.backoffice.settle.stored;

import java.time.LocalDate;

/** Beginnings of the ids that a settlement of a book date uses, as UUIDs in text. A query finds its records by them. */
public record StepIds(String payouts, String returns, String paidLate, String kept, String released) {
    private static final int CHARACTERS = 16;

    public static StepIds of(final LocalDate date) {
        return new StepIds(start(Step.PAYOUT, date), start(Step.RETURN, date), start(Step.LATE, date), start(Step.KEEP, date),
            start(Step.RELEASE, date));
    }

    private static String start(final Step step, final LocalDate date) {
        return step.id(date, 0).toString().substring(0, CHARACTERS);
    }
}
