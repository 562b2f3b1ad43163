package io.suanpan.benchmarks.micro;

import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.standalone.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** Benchmark of one new order with two fees, through a whole embedded node with durability {@code process}. */
@State(Scope.Thread)
@Fork(1)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 10, time = 1)
@Measurement(iterations = 5, time = 1)
public class SingleOrder {
    private static final int ACCOUNTS = 10_000;
    private static final int FIRST_MERCHANT = 10;
    private static final int FIRST_CUSTOMER = 1_000;
    private static final long AMOUNT = 10_000;
    private static final String RULE = "standard";
    private static final String SCOPE = "shop";

    private final SplittableRandom random = new SplittableRandom(1);
    private Path data;
    private EmbeddedNode node;
    private SuanpanClient client;
    private long number;

    /** Opens the node, its accounts and its fee rule. */
    @Setup
    public void open() throws IOException {
        data = Files.createTempDirectory("suanpan-order");
        node = EmbeddedNode.open(data, "node.durability = process, snapshot.at-shutdown = false, ledger.accounts = " + ACCOUNTS);
        client = node.client();
        for (int id = 1; id <= ACCOUNTS; id++) {
            node.engine().execute(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build());
        }
        node.engine().execute(Command.of(Operation.SET_RULE).rule(RULE)
            .fees(List.of(Fee.to(1, 2).withRatePpm(6_000), Fee.to(2, 3).withRatePpm(1_000))).build());
    }

    /** Closes the node, and deletes its files. */
    @TearDown
    public void close() {
        client.close();
        node.close();
        IoUtil.delete(data.toFile(), false);
    }

    /** Pays by the engine's {@code execute}. */
    @Benchmark
    public Result engine() {
        final Result paid = node.engine().execute(OrderCall.pay(next(), customer(), merchant(), AMOUNT).scope(SCOPE).rule(RULE).build());
        return require(paid.code() == ResultCode.OK, paid);
    }

    /** Pays by the node's client. */
    @Benchmark
    public Outcome client() {
        final Outcome paid = client.execute(OrderCommand.pay(next(), customer(), merchant(), AMOUNT).scope(SCOPE).rule(RULE));
        return require(paid.status() == Outcome.Status.SUCCEEDED, paid);
    }

    private String next() {
        return Long.toString(++number);
    }

    private int customer() {
        return random.nextInt(FIRST_CUSTOMER, ACCOUNTS);
    }

    private int merchant() {
        return random.nextInt(FIRST_MERCHANT, FIRST_CUSTOMER);
    }

    private static <T> T require(final boolean isPaid, final T answer) {
        if (!isPaid) {
            throw new IllegalStateException("an order was not paid: " + answer);
        }
        return answer;
    }
}
