package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.Answers;
import io.suanpan.benchmarks.run.FrameTarget;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.node.config.TimeoutsName;
import io.suanpan.standalone.EmbeddedNode;
import java.util.List;
import org.agrona.CloseHelper;

/** The node of {@link OrderNodes} in this process. Callers build each order as an embedding program does. Any thread may submit. */
public final class EmbeddedOrders extends FrameTarget {

    private final RunSettings settings;
    private final Callers callers = new Callers(WaitingCaller::new);
    private EmbeddedNode node;

    /** Opens the node. */
    public EmbeddedOrders(final RunSettings settings) {
        super(settings.orders().legs());
        this.settings = settings;
        this.node = open();
    }

    @Override
    protected Submitter ledger() {
        return node.engine()::submit;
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

    /** Thread that calls {@code execute}. */
    private final class WaitingCaller implements Caller {
        private final Answers answers = new Answers();

        @Override
        public ResultBatch call(final CommandBatch batch) {
            answers.begin(batch.count());
            for (final Result result : node.engine().execute(calls(batch))) {
                final OrderRecord order = result.order();
                if (order == null) {
                    answers.add(result.code(), 0, 0, 0, 0);
                } else {
                    answers.add(result.code(), order.reserved(), order.captured(), order.fee(), order.refunded());
                }
            }
            return answers.results();
        }
    }
}
