package io.suanpan.benchmarks.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.process.Release;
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
 * This build offers everything that the last release offered to programs in any language, and reads the files of all releases.
 * Additions pass. This is the only module that has all verbs.
 */
class ReleasedSurfaceTest {
    @TempDir
    private Path home;

    static List<Path> releases() {
        return Release.all().stream().map(Release::commit).map(Survey.RELEASED::resolve).toList();
    }

    static List<Path> withOfficeInTurn() {
        return Release.inTurn(format -> format >= 3).stream().map(Release::commit).map(Survey.RELEASED::resolve).toList();
    }

    @Test
    void shouldNotChangeReleasedRules() throws Exception {
        final Release last = Release.last();
        assertEquals(Files.readAllLines(Survey.RELEASED.resolve(last.commit()).resolve("rules.txt")),
            Declarations.ruleChanges(last.format()), "The rules up to version " + last.format() + " are frozen; use a later version");
    }

    @Test
    void shouldNameEachReleaseInTheChangelog() throws IOException {
        final String changelog = Files.readString(Path.of("../CHANGELOG.md"));
        assertTrue(Files.readString(Path.of("../README.md")).contains("(CHANGELOG.md#releases)"), "README must link to the releases");
        for (final Release release : Release.all()) {
            final String rowAndSection = "(?s).*\n\\| (\\S+) \\| " + release.commit() + " \\| " + release.format() + " \\|.*\n## \\1\n.*";
            assertTrue(changelog.matches(rowAndSection), "no row or no section on " + release);
        }
    }

    @Test
    void shouldKeepVerbsOptionsNumbersAndFrames() throws Exception {
        assertKept(Survey.LAST, "declared", Declarations.survey(), List.of());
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

    @Test
    @Tag(Campaign.LONG)
    void shouldKeepOrdersImportsAndThePlansOfSettlementsAndNights() throws Exception {
        assertSurveyKept("office");
    }

    /** Its events, tables and payouts must be those of the release, and nothing may be sent or paid a second time. */
    @ParameterizedTest
    @MethodSource("withOfficeInTurn")
    @Tag(Campaign.LONG)
    void shouldContinueItsFeedTablesAndSettlement(final Path release) throws Exception {
        try (Survey survey = new Survey(home)) {
            survey.unpack(release);
            assertKept(release, "next-day", survey.run("next-day"), survey.skipped());
        }
    }

    @Test
    void shouldAcceptEverySettingAndEveryChoice() throws Exception {
        assertNull(Build.refusal(Files.write(home.resolve("settings.conf"), Survey.keptSettings("settings.conf"))));
        final List<String> choices = Survey.keptSettings("choices.conf");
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
        try (Survey survey = new Survey(home)) {
            assertKept(Survey.LAST, name, survey.run(name), survey.skipped());
        }
    }

    /** Facts that must stand in place of wrong ones. */
    private static Surface right(final Path directory, final String name) throws IOException {
        final Surface right = new Surface();
        Survey.listed(directory.resolve("corrected.txt"), name + " + ")
            .forEach(fact -> right.add(fact.split(": ", 2)[0], fact.split(": ", 2)[1]));
        return right;
    }

    private static void assertKept(final Path release, final String name, final Surface now, final List<String> skipped)
        throws IOException {
        final List<String> excused = new ArrayList<>(Survey.listed(Survey.RELEASED.resolve("corrected.txt"), name + " - "));
        excused.addAll(Survey.listed(Survey.BREAKS, name + " - "));
        final List<String> broken = new ArrayList<>(right(Survey.RELEASED, name).brokenBy(now));
        broken.addAll(right(release, name).brokenBy(now));
        Stream.concat(Surface.read(release.resolve(name + ".tsv")).brokenBy(now).stream(), skipped.stream())
            .filter(fact -> excused.stream().noneMatch(fact::matches)).forEach(broken::add);
        assertEquals("", String.join("\n", broken), "Programs rely on these. Keep them, or give the reason in " + Survey.BREAKS);
    }
}
