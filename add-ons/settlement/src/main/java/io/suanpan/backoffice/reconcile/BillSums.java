package io.suanpan.backoffice.reconcile;

import io.suanpan.input.bill.BillRow;
import io.suanpan.input.bill.BillTotals;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import io.suanpan.input.file.BadInputException;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;

/** Counts and sums of a bill's rows by kind, in minor units, and our postings of the kinds whose sums are compared. */
public final class BillSums {
    private final long[] rows = new long[Kind.values().length];
    private final BigInteger[] theirs = new BigInteger[rows.length];
    private final long[] ours = new long[rows.length];
    private final long[] matched = new long[rows.length];
    private BigInteger net = BigInteger.ZERO;
    private final LongAdder keyed = new LongAdder();
    private long moved;

    BillSums() {
        Arrays.fill(theirs, BigInteger.ZERO);
    }

    public long rows(final Kind kind) {
        return rows[kind.ordinal()];
    }

    /** Sum of the rows, whatever their status. Fees include those that stand in other rows. */
    public BigInteger theirs(final Kind kind) {
        return theirs[kind.ordinal()];
    }

    /** As {@link #theirs}, for a sum that is booked or compared as one amount. */
    public long amount(final Kind kind) {
        if (theirs(kind).bitLength() >= Long.SIZE - 1) {
            throw new BadInputException("the bill's rows of the kind " + kind.text() + " add up to more than 2^62; check their unit");
        }
        return theirs(kind).longValue();
    }

    /** Change of what the channel owes, by all rows that have moved money. */
    public BigInteger net() {
        return net.subtract(theirs(Kind.FEE));
    }

    /** Change of what the channel owes by the rows of this shard that become items, modulo 2^64. */
    public long moved() {
        return moved;
    }

    /** Amount by which the bill's rows exceed ours, each weighted by its key, modulo 2^64. */
    public long keyed() {
        return keyed.sum();
    }

    /** Number of rows that the map leaves out. */
    public long leftOut(final BillTotals totals) {
        return totals.rows() + totals.ignored() - LongStream.of(rows).sum();
    }

    /** Part of a sum that our postings have. */
    public long matched(final Kind kind) {
        return matched[kind.ordinal()];
    }

    void onMatched(final Kind kind, final long amount) {
        matched[kind.ordinal()] = amount;
    }

    long ours(final Kind kind) {
        return ours[kind.ordinal()];
    }

    void onRow(final BillRow row) {
        if (row.kind() == Kind.OTHER && row.status() != Status.SUCCESS) {
            return; // it counts only as the undoing of another row, or as an item
        }
        rows[row.kind().ordinal()]++;
        theirs[row.kind().ordinal()] = theirs(row.kind()).add(BigInteger.valueOf(row.amount()));
        onDue(row);
        moved += row.status() == Status.SUCCESS && !row.kind().isSummed() ? row.kind().sign() * row.amount() : 0;
    }

    /** Counts a row of the bill before the matching gets it, and returns it. */
    Row onTheirs(final Row row) {
        keyed.add(row.status() == Status.SUCCESS ? row.keyed(row.moved()) : 0);
        return row;
    }

    /** The same for one of ours. Any thread. */
    Row onOurs(final Row row) {
        keyed.add(-row.keyed(row.moved()));
        return row;
    }

    /** Counts a row that undoes a movement. Only the other rows of its order tell whether a failed row does. */
    void onUndoing(final Row row) {
        moved += row.moved();
        keyed.add(row.keyed(row.moved()));
        if (row.kind() != Kind.REFUND) {
            net = net.add(BigInteger.valueOf(row.moved()));
        }
    }

    /** Counts a row only for what the channel will remit. */
    void onDue(final BillRow row) {
        if (row.status() == Status.UNDONE) {
            net = net.add(BigInteger.valueOf(row.amount()));
        } else if (row.status() == Status.SUCCESS && row.kind() != Kind.FEE) {
            net = net.add(BigInteger.valueOf(row.kind().sign() * row.amount()));
        }
    }

    /** Adds the rows of one file. */
    void add(final BillSums file) {
        Arrays.setAll(rows, kind -> rows[kind] + file.rows[kind]);
        Arrays.setAll(theirs, kind -> theirs[kind].add(file.theirs[kind]));
        net = net.add(file.net);
        moved += file.moved;
        keyed.add(file.keyed());
    }

    void onTotals(final BillTotals totals, final int decimals) {
        if (totals.fees() != null) {
            theirs[Kind.FEE.ordinal()] = totals.fees().setScale(decimals, RoundingMode.HALF_UP).unscaledValue();
        }
    }

    synchronized void onPosting(final Kind kind, final long credited) {
        ours[kind.ordinal()] += credited;
    }
}
