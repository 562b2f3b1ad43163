package io.suanpan.engine.process;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/**
 * Archive of parsed classes that the children of one JVM share (AppCDS). It saves a third of the start of a node.
 *
 * <p>The first children list the classes that they load. A background thread archives those classes, and later children use
 * the archive. No child waits for it. Any thread.
 */
final class ClassArchive {
    /** Number of children after which the archive is made. Making it costs as much as it saves in about as many starts. */
    private static final int MADE_AFTER = 12;
    /** The lists of later JDKs number their classes, so that they cannot be joined. */
    private static final int JDK = 17;
    private static final String ROCKS_LIBRARY = "librocksdbjni-linux64.so";

    private final String classPath;
    private Path directory;
    private boolean isListing;
    private volatile List<String> options;

    /**
     * Creates an object without an archive.
     *
     * @param classPath of the children
     * @param isWanted  false = never make one, because there are too few children
     */
    ClassArchive(final String classPath, final boolean isWanted) {
        this.classPath = classPath;
        this.isListing = isWanted && Runtime.version().feature() == JDK;
        this.options = List.of("-cp", classPath);
    }

    /** Returns the options of a child, which end with the class path. */
    synchronized List<String> nextOptions() {
        if (!isListing) {
            return options;
        }
        // Counts lists, not calls: a child may start others with its options, or run another build without them.
        if (directory().toFile().list().length < MADE_AFTER) {
            final List<String> next = new ArrayList<>(options);
            next.add(0, "-XX:DumpLoadedClassList=" + directory.resolve("%p.list"));
            return next;
        }
        isListing = false;
        final Path place = directory.resolve("archive");
        final Thread maker = new Thread(() -> makeOrWarn(place), "class-archive");
        maker.setDaemon(true);
        maker.start();
        return options;
    }

    private Path directory() {
        if (directory == null) {
            try {
                directory = Files.createTempDirectory("suanpan-classes-");
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            final File made = directory.toFile();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> IoUtil.delete(made, true)));
        }
        return directory;
    }

    private void makeOrWarn(final Path place) {
        try {
            make(Files.createDirectory(place));
        } catch (final IOException | InterruptedException e) {
            System.err.println("ClassArchive: children start more slowly, because there is no archive: " + e);
        }
    }

    private void make(final Path place) throws IOException, InterruptedException {
        unpackRocksLibrary(place);
        final List<String> use = List.of("-Djava.library.path=" + place + File.pathSeparator + System.getProperty("java.library.path"),
            "-XX:SharedArchiveFile=" + place.resolve("classes.jsa"), "-cp", asJars(place));
        final Path list = Files.write(place.resolve("classes"), loaded(place.getParent()), StandardCharsets.ISO_8859_1);
        final Path log = place.resolve("log");
        final List<String> command = ChildJvm.java();
        command.addAll(List.of("-Xshare:dump", "-XX:SharedClassListFile=" + list));
        command.addAll(use);
        if (new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start().waitFor() != 0) {
            throw new IOException(Files.readString(log, StandardCharsets.ISO_8859_1));
        }
        options = use;
    }

    /** RocksDB unpacks its library at each start, unless Java finds it. */
    private static void unpackRocksLibrary(final Path place) throws IOException {
        try (InputStream library = ClassLoader.getSystemResourceAsStream(ROCKS_LIBRARY)) {
            if (library != null && "amd64".equals(System.getProperty("os.arch"))) {
                Files.copy(library, place.resolve(ROCKS_LIBRARY));
            }
        }
    }

    /** Returns the class path with a jar in place of each directory, because the JVM archives only classes of jars. */
    private String asJars(final Path place) throws IOException {
        final List<String> jars = new ArrayList<>();
        for (final String entry : classPath.split(File.pathSeparator, -1)) {
            if (Files.isRegularFile(Path.of(entry))) {
                jars.add(entry);
            } else if (!entry.isEmpty() && Files.isDirectory(Path.of(entry))) {
                final String jar = place.resolve(jars.size() + ".jar").toString();
                if (ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, "cf0", jar, "-C", entry, ".") != 0) {
                    throw new IOException("cannot pack " + entry);
                }
                jars.add(jar);
            }
        }
        return String.join(File.pathSeparator, jars);
    }

    /** Joins the children's lists. A child that is running or was killed may have written only a part of its last line. */
    private static Set<String> loaded(final Path lists) throws IOException {
        final Set<String> lines = new LinkedHashSet<>();
        try (Stream<Path> files = Files.list(lists)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                final String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                text.substring(0, text.lastIndexOf('\n') + 1).lines().forEach(lines::add);
            }
        }
        return lines;
    }
}
