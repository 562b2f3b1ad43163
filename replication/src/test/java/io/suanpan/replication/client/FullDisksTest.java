package io.suanpan.replication.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ring.Submission;
import io.suanpan.replication.wire.DiskNotice;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Client of a read-only cluster, called step by step, on a clock that the test moves. */
class FullDisksTest {
    private final FakeCluster cluster = new FakeCluster();
    private long nowNs = 1;
    private final ClusterClient client = new ClusterClient(new ClusterClientContext().useInvoker(true).clock(() -> nowNs), cluster);

    @BeforeEach
    void connect() {
        pass(0);
    }

    @AfterEach
    void close() {
        client.close();
    }

    private void pass(final long ns) {
        nowNs += ns;
        for (int i = 0; i < 20; i++) {
            client.doWork();
        }
    }

    private Submission submit(final Command command) {
        final CommandBatch batch = new CommandBatch(1);
        command.encode(batch);
        return client.submit(batch, new Answer());
    }

    /** The member refuses by itself, and knows sooner when the other site is no danger. */
    @Test
    void shouldNotTakeAnotherSiteForAFullDisk() {
        client.report(DiskNotice.OTHER_SITE);
        assertEquals(DiskNotice.NONE, client.fullMember());
    }

    private Submission openAccount() {
        return submit(Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1).build());
    }

    private void notice() {
        cluster.session().answer(DiskNotice.of(2));
        pass(0);
    }

    @Test
    void shouldRefuseOnlyBookingsUntilTheNoticesEnd() {
        notice();
        pass(DiskNotice.VALID_NS - 1);
        assertEquals(Submission.READ_ONLY, openAccount());
        assertEquals(Submission.ACCEPTED, submit(Command.of(Operation.LOOKUP_ACCOUNT).id(1).build()));
        pass(1);
        assertEquals(Submission.ACCEPTED, openAccount());
    }

    @Test
    void shouldStayReadOnlyThroughAnElection() {
        notice();
        cluster.session().elect(1);
        pass(2 * DiskNotice.VALID_NS);
        assertEquals(2, client.fullMember());
    }

    @Test
    void shouldStillFindTheResultOfABatchWhoseAnswerWasLost() {
        openAccount();
        pass(0);
        cluster.apply(0);
        notice();
        cluster.session().elect(1);
        pass(0);
        cluster.applyAndAnswer(1);
        pass(0);
        assertEquals(1, client.status().answered());
    }

    @Test
    void shouldReportItsOwnDiskOnceASecond() {
        client.report(1);
        assertEquals(Submission.READ_ONLY, openAccount());
        pass(0);
        pass(TimeUnit.SECONDS.toNanos(1));
        client.report(DiskNotice.NONE);
        pass(TimeUnit.SECONDS.toNanos(1));
        assertEquals(2, cluster.sent.size());
        assertArrayEquals(DiskNotice.of(1), cluster.sent.get(1));
        cluster.apply(1);
        assertEquals(0, cluster.ledger().sequence(), "a standby ignores it");
    }
}
