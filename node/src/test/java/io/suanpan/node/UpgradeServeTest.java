package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.node.Program.Ended;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code suanpan upgrade} on a standalone node, running and stopped. {@link RollingUpgradeTest} has the cluster. */
class UpgradeServeTest {
    private static final String FAULT = RuleChange.UNDONE_DOES_NOT_EXIST.fault();
    private static final String NEWEST = Integer.toString(RulesVersion.NEWEST.number());

    @TempDir
    private Path home;
    private Path data;

    @BeforeEach
    void begin() throws IOException {
        data = home.resolve("data");
        OldRules.begin(data, ServingNode.SETTINGS);
    }

    @Test
    void shouldSayThatRulesWaitAndSwitchOnlyWhenAsked() throws IOException {
        try (ServingNode node = new ServingNode(home, data)) {
            assertTrue(node.out().contains("waits for `suanpan upgrade`, and fixes: " + FAULT), node.out());
            final Map<String, String> health = FlatJson.of(node.get("/health/ready").body());
            assertEquals(List.of("2", NEWEST, FAULT),
                List.of(health.get("rules"), health.get("newest_rules"), health.get("known_faults.0")));
            node.post(NightShift.ACCOUNTS);
            assertEquals("exists", secondUse(node));

            final ApiDescription api = new ApiDescription(node.get("/openapi.json").body());
            api.requireDescribed("/v1/rules", "get", node.get("/v1/rules"));
            api.requireDescribed("/health/ready", "get", node.get("/health/ready"));
            Map.of("check=true", 200, "chek=true", 400, "check=1", 400, "rules=x", 400, "rules=2", 200, "rules=99", 409)
                .forEach((query, status) -> NightShift.until(query, () -> {
                    final HttpResponse<String> answer = node.send(node.request("/v1/rules?" + query).POST(BodyPublishers.noBody()));
                    assertEquals(status, answer.statusCode(), answer::body);
                    api.requireDescribed("/v1/rules", "post", answer);
                    return true;
                }));
            assertEquals(400, node.post("{'op':'upgrade','id':3}").statusCode());
            assertTrue(Program.ask("upgrade", "--data", data.toString()).complaint().endsWith("Name a running node with --node"));
            assertEquals(2, node.metric("suanpan_rules_version"));

            assertEquals("upgraded", outcome(Program.ask("upgrade", "--node", "127.0.0.1:" + node.port())));
            assertEquals("exists_with_different_flags", secondUse(node));
            assertFalse(node.get("/health/ready").body().contains("known_faults"));
        }
        try (ServingNode node = new ServingNode(home, data)) { // after kill -9
            assertEquals("unchanged", outcome(Program.ask("upgrade", "--node", "127.0.0.1:" + node.port())));
            assertEquals(0, node.terminate());
        }
        for (final String replay : List.of("audit", "journal verify", "history rebuild", "statement --account 1")) {
            final Ended ended = Program.ask((replay + " --data " + data).split(" "));
            assertEquals(0, ended.exitCode(), replay + ": " + ended.out() + ended.err());
        }
        final Ended trial = Program.ask("upgrade", "--dry-run", "--data", data.toString());
        final Map<String, String> line = FlatJson.of(trial.out());
        assertEquals(List.of("5", "7777777", "exists", "exists_with_different_flags"),
            List.of(line.get("sequence"), line.get("id"), line.get("result"), line.get("new_result")));
        assertTrue(trial.err().contains("Different results: 1. All balances would be the same."), trial.err());
    }

    @Test
    void shouldTryAndUpgradeAStoppedNodeWhoseJournalHasLostItsBeginning() throws IOException {
        final String settings = ServingNode.SETTINGS + "journal.roll-bytes = 64 KiB\n";
        NightShift.writeBooks(data, settings, 15_000, Duration.ZERO);
        final String config = Files.writeString(home.resolve("upgrade.conf"), settings).toString();
        assertEquals(0, new Program(home).input(OldRules.ID_TWICE.replace('\'', '"'))
            .run("exec", "--data", data.toString(), "--config", config).exitCode());
        Files.delete(JournalFile.list(data.resolve(JournalContext.QUEUE_DIRECTORY)).get(0).path());

        final Ended trial = Program.ask("upgrade", "--dry-run", "--data", data.toString());
        assertEquals("exists_with_different_flags", FlatJson.of(trial.out()).get("new_result"), trial.err());
        assertTrue(trial.err().contains("rules of version 2") && trial.err().contains("sequences 15,004 to 15,006"), trial.err());

        assertEquals("upgraded", outcome(Program.ask("upgrade", "--data", data.toString(), "--config", config)));
        assertEquals("unchanged", outcome(Program.ask("upgrade", "--data", data.toString(), "--config", config)));
    }

    @Test
    void shouldNameAHeapWithWhichADryRunWorks() throws IOException {
        final Path large = home.resolve("large");
        OldRules.begin(large, ServingNode.SETTINGS + "ledger.transfers = 600000\n");
        final String[] dryRun = {"upgrade", "--dry-run", "--data", large.toString()};

        final Ended refused = new Program(home).run(dryRun);
        final Ended verified = new Program(home).option("-Xmx64m").run("journal", "verify", "--data", large.toString());

        assertTrue(refused.complaint().contains("MiB for the tables of 2 ledgers"), refused.err());
        assertEquals(1, refused.exitCode());
        assertTrue(verified.complaint().contains("MiB for the tables of the ledger"), verified.err());
        final String advised = refused.complaint().replaceFirst(".*SUANPAN_HEAP=(\\d+m).*", "$1");
        assertEquals(0, new Program(home).option("-Xmx" + advised).run(dryRun).exitCode());
    }

    @Test
    void shouldRefuseWhatItCannotUpgrade() throws IOException {
        Files.createDirectory(data.resolve("cluster"));
        Map.of(List.of("upgrade", "--data", data.toString()), "belongs to a cluster",
            List.of("upgrade", "--data", home.resolve("typo").toString()), "has no journal",
            List.of("upgrade", "--dry-run", "--node", "127.0.0.1:1"), "--data instead of --node",
            List.of("upgrade", "--data", data.toString(), "--node", "127.0.0.1:1"), "only one of them").forEach((args, cause) -> {
                final Ended ended = Program.ask(args.toArray(String[]::new));
                assertEquals(2, ended.exitCode(), ended.err());
                assertTrue(ended.complaint().contains(cause), ended.err());
            });
        assertFalse(Files.exists(home.resolve("typo")));
    }

    private static String secondUse(final ServingNode node) throws IOException {
        return FlatJson.of(node.post(OldRules.ID_TWICE).body()).get("1.result");
    }

    private static String outcome(final Ended ended) {
        assertEquals(0, ended.exitCode(), ended.out() + ended.err());
        return FlatJson.of(ended.out()).get("outcome");
    }
}
