package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Empty PostgreSQL server from Debian's package. Without the package, the test that starts it is skipped. */
final class Postgres implements AutoCloseable {
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    private final Path home;
    private final Path control;
    private final int port;

    Postgres(final Path home) throws IOException {
        this.home = home;
        try (Stream<Path> versions = Files.isDirectory(DEBIAN) ? Files.list(DEBIAN) : Stream.empty()) {
            control = versions.map(version -> version.resolve("bin/pg_ctl")).filter(Files::isExecutable).findFirst()
                .orElseGet(() -> Assumptions.abort("needs the package postgresql"));
        }
        if (IS_ROOT) {
            Files.setOwner(home, home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
        }
        run("init", "-o", "-A trust -U test -E UTF8 --locale=C --no-sync");
        port = FreePorts.take(1);
        run("start", "-l", "server.log", "-o", "-F -p " + port + " -c unix_socket_directories=");
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test&sslmode=disable";
    }

    @Override
    public void close() throws IOException {
        run("stop", "-m", "immediate");
    }

    private void run(final String... arguments) throws IOException {
        final List<String> command = new ArrayList<>(
            IS_ROOT ? List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups") : List.of());
        command.addAll(List.of(control.toString(), "-D", "postgres", "-t", "300"));
        command.addAll(List.of(arguments));
        final Path log = home.resolve("control.log");
        final Process process = new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true).redirectOutput(log.toFile())
            .start();
        assertEquals(0, process.onExit().join().exitValue(), Files.readString(log));
    }
}
