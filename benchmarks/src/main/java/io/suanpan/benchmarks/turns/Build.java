package io.suanpan.benchmarks.turns;

import io.suanpan.benchmarks.run.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Classes of one build of Suanpan.
 *
 * @param classPath its jars and those of its libraries
 */
public record Build(List<Path> classPath) {
    /** The build that runs. */
    public static Build own() {
        final Path benchmarks = Path.of(URI.create(Build.class.getProtectionDomain().getCodeSource().getLocation().toString()));
        return new Build(
            Stream.concat(Stream.of(JavaCommand.classPath().split(File.pathSeparator)).map(Path::of), Stream.of(benchmarks)).toList());
    }

    /** The build of a launcher, in a clone or a package. */
    public static Build of(final Path launcher) throws IOException {
        final Path home = launcher.toRealPath().getParent();
        final Path jars = home.resolve(Files.isDirectory(home.resolve("libs")) ? "libs" : ".build/program");
        if (!Files.isDirectory(jars)) {
            throw new IOException(launcher + " has no jars beside it; name the file suanpan of a clone or a package");
        }
        try (Stream<Path> files = Files.walk(jars.toRealPath(), 2)) {
            return new Build(files.filter(file -> file.toString().endsWith(".jar")).sorted().toList());
        }
    }

    /** Asks a launcher for its version. That of a clone first builds its sources, if they have changed. */
    public static String version(final Path launcher) throws IOException, InterruptedException {
        final Process process = new ProcessBuilder(launcher.toString(), "version").redirectError(ProcessBuilder.Redirect.INHERIT).start();
        final List<String> lines = process.inputReader(StandardCharsets.UTF_8).lines().toList();
        if (process.waitFor() != 0 || lines.isEmpty()) {
            throw new IOException(launcher + " does not tell its version; it has printed the reason");
        }
        return lines.get(0);
    }

    /** Jars of its Java client. */
    public List<Path> client() {
        return classPath.stream().filter(jar -> jar.getFileName().toString().startsWith("suanpan-client-")).toList();
    }

    /** Loads its classes anew. They share nothing with other classes but the JDK, so the compiler treats each build alone. */
    URLClassLoader load() throws IOException {
        final URL[] urls = new URL[classPath.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = classPath.get(i).toUri().toURL();
        }
        return new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
    }
}
