package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.model.Stamped;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.CommandStream;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.node.Program.Ended;
import io.suanpan.node.damage.DataDirectory;
import io.suanpan.node.golden.ReleasedData;
import io.suanpan.text.CommandWriter;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Comparison of this build with each release, on a standalone node that has not switched its rules. The two take turns in
 * one directory, and must answer random commands exactly as that release does alone.
 */
@Tag(Campaign.LONG)
class ReleasedRulesTest {
    private static final int COMMANDS_A_TURN = Campaign.size(1_000, 5_000);
    private static final long LAST_DATE = LocalDate.of(9999, 12, 31).toEpochDay();

    @TempDir
    private Path home;

    @ParameterizedTest
    @MethodSource(Release.WITHOUT_MIGRATION)
    void shouldAnswerAsTheReleaseDoesAndLetItComeBackUntilTheSwitch(final Release release) throws IOException, InterruptedException {
        final Build old = Build.released(release.commit());
        final CommandStream stream = new CommandStream(Seeds.next(ReleasedRulesTest.class));
        DataDirectory.settings(home, stream.world().context());
        takeTurns(old, answers -> script(stream.batches(COMMANDS_A_TURN)));
        if (release.format() < RulesVersion.NEWEST.number()) {
            requireRefusalAfterTheSwitch(old);
        }
        assertEquals(0, Program.ask("audit", "--data", home.resolve("shared").toString()).exitCode());
    }

    @ParameterizedTest
    @MethodSource("withOrders")
    void shouldAnswerOrdersAsTheReleaseDoes(final Release release) throws IOException, InterruptedException {
        final OrderScript orders = new OrderScript(Seeds.next(ReleasedRulesTest.class));
        ServingNode.settings(home);
        final String last = takeTurns(Build.released(release.commit()), answers -> orders.next(COMMANDS_A_TURN / 2, answers));
        for (final String operation : List.of("pay", "entry", "capture", "release", "refund", "reverse")) {
            assertTrue(Pattern.compile("\"op\":\"" + operation + "\"[^{]*\"ok\"").matcher(last).find(), "no " + operation + " succeeds");
        }
    }

    static Stream<Release> withOrders() {
        return Release.all().stream().filter(release -> RulesVersion.of(release.format()).has(RuleChange.ORDERS));
    }

    /** Makes each script from the answers to the one before it. Returns the last answers. */
    private String takeTurns(final Build old, final UnaryOperator<String> scripts) throws IOException {
        String answers = "";
        for (final Build turn : List.of(old, Build.THIS, old, Build.THIS)) {
            final String script = Files.writeString(home.resolve("script"), scripts.apply(answers)).toString();
            final Ended expected = run(old, "exec", "alone", script);
            final Ended actual = run(turn, "exec", "shared", script);
            assertEquals(List.of(0, 0), List.of(expected.exitCode(), actual.exitCode()), expected.err() + actual.err());
            answers = expected.out();
            assertIterableEquals(answers.lines().toList(), actual.out().lines().toList());
            if (turn.equals(Build.THIS)) {
                assertEquals(0, run(turn, "snapshot", "shared").exitCode());
            }
        }
        return answers;
    }

    private void requireRefusalAfterTheSwitch(final Build old) throws IOException {
        assertEquals(0, run(Build.THIS, "upgrade", "shared").exitCode());
        final String read = Files.writeString(home.resolve("script"), "{\"op\":\"trial_balance\"}\n").toString();
        final Ended refused = run(old, "exec", "shared", read);
        assertNotEquals(0, refused.exitCode(), refused.out());
        assertEquals("", refused.out());
        assertTrue(run(Build.THIS, "upgrade", "shared").out().contains("unchanged"), "the refusal has left the switch in place");
    }

    /** The release of format 2 would take the newest snapshot for damaged, and write the history again from an older state. */
    @Test
    void shouldKeepTheReleaseAwayFromTheHistoryAfterTheSwitch() throws IOException, InterruptedException {
        final Build old = Build.released(ReleasedData.FORMAT_2);
        ServingNode.settings(home);
        final Path script = Files.writeString(home.resolve("script"),
            (NightShift.ACCOUNTS + "\n" + NightShift.payment(1)).replace('\'', '"'));
        assertEquals(0, run(old, "exec", "data", script.toString()).exitCode());
        assertEquals(0, run(Build.THIS, "upgrade", "data").exitCode());
        Files.writeString(script, NightShift.payment(2).replace('\'', '"'));
        assertEquals(0, run(Build.THIS, "exec", "data", script.toString()).exitCode());
        final Ended refused = run(old, "exec", "data", script.toString());
        assertTrue(refused.err().contains("has the format of another build"), refused.err());
        assertTrue(run(Build.THIS, "exec", "data", script.toString()).out().contains("\"exists\""));
    }

    private static String script(final List<List<Stamped>> batches) {
        final JsonBytes json = new JsonBytes(1 << 20);
        final CommandBatch frame = new CommandBatch(1);
        for (final List<Stamped> batch : batches) {
            if (!batch.stream().map(Stamped::command).allMatch(ReleasedRulesTest::hasText)) {
                continue;
            }
            json.startObject().name("op").text("clock").name("at_ns").plain(batch.get(0).timestamp()).endObject().newLine().startArray();
            for (final Stamped stamped : batch) {
                stamped.command().encode(frame.clear());
                CommandWriter.write(frame.buffer(), 0, json);
            }
            json.endArray().newLine();
        }
        return json.toString();
    }

    private static boolean hasText(final Command command) {
        return !command.operation().isOfNodes() && command.bookDate() >= 0 && command.bookDate() <= LAST_DATE;
    }

    private Ended run(final Build build, final String verb, final String data, final String... more) throws IOException {
        final Path out = home.resolve("out");
        final Path err = home.resolve("err");
        final Process process = build.suanpan(Stream.concat(
            Stream.of(verb, "--data", home.resolve(data).toString(), "--config", home.resolve("suanpan.conf").toString()),
            Stream.of(more)).toArray(String[]::new)).redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        Await.until(verb + " ends", () -> !process.isAlive());
        return new Ended(process.exitValue(), Files.readString(out), Files.readString(err));
    }
}
