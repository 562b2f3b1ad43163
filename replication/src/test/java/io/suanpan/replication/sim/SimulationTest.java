package io.suanpan.replication.sim;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Coverage;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulations with many seeds; {@code -Dsuanpan.seed=N} begins with the given one. */
@Tag(Campaign.SCALED)
class SimulationTest {
    private static final int SEEDS = Campaign.size(10, 30);
    private static final int MOST_SEEDS_TO_A_DEFECT = 300;

    private final Coverage coverage = new Coverage();

    private long switches;
    private long startsFromSnapshots;
    private long unknown;
    private long elections;
    private long resent;

    @Test
    void shouldKeepItsWordOnAeron() {
        run(Faults.AERON);
    }

    @Test
    void shouldKeepItsWordOnANetworkThatKeepsNone() {
        run(Faults.HOSTILE);
    }

    /** Members have the real history. All orders leave their memory, and are then repeated, refunded and reversed. */
    @Test
    void shouldKeepItsWordAboutOldPayments(@TempDir final Path histories) {
        final long first = Seeds.next(SimulationTest.class);
        for (long seed = first; seed < first + Campaign.size(1, 2); seed++) {
            run(seed, Faults.AERON, histories.resolve(Long.toString(seed)));
        }
    }

    @Test
    void shouldComeOutTheSameFromTheSameSeed() {
        final Simulation one = new Simulation(7, Faults.AERON);
        final Simulation other = new Simulation(7, Faults.AERON);
        assertEquals(one.run(), other.run());
        assertEquals(one.cluster().log().size(), other.cluster().log().size());
        assertEquals(one.history(), other.history());
    }

    /** Counter-check of the runs above: the oracle finds a leader that answers before a majority has the message. */
    @Test
    @Tag(Campaign.LONG)
    void shouldNoticeAnAnswerBeforeItsCommit() {
        assertNoticed(new Faults(false, true, false), "done at null");
    }

    /** Counter-check of the histories: the check finds an outdated read. */
    @Test
    void shouldNoticeAStaleRead() {
        assertNoticed(new Faults(false, false, true), "went back");
    }

    private void run(final Faults faults) {
        final long first = Seeds.next(SimulationTest.class);
        for (long seed = first; seed < first + SEEDS; seed++) {
            run(seed, faults, null);
        }
        System.out.printf("%s: %d batches unknown, %d commands sent again, %d elections, %d starts from snapshots, %d switches%n%s",
            faults, unknown, resent, elections, startsFromSnapshots, switches, coverage);
        assertEquals(List.of(), OrderStream.untried(coverage));
        assertTrue(coverage.count(Operation.TRANSFER, ResultCode.EXCEEDS_CREDITS) > 0 && elections > 0 && resent > 0
            && startsFromSnapshots > 0 && switches > 0, "nothing was tried");
    }

    private void run(final long seed, final Faults faults, final Path histories) {
        final Simulation simulation = new Simulation(seed, faults, histories);
        final String name = "-Dsuanpan.seed=" + seed + " " + faults;
        assertEquals(List.of(), assertDoesNotThrow(simulation::run, name), name);
        final SimCluster cluster = simulation.cluster();
        elections += cluster.elections();
        startsFromSnapshots += cluster.startsFromSnapshots();
        switches += cluster.rules() == cluster.firstRules() ? 0 : 1;
        for (final SimClient client : simulation.clients()) {
            resent += client.status().resent();
            for (final SimBatch batch : client.batches()) {
                unknown += batch.unknown() == null ? 0 : 1;
                coverage.add(batch.results());
            }
        }
    }

    private static void assertNoticed(final Faults defect, final String how) {
        for (long seed = 1; seed <= MOST_SEEDS_TO_A_DEFECT; seed++) {
            if (new Simulation(seed, defect).run().stream().anyMatch(wrong -> wrong.contains(how))) {
                return;
            }
        }
        throw new AssertionError("not noticed in " + MOST_SEEDS_TO_A_DEFECT + " seeds: " + how);
    }
}
