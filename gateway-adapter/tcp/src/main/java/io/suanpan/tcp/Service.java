package io.suanpan.tcp;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocal;
import io.suanpan.access.Keys;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.metrics.Durations;
import io.suanpan.engine.ring.Submitter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parts of the server that all connections share. */
final class Service {
    private static final Logger LOG = LoggerFactory.getLogger(Service.class);
    private static final int OF_OLD_PAYMENTS = 1 << Operation.REFUND.number() | 1 << Operation.REVERSE.number()
        | 1 << Operation.REFERENCE.number();
    private static final int READERS = 4;

    final TcpContext context;
    final Keys keys;
    final TcpLimits admission;
    final Set<ClientHandler> connections = ConcurrentHashMap.newKeySet();
    final Durations durations = new Durations();
    volatile boolean isStopping;
    private final Submitter engine;
    /** Threads that may wait for the disk. The admission limits their queue. */
    private final ExecutorService readers = Executors.newFixedThreadPool(READERS, new DefaultThreadFactory("suanpan-tcp-refunds", true));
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

    /**
     * Submits a batch; the reply gets its results or its refusal. A submitting thread reads the originals of refunds and reversals
     * from the disk. An event loop must not wait for that, because all payments of a gateway can share one connection.
     */
    void submit(final CommandBatch batch, final Reply reply) {
        if ((batch.operations() & ~OF_OLD_PAYMENTS) != 0) {
            submitHere(batch, reply);
            return;
        }
        final CommandBatch copy = new CommandBatch(batch.count());
        for (int i = 0; i < batch.count(); i++) {
            copy.add(batch.buffer(), i << CommandFrame.SHIFT);
        }
        readers.execute(() -> {
            try {
                submitHere(copy, reply);
            } catch (final RuntimeException e) { // no other thread would answer
                LOG.warn("A request could not be submitted; the client must ask again", e);
                reply.onUnknown(e);
            }
        });
    }

    private void submitHere(final CommandBatch batch, final Reply reply) {
        switch (engine.submit(batch, reply)) {
            case ACCEPTED -> {}
            case OVERLOADED -> reply.refuse(Wire.OVERLOADED, "the ring is full");
            case STOPPED -> reply.refuse(Wire.STOPPED, "the node shuts down or has failed");
            case READ_ONLY -> reply.refuse(Wire.READ_ONLY, "the node is read-only, because a disk is almost full");
            case MALFORMED -> reply.refuse(Wire.BAD_INPUT, Faults.text(batch));
        }
    }

    /** Ends the threads. Call it after the event loops have ended. */
    void close() {
        readers.shutdown();
    }
}
