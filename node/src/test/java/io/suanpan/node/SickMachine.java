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

    /** Takes a node before its start. Its JVM remembers no names, so that a silent name server counts at once. */
    SickMachine(final PoweredNode node, final Path library) throws IOException {
        this.node = node;
        symptoms = Files.createTempFile(library.getParent(), "symptoms", "");
        suffer(Illness.NONE);
        node.environment().putAll(Map.of("LD_PRELOAD", library.toString(), "SUANPAN_SYMPTOMS", symptoms.toString()));
        node.environment().merge("JAVA_TOOL_OPTIONS", " -Dsun.net.inetaddr.ttl=0", String::concat);
    }

    /** Returns the library. Skips the test if there is no compiler. */
    static Path compile(final Path directory) throws IOException {
        final Path library = directory.resolve("sick-machine.so");
        final Process gcc = new ProcessBuilder("sh", "-c", "gcc -Wall -Wextra -Werror -shared -fPIC -o \"$0\" \"$1\" -ldl",
            library.toString(), "src/test/c/sick-machine.c").redirectErrorStream(true).start();
        final String output = new String(gcc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assumeTrue(gcc.onExit().join().exitValue() != 127, "this needs gcc");
        assertEquals(0, gcc.exitValue(), output);
        return library;
    }

    /** Replaces the current illness. */
    void suffer(final Illness illness) throws IOException {
        Files.write(symptoms, ByteBuffer.allocate(5 * Integer.BYTES).order(ByteOrder.nativeOrder()).putInt(illness.syncMs)
            .putInt(illness.nameMs).putInt(illness.sentLostPercent).putInt(illness.receivedLostPercent)
            .putInt(illness == Illness.HUNG_JOURNAL ? EVER : 0).array(), StandardOpenOption.WRITE);
        if (starver != null) {
            starver.getOutputStream().close();
            starver.onExit().join();
            starver = null;
        }
        if (illness == Illness.STARVED) {
            starver = new ProcessBuilder("bash", "-c", STARVE, Long.toString(node.pid())).start();
        }
    }
}
