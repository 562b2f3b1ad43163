package io.suanpan.benchmarks.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.check.FrameCheck;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WorkloadTest {
    private static final int ACCOUNTS = 1_000;
    private static final Population POPULATION = new Population(ACCOUNTS);
    private static final int COUNT = 256;
    private static final int BATCHES = 400;

    @Test
    void shouldMakeIdsThatAreUuidsOfVersion7() {
        final Transfers transfers = new Transfers(POPULATION, 7);
        final long before = System.currentTimeMillis();
        for (final Command command : commands(transfers, 2)) {
            final UUID uuid = new UUID(command.id().hi(), command.id().lo());
            assertEquals(7, uuid.version());
            assertEquals(2, uuid.variant());
            assertTrue(Math.abs((command.id().hi() >>> 16) - before) < 10_000);
        }
    }

    @Test
    void shouldSpreadTransfersEvenlyOverAllAccounts() {
        final Transfers transfers = new Transfers(POPULATION, 7);
        final int[] debits = new int[ACCOUNTS + 1];
        final int[] credits = new int[ACCOUNTS + 1];
        for (final Command command : commands(transfers, BATCHES)) {
            assertNotEquals(command.debitAccountId(), command.creditAccountId());
            assertTrue(command.amount() >= 1 && command.amount() <= 10_000);
            debits[(int) command.debitAccountId()]++;
            credits[(int) command.creditAccountId()]++;
        }
        final int expected = BATCHES * COUNT / ACCOUNTS;
        for (int account = 1; account <= ACCOUNTS; account++) {
            assertEquals(expected, debits[account], expected * 0.7);
            assertEquals(expected, credits[account], expected * 0.7);
        }
    }

    @Test
    void shouldOpenAndReadEveryAccountOnce() {
        final Openings openings = new Openings(POPULATION);
        final AccountReads lookups = new AccountReads(POPULATION);
        final List<Command> opened = commands(openings, BATCHES);
        final List<Command> read = commands(lookups, BATCHES);
        assertEquals(ACCOUNTS, opened.size());
        assertEquals(ACCOUNTS, read.size());
        assertEquals(ACCOUNTS, opened.stream().map(Command::id).distinct().count());
        assertEquals(opened.stream().map(Command::id).toList(), read.stream().map(Command::id).toList());
    }

    private static List<Command> commands(final Workload workload, final int batches) {
        final CommandBatch batch = new CommandBatch(COUNT);
        final List<Command> commands = new ArrayList<>();
        for (int i = 0; i < batches; i++) {
            batch.clear();
            final int count = workload.fill(batch, Flight.none(), COUNT);
            assertEquals(count, batch.count());
            for (int at = 0; at < count; at++) {
                final int offset = at << CommandFrame.SHIFT;
                assertNull(FrameCheck.fault(batch.buffer(), offset, CommandFrame.BYTES));
                commands.add(Command.decode(batch.buffer(), offset));
            }
        }
        return commands;
    }
}
