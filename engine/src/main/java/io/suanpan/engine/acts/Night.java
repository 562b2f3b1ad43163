package io.suanpan.engine.acts;

import io.suanpan.engine.acts.NightNote.State;
import java.util.List;

/**
 * Notes that a ledger has about the night after one book date. Immutable.
 *
 * @param bookDate epoch day
 * @param notes    one for each {@link NightStep}, in their order
 * @param timesS   for each note, the time of its last change in seconds since 1970; 0 = there was none
 */
public record Night(int bookDate, List<NightNote> notes, List<Long> timesS) {
    /** Number of book dates that a ledger remembers. */
    public static final int REMEMBERED = 512;

    /** Note of a step; its state is {@link State#NONE} if none was given. */
    public NightNote note(final NightStep step) {
        return notes.get(step.ordinal());
    }
}
