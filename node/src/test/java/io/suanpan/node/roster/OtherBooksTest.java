package io.suanpan.node.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.state.Lineage;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.roster.Roster.State;
import io.suanpan.node.roster.Standing.Place;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.member.MemberParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members with different books never connect to each other, and a majority with the same books always does. */
class OtherBooksTest {
    private static final List<String> BOOKS = List.of("a/0", "a/7", "b/0");
    private static final String LEDGER = "000000000000000a/";

    @TempDir
    private Path data;

    private static Standing standing(final int id, final int count, final Place place, final String books) {
        return new Standing(Roster.first(id, State.VOTER, id, MemberAddress.local(count, 9_100), List.of()), place, 1, 0, 0, books);
    }

    /** Tries all books on all members. Each member hears any set of the others, whatever they hear themselves. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void shouldLetOnlyTheBooksOfAMajorityConnectWhoeverIsSilent(final int count) {
        for (int choice = 0; choice < Math.pow(BOOKS.size(), count); choice++) {
            final int digits = choice;
            final List<Standing> all = IntStream.range(0, count)
                .mapToObj(id -> standing(id, count, Place.OUTSIDE, BOOKS.get(digits / (int) Math.pow(BOOKS.size(), id) % BOOKS.size())))
                .toList();
            final Set<String> connecting = new HashSet<>();
            for (final Standing self : all) {
                for (int heard = 0; heard < 1 << count; heard++) {
                    final Map<Integer, Standing> others = answers(all, heard & ~(1 << self.roster().member()));
                    final BooksQuorum quorum = BooksQuorum.of(self, others);
                    final long same = others.values().stream().filter(other -> other.books().equals(self.books())).count();
                    assertTrue(2 * (same + 1) < count || quorum == BooksQuorum.SHARED, "a majority goes on");
                    assertTrue(same < others.size() || quorum.letsStart(), "silence stops no start");
                    assertTrue(same == others.size() || BooksQuorum.reason(self, others).contains("this member has " + self.books()));
                    if (quorum == BooksQuorum.SHARED) {
                        connecting.add(self.books());
                    }
                }
            }
            assertTrue(connecting.size() <= 1, all::toString);
        }
    }

    private static Map<Integer, Standing> answers(final List<Standing> all, final int bits) {
        final Map<Integer, Standing> others = new HashMap<>();
        IntStream.range(0, all.size()).filter(id -> (bits >> id & 1) != 0).forEach(id -> others.put(id, all.get(id)));
        return others;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a/0 | a/7 | a/7 | OUTVOTED
        a/0 | b/0 |     | DISPUTED
        a/0 |     |     | SILENT
        a/0 | ''  |     | SHARED
        a/0 | ''  | b/0 | DISPUTED
        a/7 | a/  |     | SHARED
        a/0 | a/  | a/7 | DISPUTED
        a/  | a/7 | a/7 | SHARED
        a/  | b/0 | b/  | OUTVOTED
        a/7 | a/71 |    | DISPUTED
        ''  |     |     | SHARED
        """)
    void shouldNotLetAMemberThatDoesNotKnowItsBooksDecide(final String own, final String second, final String third,
        final BooksQuorum quorum) {
        final Map<Integer, Standing> others = new HashMap<>();
        others.compute(1, (id, none) -> second == null ? null : standing(id, 3, Place.OUTSIDE, second));
        others.compute(2, (id, none) -> third == null ? null : standing(id, 3, Place.OUTSIDE, third));
        assertEquals(quorum, BooksQuorum.of(standing(0, 3, Place.OUTSIDE, own), others));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldFollowItsClusterThroughARestoreInTheLogAlsoAfterAKill(final boolean isSeeded) throws IOException {
        Files.createDirectories(data.resolve(MemberParts.CLUSTER));
        if (isSeeded) {
            note(0);
            RestoreMark.put(data);
        }
        final OwnBooks books = new OwnBooks(data);
        books.onShared(standing(0, 3, Place.OUTSIDE, books.name()), Map.of());
        RestoreMark.remove(data);
        note(0);
        assertEquals(LEDGER, books.name());
        final Map<Integer, Standing> others = Map.of(1, standing(1, 3, Place.LEADER, LEDGER + 7));
        books.onShared(standing(0, 3, Place.OUTSIDE, books.name()), others);
        assertEquals(LEDGER + 7, new OwnBooks(data).name());
        books.onShared(standing(0, 3, Place.FOLLOWER, books.name()), others);
        assertEquals(LEDGER + 7, books.name());
        note(8);
        assertEquals(LEDGER + 8, books.name());
    }

    @Test
    void shouldNeverTakeTheEpochOfOthersIntoBooksThatHaveRun() throws IOException {
        Files.createDirectories(data.resolve(MemberParts.CLUSTER));
        note(0);
        final OwnBooks books = new OwnBooks(data);
        books.onShared(standing(0, 3, Place.OUTSIDE, books.name()), Map.of(1, standing(1, 3, Place.LEADER, LEDGER + 7)));
        assertEquals(LEDGER + 0, books.name());
    }

    /** The odd member starts first and alone. It has seen more changes of its list, which must not make the others feel replaced. */
    @ParameterizedTest
    @CsvSource({"11, 7", "10, 0", "10, 8"})
    void shouldLetAStoredVoterStartAloneButNotAgainstAMajority(final long identity, final long epoch) throws IOException {
        final List<MemberAddress> list = MemberAddress.local(3, FreePorts.take(3 * MemberAddress.PORTS));
        try (RosterKeeper odd = voter(list, 0, 5, identity, epoch)) {
            assertTrue(odd.mayVote());
            assertFalse(odd.mayConnect());
            try (RosterKeeper second = voter(list, 1, 1, 0xa, 7); RosterKeeper third = voter(list, 2, 1, 0xa, 7)) {
                for (final RosterKeeper good : List.of(second, third)) {
                    Await.until("the majority connects", () -> good.mayVote() && good.mayConnect() && good.others().size() == 2);
                }
                Await.until("the odd one knows", () -> !odd.mayVote() && odd.reason().contains("other books than the majority"));
                assertFalse(odd.mayConnect());
            }
        }
    }

    /** Member 2 is killed after it has answered, or after it has got its vote. The others go on to a new epoch. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void shouldTakeBackAFounderThatMissedTheFirstElectionButNotAfterAnotherRestore(final boolean hasVoted, final boolean isRestoredAgain)
        throws IOException {
        final List<MemberAddress> list = MemberAddress.local(3, FreePorts.take(3 * MemberAddress.PORTS));
        try (RosterKeeper first = restored(list, 0); RosterKeeper second = restored(list, 1); RosterKeeper third = restored(list, 2)) {
            if (hasVoted) {
                Await.until("it founds the cluster", third::mayVote);
            }
            Await.until("the others vote", () -> first.mayVote() && second.mayVote());
        }
        for (int id = 0; id < 2; id++) {
            final Path own = data.resolve("member-" + id);
            RestoreMark.remove(own);
            LineageNote.writeAll(own, new Lineage(0xa, 7, 0, 0, false));
        }
        try (RosterKeeper first = isRestoredAgain ? voter(list, 0, 1, 0xa, 8) : open(list, 0);
            RosterKeeper second = isRestoredAgain ? voter(list, 1, 1, 0xa, 8) : open(list, 1); RosterKeeper third = open(list, 2)) {
            Await.until("it hears both", () -> {
                third.mayVote();
                return third.others().size() == 2;
            });
            assertEquals(!isRestoredAgain, third.mayConnect(), third::reason);
            assertEquals(isRestoredAgain, third.standing().hasOtherBooksThan(first.standing()));
            assertEquals(isRestoredAgain, third.standing().hasOtherBooksThan(second.standing()));
        }
    }

    private RosterKeeper restored(final List<MemberAddress> list, final int id) throws IOException {
        final Path own = data.resolve("member-" + id);
        Files.createFile(Files.createDirectories(own.resolve(MemberParts.CLUSTER)).resolve(ClusterFiles.TERMS));
        LineageNote.writeAll(own, new Lineage(0xa, 0, 0, 0, false));
        RestoreMark.put(own);
        return open(list, id);
    }

    private RosterKeeper voter(final List<MemberAddress> list, final int id, final long generation, final long identity, final long epoch)
        throws IOException {
        final Path own = data.resolve("member-" + id);
        Files.createDirectories(own.resolve(MemberParts.CLUSTER));
        new RosterFile(own).write(Roster.first(id, State.VOTER, id, list, List.of()).voting(generation, List.of()));
        LineageNote.writeAll(own, new Lineage(identity, epoch, 0, 0, false));
        return open(list, id);
    }

    private RosterKeeper open(final List<MemberAddress> list, final int id) throws IOException {
        return RosterKeeper.open(NodeSettings.parse("cluster.member-id = " + id).withMembers(list, List.of()),
            data.resolve("member-" + id));
    }

    private void note(final long epoch) {
        LineageNote.writeAll(data, new Lineage(0xa, epoch, 0, 0, false));
    }
}
