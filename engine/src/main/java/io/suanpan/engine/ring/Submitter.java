package io.suanpan.engine.ring;

import io.suanpan.engine.command.CommandBatch;

/** Entrance of the ring, as gateways see it. Thread-safe. */
@FunctionalInterface
public interface Submitter {
    /**
     * Submits a batch.
     *
     * @param batch   the commands; you may reuse the batch when this method returns
     * @param handler called exactly once, usually on the egress thread, if the result is {@link Submission#ACCEPTED}
     * @return whether the batch was accepted
     */
    Submission submit(CommandBatch batch, ResultHandler handler);
}
