package io.suanpan.replication.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.suanpan.replication.seal.ClusterSecret;
import io.suanpan.replication.seal.Secrets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that may not connect is down for the others, although it runs at its address. */
class ConsensusGateTest {
    /** A driver repeats a refused frame ten times a second. */
    private static final int REFUSALS = 40;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepAMemberOutOfElectionsAndAwayFromTheLogUntilItMayConnect(final boolean hasSecret) {
        final ClusterSecret secret = hasSecret ? ClusterSecret.read(Secrets.in(directory), false) : null;
        final AtomicBoolean isOpen = new AtomicBoolean();
        final AtomicInteger asked = new AtomicInteger();
        try (ClusterRig rig = new ClusterRig(directory, 3).withoutJournals().network(id -> new NetworkContext().secret(secret))) {
            rig.start(0, () -> asked.incrementAndGet() > 0 && isOpen.get());
            rig.start(1, () -> true);
            rig.start(2);
            final ClusterMember leader = rig.member(rig.awaitLeader());
            ClusterRig.await("a commit", () -> leader.commitPosition() > 0);
            final int before = asked.get();
            ClusterRig.await("more attempts", () -> asked.get() > before + REFUSALS);
            assertFalse(rig.member(0).hasJoined());
            assertEquals(0, rig.member(0).commitPosition());

            isOpen.set(true);
            ClusterRig.await("it has joined", rig.member(0)::hasJoined);
        }
    }
}
