package io.suanpan.replication.sim;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.journal.entry.PackedFrames;
import io.suanpan.replication.wire.EgressMessage;
import io.suanpan.replication.wire.IngressMessage;
import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/** Defect that answers a single read of an account with the result of the first such read, like a lagging replica. */
final class StaleReads {
    private final Map<Long, byte[]> first = new HashMap<>();
    private final PackedFrames received = new PackedFrames(1);

    byte[] answer(final LogEntry entry, final byte[] bytes) {
        final IngressMessage message = SimCluster.message(entry);
        final UnsafeBuffer frames = received.frames();
        if (message.count() != 1 || !message.readFrames(received)
            || CommandFrame.operation(frames, 0) != Operation.LOOKUP_ACCOUNT.number()) {
            return bytes;
        }
        final byte[] old = first.putIfAbsent(CommandFrame.idLo(frames, 0), bytes);
        if (old == null) {
            return bytes;
        }
        final byte[] stale = old.clone();
        EgressMessage.putFramesHeader(new UnsafeBuffer(stale), 0, EgressMessage.RESULTS, message.correlationId(), 1, entry.timeNs());
        return stale;
    }
}
