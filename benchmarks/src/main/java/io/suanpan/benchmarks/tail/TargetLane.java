package io.suanpan.benchmarks.tail;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;

/** Lane to any target of the scenario {@code orders}. */
public record TargetLane(Submitter target, int threads, Sales sales) implements Lane {
    @Override
    public void send(final Turn turn, final int call) {
        final CommandBatch batch = CommandBatch.onHeap(1);
        batch.transfer(Operation.PAY).idHi(1).idLo(sales.number()).debitAccountId(sales.customer()).creditAccountId(sales.merchant())
            .amount(Sales.AMOUNT);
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
