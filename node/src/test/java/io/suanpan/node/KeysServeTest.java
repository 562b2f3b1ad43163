package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ring.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys, as an operator creates, uses and revokes them, at a running node. */
class KeysServeTest {
    @TempDir
    private Path home;
    private String data;

    @BeforeEach
    void name() {
        data = home.resolve("data").toString();
    }

    private String create(final String name, final String role) {
        final Program.Ended created = new Program(home).run("keys", "create", name, "--role", role, "--data", data);
        assertEquals(0, created.exitCode(), created::err);
        return created.out().strip();
    }

    private static int status(final ServingNode node, final String path, final String key) {
        try {
            return node.send(node.request(path).header("Authorization", "Bearer " + key)).statusCode();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldFollowTheKeysWhileItRuns() throws IOException {
        final String ops = create("ops", "operate");
        try (ServingNode node = new ServingNode(home, Path.of(data))) {
            assertEquals(200, node.send(node.request("/v1/commands").header("Content-Type", "application/json")
                .header("Authorization", "Bearer " + ops)
                .POST(BodyPublishers.ofString("[{\"op\":\"day_cut\",\"book_date\":\"2026-11-11\"},{\"op\":\"release\",\"id\":1}]")))
                .statusCode());
            assertEquals(401, node.get("/v1/accounts/1").statusCode());
            assertEquals(200, node.get("/health/ready").statusCode());
            assertEquals(200, status(node, "/v1/sizes", ops));

            final String auditor = create("auditor", "audit");
            Await.until("the node knows the new key", () -> status(node, "/v1/sizes", auditor) == 200);
            assertEquals("revoked: key 2, auditor", new Program(home).run("keys", "revoke", "auditor", "--data", data).out().strip());
            Await.until("the node refuses the key", () -> status(node, "/v1/sizes", auditor) == 401);

            final String url = "http://127.0.0.1:" + node.port();
            final Program.Ended locked = new Program(home).run("snapshot", "--node", url);
            assertEquals(1, locked.exitCode());
            assertTrue(locked.complaint().contains("set SUANPAN_KEY"), locked::err);
            final Program.Ended taken = new Program(home).environment("SUANPAN_KEY", ops).run("snapshot", "--node", url);
            assertEquals(0, taken.exitCode(), taken::err);
            assertTrue((node.out() + node.err()).contains("Key 1 (ops) asks for POST /v1/snapshots"), node::err);
        }
        final String dump = new Program(home).run("journal", "dump", "--data", data).out();
        assertTrue(dump.contains("\"op\":\"day_cut\",\"book_date\":\"2026-11-11\",\"key\":1}"), dump);
        assertTrue(dump.lines().anyMatch(line -> line.contains("\"op\":\"release\"") && line.endsWith("\"key\":1}")), dump);
        for (final String act : List.of("key_accepted 1", "key_accepted 2", "key_revoked 2", "snapshot 1")) {
            assertTrue(dump.contains("\"op\":\"act\",\"act\":\"" + act.replace(" ", "\",\"key\":") + "}"), dump);
        }
        final String list = new Program(home).run("keys", "list", "--data", data).out();
        assertTrue(list.matches("(?s) *key .*\n *1  ops  .*  operate .* -  +-  +-\n *2  auditor  .*  audit .*Z  -  +-\n"), list);
    }

    @Test
    void shouldRefuseWhatIsNoKey() {
        for (final String[] wrong : new String[][] {{"a b", "--role=read"}, {"a"}, {"a", "--role=king"}}) {
            final String[] arguments = {"keys", "create", "--data=" + data, wrong[0], wrong[wrong.length - 1]};
            assertEquals(2, new Program(home).run(arguments).exitCode());
        }
        assertEquals(2, new Program(home).run("keys", "revoke", "nobody", "--data", data).exitCode());
    }
}
