package io.suanpan.engine.acts;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import java.time.LocalDate;
import java.util.Locale;

/**
 * State of one step of the end-of-day run that follows a book date. The ledger keeps it, so that every member shows the same; no money rule
 * reads it. It travels in the id of an {@link Operation#ACT}: {@code 21 + step·2^8 + state·2^16 + book date·2^32} in the lower half,
 * and the count in the upper half. The positions of the constants are their numbers.
 *
 * @param bookDate epoch day
 * @param count    see {@link NightStep}; a larger one than {@link #MOST_COUNT} becomes that
 */
public record NightNote(int bookDate, NightStep step, State state, long count) {
    /** Largest count. */
    public static final long MOST_COUNT = (1 << 28) - 1;

    private static final int MARK = 21;
    private static final NightStep[] STEPS = NightStep.values();
    private static final State[] STATES = State.values();

    /** State of a step. */
    public enum State {
        /** Nothing is known. */
        NONE,
        /** It waits for a file, or for an earlier step. */
        WAITING,
        /** It needs a person. */
        STOPPED,
        /** It is done. */
        DONE,
        /** The same step of a later date has made it needless. */
        COVERED,
        /** The plan does not have it. */
        OFF;

        /** Returns true if something remains to be done. */
        public boolean isOpen() {
            return this == NONE || this == WAITING || this == STOPPED;
        }

        /** Name in JSON. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Bounds the count. */
    public NightNote {
        count = count < 0 ? MOST_COUNT : Math.min(count, MOST_COUNT);
    }

    /** Returns true if the lower half of an act's id is that of a note. */
    public static boolean isNote(final long idLo) {
        final long date = idLo >>> Integer.SIZE;
        return (idLo & 0xFF) == MARK && step(idLo) < STEPS.length && state(idLo) < STATES.length && date > 0 && date <= DayCuts.LAST_DATE;
    }

    /** Reads the id of an act that {@link #isNote}. */
    public static NightNote of(final long idHi, final long idLo) {
        return new NightNote((int) (idLo >>> Integer.SIZE), STEPS[step(idLo)], STATES[state(idLo)], idHi);
    }

    /** Creates the command that gives this note to a ledger. */
    public Command command() {
        return Command.of(Operation.ACT)
            .id(new Id128(count, MARK | (long) step.ordinal() << 8 | (long) state.ordinal() << 16 | (long) bookDate << Integer.SIZE))
            .build();
    }

    /** Date, step and state, as the text format names the act. */
    public String text() {
        return "night " + LocalDate.ofEpochDay(bookDate) + ' ' + step.text() + ' ' + state.text();
    }

    private static int step(final long idLo) {
        return (int) idLo >>> 8 & 0xFF;
    }

    private static int state(final long idLo) {
        return (int) idLo >>> 16;
    }
}
