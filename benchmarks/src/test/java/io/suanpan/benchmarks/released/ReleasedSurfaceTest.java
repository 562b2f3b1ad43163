package io.suanpan.benchmarks.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This build offers everything that each released commit offered to programs in any language. Additions pass. This is the only
 * module that has all verbs.
 */
class ReleasedSurfaceTest {
    /** Release whose complete settings start the nodes. It has those that are deprecated. */
    private static final Path FIRST = Survey.RELEASED.resolve("79e2dab6");

    @TempDir
    private Path home;

    static List<Path> releases() throws IOException {
        try (Stream<Path> all = Files.list(Survey.RELEASED)) {
            return all.filter(path -> path.getFileName().toString().matches("\\p{XDigit}{8}")).sorted().toList();
        }
    }

    @Test
    void shouldKeepVerbsOptionsNumbersAndFrames() throws Exception {
        assertKept("declared", Declarations.survey(), List.of());
    }

    @Test
    void shouldKeepRoutesMembersMetricsColumnsAndIds() throws Exception {
        assertSurveyKept("standalone");
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldKeepThemOnMembersAndStandbys() throws Exception {
        assertSurveyKept("cluster");
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldKeepTheFiguresOfBenchmarks() throws Exception {
        assertSurveyKept("bench");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void shouldAcceptEverySettingAndEveryChoice(final Path release) throws Exception {
        assertNull(Build.refusal(release.resolve("settings.conf")));
        final List<String> choices = Files.readAllLines(release.resolve("choices.conf"));
        assertFalse(choices.isEmpty());
        for (final String choice : choices) {
            assertNull(Build.refusal(Files.write(home.resolve("choice.conf"), List.of(Declarations.IN_A_CLUSTER, choice))));
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void shouldAuditItsExports(final Path release) throws Exception {
        for (final String name : List.of("export.csv", "export.ndjson", "statement.csv")) {
            final Path file = release.resolve(name);
            final Build.Ended audit = Build.run("audit", "--export", file.toString(), "--format", "json");
            assertEquals(0, audit.exitCode(), audit::toString);
            final long postings = Files.readAllLines(file).stream().filter(line -> line.matches("(\\{\"sequence\":)?\\d.*")).count();
            assertTrue(audit.out().contains("\"lines\":" + postings + ','), audit::toString);
        }
    }

    /** Corrections with other ids would pay a second time what the released build has corrected already. */
    @ParameterizedTest
    @MethodSource("releases")
    void shouldReconcileItsExportToTheSameCorrections(final Path release) throws Exception {
        final Path corrections = home.resolve("corrections.ndjson");
        final Path survey = Survey.RELEASED.resolve("survey");
        final Build.Ended reconciled = Build.run("reconcile", "--ours", release.resolve("export.csv").toString(), "--book-date",
            "2026-11-24", "--account", "1", "--format", "csv", "--map", survey.resolve("bill.conf").toString(), "--bill",
            survey.resolve("bill.csv").toString(), "--suspense", "3", "--corrections", corrections.toString());
        assertEquals(1, reconciled.exitCode(), reconciled::toString);
        assertEquals(Files.readString(release.resolve("corrections.ndjson")), Files.readString(corrections));
    }

    private void assertSurveyKept(final String name) throws Exception {
        try (Survey survey = new Survey(home, FIRST.resolve("settings.conf"))) {
            assertKept(name, survey.run(name), survey.skipped());
        }
    }

    private static void assertKept(final String name, final Surface now, final List<String> skipped) throws IOException {
        final List<String> broken = new ArrayList<>();
        for (final Path release : releases()) {
            final Path file = release.resolve("contradicted.txt");
            final List<String> contradicted = Files.exists(file) ? Files.readAllLines(file) : List.of();
            Surface.read(release.resolve(name + ".tsv")).brokenBy(now).stream()
                .filter(fact -> contradicted.stream().noneMatch(line -> !line.startsWith("#") && fact.matches(line)))
                .forEach(fact -> broken.add(release.getFileName() + " " + fact));
        }
        broken.addAll(skipped);
        assertEquals("", String.join("\n", broken), "Programs rely on these. Deprecate them instead: see docs/reference/api.md");
    }
}
