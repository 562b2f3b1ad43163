package io.suanpan.benchmarks.remote;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletionException;
import org.agrona.CloseHelper;

/**
 * Connections whose clients wait for each answer, as many as there are threads that send. A submission returns after its
 * handler was called. Thread-safe.
 */
final class Callers implements Submitter, AutoCloseable {
    private final Connector connector;
    private final Deque<Caller> idle = new ArrayDeque<>();

    /** Opens connections. */
    @FunctionalInterface
    interface Connector {
        Caller connect() throws IOException;
    }

    Callers(final Connector connector) {
        this.connector = connector;
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        Caller caller = take();
        try {
            caller = caller == null ? connector.connect() : caller;
            final ResultBatch results = caller.call(batch);
            synchronized (this) { // handlers expect one thread
                idle.push(caller);
                handler.onResults(results);
            }
        } catch (final IOException | IllegalStateException | CompletionException e) {
            CloseHelper.quietClose(caller);
            synchronized (this) {
                handler.onUnknown(e);
            }
        }
        return Submission.ACCEPTED;
    }

    private synchronized Caller take() {
        return idle.poll();
    }

    @Override
    public synchronized void close() {
        CloseHelper.closeAll(idle);
    }
}
