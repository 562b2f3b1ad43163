package io.suanpan.replication.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members that pause for longer than Aeron's timeouts. They continue in the same process, and nothing is lost. */
@Tag(Campaign.LONG)
class PauseTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"15, 1", "30, 3"})
    void shouldGoOnAfterAPause(final int seconds, final int paused) {
        final SplittableRandom random = new SplittableRandom(Seeds.next(PauseTest.class));
        try (ChaosCluster cluster = new ChaosCluster(directory);
            ChaosClient client = new ChaosClient(1, random.split(), cluster);
            ChaosReader reader = new ChaosReader(random.split(), cluster, List.of(client))) {
            final int leader = cluster.awaitLeader();
            final List<MemberChild> members = IntStream.range(0, paused)
                .mapToObj(i -> cluster.member((leader + i) % MemberMain.MEMBERS)).toList();
            final Witness witness = new Witness(List.of(client));
            client.start();
            reader.start();
            witness.awaitLoad();
            final long pausedNs = System.nanoTime();
            members.forEach(MemberChild::pause);
            Await.until("time", () -> System.nanoTime() - pausedNs > TimeUnit.SECONDS.toNanos(seconds));
            members.forEach(MemberChild::resume);
            witness.awaitLoad();
            final ChaosOracle oracle = cluster.judge(List.of(client), reader.stop());
            assertEquals(List.of(), oracle.wrong());
            for (final MemberChild member : members) {
                assertTrue(String.join("\n", member.said()).contains("This process was paused for "), () -> member.said().toString());
            }
            System.out.println(paused + " members stood still for " + seconds + " s: " + oracle);
        }
    }
}
