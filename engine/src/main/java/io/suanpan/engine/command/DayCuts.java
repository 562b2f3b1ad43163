package io.suanpan.engine.command;

import java.time.LocalDate;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Bound of {@code day_cut}, against a mistyped date that could never be taken back. A node writes its bound into the command
 * before the log has it. The ledger compares only what the command says, so nodes with different settings decide alike.
 * Allocates nothing.
 */
public final class DayCuts {
    /** Default bound, in days: enough for a cut from Friday to Monday in any time zone. */
    public static final int DAYS_AHEAD = 3;
    /** Widest bound, in days. No mistyped month is within it. */
    public static final int MOST_DAYS_AHEAD = 21;
    /** Advice if a request needs a book date, and the books have none. */
    public static final String NO_DATE = "these books have no date yet: set day-cut.at and day-cut.zone, or send a day_cut";
    /** Advice if the dates of a list reach back to orders that have none. */
    public static final String BEFORE_FIRST_DATE = "orders from before the first day-cut have no book date: "
        + "begin the list at the date of that cut, or leave the dates out";
    /** Last book date, 9999-12-31, as an epoch day. */
    public static final int LAST_DATE = (int) LocalDate.of(9999, 12, 31).toEpochDay();
    /** Bit of the operation in a set of operations. */
    public static final int BIT = 1 << Operation.DAY_CUT.number();

    /** A day-cut has its bound where other commands have a code; 0 = none. */
    public static final Field DAYS = Field.CODE;

    /** Bit beside the bound of a day-cut that came as text. Programs calculate their dates, but a person can mistype the year. */
    public static final int TYPED = 1 << 15;

    private static final int DAYS_OF_YEAR = 366;

    private DayCuts() {}

    /** Gives a bound to a command in a cluster's log, because a direct client writes none. No setting counts, so members decide alike. */
    public static void boundInLog(final UnsafeBuffer buffer, final int offset, final RulesVersion rules) {
        if (!rules.has(RuleChange.CLUSTER_BOUNDS_DAY_CUT)) {
            bound(buffer, offset, DAYS_OF_YEAR, rules);
        } else if (isDayCut(buffer, offset)) {
            bound(buffer, offset, days(buffer, offset, rules) == 0 ? DAYS_AHEAD : MOST_DAYS_AHEAD, rules);
        }
    }

    /**
     * Gives a well-formed command a bound, if it is a day-cut, and if the rules know bounds. A closer bound stays.
     *
     * @param days most days that the date may be ahead; 0 = no bound
     */
    public static void bound(final UnsafeBuffer buffer, final int offset, final int days, final RulesVersion rules) {
        if (days > 0 && isDayCut(buffer, offset) && rules.has(RuleChange.DAY_CUT_HAS_BOUND)) {
            final long given = days(buffer, offset, rules);
            DAYS.put(buffer, offset, 0, typed(buffer, offset, rules) | (given == 0 ? days : Math.min(given, days)));
        }
    }

    /** Marks the day-cuts of a batch that was parsed from text, if the rules know the mark. */
    public static void markTyped(final CommandBatch batch, final RulesVersion rules) {
        for (int i = 0; (batch.operations() & BIT) != 0 && i < batch.count(); i++) {
            if (isDayCut(batch.buffer(), i << CommandFrame.SHIFT) && rules.has(RuleChange.FIRST_CUT_IS_RECENT)) {
                DAYS.put(batch.buffer(), i << CommandFrame.SHIFT, 0, TYPED);
            }
        }
    }

    /**
     * Whether the date of a stamped day-cut is beyond its bound. Days count from the date of its timestamp in UTC.
     *
     * @param isFirst whether the books have no date yet. A date in the past would make their new payments old
     */
    public static boolean isTooFar(final UnsafeBuffer buffer, final int offset, final RulesVersion rules, final boolean isFirst) {
        final long days = days(buffer, offset, rules);
        final long ahead = CommandFrame.bookDate(buffer, offset) - TimeUnit.NANOSECONDS.toDays(CommandFrame.timestamp(buffer, offset));
        return days != 0 && (CommandFrame.flags(buffer, offset) & PageFlags.FAR_AHEAD) == 0
            && (ahead > days || (isFirst && typed(buffer, offset, rules) != 0 && -ahead > days));
    }

    /** Whether a command is a day-cut to a date after the last. No node takes one from a client, whatever its rules are. */
    public static boolean isBeyondLastDate(final UnsafeBuffer buffer, final int offset) {
        return isDayCut(buffer, offset) && CommandFrame.bookDate(buffer, offset) > LAST_DATE;
    }

    /** Whether a version of the rules accepts a command, as far as day-cuts are concerned. */
    public static boolean isAccepted(final UnsafeBuffer buffer, final int offset, final RulesVersion rules) {
        return !isDayCut(buffer, offset) || (rules.has(RuleChange.DAY_CUT_HAS_BOUND) ? !isBeyondLastDate(buffer, offset)
            : (CommandFrame.flags(buffer, offset) & PageFlags.FAR_AHEAD) == 0 && DAYS.lo(buffer, offset) == 0);
    }

    private static long days(final UnsafeBuffer buffer, final int offset, final RulesVersion rules) {
        return DAYS.lo(buffer, offset) - typed(buffer, offset, rules);
    }

    private static long typed(final UnsafeBuffer buffer, final int offset, final RulesVersion rules) {
        return rules.has(RuleChange.FIRST_CUT_IS_RECENT) ? DAYS.lo(buffer, offset) & TYPED : 0;
    }

    private static boolean isDayCut(final UnsafeBuffer buffer, final int offset) {
        return CommandFrame.operation(buffer, offset) == Operation.DAY_CUT.number();
    }
}
