package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders of three legs, from a real ledger into its history. */
class OrderNumbersTest {
    private static final int ORDERS = 20_000;
    private static final int BATCH = 50;
    private static final int LENGTH = 20;
    private static final long START_MS = 1_790_000_000_000L;

    @TempDir
    private Path directory;
    private final SplittableRandom random = new SplittableRandom(1);

    private DiskHistory history(final String name) {
        return new DiskHistory(new HistoryContext().salts(() -> 1).directory(directory.resolve(name)).segmentRows(3 * ORDERS + 1));
    }

    private static Suanpan open(final DiskHistory history) {
        final Suanpan suanpan = Suanpan.open(new SuanpanContext().history(history)
            .ledger(new LedgerContext().accounts(3).transfers(1_000).holds(1).remembersAll(true)));
        requireDone(suanpan, IntStream.rangeClosed(1, 3).mapToObj(id -> Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(1).code(1).build())
            .toList());
        requireDone(suanpan, List.of(Command.of(Operation.SET_RULE).rule("fees")
            .fees(List.of(Fee.to(3, 2).withRatePpm(6_000), Fee.to(3, 3).withFixed(1))).build()));
        return suanpan;
    }

    private static void requireDone(final Suanpan suanpan, final List<Command> commands) {
        suanpan.execute(commands).forEach(result -> assertEquals(ResultCode.OK, result.code()));
    }

    private static CommandBuilder pay() {
        return Command.of(Operation.PAY).rule("fees").debitAccountId(1).creditAccountId(2).amount(1_000).ledger(1).code(1);
    }

    private static List<Id128> legs(final Command command, final int... numbers) {
        return IntStream.of(numbers).mapToObj(leg -> LegIds.leg(command.id(), leg)).toList();
    }

    @Test
    void shouldFindAllLegsOfAnOrderAndItsRefundOldestFirst() {
        try (DiskHistory history = history("history"); Suanpan suanpan = open(history)) {
            final Command order = pay().merchantReference("ORDER-1").build();
            final Command refund = Command.of(Operation.REFUND).reference(order.id()).amount(1_000).flags(TransferFlags.PROPORTIONAL)
                .merchantReference("ORDER-1").build();
            final Command again = pay().id(7).merchantReference("ORDER-1").build();
            requireDone(suanpan, List.of(order, refund, again));
            final List<Id128> expected = Stream.of(legs(order, 1, 2, 3), legs(refund, 3, 2, 1), legs(again, 1, 2, 3)).flatMap(List::stream)
                .toList();
            for (int fsyncs = 0; fsyncs < 2; fsyncs++) {
                assertEquals(expected, history.references().find("ORDER-1", 100));
                for (final Id128 id : expected) {
                    assertEquals("ORDER-1", history.references().of(
                        suanpan.execute(Command.of(Operation.LOOKUP_TRANSFER).id(id).build()).transfer().timestamp()));
                }
                history.references().fsync();
            }
        }
    }

    @Test
    void shouldAddAtMostTheLengthOfANumberAndTwentyBytes() {
        final double plain = bytes("plain", order -> pay().id(timed(order)));
        final double derived = bytes("derived", order -> pay().merchantReference(number(order))) - plain;
        final double own = bytes("own", order -> pay().id(timed(order)).merchantReference(number(order))) - plain;
        assertTrue(derived > 0 && derived <= LENGTH + 20, derived + " bytes with a derived id");
        assertTrue(own > 0 && own <= LENGTH + 20, own + " bytes beside an id of the caller's own");
    }

    @Test
    void shouldSearchForNewOrdersWithoutGarbage() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final CommandBatch batch = new CommandBatch(2 * BATCH);
        final int batches = 3_000; // the memory has the records of less than two thirds
        int clean = 0;
        try (DiskHistory history = history("history"); Suanpan suanpan = open(history)) {
            for (int done = 0; done < batches; done++) {
                final List<Command> orders = orders(done);
                batch.clear();
                orders.forEach(order -> order.encode(batch));
                batch.references(orders);
                final LastResult last = new LastResult(new CompletableFuture<>());
                final long before = threads.getCurrentThreadAllocatedBytes();
                final Submission submission = suanpan.submit(batch, last);
                clean += threads.getCurrentThreadAllocatedBytes() == before ? 1 : 0;
                assertEquals(Submission.ACCEPTED, submission);
                assertEquals(ResultCode.OK.number(), last.code.join());
            }
            assertEquals(List.of(true, false), List.of(mayWait(suanpan, "0-0"), mayWait(suanpan, batches - 1 + "-0")));
            suanpan.execute(orders(0)).forEach(result -> assertEquals(ResultCode.EXISTS, result.code()));
        }
        assertTrue(clean > batches * 0.9, clean + " batches"); // a filter lets some new ids pass, and those are searched on disk
    }

    private static boolean mayWait(final Suanpan suanpan, final String number) {
        final Command cancellation = OrderCall.cancel(number).scope("shop").build();
        final CommandBatch batch = CommandBatch.onHeap(2);
        cancellation.encode(batch);
        final Node node = new Node(suanpan, Durability.MEMORY);
        return node.host().reader().submitAtOnce(node, batch.references(List.of(cancellation)), new LastResult(new CompletableFuture<>()))
            == null;
    }

    private record LastResult(CompletableFuture<Integer> code) implements ResultHandler {
        @Override
        public void onResults(final ResultBatch results) {
            code.complete(results.resultCode(results.count() - 1));
        }

        @Override
        public void onUnknown(final Throwable cause) {
            code.completeExceptionally(cause);
        }
    }

    private static List<Command> orders(final int batch) {
        return IntStream.range(0, BATCH).mapToObj(i -> OrderCall.pay(batch + "-" + i, 1, 2, 1_000).scope("shop").rule("fees").build())
            .toList();
    }

    /** UUIDv7 of 100,000 orders a second. */
    private Id128 timed(final int order) {
        return new Id128((START_MS + order / 100) << 16 | 0x7000 | random.nextInt(1 << 12), random.nextLong() >>> 2 | Long.MIN_VALUE);
    }

    /** Random digits only, without a common prefix. */
    private String number(final int order) {
        return Long.toString(random.nextLong(10_000_000_000_000L, 100_000_000_000_000L)) + (100_000 + order * 37 % 900_000);
    }

    private double bytes(final String name, final IntFunction<CommandBuilder> orders) {
        try (DiskHistory history = history(name); Suanpan suanpan = open(history)) {
            for (int first = 0; first < ORDERS; first += BATCH) {
                requireDone(suanpan, IntStream.range(first, first + BATCH).mapToObj(order -> orders.apply(order).build()).toList());
            }
        }
        try (DiskHistory history = history(name)) {
            return (double) history.bytes() / ORDERS;
        }
    }
}
