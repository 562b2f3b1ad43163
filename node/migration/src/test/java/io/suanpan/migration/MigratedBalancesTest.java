package io.suanpan.migration;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.standalone.compose.OpeningException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Last check of a migration. */
class MigratedBalancesTest {
    @Test
    void shouldFindABalanceThatDiffers() {
        final MigratedBalances balances = new MigratedBalances(ledgerAfter(5));
        balances.requireEqual(ledgerAfter(5));
        assertThrows(OpeningException.class, () -> balances.requireEqual(ledgerAfter(6)));
    }

    private static Ledger ledgerAfter(final long amount) {
        final List<Ledger> ledgers = new ArrayList<>();
        try (Suanpan suanpan = Suanpan.open(
            new SuanpanContext().ledger(new LedgerContext().accounts(2).transfers(9).holds(1)).state(ledgers::add))) {
            suanpan.execute(List.of(Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(1).code(1).build(),
                Command.of(Operation.OPEN_ACCOUNT).id(2).ledger(1).code(1).build(),
                Command.of(Operation.TRANSFER).id(1).debitAccountId(1).creditAccountId(2).amount(amount).ledger(1).code(1).build()));
        }
        return ledgers.get(0);
    }
}
