package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A release pays random orders with fees and refunds, also of restricted keys. This build must replay them to the same digests. */
@Tag(Campaign.LONG)
class ReleasedReplayTest {
    private static final int ROUNDS = Campaign.size(40, 40);
    private static final int BATCH = 64;
    private static final String SETTINGS = ServingNode.SETTINGS + "node.checkpoint-commands = " + BATCH;
    private static final List<String> BOUNDS = List.of("--scopes shop-a,茶馆 --accounts 1-5 --rules standard",
        "--ledgers 156 --codes 1-4 --max-amount 15000");
    private static final List<String> BOUNDS_FOR_FACTS = List.of("--ledgers 156 --channel-facts --needs-scope",
        "--guarded-only --no-disputes --needs-rule --rules standard");

    private final List<String> confinedKeys = new ArrayList<>();
    @TempDir
    private Path home;
    private Build old;
    private Path data;
    private String operator;

    static List<Release> withCalls() {
        return Release.inTurn(format -> RulesVersion.of(format).has(RuleChange.ORDER_CALLS));
    }

    @ParameterizedTest
    @MethodSource("withCalls")
    void shouldReplayWhatTheReleaseHasWritten(final Release release) throws IOException, InterruptedException {
        old = Build.released(release.commit());
        final RulesVersion rules = RulesVersion.of(release.format());
        final OrderScript orders = new OrderScript(Seeds.next(ReleasedReplayTest.class), rules);
        data = home.resolve("data");
        operator = key("operator --role operate");
        for (final String bounds : Stream.concat(BOUNDS.stream(),
            rules.has(RuleChange.RIGHTS_FOR_FACTS) ? BOUNDS_FOR_FACTS.stream() : Stream.empty()).toList()) {
            confinedKeys.add(key("shop-" + confinedKeys.size() + " --role transact " + bounds));
        }
        try (ServingNode node = new ServingNode(home, data, SETTINGS, old::suanpan)) {
            write(node, orders);
            assertEquals(0, node.terminate(), node.err());
        }

        final String output = Program.ask("journal", "verify", "--format", "json", "--data", data.toString()).out();
        final Map<String, String> verified = FlatJson.of(output);
        assertEquals("true", verified.get("valid"), output);
        assertTrue(Long.parseLong(verified.get("digests_compared")) > (long) ROUNDS * BOUNDS.size(), output);
    }

    private String key(final String arguments) throws IOException, InterruptedException {
        final Process process = old.suanpan(("keys create " + arguments + " --data " + data).split(" ")).start();
        final String key = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertEquals(0, process.waitFor(), arguments);
        return key;
    }

    private void write(final ServingNode node, final OrderScript orders) throws IOException {
        final StringBuilder confined = new StringBuilder();
        String answers = "";
        for (int round = 0; round < ROUNDS; round++) {
            final List<String> lines = orders.next(20, answers).lines().filter(line -> !line.contains("\"clock\"")).toList();
            final StringBuilder answered = new StringBuilder();
            for (final String line : lines) {
                answered.append(post(node, operator, line));
            }
            answers = answered.toString();
            for (final String key : confinedKeys) {
                confined.append(post(node, key, orders.calls(BATCH)));
            }
        }
        for (final String answer : List.of("pay_order[^}]*\"ok\"[^}]*\"fee\":[1-9]", "refund_order[^}]*\"ok\"[^}]*\"fee_refunded\":[1-9]",
            "out_of_bounds")) {
            assertTrue(Pattern.compile(answer).matcher(confined).find(), "no confined key has got " + answer);
        }
        for (int i = 0; i < 2; i++) { // a digest follows all calls
            post(node, operator, Collections.nCopies(BATCH, "{\"op\":\"set_limit\",\"account_id\":3,\"credit_limit\":0}").toString());
        }
    }

    private static String post(final ServingNode node, final String key, final String commands) throws IOException {
        final HttpResponse<String> answer = node.send(node.request("/v1/commands").header("Content-Type", "application/json")
            .header("Authorization", "Bearer " + key).POST(BodyPublishers.ofString(commands)));
        assertEquals(200, answer.statusCode(), answer.body());
        return answer.body();
    }
}
