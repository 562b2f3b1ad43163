package io.suanpan.benchmarks.tail;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One caller of an engine in this process.
 *
 * @param spins false = it calls {@code execute}; true = it does the same work with {@code submit}, and spins for the answer
 */
public record EmbeddedLane(Suanpan engine, boolean spins, Sales sales) implements Lane {
    @Override
    public void send(final Turn turn, final int call) {
        final Command order = OrderCall.pay(Long.toString(sales.number()), sales.customer(), sales.merchant(), Sales.AMOUNT)
            .rule(LoadOrder.RULE).scope(Sales.SCOPE).build();
        final ResultCode code = (spins ? spinFor(order) : engine.execute(order)).code();
        if (code == ResultCode.OK) {
            turn.onPaid(call);
        } else {
            turn.onFailure(code.text());
        }
    }

    @Override
    public boolean spinsUntilDue() {
        return true;
    }

    private Result spinFor(final Command order) {
        final CompletableFuture<Result> answer = new CompletableFuture<>();
        final CommandBatch batch = CommandBatch.onHeap(order.frames());
        order.encode(batch);
        final Submission submission = engine.submit(batch.references(List.of(order)), new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {
                answer.complete(results.toList().get(0));
            }

            @Override
            public void onUnknown(final Throwable cause) {
                answer.completeExceptionally(cause);
            }
        });
        if (submission != Submission.ACCEPTED) {
            throw new IllegalStateException(submission.toString());
        }
        while (!answer.isDone()) {
            Thread.onSpinWait();
        }
        return answer.join();
    }
}
