package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.BalanceRecord;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Page;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.TransferRecord;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.ledger.PlainStatements;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.StubLog;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pages of statements from a ledger that shows only its newest records from memory, compared with a list of everything that
 * happened. Old payments are refunded, holds end late, and the engine restarts.
 */
@Tag(Campaign.SCALED)
class PastStatementsTest {
    private static final int ACCOUNTS = 40;
    private static final int IN_MEMORY = 1_000;
    /** More than the ring of records has rows. */
    private static final int MANY = 70_000;
    private static final int BATCH = 4_000;
    private static final int ROUNDS = Campaign.size(2, 4);
    private static final int STEPS_A_ROUND = Campaign.size(20, 40);

    @TempDir
    private Path directory;

    private final PlainStatements plain = new PlainStatements(Integer.MAX_VALUE);
    private final long seed = Seeds.next(PastStatementsTest.class);
    private final SplittableRandom random = new SplittableRandom(seed);
    private StubLog log = new StubLog();
    private long lastId;

    private Suanpan open(final ThreadingMode mode, final UnaryOperator<RecordHistory> watch) {
        log = log.reopened();
        final SuanpanContext context = new SuanpanContext().threadingMode(mode).commandLog(log).ringCommands(16_384)
            .ledger(new LedgerContext().accounts(ACCOUNTS).holds(1_000))
            .history(watch.apply(new DiskHistory(new HistoryContext().directory(directory).segmentRows(5_000).cacheBytes(1 << 22))));
        MapHistory.configure(context.ledger(), IN_MEMORY);
        return Suanpan.open(context);
    }

    @Test
    void shouldShowOneListFromMemoryAndDisk() {
        for (int round = 0; round < ROUNDS; round++) {
            try (Suanpan suanpan = open(ThreadingMode.values()[round % 2], UnaryOperator.identity())) {
                if (round == 0) {
                    begin(suanpan);
                }
                for (int step = 0; step < STEPS_A_ROUND; step++) {
                    apply(suanpan, next());
                    compare(suanpan, read().build());
                }
                readThrough(suanpan, 0);
                readThrough(suanpan, PageFlags.REVERSED);
            }
        }
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldNotReadTheDiskForAPageThatBeginsInMemory() {
        final AtomicLong reads = new AtomicLong();
        try (Suanpan suanpan = open(ThreadingMode.SHARED, history -> (RecordHistory) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {RecordHistory.class}, (proxy, method, arguments) -> {
                reads.addAndGet(method.getName().equals("read") ? 1 : 0);
                return method.invoke(history, arguments);
            }))) {
            begin(suanpan);
            final CommandBuilder page = Command.of(Operation.ACCOUNT_BALANCES).id(ACCOUNTS).flags(PageFlags.DEBITS | PageFlags.CREDITS)
                .rowLimit(IN_MEMORY);
            compare(suanpan, page.fromTimestamp(plain.timestamp(plain.size() - IN_MEMORY + 1)).build());
            assertEquals(0, reads.get());
            compare(suanpan, page.fromTimestamp(plain.timestamp(plain.size() - 2 * IN_MEMORY)).build());
            assertTrue(reads.get() > 0);
        }
    }

    private void begin(final Suanpan suanpan) {
        for (long id = 1; id <= ACCOUNTS; id++) {
            suanpan.execute(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build());
        }
        while (lastId < MANY) {
            final List<Command> batch = new ArrayList<>();
            while (batch.size() < BATCH) {
                batch.add(posting(random.nextInt(100) == 0 ? Operation.HOLD : Operation.TRANSFER).build());
            }
            apply(suanpan, batch.toArray(new Command[0]));
        }
    }

    private void apply(final Suanpan suanpan, final Command... commands) {
        suanpan.execute(List.of(commands)).forEach(result -> plain.add(List.of(result)));
    }

    private Command next() {
        return switch (random.nextInt(6)) {
            case 0, 1 -> Command.of(Operation.REFUND).id(++lastId).reference(old()).amount(1).build();
            case 2 -> Command.of(Operation.CAPTURE).id(++lastId).reference(old()).amount(CommandFrame.ALL).build();
            case 3 -> Command.of(Operation.REVERSE).id(++lastId).reference(old()).build();
            default -> posting(Operation.TRANSFER).build();
        };
    }

    private Id128 old() {
        return Id128.of(1 + random.nextLong(lastId - 1));
    }

    /** Some accounts have thousands of times as many postings as others. */
    private CommandBuilder posting(final Operation operation) {
        final long debit = 1L + random.nextInt(1 + random.nextInt(ACCOUNTS));
        final long credit = 1 + (debit + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS;
        return Command.of(operation).id(++lastId).debitAccountId(debit).creditAccountId(credit).amount(10).ledger(156).code(1);
    }

    private CommandBuilder read() {
        final int sides = random.nextInt(3) == 0 ? 1 + random.nextInt(2) : 3;
        return Command.of(random.nextInt(4) == 0 ? Operation.ACCOUNT_BALANCES : Operation.ACCOUNT_TRANSFERS)
            .id(1 + random.nextInt(ACCOUNTS))
            .flags(((sides & 1) == 0 ? 0 : PageFlags.DEBITS) | ((sides & 2) == 0 ? 0 : PageFlags.CREDITS)
                | (random.nextBoolean() ? PageFlags.REVERSED : 0))
            .fromTimestamp(time()).toTimestamp(time()).rowLimit(random.nextInt(1 << random.nextInt(13)));
    }

    private long time() {
        return random.nextInt(3) == 0 ? 0 : plain.timestamp(random.nextInt(plain.size())) + random.nextInt(3) - 1;
    }

    private void compare(final Suanpan suanpan, final Command read) {
        final Page page = suanpan.execute(read).page();
        assertNull(plain.difference(read, 0, page), () -> "seed " + seed);
        final List<Command> lookups = page.transfers().stream().limit(100)
            .map(row -> Command.of(Operation.LOOKUP_TRANSFER).id(row.id()).build()).toList();
        if (!lookups.isEmpty()) {
            final List<TransferRecord> found = suanpan.execute(lookups).stream().map(Result::transfer).toList();
            assertEquals(found, page.transfers().subList(0, found.size()), () -> "seed " + seed);
        }
    }

    /** Follows a whole statement from page to page, while postings are added. Only the oldest-first pages show them. */
    private void readThrough(final Suanpan suanpan, final int order) {
        final Command whole = Command.of(Operation.ACCOUNT_BALANCES).id(ACCOUNTS / 2 + random.nextInt(ACCOUNTS / 2)) // these fit
            .flags(PageFlags.DEBITS | PageFlags.CREDITS | order).rowLimit(-1).build();
        final List<BalanceRecord> before = plain.rows(whole);
        Page page = suanpan.execute(whole.toBuilder().rowLimit(200 + random.nextInt(1_000)).build()).page();
        final List<BalanceRecord> rows = new ArrayList<>(page.balances());
        while (page.next() != null) {
            apply(suanpan, posting(Operation.TRANSFER).build(), posting(Operation.TRANSFER).build());
            page = suanpan.execute(page.next()).page();
            rows.addAll(page.balances());
        }
        assertEquals(order == 0 ? plain.rows(whole) : before, rows, () -> "seed " + seed);
    }
}
