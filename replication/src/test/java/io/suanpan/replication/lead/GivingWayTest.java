package io.suanpan.replication.lead;

import static io.suanpan.replication.lead.VirtualCluster.EVER_NS;
import static io.suanpan.replication.lead.VirtualCluster.MS_NS;
import static io.suanpan.replication.lead.VirtualCluster.SECOND_NS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.replication.lead.GivingWay.Reason;
import io.suanpan.replication.lead.Positions.Place;
import io.suanpan.replication.lead.VirtualCluster.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rule for giving way, with the stopwatches that feed it, in virtual time. The heartbeat timeout is a second. */
class GivingWayTest {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    private final SplittableRandom random = new SplittableRandom(Seeds.next(GivingWayTest.class));

    /** Faults of the members, the leader first. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # faults                      | reason       | within, s | step-down
        well well well                |              |           | true
        hung well well                | NO_COMMIT    | 3         | true
        unheard well well             | NO_COMMIT    | 3         | true
        narrow well well              | NARROW       | 3         | true
        stuck well well               | NO_APPLY     | 6         | true
        slow well well                | SLOW_DISK    | 9         | true
        lossy well well               | SLOW_ANSWERS | 20        | true
        hung well apart               | NO_COMMIT    | 3         | false
        hung slow slow                | NO_COMMIT    | 15        | true
        hung well well well down      | NO_COMMIT    | 3         | true
        lossy well well well hung     | SLOW_ANSWERS | 20        | true
        # the others are no majority that can write
        hung well down                |              |           | false
        well well apart               |              |           | false
        hung hung apart               |              |           | false
        hung well hung                |              |           | false
        unheard well down             |              |           | false
        stuck well stuck              |              |           | false
        lossy well hung               |              |           | false
        slow well down                |              |           | false
        well hung hung                |              |           | false
        well well hung                |              |           | false
        hung well well hung down      |              |           | false
        lossy awful awful             |              |           | false
        hung well narrow              |              |           | false
        narrow narrow narrow          |              |           | false
        hung well cut                 |              |           | false
        # the others are no better
        slow slow slow                |              |           | true
        slow well slow                |              |           | true
        lossy lossy lossy             |              |           | true
        lossy well slow               |              |           | true
        well slow slow                |              |           | true
        well well lossy               |              |           | true
        hung hung hung                |              |           | false
        stuck stuck stuck             |              |           | false
        """)
    void shouldGiveWayOnlyToABetterMajority(final String faults, final Reason reason, final Integer withinS, final boolean mayStepDown) {
        final String[] each = faults.split(" +", -1);
        final VirtualCluster cluster = new VirtualCluster(each.length, random);
        assertNull(cluster.run(MINUTE_NS));
        for (int id = 0; id < each.length; id++) {
            suffer(cluster, cluster.members.get(id), each[id]);
        }
        assertEquals(reason, cluster.run(reason == null ? 10 * MINUTE_NS : withinS * SECOND_NS));
        assertEquals(mayStepDown, cluster.mayStepDown());
    }

    /** All members share each weather, but each draws its own times and losses. Single members also pause for less than a timeout. */
    @Test
    @Tag(Campaign.SCALED)
    void shouldGiveAtMostOneFalseAlarmInAMonth() {
        final int days = Campaign.size(1, 60);
        VirtualCluster cluster = new VirtualCluster(3, random);
        final List<String> alarms = new ArrayList<>();
        long leftMinutes = TimeUnit.DAYS.toMinutes(days);
        while (leftMinutes > 0) {
            final String weather = changeWeather(cluster, 1_000);
            for (int minutes = random.nextInt(1, 20); minutes > 0; minutes--) {
                leftMinutes--;
                cluster.members.get(random.nextInt(3)).pause(random.nextLong(SECOND_NS));
                final Reason reason = cluster.run(MINUTE_NS);
                if (reason != null) {
                    alarms.add(reason + " with " + weather);
                    cluster = new VirtualCluster(3, random); // another member leads
                    break;
                }
            }
        }
        System.out.println("false alarms in " + days + " days: " + alarms);
        assertTrue(alarms.size() <= Math.max(1, days / 30), alarms::toString);
    }

    @Test
    void shouldFindAStalledLeaderInAnyWeather() {
        for (int round = 0; round < 300; round++) {
            final VirtualCluster cluster = new VirtualCluster(3 + 2 * random.nextInt(3), random);
            final String weather = changeWeather(cluster, 500);
            cluster.load = 1;
            cluster.run(MINUTE_NS);
            final String fault = List.of("hung", "unheard", "stuck").get(round % 3);
            suffer(cluster, cluster.leader(), fault);
            assertNotNull(cluster.run(MINUTE_NS), fault + " with " + weather);
        }
    }

    /** A fault of all links looks like that of each leader. Elections must then leave time for slow commits. */
    @Test
    void shouldWaitTwiceAsLongAfterEachTime() {
        final VirtualCluster cluster = new VirtualCluster(3, random);
        final List<Long> waitsS = new ArrayList<>();
        for (final int calmMinutes : new int[] {1, 1, 1, 1, 1, 1, 11}) {
            cluster.carriesLog = true;
            assertNull(cluster.run(calmMinutes * MINUTE_NS));
            final long sinceNs = cluster.nowNs();
            cluster.carriesLog = false;
            assertEquals(Reason.NO_COMMIT, cluster.run(MINUTE_NS));
            waitsS.add((cluster.nowNs() - sinceNs) / SECOND_NS);
        }
        assertEquals(List.of(2L, 4L, 8L, 16L, 32L, 32L, 2L), waitsS);
    }

    @Test
    void shouldGiveWayForSlownessAtMostOnceAMinute() {
        final VirtualCluster cluster = new VirtualCluster(3, random);
        suffer(cluster, cluster.leader(), "slow");
        assertEquals(Reason.SLOW_DISK, cluster.run(MINUTE_NS));
        assertNull(cluster.run(MINUTE_NS - SECOND_NS));
        assertEquals(Reason.SLOW_DISK, cluster.run(2 * SECOND_NS));
    }

    /** One follower is cut off from the leader, and the other loses half of its probes. The leader pays all the time. */
    @ParameterizedTest
    @CsvSource({"4, 0,", "8, 0,", "60, 0,", "8, 0.5, SLOW_ANSWERS"})
    void shouldNotCountProbesFromATimeWithoutAMajorityOfTheOthers(final int faultS, final double lossAfter, final Reason reason) {
        final VirtualCluster cluster = new VirtualCluster(3, random);
        assertNull(cluster.run(MINUTE_NS));
        cluster.members.get(1).reachesLeader = false;
        cluster.members.get(1).leaderLoss = 1;
        cluster.members.get(2).leaderLoss = 0.5;
        assertNull(cluster.run(faultS * SECOND_NS));
        cluster.members.get(1).reachesLeader = true;
        cluster.followers().forEach(member -> member.leaderLoss = lossAfter);
        assertNull(cluster.run(4 * SECOND_NS));
        assertEquals(reason, cluster.run(MINUTE_NS));
    }

    /** The followers of such a leader cannot join it, so they must count although they have not. */
    @Test
    void shouldGiveWayIfNoMajorityCanJoinItsTerm() {
        final GivingWay rule = new GivingWay(SECOND_NS, 3, 0);
        final Vitals leader = new Vitals(SECOND_NS);
        final Pulse outside = new Pulse(1, false, false, 0, 0, 0, 0, List.of());
        final Map<Integer, Pulse> others = Map.of(1, outside, 2, outside);
        for (int look = 1; look <= 51; look++) {
            assertNull(rule.reason(leader.own(), others));
            leader.onLook(SECOND_NS / Vitals.LOOKS, new Positions(Place.ELECTED, 1, look, 0, 0, 0, 0));
        }
        assertEquals(Reason.NO_TERM, rule.reason(leader.own(), others));
        assertTrue(rule.areElecting(1, others));
        assertFalse(rule.areElecting(1, Map.of(1, outside)));
        assertFalse(rule.areElecting(1, Map.of(1, outside, 2, new Pulse(2, true, false, 0, 0, 0, 0, List.of()))));
    }

    @Test
    void shouldNotCountAPauseOfTheProcessAsAWait() {
        final Vitals vitals = new Vitals(SECOND_NS);
        vitals.onLook(0, new Positions(Place.LEADER, 1, 1, 9, 8, 8, 8));
        vitals.onLook(MINUTE_NS, new Positions(Place.LEADER, 1, 1, 9, 8, 8, 8));
        assertEquals(200 * MS_NS, vitals.own().commitNs());
    }

    private String changeWeather(final VirtualCluster cluster, final int slowestMs) {
        final long syncNs = (long) (MS_NS * Math.pow(slowestMs, random.nextDouble()));
        final double noise = random.nextDouble(0.7);
        final double loss = random.nextBoolean() ? 0 : Math.pow(10, random.nextDouble(-3, -1));
        cluster.load = Math.min(1, Math.pow(10, random.nextDouble(-2, 2)));
        for (final Member member : cluster.members) {
            member.syncNs = syncNs;
            member.noise = noise;
            member.loss = loss;
        }
        return "syncs of " + syncNs / MS_NS + " ms, noise " + noise + ", loss " + loss + ", load " + cluster.load;
    }

    private static void suffer(final VirtualCluster cluster, final Member member, final String fault) {
        switch (fault) {
            case "hung" -> member.syncNs = EVER_NS;
            case "slow" -> member.syncNs = 400 * MS_NS;
            case "awful" -> member.syncNs = 1_200 * MS_NS;
            case "unheard" -> cluster.carriesLog = false;
            case "narrow" -> member.hasLargePackets = false;
            case "stuck" -> member.applies = false;
            case "lossy" -> member.loss = 0.1;
            case "cut" -> member.loss = 1;
            case "apart" -> member.reachesLeader = false;
            case "down" -> member.isUp = false;
            default -> assertEquals("well", fault);
        }
    }
}
