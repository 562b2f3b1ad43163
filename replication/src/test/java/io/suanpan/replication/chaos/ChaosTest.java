package io.suanpan.replication.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.model.AnswerCheck;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Faults in a cluster of real processes that are really killed: no acknowledged command is lost, none is applied twice,
 * and all members are equal. Members have a secret, a history and a synced log, and the model judges every answer.
 *
 * <p>All faults are dealt out to two schedules, N times with {@code -Dsuanpan.times=N}.
 */
@Tag(Campaign.LONG)
class ChaosTest {
    private static final int SCHEDULES = 2;
    private static final int DEALS = Campaign.size(1, 1);

    @TempDir
    private Path directory;

    static Stream<Arguments> schedules() {
        final long seed = Seeds.next(ChaosTest.class);
        return IntStream.range(0, DEALS).boxed().flatMap(deal -> deal(seed + (long) SCHEDULES * deal));
    }

    private static Stream<Arguments> deal(final long seed) {
        final List<Fault> faults = new ArrayList<>(Arrays.asList(Fault.values()));
        Collections.shuffle(faults, new Random(seed));
        return IntStream.range(0, SCHEDULES).mapToObj(schedule -> Arguments.of(seed + schedule,
            IntStream.range(0, faults.size()).filter(fault -> fault % SCHEDULES == schedule).mapToObj(faults::get).toList()));
    }

    @ParameterizedTest
    @MethodSource("schedules")
    void shouldLoseNothing(final long seed, final List<Fault> faults) {
        run(seed, faults, directory);
    }

    private static void run(final long seed, final List<Fault> faults, final Path directory) {
        System.out.println("seed " + seed + ", " + faults);
        final SplittableRandom random = new SplittableRandom(seed);
        try (ChaosCluster cluster = ChaosCluster.onDisk(directory);
            ChaosClient one = new ChaosClient(1, random.split(), cluster);
            ChaosClient other = new ChaosClient(2, random.split(), cluster);
            ChaosReader reader = new ChaosReader(random.split(), cluster, List.of(one, other))) {
            final List<ChaosClient> clients = List.of(one, other);
            final Witness witness = new Witness(clients);
            final OrderStream orders = new OrderStream(seed).withCalls();
            clients.forEach(client -> client.start(orders));
            reader.start();
            for (final Fault fault : faults) {
                witness.awaitLoad();
                fault.strike(cluster, witness);
                witness.awaitLoad();
                witness.onHealed();
                if (fault == faults.get(0)) {
                    one.age();
                }
                clients.forEach(client -> client.slowDown(true));
                cluster.awaitAll(one.status().lastSequence());
                clients.forEach(client -> client.slowDown(false));
            }
            final ChaosOracle oracle = cluster.judge(clients, reader.stop());
            assertEquals(List.of(), oracle.wrong(), () -> "seed " + seed + ", " + faults);
            assertTrue(oracle.hasSeenLoad(), oracle::toString);
            final AnswerCheck model = oracle.askModel();
            assertEquals(List.of(), model.faults(), () -> "seed " + seed + ", " + faults);
            assertEquals(List.of(), OrderStream.untried(model.coverage()));
            System.out.println("seed " + seed + " passed; silences: " + witness.silences() + "; " + oracle);
        }
    }
}
