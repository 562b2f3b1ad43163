package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdInputStream;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.model.Stamped;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.stream.CommandStream;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.damage.DataDirectory;
import io.suanpan.node.exec.Script;
import io.suanpan.node.exec.ScriptClock;
import io.suanpan.text.CommandWriter;
import io.suanpan.text.JsonBytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Answers that each release has given to random commands and orders. Under the rules of that release, this build must give the same.
 * {@code -Dsuanpan.record=COMMIT} builds a new release, and records its answers once.
 */
class ReleasedAnswersTest {
    private static final int WORLDS = 4;
    private static final int COMMANDS = 2_000;
    /** Line between the settings, the script and the answers of a run, and behind each run. */
    private static final String END = "\n====\n";
    /** Members that version 5 has added to the answers under all rules. */
    private static final Pattern LATER_MEMBERS = Pattern.compile(",\"(next_attempt|kept)\":-?\\d+|,\"arrived\":false");
    private static final Pattern FIGURES_OF_PAYEE = Pattern.compile("(\\{\"account\":\\d+,\"amount\":\"?\\d+\"?),\"reserved\":[^}]*");

    @TempDir
    private Path home;

    @ParameterizedTest
    @MethodSource(Release.WITHOUT_MIGRATION)
    void shouldAnswerAsTheReleaseHas(final Release release) throws Exception {
        final Path file = Path.of("src/test/resources/released", release.commit() + "-answers.zst");
        if (release.commit().equals(System.getProperty("suanpan.record"))) {
            Files.write(file, Zstd.compress(record(release).getBytes(StandardCharsets.UTF_8), Zstd.maxCompressionLevel()));
        }
        final String[] parts;
        try (InputStream in = new ZstdInputStream(Files.newInputStream(file))) {
            parts = new String(in.readAllBytes(), StandardCharsets.UTF_8).split(END, -1);
        }

        assertTrue(parts.length > 3 * WORLDS);
        for (int run = 0; run + 2 < parts.length; run += 3) {
            assertIterableEquals(parts[run + 2].lines().toList(), answers(release, parts[run], parts[run + 1]).lines().toList());
        }
    }

    private static String answers(final Release release, final String text, final String script) throws Exception {
        final NodeSettings settings = NodeSettings.parse(text);
        final ScriptClock clock = new ScriptClock();
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Suanpan engine = Suanpan.open(settings.engine().clock(clock).ledger(settings.ledger(new TreeMap<>()).remembersAll(false))
            .state(empty -> empty.rules(RulesVersion.of(release.format()))))) {
            final Node node = new Node(engine, Durability.MEMORY);
            new Script(node, clock, new ByteArrayInputStream(script.getBytes(StandardCharsets.UTF_8)), out)
                .on(node, 0).run();
        }
        return asOf(release, out.toString(StandardCharsets.UTF_8));
    }

    /** Removes the members that a release did not have. */
    private static String asOf(final Release release, final String answers) {
        final String plain = FIGURES_OF_PAYEE.matcher(answers).replaceAll("$1")
            .replace(",\"detail\":\"" + ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED.advice() + '"', "");
        return RulesVersion.of(release.format()).has(RuleChange.TRUE_FIGURES) ? plain : LATER_MEMBERS.matcher(plain).replaceAll("");
    }

    private String record(final Release release) throws IOException, InterruptedException {
        final Build old = Build.released(release.commit());
        final RulesVersion rules = RulesVersion.of(release.format());
        final StringBuilder runs = new StringBuilder();
        for (int world = 0; world < WORLDS; world++) {
            final CommandStream stream = new CommandStream(world);
            DataDirectory.settings(home, stream.world().context());
            runs.append(run(old, script(stream.batches(COMMANDS))));
        }
        if (rules.has(RuleChange.LEGS_AND_FEES)) {
            ServingNode.settings(home);
            final OrderScript orders = new OrderScript(0, rules);
            final String first = orders.next(COMMANDS, "");
            runs.append(run(old, first + orders.next(COMMANDS, run(old, first).split(END, -1)[2])));
        }
        return runs.toString();
    }

    private static String script(final List<List<Stamped>> batches) {
        final JsonBytes json = new JsonBytes(1 << 20);
        final CommandBatch frame = new CommandBatch(1);
        for (final List<Stamped> batch : batches) {
            if (!batch.stream().map(Stamped::command).allMatch(ReleasedAnswersTest::hasText)) {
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
        return !command.operation().isOfNodes() && command.bookDate() >= 0 && command.bookDate() <= DayCuts.LAST_DATE;
    }

    private String run(final Build old, final String script) throws IOException, InterruptedException {
        final Path settings = home.resolve("suanpan.conf");
        final Process process = old
            .suanpan("exec", "--config", settings.toString(), Files.writeString(home.resolve("script"), script).toString()).start();
        final String answers = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor());
        return String.join(END, Files.readString(settings), script, answers, "");
    }
}
