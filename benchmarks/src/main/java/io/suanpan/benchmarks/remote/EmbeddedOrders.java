package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Order;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.Answers;
import io.suanpan.benchmarks.run.OrderTarget;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.node.config.TimeoutsName;
import io.suanpan.standalone.EmbeddedNode;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** The node of {@link OrderNodes} in this process. Callers build each order as an embedding program does. Any thread may submit. */
public final class EmbeddedOrders implements OrderTarget {

    private final RunSettings settings;
    private final Callers callers = new Callers(WaitingCaller::new);
    private EmbeddedNode node;

    /** Opens the node. */
    public EmbeddedOrders(final RunSettings settings) {
        this.settings = settings;
        this.node = open();
    }

    @Override
    public void setFees() throws IOException {
        final Result result = node.engine().execute(Order.rule(settings.orders().legs()));
        if (result.code() != ResultCode.OK) {
            throw new IOException("the node did not take the fee rule: " + result.code().text());
        }
    }

    SuanpanClient client() {
        return node.client();
    }

    Suanpan engine() {
        return node.engine();
    }

    @Override
    public Submitter clients(final LoadShape shape) {
        return shape.isWaiting() ? callers : this;
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        final int operation = CommandFrame.operation(batch.buffer(), 0);
        if (operation == Operation.OPEN_ACCOUNT.number() || operation == Operation.LOOKUP_ACCOUNT.number()) {
            return node.engine().submit(batch, handler);
        }
        final List<Command> calls = calls(batch);
        final CommandBatch frames = CommandBatch.onHeap(calls.stream().mapToInt(Command::frames).sum());
        calls.forEach(call -> call.encode(frames));
        return node.engine().submit(frames.references(calls), handler);
    }

    @Override
    public boolean finds(final Order order) {
        final OrderRecord found = node.engine().execute(OrderCall.read(Order.number(order.id())).scope(order.scope()).build()).order();
        return found != null && found.payer() == order.customer() && found.payee() == order.merchant()
            && found.captured() == order.amount();
    }

    @Override
    public void restart(final Report report) {
        node.close();
        final State live = state();
        node = null; // its tables need the room
        node = open();
        final State replayed = state();
        report.check("digest after replay = digest live", replayed.digest() == live.digest(),
            Long.toHexString(replayed.digest()) + " = " + Long.toHexString(live.digest()));
    }

    @Override
    public List<ProcessHandle> servers() {
        return List.of(ProcessHandle.current());
    }

    @Override
    public long serverCpuNs() {
        return 0; // every report counts this process
    }

    @Override
    public boolean isRunning() {
        return node.engine().status().isRunning();
    }

    @Override
    public State state() {
        return new State(node.engine().status().digestSequence(), node.engine().status().transfers(), node.engine().status().digest());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(callers, node);
    }

    private EmbeddedNode open() {
        return EmbeddedNode.open(settings.nodeDirectory(0),
            OrderNodes.configWithoutPorts(settings, 0, TimeoutsName.DEFAULT) + "snapshot.at-shutdown = false");
    }

    private static List<Command> calls(final CommandBatch batch) {
        return IntStream.range(0, batch.count()).mapToObj(index -> Order.of(batch, index).call()).toList();
    }

    /** Thread that calls {@code execute}. */
    private final class WaitingCaller implements Caller {
        private final Answers answers = new Answers();

        @Override
        public ResultBatch call(final CommandBatch batch) {
            answers.begin(Operation.PAY.number(), batch.count());
            node.engine().execute(calls(batch)).forEach(result -> answers.add(result.code(), 0));
            return answers.results();
        }
    }
}
