package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.Program.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Orders that a release has paid read in this build as in each release after it. */
@Tag(Campaign.LONG)
class ReleasedOrdersTest {
    @TempDir
    private Path home;

    /** Each later build switches a copy of the books to its own rules. This build must answer all that one of them could. */
    @ParameterizedTest
    @MethodSource(Release.IN_TURN)
    void shouldReadItsBooksAsEachLaterReleaseDoes(final Release release) throws IOException, InterruptedException {
        final OldOrders orders = new OldOrders(RulesVersion.of(release.format()));
        ServingNode.settings(home);
        final String made = answers(Build.released(release.commit()), "written", orders.script());
        assertFalse(Pattern.compile("\"result\":\"(?!ok)").matcher(made).find(), made);
        final List<Map<String, String>> ours = readCopy(Build.THIS, orders.reads(RulesVersion.NEWEST));
        ours.forEach(answer -> assertEquals("ok", answer.get("result"), answer::toString));

        for (final Release later : Release.inTurn(format -> format > release.format())) {
            final List<Map<String, String>> theirs = readCopy(Build.released(later.commit()),
                orders.reads(RulesVersion.of(later.format())));
            for (int i = 0; i < theirs.size(); i++) {
                final Map<String, String> ourAnswer = ours.get(i);
                OldOrders.promised(later, theirs.get(i))
                    .forEach((name, value) -> assertEquals(value, ourAnswer.get(name), () -> later + ": " + name + " of " + ourAnswer));
            }
        }
    }

    private List<Map<String, String>> readCopy(final Build build, final String reads) throws IOException, InterruptedException {
        final String copy = Files.createTempDirectory(home, "copy").resolve("data").toString();
        assertEquals(0, new ProcessBuilder("cp", "-a", home.resolve("written").toString(), copy).start().waitFor());
        if (!build.equals(Build.THIS)) {
            final Ended upgraded = run(build, "upgrade", copy);
            assertEquals(0, upgraded.exitCode(), upgraded.err());
        }
        return answers(build, copy, reads).lines().map(FlatJson::of).toList();
    }

    private String answers(final Build build, final String data, final String script) throws IOException {
        final Ended ended = run(build, "exec", data, "--durability=process", Files.writeString(home.resolve("script"), script).toString());
        assertEquals(0, ended.exitCode(), ended.err());
        return ended.out();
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
