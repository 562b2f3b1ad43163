package io.suanpan.backoffice.reconcile;

import io.suanpan.input.bill.BillTotals;
import io.suanpan.input.bill.Kind;
import java.math.BigInteger;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Result of a reconciliation.
 *
 * @param tallies     counts and sums of the groups that have matches
 * @param isComplete  whether the book date is closed, so that our side is final; as in the export
 * @param ourRows     number of account lines that a bill can contain, including postings, holds and their ends
 * @param bill        rows and fees of the bill
 * @param notCompared number of account lines that no bill contains: settlements, costs, corrections and other codes
 * @param unsettled   number of holds without a capture that the bill does not have either: live and released ones
 */
public record Summary(Map<Group, Tally> tallies, boolean isComplete, long ourRows, BillTotals bill, long notCompared, long unsettled,
    BillSums sums) {
    /** Matches with one outcome and of one kind. */
    public record Group(MatchOutcome outcome, Kind kind) {}

    /** Count of matches and of the duplicates among them, and the sum of each side in minor units. */
    public record Tally(long count, long duplicates, BigInteger ours, BigInteger theirs) {
        static final Tally NONE = new Tally(0, 0, BigInteger.ZERO, BigInteger.ZERO);

        static Tally of(final Match match) {
            return new Tally(1, match.duplicate() ? 1 : 0, BigInteger.valueOf(match.ourAmount()), BigInteger.valueOf(match.theirAmount()));
        }

        Tally plus(final Tally other) {
            return new Tally(count + other.count, duplicates + other.duplicates, ours.add(other.ours), theirs.add(other.theirs));
        }
    }

    /** Counts and sums of the matches with a result. */
    public Tally tally(final MatchOutcome outcome, final Kind kind) {
        return tallies.getOrDefault(new Group(outcome, kind), Tally.NONE);
    }

    /** Sum of the bill's rows of a kind that are not equal. */
    public BigInteger open(final Kind kind) {
        return Stream.of(MatchOutcome.values()).filter(outcome -> outcome != MatchOutcome.EQUAL)
            .map(outcome -> tally(outcome, kind).theirs())
            .reduce(BigInteger.ZERO, BigInteger::add);
    }

    /** Returns true if everything matches: no differences and no duplicate keys. */
    public boolean isEqual() {
        return duplicates() == 0 && tallies.keySet().stream().allMatch(group -> group.outcome == MatchOutcome.EQUAL);
    }

    /** Number of rows that both sides have alike. */
    public long equal() {
        return Stream.of(Kind.values()).mapToLong(kind -> tally(MatchOutcome.EQUAL, kind).count()).sum();
    }

    /** Number of matches that are duplicates: a side has their key more than once. */
    public long duplicates() {
        return tallies.values().stream().mapToLong(Tally::duplicates).sum();
    }
}
