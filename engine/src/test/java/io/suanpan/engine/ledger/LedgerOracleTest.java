package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.CommandStream;
import io.suanpan.engine.stream.Coverage;
import io.suanpan.engine.stream.Seeds;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Comparison of the ledger with the independent model, for seeded streams in many small worlds. Results, balances,
 * versions, counts and digests are equal for every division of the stream, and every ledger balances.
 *
 * <p>Some worlds are the same in every run; the others change with each commit. A failure prints the seed of its stream;
 * {@code -Dsuanpan.seed=} runs that stream first.
 */
@Tag(Campaign.SCALED)
class LedgerOracleTest {
    private static final int COMMANDS_A_WORLD = 2_000;
    private static final int SAME_WORLDS = Campaign.size(60, 500);
    private static final int NEW_WORLDS = Campaign.size(40, 500);
    /** Some results are so rare that these worlds can lack them. More of the same worlds follow until each was compared. */
    private static final int MOST_WORLDS = 3_000;
    /** CI takes a long silence for a hang. */
    private static final int WORLDS_A_REPORT = 100;

    /** In CI, this test gets only the processor time that a drill leaves. */
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void shouldAgreeWithModel() {
        final Coverage coverage = new Coverage();
        run(Seeds.next(LedgerOracleTest.class), NEW_WORLDS, coverage);
        run(1, SAME_WORLDS, coverage);
        for (int done = SAME_WORLDS; Campaign.isOn() && done < MOST_WORLDS && !coverage.gaps().isEmpty(); done += WORLDS_A_REPORT) {
            run(1 + done, WORLDS_A_REPORT, coverage);
        }
        System.out.println(coverage);
        if (Campaign.isOn()) { // a few worlds do not see everything
            assertEquals(List.of(), coverage.gaps());
        }
    }

    private static void run(final long first, final int worlds, final Coverage coverage) {
        for (long seed = first; seed < first + worlds; seed++) {
            final CommandStream stream = seed % 2 == 0 ? new CommandStream(seed).growing() : new CommandStream(seed);
            final RulesVersion rules = seed % 5 == 0 ? RulesVersion.V2 : RulesVersion.NEWEST;
            if (seed % 5 > 1) {
                stream.confirming();
            }
            new LedgerOracle(stream.world().context(), rules, coverage)
                .requireAgreement(seed, stream.batches(COMMANDS_A_WORLD));
            final long done = seed - first + 1;
            if (done % WORLDS_A_REPORT == 0) {
                System.out.println(done + " of " + worlds + " worlds agree");
            }
        }
    }
}
