package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Returned payouts that a person has booked, as a transfer from the bank account to the merchant. Operators of 5dd34a37 had to, and their
 * scripts may go on. Whichever comes first, the merchant must get the money once. In doubt, a person decides.
 */
public final class ReturnsByHand {
    /** Runs, and days of any plan, whose payouts a transfer is compared with. */
    private static final int RUNS = 45;
    /** Most transfers in a message. */
    private static final int NAMED = 5;

    private ReturnsByHand() {}

    /**
     * Result of the search before settlement books a return.
     *
     * @param amount part that a person has given back, whole or less the bank's fee; 0 = nobody has
     * @param doubt  reason why that is not known; null = it is
     */
    record Found(long amount, String doubt) {}

    /** Whether a row of a merchant's statement has the form of such a transfer, or of its reversal. */
    public static boolean mayConcern(final StatementRow row, final long bank, final long merchant) {
        return mayBeOne(row, bank, merchant) || (row.creditAccountId() == bank && isUndoing(row));
    }

    /** Searches the transfers since a payout. One with the payout's amount is its return, whatever code a script has given it. */
    static Found before(final Books books, final Payout payout, final Transfer posting) {
        final List<Transfer> unused = new ArrayList<>();
        if (!match(books, payout.hold, unused, new ArrayList<>())
            && !books.walk(Statement.of(payout.number.account()).creditsOnly().fromNs(posting.timestampNs()), row -> {})) {
            throw new SettleException("the node lacks postings of account " + payout.number.account() + ", so it cannot tell if payout "
                + payout.number + " was given back already. Run suanpan history rebuild, and then this command again");
        }
        for (final Transfer row : unused) {
            if (posting.refunded() == 0 && (net(row) == posting.amount() || net(row) == posting.amount() - payout.fee())) {
                return new Found(net(row), null);
            }
        }
        final String suspects = posting.refunded() == posting.amount() ? null : suspects(unused, payout.hold);
        return new Found(0, suspects == null ? null
            : suspects + " from the bank account may have given it back already. If so, reverse that, or keep it and run settle --decide "
                + payout.number + " --as paid. If it is other money, book the return as one transfer of the payout's amount with code "
                + payout.hold.code());
    }

    /** Finds a transfer that may repeat a booked return, or a reversal that undoes one. Returns the problem; null = there is none. */
    public static String after(final Books books, final Runs runs, final LocalDate date, final long merchant,
        final List<StatementRow> rows) {
        final List<Run> all = runs.all();
        final List<LocalDate> dates = Stream.concat(all.subList(Math.max(0, all.size() - RUNS), all.size()).stream().map(Run::bookDate),
            date.minusDays(RUNS).datesUntil(date)).distinct().toList();
        final List<Transfer> returns = records(books, Step.RETURN, dates, merchant);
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
            final PayoutNumber number = PayoutNumber.ofStep(booked.id(), merchant);
            if (booked.userData64() == 0) {
                final String suspects = suspects(unused.stream().filter(row -> row.timestampNs() > booked.timestampNs()
                    && (net(row) == hold.amount() || !isOfAnother(row, holds, returns))).toList(), hold);
                if (suspects != null) {
                    return suspects + " may give back payout " + number + ", which was given back already. Reverse that. "
                        + "If it is other money, book it again through a clearing account";
                }
            } else if (rows.stream().anyMatch(row -> isUndoing(row) && row.timestampNs() > booked.timestampNs())) {
                final List<Transfer> lacking = new ArrayList<>();
                match(books, hold, new ArrayList<>(), lacking);
                if (lacking.stream().anyMatch(each -> each.id().equals(booked.id()))) {
                    return "the transfer that gave back payout " + number + " was reversed, so the merchant lacks that money. "
                        + "Book the same amount again from the bank account, with code " + hold.code();
                }
            }
        }
        return null;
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
     * Names the transfers that can be a payout's return; null = none can. Those with another code are evidently other money if each is
     * larger than the payout, or if together they are less than half of it.
     */
    private static String suspects(final List<Transfer> rows, final Transfer hold) {
        final List<Transfer> possible = rows.stream().filter(row -> row.code() == hold.code() || net(row) <= hold.amount()).toList();
        final long sum = possible.stream().mapToLong(ReturnsByHand::net).sum();
        return sum < hold.amount() - sum && possible.stream().noneMatch(row -> row.code() == hold.code()) ? null
            : possible.stream().limit(NAMED).map(row -> "transfer " + row.id()).collect(Collectors.joining(" and "));
    }

    /** Whether a transfer has the very amount of an earlier payout that settlement has not given back. */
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

    private static long net(final Transfer row) {
        return row.amount() - row.refunded();
    }
}
