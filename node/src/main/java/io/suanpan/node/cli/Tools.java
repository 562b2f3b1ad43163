package io.suanpan.node.cli;

import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/**
 * Verbs of other modules, such as {@code bench}. Their jars are in the directory {@code tools} beside the node's jar, and
 * never on the class path. So neither a serving node nor a node that a tool starts has their libraries.
 */
public final class Tools {
    private static final String OF_SETTLEMENT = "io/suanpan/backoffice/settle/stored/Notes.class";

    private Tools() {}

    /** Loads the verbs, or another service. Their class loader becomes that of the calling thread, where libraries look for drivers. */
    public static <T> ServiceLoader<T> load(final Class<T> service) {
        try {
            final Path directory = Path.of(Tools.class.getProtectionDomain().getCodeSource().getLocation().toURI()).resolveSibling("tools");
            if (FileLookup.isDirectory(directory)) {
                Thread.currentThread().setContextClassLoader(new URLClassLoader(jars(directory), Tools.class.getClassLoader()));
            }
            return ServiceLoader.load(service);
        } catch (final IOException | URISyntaxException e) {
            throw new ServiceConfigurationError("cannot read the directory tools beside the jars of the program", e);
        }
    }

    /** Ends a tool that uses the classes of settlement, if the program lacks that add-on. */
    public static void requireSettlement() {
        if (Tools.class.getClassLoader().getResource(OF_SETTLEMENT) == null) {
            throw VerbException.failed("needs the jar suanpan-settlement in libs, and this program lacks it. Use the whole package", null);
        }
    }

    private static URL[] jars(final Path directory) throws IOException {
        final List<URL> jars = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.jar")) {
            for (final Path file : files) {
                jars.add(file.toUri().toURL());
            }
        }
        return jars.toArray(URL[]::new);
    }
}
