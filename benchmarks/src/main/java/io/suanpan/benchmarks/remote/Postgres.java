package io.suanpan.benchmarks.remote;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * PostgreSQL, which syncs each transaction to disk before it answers. {@code postgresql-orders.sql} has the tables, and makes the
 * payments. It refuses to run as root; then it runs as the user postgres, whom its packages create.
 */
public final class Postgres extends RivalTarget {
    private static final String PACKAGE = "postgresql";
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

    /** Starts PostgreSQL in an empty directory. */
    public Postgres(final Path directory) throws IOException {
        final Path data = Files.createDirectory(directory.resolve("data"));
        final File log = directory.resolve("postgresql.log").toFile();
        admit(directory);
        if (isRoot()) {
            Files.setOwner(data, data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
        }
        try (DatabaseProcess creation = new DatabaseProcess(PACKAGE, log,
            command("initdb", "-D", data.toString(), "-A", "trust", "-U", PostgresCaller.USER, "-E", "UTF8", "--locale=C"))) {
            creation.awaitEnd();
        }
        final DatabaseProcess process = new DatabaseProcess(PACKAGE, log,
            command("postgres", "-D", data.toString(), "-p", Integer.toString(port),
                "-c", "unix_socket_directories=", "-c", "max_connections=200", "-c", "shared_buffers=2GB", "-c", "wal_level=minimal",
                "-c", "max_wal_senders=0", "-c", "max_wal_size=16GB", "-c", "checkpoint_timeout=1h", "-c", "jit=off",
                // every query looks rows up by their key; new tables have no statistics that would tell the planner
                "-c", "enable_seqscan=off", "-c", "enable_hashjoin=off", "-c", "enable_mergejoin=off"));
        ((PostgresCaller) await(process)).createTables();
    }

    /** If PostgreSQL will run as another user, lets it pass through a directory without listing it. */
    public static void admit(final Path directory) throws IOException {
        if (isRoot() && !directory.toFile().setExecutable(true, false)) {
            throw new IOException("cannot let the user postgres pass through " + directory + "; name another directory with --data");
        }
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    private static List<String> command(final String program, final String... arguments) throws IOException {
        final List<String> command = new ArrayList<>();
        if (isRoot()) {
            command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
        }
        command.add(find(program));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Debian keeps the programs of each version in a directory that is not on the path. */
    private static String find(final String program) throws IOException {
        if (!Files.isDirectory(DEBIAN)) {
            return program;
        }
        try (Stream<Path> versions = Files.list(DEBIAN)) {
            return versions.map(version -> version.resolve("bin").resolve(program)).filter(Files::isExecutable)
                .max(Comparator.naturalOrder()).map(Path::toString).orElse(program);
        }
    }

    @Override
    RivalCaller connect() throws IOException {
        return new PostgresCaller(port);
    }
}
