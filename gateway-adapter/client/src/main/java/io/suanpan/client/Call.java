package io.suanpan.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** One request, from the caller to its answer. The {@link Dispatcher} guards the mutable fields with its lock. */
final class Call<T> {
    final Message message;
    final long deadlineNs;
    final CompletableFuture<T> future = new CompletableFuture<>();
    private final Request<T> request;
    private final Executor executor;
    long number;
    /** Whether the current connection has the request, and no answer has come. */
    boolean isSent;
    /** Whether an earlier attempt has no answer. It may have been applied, and may still arrive. */
    boolean wasLost;
    long sentNs;
    /** Time of the next attempt after a refusal; 0 = the request was not refused. */
    long retryNs;
    int refusals;

    /**
     * Creates a call.
     *
     * @param minSequence see {@link Message}
     * @param executor    completes the future; null = the thread that reads the answer does, for a caller that waits
     */
    Call(final Request<T> request, final long minSequence, final long deadlineNs, final Executor executor) {
        this.request = request.asSent();
        this.message = new Message(request, minSequence);
        this.deadlineNs = deadlineNs;
        this.executor = executor;
    }

    boolean isRead() {
        return request.options() != 0;
    }

    /** Whether the caller's thread waits for the answer. */
    boolean isAwaited() {
        return executor == null;
    }

    /** Reads the answer. The returned task tells the caller. */
    Runnable answered(final Answer answer, final boolean isAfterLoss) {
        if (answer.status() == Answer.BAD_INPUT) {
            final RuntimeException fault = new IllegalArgumentException(answer.text());
            return () -> future.completeExceptionally(fault);
        }
        if (answer.status() == Answer.NOT_ALLOWED) { // if an earlier attempt was lost, the outcome stays unknown
            return missing(isAfterLoss, answer.text());
        }
        try {
            final T value = request.read(answer, 0, isAfterLoss);
            return () -> future.complete(value);
        } catch (final UnansweredException e) {
            return () -> future.completeExceptionally(e);
        }
    }

    /** Ends the call without an answer. */
    void unanswered(final String why) {
        finish(missing(isSent || wasLost, why));
    }

    private Runnable missing(final boolean isUnknown, final String why) {
        return () -> {
            try {
                future.complete(request.missing(isUnknown, why));
            } catch (final UnansweredException e) {
                future.completeExceptionally(e);
            }
        };
    }

    /** Ends the call of a client that has stopped. The caller may be repeating a payment that only the lost books have. */
    void stopped(final String why) {
        wasLost = true;
        unanswered("the client has stopped: " + why);
    }

    void finish(final Runnable task) {
        if (executor == null) {
            task.run();
        } else {
            executor.execute(task);
        }
    }
}
