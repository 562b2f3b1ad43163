package io.suanpan.replication.service;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.Checkpoints;
import io.suanpan.replication.wire.IngressMessage;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Message with one command that the members themselves put into the log. A node that cannot read such a message stops, while it
 * only refuses that of a client. The buffer is always the same.
 */
final class MemberMessage {
    /** Size of the message. */
    static final int BYTES = IngressMessage.bytes(1);

    private static final long CORRELATION_ID = 1;

    private final CommandBatch batch = new CommandBatch(1);
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[BYTES]);

    /** Writes a {@code checkpoint} that names the last one of this node, so that all nodes compare their digests. */
    UnsafeBuffer checkpoint(final Checkpoints last) {
        batch.clear().lookup(Operation.CHECKPOINT).idLo(last.lastSequence()).idHi(last.lastDigest());
        return message();
    }

    /** Writes an {@code upgrade}. */
    UnsafeBuffer upgrade(final RulesVersion rules) {
        batch.clear().lookup(Operation.UPGRADE).idLo(rules.number());
        return message();
    }

    private UnsafeBuffer message() {
        CommandFrame.control(batch.buffer(), 0, CommandFrame.END_OF_BATCH);
        IngressMessage.putCommandsHeader(message, 0, CORRELATION_ID, 1);
        message.putBytes(IngressMessage.HEADER_BYTES, batch.buffer(), 0, CommandFrame.BYTES);
        return message;
    }
}
