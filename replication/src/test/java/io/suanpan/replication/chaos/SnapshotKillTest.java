package io.suanpan.replication.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.journal.JournalContext;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.StagedStream.Stage;
import io.suanpan.replication.seed.MemberSeed;
import io.suanpan.replication.seed.SeedReport;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Members that are killed under load while they write a snapshot: the leader, a follower, and all at once. Each starts before the
 * unfinished snapshot and takes it again. No acknowledged command is lost, none is applied twice, and all members are equal.
 */
@Tag(Campaign.LONG)
class SnapshotKillTest {
    @TempDir
    private Path directory;

    @Test
    void shouldLoseNothing() throws IOException {
        final long seed = Seeds.next(SnapshotKillTest.class);
        final SplittableRandom random = new SplittableRandom(seed);
        try (ChaosCluster cluster = new ChaosCluster(directory); ChaosClient client = new ChaosClient(1, random.split(), cluster)) {
            final Witness witness = new Witness(List.of(client));
            client.start();
            cluster.awaitAll(1);
            kill(cluster, witness, List.of(cluster.awaitLeader()), random); // it has no older snapshot
            heal(cluster, witness, client);

            final int follower = (cluster.awaitLeader() + 1) % MemberMain.MEMBERS;
            kill(cluster, witness, List.of(follower), random);
            final Path killed = Files.move(ChaosCluster.memberDirectory(directory, follower), directory.resolve("killed"));
            final SeedReport seeded = MemberSeed.seed(killed, ChaosCluster.memberDirectory(directory, follower),
                new JournalContext().blockBytes(8 << 20).rollBytes(64 << 20).touchBytes(1 << 20));
            assertEquals(snapshots(killed), List.of(seeded.sequence()), "seed " + seed);
            heal(cluster, witness, client);

            kill(cluster, witness, List.of(0, 1, 2), random);
            heal(cluster, witness, client);

            final ChaosOracle oracle = cluster.judge(List.of(client));
            assertEquals(List.of(), oracle.wrong(), "seed " + seed);
            assertTrue(oracle.hasSeenLoad(), oracle::toString);
        }
        final List<Long> newest = snapshots(ChaosCluster.memberDirectory(directory, 0)).subList(0, 2);
        for (int id = 1; id < MemberMain.MEMBERS; id++) {
            assertEquals(newest, snapshots(ChaosCluster.memberDirectory(directory, id)).subList(0, 2), "seed " + seed);
        }
    }

    /** Holds the next snapshot on some members, lets the clients continue, and kills these members. */
    private static void kill(final ChaosCluster cluster, final Witness witness, final List<Integer> ids, final SplittableRandom random) {
        final List<MemberChild> victims = ids.stream().map(cluster::member).toList();
        victims.forEach(member -> member.tell("stage " + (random.nextBoolean() ? Stage.HOLD_BEFORE_PAGES : Stage.HOLD_BEFORE_TRAILER)));
        cluster.member(cluster.awaitLeader()).tell("snapshot");
        victims.forEach(member -> member.tell("held"));
        witness.awaitLoad();
        victims.forEach(MemberChild::kill);
    }

    private static void heal(final ChaosCluster cluster, final Witness witness, final ChaosClient client) {
        cluster.startMissing();
        cluster.awaitLeader();
        witness.awaitLoad();
        cluster.awaitAll(client.status().lastSequence());
        IntStream.range(0, MemberMain.MEMBERS).forEach(id -> cluster.member(id).tell("written"));
    }

    /** Sequences of the snapshots in a directory, newest first. Reads all their pages. */
    private static List<Long> snapshots(final Path data) {
        final SnapshotCatalog catalog = new SnapshotCatalog(data, new ClusterFiles(data));
        for (final CatalogEntry entry : catalog.list()) {
            try (SnapshotFile file = catalog.open(entry.file())) {
                file.check();
            }
        }
        return catalog.list().stream().map(CatalogEntry::sequence).toList();
    }
}
