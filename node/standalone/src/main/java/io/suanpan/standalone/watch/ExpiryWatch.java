package io.suanpan.standalone.watch;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.host.OwnCommand;
import io.suanpan.engine.ledger.HoldWalk;
import java.util.concurrent.CompletableFuture;

/**
 * Lets holds expire on a quiet ledger. A hold expires only with the next command, so the leader sends a tick when one is due. The tick
 * is a numbered read, which every version of the rules knows. A busy ledger is never asked for anything. One thread looks.
 */
final class ExpiryWatch {
    private static final Command TICK = Command.of(Operation.LOOKUP_ACCOUNT).build();

    private final Node node;

    private long seenSequence = -1;
    private long askedSequence = -1;
    private CompletableFuture<?> tick;
    /** Time of the next expiry, nanoseconds since 1970. The ledger's thread writes it. */
    private volatile long dueNs = Long.MAX_VALUE;

    ExpiryWatch(final Node node) {
        this.node = node;
    }

    /** Looks at a node that takes commands, and has applied them up to a sequence. */
    void look(final long sequence) {
        if (sequence != seenSequence) {
            seenSequence = sequence;
        } else if (sequence != askedSequence) {
            askedSequence = sequence;
            dueNs = Long.MAX_VALUE;
            node.host().onLedger(ledger -> dueNs = HoldWalk.nextExpiryNs(ledger));
        } else if (dueNs <= node.status().timeNs() && (tick == null || tick.isDone())) {
            tick = OwnCommand.send(node, TICK);
        }
    }
}
