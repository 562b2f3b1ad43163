package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.SplittableRandom;

/** Machine of one node, whose disk, network, name server and processor a test can make ill. It needs gcc, for {@code sick-machine.c}. */
final class SickMachine {
    /** Name that only these machines know. */
    static final String HOST = "node.invalid";

    private static final int EVER = Integer.MAX_VALUE;
    /** Pauses that stay below the heartbeat timeout, and leave a tenth of the time. It ends with its input or its node. */
    private static final String STARVE = "while kill -STOP $0; do sleep 0.45; kill -CONT $0; read -t 0.05; [ $? -gt 128 ] || exit; done";

    private final PoweredNode node;
    private final Path symptoms;

    private Process starver;

    /** Faults that kill no process. */
    enum Illness {
        NONE(0, 0, 0, 0),
        SLOW_DISK(1_500, 0, 0, 0),
        HUNG_DISK(EVER, 0, 0, 0),
        HUNG_JOURNAL(0, 0, 0, 0),
        STARVED(0, 0, 0, 0),
        LOSSY(0, 0, 5, 5),
        MUTE(0, 0, 100, 0),
        DEAF(0, 0, 0, 100),
        NO_NAMES(0, EVER, 0, 0);

        private final int syncMs;
        private final int nameMs;
        private final int sentLostPercent;
        private final int receivedLostPercent;

        Illness(final int syncMs, final int nameMs, final int sentLostPercent, final int receivedLostPercent) {
            this.syncMs = syncMs;
            this.nameMs = nameMs;
            this.sentLostPercent = sentLostPercent;
            this.receivedLostPercent = receivedLostPercent;
        }
    }

    /**
     * Condition of a disk and a link.
     *
     * @param jitterMs     most time that a sync takes beyond {@code syncMs}
     * @param delayMs      time for which each sent packet is under way
     * @param lostPercent  share of the sent packets that are lost
     * @param largestBytes longer packets are lost in both directions; 0 = no limit
     */
    record Condition(int syncMs, int jitterMs, int delayMs, int lostPercent, int largestBytes) {}

    /**
     * Takes a node before its start. Its JVM remembers no names, so that a silent name server counts at once.
     *
     * @param sleeps false = its threads wait as those of users do
     */
    SickMachine(final PoweredNode node, final Path library, final boolean sleeps) throws IOException {
        this.node = node;
        symptoms = Files.createTempFile(library.getParent(), "symptoms", "");
        suffer(Illness.NONE);
        node.environment().putAll(Map.of("LD_PRELOAD", library.toString(), "SUANPAN_SYMPTOMS", symptoms.toString(),
            "SUANPAN_CLUSTER_SLEEPS", Boolean.toString(sleeps)));
        node.environment().merge("JAVA_TOOL_OPTIONS", " -Dsun.net.inetaddr.ttl=0", String::concat);
    }

    /** Draws whether the threads of a cluster sleep, which saves CPU time. For a third of the seeds they do not. */
    static boolean drawSleeps(final SplittableRandom random) {
        final boolean sleeps = random.nextInt(3) > 0;
        System.out.println("SUANPAN_CLUSTER_SLEEPS=" + sleeps);
        return sleeps;
    }

    /** Returns the library. Skips the test if there is no compiler. */
    static Path compile(final Path directory) throws IOException {
        final Path library = directory.resolve("sick-machine.so");
        final Process gcc = new ProcessBuilder("sh", "-c", "gcc -Wall -Wextra -Werror -shared -fPIC -o \"$0\" \"$1\" -ldl -lpthread",
            library.toString(), "src/test/c/sick-machine.c").redirectErrorStream(true).start();
        final String output = new String(gcc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assumeTrue(gcc.onExit().join().exitValue() != 127, "this needs gcc");
        assertEquals(0, gcc.exitValue(), output);
        return library;
    }

    /** Replaces the current illness. */
    void suffer(final Illness illness) throws IOException {
        write(illness.syncMs, illness.nameMs, illness.sentLostPercent, illness.receivedLostPercent,
            illness == Illness.HUNG_JOURNAL ? EVER : 0, 0, 0, 0);
        if (starver != null) {
            starver.getOutputStream().close();
            starver.onExit().join();
            starver = null;
        }
        if (illness == Illness.STARVED) {
            starver = new ProcessBuilder("bash", "-c", STARVE, Long.toString(node.pid())).start();
        }
    }

    /** Replaces the current condition. */
    void suffer(final Condition condition) throws IOException {
        write(condition.syncMs(), 0, condition.lostPercent(), 0, 0, condition.jitterMs(), condition.delayMs(), condition.largestBytes());
    }

    /** Stops the process for two heartbeat timeouts. */
    void pause() throws IOException {
        new ProcessBuilder("bash", "-c", "kill -STOP $0; sleep 2; kill -CONT $0", Long.toString(node.pid())).start().onExit().join();
    }

    /** In the order of {@code sick-machine.c}. */
    private void write(final int... values) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(values.length * Integer.BYTES).order(ByteOrder.nativeOrder());
        bytes.asIntBuffer().put(values);
        Files.write(symptoms, bytes.array(), StandardOpenOption.WRITE);
    }
}
