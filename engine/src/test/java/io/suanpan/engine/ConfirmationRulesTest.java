package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.LedgerContext;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Books under older rules know no unconfirmed money, so that the release before can still read them. */
class ConfirmationRulesTest {
    @Test
    void shouldRefuseTheFlagAndBothCommandsUnderRules7() {
        final SuanpanContext context = new SuanpanContext().ledger(new LedgerContext().accounts(1).transfers(1).holds(1));
        final Command opening = Command.of(Operation.OPEN_ACCOUNT).id(2).flags(AccountFlags.NEEDS_CONFIRMATION).ledger(156).code(1).build();
        try (Suanpan engine = Suanpan.open(context.state(empty -> empty.rules(RulesVersion.V7)))) {
            final long digest = engine.status().digest();
            for (final Command newer : List.of(opening, between(Operation.CONFIRM), between(Operation.UNCONFIRM))) {
                final String text = assertThrows(IllegalArgumentException.class, () -> engine.execute(newer)).getMessage();
                assertTrue(text.contains("needs newer rules than version 7"), text);
            }
            assertEquals(digest, engine.status().digest());
        }
    }

    private static Command between(final Operation operation) {
        return Command.of(operation).id(1).debitAccountId(1).creditAccountId(2).amount(5).ledger(156).code(1).build();
    }
}
