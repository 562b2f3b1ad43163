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
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Standing;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Some hundred merchants that are settled together, with one request for each step. Runs on one worker. */
final class Portion {
    static final int MERCHANTS = 512;

    /** Declines that concern one merchant. They burn its id, so every process sees the same, and the next run pays the money. */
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
    private final AccountKinds kinds;
    private final Pass pass;
    private final List<Slip> slips;

    /**
     * Creates a portion.
     *
     * @param local the books for reads that need only the state at the beginning of the run
     */
    Portion(final Books books, final Books local, final Schedule schedule, final AccountKinds kinds, final Pass pass,
        final List<Merchant> merchants) {
        this.kinds = kinds;
        this.books = books;
        this.local = local;
        this.schedule = schedule;
        this.plan = schedule.plan;
        this.pass = pass;
        this.slips = merchants.stream().map(Slip::new).toList();
        slips.forEach(slip -> schedule.unclear.getOrDefault(slip.merchant.account(), List.of())
            .forEach(payout -> slip.unclear.put(payout.number, payout)));
    }

    /**
     * Settles the merchants.
     *
     * @param number place of this portion in the list, from 0
     */
    List<Slip> settle(final MerchantRows recent, final int number) throws IOException {
        if (pass != Pass.FIRST && schedule.untilNs != Long.MAX_VALUE) {
            readRecords(slips.stream().filter(slip -> slip.problem == null).toList());
        }
        if (pass != Pass.REWRITE) {
            begin(slips.stream().filter(slip -> slip.takings == null && slip.problem == null).toList());
        }
        final Map<Long, MerchantRows.Reader> readers = new HashMap<>();
        open(slip -> true).forEach(slip -> readers.put(slip.merchant.account(), (row, order) -> slip.takings.onRecent(row)));
        recent.read(number, true, readers);
        open(slip -> true).forEach(slip -> slip.fail(Arrears.BAD_ACCOUNT, slip.takings.problem()));
        readPages(open(slip -> !slip.takings.endRecent(recent.sinceNs(slip.merchant.account()))), Takings.FIRST_ROWS);
        readAccounts(open(slip -> slip.takings.needsAccount() || slip.merchant.terms().setsLimit()));
        for (List<Slip> left = open(slip -> !slip.takings.isDone()); !left.isEmpty(); left = open(slip -> !slip.takings.isDone())) {
            readPages(left, Books.ROWS / left.size());
        }
        readStandings(open(slip -> slip.takings.needsStanding() && !slip.isBooked));
        readAccounts(open(slip -> slip.account == null // a record with a stamp shows that an earlier run has checked the account's code
            && (slip.takings.previousStamp() == 0 || slip.hasSetLimit() || !plan.kinds().merchants().isEmpty())));
        open(slip -> slip.account != null && !slip.isBooked).forEach(this::checkCode);
        final boolean isBooking = pass == Pass.FIRST || pass == Pass.AGAIN;
        final EarlierPayouts earlier = new EarlierPayouts(books, schedule, isBooking);
        open(slip -> !slip.isBooked).forEach(slip -> slip.fail(Arrears.UNCLEAR_PAYOUT, earlier.check(slip)));
        readReserves(open(slip -> slip.merchant.reserveAccount() != 0 && !slip.isBooked));
        findLostReserves(open(slip -> !slip.isBooked && slip.takings.formerReserve() != 0
            && slip.takings.formerReserve() != slip.merchant.reserveAccount()));
        open(slip -> !schedule.heldChannels.isEmpty()).forEach(this::readHeldChannels);
        if (isBooking) { // before the record that forgets who has set the limit
            books.require("a set_limit", open(slip -> !slip.isBooked && slip.hasStaleLimit()).stream()
                .map(slip -> Command.setLimit(slip.merchant.account(), 0)).toList());
        }
        book(decide(open(slip -> !slip.isBooked)));
        if (isBooking) {
            setLimits(open(slip -> slip.merchant.terms().setsLimit()));
            noteArrears();
        }
        open(slip -> slip.isBooked).forEach(slip -> slip.close(schedule));
        if (isBooking) {
            explain(open(slip -> slip.isBooked && slip.hasStatement()));
        }
        return slips;
    }

    private List<Slip> open(final Predicate<Slip> condition) {
        return slips.stream().filter(slip -> slip.isOpen() && condition.test(slip)).toList();
    }

    /** Chooses the merchants that have a payday, or whose last one has failed. */
    private void begin(final List<Slip> of) {
        final Run previous = schedule.withArrears();
        if (previous != null) {
            final List<Long> accounts = of.stream().map(slip -> slip.merchant.account()).toList();
            final List<Transfer> notes = Arrears.read(books, previous, accounts);
            final List<Transfer> records = books
                .records(accounts.stream().map(account -> Step.PAYOUT.id(previous.bookDate(), account)).toList());
            for (int i = 0; i < of.size(); i++) { // release 5dd34a37 has left no notes
                of.get(i).isOverdue = notes.get(i).result() != Reason.NOT_FOUND || records.get(i).result() == Reason.DECLINED;
            }
        }
        for (final Slip slip : of) {
            final Cycle cycle = slip.merchant.terms().cycle();
            final LocalDate cutoff = slip.isOverdue && cycle.kind() != Cycle.Kind.PAUSED ? cycle.cutoff(schedule.date, plan.calendar())
                : schedule.cutoff(slip.merchant.terms());
            if (cutoff != null) {
                slip.takings = new Takings(schedule, slip.merchant.account(), cutoff, null);
                slip.unclear.values().stream().filter(Payout::holdsBackMerchant)
                    .forEach(payout -> slip.fail(Arrears.UNCLEAR_PAYOUT, "payout " + payout.number + ": " + payout.problem()));
            }
        }
    }

    private void readRecords(final List<Slip> of) {
        final Iterator<Transfer> records = books.records(
            of.stream().flatMap(slip -> RECORDS.stream().map(step -> step.id(schedule.date, slip.merchant.account()))).toList()).iterator();
        final List<Slip> empty = new ArrayList<>();
        for (final Slip slip : of) {
            final Transfer record = records.next();
            final Transfer release = records.next();
            final Transfer keep = records.next();
            if (record.result() == Reason.DECLINED) {
                decline(slip, record.reason());
            } else if (record.result() == Reason.OK && record.userData64() != plan.controlAccount()) {
                slip.fail(Arrears.BAD_ACCOUNT, "the plan with control-account " + record.userData64() + " has settled it for this date");
            } else if (record.result() == Reason.OK) {
                slip.takings = slip.takings != null ? slip.takings : new Takings(schedule, slip.merchant.account(), null, record);
                slip.onRecords(record, release, keep);
                if (record.isOpen() && record.amount() == 0) {
                    empty.add(slip);
                }
            }
        }
        if (pass == Pass.FIRST || pass == Pass.AGAIN) { // refunds have taken all the money, so no answer of the bank will end these holds
            books.send(empty.stream().map(slip -> Command.release(Step.PAYOUT.id(schedule.date, slip.merchant.account()))
                .id(Step.GIVE_BACK.id(schedule.date, slip.merchant.account()))).toList());
        }
    }

    private void readPages(final List<Slip> of, final int mostRows) {
        final List<Statement.Page> pages = local.pages(of.stream().map(slip -> slip.takings.next(mostRows)).toList());
        for (int i = 0; i < of.size(); i++) {
            of.get(i).takings.onPage(pages.get(i), of.get(i).merchant.terms().reservePpm() > 0);
            of.get(i).fail(Arrears.BAD_ACCOUNT, of.get(i).takings.problem());
        }
    }

    private void readStandings(final List<Slip> of) {
        final List<Statement.Page> pages = local.pages(of.stream().map(slip -> slip.takings.standingRequest()).toList());
        for (int i = 0; i < of.size(); i++) {
            of.get(i).takings.onStanding(Standing.of(of.get(i).account, pages.get(i)));
            of.get(i).fail(Arrears.BAD_ACCOUNT, of.get(i).takings.problem());
        }
    }

    private void readAccounts(final List<Slip> of) {
        final List<Account> accounts = local.accounts(of.stream().mapToLong(slip -> slip.merchant.account()).toArray());
        for (int i = 0; i < of.size(); i++) {
            final Slip slip = of.get(i);
            slip.account = accounts.get(i);
            if (slip.account == null || slip.account.ledger() != plan.ledger()) {
                slip.fail(Arrears.BAD_ACCOUNT, "the account does not exist in the plan's ledger");
            } else if (!slip.isBooked && !slip.isOverdue && slip.merchant.reserveAccount() == 0
                && slip.account.creditLimit() == slip.merchant.terms().limit(0)) {
                slip.takings.limitIfEmpty(slip.account, schedule.settledNs(slip.merchant.terms()));
            }
        }
    }

    private void checkCode(final Slip slip) {
        if (!(slip.takings.hasPrevious() ? kinds.unguarded() : kinds).isMerchant(slip.account.code())) {
            slip.fail(Arrears.BAD_ACCOUNT, "has the code " + slip.account.code()
                + ", which is not a merchant's. Mend the number, or name the code in account-codes.merchants");
        }
    }

    /** A reserve is first in, first out: due is all that went in until an earlier run, less all that has left it. */
    private void readReserves(final List<Slip> of) {
        readReserveAccounts(of);
        final List<Slip> ripe = of.stream().filter(slip -> slip.reserveBalance() > 0 && schedule.reserveDueNs(slip.merchant.terms()) > 0)
            .toList();
        final List<Statement.Page> pages = local.pages(ripe.stream().map(slip -> Statement.of(slip.merchant.reserveAccount()).creditsOnly()
            .newestFirst().toNs(schedule.reserveDueNs(slip.merchant.terms())).limit(1)).toList());
        for (int i = 0; i < ripe.size(); i++) {
            if (!pages.get(i).rows().isEmpty()) {
                ripe.get(i).reserveDue = reserveDue(ripe.get(i).merchant, pages.get(i).rows().get(0));
            } else if (pages.get(i).truncatedAtNs() != 0) {
                readForgottenReserve(ripe.get(i));
            }
        }
    }

    /** A new plan settles earlier dates late, so its runs do not show the age of what another plan has kept. The ids do. */
    private long reserveDue(final Merchant merchant, final StatementRow newest) {
        long due = newest.creditsPosted();
        List<StatementRow> rows = List.of(newest);
        while (!rows.isEmpty()) {
            for (final StatementRow row : rows) {
                if (Step.of(row.id(), merchant.account()) == Step.KEEP) {
                    if (Step.date(row.id()).isBefore(schedule.firstKept(merchant.terms()))) {
                        return due;
                    }
                    due = row.creditsPosted() - row.amount();
                }
            }
            rows = local.read(Statement.of(merchant.reserveAccount()).creditsOnly().newestFirst()
                .toNs(rows.get(rows.size() - 1).timestampNs() - 1).limit(Takings.FIRST_ROWS)).rows();
        }
        return due;
    }

    private void readForgottenReserve(final Slip slip) {
        final Standing due = Standing.before(local, slip.merchant.reserveAccount(), schedule.reserveDueNs(slip.merchant.terms()) + 1);
        if (due == null) {
            slip.fail(Arrears.BAD_ACCOUNT, "the node has forgotten postings of the reserve account; it needs a whole history");
        } else {
            slip.reserveDue = due.creditsPosted();
        }
    }

    private void readReserveAccounts(final List<Slip> of) {
        final List<Account> reserves = local.accounts(of.stream().mapToLong(slip -> slip.merchant.reserveAccount()).toArray());
        for (int i = 0; i < of.size(); i++) {
            final Slip slip = of.get(i);
            if (reserves.get(i) != null && reserves.get(i).ledger() == plan.ledger()) {
                slip.reserve = reserves.get(i);
                final boolean isKnown = slip.takings.formerReserve() == slip.reserve.id();
                if (!slip.isBooked && !(isKnown ? kinds.unguarded() : kinds).isReserve(slip.reserve.code())) {
                    slip.fail(Arrears.BAD_ACCOUNT, "reserve_account " + slip.reserve.id() + " has the code " + slip.reserve.code()
                        + ", which is not a reserve's. Mend the number, or name the code in account-codes.reserves");
                }
            } else if (!slip.isBooked) {
                slip.fail(Arrears.BAD_ACCOUNT,
                    "reserve_account " + slip.merchant.reserveAccount() + " does not exist in the plan's ledger");
            }
        }
    }

    private void findLostReserves(final List<Slip> of) {
        final Iterator<Account> reserves = local.accounts(of.stream().mapToLong(slip -> slip.takings.formerReserve()).toArray()).iterator();
        for (final Slip slip : of) {
            final Account reserve = reserves.next();
            if (Books.free(reserve) > 0) {
                slip.fail(Arrears.LOST_RESERVE, "has a reserve of " + plan.money(Books.free(reserve)) + " on account " + reserve.id()
                    + ". Keep that as its reserve_account until it is empty, or move the money");
            }
        }
    }

    private void readHeldChannels(final Slip slip) {
        final List<Claim> claims = schedule.heldChannels.claims(local, slip.merchant.account());
        if (claims != null) {
            slip.ofHeldChannels = claims;
        } else if (!slip.isBooked) {
            slip.fail(Arrears.BAD_ACCOUNT, "the node lacks postings that can be of a channel that is held back. Rebuild the history");
        }
    }

    /** Calculates the amounts, and returns the merchants that have something to book and pass their control totals. */
    private List<Slip> decide(final List<Slip> of) {
        final long most = plan.bank().sepa() == null ? Long.MAX_VALUE : Sepa.MOST_CENTS;
        final List<Slip> due = of.stream().filter(slip -> slip.decide(slip.allClaims(schedule), most)).toList();
        final List<Slip> checked = of.stream().filter(slip -> slip.takings.hasBalance()).toList();
        final List<Account> accounts = local.accounts(checked.stream().mapToLong(slip -> slip.merchant.account()).toArray());
        final Iterator<Statement.Page> later = local.pages(IntStream.range(0, checked.size())
            .filter(i -> !checked.get(i).takings.endsAt(accounts.get(i)))
            .mapToObj(i -> Standing.request(accounts.get(i).id(), checked.get(i).takings.untilNs())).toList()).iterator();
        for (int i = 0; i < checked.size(); i++) {
            final Slip slip = checked.get(i);
            final Account now = accounts.get(i);
            final Standing begun = slip.takings.endsAt(now) ? new Standing(now.debitsPosted(), now.creditsPosted(), 0)
                : Standing.of(now, later.next());
            final long unexplained = begun == null ? slip.payout
                : slip.takings.unexplained(slip.allClaims(schedule), begun.balance(), slip.kept - slip.released, slip.payout,
                    slip.merchant.terms().minimum(), most);
            if (unexplained != 0) {
                slip.takings.isUnexplained = true;
                slip.fail(Arrears.BAD_ACCOUNT, "its control total is off by " + plan.money(unexplained) + slip.takings.advice());
            }
        }
        return due.stream().filter(Slip::isOpen).toList();
    }

    private void book(final List<Slip> of) {
        if (pass == Pass.DRY) {
            of.forEach(slip -> slip.isBooked = true);
            return;
        }
        final List<Outcome> outcomes = books.send(of.stream().map(slip -> slip.commands(plan, schedule.date)).toList());
        final Map<Slip, Outcome> unclear = new LinkedHashMap<>();
        for (int i = 0; i < of.size(); i++) {
            final Slip slip = of.get(i);
            slip.isBooked = outcomes.get(i).reason() == Reason.OK && !slip.movesReserve() && outcomes.get(i).amount() == slip.payout;
            if (!slip.isBooked) {
                unclear.put(slip, outcomes.get(i));
            }
        }
        readRecords(List.copyOf(unclear.keySet()));
        unclear.forEach((slip, outcome) -> {
            if (!slip.isBooked && slip.problem == null) {
                if (!OF_MERCHANT.contains(outcome.reason())) {
                    throw Books.declined("the payout of account " + slip.merchant.account(), outcome);
                }
                decline(slip, outcome.reason());
            }
        });
    }

    private void setLimits(final List<Slip> of) {
        readReserveAccounts(of.stream().filter(slip -> slip.merchant.reserveAccount() != 0 && slip.isBooked).toList());
        final List<Command> limits = new ArrayList<>();
        for (final Slip slip : of) {
            final long limit = slip.merchant.terms().limit(slip.reserveBalance());
            if (slip.account.creditLimit() != limit) {
                limits.add(Command.setLimit(slip.merchant.account(), limit));
            }
        }
        books.require("a set_limit", limits);
    }

    /** Of two processes, the first one's notes count. */
    private void explain(final List<Slip> of) {
        final List<Command> notes = of.stream().flatMap(slip -> Breakdown.notes(plan,
            new PayoutNumber(schedule.date, slip.merchant.account(), false), slip.takings.lines, slip.withheld, slip.claims).stream())
            .toList();
        for (int first = 0; first < notes.size(); first += Books.PORTION) {
            books.send(notes.subList(first, Math.min(notes.size(), first + Books.PORTION)));
        }
    }

    private void noteArrears() {
        final Map<Long, Arrears> causes = new LinkedHashMap<>();
        slips.stream().filter(slip -> slip.problem != null && slip.merchant.account() != 0)
            .forEach(slip -> causes.put(slip.merchant.account(), slip.cause));
        Arrears.write(books, plan, schedule.runs, schedule.date, causes);
    }

    private static void decline(final Slip slip, final Reason reason) {
        final boolean isShort = reason == Reason.EXCEEDS_DEBITS;
        slip.fail(isShort ? Arrears.BANK_SHORT : Arrears.DECLINED,
            "declined as " + reason.text() + (isShort ? ": " + Arrears.BANK_SHORT.meaning : ""));
    }
}
