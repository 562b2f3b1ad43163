package io.suanpan.replication.lead;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderWatchTest {
    /** Member 1 hears of the links of member 0. */
    @ParameterizedTest
    @CsvSource({"SHORT, ALL, true", "ALL, SHORT, false", "NONE, ALL, false", "ALL, ALL, false"})
    void shouldKnowThatItsOwnLinkLosesLargePackets(final Pulse.Reach own, final Pulse.Reach third, final boolean loses) {
        final LeaderWatch watch = new LeaderWatch(null, 1, 3, TimeUnit.HOURS.toNanos(1));
        watch.onPulse(0,
            new Pulse(1, true, false, 0, 0, 0, 0, List.of(Pulse.Link.NEW, new Pulse.Link(own, 0), new Pulse.Link(third, 0))));
        assertEquals(loses, watch.losesLargePackets(0));
        assertFalse(watch.losesLargePackets(2));
        assertFalse(watch.losesLargePackets(-1));
    }

    /** One letter for each other member: it is free, writes a snapshot, is outside the term, or is down. */
    @ParameterizedTest
    @CsvSource({"'', false", "ff, false", "fw, false", "ww, true", "wo, true", "wd, true", "dd, false", "ffww, false", "fwww, true",
        "fwdd, true", "fodd, false"})
    void shouldKnowWhetherItsMajorityNeedsAMemberThatWritesASnapshot(final String others, final boolean needs) {
        final LeaderWatch watch = new LeaderWatch(null, others.length(), others.length() + 1, TimeUnit.HOURS.toNanos(1));
        for (int id = 0; id < others.length(); id++) {
            final char state = others.charAt(id);
            if (state != 'd') {
                watch.onPulse(id, new Pulse(1, state != 'o', state == 'w', 0, 0, 0, 0, List.of()));
            }
        }
        assertEquals(needs, watch.needsSnapshotWriters());
    }
}
