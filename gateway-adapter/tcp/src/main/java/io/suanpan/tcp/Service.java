package io.suanpan.tcp;

import io.netty.util.concurrent.FastThreadLocal;
import io.suanpan.access.Keys;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.metrics.Durations;
import io.suanpan.engine.ring.Submitter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Parts of the server that all connections share. */
final class Service {
    final TcpContext context;
    final Submitter engine;
    final Keys keys;
    final TcpLimits admission;
    final Set<ClientHandler> connections = ConcurrentHashMap.newKeySet();
    final Durations durations = new Durations();
    volatile boolean isStopping;
    /** Batch of each event loop. */
    private final FastThreadLocal<CommandBatch> batches = new FastThreadLocal<>() {
        @Override
        protected CommandBatch initialValue() {
            return new CommandBatch(CommandBatch.MAX_COMMANDS);
        }
    };

    Service(final TcpContext context, final Submitter engine) {
        this.context = context;
        this.engine = engine;
        this.keys = context.keys();
        this.admission = new TcpLimits(context.commands(), context.queuedBytes());
    }

    /** Empty batch of the calling event loop. */
    CommandBatch batch() {
        return batches.get().clear();
    }
}
