package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** As {@link PowerLossTest}, at every kind of moment, also for old orders, a standby, and a node that does not fsync. */
@Tag(Campaign.LONG)
class LongPowerLossTest extends PowerCuts {
    private static final int MOST_CONTROL_CUTS = 20;

    @Test
    void shouldKeepTheOrdersOfAStandaloneNode() throws IOException {
        add("", "serve");
        begin();
        failAtEachMoment(nodes);
        pushOrdersOutOfMemory();
        failAt(Moment.IN_SNAPSHOT, nodes);
        requireNoLoss();
    }

    @Test
    void shouldKeepTheOrdersWhenAllMembersFailAtOnce() throws IOException {
        addMembers(3);
        begin();
        failAtEachMoment(nodes);
        requireNoLoss();
    }

    @Test
    void shouldKeepTheOrdersOfAStandby() throws IOException {
        final String members = addMembers(1);
        final PoweredNode standby = add("cluster { purge = true, snapshot.keep = 1 }", "standby", "--from", members, "--nodes",
            nodes.get(0).url(), "--at", address());
        begin();
        failAtEachMoment(List.of(standby));
        requireNoLoss();
    }

    /** Control: the cuts do lose what is not synced. The node still starts, and says what has happened. */
    @Test
    void shouldLoseOrdersAndSaySoWithoutSyncing() throws IOException {
        final PoweredNode node = add("node.durability = process", "serve");
        begin();
        await("a snapshot has saved the accounts", () -> !node.post("/v1/snapshots", "").join().isEmpty()
            && names(node, "snapshots").stream().anyMatch(name -> name.endsWith(".sps")));
        int lost = 0;
        for (int cuts = 0; cuts < moments().size() || lost == 0; cuts++) {
            assertTrue(cuts < moments().size() + MOST_CONTROL_CUTS, "no cut has lost an order");
            final int told = node.output().length();
            failAt(moments().get(cuts % moments().size()), nodes);
            assertTrue(node.output().substring(told).contains("ANSWERED PAYMENTS MAY BE LOST"));
            checkedBatches = 0;
            lost += repeatOrders();
        }
        requireWholeJournals();
    }
}
