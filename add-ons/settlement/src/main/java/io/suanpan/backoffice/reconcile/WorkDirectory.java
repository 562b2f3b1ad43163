package io.suanpan.backoffice.reconcile;

import io.suanpan.engine.file.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Temporary directory for sorting. It is deleted with all files at the end, also after an interrupted run. */
public final class WorkDirectory implements AutoCloseable {
    private final Path path;
    private final Thread onExit;

    /**
     * Creates the directory.
     *
     * @param parent null = the system's temporary directory
     * @throws IOException if it cannot be created
     */
    public WorkDirectory(final Path parent) throws IOException {
        final String prefix = "suanpan-reconcile-";
        path = parent == null ? Files.createTempDirectory(prefix) : Files.createTempDirectory(parent, prefix);
        onExit = new Thread(this::remove, "reconcile-clean-up");
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    /** Path of the directory, which is empty at first. */
    public Path path() {
        return path;
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(onExit);
        remove();
    }

    private void remove() {
        try {
            FileTree.delete(path);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
