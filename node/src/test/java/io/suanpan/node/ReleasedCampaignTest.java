package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.golden.ReleasedBooks;
import io.suanpan.node.golden.ReleasedData;
import io.suanpan.standalone.compose.NodeEngine;
import io.suanpan.standalone.compose.OpeningException;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Data of the released builds, with real processes: clusters, and migrations that are killed. */
@Tag(Campaign.LONG)
class ReleasedCampaignTest {
    private static final String MIGRATE = "migrate --config @suanpan.conf ";

    @TempDir
    private Path home;
    private ReleasedData data;

    static List<Release> formatOne() {
        return Release.inTurn(format -> format == 1);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("formatOne")
    void shouldFinishAMigrationThatWasKilledAtEachStep(final Release release) throws Exception {
        data = ReleasedData.unpack(release.commit(), "standalone", home);
        final Map<Path, Long> before = data.checksums("crashed");
        final String command = MIGRATE + "--data @crashed --to @new";
        for (final String step : List.of("space", "start", "replayed", "history")) {
            kill(command, step);
            if (!Files.exists(data.path("new/migration-unfinished"))) {
                break; // it was faster than the signal
            }
            assertThrows(OpeningException.class, () -> data.opening("new").open().close());
        }
        if (Files.exists(data.path("new/migration-unfinished"))) {
            data.run(0, command);
        }
        assertEquals(before, data.checksums("crashed"));
        try (NodeEngine node = data.opening("new").open()) {
            data.books(node).requireWhole();
        }
    }

    private void kill(final String command, final String step) throws IOException, InterruptedException {
        final Process process = Program.process(data.words(command)).redirectErrorStream(true).start();
        try (BufferedReader out = process.inputReader()) {
            assertTrue(out.lines().anyMatch(line -> line.startsWith(step)), step);
            process.destroyForcibly().waitFor();
        }
        IoUtil.delete(new File("/dev/shm/suanpan-seed-" + process.pid()), true);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("formatOne")
    void shouldMigrateAClusterFromItsNewestMember(final Release release) throws Exception {
        data = ReleasedData.unpack(release.commit(), "cluster", home);
        for (final String directory : List.of("member-0", "standby", "backup")) {
            assertTrue(data.run(1, "cluster seed --to @seeded --from @" + directory).contains("suanpan migrate"), directory);
        }
        Files.createDirectory(data.path("old"));
        for (int id = 0; id < 3; id++) { // the first one is behind
            Files.move(data.path("member-" + id), data.path("old/member-" + (2 - id)));
        }
        final Map<Path, Long> before = data.checksums("old");
        kill(MIGRATE + "--data @old --to @new", "start");
        assertTrue(data.run(0, MIGRATE + "--data @old --to @new").contains("member-0 is a copy of"));
        assertEquals(before, data.checksums("old"));
        data.run(0, "cluster seed --config @suanpan.conf --from @new/member-0 --to @seeded");
        try (ThreeMembers cluster = start("new/member-0", "new/member-1", "seeded")) {
            books(cluster.nodes().get(2)).requireWhole();
            data.run(0, "cluster snapshot --nodes " + cluster.urls());
        }
        data.run(0, "journal verify --data @running/member-1/data");
    }

    /** A backup has only the log, and a standby's journal can be behind it. Both give the state of a member. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("formatOne")
    void shouldMigrateABackupAndAStandby(final Release release) throws Exception {
        data = ReleasedData.unpack(release.commit(), "cluster", home);
        final String state = state(data.run(0, MIGRATE + "--data @member-0 --to @from-member"));
        assertEquals(state, state(data.run(0, MIGRATE + "--data @backup --to @from-backup")));
        assertEquals(state, state(data.run(0, MIGRATE + "--data @standby --to @from-standby")));
        data.run(0, "journal verify --data @from-backup");

        try (var files = Files.list(data.path("member-1/journal"))) {
            Files.delete(files.sorted().findFirst().orElseThrow());
        }
        final String trimmed = data.run(0, MIGRATE + "--data @member-1 --to @from-snapshot");
        assertTrue(trimmed.contains("snapshot of sequence"), trimmed);
        assertFalse(trimmed.contains(state), "a shorter history has another digest");
    }

    private static String state(final String said) {
        return said.lines().filter(line -> line.startsWith("state")).findFirst().orElseThrow();
    }

    @ParameterizedTest
    @MethodSource(Release.IN_TURN)
    void shouldStartAClusterAsItIs(final Release release) throws Exception {
        data = ReleasedData.unpack(release.commit(), "cluster", home);
        data.run(0, "cluster seed --config @suanpan.conf --from @standby --to @seeded");
        try (ThreeMembers cluster = start("member-0", "seeded", "member-2")) {
            for (final ServingNode member : cluster.nodes()) { // it is ready only after the switch
                assertEquals(RulesVersion.NEWEST.number(), member.metric("suanpan_rules_version"));
            }
            books(cluster.nodes().get(0)).requireWhole();
        }
        data.run(0, "journal verify --data @running/member-2/data");
    }

    private ThreeMembers start(final String... directories) throws IOException {
        for (int id = 0; id < directories.length; id++) {
            Files.move(data.path(directories[id]), Files.createDirectories(data.path("running/member-" + id)).resolve("data"));
        }
        return new ThreeMembers(data.path("running"), Files.readString(data.path("suanpan.conf")));
    }

    private ReleasedBooks books(final ServingNode node) {
        return new ReleasedBooks(data, line -> FlatJson.of(node.post(line).body()));
    }
}
