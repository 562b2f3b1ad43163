package io.suanpan.standalone.notes;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.OwnerOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Last outcomes of tasks, as the times of empty files in a data directory: {@code tasks/backup.ok}, {@code tasks/backup.failed}.
 * A script needs only {@code touch} to write one. Any thread, any process.
 */
public final class TaskNotes {
    private static final Logger LOG = LoggerFactory.getLogger(TaskNotes.class);

    private final Path directory;

    /** Uses the notes of a data directory. */
    public TaskNotes(final Path data) {
        directory = data.resolve("tasks");
    }

    /** Creates the directory of the notes. Only a node does that, so that the directory belongs to the node's user. */
    public void prepare() throws IOException {
        OwnerOnly.createDirectories(directory);
    }

    /** Notes that a task has ended now. Does nothing if no node has served from the directory, or if this user may only read it. */
    public void note(final Task task, final boolean succeeded) {
        if (!Files.isWritable(directory)) {
            return;
        }
        try {
            // A rename also replaces the file of another user, and no scrape finds the note missing.
            DurableFiles.publish(Files.createTempFile(directory, task.text(), null), file(task, succeeded));
            if (succeeded) {
                Files.deleteIfExists(file(task, false));
            }
        } catch (final IOException e) {
            LOG.warn("The metrics do not show this {}, because its note cannot be written: {}", task.text(), e.getMessage());
        }
    }

    /** End of the last successful run: milliseconds since 1970; 0 = there was none. */
    public long succeededAtMs(final Task task) {
        return file(task, true).toFile().lastModified();
    }

    /** Whether the last run has failed. */
    public boolean hasFailed(final Task task) {
        final long failedAtMs = file(task, false).toFile().lastModified();
        return failedAtMs > 0 && failedAtMs >= succeededAtMs(task);
    }

    private Path file(final Task task, final boolean succeeded) {
        return directory.resolve(task.text() + (succeeded ? ".ok" : ".failed"));
    }
}
