package io.suanpan.engine;

import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.host.AnswerTime;
import io.suanpan.engine.ring.ResultHandler;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Blocks the calling thread until one batch is answered. */
final class AwaitedAnswer implements ResultHandler {
    private final CountDownLatch latch = new CountDownLatch(1);
    private List<Result> results;
    private Throwable cause;

    @Override
    public void onResults(final ResultBatch batch) {
        try {
            results = batch.toList();
        } catch (final RuntimeException | Error e) {
            cause = e;
            throw e;
        } finally {
            latch.countDown();
        }
    }

    @Override
    public void onUnknown(final Throwable fault) {
        cause = fault;
        latch.countDown();
    }

    /** As {@link #await()}, but spins first if answers are usually quick. */
    List<Result> await(final AnswerTime usual) {
        if (latch.getCount() == 0) {
            return answer();
        }
        final long startNs = System.nanoTime();
        usual.spin(() -> latch.getCount() == 0);
        final List<Result> answer = await();
        usual.onAnswer(System.nanoTime() - startNs);
        return answer;
    }

    /** Waits without a time limit: the ring answers every batch that it accepted. */
    List<Result> await() {
        boolean interrupted = false;
        while (true) {
            try {
                latch.await();
                break;
            } catch (final InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return answer();
    }

    private List<Result> answer() {
        if (results == null) {
            throw new UnknownOutcomeException(cause);
        }
        return results;
    }
}
