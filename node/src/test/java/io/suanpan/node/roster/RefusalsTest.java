package io.suanpan.node.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.node.roster.Roster.State;
import io.suanpan.node.roster.Standing.Place;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.settings.SettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reasons for which a member refuses a step, waits, or does not start. A list has one digit for each machine. */
class RefusalsTest {
    private static final List<MemberAddress> ADDRESSES = MemberAddress.local(7, 9_100);
    private static final long POSITION = 500;
    private static final long LOG_START = 100;

    private static List<MemberAddress> list(final String machines) {
        return machines.chars().mapToObj(digit -> ADDRESSES.get(digit - '0')).toList();
    }

    private static Roster roster(final int machine, final String list, final State state) {
        return Roster.first(list.indexOf('0' + machine), state, machine, list(list), List.of());
    }

    /** Reads "machine list state". A state that is none of a roster says what is wrong with a voter or a seed. */
    private static Standing standing(final String text) {
        final String[] words = text.split(" ", -1);
        final int machine = Integer.parseInt(words[0]);
        final Roster voter = roster(machine, words[1], State.VOTER);
        final Roster seeded = voter.with(State.SEEDED);
        return switch (words[2]) {
            case "leads" -> new Standing(voter, Place.LEADER, 1, POSITION, LOG_START, "ours");
            case "follows" -> new Standing(voter, Place.FOLLOWER, 1, POSITION, LOG_START, "ours");
            case "behind" -> new Standing(voter, Place.OUTSIDE, 1, LOG_START, LOG_START, "ours");
            case "purged" -> new Standing(voter, Place.OUTSIDE, 1, POSITION, LOG_START + 1, "ours");
            case "foreign" -> new Standing(seeded, Place.OUTSIDE, 1, LOG_START, 0, "theirs");
            case "ahead" -> new Standing(seeded, Place.OUTSIDE, 1, POSITION + 1, 0, "");
            case "old" -> new Standing(seeded, Place.OUTSIDE, 1, LOG_START - 1, 0, "ours");
            case "EMPTY", "LATE" -> new Standing(voter.with(State.valueOf(words[2])), Place.OUTSIDE, -1, 0, 0, "");
            default -> new Standing(voter.with(State.valueOf(words[2])), Place.OUTSIDE, 1, LOG_START, 0, "ours");
        };
    }

    private static Stream<Standing> standings(final String texts) {
        return Stream.of(texts.split(", ", -1)).map(RefusalsTest::standing);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 012 LATE    | false | 0 012 leads, 1 012 follows   | [0, 1]
        2 012 EMPTY   | false | 0 0 leads, 1 012 LATE        | [0]
        2 012 behind  | true  | 0 012 follows, 1 012 leads   | [0, 1]
        2 012 behind  | false | 0 012 leads, 1 012 follows   | []
        2 012 old     | false | 0 012 leads, 1 012 follows   | []
        2 012 behind  | true  | 0 012 behind, 1 012 behind   | []
        2 012 behind  | true  | 0 012 purged                 | [0]
        2 012 behind  | true  | 0 012 purged, 1 012 behind   | []
        2 012 LATE    | true  | 0 012 purged                 | []
        2 012 foreign | true  | 0 012 leads, 1 012 follows   | []
        """)
    void shouldFetchOnlyWhatItLacksFromVotersWithItsBooks(final String self, final boolean isBehind, final String others,
        final String sources) {
        assertEquals(sources, Admission.sources(standing(self),
            standings(others).collect(Collectors.toMap(other -> other.roster().member(), other -> other)), isBehind).toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 012 behind | 0 012 behind                | true
        2 012 behind | 0 012 leads, 1 012 follows  | false
        2 012 behind | 0 012 SEEDED                | false
        2 012 behind | 0 012 purged                | false
        2 012 LATE   | 0 012 behind                | false
        """)
    void shouldLeaveAFetchOnlyIfItsOwnLogCanMakeAMajority(final String self, final String others, final boolean leaves) {
        assertEquals(leaves, Admission.canCatchUp(standing(self),
            standings(others).collect(Collectors.toMap(other -> other.roster().member(), other -> other))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        013     | 0 012 follows, 1 012 leads, 3 013 SEEDED                |
        013     | 0 012 leads, 1 013 follows, 3 013 SEEDED                |
        013     | 0 012 leads, 1 012 follows, 3 013 SEEDED                | the followers change before the leader
        013     | 0 012 follows, 1 012 leads, 2 012 follows, 3 013 SEEDED | member 2 still runs at
        013     | 2 012 leads                                             | member 2 still runs at
        013     | 0 012 behind, 1 012 leads, 3 013 SEEDED                 | member 0 is catching up
        013     | 0 012 follows, 1 012 behind, 3 013 SEEDED               | member 1 is catching up
        013     | 0 012 follows, 3 013 SEEDED                             | All members that stay must run
        013     | 0 012 follows, 1 014 leads, 3 013 SEEDED                | member 1 has another list
        013     | 0 012 follows, 1 012 leads                              | does not answer. Seed it
        013     | 0 012 follows, 1 012 leads, 3 01345 SEEDED              | Correct its cluster.members
        013     | 0 012 follows, 1 012 leads, 3 013 behind                | votes already
        013     | 0 012 follows, 1 012 leads, 3 013 foreign               | has the books of another cluster
        013     | 0 012 follows, 1 012 leads, 3 013 ahead                 | has the books of another cluster
        013     | 0 012 follows, 1 012 leads, 3 013 old                   | that the members have purged
        034     | 0 012 leads                                             | a majority of the members must keep
        011     | 0 012 leads                                             | the same address
        01243   | 0 01234 leads                                           | cannot take the address of another
        0       | 0 012 leads                                             | can only grow to 5
        0123    | 0 012 leads                                             | can only grow to 5
        0123456 | 0 012 leads                                             | can only grow to 5
        01345   | 0 012 leads                                             | must begin with the present members
        """)
    void shouldNameWhyTheFirstMemberCannotChange(final String target, final String machines, final String reason) {
        final ListChange change = new ListChange(standings(machines).findFirst().orElseThrow(), list(target),
            standings(machines).skip(1).collect(Collectors.toMap(one -> one.roster().address(), one -> one)));
        final String obstacle = change.obstacle() == null ? change.orderObstacle() : change.obstacle();
        assertTrue(reason == null ? obstacle == null : obstacle != null && obstacle.contains(reason), obstacle);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 012 EMPTY, 1 012 EMPTY                    |
        0 012 EMPTY                                 | no answer from member 1, member 2
        0 012 LATE, 1 012 EMPTY                     | no answer from member 2
        0 012 SEEDED, 1 012 SEEDED                  | no answer from member 2
        0 012 SEEDED, 1 012 SEEDED, 2 012 EMPTY     |
        0 012 SEEDED, 1 012 EMPTY, 2 012 EMPTY      | too few members have the books
        0 012 SEEDED, 1 012 SEEDED, 2 012 behind    | must have a leader
        0 012 SEEDED, 1 012 behind                  | no answer from member 2. A member with new or fetched books must not
        0 012 LATE, 2 012 behind                    | Start the missing members. If they are lost, see
        0 012 LATE, 2 012 leads                     | must have a leader
        0 012 SEEDED, 1 012 SEEDED, 2 012 foreign   | member 2 has the books of another ledger
        1 012 SEEDED, 2 012 SEEDED, 0 0 leads       | member 0 has another list
        0 012 MOVED, 1 012 MOVED, 2 012 SEEDED      |
        """)
    void shouldNameWhyTheFirstMemberWaits(final String machines, final String reason) {
        final Standing self = standings(machines).findFirst().orElseThrow();
        final Map<Integer, Standing> others = standings(machines).skip(1)
            .collect(Collectors.toMap(one -> one.roster().member(), one -> one));
        assertEquals(reason == null, Admission.whileWaiting(self, others, false).votes());
        assertTrue(reason == null || Admission.reason(self, others).contains(reason), () -> Admission.reason(self, others));
    }

    @Test
    void shouldTakeASeedForARestoreOnlyIfNoClusterRuns() {
        final Roster own = roster(1, "012", State.VOTER);
        assertFalse(Admission.continuesBooks(own, Map.of(0, standing("0 012 behind"), 2, standing("2 012 SEEDED"))));
        assertTrue(Admission.continuesBooks(own, Map.of(0, standing("0 012 leads"))));
        assertTrue(Admission.continuesBooks(own.voting(1, list("0")), Map.of()));
    }

    @Test
    void shouldNotReturnToAnOldListByAnOldAdmission() {
        final Roster own = roster(0, "013", State.VOTER);
        final Roster replaced = roster(2, "012", State.VOTER).admitting(Map.of(0, own.incarnation()));
        final Roster moved = Admission.atStart(own, roster(0, "012", State.VOTER));
        assertFalse(Admission.whileWaiting(new Standing(moved, Place.OUTSIDE, 1, 0, 0, ""),
            Map.of(2, new Standing(replaced, Place.OUTSIDE, 1, 0, 0, "")), false).votes());
    }

    @Test
    void shouldRefuseTheVotesOfAnotherMember() {
        assertTrue(
            assertThrows(SettingsException.class, () -> Admission.atStart(roster(0, "012", State.VOTER), roster(1, "012", State.VOTER)))
                .getMessage().contains("has the votes of member 0"));
    }

    @Test
    void shouldRefuseADamagedRoster(@TempDir final Path data) throws IOException {
        final Path path = Files.createDirectory(data.resolve("cluster")).resolve("roster");
        final RosterFile file = new RosterFile(data);
        assertNull(file.read());
        final Roster roster = roster(1, "012", State.VOTER).changedTo(list("013"), List.of("http://a", "http://b", "http://c"))
            .admitting(Map.of(2, -7L));
        file.write(roster);
        assertEquals(roster, file.read());
        final byte[] whole = Files.readAllBytes(path);
        for (int i = 0; i < whole.length; i++) {
            final byte[] flipped = whole.clone();
            flipped[i] ^= 1;
            assertNull(RosterCodec.roster(flipped));
            assertNull(RosterCodec.roster(Arrays.copyOf(whole, i)));
        }
        Files.write(path, new byte[0]);
        assertTrue(assertThrows(IOException.class, file::read).getMessage().contains("is damaged"));
    }
}
