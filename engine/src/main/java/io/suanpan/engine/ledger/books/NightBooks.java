package io.suanpan.engine.ledger.books;

import io.suanpan.engine.acts.Night;
import io.suanpan.engine.acts.NightNote;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.state.StateException;
import io.suanpan.engine.state.StateScalars;
import io.suanpan.engine.state.StateTable;
import io.suanpan.engine.state.StateTables;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Part of the {@link Books} that keeps the {@link NightNote}s. A row is a book date, and one word for each step:
 * {@code count + state·2^28 + seconds·2^31}. The date decides the place, and a newer date replaces an older one. A ledger without
 * notes has no such table in its state. A change allocates; no payment reads a note.
 */
public final class NightBooks {
    private static final String ROWS = "nights.rows";
    private static final int DIGEST_KIND = 21;
    private static final long NS_PER_S = 1_000_000_000;
    private static final int ROW = 8;
    private static final int STATE_SHIFT = 28;
    private static final int TIME_SHIFT = 31;
    private static final long WITHOUT_TIME = (1L << TIME_SHIFT) - 1;

    private final long[] words = new long[Night.REMEMBERED * ROW];
    private final StateTable state = new StateTable("nights", words, 0);
    private final long[] before = new long[ROW];
    private final StateDigest digest;
    private final UndoLog undo;
    private int rows;
    /** True if the newest capture has the table. */
    private boolean isCaptured;
    /** Null = the table has changed since. */
    private List<Night> nights = List.of();

    NightBooks(final StateDigest digest, final UndoLog undo) {
        this.digest = digest;
        this.undo = undo;
    }

    /** Takes a note. One that repeats the last note of its step, or whose place has a newer date, changes nothing. */
    public void set(final NightNote note, final long timestamp) {
        final int at = note.bookDate() % Night.REMEMBERED * ROW;
        final int word = at + 1 + note.step().ordinal();
        final long value = note.count() | (long) note.state().ordinal() << STATE_SHIFT;
        if (words[at] > note.bookDate() || (words[at] == note.bookDate() && (words[word] & WITHOUT_TIME) == value)) {
            return;
        }
        if (isCaptured) {
            undo.keep(state, at, ROW);
        }
        System.arraycopy(words, at, before, 0, ROW);
        before[ROW - 1] = at; // no step has this word
        undo.pushWords(UndoLog.NIGHT, before);
        digest.leave(hash(at));
        if (words[at] != note.bookDate()) {
            rows += words[at] == 0 ? 1 : 0;
            Arrays.fill(words, at, at + ROW, 0);
            words[at] = note.bookDate();
        }
        words[word] = value | (timestamp / NS_PER_S) << TIME_SHIFT;
        digest.enter(hash(at));
        nights = null;
    }

    /** Undoes the newest change. The books restore the digest. */
    void takeBack() {
        undo.popInto(before, 0, ROW);
        System.arraycopy(before, 0, words, (int) before[ROW - 1], ROW - 1);
        rows -= before[0] == 0 ? 1 : 0;
        nights = null;
    }

    /** The newest nights, oldest first. It is the same object until a note changes. */
    public List<Night> all() {
        if (nights == null) {
            final long newest = places().mapToLong(at -> words[at]).max().orElse(0);
            nights = places().filter(at -> words[at] > Math.max(0, newest - Night.REMEMBERED)).mapToObj(this::night)
                .sorted(Comparator.comparingInt(Night::bookDate)).toList();
        }
        return nights;
    }

    public void addTo(final StateTables tables) {
        if (rows > 0) {
            tables.add(state);
        }
    }

    /** Stores the number of rows, when a capture begins. */
    public void note(final StateScalars scalars) {
        isCaptured = rows > 0;
        if (isCaptured) {
            scalars.put(ROWS, rows);
        }
    }

    /** Gives empty books the table of a state. */
    public void size(final StateScalars scalars) {
        rows = (int) scalars.getOrZero(ROWS);
    }

    /** Continues from the table. Returns the sum of the hashes of all rows. */
    public long restore() {
        if (places().filter(at -> words[at] != 0).count() != rows) {
            throw new StateException("nights: the table must have " + rows + " rows");
        }
        nights = null;
        return places().mapToLong(this::hash).sum();
    }

    private static IntStream places() {
        return IntStream.range(0, Night.REMEMBERED).map(row -> row * ROW);
    }

    private Night night(final int at) {
        final int date = (int) words[at];
        final List<NightNote> notes = Stream.of(NightStep.values()).map(step -> {
            final long value = words[at + 1 + step.ordinal()] & WITHOUT_TIME;
            return new NightNote(date, step, State.values()[(int) (value >>> STATE_SHIFT)], value & NightNote.MOST_COUNT);
        }).toList();
        return new Night(date, notes, Stream.of(NightStep.values()).map(step -> words[at + 1 + step.ordinal()] >>> TIME_SHIFT).toList());
    }

    /** Hash of a row; 0 = it is empty. */
    private long hash(final int at) {
        long terms = 0;
        for (int word = 0; word < ROW; word++) {
            terms += words[at + word] * Mixing.key(word + 1);
        }
        return terms == 0 ? 0 : Mixing.mix(DIGEST_KIND * Mixing.key(0) + terms);
    }
}
