package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Calculation;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.calculation.Terms;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Arrears;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.client.Account;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Request;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Settlement of one merchant in one run: what was read, decided and booked. A {@link Portion} fills it, then the main thread reads it. */
final class Slip {
    /** Bit of a record's {@code user_data_32}: settlement sets the credit limit. The others show the bank account that was last paid. */
    private static final int SETS_LIMIT = 1;

    final Merchant merchant;

    /** Null = the merchant is not settled in this run. */
    Takings takings;
    /** Null = not read. */
    Account account;
    Account reserve;
    /** Sum of all that went into the reserve and is due by now. */
    long reserveDue;
    /** Reason why the merchant could not be settled; null = there is none. */
    String problem;
    Arrears cause;
    /** Whether the run before has not paid the merchant. */
    boolean isOverdue;
    /** Whether the ledger has the record, so that the amounts below are final. */
    boolean isBooked;
    /** Whether somebody has ended the payout's hold. */
    boolean isEnded;
    /** Whether the record was made for another bank account than the list has now. */
    boolean isPaidElsewhere;
    long due;
    long released;
    long kept;
    long payout;
    /** Part of the money carried forward that claims keep, and those claims. */
    long withheld;
    List<Claim> claims = List.of();
    /** Claims for the money of {@link HeldChannels}. */
    List<Claim> ofHeldChannels = List.of();
    /** Earlier payouts that need a person. */
    final Map<PayoutNumber, Payout> unclear = new LinkedHashMap<>(0);
    private int bankAccount;

    Slip(final Merchant merchant) {
        this.merchant = merchant;
        fail(Arrears.BAD_ROW, merchant.fault());
    }

    /** Holds the merchant back, unless the text is null. */
    void fail(final Arrears newCause, final String text) {
        if (text != null) {
            cause = newCause;
            problem = text;
        }
    }

    boolean isOpen() {
        return takings != null && problem == null;
    }

    List<Claim> allClaims(final Schedule schedule) {
        final List<Claim> listed = schedule.claims(merchant.account());
        return ofHeldChannels.isEmpty() && unclear.isEmpty() ? listed
            : Stream.concat(Stream.concat(listed.stream(), ofHeldChannels.stream()),
                unclear.values().stream().flatMap(each -> each.claims().stream()).distinct()).toList();
    }

    /** Calculates the amounts. Returns whether there is anything to book. */
    boolean decide(final List<Claim> all, final long most) {
        final Terms terms = merchant.terms();
        final Calculation amounts = Calculation.of(
            takings.sums(account, reserveBalance(), reserve == null ? 0 : reserveDue - reserve.debitsPosted()), terms, all, most);
        due = amounts.due();
        released = amounts.released();
        kept = amounts.kept();
        payout = amounts.payout();
        return hasStatement() || (terms.setsLimit()
            ? !hasSetLimit() && (takings.hasPrevious() || account.creditLimit() != terms.limit(reserveBalance())) : hasSetLimit());
    }

    /** Completes the statement, once the amounts are final. */
    void close(final Schedule schedule) {
        takings.close(due, released, kept, payout);
        final List<Claim> all = allClaims(schedule);
        if (!all.isEmpty()) {
            final LocalDate cutoff = merchant.terms().cycle().cutoff(schedule.date, schedule.plan.calendar());
            withheld = Math.max(0, Math.min(due + released - kept - payout, Calculation.withheld(all, cutoff, takings.laterDebits())));
            claims = all.stream().filter(claim -> withheld > 0 && claim.reduces(cutoff) && (claim.isOpen() || takings.laterDebits() > 0))
                .toList();
        }
    }

    /** Whether the merchant has anything to read. Otherwise a record only says who sets the credit limit. */
    boolean hasStatement() {
        return takings.hasPostings() || released > 0 || payout > 0;
    }

    /** Returns true if the statements of the run have the merchant. */
    boolean isListed() {
        return problem == null && isBooked && hasStatement();
    }

    boolean hasSetLimit() {
        return (takings.previousStamp() & SETS_LIMIT) != 0;
    }

    /** Whether earlier terms have left a credit limit. Without a stamp, only a limit equal to the reserve shows that. */
    boolean hasStaleLimit() {
        return !merchant.terms().setsLimit() && account != null && account.creditLimit() != 0
            && (hasSetLimit() || (takings.hasPrevious() && takings.previousStamp() == 0 && account.creditLimit() == reserveBalance()));
    }

    /** Whether the payout goes to another bank account than the last one. */
    boolean hasNewBankAccount() {
        return payout > 0 && takings.previousStamp() != 0 && (takings.previousStamp() & ~SETS_LIMIT) != bankAccount();
    }

    long reserveBalance() {
        return reserve == null ? 0 : Books.free(reserve);
    }

    boolean movesReserve() {
        return released > 0 || kept > 0;
    }

    /**
     * Commands for the amounts, all or none. Each takes at most what its account has at that moment, whatever its credit limit: a refund
     * that comes first makes the payout smaller.
     */
    Request<Outcome> commands(final Plan plan, final LocalDate date) {
        final long id = merchant.account();
        final Command record = (payout > 0 ? move(Command.hold(), id, plan.bankAccount(), payout)
            : Command.transfer().debitAccountId(plan.controlAccount()).creditAccountId(id).amount(0))
            .id(Step.PAYOUT.id(date, id)).ledger(plan.ledger()).code(plan.codes().payout())
            .userData128(new UUID(takings.cursorNs(), due)).userData64(plan.controlAccount()).userData32(stamp());
        if (!movesReserve()) {
            return record;
        }
        final List<Command> chain = new ArrayList<>();
        if (released > 0) {
            chain.add(move(Command.transfer(), merchant.reserveAccount(), id, released).id(Step.RELEASE.id(date, id)));
        }
        if (kept > 0) {
            chain.add(move(Command.transfer(), id, merchant.reserveAccount(), kept).id(Step.KEEP.id(date, id)));
        }
        chain.forEach(command -> command.ledger(plan.ledger()).code(plan.codes().reserve()));
        chain.add(record);
        return Chain.of(chain);
    }

    /** Takes the amounts from the ledger's records, whichever process has made them. */
    void onRecords(final Transfer record, final Transfer release, final Transfer keep) {
        isBooked = true;
        isPaidElsewhere = record.userData32() != 0 && (record.userData32() & ~SETS_LIMIT) != bankAccount();
        isEnded = record.kind().equals("hold") && !record.isOpen();
        due = record.userData128().getLeastSignificantBits();
        payout = record.amount();
        released = release.result() == Reason.OK ? release.amount() : 0;
        kept = keep.result() == Reason.OK ? keep.amount() : 0;
    }

    private int stamp() {
        final int paidTo = payout == 0 && takings.previousStamp() != 0 ? takings.previousStamp() & ~SETS_LIMIT : bankAccount();
        return paidTo | (merchant.terms().setsLimit() ? SETS_LIMIT : 0);
    }

    private int bankAccount() {
        if (bankAccount == 0) {
            bankAccount = merchant.party().fingerprint();
        }
        return bankAccount;
    }

    private static Command move(final Command command, final long from, final long to, final long amount) {
        return command.debitAccountId(from).creditAccountId(to).amount(amount).flags(Flag.BALANCING_DEBIT);
    }
}
