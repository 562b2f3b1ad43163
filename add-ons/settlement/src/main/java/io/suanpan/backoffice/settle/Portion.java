package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.calculation.Cycle;
import io.suanpan.backoffice.settle.plan.AccountKinds;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.plan.Sepa;
import io.suanpan.backoffice.settle.stored.Arrears;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Breakdown;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Standing;
import io.suanpan.backoffice.settle.stored.Step;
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
final class Portion {
    static final int MERCHANTS = 512;

    /** Declines that concern one merchant. They use up its payout's id, so every process sees the same, and the next run pays. */
    private static final Set<Reason> OF_MERCHANT = EnumSet.of(Reason.DEBIT_ACCOUNT_FROZEN, Reason.CREDIT_ACCOUNT_FROZEN,
        Reason.DEBIT_ACCOUNT_CLOSED, Reason.CREDIT_ACCOUNT_CLOSED, Reason.EXCEEDS_CREDITS, Reason.EXCEEDS_DEBITS,
        Reason.EXCEEDS_VELOCITY_AMOUNT, Reason.EXCEEDS_VELOCITY_COUNT, Reason.ALREADY_REVERSED);
    private static final List<Step> RECORDS = List.of(Step.PAYOUT, Step.RELEASE, Step.KEEP);

    /** Kind of pass over the merchants. */
    enum Pass {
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
    private final Pass pass;
    private final boolean isBooking;
    private final ProceedsReader postings;
    private final ReserveReader reserves;

    /**
     * Prepares the steps.
     *
     * @param local the books for reads that need only the state at the beginning of the run
     */
    Portion(final Books books, final Books local, final Schedule schedule, final AccountKinds kinds, final Pass pass) {
        this.books = books;
        this.local = local;
        this.schedule = schedule;
        this.plan = schedule.plan;
        this.pass = pass;
        isBooking = pass == Pass.FIRST || pass == Pass.AGAIN;
        postings = new ProceedsReader(local, schedule, kinds);
        reserves = new ReserveReader(local, schedule, kinds);
    }

    /**
     * Returns the settlement of each merchant, in their order.
     *
     * @param number index of these merchants in {@link MerchantRows}
     */
    List<Slip> settle(final List<Merchant> merchants, final MerchantRows recent, final int number) throws IOException {
        final Worklist due = selectDue(merchants);
        final Worklist withProceeds = postings.read(due, recent, number);
        final Worklist withReserves = reserves.read(checkEarlierPayouts(withProceeds));
        final Worklist withClaims = withReserves.each(slip -> !schedule.heldChannels.isEmpty(), this::withHeldChannels);
        final Worklist calculated = calculate(withClaims);
        final Worklist booked = isBooking ? book(calculated) : calculated.each(Portion::isBookable, Slip::booked);
        final Worklist settled = booked.each(Slip::isBooked, slip -> slip.with(new MerchantStatement(slip, schedule)));
        if (isBooking) {
            noteFailures(settled);
            noteBreakdowns(settled.active(Slip::isListed));
        }
        return settled.all();
    }

    /** Activates the merchants that this run has booked already, that have a payday, or whose last payday has failed. */
    private Worklist selectDue(final List<Merchant> merchants) {
        final boolean mayHaveRecords = pass != Pass.FIRST && schedule.untilNs != Long.MAX_VALUE;
        final Worklist listed = new Worklist(
            merchants.stream().map(merchant -> Slip.of(merchant, schedule.unclear.getOrDefault(merchant.account(), List.of()))).toList());
        return listed.unfailed(slip -> mayHaveRecords, this::readRecords)
            .unfailed(slip -> pass != Pass.REWRITE && !slip.isBooked(), some -> Worklist.zip(some, areOverdue(some), this::withPayday));
    }

    /** Finds for each merchant whether the run before has failed to pay it. Release 0.3 has left only the declined payout. */
    private List<Boolean> areOverdue(final List<Slip> of) {
        final Run previous = schedule.withArrears();
        if (previous == null) {
            return Collections.nCopies(of.size(), false);
        }
        final List<Long> accounts = of.stream().map(slip -> slip.merchant().account()).toList();
        final List<Transfer> notes = Arrears.read(books, previous, accounts);
        final List<Transfer> records = books.records(accounts.stream().map(id -> Step.PAYOUT.id(previous.bookDate(), id)).toList());
        return IntStream.range(0, of.size())
            .mapToObj(i -> notes.get(i).result() != Reason.NOT_FOUND || records.get(i).result() == Reason.DECLINED).toList();
    }

    private Slip withPayday(final Slip slip, final boolean isOverdue) {
        final Cycle cycle = slip.merchant().terms().cycle();
        final LocalDate cutoff = isOverdue && cycle.kind() != Cycle.Kind.PAUSED ? cycle.cutoff(schedule.date, plan.calendar())
            : schedule.cutoff(slip.merchant().terms());
        if (cutoff == null) {
            return slip;
        }
        final String obstacle = slip.claims().unclearPayouts().stream().filter(Payout::holdsBackMerchant).reduce((older, newer) -> newer)
            .map(payout -> "payout " + payout.number + ": " + payout.problem()).orElse(null);
        return slip.with(Takings.upTo(schedule, slip.merchant().account(), cutoff, isOverdue)).failed(Arrears.UNCLEAR_PAYOUT, obstacle);
    }

    /** Reads what this run has booked, in any process. It releases holds of 0: no answer of the bank would end them. */
    private List<Slip> readRecords(final List<Slip> of) {
        final Iterator<Transfer> records = books
            .records(of.stream().flatMap(slip -> RECORDS.stream().map(step -> id(step, slip))).toList()).iterator();
        final List<Slip> read = new ArrayList<>();
        final List<Command> releases = new ArrayList<>();
        for (final Slip slip : of) {
            final Transfer record = records.next();
            final Slip found = withRecords(slip, record, records.next(), records.next());
            read.add(found);
            if (isBooking && found.isBooked() && record.isOpen() && record.amount() == 0) { // refunds have taken all the money
                releases.add(Command.release(record.id()).id(id(Step.GIVE_BACK, slip)));
            }
        }
        books.send(releases);
        return read;
    }

    private Slip withRecords(final Slip slip, final Transfer record, final Transfer release, final Transfer keep) {
        if (record.result() == Reason.DECLINED) {
            return declined(slip, record.reason());
        }
        if (record.result() != Reason.OK) {
            return slip;
        }
        final PayoutRecord data = PayoutRecord.of(record);
        if (data.controlAccount() != plan.controlAccount()) {
            return slip.failed(Arrears.BAD_ACCOUNT,
                "the plan with control-account " + data.controlAccount() + " has settled it for this date");
        }
        final Slip active = slip.isActive() ? slip : slip.with(Takings.of(schedule, slip.merchant().account(), data));
        return active.booked(record, release, keep);
    }

    private Worklist checkEarlierPayouts(final Worklist merchants) {
        return merchants.each(slip -> !slip.isBooked(), new EarlierPayouts(books, schedule, isBooking)::check);
    }

    private Slip withHeldChannels(final Slip slip) {
        final List<Claim> claims = schedule.heldChannels.claims(local, slip.merchant().account());
        if (claims != null) {
            return slip.with(new Slip.OpenClaims(slip.claims().unclearPayouts(), claims));
        }
        return slip.isBooked() ? slip
            : slip.failed(Arrears.BAD_ACCOUNT, "the node lacks postings that may come from a withheld channel. Rebuild the history");
    }

    /** Calculates the amounts, and checks them against the control totals. It first removes credit limits of earlier terms. */
    private Worklist calculate(final Worklist merchants) {
        if (isBooking) { // the next record no longer says that settlement has set the limit
            books.require("a set_limit", merchants.active(slip -> !slip.isBooked() && slip.hasStaleLimit()).stream()
                .map(slip -> Command.setLimit(slip.merchant().account(), 0)).toList());
        }
        return merchants.each(slip -> !slip.isBooked(), slip -> slip.calculated(schedule, largestPayout()))
            .together(slip -> !slip.isBooked() && slip.takings().hasBalance(), this::checkControlTotals);
    }

    private long largestPayout() {
        return plan.bank().sepa() == null ? Long.MAX_VALUE : Sepa.MOST_CENTS;
    }

    private List<Slip> checkControlTotals(final List<Slip> of) {
        final List<Account> accounts = local.accounts(of.stream().mapToLong(slip -> slip.merchant().account()).toArray());
        final Iterator<Statement.Page> later = local.pages(IntStream.range(0, of.size())
            .filter(i -> !of.get(i).takings().endsAt(accounts.get(i)))
            .mapToObj(i -> Standing.request(accounts.get(i).id(), of.get(i).takings().untilNs())).toList()).iterator();
        final List<Slip> checked = new ArrayList<>();
        for (int i = 0; i < of.size(); i++) {
            final Account now = accounts.get(i);
            checked.add(checkControlTotal(of.get(i),
                of.get(i).takings().endsAt(now) ? new Standing(now.debitsPosted(), now.creditsPosted(), 0)
                    : Standing.of(now, later.next())));
        }
        return checked;
    }

    /** Null as balances at the beginning of the run = they are not known, so no payout is explained. */
    private Slip checkControlTotal(final Slip slip, final Standing begun) {
        final Takings takings = slip.takings();
        final long unexplained = begun == null ? slip.payout()
            : new MerchantTotal(begun.balance(), takings.balance(), slip.amounts().held(), takings.notDue(),
                slip.figures().kept() - slip.figures().released(), slip.payout(), slip.merchant().terms().minimum(), largestPayout())
                .unexplained(slip.allClaims(schedule), takings.cutoff());
        return unexplained == 0 ? slip : slip.with(
            new Slip.Failure(Arrears.BAD_ACCOUNT, "its control total is off by " + plan.money(unexplained) + takings.advice(), true));
    }

    private static boolean isBookable(final Slip slip) {
        return !slip.isBooked() && slip.needsRecord();
    }

    /** Books the payouts and the reserves, and then sets the credit limits. */
    private Worklist book(final Worklist calculated) {
        final Worklist booked = calculated.together(Portion::isBookable, this::bookPayouts).together(
            slip -> slip.isBooked() && slip.merchant().terms().setsLimit() && slip.merchant().reserveAccount() != 0,
            reserves::readAccounts);
        books.require("a set_limit",
            booked.active(slip -> slip.merchant().terms().setsLimit() && slip.account().creditLimit() != slip.creditLimit()).stream()
                .map(slip -> Command.setLimit(slip.merchant().account(), slip.creditLimit())).toList());
        return booked;
    }

    /** An answer shows all amounts only for a plain payout that the ledger took unchanged. The other records are read back. */
    private List<Slip> bookPayouts(final List<Slip> of) {
        final List<Outcome> outcomes = books.send(of.stream().map(slip -> slip.commands(plan, schedule.date)).toList());
        final Worklist answered = new Worklist(Worklist.zip(of, outcomes, (slip, outcome) -> {
            final boolean isUnchanged = outcome.reason() == Reason.OK && !slip.movesReserve() && outcome.amount() == slip.payout();
            return isUnchanged ? slip.booked() : slip;
        }));
        return Worklist.zip(answered.together(slip -> !slip.isBooked(), this::readRecords).all(), outcomes, Portion::requireDecided);
    }

    private static Slip requireDecided(final Slip slip, final Outcome outcome) {
        if (slip.isBooked() || slip.failure() != null) {
            return slip;
        }
        if (!OF_MERCHANT.contains(outcome.reason())) {
            throw Books.declined("the payout of account " + slip.merchant().account(), outcome);
        }
        return declined(slip, outcome.reason());
    }

    private static Slip declined(final Slip slip, final Reason reason) {
        final boolean isShort = reason == Reason.EXCEEDS_DEBITS;
        return slip.failed(isShort ? Arrears.BANK_SHORT : Arrears.DECLINED,
            "declined as " + reason.text() + (isShort ? ": " + Arrears.BANK_SHORT.meaning : ""));
    }

    private void noteFailures(final Worklist settled) {
        final Map<Long, Arrears> causes = new LinkedHashMap<>();
        settled.all().stream().filter(slip -> slip.failure() != null && slip.merchant().account() != 0)
            .forEach(slip -> causes.put(slip.merchant().account(), slip.failure().cause()));
        Arrears.write(books, plan, schedule.runs, schedule.date, causes);
    }

    /** If two processes write these notes, those of the first count. */
    private void noteBreakdowns(final List<Slip> of) {
        final List<Command> notes = new ArrayList<>();
        for (final Slip slip : of) {
            final MerchantStatement statement = slip.statement();
            notes.addAll(Breakdown.notes(plan, new PayoutNumber(schedule.date, slip.merchant().account(), false), statement.lines(),
                statement.withheld, statement.claims));
        }
        for (int first = 0; first < notes.size(); first += Books.PORTION) {
            books.send(notes.subList(first, Math.min(notes.size(), first + Books.PORTION)));
        }
    }

    private UUID id(final Step step, final Slip slip) {
        return step.id(schedule.date, slip.merchant().account());
    }
}
