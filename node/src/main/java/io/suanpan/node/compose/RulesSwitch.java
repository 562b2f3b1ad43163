package io.suanpan.node.compose;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.host.OwnCommand;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Part of a member in the switch of its cluster to the newest rules. The leader sends the switch as soon as all builds can follow. A
 * member takes payments under older rules only if it knows an obstacle, as in a rolling upgrade.
 */
public final class RulesSwitch {
    private static final Logger LOG = LoggerFactory.getLogger(RulesSwitch.class);

    private final MemberNode node;
    private final LedgerHost host;
    private String told;
    private volatile boolean hasMetObstacle;

    RulesSwitch(final MemberNode node) {
        this.node = node;
        this.host = node.host();
    }

    /**
     * Takes the result of a comparison of the builds. One thread.
     *
     * @param obstacle reason why the cluster cannot switch; null = it can
     */
    public void onBuilds(final String obstacle) {
        if (!isDue() || node.clusterObstacle() != null) {
            return;
        }
        if (obstacle != null) {
            hasMetObstacle = true;
            if (!obstacle.equals(told)) {
                told = obstacle;
                LOG.warn("The cluster cannot switch to version {} of the rules yet: {}", RulesVersion.NEWEST.number(), obstacle);
            }
        } else if (node.leads()) {
            node.member().service().upgrade(RulesVersion.NEWEST);
            final var unused = OwnCommand.send(node, Command.of(Operation.LOOKUP_ACCOUNT).id(1).build()); // the switch follows a command
        }
    }

    /** Returns true while the member must take no changes. Allocates nothing. Any thread. */
    boolean holdsPayments() {
        return !host.hasStarted() || (isDue() && !hasMetObstacle);
    }

    /** Restored books keep their rules until they are opened, so that lost commands get their first results again. */
    private boolean isDue() {
        return host.rules() != RulesVersion.NEWEST && !host.lineage().isClosed();
    }
}
