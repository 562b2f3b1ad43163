package io.suanpan.backoffice.settle;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Some hundred merchants that are settled together, with one request for each step. Runs on one worker. */
final class Portion implements Supplier<List<Slip>> {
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
    private final Pass pass;
    private final List<Slip> slips;

    /**
     * Creates a portion.
     *
     * @param local the books for reads that need only the state at the beginning of the run
     */
    Portion(final Books books, final Books local, final Schedule schedule, final Pass pass, final List<Merchant> merchants) {
        this.books = books;
        this.local = local;
        this.schedule = schedule;
        this.plan = schedule.plan;
        this.pass = pass;
        this.slips = merchants.stream().map(Slip::new).toList();
    }

    @Override
    public List<Slip> get() {
        if (pass != Pass.FIRST && schedule.untilNs != Long.MAX_VALUE) {
            readRecords(slips);
        }
        for (final Slip slip : slips) {
            final LocalDate cutoff = schedule.cutoff(slip.merchant.terms());
            if (slip.takings == null && slip.problem == null && cutoff != null && pass != Pass.REWRITE) {
                slip.takings = new Takings(schedule, slip.merchant.account(), cutoff, null);
            }
        }
        readPages(open(slip -> true), Takings.FIRST_ROWS);
        readAccounts(open(slip -> slip.takings.needsAccount() || slip.merchant.terms().setsLimit()));
        for (List<Slip> left = open(slip -> !slip.takings.isDone()); !left.isEmpty(); left = open(slip -> !slip.takings.isDone())) {
            readPages(left, Books.ROWS / left.size());
        }
        readReserves(open(slip -> slip.merchant.reserveAccount() != 0 && !slip.isBooked));
        book(open(slip -> !slip.isBooked).stream().filter(Slip::decide).toList());
        if (pass == Pass.FIRST || pass == Pass.AGAIN) {
            setLimits(open(slip -> slip.merchant.terms().setsLimit()));
        }
        open(slip -> slip.isBooked).forEach(slip -> slip.takings.close(slip.due, slip.released, slip.kept, slip.payout));
        return slips;
    }

    private List<Slip> open(final Predicate<Slip> condition) {
        return slips.stream().filter(slip -> slip.isOpen() && condition.test(slip)).toList();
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
                slip.problem = declined(record.reason());
            } else if (record.result() == Reason.OK && record.userData64() != plan.controlAccount()) {
                slip.problem = "the plan with control-account " + record.userData64() + " has settled it for this date";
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
            of.get(i).takings.onPage(pages.get(i));
            of.get(i).problem = of.get(i).takings.problem();
        }
    }

    private void readAccounts(final List<Slip> of) {
        final List<Account> accounts = local.accounts(of.stream().mapToLong(slip -> slip.merchant.account()).toArray());
        for (int i = 0; i < of.size(); i++) {
            final Slip slip = of.get(i);
            slip.account = accounts.get(i);
            if (slip.account == null || slip.account.ledger() != plan.ledger()) {
                slip.problem = "the account does not exist in the plan's ledger";
            } else if (!slip.isBooked && slip.merchant.reserveAccount() == 0) {
                slip.takings.limitIfEmpty(slip.account, schedule.settledNs(slip.merchant.terms()));
            }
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
                ripe.get(i).reserveDue = pages.get(i).rows().get(0).creditsPosted();
            } else if (pages.get(i).truncatedAtNs() != 0) {
                ripe.get(i).problem = "the node has forgotten postings of the reserve account; it needs a whole history";
            }
        }
    }

    private void readReserveAccounts(final List<Slip> of) {
        final List<Account> reserves = local.accounts(of.stream().mapToLong(slip -> slip.merchant.reserveAccount()).toArray());
        for (int i = 0; i < of.size(); i++) {
            final Slip slip = of.get(i);
            if (reserves.get(i) != null && reserves.get(i).ledger() == plan.ledger()) {
                slip.reserve = reserves.get(i);
            } else if (!slip.isBooked) {
                slip.problem = "reserve_account " + slip.merchant.reserveAccount() + " does not exist in the plan's ledger";
            }
        }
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
                slip.problem = declined(outcome.reason());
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
        for (final Outcome outcome : books.send(limits)) {
            if (!Books.isDone(outcome)) {
                throw Books.declined("a set_limit", outcome);
            }
        }
    }

    private static String declined(final Reason reason) {
        return "declined as " + reason.text() + (reason == Reason.EXCEEDS_DEBITS ? ": the bank account has too little money" : "");
    }
}
