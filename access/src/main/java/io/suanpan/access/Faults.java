package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.check.FrameCheck;
import io.suanpan.engine.check.FrameFault;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;

/** Reasons why a batch from the network is refused. Stateless. */
final class Faults {
    /** Operations that only nodes may send, as bits, such as a record from a history. A reference is a part of a client's command. */
    static final int FOREIGN = foreign();

    private static final String EXTENSIONS = "extensions: must be the last frames, in the order of their commands. A call on an order "
        + "needs its order number, and then its step number, or its metadata, payers and payees. Each side must add up to the amount";

    private Faults() {}

    private static int foreign() {
        int bits = 0;
        for (final Operation operation : Operation.values()) {
            bits |= operation.isOfNodes() && operation != Operation.REFERENCE ? Operations.bit(operation.number()) : 0;
        }
        return bits;
    }

    /** Names the first command that has a fault, its field and the rule. */
    static String text(final CommandBatch batch) {
        return text(batch, batch.hasOrders() ? EXTENSIONS
            : "references: must be the last commands, in the order of those that they belong to, which need the flag has_reference");
    }

    /** As {@link #text(CommandBatch)}, for a batch that a node has refused. */
    static String text(final CommandBatch batch, final Node node) {
        final String rule = node.host().refusal(batch);
        return rule == null ? text(batch) : text(batch, rule);
    }

    /** As {@link #text(CommandBatch)}, with the text for a batch whose commands have no fault by themselves. */
    static String text(final CommandBatch batch, final String otherwise) {
        for (int i = 0; i < batch.count(); i++) {
            final int offset = i << CommandFrame.SHIFT;
            final FrameFault fault = FrameCheck.fault(batch.buffer(), offset, CommandFrame.BYTES);
            if (fault != null) {
                return "command " + i + ": " + fault.text();
            }
            if ((FOREIGN & Operations.bit(CommandFrame.operation(batch.buffer(), offset))) != 0) {
                return "command " + i + ": operation: only nodes use it";
            }
        }
        return otherwise;
    }
}
