package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Returned payouts that a person has booked, as a transfer from the bank account to the merchant. Operators of 5dd34a37 had to, and their
 * scripts may go on. Whichever comes first, the merchant must get the money once.
 */
public final class ReturnsByHand {
    /** Runs whose payouts a transfer is compared with. */
    private static final int RUNS = 45;

    private ReturnsByHand() {}

    /** Whether a row of a merchant's statement has the form of such a transfer. */
    public static boolean mayBeOne(final StatementRow row, final long bank, final long merchant) {
        return row.debitAccountId() == bank && row.kind().equals("transfer") && row.amount() > 0 && row.refunded() == 0
            && Step.of(row.id(), merchant) == null;
    }

    /** Amount of a payout that a person has given back since its posting, whole or less the bank's fee; 0 = nobody has. */
    static long before(final Books books, final Payout payout, final Transfer posting) {
        final long merchant = payout.number.account();
        final List<Long> amounts = new ArrayList<>();
        final boolean isWhole = books.walk(Statement.of(merchant).creditsOnly().fromNs(payout.hold.timestampNs()), row -> {
            if (mayBeOne(row, posting.creditAccountId(), merchant)
                && (row.amount() == posting.amount() || row.amount() == posting.amount() - payout.fee())) {
                amounts.add(row.amount());
            } else if (Step.of(row.id(), merchant) == Step.RETURN) { // one transfer stands for one return
                amounts.remove((Long) row.userData64());
            }
        });
        if (!isWhole && !books.walk(Statement.of(merchant).creditsOnly().fromNs(posting.timestampNs()), row -> {})) {
            throw new SettleException("the node lacks postings of account " + merchant + ", so it cannot tell if payout " + payout.number
                + " was given back already. Run suanpan history rebuild, and then this command again");
        }
        return amounts.isEmpty() ? 0 : amounts.get(0);
    }

    /** Finds a transfer that repeats a return which settlement has booked. Returns the problem; null = there is none. */
    public static String after(final Books books, final Runs runs, final long merchant, final List<StatementRow> transfers) {
        final List<Run> all = runs.all();
        final List<Transfer> records = books.records(all.subList(Math.max(0, all.size() - RUNS), all.size()).stream()
            .flatMap(run -> Stream.of(Step.RETURN, Step.RETURN_FEE).map(step -> step.id(run.bookDate(), merchant))).toList());
        // The rows do not show a later refund.
        final List<Transfer> unused = books.records(transfers.stream().map(Transfer::id).toList()).stream()
            .filter(row -> row.refunded() == 0)
            .filter(row -> records.stream().noneMatch(record -> record.result() == Reason.OK
                && record.userData64() == row.amount() && record.timestampNs() > row.timestampNs()))
            .toList();
        for (int i = 0; i < records.size(); i += 2) {
            final Transfer booked = records.get(i);
            final long fee = records.get(i + 1).result() == Reason.OK ? records.get(i + 1).amount() : 0;
            for (final Transfer row : unused) {
                if (booked.result() == Reason.OK && booked.userData64() == 0 && row.timestampNs() > booked.timestampNs()
                    && (row.amount() == booked.amount() || row.amount() == booked.amount() - fee)) {
                    return "transfer " + row.id() + " gives back payout " + PayoutNumber.ofStep(booked.id(), merchant)
                        + ", which was given back already. Reverse it. If it is other money, book it again in two parts";
                }
            }
        }
        return null;
    }
}
