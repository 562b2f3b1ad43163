package io.suanpan.node.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.node.site.SiteState;
import io.suanpan.node.site.SiteView;
import io.suanpan.replication.member.MemberAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A member with a reserve of 100 bytes that does not run. The others that answer have room, are full, or lead. */
class DiskRoomTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # members | free | the others           | stays out
        3         | 99   | room room            | true
        3         | 124  | room room            | true
        3         | 125  | room room            | false
        # it is needed, and is above its reserve
        3         | 100  | room                 | false
        3         | 100  | room full            | false
        # the silent one may have room
        3         | 99   | room                 | true
        # no majority has room, so they run read-only
        3         | 99   | room full            | false
        3         | 99   | full                 | false
        1         | 99   |                      | false
        3         | 99   | leads full           | true
        5         | 99   | room room room full  | true
        5         | 99   | room room full full  | false
        """)
    void shouldStayOutUnlessNoMajorityHasRoom(final int members, final long free, final String others, final boolean staysOut) {
        final Roster own = Roster.first(0, Roster.State.VOTER, 1, MemberAddress.local(members, 9_100), List.of());
        final List<Standing> answers = others == null ? List.of() : Stream.of(others.split(" ", -1))
            .map(word -> RosterCodec.standing(RosterCodec.encode(new Standing(own,
                word.equals("leads") ? Standing.Place.LEADER : Standing.Place.OUTSIDE, 1, 0, 0, "", "", Build.UNKNOWN, word.equals("full"),
                new SiteView(SiteState.CLEAR)))))
            .toList();
        assertEquals(staysOut, DiskRoom.staysOut(own, answers, free, 100));
    }
}
