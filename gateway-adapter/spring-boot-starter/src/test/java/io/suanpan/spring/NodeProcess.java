package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.ring.Await;
import io.suanpan.node.Main;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Small node in a process of its own, on free ports of loopback. */
final class NodeProcess implements AutoCloseable {
    private final Process process;
    private final Path log;

    /** Starts this build, or the released one in a directory. */
    NodeProcess(final Path home, final String settings, final Path released, final Map<String, String> environment) throws IOException {
        Files.createDirectories(home);
        final Path file = Files.writeString(home.resolve("node.conf"), """
            ledger { accounts = 1000, transfers = 20000, holds = 1000 }
            journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 16 MiB, touch-bytes = 256 KiB }
            tcp.port = 0
            """ + settings);
        log = Files.createTempFile(home, "serve", ".out");
        final ProcessBuilder builder = ChildJvm.of(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1"), Main.class, "serve", "--config",
            file.toString(), "--data", home.resolve("data").toString(), "--http", "0");
        if (released != null) {
            final List<String> command = builder.command();
            command.removeIf(option -> option.matches("-(XX:SharedArchiveFile|Djava.library.path)=.*"));
            command.set(command.indexOf("-cp") + 1, released.resolve(".build/program") + "/*");
        }
        builder.environment().putAll(environment);
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    String tcp() {
        return await("tcp port +(127.0.0.1:\\d+)");
    }

    String http() {
        return await("ready at https?://(127.0.0.1:\\d+)");
    }

    String said() {
        try {
            return Files.readString(log, StandardCharsets.ISO_8859_1);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }

    private String await(final String pattern) {
        Await.until("the node is ready", () -> said().contains("ready at") || !process.isAlive());
        final Matcher found = Pattern.compile(pattern).matcher(said());
        assertTrue(found.find(), this::said);
        return found.group(1);
    }
}
