package io.suanpan.benchmarks;

import io.suanpan.client.Coordinator;
import io.suanpan.node.cli.VerbException;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Loads Seata's client from the user's jars. The program contains no Seata, and starts no coordinator: that listens on all addresses. */
final class SeataJars {
    private SeataJars() {}

    /** Connects to a coordinator. The jars stay open, because Seata's threads run until the process ends. */
    static Coordinator connect(final String classPath, final String address) throws IOException {
        final List<URL> urls = new ArrayList<>();
        for (final String entry : classPath.split(File.pathSeparator, -1)) {
            final Path path = Path.of(entry);
            BenchOptions.require(!entry.isEmpty() && Files.exists(path), "--seata", "has no file or directory \"" + entry + '"');
            urls.add(path.toUri().toURL());
            try (Stream<Path> files = Files.isDirectory(path) ? Files.list(path) : Stream.empty()) {
                for (final Path jar : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
                    urls.add(jar.toUri().toURL());
                }
            }
        }
        final ClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), SeataJars.class.getClassLoader());
        Thread.currentThread().setContextClassLoader(loader);
        try {
            return (Coordinator) loader.loadClass("io.suanpan.seata.SeataCoordinator")
                .getMethod("connect", String.class, String.class, String.class).invoke(null, "suanpan-bench", "default_tx_group", address);
        } catch (final InvocationTargetException e) {
            throw e.getCause() instanceof LinkageError ? lacks(e.getCause())
                : VerbException.failed("--crossing: " + e.getCause().getMessage(), e);
        } catch (final ReflectiveOperationException | LinkageError e) {
            throw lacks(e);
        }
    }

    private static VerbException lacks(final Throwable cause) {
        return VerbException.badInput("--seata: needs the jars of suanpan-seata, of seata-all and of its libraries, but lacks "
            + cause.getMessage());
    }
}
