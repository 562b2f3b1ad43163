package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.LedgerContext;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counts of orders and of their legs. */
class OrderCountTest {
    private final Suanpan engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(3).transfers(100).holds(10)));

    @BeforeEach
    void openAccounts() {
        Stream.of(1, 2, 3).forEach(id -> engine.execute(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(1).code(1).build()));
    }

    @AfterEach
    void close() {
        engine.close();
    }

    @Test
    void shouldCountAPaymentWithLegsOnce() {
        final CommandBuilder[] batch = {move(Operation.TRANSFER, 1, 1), move(Operation.TRANSFER, 2, 1).flags(TransferFlags.LINKED),
            move(Operation.TRANSFER, 2, 2).flags(TransferFlags.LINKED), move(Operation.TRANSFER, 2, 3),
            move(Operation.HOLD, 3, 1).flags(TransferFlags.LINKED), move(Operation.TRANSFER, 3, 2), move(Operation.HOLD, 4, 1),
            move(Operation.TRANSFER, 5, 1).debitAccountId(9)};
        requireCounts(3, 5, batch);
        requireCounts(3, 5, batch);
    }

    @Test
    void shouldCountFeesAsLegsAndNoDryRun() {
        requireCounts(1, 2, Command.of(Operation.SET_RULE).rule("r").fees(List.of(Fee.to(3, 2).withRatePpm(6_000))),
            move(Operation.PAY, 1, 1).rule("r"), move(Operation.PAY, 2, 1).rule("r").flags(TransferFlags.DRY_RUN));
    }

    private void requireCounts(final long orders, final long legs, final CommandBuilder... batch) {
        engine.execute(Stream.of(batch).map(CommandBuilder::build).toList());
        engine.execute(Command.of(Operation.LOOKUP_ACCOUNT).id(1).build());
        assertEquals(List.of(orders, legs), List.of(engine.status().results().orders(), engine.status().results().legs()));
    }

    private static CommandBuilder move(final Operation operation, final long id, final int leg) {
        return Command.of(operation).id(LegIds.leg(Id128.of(id), leg)).debitAccountId(1).creditAccountId(2).amount(100).ledger(1).code(1);
    }
}
