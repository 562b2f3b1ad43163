package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.engine.stream.Campaign;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.dao.DataAccessException;

/** Calls inside transactions, on the PostgreSQL of Debian's package. Without the package they are skipped. */
@Tag(Campaign.LONG)
class PostgresOutboxTest extends OutboxTest {
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    @TempDir
    private static Path home;
    private static Path control;
    private static int port;

    @BeforeAll
    static void startPostgres() throws Exception {
        Assumptions.assumeTrue(Files.isDirectory(DEBIAN), "needs the package postgresql");
        try (Stream<Path> versions = Files.list(DEBIAN)) {
            control = versions.map(version -> version.resolve("bin/pg_ctl")).filter(Files::isExecutable).findFirst().orElse(null);
        }
        Assumptions.assumeTrue(control != null, "needs the package postgresql");
        if (IS_ROOT) {
            Files.setOwner(home, home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
        }
        run("init", "-o", "-A trust -U test -E UTF8 --locale=C --no-sync");
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        run("start", "-l", "server.log", "-o", "-F -p " + port + " -c unix_socket_directories=");
    }

    @AfterAll
    static void stopPostgres() throws Exception {
        if (port != 0) {
            run("stop", "-m", "immediate");
        }
    }

    @Override
    String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test";
    }

    @Test
    void shouldNotPayIfTheDatabaseTurnsTheCommitIntoARollback() {
        commit(() -> {
            pay("A", 60);
            assertThrows(DataAccessException.class, () -> jdbc.execute("SELECT 1 / 0"));
        });
        sweep();
        assertMoney(100, 0);
    }

    private static void run(final String... arguments) throws Exception {
        final List<String> command = new ArrayList<>(
            IS_ROOT ? List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups") : List.of());
        command.addAll(List.of(control.toString(), "-D", "data", "-t", "300"));
        command.addAll(List.of(arguments));
        final Path log = home.resolve("control.log");
        final int exit = new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start()
            .waitFor();
        assertEquals(0, exit, Files.readString(log));
    }
}
