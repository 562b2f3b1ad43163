package io.suanpan.node.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Drill of a standalone node, and replays of its journal with other compilers and processors. */
@Tag(Campaign.LONG)
class StandaloneDrillTest {
    private static final Path QEMU = Path.of("/usr/bin/qemu-x86_64");
    private static final Path JDK = Path.of(System.getProperty("java.home"));

    @TempDir
    private static Path home;
    private static Drill drill;
    private static LaunchedNode node;

    /** The first start after a kill replays the whole journal; the second begins at a snapshot. */
    @BeforeAll
    @Timeout(value = Drill.TIMEOUT_MINUTES, unit = TimeUnit.MINUTES)
    static void sendOrdersAndKill() throws IOException, InterruptedException {
        drill = new Drill(home, 1, Seeds.next(StandaloneDrillTest.class));
        node = drill.nodes().get(0);
        try {
            drill.warmUp();
            drill.round(drill::killAll);
            drill.round(() -> drill.await("a snapshot", () -> node.ask("POST", "/v1/snapshots").isPresent()));
            drill.round(drill::killAll);
            drill.stop();
        } finally {
            drill.close();
        }
    }

    @AfterAll
    static void releaseAnswers() {
        drill = null;
    }

    @Test
    void shouldAnswerAsTheModelDoes() {
        drill.judge();
    }

    /** The node has run the code of the optimising compiler. */
    @Test
    void shouldReplayWithTheQuickCompilerAlone() throws IOException, InterruptedException {
        replay(JDK, "-XX:TieredStopAtLevel=1");
    }

    /** Haswell has AVX2 and Nehalem has not. Neither has instructions for SHA, so the JVM has other code for the hash on each. */
    static List<String> processors() {
        return Campaign.inTurn(List.of("Haswell", "Nehalem"));
    }

    @ParameterizedTest
    @MethodSource("processors")
    @Timeout(value = Drill.TIMEOUT_MINUTES, unit = TimeUnit.MINUTES)
    void shouldReplayOnAnEmulatedProcessor(final String processor) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(QEMU) && System.getProperty("os.arch").equals("amd64"), "needs qemu-user, and a JDK for x86-64");
        System.out.println("replay on " + processor);
        final Path emulated = home.resolve(processor);
        final Path java = Files.writeString(Files.createDirectories(emulated.resolve("bin")).resolve("java"),
            "#!/bin/sh\nexec " + QEMU + " -cpu " + processor + ",check=off '" + JDK.resolve("bin/java") + "' \"$@\"\n");
        assertTrue(java.toFile().setExecutable(true));
        Files.copy(JDK.resolve("release"), emulated.resolve("release"));
        final Path compiled = emulated.resolve("compiled");

        replay(emulated, "-Xmx512m -XX:+UseSerialGC -Xlog:jit+compilation=debug:file=" + compiled);

        assertEquals(List.of(), Launcher.coldPackages(Files.readString(compiled)), "not compiled");
    }

    private static void replay(final Path jdk, final String options) throws IOException, InterruptedException {
        final ProcessBuilder verify = Launcher.of("journal", "verify", "--data", node.data().toString(), "--format", "json");
        verify.environment().putAll(Map.of("SUANPAN_JAVA", jdk.toString(), "SUANPAN_JAVA_OPTS", options));

        final Map<String, String> report = FlatJson.of(Launcher.output(verify, home));

        assertEquals("true", report.get("valid"));
        assertEquals(report.get("entries"), report.get("digests_compared"));
    }
}
