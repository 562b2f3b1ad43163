package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.process.Checkout;
import io.suanpan.engine.process.Programs;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Console in Chromium, against real processes. The scripts in {@code src/test/console} have the steps. Their screenshots go
 * to {@code .build/console}.
 */
@Tag(Campaign.LONG)
class ConsoleTest {
    private static final Path OUT = Checkout.path(".build/console");
    private static final Path DESCRIPTION = Checkout.path("gateway-adapter/http/src/main/resources/io/suanpan/http/openapi.json");
    private static final long DEADLINE_MINUTES = 15;

    @ParameterizedTest
    @ValueSource(strings = {"standalone", "cluster"})
    void shouldServeAnOperator(final String script, @TempDir final Path home) throws IOException, InterruptedException {
        runScript(script, home);
    }

    /** Runs a script against the program on this JVM's class path. */
    static void runScript(final String script, final Path home) throws IOException, InterruptedException {
        final ProcessBuilder steps = new ProcessBuilder(Programs.require("node"), "src/test/console/" + script + ".js",
            Programs.require("chromium"),
            home.toString(), OUT.toString()).directory(Checkout.path("node").toFile());
        if (!Files.exists(OUT.resolve("package-lock.json"))) {
            run(new ProcessBuilder(Programs.require("npm"), "install", "--prefix", OUT.toString(), "--no-audit", "--no-fund",
                "playwright-core@1.66.1", "axe-core@4.11.0"), home);
        }
        steps.command().addAll(Program.process(List.of("-Xmx768m")).command());
        steps.environment().put("NODE_PATH", OUT.resolve("node_modules").toString());
        run(steps, home);
        requireDescribed(ApiDescription.object(ApiDescription.json(Files.readString(home.resolve("answers.json")))));
    }

    /** Compares the last answer that the page has read from each path with the description of the API. */
    private static void requireDescribed(final Map<String, Object> answers) throws IOException {
        final ApiDescription api = new ApiDescription(Files.readString(DESCRIPTION));
        assertTrue(answers.containsKey("/v1/names") && api.part("paths").keySet().containsAll(answers.keySet()),
            answers.keySet()::toString);
        answers.forEach((path, answer) -> assertNull(
            api.fault(api.part("paths", path, "get", "responses", "200", "content", "application/json", "schema"), answer), path));
    }

    private static void run(final ProcessBuilder builder, final Path home) throws IOException, InterruptedException {
        final Path log = Files.createTempFile(home, "run", ".log");
        final Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertTrue(process.waitFor(DEADLINE_MINUTES, TimeUnit.MINUTES), "still running");
            assertEquals(0, process.exitValue(), "exit code; see the output above");
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            System.out.println(Files.readString(log));
        }
    }
}
