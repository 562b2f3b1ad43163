package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Calculation;
import io.suanpan.backoffice.settle.calculation.Cycle;
import io.suanpan.backoffice.settle.confirm.Confirmer;
import io.suanpan.backoffice.settle.confirm.Gains;
import io.suanpan.backoffice.settle.confirm.MerchantRows;
import io.suanpan.backoffice.settle.plan.AccountKinds;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.plan.Sepa;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Breakdown;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.Payees;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Settles a few hundred merchants together, with one request for each step. A step takes their settlements and returns new ones. A
 * merchant that fails in one step skips the others. One worker.
 */
final class MerchantChunk {

    /** Declines that concern one merchant. They use up its payout's id, so every process sees the same, and the next run pays. */
    private static final Set<Reason> OF_MERCHANT = EnumSet.of(Reason.DEBIT_ACCOUNT_FROZEN, Reason.CREDIT_ACCOUNT_FROZEN,
        Reason.DEBIT_ACCOUNT_CLOSED, Reason.CREDIT_ACCOUNT_CLOSED, Reason.EXCEEDS_CREDITS, Reason.EXCEEDS_DEBITS,
        Reason.EXCEEDS_VELOCITY_AMOUNT, Reason.EXCEEDS_VELOCITY_COUNT, Reason.ALREADY_REVERSED, Reason.EXCEEDS_UNCONFIRMED);
    private static final List<Step> RECORDS = List.of(Step.PAYOUT, Step.RELEASE, Step.KEEP);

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
    private final Books local;
    private final Schedule schedule;
    private final Plan plan;
    private final Mode mode;
    private final boolean isBooking;
    private final ProceedsReader postings;
    private final ReserveReader reserves;
    private final Confirmer confirmer;

    /**
     * Prepares the steps.
     *
     * @param local the books for reads that need only the state at the beginning of the run
     */
    MerchantChunk(final Books books, final Books local, final Schedule schedule, final AccountKinds kinds, final Mode mode) {
        this.books = books;
        this.local = local;
        this.schedule = schedule;
        this.plan = schedule.plan;
        this.mode = mode;
        isBooking = mode == Mode.FIRST || mode == Mode.AGAIN;
        postings = new ProceedsReader(local, schedule, kinds);
        reserves = new ReserveReader(local, schedule, kinds);
        confirmer = new Confirmer(books, schedule.rules, !isBooking);
    }

    /**
     * Returns the settlement of each merchant, in their order.
     *
     * @param number index of these merchants in {@link MerchantRows}
     */
    List<MerchantSettlement> settle(final List<Merchant> merchants, final MerchantRows recent, final int number) throws IOException {
        final Worklist due = selectDue(merchants);
        final Map<Long, Gains> gains = new HashMap<>();
        due.active(_ -> true)
            .forEach(settlement -> gains.put(settlement.merchant().account(), confirmer.begin(settlement.merchant().account(),
                settlement.merchant().terms().cycle().cutoff(schedule.date, plan.calendar()), plan.start())));
        final Worklist withProceeds = postings.read(due, recent, number, account -> {
            final Gains own = gains.get(account);
            return (row, _, origin) -> confirmer.onRecent(own, row, origin);
        });
        gains.replaceAll((_, own) -> confirmer.endRecent(own, recent, mode == Mode.AGAIN));
        final Worklist withReserves = reserves
            .read(withProceeds.each(settlement -> !settlement.isBooked(), new EarlierPayouts(books, schedule)::check));
        final Worklist calculated = calculate(withReserves.together(this::needsConfirmation, some -> confirm(some, gains)));
        final Worklist booked = isBooking ? book(calculated) : calculated.each(MerchantChunk::isBookable, MerchantSettlement::booked);
        final Worklist settled = booked.each(MerchantSettlement::isBooked,
            this::withStatement);
        if (isBooking) {
            noteFailures(settled);
            noteBreakdowns(settled.active(MerchantSettlement::isListed));
        }
        return settled.all();
    }

    /** Activates the merchants that this run has booked already, that have a payday, or whose last payday has failed. */
    private Worklist selectDue(final List<Merchant> merchants) {
        final boolean mayHaveRecords = mode != Mode.FIRST && schedule.untilNs != Long.MAX_VALUE;
        final Worklist listed = new Worklist(merchants.stream().map(MerchantSettlement::of).toList());
        return listed.unfailed(settlement -> mayHaveRecords, this::readRecords)
            .unfailed(settlement -> mode != Mode.REWRITE && !settlement.isBooked(),
                some -> Worklist.zip(some, areOverdue(some), this::withPayday));
    }

    /** Finds for each merchant whether the run before has failed to pay it. Release 0.3 has left only the declined payout. */
    private List<Boolean> areOverdue(final List<MerchantSettlement> of) {
        final Run previous = schedule.withUnpaidMerchants();
        if (previous == null) {
            return Collections.nCopies(of.size(), false);
        }
        final List<Long> accounts = of.stream().map(settlement -> settlement.merchant().account()).toList();
        final List<Transfer> notes = UnpaidReason.read(books, previous, accounts);
        final List<Transfer> records = books.records(accounts.stream().map(id -> Step.PAYOUT.id(previous.bookDate(), id)).toList());
        return IntStream.range(0, of.size())
            .mapToObj(i -> notes.get(i).result() != Reason.NOT_FOUND || records.get(i).result() == Reason.DECLINED).toList();
    }

    private MerchantSettlement withPayday(final MerchantSettlement settlement, final boolean isOverdue) {
        final Cycle cycle = settlement.merchant().terms().cycle();
        final LocalDate cutoff = isOverdue && cycle.kind() != Cycle.Kind.PAUSED ? cycle.cutoff(schedule.date, plan.calendar())
            : schedule.cutoff(settlement.merchant().terms());
        if (cutoff == null) {
            return settlement;
        }
        final String obstacle = schedule.unclear.getOrDefault(settlement.merchant().account(), List.of()).stream()
            .filter(Payout::holdsBackMerchant)
            .reduce((older, newer) -> newer).map(payout -> "payout " + payout.number + ": " + payout.problem()).orElse(null);
        return settlement.with(Proceeds.upTo(schedule, settlement.merchant().account(), cutoff, isOverdue))
            .failed(UnpaidReason.UNCLEAR_PAYOUT, obstacle);
    }

    /** Reads what this run has booked, in any process. It releases holds of 0: no answer of the bank would end them. */
    private List<MerchantSettlement> readRecords(final List<MerchantSettlement> of) {
        final Iterator<Transfer> records = books
            .records(of.stream().flatMap(settlement -> RECORDS.stream().map(step -> id(step, settlement))).toList()).iterator();
        final List<MerchantSettlement> read = new ArrayList<>();
        final List<Command> releases = new ArrayList<>();
        for (final MerchantSettlement settlement : of) {
            final Transfer record = records.next();
            final MerchantSettlement found = withRecords(settlement, record, records.next(), records.next());
            read.add(found);
            if (isBooking && found.isBooked() && record.isOpen() && record.amount() == 0) { // refunds have taken all the money
                releases.add(Command.release(record.id()).id(id(Step.GIVE_BACK, settlement)));
            }
        }
        books.send(releases);
        return read;
    }

    private MerchantSettlement withRecords(final MerchantSettlement settlement, final Transfer record, final Transfer release,
        final Transfer keep) {
        if (record.result() == Reason.DECLINED) {
            return declined(settlement, record.reason());
        }
        if (record.result() != Reason.OK) {
            return settlement;
        }
        final PayoutRecord data = PayoutRecord.of(record);
        if (data.controlAccount() != plan.controlAccount()) {
            return settlement.failed(UnpaidReason.BAD_ACCOUNT,
                "the plan with control-account " + data.controlAccount() + " has settled it for this date");
        }
        final MerchantSettlement active = settlement.isActive() ? settlement
            : settlement.with(Proceeds.of(schedule, settlement.merchant().account(), data));
        return active.booked(record, release, keep);
    }

    /** An account without the flag must get it before a reserve is released to it. */
    private boolean needsConfirmation(final MerchantSettlement settlement) {
        return mode != Mode.REWRITE && (confirmer.concerns(settlement.account()) || settlement.reserve().balance() > 0);
    }

    /** Confirms the money that is due, and reads what is then available, whichever process has confirmed it. */
    private List<MerchantSettlement> confirm(final List<MerchantSettlement> of, final Map<Long, Gains> gains) {
        final List<MerchantSettlement> confirmed = Worklist.zip(of,
            confirmer.confirm(of.stream().map(MerchantSettlement::account).toList(),
                of.stream().map(settlement -> gains.get(settlement.merchant().account())).toList()),
            (settlement, result) -> settlement.with(result).failed(UnpaidReason.BAD_ACCOUNT,
                settlement.isBooked() ? null : result.problem()));
        return Worklist.zip(confirmed, books.accounts(of.stream().mapToLong(settlement -> settlement.merchant().account()).toArray()),
            MerchantSettlement::with);
    }

    /** Only the process that has calculated the amounts has seen what was available. */
    private MerchantSettlement withStatement(final MerchantSettlement settlement) {
        final Calculation figures = settlement.figures();
        final boolean isStored = settlement.amounts().lacking() < 0
            && figures.due() + figures.released() - figures.kept() > figures.payout();
        return settlement.with(new MerchantStatement(settlement,
            isStored ? Breakdown.read(books, plan.controlAccount(), new PayoutNumber(schedule.date, settlement.merchant().account(), false))
                : null,
            schedule.date));
    }

    /** Calculates the amounts, and checks balances and bank accounts. It first removes credit limits of earlier terms. */
    private Worklist calculate(final Worklist merchants) {
        if (isBooking) { // the next record no longer says that settlement has set the limit
            books.require("a set_limit", merchants.active(settlement -> !settlement.isBooked() && settlement.hasStaleLimit()).stream()
                .map(settlement -> Command.setLimit(settlement.merchant().account(), 0)).toList());
        }
        return merchants.each(settlement -> !settlement.isBooked(), settlement -> settlement.calculated(largestPayout(), !isBooking))
            .together(settlement -> !settlement.isBooked() && settlement.proceeds().hasBalance(), this::checkControlTotals)
            .together(settlement -> !settlement.isBooked() && settlement.payout() > 0, this::checkPayees);
    }

    private List<MerchantSettlement> checkPayees(final List<MerchantSettlement> of) {
        return Worklist.zip(of, Payees.read(books, of.stream().map(MerchantSettlement::merchant).toList()), (settlement, status) -> {
            if (status == Payees.Status.CONFIRMED || (status == Payees.Status.UNKNOWN && !settlement.hasNewBankAccount())) {
                return settlement;
            }
            final UnpaidReason cause = status == Payees.Status.CLOSED ? UnpaidReason.CLOSED_BANK_ACCOUNT : UnpaidReason.NEW_BANK_ACCOUNT;
            return settlement.failed(cause, plan.money(settlement.payout()) + " wait, because " + cause.meaning);
        });
    }

    private long largestPayout() {
        return plan.bank().sepa() == null ? Long.MAX_VALUE : Sepa.MOST_CENTS;
    }

    private List<MerchantSettlement> checkControlTotals(final List<MerchantSettlement> of) {
        final List<Account> accounts = of.stream().map(MerchantSettlement::account).toList();
        final Iterator<Statement.Page> later = local.pages(IntStream.range(0, of.size())
            .filter(i -> !of.get(i).proceeds().endsAt(accounts.get(i)))
            .mapToObj(i -> PastBalances.request(accounts.get(i).id(), of.get(i).proceeds().untilNs())).toList()).iterator();
        final List<MerchantSettlement> checked = new ArrayList<>();
        for (int i = 0; i < of.size(); i++) {
            final Account now = accounts.get(i);
            checked.add(checkControlTotal(of.get(i),
                of.get(i).proceeds().endsAt(now) ? new PastBalances(now.debitsPosted(), now.creditsPosted(), 0)
                    : PastBalances.of(now, later.next())));
        }
        return checked;
    }

    /** Compares the rows that were read with the balances at the beginning of the run. Null = those are not known. */
    private MerchantSettlement checkControlTotal(final MerchantSettlement settlement, final PastBalances begun) {
        final Proceeds proceeds = settlement.proceeds();
        final long unexplained = begun == null ? settlement.payout()
            : begun.balance() - proceeds.balance();
        if (unexplained == 0) {
            return settlement;
        }
        return settlement.with(new MerchantSettlement.Failure(UnpaidReason.BAD_ACCOUNT,
            "its control total is off by " + plan.money(unexplained) + proceeds.advice(), true));
    }

    private static boolean isBookable(final MerchantSettlement settlement) {
        return !settlement.isBooked() && settlement.needsRecord();
    }

    /** Books the payouts and the reserves, and then sets the credit limits. */
    private Worklist book(final Worklist calculated) {
        final Worklist booked = calculated.together(MerchantChunk::isBookable, this::bookPayouts).together(
            settlement -> settlement.isBooked() && settlement.merchant().terms().setsLimit() && settlement.merchant().reserveAccount() != 0,
            reserves::readAccounts);
        books.require("a set_limit", booked.active(MerchantSettlement::needsNewLimit).stream()
            .map(settlement -> Command.setLimit(settlement.merchant().account(), settlement.creditLimit())).toList());
        return booked;
    }

    /** An answer shows all amounts only for a plain payout that the ledger took unchanged. The other records are read back. */
    private List<MerchantSettlement> bookPayouts(final List<MerchantSettlement> of) {
        final List<Outcome> outcomes = books.sendChains(of.stream().map(settlement -> settlement.commands(plan, schedule.date)).toList());
        final Worklist answered = new Worklist(Worklist.zip(of, outcomes, (settlement, outcome) -> {
            final boolean isUnchanged = outcome.reason() == Reason.OK && settlement.isPlain()
                && outcome.amount() == settlement.payout();
            return isUnchanged ? settlement.booked() : settlement;
        }));
        return Worklist.zip(answered.together(settlement -> !settlement.isBooked(), this::readRecords).all(), outcomes,
            MerchantChunk::requireDecided);
    }

    private static MerchantSettlement requireDecided(final MerchantSettlement settlement, final Outcome outcome) {
        if (settlement.isBooked() || settlement.failure() != null) {
            return settlement;
        }
        if (!OF_MERCHANT.contains(outcome.reason())) {
            throw Books.declined("the payout of account " + settlement.merchant().account(), outcome);
        }
        return declined(settlement, outcome.reason());
    }

    private static MerchantSettlement declined(final MerchantSettlement settlement, final Reason reason) {
        final boolean isShort = reason == Reason.EXCEEDS_DEBITS;
        return settlement.failed(isShort ? UnpaidReason.BANK_SHORT : UnpaidReason.DECLINED,
            "declined as " + reason.text() + (isShort ? ": " + UnpaidReason.BANK_SHORT.meaning : ""));
    }

    private void noteFailures(final Worklist settled) {
        final Map<Long, UnpaidReason> causes = new LinkedHashMap<>();
        settled.active(settlement -> settlement.waitsSince() != null)
            .forEach(settlement -> causes.put(settlement.merchant().account(), UnpaidReason.WAITING));
        settled.all().stream().filter(settlement -> settlement.failure() != null && settlement.merchant().account() != 0)
            .forEach(settlement -> causes.put(settlement.merchant().account(), settlement.failure().cause()));
        UnpaidReason.write(books, plan, schedule.runs, schedule.date, causes);
    }

    /** If two processes write these notes, those of the first count. */
    private void noteBreakdowns(final List<MerchantSettlement> of) {
        final List<Command> notes = new ArrayList<>();
        for (final MerchantSettlement settlement : of) {
            final MerchantStatement statement = settlement.statement();
            notes.addAll(Breakdown.notes(plan, new PayoutNumber(schedule.date, settlement.merchant().account(), false), statement.lines(),
                statement.withheld, statement.claims));
        }
        for (int first = 0; first < notes.size(); first += Books.BATCH) {
            books.send(notes.subList(first, Math.min(notes.size(), first + Books.BATCH)));
        }
    }

    private UUID id(final Step step, final MerchantSettlement settlement) {
        return step.id(schedule.date, settlement.merchant().account());
    }
}
