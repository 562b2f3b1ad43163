package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.measure.StageMeter;
import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.benchmarks.run.Answers;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.Target;
import io.suanpan.benchmarks.run.Via;
import io.suanpan.client.Account;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.openjdk.jmh.annotations.State;

/**
 * Node in another process. The run opens its accounts, fills its tables and reads its books through the Java client,
 * without waiting for each answer. The measured clients use the port and the way that the run is about.
 */
public class NodeTarget implements Target {
    /** Longer than any pause of an overloaded machine, so that every command has a known outcome. */
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** Null = the measured clients use the TCP port. The checks always use that. */
    private final HttpConnections http;
    private final int accounts;
    private final ClientRequests requests;

    private final Answers answers = new Answers();

    /** Receiver of the sequences of answers; null = none. */
    volatile LongConsumer watcher;
    /** This and the next two fields change only while no load runs. */
    SuanpanClient client;
    private NodeProcess node;
    private Callers callers;

    /** Starts a node for a run with {@link RunSettings#via()}, and connects to it. */
    public NodeTarget(final RunSettings settings) throws IOException {
        this(settings, NodeProcess.start(settings), new ClientRequests());
    }

    NodeTarget(final RunSettings settings, final NodeProcess node, final ClientRequests requests) {
        this.http = settings.via() == Via.HTTP ? new HttpConnections(node.http()) : null;
        this.requests = requests;
        this.accounts = settings.population().accounts();
        connect(node);
    }

    /** Directs all clients to a node. */
    final void connect(final NodeProcess ready) {
        CloseHelper.closeAll(callers, client);
        node = ready;
        client = ready.connect().within(DEADLINE);
        callers = new Callers(() -> new ClientCaller(client, requests));
    }

    @Override
    public Submitter clients(final LoadShape shape) {
        return http != null ? http : shape.isWaiting() ? callers : this;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // answer() has every failure
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        final int operation = CommandFrame.operation(batch.buffer(), 0);
        final int count = batch.count();
        if (operation == Operation.LOOKUP_ACCOUNT.number()) {
            final List<CompletableFuture<Account>> reads = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                reads.add(client.submit(ClientRequests.read(batch, i)));
            }
            CompletableFuture.allOf(reads.toArray(CompletableFuture[]::new)).whenComplete((nothing, failure) -> answer(handler, failure,
                () -> {
                    answers.begin(operation, count);
                    reads.forEach(read -> ClientRequests.write(read.join(), answers));
                }));
        } else {
            final CompletableFuture<List<Outcome>> outcomes = count == 1
                ? client.submit(requests.command(batch, 0)).thenApply(List::of) : client.submit(requests.batch(batch));
            outcomes.whenComplete((all, failure) -> answer(handler, failure, () -> {
                watch(all);
                ClientRequests.write(all, answers.begin(operation, count));
            }));
        }
        return Submission.ACCEPTED;
    }

    private void watch(final List<Outcome> outcomes) {
        final LongConsumer sequences = watcher;
        if (sequences != null) {
            outcomes.stream().filter(outcome -> outcome.status() == Outcome.Status.SUCCEEDED).mapToLong(Outcome::sequence).max()
                .ifPresent(sequences);
        }
    }

    /** Handlers expect one thread; the client may use several. */
    private synchronized void answer(final ResultHandler handler, final Throwable failure, final Runnable writing) {
        if (failure != null) {
            handler.onUnknown(failure);
            return;
        }
        try {
            writing.run();
        } catch (final IllegalStateException e) {
            handler.onUnknown(e);
            return;
        }
        handler.onResults(answers.results());
    }

    @Override
    public Supplier<Map<String, Double>> meterProcesses() {
        final long beforeNs = ThreadTimes.cpuNs(node.handle());
        return () -> Map.of("node", (double) (ThreadTimes.cpuNs(node.handle()) - beforeNs));
    }

    @Override
    public Supplier<StageMeter.Use> meterStages() {
        final NodeCounters before = NodeCounters.read(node);
        return () -> {
            final NodeCounters after = NodeCounters.read(node);
            return before == null || after == null ? StageMeter.Use.UNKNOWN : after.since(before);
        };
    }

    @Override
    public boolean isRunning() {
        return node.isRunning();
    }

    @Override
    public State state() throws IOException {
        final long sequence = node.sequence();
        return new State(sequence, Math.max(0, sequence - accounts), 0);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(http, callers, client, this::stop);
    }

    void stop() {
        node.close();
    }
}
