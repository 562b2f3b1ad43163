package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Disks that refuse writes for a moment, under nodes that take orders. Linux keeps the failed pages in its cache as clean ones. So a
 * restart finds them, and only a new mount shows whether the disk has them.
 */
@Tag(Campaign.LONG)
class FailingDiskTest extends OrdersThroughFailures {
    /** Less than the time after which the kernel writes the file system's own changes. */
    private static final long MOST_FAILING_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MOST_FAILING_BATCHES = 30;
    private static final int BATCHES_IN_CACHE = 10;

    private enum Next {
        RESTART, REMOUNT
    }

    @Override
    boolean isThin() {
        return true;
    }

    /** The journal is small in the cache, and has an archive. So several threads force it, and any of them can be told of a failure. */
    @ParameterizedTest
    @ValueSource(strings = {"disk", "process", "cluster+disk", "cluster"})
    void shouldKeepEachAnsweredOrder(final String durability) throws IOException {
        final String settings = "journal { touch-bytes = 0, cached-bytes = 256 KiB, archive-to = \"" + home.resolve("archive") + "\" }\n";
        if (durability.startsWith("cluster")) {
            add(settings + "cluster { member-id = 0, members = [\"" + address() + "\"], durability = \"" + durability + "\" }", "serve");
        } else {
            add(settings + "node.durability = " + durability, "serve");
        }
        begin();
        for (int round = 0; round < Campaign.size(1, 1); round++) {
            fail(Next.RESTART);
            if (durability.endsWith("disk")) { // other levels have promised nothing about the disk
                fail(Next.REMOUNT);
            }
        }
        requireWholeJournals();
        start(nodes);
        awaitReady();
        requireNoLoss();
    }

    private void fail(final Next next) throws IOException {
        final PoweredNode node = nodes.get(0);
        paySome();
        node.disk().refuseWrites();
        final long startNs = System.nanoTime();
        final int last = sentBatches + MOST_FAILING_BATCHES;
        final int snapshotAt = sentBatches + random.nextInt(2 * MOST_FAILING_BATCHES);
        while (node.isAlive() && sentBatches < last && System.nanoTime() - startNs < MOST_FAILING_NS) {
            if (sentBatches == snapshotAt) {
                final var unused = node.post("/v1/snapshots", "");
            }
            payOnce(MOST_FAILING_NS / 2);
            if (sentBatches % BATCHES_IN_CACHE == 0) {
                node.disk().writeBack();
            }
        }
        node.disk().takeWrites();
        if (node.isAlive() && random.nextBoolean()) { // a node that has not noticed must not save a wrong end
            node.terminate();
        } else {
            node.kill();
        }
        node.awaitEnd();
        noteAnswer();
        System.out.println(next + " after " + answered.size() + " of " + sentBatches + " batches were answered");
        if (next == Next.REMOUNT) {
            node.loseCache(random);
        }
        start(nodes);
        awaitReady();
        assertEquals(0, repeatOrders(), "answered orders that were lost");
    }

    private void paySome() {
        final int wanted = answered.size() + random.nextInt(10, 40);
        payUntil(() -> answered.size() >= wanted);
    }
}
