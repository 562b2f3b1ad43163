package io.suanpan.replication.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.replication.wire.MessageRefusal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;
import org.junit.jupiter.api.Test;

/** Deprecated settings and counters of the client, on a clock that the test moves. */
@SuppressWarnings("deprecation")
class DeprecatedClientTest {
    private final FakeCluster cluster = new FakeCluster();
    private long nowNs = 1;
    private final ClusterClientContext context = new ClusterClientContext().useInvoker(true).clock(() -> nowNs);

    @Test
    void shouldCountMessagesAndTheirLatency() {
        try (ClusterClient client = new ClusterClient(context, cluster)) {
            final ClusterClientStatus status = client.status();
            for (final int latencyNs : new int[] {700, 200}) {
                submit(client);
                assertEquals(1, status.messagesInFlight());
                nowNs += latencyNs;
                cluster.applyAndAnswer(cluster.sent.size() - 1);
                work(client, 0);
            }
            assertEquals(List.of(2L, 0L, 900L, 700L),
                List.of(status.messages(), status.messagesInFlight(), status.latencyTotalNs(), status.latencyMaxNs()));

            cluster.applyAndAnswer(0);
            submit(client);
            cluster.session().answer(FakeCluster.refusal(3, MessageRefusal.NOT_AUTHORISED));
            work(client, 0);
            assertEquals(List.of(1L, 1L, 0L), List.of(status.unexpectedAnswers(), status.refused(), status.backPressured()));

            cluster.offer = ClusterSession.Offer.BACK_PRESSURED;
            client.submit(lookup(), new Answer());
            client.doWork();
            assertEquals(1, status.backPressured());
        }
    }

    @Test
    void shouldShowTheTermOfTheLeader() {
        try (ClusterClient client = new ClusterClient(context, cluster)) {
            work(client, 0);
            assertEquals(-1, client.status().leadershipTermId());
            cluster.session().events.onNewLeader(2, 5);
            assertEquals(5, client.status().leadershipTermId());
            assertEquals(2, client.status().leaderMemberId());
        }
    }

    @Test
    void shouldSendKeepAlivesAsOftenAsSet() {
        try (ClusterClient client = new ClusterClient(context.keepAliveNs(100), cluster)) {
            work(client, 0);
            work(client, 99);
            assertEquals(1, cluster.keepAlives);
            work(client, 1);
            assertEquals(2, cluster.keepAlives);
        }
    }

    @Test
    void shouldPauseBetweenAttemptsAsSet() {
        cluster.connects = false;
        try (ClusterClient client = new ClusterClient(context.shortestBackoffNs(100).longestBackoffNs(300), cluster)) {
            work(client, 0);
            for (final int pauseNs : new int[] {100, 200, 300, 300}) {
                final int attempts = cluster.sessions.size();
                cluster.session().end("no leader");
                work(client, pauseNs - 1);
                assertEquals(attempts, cluster.sessions.size());
                work(client, 1);
                assertEquals(attempts + 1, cluster.sessions.size());
            }
        }
    }

    /** The clock stands still, so a close that waited for the deadline would never end. */
    @Test
    void shouldCloseAfterItsOwnTimeout() {
        assertEquals(TimeUnit.HOURS.toNanos(1), context.deadlineNs(TimeUnit.HOURS.toNanos(1)).closeTimeoutNs());
        cluster.connects = false;
        final Answer answer = new Answer();
        try (ClusterClient client = new ClusterClient(context.useInvoker(false).closeTimeoutNs(0), cluster)) {
            client.submit(lookup(), answer);
        }
        assertFalse(assertInstanceOf(UnansweredException.class, answer.unknown()).wasSent());
    }

    @Test
    void shouldPassSettingsOfSessionsOnToTheirSuccessors() {
        final EpochClock clock = () -> 7;
        final AeronSessionContext sessions = new AeronSessionContext()
            .credentials("abc".getBytes(StandardCharsets.US_ASCII)).epochClock(clock).egressStreamId(9);
        assertEquals("abc", sessions.key());
        assertSame(clock, sessions.driverClock().epochClock());
        assertEquals(9, sessions.egressStream());
    }

    private void submit(final ClusterClient client) {
        client.submit(lookup(), new Answer());
        work(client, 0);
    }

    private void work(final ClusterClient client, final long laterNs) {
        nowNs += laterNs;
        for (int i = 0; i < 5; i++) {
            client.doWork();
        }
    }

    private static CommandBatch lookup() {
        final CommandBatch batch = new CommandBatch(1);
        batch.lookup(Operation.LOOKUP_ACCOUNT).idLo(1);
        return batch;
    }
}
