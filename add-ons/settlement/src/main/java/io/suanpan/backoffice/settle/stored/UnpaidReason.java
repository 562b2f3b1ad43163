package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reason why a run has not paid a merchant. A note in the ledger stores it, with the date since which the merchant is unpaid. So each
 * end-of-day run can list the merchant, and the next settlement tries again without waiting for a payday. Ledgers store the ordinals of the
 * constants.
 */
public enum UnpaidReason {
    BAD_ROW("its row in the list of merchants is not valid"),
    BAD_ACCOUNT("an account of its row is missing, of another kind or plan, or cannot be confirmed. The file of problems says which"),
    BANK_SHORT("the bank account has too little money"),
    DECLINED("an account is frozen, closed or at its limit"),
    UNCLEAR_PAYOUT("an earlier payout waits for an operator, or for money"),
    LOST_RESERVE("its row no longer names the account that has its reserve"),
    UNLISTED("no list of merchants has this account. Add it, with paused terms if it must not be paid"),
    WAITING("money that is due waits for a bill, a decision or its source. The rest is paid"),
    NEW_BANK_ACCOUNT(
        "its bank account is new, or the node has forgotten the last one. Ask the merchant, by a way that you knew before, and confirm it"),
    CLOSED_BANK_ACCOUNT("the bank says that its bank account is closed or wrong. Enter the right one in the list, and confirm it");

    public final String meaning;

    UnpaidReason(final String meaning) {
        this.meaning = meaning;
    }

    /** Returns true if an operator must confirm the merchant's bank account. */
    public boolean isOfPayee() {
        return this == NEW_BANK_ACCOUNT || this == CLOSED_BANK_ACCOUNT;
    }

    public static UnpaidReason of(final Transfer note) {
        return values()[(int) note.userData64()];
    }

    public static LocalDate since(final Transfer note) {
        return LocalDate.ofEpochDay(note.userData32());
    }

    /** Writes the notes of a run. Of two processes, the first one's count. */
    public static void write(final Books books, final SettlementPlan plan, final Runs runs, final LocalDate date,
        final Map<Long, UnpaidReason> causes) {
        final Run previous = runs.before(date);
        final List<Transfer> earlier = previous == null ? null
            : books.records(causes.keySet().stream().map(account -> SettlementStep.ARREARS.id(previous.bookDate(), account)).toList());
        final List<Command> notes = new ArrayList<>();
        causes.forEach((account, cause) -> {
            final Transfer last = earlier == null ? null : earlier.get(notes.size());
            final LocalDate since = last != null && last.result() == Reason.OK ? since(last) : date;
            notes.add(Command.transfer().id(SettlementStep.ARREARS.id(date, account)).debitAccountId(plan.controlAccount())
                .creditAccountId(plan.bankAccount()).amount(0).ledger(plan.ledger()).code(plan.codes().payout())
                .userData64(cause.ordinal()).userData32((int) since.toEpochDay()));
        });
        books.send(notes); // a declined note still makes the next run try again
    }
}
