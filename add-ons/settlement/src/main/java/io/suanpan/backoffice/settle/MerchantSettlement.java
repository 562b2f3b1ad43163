package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Calculation;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.confirm.Confirmation;
import io.suanpan.backoffice.settle.confirm.Gains;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Breakdown;
import io.suanpan.backoffice.settle.stored.NoteAccount;
import io.suanpan.backoffice.settle.stored.OwnCredits;
import io.suanpan.backoffice.settle.stored.Payees;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Settlement of one merchant in one run. The worker of its {@link MerchantChunk} fills it in, and the main thread then only reads it. */
final class MerchantSettlement {
    final Merchant merchant;

    /** Null = the merchant has no payday in this run. */
    Proceeds proceeds;
    Gains gains;

    /** As they were last read. Null as reserve = it has none. */
    Account account;
    Account reserve;

    /** Sum of all credits of the reserve that are due for release, including those that were released. */
    long matured;

    /** Null = the account has nothing to confirm or to withhold. */
    Confirmation confirmation;
    Calculation figures = new Calculation(0, 0, 0, 0, 0);

    /** True if the ledger has the payout. The amounts are then final. */
    boolean isBooked;

    /** True if the payout's hold is captured or released. */
    boolean isEnded;

    /** True if its hold is open, and the present list or evidence no longer allows it. */
    boolean isInDoubt;
    /** True if it was booked for another bank account than the list has now. */
    boolean isPaidElsewhere;

    /** Reason why the merchant is not settled; null = there is none. */
    UnpaidReason cause;
    String problem;

    /** Lines of the statement, in the order of {@link Line}; null = the payout is not booked. They add up to the payout. */
    long[] lines;

    /** Part of the money carried forward that is not available, and the reasons. */
    long withheld;
    List<Claim> claims;

    /** Money that the account's holds reserve; 0 if another process has calculated the amounts. */
    private long held;

    /** Money that is due and not available; -1 if another process has calculated the amounts. */
    private long lacking = -1;

    MerchantSettlement(final Merchant merchant) {
        this.merchant = merchant;
        fail(UnpaidReason.BAD_ROW, merchant.fault());
    }

    /** Those that are {@linkplain #isActive active}, and meet a condition. */
    static List<MerchantSettlement> select(final List<MerchantSettlement> all, final Predicate<MerchantSettlement> condition) {
        return all.stream().filter(each -> each.isActive() && condition.test(each)).toList();
    }

    /** Reads something for each of some settlements with one call, and passes on the answers. */
    static <Q, A> void ask(final List<MerchantSettlement> some, final Function<MerchantSettlement, Q> question,
        final Function<List<Q>, List<A>> read, final BiConsumer<MerchantSettlement, A> onAnswer) {
        final Iterator<A> answers = read.apply(some.stream().map(question).toList()).iterator();
        some.forEach(each -> onAnswer.accept(each, answers.next()));
    }

    long id() {
        return merchant.account();
    }

    /** Holds the merchant back, unless the text is null. */
    void fail(final UnpaidReason why, final String text) {
        if (text != null) {
            cause = why;
            problem = text;
        }
    }

    /** Returns true if the merchant has a payday, and no step has failed. */
    boolean isActive() {
        return proceeds != null && cause == null;
    }

    /**
     * Calculates the amounts, as they are after its confirmation.
     *
     * @param unconfirmedSales sales of this statement and of earlier ones that stay unconfirmed
     */
    void calculate(final long unconfirmedSales, final long most) {
        final Calculation.Sums sums = proceeds.sums(account, available(), unconfirmedSales, reserveBalance(),
            reserve == null ? 0 : matured - reserve.debitsPosted());
        figures = Calculation.of(sums, merchant.terms(), most);
        held = proceeds.held(account);
        lacking = Math.max(0, figures.due() - sums.available());
    }

    /** Takes the amounts of the ledger's record, whichever process has made it. */
    void onRecord(final Transfer record, final long released, final long kept) {
        final PayoutRecord data = PayoutRecord.of(record);
        figures = new Calculation(data.due(), released, kept, figures.deferred(), record.amount());
        isBooked = true;
        isEnded = record.kind().equals("hold") && !record.isOpen();
        isPaidElsewhere = data.hasPayee() && data.payee() != merchant.party().fingerprint();
    }

    /**
     * Makes the statement of a booked payout.
     *
     * @param stored reads its figures in the ledger, or null. Only the process that has calculated the amounts has seen what was available
     */
    void makeStatement(final Supplier<Breakdown> stored, final LocalDate date) {
        lines = proceeds.statementLines(figures, held);
        final long carried = -line(Line.CARRIED_FORWARD);
        final Breakdown first = lacking < 0 && carried > 0 ? stored.get() : null;
        withheld = first != null ? first.withheld() : Math.clamp(carried, 0, lacking < 0 ? Claim.sum(waiting()) : lacking);
        final Claim rest = Claim.ofDates(id(), withheld - Claim.sum(waiting()), Claim.Cause.LATER_DEBIT, 0, date, date);
        claims = Stream.concat(waiting().stream(), Stream.of(rest)).filter(claim -> withheld > 0 && claim.amount() > 0).toList();
    }

    long line(final Line line) {
        return lines[line.ordinal()];
    }

    long payout() {
        return figures.payout();
    }

    long reserveBalance() {
        return reserve == null ? 0 : Books.free(reserve);
    }

    /** Money that is due, and stays unconfirmed. */
    List<Claim> waiting() {
        return confirmation == null ? List.of() : confirmation.waiting;
    }

    /**
     * Returns true if money that is due is left for the next run, which then tries again without a payday. That includes money whose
     * evidence has come after an interrupted run had booked the payout, and a payout that was withdrawn.
     */
    boolean waits() {
        if (isEnded && payout() > 0) {
            return true;
        }
        return confirmation != null && (!waiting().isEmpty() || confirmation.leavesSums || (lacking < 0 && confirmation.change < 0)
            || (lacking != 0 && confirmation.awaitsGivenBack));
    }

    /** Returns true if the statements of the run include the merchant. */
    boolean isListed() {
        return lines != null && hasStatement();
    }

    /** Returns true if it needs a record. Without a statement, that only says whether settlement sets the credit limit. */
    boolean needsRecord() {
        if (hasStatement()) {
            return true;
        }
        if (!merchant.terms().setsLimit()) {
            return hasSetLimit();
        }
        return !hasSetLimit() && (proceeds.previous != null || needsNewLimit());
    }

    /** Returns true if it has any {@link #commands}. */
    boolean isBookable() {
        return !isBooked && (needsRecord() || (confirmation != null && !confirmation.commands.isEmpty()));
    }

    /** Credit limit that the terms ask for. */
    long creditLimit() {
        return merchant.terms().limit(reserveBalance());
    }

    /** Returns true if the terms set a credit limit, and the account has another. */
    boolean needsNewLimit() {
        return merchant.terms().setsLimit() && account.creditLimit() != creditLimit();
    }

    /** Returns true if earlier terms have left a credit limit. After release 0.3, only a limit equal to the reserve shows that. */
    boolean hasStaleLimit() {
        return !merchant.terms().setsLimit() && account.creditLimit() != 0 && (hasSetLimit()
            || (proceeds.previous != null && !proceeds.previousRecord.hasPayee() && account.creditLimit() == reserveBalance()));
    }

    /** Holds the merchant back if its bank account is closed, or is new and not confirmed. */
    void checkPayee(final Payees.Status status, final boolean isNew, final SettlementPlan plan) {
        if (status == Payees.Status.CLOSED || (status == Payees.Status.UNKNOWN && isNew)) {
            final UnpaidReason why = status == Payees.Status.CLOSED ? UnpaidReason.CLOSED_BANK_ACCOUNT : UnpaidReason.NEW_BANK_ACCOUNT;
            fail(why, plan.money(payout()) + " wait, because " + why.meaning);
        }
    }

    /** Money that the account has available after its confirmation. */
    long available() {
        return Books.free(account) - unconfirmed();
    }

    /** Returns true if the payout goes to another bank account than the last one, or if nobody knows that. */
    boolean hasNewBankAccount() {
        return payout() > 0 && proceeds.lastPayee != 0 && proceeds.lastPayee != merchant.party().fingerprint();
    }

    /**
     * Commands that confirm the money and book the amounts, all or none. So the reserve's part is never available, and a merchant that is
     * held back has nothing confirmed. Each debit takes at most what is available at that moment: a refund that comes first makes the
     * payout smaller. Only the amounts of a run that a restore has lost can need unconfirmed money.
     */
    List<Command> commands(final SettlementPlan plan, final LocalDate date) {
        final List<Command> chain = new ArrayList<>(confirmation == null ? List.of() : confirmation.commands);
        if (!needsRecord()) {
            return chain;
        }
        if (figures.released() > 0) {
            final UUID release = SettlementStep.RELEASE.id(date, id());
            chain.add(Command.transfer().id(release).debitAccountId(merchant.reserveAccount()).creditAccountId(id())
                .amount(figures.released()).ledger(plan.ledger()).code(plan.codes().reserve()));
            chain.add(OwnCredits.confirm(account, release, merchant.reserveAccount(), figures.released()));
        }
        final List<Command> debits = new ArrayList<>();
        if (figures.kept() > 0 || figures.deferred() != 0) {
            debits.add(PayoutRecord.withDeferred(debit(Command.transfer(), merchant.reserveAccount(), figures.kept()), figures.deferred())
                .id(SettlementStep.KEEP.id(date, id())).ledger(plan.ledger()).code(plan.codes().reserve()));
        }
        debits.add(record(plan).id(SettlementStep.PAYOUT.id(date, id())).ledger(plan.ledger()).code(plan.codes().payout()));
        final long taken = figures.kept() + payout();
        final long loan = Math.clamp(taken - (available() + figures.released()), 0, unconfirmed());
        chain.addAll(
            OwnCredits.lend(account, SettlementStep.PAYOUT.id(date, id()), NoteAccount.account(plan.ledger()), taken == 0 ? 0 : loan,
                debits));
        return chain;
    }

    private boolean hasStatement() {
        return proceeds.hasPostings || figures.released() > 0 || figures.kept() > 0 || payout() > 0;
    }

    /** Returns true if the last settlement has set the credit limit. */
    private boolean hasSetLimit() {
        return proceeds.previousRecord.setsLimit();
    }

    private long unconfirmed() {
        return Math.max(0, account.unconfirmed() + (confirmation == null ? 0 : confirmation.change));
    }

    /** A record of 0 passes on the last bank account, so that it cannot hide a change. */
    private Command record(final SettlementPlan plan) {
        final int payee = payout() == 0 && proceeds.lastPayee != 0 ? proceeds.lastPayee : merchant.party().fingerprint();
        return new PayoutRecord(plan.controlAccount(), proceeds.cursorNs, figures.due(), payee, merchant.terms().setsLimit())
            .writeTo(payout() > 0 ? debit(Command.hold(), plan.bankAccount(), payout())
                : Command.transfer().debitAccountId(plan.controlAccount()).creditAccountId(id()).amount(0));
    }

    private Command debit(final Command command, final long to, final long amount) {
        command.debitAccountId(id()).creditAccountId(to).amount(amount);
        return amount == 0 ? command : command.flags(Flag.BALANCING_DEBIT);
    }
}
