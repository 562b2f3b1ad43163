package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.LedgerContext;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Bound that an embedded engine gives its day-cuts, and its refusals. */
class DayCutBoundTest {
    private final int today = (int) LocalDate.now(ZoneOffset.UTC).toEpochDay();
    private final SuanpanContext context = new SuanpanContext().ledger(new LedgerContext().accounts(1).transfers(1).holds(1));

    @Test
    void shouldRefuseMoreThanThreeDaysUnlessItIsMeant() {
        try (Suanpan engine = Suanpan.open(context)) {
            assertEquals(ResultCode.BOOK_DATE_TOO_FAR, engine.execute(cut(today + 5, 0)).code());
            assertEquals(ResultCode.OK, engine.execute(cut(today + 3, 0)).code());
            requireRefusal(engine, cut(DayCuts.LAST_DATE + 1, PageFlags.FAR_AHEAD), "must be 9999-12-31 or earlier");
            assertEquals(ResultCode.OK, engine.execute(cut(DayCuts.LAST_DATE, PageFlags.FAR_AHEAD)).code());
        }
    }

    @Test
    void shouldKeepACloserBoundByItsOwnClock() {
        try (Suanpan engine = Suanpan.open(context.clock(() -> 1).maxDaysAhead(3))) {
            assertEquals(ResultCode.BOOK_DATE_TOO_FAR, engine.execute(cut(4, 0).toBuilder().code(366).build()).code());
            assertEquals(ResultCode.OK, engine.execute(cut(3, 0)).code());
        }
    }

    @Test
    void shouldHaveNoBoundWithAClockOfItsOwn() {
        try (Suanpan engine = Suanpan.open(context.clock(() -> 1))) {
            assertEquals(ResultCode.OK, engine.execute(cut(today + 9_999, 0)).code());
        }
    }

    @Test
    void shouldKeepTheResultsOfOlderRulesAndNameWhatTheyLack() {
        try (Suanpan engine = Suanpan.open(context.state(empty -> empty.rules(RulesVersion.V2)))) {
            for (final Command newer : List.of(cut(today, PageFlags.FAR_AHEAD), Names.ofLedger(1).withName("x").command())) {
                requireRefusal(engine, newer, "needs newer rules than version 2");
            }
            requireRefusal(engine, cut(20_261_227, 0), "must be 9999-12-31 or earlier");
            assertEquals(ResultCode.OK, engine.execute(cut(today + 9_999, 0)).code());
        }
    }

    private static void requireRefusal(final Suanpan engine, final Command command, final String rule) {
        final String text = assertThrows(IllegalArgumentException.class, () -> engine.execute(command)).getMessage();
        assertTrue(text.contains(rule), text);
    }

    private static Command cut(final int date, final int flags) {
        return Command.of(Operation.DAY_CUT).bookDate(date).flags(flags).build();
    }
}
