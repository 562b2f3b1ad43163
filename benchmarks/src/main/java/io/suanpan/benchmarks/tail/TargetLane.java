package io.suanpan.benchmarks.tail;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.util.UUID;

/** Lane to any target. */
public record TargetLane(Submitter target, int threads, Sales sales) implements Lane {
    @Override
    public void send(final Turn turn, final int call) {
        final CommandBatch batch = CommandBatch.onHeap(1);
        new LoadOrder(CallKind.PAY, new UUID(1, sales.number()), null, sales.customer(), sales.merchant(), Sales.AMOUNT).addTo(batch);
        final ResultHandler handler = handler(turn, call);
        Submission submission = target.submit(batch, handler);
        while (submission == Submission.OVERLOADED) {
            Thread.yield();
            submission = target.submit(batch, handler);
        }
        if (submission != Submission.ACCEPTED) {
            turn.onFailure(submission);
        }
    }

    private static ResultHandler handler(final Turn turn, final int call) {
        return new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {
                if (results.resultCode(0) == ResultCode.OK.number()) {
                    turn.onPaid(call);
                } else {
                    turn.onFailure(ResultCode.ofNumber(results.resultCode(0)).text());
                }
            }

            @Override
            public void onUnknown(final Throwable cause) {
                turn.onFailure(cause);
            }
        };
    }
}
