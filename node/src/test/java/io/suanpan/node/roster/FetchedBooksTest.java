package io.suanpan.node.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.process.FreePorts;
import io.suanpan.node.backup.FetchDirectory;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.roster.Roster.State;
import io.suanpan.node.roster.Standing.Place;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.MemberAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fetched books keep the list under which they were fetched, and vote only by an admission. */
class FetchedBooksTest {
    private static final long INCARNATION = 5;
    /** The renames of an exchange, in their order. */
    private static final List<String> STEPS = List.of("cluster fetch/old/cluster", "fetch/seed fetch/new", "fetch/new/cluster cluster");

    private final List<MemberAddress> three = MemberAddress.local(3, FreePorts.take(3 * MemberAddress.PORTS));
    private final List<MemberAddress> one = three.subList(0, 1);

    @TempDir
    private Path data;

    /** The settings still have the list from before a resize. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void shouldKeepTheListAfterAKillAtAnyStep(final int steps) throws IOException {
        Files.createDirectories(data.resolve("cluster"));
        new RosterFile(data).write(Roster.first(0, State.VOTER, INCARNATION, one, List.of()).changedTo(three, List.of()));
        Files.createFile(Files.createDirectories(data.resolve("fetch/seed/cluster")).resolve(ClusterFiles.TERMS));
        if (steps > 0) {
            new RosterFile(data).passTo(data.resolve("fetch/seed"), () -> false);
        }
        for (final String step : STEPS.subList(0, steps)) {
            final Path to = data.resolve(step.substring(step.indexOf(' ') + 1));
            Files.createDirectories(to.getParent());
            Files.move(data.resolve(step.substring(0, step.indexOf(' '))), to);
        }
        for (int start = 0; start < 2; start++) {
            new FetchDirectory(data).install();
            try (RosterKeeper keeper = RosterKeeper.open(NodeSettings.parse("cluster.member-id = 0").withMembers(one, List.of()), data)) {
                assertEquals(three, keeper.settings().cluster().members());
                assertFalse(keeper.mayVote());
                assertNotEquals(INCARNATION, keeper.standing().roster().incarnation());
            }
        }
    }

    @Test
    void shouldVoteOnlyByAnAdmissionWhateverTheSettingsAndTheOthersHave() {
        final Roster own = Roster.first(0, State.VOTER, 0, three, List.of()).fetched(INCARNATION);
        final Roster alone = Admission.atStart(own, Roster.first(0, State.SEEDED, 1, one, List.of()));
        assertFalse(Admission.whileWaiting(standing(alone), Map.of(), false).votes());
        for (final State second : State.values()) {
            for (final State third : State.values()) {
                assertFalse(Admission.whileWaiting(standing(own), Map.of(1, standing(Roster.first(1, second, 1, three, List.of())), 2,
                    standing(Roster.first(2, third, 2, three, List.of()))), false).votes(), second + " " + third);
            }
        }
        final Roster admitting = Roster.first(1, State.VOTER, 1, three, List.of()).admitting(Map.of(0, INCARNATION));
        assertTrue(Admission.whileWaiting(standing(own), Map.of(1, standing(admitting)), true).votes());
    }

    @Test
    void shouldAnswerWithAStateThatReleasedBuildsKnow() {
        final Standing fetched = standing(Roster.first(0, State.FETCHED, INCARNATION, three, List.of()));
        final byte[] packet = RosterCodec.encode(fetched);
        assertEquals(fetched, RosterCodec.standing(packet));
        assertTrue(new String(packet, StandardCharsets.UTF_8).contains("\nstate=SEEDED\n"));
    }

    private static Standing standing(final Roster roster) {
        return new Standing(roster, Place.OUTSIDE, 1, 0, 0, "a/0");
    }
}
