package io.suanpan.backoffice.export;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.OwnerOnly;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * File that appears completely or not at all. It is written as {@code FILE.part}, synced to disk, and only then
 * renamed. An existing file stays until then.
 */
public final class WholeFile implements AutoCloseable {
    private final Path file;
    private final Path part;
    private final FileOutputStream out;
    private boolean whole;

    /**
     * Starts writing the file.
     *
     * @param file final path of the file
     * @throws IOException if it cannot be written there
     */
    public WholeFile(final Path file) throws IOException {
        this.file = file;
        this.part = file.resolveSibling(file.getFileName() + ".part");
        this.out = new FileOutputStream(OwnerOnly.createFile(part).toFile());
    }

    /** Stream for the content, not buffered. */
    public OutputStream stream() {
        return out;
    }

    /**
     * Renames the file, because everything is written.
     *
     * @throws IOException if that fails
     */
    public void complete() throws IOException {
        out.close();
        DurableFiles.publish(part, file);
        whole = true;
    }

    /** Closes the file, and deletes it if it is incomplete. */
    @Override
    public void close() throws IOException {
        if (!whole) {
            out.close();
            Files.deleteIfExists(part);
        }
    }
}
