package io.suanpan.client.link;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Message;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** One request, from the caller to its answer. Its {@link Link} guards the mutable fields. */
public abstract class Call<T> {
    public final Message message;
    final long deadlineNs;
    public final CompletableFuture<T> future = new CompletableFuture<>();
    private final boolean isRead;
    private final Executor executor;
    long number;
    /** Whether the current connection has the request, and no answer has come. */
    boolean isSent;
    /** Whether an earlier attempt has no answer. It may have been applied, and may still arrive. */
    boolean wasLost;
    long sentNs;
    /** Time at which the client's thread first saw the call; 0 = it has not. */
    long noticedNs;
    /** Time of the next attempt after a refusal; 0 = the request was not refused. */
    long retryNs;
    int refusals;

    /**
     * Creates a call.
     *
     * @param executor completes the future; null = the thread that reads the answer does, for a caller that waits
     */
    protected Call(final Message message, final boolean isRead, final long deadlineNs, final Executor executor) {
        this.isRead = isRead;
        this.message = message;
        this.deadlineNs = deadlineNs;
        this.executor = executor;
    }

    boolean isRead() {
        return isRead;
    }

    /** Whether the caller's thread waits for the answer. */
    boolean isAwaited() {
        return executor == null;
    }

    /** Notes an answer after which the request can be sent again. */
    void onRefusal(final Answer answer) {
        isSent = false;
        // A read-only node does not look at the id, and the caller may be repeating a payment that was made.
        wasLost |= answer.status() == Answer.UNKNOWN || answer.status() == Answer.READ_ONLY;
    }

    /** Reads the answer. The returned task tells the caller. */
    public Runnable answered(final Answer answer, final boolean isAfterLoss) {
        if (answer.status() == Answer.BAD_INPUT && isAfterLoss && !isRead) { // a node with newer rules may have taken the lost attempt
            return missing(true, answer.text());
        }
        if (answer.status() == Answer.BAD_INPUT) {
            final RuntimeException fault = new IllegalArgumentException(answer.text());
            return () -> future.completeExceptionally(fault);
        }
        if (answer.status() == Answer.NOT_ALLOWED) { // if an earlier attempt was lost, the outcome stays unknown
            return missing(isAfterLoss, answer.text());
        }
        return read(answer, isAfterLoss);
    }

    /** Reads the results of an answer. The returned task tells the caller. */
    protected abstract Runnable read(Answer answer, boolean isAfterLoss);

    /** Task that tells the caller that there are no results. */
    protected abstract Runnable missing(boolean isUnknown, String why);

    /** Ends the call without an answer. */
    public void unanswered(final String why) {
        finish(missing(isSent || wasLost, why));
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
