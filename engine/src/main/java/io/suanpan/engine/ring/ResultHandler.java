package io.suanpan.engine.ring;

import io.suanpan.engine.command.ResultBatch;

/**
 * Receiver of the answer to one submitted batch. The node makes exactly one of the two calls, exactly once, usually on the
 * ring's egress thread. If an embedded node stands still, the thread that watches it calls {@link #onUnknown}.
 *
 * <p>The calls must return quickly, must not block and must not throw: they delay all answers behind them, and an
 * exception stops the node. They must not submit to the ring that calls them.
 */
public interface ResultHandler {
    /**
     * Called when the batch was applied and is durable.
     *
     * @param results one result for each command; valid only during this call
     */
    void onResults(ResultBatch results);

    /**
     * Called when the node stopped before it answered the batch. The batch was either applied or not. Send it again
     * with the same ids to a working node, which does not apply an id twice.
     *
     * @param cause reason why the node stopped
     */
    void onUnknown(Throwable cause);
}
