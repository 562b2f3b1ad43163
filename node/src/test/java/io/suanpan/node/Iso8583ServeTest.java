package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.process.Programs;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.cli.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code suanpan iso8583} as a user starts it. */
class Iso8583ServeTest {
    private static final Path EXAMPLE = Path.of("../examples/iso8583");

    @TempDir
    private Path home;

    @Test
    void shouldRefuseTheNetworkWithoutTlsAndKeys() throws IOException {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);
        assertEquals(1, new SuanpanCommand(Terminal.NONE, out, out).run("iso8583", "--config", settings("host = \"0.0.0.0\"")));
        assertTrue(said.toString().contains("other machines can reach this port, so it needs TLS and keys"), said::toString);
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldAnswerAsThePageShows() throws IOException, InterruptedException {
        try (ServingNode node = new ServingNode(home, home.resolve("data"))) {
            assertEquals(200, node.post(Files.readString(EXAMPLE.resolve("accounts.json"))).statusCode());
            final Process adapter = Program.process("iso8583", "--config", settings("nodes = [\"127.0.0.1:" + port(node.out()) + "\"]"))
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
            try {
                final Process cards = new ProcessBuilder(Programs.require("python3"), EXAMPLE.resolve("switch.py").toString(),
                    port(adapter.inputReader().readLine())).redirectErrorStream(true).start();
                final String printed = new String(cards.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertTrue(Files.readString(Path.of("../docs/integrate/iso8583.md")).contains("```text\n" + printed + "```"), printed);
                assertTrue(node.get("/v1/accounts/20040001").body().contains("\"debits_posted\":6000,"));
                adapter.destroy();
                assertTrue(adapter.waitFor(Await.DEADLINE_S, TimeUnit.SECONDS));
                assertEquals(0, adapter.exitValue());
            } finally {
                adapter.destroyForcibly();
            }
        }
    }

    /** First port that a process has printed. */
    private static String port(final String printed) {
        return Pattern.compile("127\\.0\\.0\\.1:(\\d+)").matcher(printed).results().findFirst().orElseThrow().group(1);
    }

    private String settings(final String more) throws IOException {
        return Files.writeString(home.resolve("adapter.conf"),
            Files.readString(EXAMPLE.resolve("adapter.conf")) + "port = 0, metrics-port = 0\n" + more).toString();
    }
}
