package io.suanpan.backoffice.settle.calculation;

import java.util.Arrays;

/** Sums over the merchants of a run. Main thread. */
public final class Totals {
    private final long[] lines = new long[Line.ALL.size()];
    private long statements;
    private long payouts;
    private long total;
    private long withheld;

    public void onStatement(final long[] own, final long ownWithheld) {
        withheld = Math.addExact(withheld, ownWithheld);
        statements++;
        Arrays.setAll(lines, line -> Math.addExact(lines[line], own[line]));
    }

    public void onPayout(final long amount) {
        payouts++;
        total = Math.addExact(total, amount);
    }

    public long line(final Line line) {
        return lines[line.ordinal()];
    }

    public long withheld() {
        return withheld;
    }

    public long statements() {
        return statements;
    }

    public long payouts() {
        return payouts;
    }

    public long total() {
        return total;
    }
}
