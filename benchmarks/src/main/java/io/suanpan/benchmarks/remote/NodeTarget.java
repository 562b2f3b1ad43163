package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.measure.StageMeter;
import io.suanpan.benchmarks.run.ObservedStatus;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.Target;
import io.suanpan.benchmarks.run.Via;
import io.suanpan.client.Account;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.LedgerMemory;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;

/**
 * Node in another process. The run opens its accounts, fills its tables and reads its books through the Java client,
 * without waiting for each answer. The measured clients use the port and the way that the run is about.
 */
final class NodeTarget implements Target {
    private static final LedgerMemory ELSEWHERE = new LedgerMemory(0, 0, 0, 0);
    /** Longer than any pause of an overloaded machine, so that every command has a known outcome. */
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private final NodeProcess node;
    private final int accounts;
    private final SuanpanClient client;
    private final Callers callers;
    private final Answers answers = new Answers();
    private long cpuNs;
    private NodeCounters counters;

    /**
     * Connects to a node.
     *
     * @param node     a ready node, which the target closes
     * @param settings settings of the run
     */
    NodeTarget(final NodeProcess node, final RunSettings settings) {
        this.node = node;
        this.accounts = settings.population().accounts();
        this.client = node.connect().within(DEADLINE);
        this.callers = settings.via() == Via.HTTP ? new Callers(() -> new HttpCaller(node.http()))
            : settings.shape().isWaiting() ? new Callers(() -> new ClientCaller(client)) : null;
    }

    @Override
    public Submitter clients() {
        return callers == null ? this : callers;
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
                ? client.submit(ClientRequests.command(batch, 0)).thenApply(List::of) : client.submit(ClientRequests.batch(batch));
            outcomes.whenComplete((all, failure) -> answer(handler, failure,
                () -> ClientRequests.write(all, answers.begin(operation, count))));
        }
        return Submission.ACCEPTED;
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
    public void onMeasuring(final boolean begins) {
        cpuNs = node.cpuNs() - (begins ? 0 : cpuNs);
    }

    @Override
    public StageMeter.Use stages() {
        final NodeCounters before = counters;
        counters = NodeCounters.read(node);
        return before == null || counters == null ? StageMeter.Use.UNKNOWN : counters.since(before);
    }

    /** CPU time of the node in the measured period. */
    long cpuNs() {
        return cpuNs;
    }

    @Override
    public SuanpanStatus status() {
        return new ObservedStatus(node::isRunning, () -> {
            final long sequence = node.sequence();
            return LedgerProgress.Reading.of(sequence, 0, (int) Math.min(Math.max(0, sequence - accounts), Integer.MAX_VALUE));
        });
    }

    @Override
    public LedgerMemory memory() {
        return ELSEWHERE;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(callers, client, node);
    }
}
