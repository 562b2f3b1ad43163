package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.engine.acts.Night;
import io.suanpan.engine.acts.NightNote;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.state.StateCapture;
import io.suanpan.engine.state.StateException;
import io.suanpan.engine.state.StatePages;
import io.suanpan.engine.state.StateTable;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Notes of nights in the ledger: their window, digest, undo, capture and restore. */
class NightNotesTest {
    private static final int DATE = 20_000;

    private final LedgerContext context = new LedgerContext().accounts(4).transfers(16).holds(1);
    private final BookRig rig = new BookRig(context);
    private final Ledger ledger = rig.ledger.ledger();
    private final Books books = ledger.books;

    @Test
    void shouldKeepTheLastNoteOfEachStepWithTheTimeOfItsChange() {
        note(DATE + 1, NightStep.SETTLED, State.WAITING, 0);
        note(DATE, NightStep.DIFFERENCES, State.WAITING, Long.MAX_VALUE);
        rig.pass(5_000_000_000L);
        note(DATE + 1, NightStep.SETTLED, State.DONE, 7);
        note(DATE, NightStep.DIFFERENCES, State.WAITING, Long.MAX_VALUE);
        final List<Night> nights = LedgerNames.nights(ledger);
        assertEquals(new NightNote(DATE, NightStep.DIFFERENCES, State.WAITING, NightNote.MOST_COUNT),
            nights.get(0).note(NightStep.DIFFERENCES));
        assertEquals(new NightNote(DATE + 1, NightStep.SETTLED, State.DONE, 7), nights.get(1).note(NightStep.SETTLED));
        assertEquals(List.of(List.of(0L, 0L, 0L, 0L, 1L, 0L), List.of(0L, 6L, 0L, 0L, 0L, 0L)),
            nights.stream().map(Night::timesS).toList());
    }

    @Test
    void shouldKeepOnlyTheNewestDates() {
        List.of(DATE - 1, DATE, DATE + 1, DATE + Night.REMEMBERED, DATE).forEach(date -> note(date, NightStep.PROVED, State.DONE, 0));
        assertEquals(List.of(DATE + 1, DATE + Night.REMEMBERED), LedgerNames.nights(ledger).stream().map(Night::bookDate).toList());
    }

    @Test
    void shouldIgnoreNotesUnderReleasedRules() {
        books.rules(RulesVersion.V2);
        final long digest = books.digest(0, 0);
        note(DATE, NightStep.SETTLED, State.DONE, 7);
        assertEquals(List.of(), LedgerNames.nights(ledger));
        assertEquals(digest, books.digest(0, 0));
    }

    @Test
    void shouldUndoNotes() {
        final List<StateTable> tables = ledger.tables().list();
        final long digest = books.digest(0, 0);
        books.begin();
        books.nights.set(new NightNote(DATE, NightStep.CARRIED, State.WAITING, 1), 0);
        books.nights.set(new NightNote(DATE + Night.REMEMBERED, NightStep.SETTLED, State.DONE, 1), 0);
        assertNotEquals(digest, books.digest(0, 0));
        books.rollback();
        assertEquals(List.of(), LedgerNames.nights(ledger));
        assertEquals(tables, ledger.tables().list());
        assertEquals(digest, books.digest(0, 0));
    }

    /** The first capture has no table of notes. */
    @Test
    void shouldRestoreTheNotesOfTheMomentOfACapture() {
        for (int round = 0; round < 3; round++) {
            final List<Night> atCapture = LedgerNames.nights(ledger);
            final StateCopy captured = StateCopy.empty(ledger);
            final StateCapture capture = new StateCapture(ledger.tables(), new ImageMemory(1 << 14, 1 << 14));
            ledger.begin(capture);
            note(DATE, NightStep.SETTLED, State.DONE, round);
            note(DATE + round, NightStep.PROVED, State.STOPPED, 1);
            final StatePages pages = new StatePages(capture, StateTable.BLOCK * 1_024);
            while (captured.takeNext(pages)) {
                pages.drain();
            }
            ledger.endCapture();
            assertEquals(atCapture, LedgerNames.nights(captured.restored(context, capture)));
            if (round > 0) {
                captured.flip("nights", round == 1 ? DATE % Night.REMEMBERED * 8 + 2 : 3);
                assertThrows(StateException.class, () -> captured.restored(context, capture));
            }
        }
    }

    private void note(final int date, final NightStep step, final State state, final long count) {
        rig.ok(new NightNote(date, step, state, count).command().toBuilder());
    }
}
