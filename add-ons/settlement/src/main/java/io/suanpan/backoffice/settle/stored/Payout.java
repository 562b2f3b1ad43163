package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Command;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One payout: its state, the evidence that it has had, and the place of its money. The ledger keeps state and evidence in numbered
 * notes, which are transfers of 0 from the control account to the bank's. So evidence counts once, and stays when its file is gone. A
 * payout without a note has the state that its money shows. One thread.
 */
public final class Payout {
    private static final int STATE_BITS = 8;
    private static final int REACH_BITS = 2;

    /** Place of the money in the books. */
    public enum Money {
        HELD, AT_BANK, WITH_MERCHANT
    }

    /** Extent of the answer that has rejected a payout. Ledgers store the positions. */
    public enum Reach {
        /** It says nothing good about the file, so it can be about a second copy. */
        ALONE,
        /** It accepts or pays the rest of the file. */
        EXCEPTION,
        WHOLE_FILE
    }

    public final PayoutNumber number;
    public final Transfer hold;
    /** Newest note; null = there is none. */
    public Transfer note;
    int nextNote;
    public Money money;
    boolean isFeeBooked;
    /** Reason why the books cannot follow the state; null = none is known. */
    String obstacle;

    /** Transfers by hand that can be its return. */
    List<UUID> byHand = List.of();
    /** True if the ledger does not know yet that the bank has refused the merchant's bank account. */
    boolean closesAccount;
    private PayoutState state = PayoutState.WRITTEN;
    private Reach reach = Reach.ALONE;
    private int evidence;
    private long fee;
    private long debitLine;
    private long creditLine;
    private boolean isChanged;

    public Payout(final PayoutNumber number, final Transfer hold) {
        this.number = number;
        this.hold = hold;
        money = hold.isOpen() ? Money.HELD : isCaptured() ? Money.AT_BANK : Money.WITH_MERCHANT;
    }

    void onNote(final Transfer newer) {
        note = newer;
        state = PayoutState.values()[newer.userData32() & ((1 << STATE_BITS) - 1)];
        reach = Reach.values()[newer.userData32() >>> STATE_BITS & ((1 << REACH_BITS) - 1)];
        evidence = newer.userData32() >>> (STATE_BITS + REACH_BITS);
        final PayoutNote lines = PayoutNote.of(newer);
        fee = lines.fee();
        debitLine = lines.debitLine();
        creditLine = lines.creditLine();
    }

    /** Returns true if the hold was ended without a note: by a plain answer, an earlier release or an operator. */
    boolean isAheadOfNotes() {
        return money != Money.HELD && (state == PayoutState.WRITTEN || state == PayoutState.ACCEPTED || state == PayoutState.REJECTED
            || (state == PayoutState.GIVEN_BACK && money == Money.AT_BANK && !has(Evidence.PAID) && !has(Evidence.RETURNED)));
    }

    /** Takes the state from the money. */
    void catchUp(final boolean wasPaid, final Reach ofRelease) {
        state = money == Money.AT_BANK ? PayoutState.PAID : wasPaid ? PayoutState.RETURNED : PayoutState.GIVEN_BACK;
        evidence |= (wasPaid ? Evidence.PAID.bit() : 0) | (isCaptured() ? 0 : Evidence.REJECTED.bit());
        reach = isCaptured() ? reach : ofRelease;
    }

    /** Takes evidence, unless it has had that kind. */
    public void apply(final Evidence news) {
        if (!has(news)) {
            final boolean mayBeOfCopy = has(Evidence.ODD_LINE) && (news == Evidence.CREDIT || news == Evidence.RETURNED);
            evidence |= news.bit();
            become(mayBeOfCopy ? PayoutState.MISMATCHED : state.after(news));
        }
    }

    public void applyRejection(final Reach its, final boolean isFileAccepted) {
        if (!has(Evidence.REJECTED)) {
            if (isFileAccepted && its != Reach.EXCEPTION) {
                apply(Evidence.ACCEPTED);
            }
            reach = its;
            apply(Evidence.REJECTED);
        }
    }

    /** Takes good news about the whole file. It does not overrule a rejection that names this payout. */
    public void applyFileStatus(final Evidence news) {
        if (!has(Evidence.REJECTED) || reach == Reach.WHOLE_FILE) {
            apply(news);
        } else if (reach == Reach.ALONE) {
            apply(Evidence.ACCEPTED);
        }
    }

    /** Takes a debit of a statement, at a {@link StatementLineId}. */
    public void applyDebit(final long amount, final long line) {
        if (amount != hold.amount() || StatementLineId.areTwo(debitLine, line)) {
            apply(Evidence.ODD_LINE);
        } else if (isNews(debitLine, line)) {
            debitLine = line;
            isChanged = true;
            apply(Evidence.DEBIT);
        }
    }

    /** A credit of less than half is more likely another payment that quotes the number than a return less a fee. */
    public void applyCredit(final long amount, final long line) {
        if (amount > hold.amount() || amount < hold.amount() - amount || StatementLineId.areTwo(creditLine, line)) {
            apply(Evidence.ODD_LINE);
        } else if (has(Evidence.CREDIT) && fee != hold.amount() - amount) {
            apply(Evidence.ODD_LINE);
        } else if (isNews(creditLine, line)) {
            creditLine = line;
            isChanged = true;
            fee = hold.amount() - amount;
            apply(Evidence.CREDIT);
        }
    }

    /** Takes the news that the merchant's bank account is closed or wrong. It counts once, so an operator's confirmation stands. */
    public void applyBadAccount() {
        if (!has(Evidence.BAD_ACCOUNT)) {
            evidence |= Evidence.BAD_ACCOUNT.bit();
            closesAccount = true;
            isChanged = true;
        }
    }

    /** A return overrules transfers by hand only if the payout already waits because of them. */
    public void decide(final Decision decision) {
        if (decision == Decision.RETURNED && isReturnedByHand()) {
            apply(Evidence.OTHER_MONEY);
        } else if (state != decision.state && !(state == PayoutState.DEBITED && decision == Decision.PAID)) {
            evidence |= decision.evidence.bit();
            become(decision.state);
        }
    }

    public void become(final PayoutState next) {
        state = next;
        isChanged = true;
    }

    /** Control account of the plan that has made it. */
    public long controlAccount() {
        return PayoutRecord.of(hold).controlAccount();
    }

    public PayoutState state() {
        return state;
    }

    public Reach reach() {
        return reach;
    }

    public boolean has(final Evidence kind) {
        return (evidence & kind.bit()) != 0;
    }

    public boolean isChanged() {
        return isChanged;
    }

    public boolean isCaptured() {
        return hold.status().equals("captured");
    }

    /** Amount that the bank has kept of a return. */
    public long fee() {
        return state == PayoutState.RETURNED ? fee : 0;
    }

    /** Day of the statement with its debit; null = there is none. */
    public LocalDate debitDay() {
        return StatementLineId.day(debitLine);
    }

    /** Returns true if the bank has said both yes and no. */
    public boolean isContradicted() {
        return has(Evidence.REJECTED) && !has(Evidence.CREDIT) && (has(Evidence.ACCEPTED) || has(Evidence.PAID) || has(Evidence.DEBIT));
    }

    /** Returns true if the money is where the state wants it. */
    boolean isBooked() {
        return state.takesMoney() ? money == Money.AT_BANK
            : !state.freesMoney() || (money == Money.WITH_MERCHANT && (fee() == 0 || isFeeBooked));
    }

    /** Returns true if the merchant's account may have money that the bank has paid or kept. */
    public boolean holdsBackMerchant() {
        return state == PayoutState.MISMATCHED || isReturnedByHand() || (state == PayoutState.RETURNED && !isBooked())
            || (money == Money.WITH_MERCHANT && (state.needsPerson() || !isBooked()));
    }

    /** Returns true if the only news of its return has another amount. */
    public boolean isReturnInDoubt() {
        return state == PayoutState.RETURNING && has(Evidence.ODD_RETURN) && !has(Evidence.RETURNED);
    }

    /** Matter for an operator; null = there is none. */
    public String problem() {
        if (isReturnedByHand()) {
            return "counts as paid if transfer " + byHand.getFirst() + " from the bank account has booked its return, and as returned if "
                + "that is other money. Run settle --decide " + number + " --as paid or returned";
        }
        if (!isBooked()) {
            return "is " + state.text() + ", but that cannot be booked" + (obstacle == null ? "" : ": " + obstacle);
        }
        if (isReturnInDoubt()) {
            return "the bank says that another amount has come back. Ask the bank, and run settle --decide " + number
                + " --as returned or paid. A return gives back the whole payout, so book the bank's fee yourself";
        }
        return !state.needsPerson() ? null : state.meaning + " (" + Stream.of(Evidence.values()).filter(this::has)
            .map(kind -> kind.name().toLowerCase(Locale.ROOT).replace('_', ' ')).collect(Collectors.joining(", "))
            + "). Ask the bank, and run settle --decide " + number + " --as paid, rejected or returned";
    }

    /** Decisions that can end its {@link #problem}. */
    public List<Decision> choices() {
        if (isReturnInDoubt() || isReturnedByHand()) {
            return List.of(Decision.PAID, Decision.RETURNED);
        }
        return state.needsPerson() ? List.of(Decision.PAID, Decision.REJECTED, Decision.RETURNED) : List.of();
    }

    /** The next note. Only one of two processes can make it. */
    Command toNote() {
        if (nextNote == SettlementStep.ATTEMPTS) {
            throw new SettleException("payout " + number + " has used all " + SettlementStep.ATTEMPTS + " notes. Book it by hand");
        }
        return Command.transfer().id(id(SettlementStep.NOTE, nextNote)).debitAccountId(controlAccount())
            .creditAccountId(hold.creditAccountId())
            .amount(0).ledger(hold.ledger()).code(hold.code()).userData64(fee).userData128(new UUID(debitLine, creditLine))
            .userData32((evidence << REACH_BITS | reach.ordinal()) << STATE_BITS | state.ordinal());
    }

    public UUID id(final SettlementStep step, final int attempt) {
        return step.id(number.bookDate(), number.account(), attempt);
    }

    /** Returns true if it has come back, and an operator must say whether a transfer by hand has booked that. */
    boolean isReturnedByHand() {
        return state == PayoutState.RETURNED && !byHand.isEmpty() && !has(Evidence.OTHER_MONEY);
    }

    /** The line of a daily statement takes the place of a notification's. */
    private static boolean isNews(final long known, final long line) {
        return known == 0 || (StatementLineId.day(known) == null && StatementLineId.day(line) != null);
    }
}
