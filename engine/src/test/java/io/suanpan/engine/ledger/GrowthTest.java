package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.model.Stamped;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.state.StateCapture;
import io.suanpan.engine.state.StateException;
import io.suanpan.engine.state.StatePages;
import io.suanpan.engine.state.StateTable;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.CommandStream;
import io.suanpan.engine.stream.Seeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tables that grow, together with snapshots and with ledgers that were large from the start. {@link LedgerOracleTest} and
 * {@link RecallTest} compare growing tables with the model.
 */
@Tag(Campaign.SCALED)
class GrowthTest {
    private static final int WORLDS = Campaign.size(20, 30);
    private static final int COMMANDS = 1_500;
    private static final int IMAGES = 1 << 12;

    /** The restored ledger begins with the first sizes, as after a restart. */
    @Test
    void shouldContinueFromAStateWithTablesThatHaveGrown() {
        final long first = Seeds.next(GrowthTest.class);
        for (long seed = first; seed < first + WORLDS; seed++) {
            final CommandStream stream = new CommandStream(seed).confirming().growing();
            final LedgerContext context = stream.world().context();
            final FramedLedger live = new FramedLedger(context);
            stream.batches(COMMANDS).forEach(live::apply);
            final StateCapture capture = new StateCapture(live.ledger().tables(), new ImageMemory(IMAGES, IMAGES));
            live.ledger().begin(capture);
            final FramedLedger restored = new FramedLedger(StateCopy.of(live.ledger()).restored(context, capture), IMAGES);
            live.ledger().endCapture();
            assertEquals(live.ledger().sizes(), restored.ledger().sizes());
            for (final List<Stamped> batch : stream.batches(COMMANDS)) {
                assertEquals(live.apply(batch), restored.apply(batch), "-Dsuanpan.seed=" + seed);
            }
            assertEquals(live.digest(), restored.digest(), "-Dsuanpan.seed=" + seed);
        }
    }

    /** Nothing was forgotten or refused before the growth. */
    @Test
    void shouldDecideLikeALedgerThatWasLargeFromTheStart() {
        final long first = Seeds.next(GrowthTest.class);
        for (long seed = first; seed < first + WORLDS; seed++) {
            final CommandStream stream = new CommandStream(seed).confirming();
            final TableRows small = rows(3 * COMMANDS);
            final FramedLedger growing = new FramedLedger(context(stream, small));
            final FramedLedger large = new FramedLedger(context(stream, rows(6 * COMMANDS)));
            boolean hasGrown = false;
            for (final List<Stamped> batch : stream.batches(4 * COMMANDS)) {
                final Stamped last = batch.get(0);
                final boolean isFree = last.command().operation() == Operation.CHECKPOINT;
                final List<Stamped> next = !isFree ? batch : List.of(new Stamped(
                    Command.of(Operation.GROW).sizes(rows(6 * COMMANDS)).build(), last.timestamp(), last.sequence()));
                if (!hasGrown && last.sequence() > COMMANDS) {
                    break; // this stream has no place for a growth
                }
                hasGrown |= isFree;
                assertEquals(large.apply(next), growing.apply(next), "-Dsuanpan.seed=" + seed);
            }
            assertEquals(large.digest(), growing.digest(), "-Dsuanpan.seed=" + seed);
        }
    }

    private static TableRows rows(final int rows) {
        return TableRows.of(table -> Math.min(rows, table.most()));
    }

    private static LedgerContext context(final CommandStream stream, final TableRows sizes) {
        return LedgerContext.of(stream.world().context().parameters()).accounts(sizes.of(LedgerTable.ACCOUNTS))
            .transfers(sizes.of(LedgerTable.TRANSFERS)).holds(sizes.of(LedgerTable.HOLDS)).groups(sizes.of(LedgerTable.GROUPS))
            .closings(sizes.of(LedgerTable.CLOSINGS)).velocities(sizes.of(LedgerTable.VELOCITIES));
    }

    @Test
    void shouldLoseACaptureWhoseTablesGrow() {
        final CommandStream stream = new CommandStream(1);
        final FramedLedger ledger = new FramedLedger(stream.world().context());
        stream.batches(COMMANDS).forEach(ledger::apply);
        final StateCapture running = new StateCapture(ledger.ledger().tables(), new ImageMemory(IMAGES, IMAGES));
        final StateCapture late = new StateCapture(ledger.ledger().tables(), new ImageMemory(IMAGES, IMAGES));
        ledger.ledger().begin(running);
        final Stamped grow = new Stamped(Command.of(Operation.GROW).sizes(TableRows.of(table -> COMMANDS)).build(),
            ledger.timestamp() + 1, ledger.sequence() + 1);
        ledger.apply(List.of(grow));
        assertThrows(StateException.class, new StatePages(running, StateTable.BLOCK)::next);
        ledger.ledger().endCapture();
        ledger.ledger().begin(late);
        assertThrows(StateException.class, new StatePages(late, StateTable.BLOCK)::next);
        ledger.ledger().endCapture();
    }

    @Test
    void shouldLoseACaptureThatLacksTheTableOfTheFirstRule() {
        final FramedLedger ledger = new FramedLedger(new LedgerContext().accounts(10).transfers(100).holds(10));
        final StateCapture late = new StateCapture(ledger.ledger().tables(), new ImageMemory(IMAGES, IMAGES));
        ledger.apply(List.of(new Stamped(Command.of(Operation.SET_RULE).rule("free").fees(List.of()).build(), 1, 1)));
        ledger.ledger().begin(late);
        assertThrows(StateException.class, new StatePages(late, StateTable.BLOCK)::next);
    }

    @Test
    void shouldSayHowMuchHeapIsNeeded() {
        final TableRows more = TableRows.of(table -> table == LedgerTable.ACCOUNTS ? 5_000_000 : 0);
        final LedgerContext context = new LedgerContext().accounts(10_000).transfers(10_000).holds(10_000);
        assertNull(context.sizes().obstacle(more, 2L << 30));
        final String obstacle = context.sizes().obstacle(more, 1L << 30);
        assertNotNull(obstacle);
        assertTrue(obstacle.startsWith("memory: to grow to accounts 5000000, "), obstacle);
        assertTrue(obstacle.matches(".* Start with SUANPAN_HEAP=[0-9]+m"), obstacle);
        assertNull(context.sizes().obstacle(TableRows.of(table -> 10), 1L << 30), "smaller sizes have no effect");
    }
}
