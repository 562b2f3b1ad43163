package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests of this module have no add-on. The program still restores payments, but nothing of a settlement. */
class WithoutAddOnsTest {
    private static final String PAYOUT = "5e771e00-4d4b-8000-8000-000000000002";
    /** A random id that begins like those of a settlement. */
    private static final String PAYMENT = "5e771e00-4d4b-4000-8000-000000000002";
    private static final String MOVE = "\",\"debit_account_id\":1,\"credit_account_id\":2,\"amount\":5,\"ledger\":156,\"code\":1}";

    @TempDir
    private Path home;

    @Test
    void shouldRefuseToRestoreAPayout() throws IOException {
        final String settings = ServingNode.settings(home).toString();
        exec(settings, """
            [{"op":"open_account","id":1,"ledger":156,"code":1},{"op":"open_account","id":2,"ledger":156,"code":1}]""");
        assertEquals(0, Program.ask("backup", "--config", settings, "--data", path("data"), "--to", path("backup")).exitCode());
        final List<String> requests = List.of("{\"op\":\"transfer\",\"id\":\"" + PAYMENT + MOVE,
            "{\"op\":\"hold\",\"id\":\"" + PAYOUT + MOVE);
        final List<String> answers = exec(settings, String.join("\n", requests));
        final List<String> saved = IntStream.range(0, requests.size())
            .mapToObj(i -> "{\"request\":" + requests.get(i) + ",\"answer\":" + answers.get(i) + '}').toList();

        final Program.Ended refused = restore(settings, saved);
        assertEquals(1, refused.exitCode(), refused::toString);
        assertTrue(refused.complaint().contains(PAYOUT) && refused.complaint().contains("suanpan-settlement"), refused::err);
        assertFalse(Files.exists(home.resolve("restored")));

        final Program.Ended restored = restore(settings, saved.subList(0, 1));
        assertEquals(0, restored.exitCode(), restored::toString);
        assertTrue(restored.out().contains("files     1 commands"), restored::out);
    }

    private List<String> exec(final String settings, final String script) {
        final Program.Ended ended = new Program(home).input(script).run("exec", "--config", settings, "--data", path("data"));
        assertEquals(0, ended.exitCode(), ended::err);
        return ended.out().lines().toList();
    }

    private Program.Ended restore(final String settings, final List<String> saved) throws IOException {
        Files.write(home.resolve("requests"), saved);
        return Program.ask("restore", "--config", settings, "--from", path("backup"), "--data", path("restored"), "--requests",
            path("requests"));
    }

    private String path(final String name) {
        return home.resolve(name).toString();
    }
}
