package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.suanpan.engine.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Assumptions;
import org.springframework.util.FileSystemUtils;

/**
 * MariaDB server from Debian's package, on loopback. The first use starts it, and it serves all tests of the JVM, each with a database of
 * its own. Without the package, the test that asks for it is skipped. Thread-safe.
 *
 * <p>With {@code -Dsuanpan.mysqld=PATH}, it is Oracle's MySQL server instead.
 */
public final class MariaDb {
    private static final String ORACLE = System.getProperty("suanpan.mysqld");
    private static final Path PROGRAM = Path.of(ORACLE == null ? "/usr/sbin/mariadbd" : ORACLE);
    private static final long START_S = 300;
    /** The shell ends the server when its input closes, so the server does not outlive a JVM that is killed. */
    private static final String WATCH = "\"$@\" < /dev/null & read -r _; kill -9 $!; wait";

    private static int port;
    private static int databases;

    private MariaDb() {}

    /** Creates an empty database with the character set utf8mb4, and returns its URL. Add options to it with {@code &}. */
    public static String database() {
        return database("CHARACTER SET utf8mb4");
    }

    /** Creates an empty database with options of {@code CREATE DATABASE}, and returns its URL. */
    static synchronized String database(final String options) {
        try {
            if (port == 0) {
                port = start();
            }
            final String name = "test" + ++databases;
            try (Connection connection = DriverManager.getConnection(url(port, "")); Statement statement = connection.createStatement()) {
                statement.execute("CREATE DATABASE " + name + " " + options);
            }
            return url(port, name);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        } catch (final SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String url(final int serverPort, final String database) {
        return "jdbc:mariadb://127.0.0.1:" + serverPort + "/" + database + "?user=root&sslMode=disable"; // the server has no certificate
    }

    /** Without grant tables the server needs no installation, which would take longer than most tests. */
    private static int start() throws IOException {
        Assumptions.assumeTrue(Files.isExecutable(PROGRAM), "needs the package mariadb-server");
        final Path home = Files.createTempDirectory("mariadb");
        final Path log = home.resolve("server.log");
        final int free = FreePorts.take(1);
        final List<String> command = new ArrayList<>(List.of(PROGRAM.toString(), "--no-defaults",
            "--user=" + System.getProperty("user.name"), "--datadir=" + Files.createDirectory(home.resolve("data")),
            "--socket=" + home.resolve("socket"), "--tmpdir=" + home, "--secure-file-priv=" + home, "--bind-address=127.0.0.1",
            "--port=" + free, "--innodb-flush-log-at-trx-commit=0", "--innodb-stats-persistent=0", "--innodb-doublewrite=0"));
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        if (ORACLE == null) {
            command.addAll(
                List.of("--skip-grant-tables", "--skip-name-resolve", "--innodb-log-file-size=16M", "--innodb-buffer-pool-size=64M"));
        } else {
            command.add("--initialize-insecure");
            assertEquals(0, builder.start().onExit().join().exitValue(), Files.readString(log));
            command.set(command.size() - 1, "--mysqlx=0");
        }
        command.addAll(0, List.of("sh", "-c", WATCH, "sh"));
        final Process server = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(server, home)));
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_S);
        for (String said = ""; !said.contains("ready for connections"); said = Files.readString(log)) {
            assertFalse(said.contains("Aborting") || System.nanoTime() > deadlineNs, said);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        return free;
    }

    private static void stop(final Process server, final Path home) {
        try {
            server.getOutputStream().close();
            server.onExit().join();
            FileSystemUtils.deleteRecursively(home);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
