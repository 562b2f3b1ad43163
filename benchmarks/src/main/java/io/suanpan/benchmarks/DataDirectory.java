package io.suanpan.benchmarks;

import io.suanpan.node.cli.VerbException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** Journal directory of a run. Deleted at the end, even if the run is interrupted, unless the user keeps it. */
final class DataDirectory implements AutoCloseable {
    private final Path path;
    private final Thread onExit;

    /**
     * Creates the directory.
     *
     * @param chosen an empty or new directory; null = a new one in the working directory, because a system's temporary
     *               directory is often not on a disk
     * @param keep   whether the directory stays
     */
    DataDirectory(final Path chosen, final boolean keep) {
        try {
            this.path = chosen == null ? Files.createTempDirectory(Path.of("").toAbsolutePath(), "bench-data-")
                : Files.createDirectories(chosen);
            requireEmpty(path);
        } catch (final IOException e) {
            throw VerbException.failed("--data: " + e, e);
        }
        this.onExit = keep ? null : new Thread(() -> IoUtil.delete(path.toFile(), false));
        if (onExit != null) {
            Runtime.getRuntime().addShutdownHook(onExit);
        }
    }

    Path path() {
        return path;
    }

    @Override
    public void close() {
        if (onExit != null) {
            Runtime.getRuntime().removeShutdownHook(onExit);
            IoUtil.delete(path.toFile(), false);
        }
    }

    private static void requireEmpty(final Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            if (files.findAny().isPresent()) {
                throw VerbException.badInput("--data: " + directory + " is not empty");
            }
        }
    }
}
