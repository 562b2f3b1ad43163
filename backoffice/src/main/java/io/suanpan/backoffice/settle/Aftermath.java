package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.Verdict.Status;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.util.List;
import java.util.UUID;

/**
 * Books a verdict that is no plain first answer, one command at a time. If two answers contradict each other, the merchant does not get
 * the money a second time: <i>paid</i> wins over <i>rejected</i> in either order, and only <i>returned</i> undoes it. For one verdict.
 */
final class Aftermath {
    /** {@code user_data_32} of a release for which the bank has rejected a whole file. */
    static final int OF_FILE = 1;

    private final Books books;
    private final PayoutNumber number;
    private final Status status;
    private final boolean isOfFile;
    private String problem;

    /**
     * Takes a verdict.
     *
     * @param isOfFile whether it is about the whole file of the payout
     */
    Aftermath(final Books books, final PayoutNumber number, final Status status, final boolean isOfFile) {
        this.books = books;
        this.number = number;
        this.status = status;
        this.isOfFile = isOfFile;
    }

    /** First answer to an open payout. */
    static Command answer(final PayoutNumber number, final Status status, final boolean isOfFile) {
        return status == Status.REJECTED ? Command.release(number.holdId()).userData32(isOfFile ? OF_FILE : 0)
            : Command.capture(number.holdId());
    }

    static Step step(final Status status) {
        return status == Status.REJECTED ? Step.GIVE_BACK : Step.CAPTURE;
    }

    /** Books the verdict; null = nothing was booked, see {@link #problem()}. */
    Effect book() {
        Transfer hold = hold();
        if (hold.isOpen()) {
            final Outcome outcome = books.send(answer(number, status, isOfFile).id(attempt(step(status)).id()));
            if (outcome.reason() == Reason.OK && status != Status.RETURNED) {
                return status == Status.PAID ? Effect.PAID : Effect.GIVEN_BACK;
            }
            hold = hold();
            if (hold.isOpen()) {
                return refuse("the ledger has declined the answer as " + outcome.text() + ". Mend that, and apply the file again");
            }
        }
        return hold.status().equals("captured") ? afterCapture() : afterRelease(hold);
    }

    /** Matter for a person; null = there is none. */
    String problem() {
        return problem;
    }

    private Effect afterCapture() {
        if (status == Status.PAID || attempt(Step.RETURN).record() != null) {
            return Effect.REPEATED;
        }
        if (status == Status.REJECTED) {
            return refuse("is rejected, but the bank has said before that it was paid. If the money has come back, answer it as returned");
        }
        final Transfer capture = attempt(Step.CAPTURE).record();
        return capture == null ? refuse("was captured by another command than settle. Refund that capture yourself") : takeBack(capture);
    }

    private Effect afterRelease(final Transfer hold) {
        final Books.Attempt late = attempt(Step.LATE);
        if (status == Status.RETURNED && late.record() != null && attempt(Step.RETURN).record() == null) {
            return takeBack(late.record());
        }
        if (status != Status.PAID || late.record() != null) {
            return Effect.REPEATED;
        }
        final Transfer release = attempt(Step.GIVE_BACK).record();
        if (isOfFile && release != null && release.userData32() != OF_FILE) {
            return Effect.REPEATED; // the bank has paid the file, except for this payout
        }
        return payLate(hold, late.id());
    }

    /** A look at the account first, because each decline uses up an attempt. */
    private Effect payLate(final Transfer hold, final UUID id) {
        final Account merchant = books.accounts(number.account()).get(0);
        final Outcome outcome = merchant.available().orElse(Long.MAX_VALUE) < hold.amount() ? null
            : books.send(Command.transfer().id(id).debitAccountId(number.account()).creditAccountId(hold.creditAccountId())
                .amount(hold.amount()).ledger(hold.ledger()).code(hold.code()));
        if (outcome == null || !Books.isDone(outcome)) {
            return refuse("is paid, but was given back before. Taking it from the merchant again is declined as "
                + (outcome == null ? Reason.EXCEEDS_CREDITS.text() : outcome.text())
                + ". Raise the account's credit limit, and apply the file again");
        }
        problem = "is paid, but was given back before. The amount is now taken from the merchant again";
        return Effect.PAID;
    }

    private Effect takeBack(final Transfer posting) {
        final Outcome outcome = books.send(Command.refund(posting.id()).id(attempt(Step.RETURN).id()));
        return Books.isDone(outcome) ? Effect.GIVEN_BACK
            : refuse("the ledger has declined the return as " + outcome.text() + ". Mend that, and apply the file again");
    }

    private Transfer hold() {
        return books.records(List.of(number.holdId())).get(0);
    }

    private Books.Attempt attempt(final Step step) {
        return books.attempt(step, number.bookDate(), number.account(), 0);
    }

    private Effect refuse(final String why) {
        problem = why;
        return null;
    }
}
