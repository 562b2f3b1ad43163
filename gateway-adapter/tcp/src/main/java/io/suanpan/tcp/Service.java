package io.suanpan.tcp;

import io.netty.util.concurrent.FastThreadLocal;
import io.suanpan.access.Admission;
import io.suanpan.access.Keys;
import io.suanpan.access.Protocol;
import io.suanpan.access.SequenceWait;
import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.host.CommandSource;
import io.suanpan.engine.host.StageGuest;
import io.suanpan.engine.metrics.Durations;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;

/** Parts of the server that all connections share. */
final class Service {
    final TcpContext context;
    final Node node;
    final Keys keys;
    final Admission admission;
    final Protocol protocol;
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

    private final FastThreadLocal<LoopStage> stages = new FastThreadLocal<>();
    private final FastThreadLocal<LoopBuffers> buffers = new FastThreadLocal<>() {
        @Override
        protected LoopBuffers initialValue() {
            return new LoopBuffers();
        }
    };

    Service(final TcpContext context, final Node node, final ScheduledExecutorService timer) {
        this.context = context;
        this.node = node;
        this.keys = context.keys();
        this.admission = new Admission(context.commands(), context.queuedBytes(), context.queuedBytes() / 4);
        this.protocol = new Protocol(node, keys, new SequenceWait(node.status()::sequence, context.sequenceTimeoutMs(), timer));
    }

    /** Empty batch of the calling event loop. */
    CommandBatch batch() {
        return batches.get().clear();
    }

    /** Stage of an event loop, which must be the calling thread. */
    LoopStage stage(final Executor loop) {
        if (!stages.isSet()) {
            final CommandSource source = node.host().source();
            stages.set(new LoopStage(source == null ? StageGuest.NEVER : source.guest(), loop));
        }
        return stages.get();
    }

    /** Buffers of the calling event loop; null = the port is encrypted. Encryption keeps buffers, and writes into them. */
    LoopBuffers buffers() {
        return context.tls() == null ? buffers.get() : null;
    }
}
