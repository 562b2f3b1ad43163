package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.LoadOrder;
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
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/** Target that takes the engine's own frames: an embedded node, or the client of a cluster. Any thread may submit. */
public abstract class FrameTarget implements OrderTarget {
    private final int legs;

    /** Prepares a target for orders with a number of legs. */
    protected FrameTarget(final int legs) {
        this.legs = legs;
    }

    /** Commands of the engine that make the calls of a load. */
    protected static List<Command> calls(final CommandBatch batch) {
        return IntStream.range(0, batch.count()).mapToObj(index -> LoadOrder.of(batch, index).call()).toList();
    }

    /** Receiver of the frames. */
    protected abstract Submitter ledger();

    @Override
    public final Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return ledger().submit(CommandFrame.operation(batch.buffer(), 0) == Operation.PAY.number() ? frames(calls(batch)) : batch, handler);
    }

    @Override
    public final void setFees() throws IOException {
        final Result result = execute(LoadOrder.rule(legs));
        if (result.code() != ResultCode.OK) {
            throw new IOException("the node did not take the fee rule: " + result.code().text());
        }
    }

    @Override
    public final boolean finds(final LoadOrder order) throws IOException {
        final OrderRecord found = execute(OrderCall.read(LoadOrder.number(order.id())).scope(order.scope()).build()).order();
        return found != null && found.payer() == order.customer() && found.payee() == order.merchant()
            && found.captured() == order.amount();
    }

    private static CommandBatch frames(final List<Command> commands) {
        final CommandBatch frames = CommandBatch.onHeap(commands.stream().mapToInt(Command::frames).sum());
        commands.forEach(command -> command.encode(frames));
        return frames.references(commands);
    }

    private Result execute(final Command command) throws IOException {
        final CompletableFuture<Result> answer = new CompletableFuture<>();
        final Submission submission = ledger().submit(frames(List.of(command)), new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {
                answer.complete(results.result(0));
            }

            @Override
            public void onUnknown(final Throwable cause) {
                answer.completeExceptionally(cause);
            }
        });
        if (submission != Submission.ACCEPTED) {
            throw new IOException("the ledger refuses " + command.operation().text() + ": " + submission);
        }
        try {
            return answer.join();
        } catch (final CompletionException e) {
            throw new IOException("the ledger does not answer " + command.operation().text() + ": " + e.getCause().getMessage(), e);
        }
    }
}
