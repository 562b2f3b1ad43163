package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Returned payouts that an operator has booked manually, as a transfer from the bank account to the merchant. Release 0.3 required that,
 * and scripts may still do it. The merchant must get the money once, whichever booking comes first. An operator decides unclear cases.
 */
public final class ManualReturns {
    /** Runs, and days of any plan, whose payouts a transfer is compared with. */
    private static final int RUNS = 45;

    private ManualReturns() {}

    /**
     * Result of the search before settlement books a return.
     *
     * @param used     transfer that counts as the return, whole or less the bank's fee; null = none does
     * @param possibleReturns transfers that an operator must decide. The return waits for that, unless one of them is used
     */
    record Found(Transfer used, List<Transfer> possibleReturns) {}

    /** Returns true if a row of a merchant's statement has the form of such a transfer, or of its reversal. */
    public static boolean mayConcern(final StatementRow row, final long bank, final long merchant) {
        return mayBeOne(row, bank, merchant) || (row.creditAccountId() == bank && isUndoing(row));
    }

    /**
     * Searches the transfers since a payout. One with the payout's amount counts as its return, whatever code a script has given it. But
     * only the code of payouts shows that it is no deposit.
     */
    static Found before(final Books books, final Payout payout, final Transfer posting, final Set<UUID> deposits) {
        final List<Transfer> unused = new ArrayList<>();
        if (!match(books, payout.hold, unused, new ArrayList<>())
            && !books.walk(Statement.of(payout.number.account()).creditsOnly().fromNs(posting.timestampNs()), row -> {})) {
            throw new SettleException("the node lacks postings of account " + payout.number.account() + ", so it cannot tell if payout "
                + payout.number + " was given back already. Run suanpan history rebuild, and then this command again");
        }
        unused.removeIf(row -> deposits.contains(row.id()));
        final Transfer used = unused.stream()
            .filter(row -> posting.refunded() == 0 && (net(row) == posting.amount() || net(row) == posting.amount() - payout.fee()))
            .min(Comparator.comparing(row -> row.code() != payout.hold.code())).orElse(null);
        if (used != null) {
            return new Found(used, used.code() == payout.hold.code() ? List.of() : List.of(used));
        }
        return new Found(null, posting.refunded() == posting.amount() ? List.of() : possibleReturns(unused, payout.hold));
    }

    /** Book dates of the payouts that a transfer is compared with: those of a plan's newest runs, and the days up to a date. */
    public static List<LocalDate> dates(final Runs runs, final LocalDate last) {
        final List<Run> all = runs.all();
        return Stream.concat(all.subList(Math.max(0, all.size() - RUNS), all.size()).stream().map(Run::bookDate),
            last.minusDays(RUNS).datesUntil(last.plusDays(1))).distinct().toList();
    }

    /** Reads the rows that may concern the returns of some dates, from a time on. Null = the node lacks some. */
    public static List<StatementRow> rows(final Books books, final List<LocalDate> dates, final long merchant, final long fromNs) {
        final List<Transfer> returns = records(books, Step.RETURN, dates, merchant);
        final List<StatementRow> rows = new ArrayList<>();
        return returns.isEmpty() || books.walk(Statement.of(merchant).fromNs(fromNs), row -> {
            if (rows.size() < Books.BATCH && returns.stream().anyMatch(booked -> mayConcern(row, booked.debitAccountId(), merchant))) {
                rows.add(row);
            }
        }) ? rows : null;
    }

    /**
     * Finds the transfers that may repeat a booked return, and a reversal that undoes one.
     *
     * @param plan  null = nothing is noted
     * @param asked receives the payouts for which transfers are in question
     * @return any other problem; null = there is none
     */
    public static String after(final Books books, final Plan plan, final List<LocalDate> dates, final long merchant,
        final List<StatementRow> rows, final Consumer<Payout> asked) {
        final List<Transfer> returns = rows.isEmpty() ? List.of() : records(books, Step.RETURN, dates, merchant);
        if (returns.isEmpty()) {
            return null;
        }
        final List<Transfer> holds = records(books, Step.PAYOUT, dates, merchant);
        // The rows do not show a later refund.
        final List<Transfer> unused = books.records(rows.stream().filter(row -> !isUndoing(row)).map(Transfer::id).toList()).stream()
            .filter(row -> net(row) > 0 && returns.stream()
                .noneMatch(booked -> booked.userData64() == net(row) && booked.timestampNs() > row.timestampNs()))
            .toList();
        for (final Transfer booked : returns) {
            final Transfer hold = books.record(Step.PAYOUT.id(Step.date(booked.id()), merchant));
            final Payout payout = new Payout(PayoutNumber.ofStep(booked.id(), merchant), hold);
            if (booked.userData64() == 0 || net(books.record(booked.otherId())) == 0) {
                final List<Transfer> later = unused.stream().filter(row -> row.timestampNs() > booked.timestampNs()
                    && (net(row) == hold.amount() || !isOfAnother(row, holds, returns))).toList();
                if (!possibleReturns(later, hold).isEmpty()) {
                    ask(books, plan, payout, booked, later, asked);
                }
            } else if (rows.stream().anyMatch(row -> isUndoing(row) && row.timestampNs() > booked.timestampNs())) {
                final List<Transfer> lacking = new ArrayList<>();
                match(books, hold, new ArrayList<>(), lacking);
                if (lacking.stream().anyMatch(each -> each.id().equals(booked.id()))) {
                    return "the transfer that gave back payout " + payout.number + " was reversed, so the merchant lacks that money. "
                        + "Book the same amount again from the bank account, with code " + hold.code();
                }
            }
        }
        return null;
    }

    /** Amount of a transfer that is not refunded. */
    static long net(final Transfer row) {
        return row.amount() - row.refunded();
    }

    /** The next run does not read these rows again, so the notes and a mark on the payout's run keep the question. */
    private static void ask(final Books books, final Plan plan, final Payout payout, final Transfer booked, final List<Transfer> later,
        final Consumer<Payout> asked) {
        new PayoutReader(books).complete(List.of(payout));
        final List<Transfer> possibleReturns = possibleReturns(
            later.stream().filter(row -> !payout.possibleReturns.deposits.contains(row.id())).toList(),
            payout.hold);
        if (possibleReturns.isEmpty() || payout.money != Payout.Money.WITH_MERCHANT) {
            return;
        }
        if (plan != null) {
            final Runs runs = new Runs(books, payout.controlAccount());
            final Run run = runs.of(payout.number.bookDate());
            books.require("a note on a payout", payout.possibleReturns.ask(payout, possibleReturns));
            books.require("a mark", run == null ? List.of() : List.of(runs.attributeMark(plan, run, RunAttribute.WATCHED, 0)));
        }
        payout.possibleReturns = payout.possibleReturns.with(possibleReturns, booked);
        asked.accept(payout);
    }

    /**
     * Pairs the returns since a payout with the transfers that they have used. Returns false if the node lacks rows.
     *
     * @param unused  receives the transfers that no return has used
     * @param lacking receives the returns whose transfer is gone
     */
    private static boolean match(final Books books, final Transfer hold, final List<Transfer> unused, final List<Transfer> lacking) {
        final long merchant = hold.debitAccountId();
        return books.walk(Statement.of(merchant).creditsOnly().fromNs(hold.timestampNs()), row -> {
            if (mayBeOne(row, hold.creditAccountId(), merchant)) {
                if (!removeOne(lacking, booked -> booked.userData64() == net(row) && row.code() == hold.code())) {
                    unused.add(row);
                }
            } else if (Step.of(row.id(), merchant) == Step.RETURN && row.userData64() != 0
                && !removeOne(unused, each -> net(each) == row.userData64() && each.code() == hold.code())
                && !removeOne(unused, each -> each.amount() == row.userData64())
                && !Step.date(row.id()).isBefore(Step.date(hold.id()))) { // an earlier payout can have used an earlier transfer
                lacking.add(row);
            }
        });
    }

    private static boolean removeOne(final List<Transfer> rows, final Predicate<Transfer> which) {
        return rows.stream().filter(which).findFirst().map(rows::remove).orElse(false);
    }

    /**
     * Finds the transfers that can be a payout's return. Those with another code are evidently other money if each is
     * larger than the payout, or if together they are less than half of it.
     */
    private static List<Transfer> possibleReturns(final List<Transfer> rows, final Transfer hold) {
        final List<Transfer> possible = rows.stream().filter(row -> row.code() == hold.code() || net(row) <= hold.amount()).toList();
        final long sum = possible.stream().mapToLong(ManualReturns::net).sum();
        return sum < hold.amount() - sum && possible.stream().noneMatch(row -> row.code() == hold.code()) ? List.of() : possible;
    }

    /** Returns true if a transfer has the very amount of an earlier payout that settlement has not given back. */
    private static boolean isOfAnother(final Transfer row, final List<Transfer> holds, final List<Transfer> returns) {
        return holds.stream().anyMatch(hold -> hold.amount() == net(row) && hold.timestampNs() < row.timestampNs()
            && returns.stream().noneMatch(booked -> Step.date(booked.id()).equals(Step.date(hold.id()))));
    }

    private static List<Transfer> records(final Books books, final Step step, final List<LocalDate> dates, final long merchant) {
        return books.records(dates.stream().map(date -> step.id(date, merchant)).toList()).stream()
            .filter(record -> record.result() == Reason.OK).toList();
    }

    private static boolean mayBeOne(final StatementRow row, final long bank, final long merchant) {
        return row.debitAccountId() == bank && (row.kind().equals("transfer") || row.kind().equals("capture")) && net(row) > 0
            && Step.of(row.id(), merchant) == null;
    }

    private static boolean isUndoing(final Transfer row) {
        return row.kind().equals("reverse") || row.kind().equals("refund");
    }
}
