package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ring.Await;
import org.junit.jupiter.api.Test;

class HostCheckpointsTest {
    private static final Command COMMAND = SuanpanTest.account(1);

    /** Each names the digest of the one before; a wrong one would stop the engine. */
    @Test
    void shouldSendOneWheneverEnoughCommandsCame() {
        try (Suanpan engine = open()) {
            for (int round = 1; round <= 3; round++) {
                final long expected = 11L * round;
                for (int i = 0; i < 10; i++) {
                    assertEquals(expected - 11, engine.host().checkpoint(10));
                    engine.execute(COMMAND);
                }
                Await.until("a checkpoint", () -> engine.host().checkpoint(10) == expected);
                assertEquals(expected, engine.status().checkedSequence());
            }
            assertNull(engine.status().fault());
        }
    }

    @Test
    void shouldSendNoneWhereNoneAreWanted() {
        try (Suanpan engine = open()) {
            engine.execute(COMMAND);
            assertEquals(0, engine.host().checkpoint(0));
            assertEquals(2, engine.execute(SuanpanTest.account(2)).sequence());
        }
    }

    private static Suanpan open() {
        return Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(10).holds(10)));
    }
}
