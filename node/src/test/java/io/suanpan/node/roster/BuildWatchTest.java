package io.suanpan.node.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.node.roster.Roster.State;
import io.suanpan.node.roster.Standing.Place;
import io.suanpan.node.site.SiteState;
import io.suanpan.node.site.SiteView;
import io.suanpan.replication.driver.LogCopy;
import io.suanpan.replication.member.MemberAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BuildWatchTest {
    private static final int NEWEST = RulesVersion.NEWEST.number();
    private static final Map<String, String> SETTINGS = Map.of("remembers_all", "true", "accounts", "16");
    private static final Build SAME = new Build(NEWEST, "", SETTINGS);

    private final BuildWatch watch = new BuildWatch();

    @Test
    void shouldWaitForAnOlderMemberAndThenForItsStandbys() {
        assertTrue(look(Build.UNKNOWN, 0).startsWith("member 1 runs an older build"));
        assertTrue(look(SAME, BuildWatch.RECONNECT_NS - 1).startsWith("member 1 runs an older build"));
        assertNull(look(SAME, BuildWatch.RECONNECT_NS));
    }

    @Test
    void shouldWaitForAnOlderStandbyOfAnyMember() {
        final BuildWatch other = new BuildWatch();
        final String obstacle = other.look(Map.of(0, SAME), List.of(new LogCopy("a:1", NEWEST), new LogCopy("b:2", NEWEST - 1)), SETTINGS,
            false, 0);
        assertEquals("the standby or backup at b:2 runs an older build", obstacle);

        assertEquals(obstacle, look(sent(other.own()), 0));
        assertEquals("", watch.own().obstacle(), "two members would repeat it to each other for ever");
    }

    @Test
    void shouldCompareSettingsOnlyIfTheSwitchLogsThem() {
        final Build forgetful = sent(new Build(NEWEST, "", Map.of("remembers_all", "false", "accounts", "16")));
        assertNull(look(forgetful, 0));
        assertTrue(watch.look(Map.of(1, forgetful), List.of(), SETTINGS, true, 0).startsWith("history.enabled is true here, but false"));
        assertEquals("member 1 is starting", watch.look(Map.of(1, new BuildWatch().own()), List.of(), SETTINGS, true, 0));
        assertNull(watch.look(Map.of(1, sent(SAME)), List.of(), SETTINGS, true, 0));
    }

    private String look(final Build other, final long nowNs) {
        return watch.look(Map.of(1, other), List.of(), SETTINGS, false, nowNs);
    }

    private static Build sent(final Build build) {
        final Roster roster = Roster.first(1, State.VOTER, 1, MemberAddress.local(3, 9_100), List.of());
        return RosterCodec
            .standing(RosterCodec.encode(new Standing(roster, Place.FOLLOWER, 1, 0, 0, "", "", build, false, new SiteView(SiteState.RUNS))))
            .build();
    }
}
