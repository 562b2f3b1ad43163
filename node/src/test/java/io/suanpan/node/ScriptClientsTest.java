package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.process.Programs;
import io.suanpan.engine.process.UnsteadyNetwork;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of the clients in {@code clients} at the same time, against one node. */
@Tag(Campaign.LONG)
class ScriptClientsTest {
    private static final Map<String, String> TESTS = Map.of("python3", "python/suanpan_test.py", "node", "node/suanpan.test.mjs");
    /** One request at a time, so that several clients are an overload. */
    private static final String SETTINGS = ServingNode.SETTINGS + "http.requests = 1\n";
    /** Connections that break before the node is killed. */
    private static final int BREAKS = 10;

    /**
     * Tests of one client.
     *
     * @param process interpreter that runs them
     * @param network through which the last test pays
     * @param out     output
     */
    private record Script(Process process, UnsteadyNetwork network, Path out) {}

    @TempDir
    private Path home;
    private final List<Script> scripts = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (final Script script : scripts) {
            script.process.destroyForcibly();
            script.network.close();
        }
    }

    @Test
    void shouldPayEachOrderOnceThroughABadNetworkAlthoughTheNodeIsKilled() throws IOException {
        TESTS.keySet().forEach(Programs::require);
        final Path data = home.resolve("data");
        try (ServingNode first = new ServingNode(home, data, SETTINGS)) {
            for (final String language : TESTS.keySet()) {
                start(language, first.port());
            }
            awaitAll("the last tests wait for their network", script -> script.network.breaks() > 0);
            scripts.forEach(script -> script.network.leadTo(first.port()));
            awaitAll("connections break", script -> script.network.breaks() > BREAKS);
            first.kill();
        }
        try (ServingNode second = new ServingNode(home, data, SETTINGS)) {
            scripts.forEach(script -> script.network.leadTo(second.port()));
            awaitAll("the tests end", script -> false);
        }
        for (final Script script : scripts) {
            assertEquals(0, script.process.exitValue(), Files.readString(script.out));
        }
    }

    private void start(final String language, final int port) throws IOException {
        final long seed = Seeds.next(ScriptClientsTest.class);
        final UnsteadyNetwork network = new UnsteadyNetwork(FreePorts.take(1), seed);
        final Path out = home.resolve(language);
        scripts.add(new Script(new ProcessBuilder(language, "../clients/" + TESTS.get(language), "http://127.0.0.1:" + port,
            "http://" + network.address(), "" + (scripts.size() + 1)).redirectErrorStream(true).redirectOutput(out.toFile()).start(),
            network,
            out));
    }

    private void awaitAll(final String what, final Predicate<Script> condition) {
        Await.until(what, () -> scripts.stream().allMatch(script -> !script.process.isAlive() || condition.test(script)));
    }
}
