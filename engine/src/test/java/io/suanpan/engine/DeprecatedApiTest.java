package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.engine.command.BalanceRecord;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Entry;
import io.suanpan.engine.command.EntryIds;
import io.suanpan.engine.command.EntryResult;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.IdTime;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.CommandLog;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.EntryHandler;
import java.util.List;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class DeprecatedApiTest {
    private static final Id128 ID = new Id128(3, 7);

    @Test
    void shouldTakeAnEntryAndAPaymentAsTheSame() {
        try (Suanpan suanpan = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(4).transfers(64).holds(4)))) {
            suanpan.execute(List.of(account(1), account(2)));
            final EntryResult paid = suanpan.execute(Entry.of(ID, leg(1, 2, 100), leg(2, 1, 5)));
            assertEquals(ResultCode.OK, paid.code());
            assertEquals(EntryIds.leg(ID, 2), paid.legs().get(1).id());
            assertEquals(ResultCode.EXISTS, suanpan.execute(Payment.of(ID, leg(1, 2, 100), leg(2, 1, 5))).code());

            assertEquals(2, suanpan.execute(Entry.of(Id128.of(8), leg(1, 2, 100), leg(2, 9, 5))).brokenLeg());
            assertEquals(100, suanpan.execute(Command.of(Operation.LOOKUP_ACCOUNT).id(2).build()).account().balances().creditsPosted());
        }
        assertThrows(IllegalArgumentException.class, () -> Entry.of(ID, account(1)));
    }

    @Test
    void shouldEncodeACommandOfTheShortConstructor() {
        final Command command = new Command(
            Operation.TRANSFER, Id128.ZERO, 0, 1, 2, 100, Id128.ZERO, Id128.ZERO, 0, 0, 0, 156, 1, 0, 0, 0, 0, 0, 0, 0, 0);
        final CommandBatch batch = new CommandBatch(1);
        command.encode(batch);
        assertEquals(leg(1, 2, 100), Command.decode(batch.buffer(), 0));
        assertEquals(leg(1, 2, 100), command);
    }

    @Test
    void shouldKeepTheAmountsOfABalanceRow() {
        final BalanceRecord row = new BalanceRecord(ID, new Balances(9, 8, 1, 2, 3, 4), 5, 6);
        assertEquals(new BalanceRecord(ID, 1, 2, 3, 4, 5, 6), row);
        assertEquals(new Balances(0, 0, 1, 2, 3, 4), row.balances());
    }

    @Test
    void shouldTakeIdTimesOfBothPackages() {
        assertEquals("uuidv7", new LedgerContext().idTime(IdTime.UUIDV7).parameters().get("id_time"));
    }

    @Test
    void shouldDoTheDeferredWorkOfALogThatOnlySettles() {
        try (CommandLog log = new SettlingLog()) {
            assertEquals(3, log.doDeferredWork());
        }
    }

    private static Command account(final long id) {
        return Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build();
    }

    private static Command leg(final long debit, final long credit, final long amount) {
        return Command.of(Operation.TRANSFER).debitAccountId(debit).creditAccountId(credit).amount(amount).ledger(156).code(1).build();
    }

    private static final class SettlingLog implements CommandLog {
        @Override
        public void replay(final long after, final EntryHandler handler) {}

        @Override
        public void append(final FrameWindow frames, final long digestSequence, final long digest, final int bookDate) {}

        @Override
        public void commit() {}

        @Override
        public int settle() {
            return 3;
        }

        @Override
        public Durability durability() {
            return Durability.MEMORY;
        }

        @Override
        public void close() {}
    }
}
