package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Calculation;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.confirm.Confirmer;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.NoteAccount;
import io.suanpan.backoffice.settle.stored.OwnCredits;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Settlement of one merchant in one run. Each step of a {@link MerchantChunk} returns a copy with one more part. A part is null until then.
 *
 * @param proceeds   null = the merchant has no payday in this run. Only {@link ProceedsReader} changes it
 * @param account   as it was last read
 * @param confirmed result of its confirmation
 * @param failure   reason why the merchant is not settled; null = there is none
 * @param statement only if the payout is booked
 */
record MerchantSettlement(Merchant merchant, Proceeds proceeds, Account account, Reserve reserve, Confirmer.Result confirmed,
    Amounts amounts,
    Failure failure, MerchantStatement statement) {

    /**
     * Rolling reserve of a merchant.
     *
     * @param account null = it has none
     * @param matured sum of all credits that are due for release, including those that were released
     */
    record Reserve(Account account, long matured) {
        static final Reserve NONE = new Reserve(null, 0);

        long balance() {
            return account == null ? 0 : Books.free(account);
        }

        long due() {
            return account == null ? 0 : matured - account.debitsPosted();
        }
    }

    /**
     * Amounts of the settlement.
     *
     * @param held    money that the account's holds reserve; 0 if another process has calculated the amounts
     * @param lacking money that is due and not available; -1 if another process has calculated the amounts
     */
    record Amounts(Calculation figures, long held, long lacking, Booking booking) {
        static final Amounts NONE = new Amounts(new Calculation(0, 0, 0, 0), 0, -1, null);
    }

    /**
     * State of a payout in the ledger. Once there is one, the amounts are final.
     *
     * @param isEnded         true if the payout's hold is captured or released
     * @param isPaidElsewhere true if it was booked for another bank account than the list has now
     */
    record Booking(boolean isEnded, boolean isPaidElsewhere) {
        static final Booking OPEN = new Booking(false, false);
    }

    /**
     * Reason why a merchant is not settled.
     *
     * @param isUnexplained true if its postings or its control total do not add up
     */
    record Failure(UnpaidReason cause, String text, boolean isUnexplained) {}

    /** Begins the settlement of a row of the list. */
    static MerchantSettlement of(final Merchant merchant) {
        return new MerchantSettlement(merchant, null, null, Reserve.NONE, Confirmer.Result.NONE, Amounts.NONE, null, null)
            .failed(UnpaidReason.BAD_ROW, merchant.fault());
    }

    MerchantSettlement with(final Proceeds value) {
        return new MerchantSettlement(merchant, value, account, reserve, confirmed, amounts, failure, statement);
    }

    MerchantSettlement with(final Account value) {
        return new MerchantSettlement(merchant, proceeds, value, reserve, confirmed, amounts, failure, statement);
    }

    MerchantSettlement with(final Reserve value) {
        return new MerchantSettlement(merchant, proceeds, account, value, confirmed, amounts, failure, statement);
    }

    MerchantSettlement with(final Confirmer.Result value) {
        return new MerchantSettlement(merchant, proceeds, account, reserve, value, amounts, failure, statement);
    }

    MerchantSettlement with(final Amounts value) {
        return new MerchantSettlement(merchant, proceeds, account, reserve, confirmed, value, failure, statement);
    }

    MerchantSettlement with(final Failure value) {
        return new MerchantSettlement(merchant, proceeds, account, reserve, confirmed, amounts, value, statement);
    }

    MerchantSettlement with(final MerchantStatement value) {
        return new MerchantSettlement(merchant, proceeds, account, reserve, confirmed, amounts, failure, value);
    }

    /** The settlement with a failure, or unchanged if the text is null. */
    MerchantSettlement failed(final UnpaidReason cause, final String text) {
        return text == null ? this : with(new Failure(cause, text, false));
    }

    /** The settlement with the amounts of a calculation, which is not booked yet. In a dry run, the account lacks its confirmation. */
    MerchantSettlement calculated(final long most, final boolean isDry) {
        final long available = Books.free(account) - account.unconfirmed() - (isDry ? confirmed.change() : 0);
        final Calculation.Sums sums = proceeds.sums(account, available, reserve.balance(), reserve.due());
        final Calculation figures = Calculation.of(sums, merchant.terms(), most);
        return with(new Amounts(figures, proceeds.held(account), Math.max(0, figures.due() - sums.available()), null));
    }

    /** The settlement after the ledger has booked its amounts unchanged. */
    MerchantSettlement booked() {
        return with(new Amounts(figures(), amounts.held, amounts.lacking, Booking.OPEN));
    }

    /** The settlement with the amounts of the ledger's records, whichever process has made them. */
    MerchantSettlement booked(final Transfer record, final Transfer release, final Transfer keep) {
        final PayoutRecord data = PayoutRecord.of(record);
        final Booking booking = new Booking(record.kind().equals("hold") && !record.isOpen(),
            data.hasPayee() && data.payee() != merchant.party().fingerprint());
        return with(new Amounts(new Calculation(data.due(), amount(release), amount(keep), record.amount()), amounts.held, amounts.lacking,
            booking));
    }

    /** Returns true if the merchant has a payday, and no step has failed. */
    boolean isActive() {
        return proceeds != null && failure == null;
    }

    boolean isBooked() {
        return amounts.booking != null;
    }

    Calculation figures() {
        return amounts.figures;
    }

    long payout() {
        return figures().payout();
    }

    /** Oldest book date whose money waits for its source, or null. The next run then tries again, even without a payday. */
    LocalDate waitsSince() {
        return confirmed.waiting().stream().filter(claim -> claim.cause().isOfSource()).map(Claim::since).min(LocalDate::compareTo)
            .orElse(null);
    }

    /** Returns true if a statement would show anything. */
    boolean hasStatement() {
        return proceeds.hasPostings() || figures().released() > 0 || payout() > 0;
    }

    /** Returns true if the statements of the run include the merchant. */
    boolean isListed() {
        return statement != null && hasStatement();
    }

    /** Returns true if there is anything to book. Without a statement, a record only says whether settlement sets the credit limit. */
    boolean needsRecord() {
        if (hasStatement()) {
            return true;
        }
        if (!merchant.terms().setsLimit()) {
            return hasSetLimit();
        }
        return !hasSetLimit() && (proceeds.hasPrevious() || needsNewLimit());
    }

    /** Credit limit that the terms ask for. */
    long creditLimit() {
        return merchant.terms().limit(reserve.balance());
    }

    /** Returns true if the terms set a credit limit, and the account has another. */
    boolean needsNewLimit() {
        return merchant.terms().setsLimit() && account.creditLimit() != creditLimit();
    }

    /** Returns true if the last settlement has set the credit limit. */
    boolean hasSetLimit() {
        return proceeds.previousRecord().setsLimit();
    }

    /** Returns true if earlier terms have left a credit limit. After release 0.3, only a limit equal to the reserve shows that. */
    boolean hasStaleLimit() {
        return !merchant.terms().setsLimit() && account.creditLimit() != 0 && (hasSetLimit()
            || (proceeds.hasPrevious() && !proceeds.previousRecord().hasPayee() && account.creditLimit() == reserve.balance()));
    }

    /** Returns true if the payout goes to another bank account than the last one. */
    boolean hasNewBankAccount() {
        final PayoutRecord last = proceeds.previousRecord();
        return payout() > 0 && last.hasPayee() && last.payee() != merchant.party().fingerprint();
    }

    private boolean movesReserve() {
        return figures().released() > 0 || figures().kept() > 0;
    }

    /**
     * Commands that book the amounts, all or none. Each debit of the merchant takes at most what is available at that moment, whatever its
     * credit limit: a refund that comes first makes the payout smaller. Only the reserve of sales that wait, and a payout that the bank has
     * made before a restore, can need unconfirmed money.
     */
    List<Command> commands(final Plan plan, final LocalDate date) {
        final long id = merchant.account();
        final Command record = payout() > 0 ? move(Command.hold(), id, plan.bankAccount(), payout())
            : Command.transfer().debitAccountId(plan.controlAccount()).creditAccountId(id).amount(0);
        recordData(plan).writeTo(record).id(Step.PAYOUT.id(date, id)).ledger(plan.ledger()).code(plan.codes().payout());
        final List<Command> debits = new ArrayList<>();
        if (figures().kept() > 0) {
            debits.add(move(Command.transfer(), id, merchant.reserveAccount(), figures().kept()).id(Step.KEEP.id(date, id))
                .ledger(plan.ledger()).code(plan.codes().reserve()));
        }
        debits.add(record);
        final List<Command> chain = new ArrayList<>();
        if (figures().released() > 0) {
            final UUID release = Step.RELEASE.id(date, id);
            chain.add(Command.transfer().id(release).debitAccountId(merchant.reserveAccount()).creditAccountId(id)
                .amount(figures().released()).ledger(plan.ledger()).code(plan.codes().reserve()));
            chain.add(OwnCredits.confirm(account, release, merchant.reserveAccount(), figures().released()));
        }
        chain.addAll(OwnCredits.lend(account, Step.PAYOUT.id(date, id), NoteAccount.account(plan.ledger()), loan(), debits));
        return chain;
    }

    /** Returns true if the answer to its {@link #commands} has the amount of the payout. */
    boolean isPlain() {
        return !movesReserve() && loan() == 0;
    }

    private long loan() {
        final long taken = figures().kept() + payout();
        final long available = Books.free(account) - account.unconfirmed() + figures().released();
        return taken == 0 ? 0 : Math.clamp(taken - available, 0, account.unconfirmed());
    }

    private PayoutRecord recordData(final Plan plan) {
        final PayoutRecord last = proceeds.previousRecord();
        final int payee = payout() == 0 && last.hasPayee() ? last.payee() : merchant.party().fingerprint();
        return new PayoutRecord(plan.controlAccount(), proceeds.cursorNs(), figures().due(), payee, merchant.terms().setsLimit());
    }

    private static long amount(final Transfer record) {
        return record.result() == Reason.OK ? record.amount() : 0;
    }

    private static Command move(final Command command, final long from, final long to, final long amount) {
        return command.debitAccountId(from).creditAccountId(to).amount(amount).flags(Flag.BALANCING_DEBIT);
    }
}
