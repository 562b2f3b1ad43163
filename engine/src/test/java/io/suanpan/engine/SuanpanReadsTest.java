package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.StubLog;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A batch of reads writes nothing, and still has its place among the commands. */
class SuanpanReadsTest {
    private static final Command PAYER = Command.of(Operation.LOOKUP_ACCOUNT).id(1).build();
    private static final Command FIRST = Command.of(Operation.LOOKUP_TRANSFER).id(7).build();

    private final StubLog log = new StubLog();
    private final MapHistory history = new MapHistory();
    private final AtomicInteger commits = new AtomicInteger();
    private final AtomicLong now = new AtomicLong(1_000_000_000L);
    /** Runs before each call of the history, with the method's name. */
    private volatile Consumer<String> onHistory = method -> {};

    private Suanpan open(final ThreadingMode mode) {
        log.onCommit(commits::set);
        final SuanpanContext context = SuanpanTest.context(mode, log).clock(now::get).history((RecordHistory) Proxy
            .newProxyInstance(getClass().getClassLoader(), new Class<?>[] {RecordHistory.class}, (proxy, method, arguments) -> {
                onHistory.accept(method.getName());
                return method.invoke(history, arguments);
            }));
        MapHistory.configure(context.ledger().holds(2_000), 4_096);
        final Suanpan suanpan = Suanpan.open(context);
        suanpan.execute(OrderStream.opening());
        return suanpan;
    }

    private static void age(final Suanpan suanpan) {
        OrderStream.declines().forEach(suanpan::execute);
    }

    private List<Long> written(final Suanpan suanpan) {
        final CompletableFuture<Long> records = new CompletableFuture<>();
        suanpan.onLedger(ledger -> {
            history.fsync();
            records.complete(history.written());
        });
        return List.of(records.join(), (long) log.entries().size(), (long) commits.get(), suanpan.status().sequence(),
            suanpan.status().digest());
    }

    /** Numbered reads, which recall their records, are the oracle. Some orders are partly in memory. */
    @ParameterizedTest
    @EnumSource
    void shouldReadOldOrdersWithoutWriting(final ThreadingMode mode) {
        try (Suanpan suanpan = open(mode)) {
            final OrderStream stream = new OrderStream(Seeds.next(SuanpanReadsTest.class)).withCalls();
            final Set<Command> reads = new LinkedHashSet<>();
            for (int batch = 0; batch < 400; batch++) {
                final List<Command> commands = stream.batch(RulesVersion.NEWEST);
                final List<Result> results = suanpan.execute(commands);
                stream.onResults(results);
                results.forEach(result -> reads.add(Command.of(Operation.LOOKUP_TRANSFER).id(result.id()).build()));
                commands.stream().filter(command -> command.operation().isRead() && command.flags() == 0).forEach(reads::add);
                if (batch == 350) {
                    age(suanpan);
                }
            }
            final List<Long> before = written(suanpan);
            final long found = history.found();

            final List<Object> answers = readAll(suanpan, reads);

            assertEquals(before, written(suanpan));
            assertTrue(history.found() > found + 100);
            assertTrue(history.mostSearchedAhead() >= 7);
            suanpan.host().numberReads();
            assertIterableEquals(readAll(suanpan, reads), answers);
            assertNotEquals(before.get(0), written(suanpan).get(0));
        }
    }

    private static List<Object> readAll(final Suanpan suanpan, final Set<Command> reads) {
        return reads.stream().gather(Gatherers.windowFixed(7)).flatMap(batch -> suanpan.execute(batch).stream())
            .<Object>map(result -> result.toString().replaceFirst("sequence=\\d+, timestamp=\\d+", "")).toList();
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepItsPlaceAmongBatchesThatShareACommit(final ThreadingMode mode) {
        try (Suanpan suanpan = open(mode)) {
            final CompletableFuture<Void> reached = new CompletableFuture<>();
            final CompletableFuture<Void> disk = new CompletableFuture<>();
            final int before = commits.get();
            log.onCommit(commit -> {
                commits.set(commit);
                reached.complete(null);
                disk.join();
            });
            final List<CompletableFuture<List<Result>>> reads = new ArrayList<>();
            for (int id = 1; id <= 4; id++) {
                final var unused = suanpan.submit(List.of(SuanpanTest.transfer(id)));
                reached.join();
                reads.add(suanpan.submit(List.of(PAYER)));
            }
            final boolean isEarly = reads.stream().anyMatch(CompletableFuture::isDone);
            disk.complete(null);

            assertFalse(isEarly, "the payments are not durable yet");
            assertEquals(List.of(5L, 10L, 15L, 20L),
                reads.stream().map(read -> read.join().get(0).account().balances().debitsPosted()).toList());
            assertEquals(before + 2, commits.get());
            assertEquals(OrderStream.ACCOUNTS + 4, suanpan.status().sequence());
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldLetADueHoldExpireByATick(final ThreadingMode mode) {
        final long digest;
        try (Suanpan suanpan = open(mode)) {
            final Result held = suanpan.execute(hold());
            now.set(held.timestamp() + TimeUnit.SECONDS.toNanos(1) - 1);
            assertEquals(HoldStatus.HELD, suanpan.execute(FIRST).transfer().status());
            now.incrementAndGet();
            suanpan.host().readOnly(() -> true);
            assertEquals(held.sequence(), suanpan.execute(FIRST).sequence(), "a full disk takes no tick");
            suanpan.host().readOnly(() -> false);

            assertEquals(HoldStatus.EXPIRED, suanpan.execute(FIRST).transfer().status());

            assertEquals(held.sequence() + 1, suanpan.execute(FIRST).sequence());
            digest = suanpan.status().digest();
        }
        final SuanpanContext context = SuanpanTest.context(mode, log.reopened()).history(new MapHistory());
        MapHistory.configure(context.ledger().holds(2_000), 4_096);
        try (Suanpan replayed = Suanpan.open(context)) {
            assertEquals(digest, replayed.status().digest());
        }
    }

    @Test
    void shouldLetAHoldExpireThatTheLedgerHasNotAppliedYet() {
        try (Suanpan suanpan = open(ThreadingMode.DEDICATED)) {
            final CompletableFuture<Void> reached = new CompletableFuture<>();
            final CompletableFuture<Void> resumed = new CompletableFuture<>();
            suanpan.onLedger(ledger -> {
                reached.complete(null);
                resumed.join();
            });
            reached.join();
            try {
                final var unused = suanpan.submit(List.of(hold()));
                Await.until("the hold is durable", () -> log.committed() == OrderStream.ACCOUNTS + 1);
                now.addAndGet(TimeUnit.SECONDS.toNanos(2));
                final CompletableFuture<List<Result>> read = suanpan.submit(List.of(FIRST));
                Await.until("the tick is durable", () -> log.committed() == OrderStream.ACCOUNTS + 2);
                resumed.complete(null);
                assertEquals(HoldStatus.EXPIRED, read.join().get(0).transfer().status());
            } finally {
                resumed.complete(null);
            }
        }
    }

    private static Command hold() {
        return Command.of(Operation.HOLD).id(7).debitAccountId(1).creditAccountId(2).amount(5).ledger(156).code(1).timeoutS(1).build();
    }

    /** The payment leaves the memory between the search and the read. */
    @ParameterizedTest
    @EnumSource
    void shouldSearchAgainIfTheSearchIsStale(final ThreadingMode mode) {
        try (Suanpan suanpan = open(mode)) {
            age(suanpan);
            suanpan.execute(SuanpanTest.transfer(7));
            final List<List<Long>> before = new ArrayList<>();
            final Thread reader = Thread.currentThread();
            onHistory = method -> {
                if (method.equals("sift") && Thread.currentThread().equals(reader)) {
                    onHistory = other -> {};
                    CompletableFuture.runAsync(() -> {
                        suanpan.execute(Command.of(Operation.REFUND).id(8).reference(Id128.of(7)).amount(3).build());
                        LongStream.range(1, 20).forEach(batch -> suanpan.execute(
                            LongStream.range(batch * 8_000, batch * 8_000 + 8_000).mapToObj(SuanpanTest::transfer).toList()));
                        before.add(written(suanpan));
                    }).join();
                }
            };

            assertEquals(3, suanpan.execute(FIRST).transfer().remaining());

            assertEquals(before, List.of(written(suanpan)));
        }
    }

    @Test
    void shouldNeverTakeAFailedSearchForAMissingRecord() {
        try (Suanpan suanpan = open(ThreadingMode.SHARED)) {
            suanpan.execute(SuanpanTest.transfer(7));
            age(suanpan);
            onHistory = method -> {
                if (method.equals("find")) {
                    throw new UncheckedIOException(new IOException("Input/output error"));
                }
            };
            assertThrows(UncheckedIOException.class, () -> suanpan.execute(FIRST));

            onHistory = method -> {};
            history.lose();
            assertEquals(ResultCode.RECALL_NEEDED, suanpan.execute(FIRST.toBuilder().id(6).build()).code());
            assertEquals(ResultCode.OK, suanpan.execute(FIRST).code());
        }
    }
}
