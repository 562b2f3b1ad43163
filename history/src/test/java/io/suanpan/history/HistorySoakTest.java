package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many millions of payments through a ledger that keeps a few in memory: the process does not grow, and each is still known. */
@Tag(Campaign.LONG)
class HistorySoakTest {
    private static final long PAYMENTS = Long.getLong("suanpan.payments", 25_000_000L * Campaign.size(1, 1));
    /** Size of the filters, and of the cache. Both are full early in a run of any length. */
    private static final long BUDGET_BYTES = PAYMENTS / 3;
    private static final int PARTS = 10;
    /** Part after which the process has all its memory. */
    private static final int SETTLED = 3;
    private static final double GROWTH = 1.15;
    private static final int BATCH = 4_000;
    private static final int IN_FLIGHT = 4;
    private static final int ACCOUNTS = 1_000;
    private static final int SAMPLES = 500;

    @TempDir
    private Path directory;

    @Test
    void shouldTakeNoMoreMemoryForMorePayments() throws Exception {
        final HistoryContext history = new HistoryContext().directory(directory).filterBytes(BUDGET_BYTES).cacheBytes(BUDGET_BYTES);
        final SuanpanContext context = new SuanpanContext()
            .ledger(new LedgerContext().accounts(ACCOUNTS).transfers(1 << 18).holds(1).remembersAll(true))
            .history(new DiskHistory(history));
        try (Suanpan suanpan = Suanpan.open(context)) {
            for (long id = 1; id <= ACCOUNTS; id++) {
                suanpan.execute(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build());
            }
            final long[] memory = new long[PARTS + 1];
            long paid = 0;
            for (int part = 1; part <= PARTS; part++) {
                paid = pay(suanpan, paid, PAYMENTS * part / PARTS);
                memory[part] = residentBytes();
                System.err.printf(Locale.ROOT, "HistorySoakTest: %,d payments, %,d MiB%n", paid, memory[part] >> 20);
            }
            assertTrue(memory[PARTS] < GROWTH * memory[SETTLED], () -> "bytes after each part: " + Arrays.toString(memory));
            for (long i = 0; i < SAMPLES; i++) {
                final Command again = Command.decode(add(new CommandBatch(1), 1 + i * (paid / SAMPLES)).buffer(), 0);
                final Result result = suanpan.execute(again);
                assertEquals(ResultCode.EXISTS, result.code(), again::toString);
            }
        }
    }

    /** Makes payments up to a number. A batch is on its way while the next one is written. */
    private static long pay(final Suanpan suanpan, final long from, final long to) {
        final CommandBatch batch = new CommandBatch(BATCH);
        final Semaphore room = new Semaphore(IN_FLIGHT);
        final LongAdder declined = new LongAdder();
        long paid = from;
        while (paid < to) {
            batch.clear();
            while (batch.count() < BATCH && paid < to) {
                add(batch, ++paid);
            }
            room.acquireUninterruptibly();
            assertEquals(Submission.ACCEPTED, suanpan.submit(batch, new ResultHandler() {
                @Override
                public void onResults(final ResultBatch results) {
                    for (int i = 0; i < results.count(); i++) {
                        declined.add(results.resultCode(i) == ResultCode.OK.number() ? 0 : 1);
                    }
                    room.release();
                }

                @Override
                public void onUnknown(final Throwable cause) {
                    declined.increment();
                    room.release();
                }
            }));
        }
        room.acquireUninterruptibly(IN_FLIGHT);
        assertEquals(0, declined.sum());
        return paid;
    }

    /** Adds a payment with an id that carries a time, as UUIDs of version 7 do. */
    private static CommandBatch add(final CommandBatch batch, final long number) {
        final long ms = 1_700_000_000_000L + number / 1_000;
        batch.transfer(Operation.TRANSFER).idHi(ms << 16 | 0x7000 | number % 1_000).idLo(Long.MIN_VALUE | number)
            .debitAccountId(1 + number % ACCOUNTS).creditAccountId(1 + (number + 1) % ACCOUNTS).amount(number % 100).ledger(156).code(1);
        return batch;
    }

    private static long residentBytes() throws IOException {
        System.gc();
        return Files.readAllLines(Path.of("/proc/self/status")).stream().filter(line -> line.startsWith("VmRSS:"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10).findFirst().orElseThrow();
    }
}
