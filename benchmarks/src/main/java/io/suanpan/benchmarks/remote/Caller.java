package io.suanpan.benchmarks.remote;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.ResultBatch;
import java.io.Closeable;
import java.io.IOException;

/** Connection whose client waits for each answer. Used by one thread at a time. */
interface Caller extends Closeable {
    /**
     * Sends a batch, and waits for its results.
     *
     * @param batch frames of the load
     * @return results, valid until the next call
     * @throws IOException if there is no answer, or an answer without results
     */
    ResultBatch call(CommandBatch batch) throws IOException;

    /** Does nothing for callers that share a client or a node. */
    @Override
    default void close() throws IOException {}
}
