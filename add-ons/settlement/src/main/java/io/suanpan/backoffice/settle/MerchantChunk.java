package io.suanpan.backoffice.settle;

import static io.suanpan.backoffice.settle.MerchantSettlement.ask;
import static io.suanpan.backoffice.settle.MerchantSettlement.select;

import io.suanpan.backoffice.settle.calculation.Cycle;
import io.suanpan.backoffice.settle.calculation.Terms;
import io.suanpan.backoffice.settle.confirm.Confirmer;
import io.suanpan.backoffice.settle.confirm.MerchantRows;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.Sepa;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Breakdown;
import io.suanpan.backoffice.settle.stored.Payees;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Balances;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Settles a few hundred merchants together, with one request for each step. A merchant that fails in one skips the others. One worker. */
final class MerchantChunk {
    /** Declines that concern one merchant. They use up an id of its chain, so every process sees the same, and the next run pays. */
    private static final Set<Reason> OF_MERCHANT = EnumSet.of(Reason.DEBIT_ACCOUNT_FROZEN, Reason.CREDIT_ACCOUNT_FROZEN,
        Reason.DEBIT_ACCOUNT_CLOSED, Reason.CREDIT_ACCOUNT_CLOSED, Reason.EXCEEDS_CREDITS, Reason.EXCEEDS_DEBITS,
        Reason.EXCEEDS_VELOCITY_AMOUNT, Reason.EXCEEDS_VELOCITY_COUNT, Reason.ALREADY_REVERSED);

    /** Kind of pass over the merchants. */
    enum Mode {
        /** No record of the run exists, unless another process makes it just now. */
        FIRST,
        /** Some records may exist. */
        AGAIN,
        /** Sends no command. */
        DRY,
        /** Only reads the records of a settled run. */
        REWRITE
    }

    private final Books books;
    private final Schedule schedule;
    private final SettlementPlan plan;
    private final Mode mode;
    private final boolean isBooking;
    private final Confirmer confirmer;
    private final ProceedsReader postings;
    private final ReserveReader reserves;
    private final EarlierPayouts earlier;

    /**
     * Prepares the steps.
     *
     * @param local the books for reads that need only the state at the beginning of the run
     */
    MerchantChunk(final Books books, final Books local, final Schedule schedule, final Mode mode) {
        this.books = books;
        this.schedule = schedule;
        this.plan = schedule.plan;
        this.mode = mode;
        isBooking = mode == Mode.FIRST || mode == Mode.AGAIN;
        confirmer = new Confirmer(books, schedule.rules);
        postings = new ProceedsReader(local, schedule, confirmer);
        reserves = new ReserveReader(local, schedule);
        earlier = new EarlierPayouts(books, schedule);
    }

    /**
     * Returns the settlement of each merchant, in their order.
     *
     * @param number index of these merchants in {@link MerchantRows}
     */
    List<MerchantSettlement> settle(final List<Merchant> merchants, final MerchantRows recent, final int number) throws IOException {
        final List<MerchantSettlement> all = merchants.stream().map(MerchantSettlement::new).toList();
        final List<MerchantSettlement> onTrial = mayBeOverdue(activate(all));
        onTrial.forEach(this::onPayday);
        final List<MerchantSettlement> resumed = select(all, this::isResumed);
        postings.read(all, recent, number, mode == Mode.AGAIN);
        select(onTrial, each -> each.proceeds.firstDue == null).forEach(each -> each.proceeds = null);
        reserves.read(select(all, each -> !each.isBooked));
        List<MerchantSettlement> left = select(all, _ -> mode != Mode.REWRITE);
        for (int tries = 1; !left.isEmpty(); tries++) {
            // A record of postings without a chain would count as their settlement, and a carry-over would skip them.
            prepareConfirmations(select(left, each -> confirmer.concerns(each.account) || each.proceeds.hasPostings || isResumed(each)),
                tries);
            calculate(select(left, each -> !each.isBooked));
            left = book(select(left, MerchantSettlement::isBookable), tries);
        }
        select(all, each -> each.isBooked)
            .forEach(each -> each.makeStatement(() -> Breakdown.read(books, plan.controlAccount(), number(each)), schedule.date));
        if (isBooking) {
            setLimits(all);
            new EarlierHolds(books, schedule).check(resumed);
            writeNotes(all);
        }
        return all;
    }

    /** The bank has the file of a date that a restore has lost, so no check can stop its payouts. */
    private boolean isResumed(final MerchantSettlement each) {
        return mode == Mode.AGAIN && each.isBooked && each.payout() > 0 && !schedule.isLost();
    }

    /**
     * Activates the merchants that this run has booked already, that have a payday, or that the run before has left unpaid. Returns the
     * others that can be paid.
     */
    private List<MerchantSettlement> activate(final List<MerchantSettlement> all) {
        if (mode != Mode.FIRST && schedule.untilNs != Long.MAX_VALUE) {
            readRecords(all.stream().filter(each -> each.cause == null).toList());
        }
        final List<MerchantSettlement> open = all.stream().filter(each -> mode != Mode.REWRITE && each.cause == null && !each.isBooked)
            .toList();
        open.stream().filter(each -> schedule.cutoff(each.merchant.terms()) != null).forEach(this::onPayday);
        ask(withoutPayday(open), each -> SettlementStep.ARREARS.id(schedule.dateBefore(), each.id()), books::records, (each, note) -> {
            if (note.result() != Reason.NOT_FOUND) { // of any plan, because the merchant can have moved
                onPayday(each);
            }
        });
        return withoutPayday(open);
    }

    private static List<MerchantSettlement> withoutPayday(final List<MerchantSettlement> some) {
        return some.stream().filter(each -> each.proceeds == null && each.merchant.terms().cycle().kind() != Cycle.Kind.PAUSED).toList();
    }

    /**
     * Those of some merchants that had money on their last payday, and have no record since. A missing row, a changed holiday or a skipped
     * run can cause that.
     */
    private List<MerchantSettlement> mayBeOverdue(final List<MerchantSettlement> some) {
        final Set<MerchantSettlement> left = new LinkedHashSet<>(some);
        for (final Terms terms : plan.terms()) {
            for (final LocalDate date : schedule.sincePayday(terms)) {
                ask(left.stream().filter(each -> each.merchant.terms().equals(terms)).toList(),
                    each -> SettlementStep.PAYOUT.id(date, each.id()), books::records, (each, record) -> {
                        if (record.result() == Reason.OK) {
                            left.remove(each);
                        }
                    });
            }
        }
        ask(List.copyOf(left), MerchantSettlement::id, books::accounts, (each, account) -> {
            if (account == null || Books.free(account) <= 0 || wasEmpty(each)) {
                left.remove(each);
            }
        });
        return List.copyOf(left);
    }

    private boolean wasEmpty(final MerchantSettlement each) {
        final Balances then = books.closing(each.id(), each.merchant.terms().cycle().cutoff(schedule.date, plan.calendar()));
        return then != null && then.creditsPosted() - then.debitsPosted() <= then.debitsPending();
    }

    private void onPayday(final MerchantSettlement each) {
        each.proceeds = Proceeds.upTo(schedule, each.id(), each.merchant.terms().cycle().cutoff(schedule.date, plan.calendar()));
        schedule.unclear.getOrDefault(each.id(), List.of())
            .forEach(payout -> each.fail(UnpaidReason.UNCLEAR_PAYOUT, "payout " + payout.number + ": " + payout.problem()));
    }

    /** Reads what this run has booked, in any process. It releases holds of 0: no answer of the bank would end them. */
    private void readRecords(final List<MerchantSettlement> some) {
        final List<Command> releases = new ArrayList<>();
        final Map<UUID, Long> moves = new HashMap<>();
        final List<Transfer> records = books.records(some.stream().map(each -> id(SettlementStep.PAYOUT, each)).toList());
        books.records(IntStream.range(0, some.size()).filter(i -> mayMoveReserve(some.get(i), records.get(i))).mapToObj(some::get)
            .flatMap(each -> Stream.of(id(SettlementStep.RELEASE, each), id(SettlementStep.KEEP, each))).toList()).stream()
            .filter(move -> move.result() == Reason.OK).forEach(move -> moves.put(move.id(), move.amount()));
        for (int i = 0; i < some.size(); i++) {
            final MerchantSettlement each = some.get(i);
            final Transfer record = records.get(i);
            if (record.result() == Reason.DECLINED) {
                onDeclined(each, record.reason());
            } else if (record.result() == Reason.OK && PayoutRecord.of(record).controlAccount() != plan.controlAccount()) {
                each.fail(UnpaidReason.BAD_ACCOUNT,
                    "the plan with control-account " + PayoutRecord.of(record).controlAccount() + " has settled it for this date");
            } else if (record.result() == Reason.OK) {
                each.onRecord(record, moves.getOrDefault(id(SettlementStep.RELEASE, each), 0L),
                    moves.getOrDefault(id(SettlementStep.KEEP, each), 0L));
                each.proceeds = Objects.requireNonNullElseGet(each.proceeds,
                    () -> Proceeds.of(schedule, each.id(), PayoutRecord.of(record)));
                if (isBooking && record.isOpen() && record.amount() == 0) { // refunds have taken all the money
                    releases.add(Command.release(record.id()).id(id(SettlementStep.GIVE_BACK, each)));
                }
            }
        }
        books.send(releases);
    }

    /** The list can have lost a reserve account since. */
    private static boolean mayMoveReserve(final MerchantSettlement each, final Transfer record) {
        return record.result() == Reason.OK && (each.merchant.reserveAccount() != 0 || record.amount() != PayoutRecord.of(record).due());
    }

    /** That of a merchant which is booked already is never sent. It only says what waits. */
    private void prepareConfirmations(final List<MerchantSettlement> some, final int tries) {
        ask(some, each -> each.account, accounts -> confirmer.prepare(accounts, some.stream().map(each -> each.gains).toList(), tries),
            (each, confirmation) -> {
                each.confirmation = confirmation;
                each.fail(UnpaidReason.BAD_ACCOUNT, each.isBooked ? null : confirmation.problem);
            });
    }

    /** Calculates the amounts, and checks earlier payouts and bank accounts. */
    private void calculate(final List<MerchantSettlement> some) {
        some.forEach(
            each -> each.calculate(reserves.unconfirmedSales(each), plan.bank().sepa() == null ? Long.MAX_VALUE : Sepa.MOST_CENTS));
        select(some, each -> isBooking && !each.account.has(Flag.NEEDS_CONFIRMATION)).forEach(each -> each.fail(UnpaidReason.BAD_ACCOUNT,
            "cannot get the flag needs_confirmation. Fix the number, or open an account without credits_must_not_exceed_debits"));
        select(some, MerchantSettlement::isBookable).forEach(earlier::check);
        ask(select(some, each -> each.payout() > 0), each -> each.merchant, rows -> Payees.read(books, rows),
            (each, status) -> each.checkPayee(status, each.hasNewBankAccount(), plan));
        // The next record no longer says that settlement has set the limit.
        books.require("a set_limit",
            select(some, each -> isBooking && each.hasStaleLimit()).stream().map(each -> Command.setLimit(each.id(), 0)).toList());
    }

    /** Sends the chains, and reads their records back. Returns the merchants whose money another process has confirmed meanwhile. */
    private List<MerchantSettlement> book(final List<MerchantSettlement> some, final int tries) {
        if (!isBooking) {
            some.forEach(each -> each.isBooked = each.needsRecord());
            return List.of();
        }
        final Iterator<Outcome> outcomes = books.sendChains(some.stream().map(each -> each.commands(plan, schedule.date)).toList())
            .iterator();
        readRecords(some);
        final List<MerchantSettlement> overtaken = new ArrayList<>();
        for (final MerchantSettlement each : some) {
            final Outcome outcome = outcomes.next();
            if (each.isBooked || each.cause != null || outcome.status() == Outcome.Status.SUCCEEDED) {
                continue;
            }
            final boolean isOvertaken = outcome.reason() == Reason.EXCEEDS_UNCONFIRMED || outcome.text().startsWith("exists");
            if (isOvertaken && tries < Confirmer.TRIES) {
                overtaken.add(each);
            } else if (isOvertaken || OF_MERCHANT.contains(outcome.reason())) {
                onDeclined(each, outcome.reason());
            } else {
                throw Books.declined("the payout of account " + each.id(), outcome);
            }
        }
        ask(overtaken, MerchantSettlement::id, books::accounts, (each, account) -> {
            each.account = account;
            each.gains = each.gains.again();
            each.confirmation = null;
        });
        return List.copyOf(overtaken);
    }

    private static void onDeclined(final MerchantSettlement each, final Reason reason) {
        final boolean isShort = reason == Reason.EXCEEDS_DEBITS;
        each.fail(isShort ? UnpaidReason.BANK_SHORT : UnpaidReason.DECLINED,
            "declined as " + reason.text() + (isShort ? ": " + UnpaidReason.BANK_SHORT.meaning : ""));
    }

    private void setLimits(final List<MerchantSettlement> all) {
        reserves.readAccounts(select(all, each -> each.isBooked && each.merchant.terms().setsLimit()));
        books.require("a set_limit",
            select(all, MerchantSettlement::needsNewLimit).stream().map(each -> Command.setLimit(each.id(), each.creditLimit())).toList());
    }

    /** Notes who is unpaid, and what explains each payout. If two processes write these notes, those of the first count. */
    private void writeNotes(final List<MerchantSettlement> all) {
        final Map<Long, UnpaidReason> causes = new LinkedHashMap<>();
        all.stream().filter(each -> each.id() != 0 && (each.cause != null || each.waits()))
            .forEach(each -> causes.put(each.id(), Objects.requireNonNullElse(each.cause, UnpaidReason.WAITING)));
        UnpaidReason.write(books, plan, schedule.runs, schedule.date, causes);
        books.send(select(all, MerchantSettlement::isListed).stream()
            .flatMap(each -> Breakdown.notes(plan, number(each), each.lines, each.withheld, each.claims).stream()).toList());
    }

    private PayoutNumber number(final MerchantSettlement each) {
        return new PayoutNumber(schedule.date, each.id(), false);
    }

    private UUID id(final SettlementStep step, final MerchantSettlement each) {
        return step.id(schedule.date, each.id());
    }
}
