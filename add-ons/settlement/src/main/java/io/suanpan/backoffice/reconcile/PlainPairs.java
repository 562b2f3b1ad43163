package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.sort.SortedLines;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Predicate;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Fast path of the {@link Matcher}, on the bytes of {@linkplain Row#line lines}. It only ever says <em>equal</em>: for a key that each side
 * has once, with the same order and the same money moved. It leaves all other rows untouched. For one use, on one thread.
 */
final class PlainPairs {
    // Cells of a line.
    private static final int ORDER = 1;
    private static final int SCOPE = 2;
    private static final int GUESS = 3;
    private static final int STATUS = 4;
    private static final int AMOUNT = 5;
    /** The sum of all rows in memory fits into a long. */
    private static final int MOST_DIGITS = 10;

    /** Rows by a hash of their keys. Keys that share one only miss the fast path. */
    private final Long2ObjectHashMap<Line> byKey;
    private final int[] ownCells = new int[AMOUNT + 2];
    private final int[] otherCells = new int[AMOUNT + 2];

    @SuppressWarnings("ArrayRecordComponent") // it is never compared
    private record Line(boolean isOurs, byte[] bytes, int start, int length, Line earlier) {}

    PlainPairs(final int expectedKeys) {
        byKey = new Long2ObjectHashMap<>(2 * expectedKeys, Hashing.DEFAULT_LOAD_FACTOR);
    }

    /** Takes a line, whose bytes must stay. All of ours come first. */
    void add(final boolean isOurs, final byte[] bytes, final int start, final int length) {
        long hash = 0;
        for (int at = start; bytes[at] != '\t'; at++) {
            hash = hash * 131 + bytes[at];
        }
        byKey.put(hash, new Line(isOurs, bytes, start, length, byKey.get(hash)));
    }

    /** Counts the equal pairs of the compared kinds, and passes on all other lines. */
    void divide(final Predicate<Kind> compared, final Partitions.Counts counts, final SortedLines ours, final SortedLines theirs)
        throws IOException {
        final long[] pairs = new long[Kind.values().length];
        final long[] sums = new long[pairs.length];
        for (final Line last : byKey.values()) {
            final Kind kind = Kind.ofLetter((char) last.bytes[last.start]);
            if (!last.isOurs && last.earlier != null && last.earlier.isOurs && last.earlier.earlier == null && compared.test(kind)
                && areEqual(last.earlier, last)) {
                long amount = 0;
                for (int at = otherCells[AMOUNT]; last.bytes[at] != '\t'; at++) {
                    amount = amount * 10 + last.bytes[at] - '0';
                }
                pairs[kind.ordinal()]++;
                sums[kind.ordinal()] = Math.addExact(sums[kind.ordinal()], amount);
                continue;
            }
            for (Line line = last; line != null; line = line.earlier) {
                (line.isOurs ? ours : theirs).add(new String(line.bytes, line.start, line.length, StandardCharsets.UTF_8));
            }
        }
        for (final Kind kind : Kind.values()) {
            if (pairs[kind.ordinal()] > 0) {
                final BigInteger sum = BigInteger.valueOf(sums[kind.ordinal()]);
                counts.tallies.put(new Summary.Group(MatchOutcome.EQUAL, kind), new Summary.Tally(pairs[kind.ordinal()], 0, sum, sum));
                counts.rows += 2 * pairs[kind.ordinal()];
            }
        }
    }

    private boolean areEqual(final Line own, final Line other) {
        findCells(own, ownCells);
        findCells(other, otherCells);
        return isSame(own, other, 0) && isSame(own, other, AMOUNT) && length(ownCells, AMOUNT) <= MOST_DIGITS
            && own.bytes[ownCells[STATUS]] == Status.SUCCESS.digit() && other.bytes[otherCells[STATUS]] == Status.SUCCESS.digit()
            && (length(otherCells, STATUS) > 1 ? isSameStep(own, other)
                : fits(own, other, ORDER) && (fits(own, other, SCOPE) || length(otherCells, GUESS) > 0));
    }

    /** The cell of the status ends with the call. Only {@link Row#ANY_CALL} has a sign. */
    private boolean isSameStep(final Line own, final Line other) {
        return isSame(own, other, ORDER) && isSame(own, other, SCOPE) && isSame(own, other, GUESS)
            && (other.bytes[otherCells[STATUS] + 2] == '-' || isSame(own, other, STATUS));
    }

    private boolean fits(final Line own, final Line other, final int cell) {
        return length(ownCells, cell) == 0 || length(otherCells, cell) == 0 || isSame(own, other, cell);
    }

    private boolean isSame(final Line own, final Line other, final int cell) {
        return Arrays.equals(own.bytes, ownCells[cell], ownCells[cell + 1], other.bytes, otherCells[cell], otherCells[cell + 1]);
    }

    private static int length(final int[] cells, final int cell) {
        return cells[cell + 1] - cells[cell] - 1;
    }

    private static void findCells(final Line line, final int[] starts) {
        starts[0] = line.start;
        for (int at = line.start, cell = 1; cell < starts.length; at++) {
            if (line.bytes[at] == '\t') {
                starts[cell++] = at + 1;
            }
        }
    }
}
