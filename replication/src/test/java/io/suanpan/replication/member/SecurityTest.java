package io.suanpan.replication.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.security.AuthenticationException;
import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Refusal;
import io.suanpan.access.Role;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.replication.driver.SessionKey;
import io.suanpan.replication.wire.DiskNotice;
import io.suanpan.replication.wire.EgressMessage;
import io.suanpan.replication.wire.MessageRefusal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Authentication of sessions, and the permissions that they get. */
class SecurityTest {
    @TempDir
    Path directory;

    @Test
    void shouldGrantWhatTheKeyAllowsUntilItIsRevoked() throws IOException {
        final KeyFile file = new KeyFile(directory.resolve("keys"));
        final SessionKey tillKey = new SessionKey(file.create("till", Role.TRANSACT));
        final SessionKey auditorKey = new SessionKey(file.create("auditor", Role.AUDIT));
        final String limited = file.create("limited", Role.TRANSACT, 10);
        final String confined = file.createWithin("confined", Role.TRANSACT, 0, null, Bounds.parse("accounts=1"));
        final Keys keys = new Keys(file);
        final Command opening = Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1).build();
        final Command reading = Command.of(Operation.LOOKUP_ACCOUNT).id(1).build();
        try (ClusterRig rig = new ClusterRig(directory, 1).withoutJournals().withCheckpoints().keys(keys).startAll()) {
            rig.awaitLeader();
            try (PlainClient till = new PlainClient(rig.addresses(), tillKey)) {
                assertEquals(EgressMessage.RESULTS, till.askOne(opening).kind());
                final EgressMessage refused = till.askOne(Command.of(Operation.DAY_CUT).bookDate(5).build());
                assertEquals(MessageRefusal.NOT_AUTHORISED, refused.refusal());
            }
            requireNoticeToBeIgnored(rig, tillKey, reading);
            try (PlainClient auditor = new PlainClient(rig.addresses(), auditorKey)) {
                assertEquals(EgressMessage.RESULTS, auditor.askOne(reading).kind());
                assertEquals(MessageRefusal.NOT_AUTHORISED, auditor.askOne(opening).refusal());
            }
            assertEquals(0, rig.member(0).refused());
            for (final String wrong : List.of("", "0".repeat(64), limited, confined)) {
                try (PlainClient stranger = new PlainClient(rig.addresses(), new SessionKey(wrong))) {
                    assertThrows(AuthenticationException.class, stranger::connect);
                }
            }
            assertEquals(4, rig.member(0).refused());
            try (PlainClient till = new PlainClient(rig.addresses(), tillKey)) {
                final AeronCluster session = till.connect();
                assertTrue(session.sendAdminRequestToTakeASnapshot(1));
                ClusterRig.await("a refusal", () -> {
                    session.pollEgress();
                    return rig.member(0).refused() == 5;
                });
                file.revoke("till");
                keys.look();
                ClusterRig.await("the end of the session", () -> {
                    session.sendKeepAlive();
                    session.pollEgress();
                    return session.isClosed();
                });
            }
            assertEquals(1, keys.refused(Refusal.KEY_UNKNOWN));
        }
    }

    /** No timer runs here. In a node, the member's own note of the key is the message that follows it. */
    @Test
    void shouldEndSessionsWithoutAKeyAtTheNextMessageAfterTheFirstKey() throws IOException {
        final KeyFile file = new KeyFile(directory.resolve("keys"));
        final Keys keys = new Keys(file);
        final Command reading = Command.of(Operation.LOOKUP_ACCOUNT).id(1).build();
        try (ClusterRig rig = new ClusterRig(directory, 1).withoutJournals().keys(keys).startAll()) {
            rig.awaitLeader();
            try (PlainClient stranger = new PlainClient(rig.addresses(), new SessionKey(""))) {
                final AeronCluster session = stranger.connect();
                stranger.askOne(reading);
                final SessionKey first = new SessionKey(file.create("first", Role.READ));
                keys.look();
                try (PlainClient reader = new PlainClient(rig.addresses(), first)) {
                    assertEquals(EgressMessage.RESULTS, reader.askOne(reading).kind());
                }
                ClusterRig.await("the end of the session", () -> {
                    session.sendKeepAlive();
                    session.pollEgress();
                    return session.isClosed();
                });
            }
        }
    }

    /** A client would send the payments that it has accepted before. */
    @Test
    void shouldHaveNoSessionWithAClientWhileAnotherSiteMayPay() {
        final AtomicBoolean yields = new AtomicBoolean();
        final AtomicInteger challenges = new AtomicInteger();
        final Command reading = Command.of(Operation.LOOKUP_ACCOUNT).id(1).build();
        try (ClusterRig rig = new ClusterRig(directory, 1).withoutJournals()) {
            rig.startWith(0, context -> context.yieldsToOtherSite(yields::get));
            try (PlainClient client = new PlainClient(rig.addresses());
                PlainClient node = new PlainClient(rig.addresses(), new SessionKey("", true, challenge -> {}));
                PlainClient late = new PlainClient(rig.addresses(), new SessionKey("", false, challenge -> challenges.incrementAndGet()))) {
                final AeronCluster session = client.connect();
                yields.set(true);
                final CompletableFuture<?> answer = CompletableFuture.runAsync(() -> late.askOne(reading));
                ClusterRig.await("the challenge", () -> challenges.get() > 0);
                final AeronCluster own = node.connect();
                node.askOne(reading);
                assertFalse(answer.isDone());
                ClusterRig.await("room for a notice",
                    () -> own.offer(new UnsafeBuffer(DiskNotice.of(DiskNotice.OTHER_SITE)), 0, DiskNotice.BYTES) > 0);
                ClusterRig.await("the end of the session", () -> {
                    session.sendKeepAlive();
                    session.pollEgress();
                    return session.isClosed();
                });
                yields.set(false);
                answer.join();
            }
        }
    }

    /** A key without the role of a member cannot make the cluster read-only. */
    private static void requireNoticeToBeIgnored(final ClusterRig rig, final SessionKey key, final Command reading) {
        try (PlainClient client = new PlainClient(rig.addresses(), key)) {
            final AeronCluster session = client.connect();
            ClusterRig.await("room for a notice", () -> session.offer(new UnsafeBuffer(DiskNotice.of(0)), 0, DiskNotice.BYTES) > 0);
            client.askOne(reading);
            assertEquals(DiskNotice.NONE, rig.member(0).service().fullMember());
        }
    }
}
