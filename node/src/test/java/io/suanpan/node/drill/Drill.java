package io.suanpan.node.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.model.AnswerCheck;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.journal.JournalReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Launched nodes, and three clients that send them one {@link OrderStream}. A client sends a batch again, to the next node, until it has
 * an answer. The load comes in rounds of a fixed number of batches, so a slow machine does the same work as a fast one.
 */
final class Drill implements AutoCloseable {
    /** A slow machine needs more than the usual timeout of a test. */
    static final int TIMEOUT_MINUTES = 30;

    private static final int CLIENTS = 3;
    private static final int BATCHES_A_ROUND = 100;
    private static final int MOST_ROUNDS = 100;
    /** A large batch has up to so many batches of the stream, and some sales for each. */
    private static final int MOST_PARTS = 32;
    private static final int SALES_A_PART = 4;
    /** The table of records, and its reserve for one batch. */
    private static final int RECORDS_IN_MEMORY = LaunchedNode.TABLES.recordsInMemory() + (1 << 16);

    private final List<LaunchedNode> nodes = new ArrayList<>();
    private final ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    private final AnswerCheck check = new AnswerCheck(LaunchedNode.TABLES);
    private final AtomicInteger answered = new AtomicInteger();
    private final AtomicLong sequence = new AtomicLong();
    /** One paid order of each client and round. */
    private final Queue<Command> paid = new ConcurrentLinkedQueue<>();
    private final OrderStream stream;
    private final SplittableRandom random;

    /** Act of the test while batches are in flight. */
    interface Strike {
        void run() throws IOException, InterruptedException;
    }

    /** Prepares a standalone node, or a cluster of several. */
    Drill(final Path home, final int size, final long seed) throws IOException, InterruptedException {
        stream = new OrderStream(seed).withCalls();
        random = new SplittableRandom(seed).split();
        final Mode mode = Mode.of(seed);
        System.out.println("mode " + mode);
        System.out.println(Launcher.output(Launcher.of("version"), home)); // the launcher may have to build first
        final int first = FreePorts.take(size * LaunchedNode.PORTS);
        final List<String> members = IntStream.range(0, size).mapToObj(id -> "\"127.0.0.1:" + (first + id * LaunchedNode.PORTS) + '"')
            .toList();
        for (int id = 0; id < size; id++) {
            nodes.add(new LaunchedNode(home.resolve("node-" + id), first + id * LaunchedNode.PORTS,
                mode.settings(id) + (size == 1 ? "" : "cluster { member-id = " + id + ", members = " + members + " }")));
        }
    }

    List<LaunchedNode> nodes() {
        return nodes;
    }

    /** Highest sequence in an answer. */
    long sequence() {
        return sequence.get();
    }

    /** Starts the nodes that do not run, and waits until all are ready. */
    void start() throws IOException {
        for (final LaunchedNode node : nodes) {
            node.start();
        }
        await("all are ready", () -> nodes.stream().allMatch(node -> node.ask("GET", "/health/ready").isPresent()));
    }

    /** Starts the nodes, and sends orders until each has compiled its code and overwritten its first records. */
    void warmUp() throws IOException, InterruptedException {
        start();
        try (Client client = new Client(0)) {
            client.send(OrderStream.opening());
            client.send(List.of(OrderStream.salesRule()));
        }
        int rounds = 0;
        for (final LaunchedNode node : nodes) {
            while (node.metric("suanpan_history_records") < RECORDS_IN_MEMORY || !node.coldParts().isEmpty()) {
                if (++rounds > MOST_ROUNDS) {
                    fail("the history has " + node.metric("suanpan_history_records") + " records; not compiled: " + node.coldParts());
                }
                round(() -> {});
            }
        }
        round(() -> {});
        searchNumbers();
    }

    /** Sends a round of batches, and strikes in the middle of it. */
    void round(final Strike strike) throws IOException, InterruptedException {
        final int middle = answered.get() + BATCHES_A_ROUND / 2 + random.nextInt(BATCHES_A_ROUND);
        final CompletableFuture<?> all = CompletableFuture.allOf(IntStream.range(0, CLIENTS).mapToObj(number -> {
            final SplittableRandom own = random.split();
            return CompletableFuture.runAsync(() -> sendRound(number, own), clients);
        }).toArray(CompletableFuture<?>[]::new));
        await("a part of the round is answered", () -> answered.get() >= middle || all.isDone());
        strike.run();
        await("the round is answered", all::isDone);
        all.join();
        System.out.println(answered + " batches answered, up to sequence " + sequence);
    }

    /** Kills all nodes, and starts them again. */
    void killAll() throws IOException {
        nodes.forEach(LaunchedNode::kill);
        start();
    }

    /** Waits for a condition, and fails if a node ends meanwhile. */
    void await(final String what, final BooleanSupplier condition) {
        Await.until(what, () -> {
            nodes.forEach(LaunchedNode::requireNoFault);
            return condition.getAsBoolean();
        });
    }

    /** Stops the nodes, after all have applied what was answered. */
    void stop() {
        searchNumbers();
        nodes.forEach(LaunchedNode::stop);
    }

    /** Lets the model judge all answers, in the order of the first node's journal. */
    void judge() {
        try (JournalReader journal = JournalReader.open(nodes.get(0).data(), 1, Long.MAX_VALUE)) {
            journal.replay(check, (entries, reached, bytes, totalBytes) -> {});
        }
        System.out.println(check.coverage() + "recalled " + check.recalled());
        assertEquals(List.of(), check.faults());
        assertEquals(List.of(), OrderStream.untried(check.coverage()));
        assertTrue(check.recalled() > 0, "no old record was needed");
    }

    @Override
    public void close() throws IOException {
        clients.shutdownNow();
        for (final LaunchedNode node : nodes) {
            node.close();
        }
    }

    private void sendRound(final int number, final SplittableRandom own) {
        Command order = null;
        try (Client client = new Client(number)) {
            for (int sent = 0; sent < BATCHES_A_ROUND; sent++) {
                final int more = own.nextBoolean() ? 0 : own.nextInt(MOST_PARTS);
                final List<Command> batch = new ArrayList<>(stream.sales(more * SALES_A_PART));
                IntStream.rangeClosed(0, more).forEach(part -> batch.addAll(stream.batch(RulesVersion.NEWEST)));
                if (batch.stream().allMatch(command -> command.operation().isRead())) {
                    batch.addAll(stream.sales(1)); // the model follows the journal, which has no batch of only reads
                }
                final List<Result> results = client.send(batch);
                stream.onResults(results);
                order = IntStream.range(0, batch.size()).filter(i -> isPaidOrder(batch.get(i), results.get(i))).mapToObj(batch::get)
                    .findFirst().orElse(order);
                results.forEach(result -> sequence.accumulateAndGet(result.sequence(), Math::max));
                answered.incrementAndGet();
            }
        }
        Optional.ofNullable(order).ifPresent(paid::add);
    }

    private static boolean isPaidOrder(final Command command, final Result result) {
        return !command.merchantReference().isEmpty() && result.operation() == Operation.PAY && result.code() == ResultCode.OK
            && !result.details().dryRun();
    }

    /** Asks each node for old and new orders by their numbers. The model has no such search. */
    private void searchNumbers() {
        for (final LaunchedNode node : nodes) {
            await("sequence " + sequence, () -> node.metric("suanpan_sequence") >= sequence.get());
            for (final Command order : paid) {
                await("the search is answered", () -> {
                    final Optional<String> found = node.ask("GET", "/v1/transfers?reference=" + order.merchantReference());
                    found.ifPresent(body -> assertTrue(body.contains(order.id().toString()), () -> order + " is not in " + body));
                    return found.isPresent();
                });
            }
        }
    }

    /** Connections of one thread to all nodes. */
    private final class Client implements AutoCloseable {
        private final List<Connection> connections = nodes.stream().map(node -> new Connection(node.tcpPort())).toList();
        private int next;

        Client(final int first) {
            next = first;
        }

        List<Result> send(final List<Command> commands) {
            final CommandBatch batch = OrderStream.frames(commands);
            final List<Result> results = new ArrayList<>();
            Await.until("an answer", () -> {
                assertFalse(clients.isShutdown(), "the drill has ended");
                return results.addAll(connections.get(next++ % connections.size()).send(batch));
            });
            synchronized (check) {
                check.onSent(batch, results);
            }
            return results;
        }

        @Override
        public void close() {
            connections.forEach(Connection::close);
        }
    }
}
