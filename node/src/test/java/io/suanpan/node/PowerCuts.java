package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.stream.Campaign;
import java.io.File;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Base of the campaigns that cut the power of nodes at chosen moments. */
abstract class PowerCuts extends OrdersThroughFailures {

    enum Moment {
        UNDER_LOAD, IN_SNAPSHOT, AT_NEW_FILE, IN_RECOVERY
    }

    @Override
    boolean isThin() {
        return false;
    }

    static List<Moment> moments() {
        return Collections.nCopies(Campaign.size(1, 1), Moment.values()).stream().flatMap(Stream::of).toList();
    }

    void failAtEachMoment(final List<PoweredNode> failing) throws IOException {
        for (final Moment moment : moments()) {
            failAt(moment, failing);
            assertEquals(0, repeatOrders(), "answered orders that were lost " + moment);
        }
    }

    /** Pays until a moment has come for one of some nodes. Then cuts the power of them all, and waits until they are back. */
    void failAt(final Moment moment, final List<PoweredNode> failing) throws IOException {
        final PoweredNode watched = failing.get(random.nextInt(failing.size()));
        final int wanted = answered.size() + random.nextInt(10, 40);
        payUntil(() -> answered.size() >= wanted);
        if (moment == Moment.IN_SNAPSHOT) {
            payUntilSnapshot(watched);
        } else if (moment == Moment.AT_NEW_FILE) {
            payUntil(hasNewFile(watched, "journal", ".cq4"));
        }
        cut(moment, failing);
        if (moment == Moment.IN_RECOVERY) {
            final File journal = watched.data().resolve("journal").toFile();
            final long changedMs = journal.lastModified();
            start(failing);
            await("the repair of the journal has begun", () -> journal.lastModified() != changedMs);
            cut(moment, failing);
        }
        start(failing);
        awaitReady();
    }

    private void cut(final Moment moment, final List<PoweredNode> failing) throws IOException {
        LockSupport.parkNanos(1L << random.nextInt(18, 28)); // spreads the cuts over the steps of the work, up to 134 ms
        failing.forEach(PoweredNode::kill);
        noteAnswer();
        for (final PoweredNode node : failing) {
            System.out.println(moment + " after " + sentBatches + " batches: " + node.loseCache(random) + " pages are lost");
        }
    }

}
