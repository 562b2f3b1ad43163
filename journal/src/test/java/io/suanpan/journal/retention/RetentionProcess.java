package io.suanpan.journal.retention;

import io.suanpan.journal.SelfKill;
import io.suanpan.journal.queue.QueueRewrite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Child JVM that deletes old journal files and is killed at a named point. */
public final class RetentionProcess {
    /** Moment at which the child process is killed. */
    public enum Point {
        /** The file is to go. */
        BEFORE_DELETE,
        /** The file is deleted; the directory is not synced. */
        DELETED,
        /** The file is deleted permanently. */
        SYNCED
    }

    private RetentionProcess() {}

    /**
     * The child.
     *
     * @param arguments directory of the queue, floor, point, number of the file from 0
     */
    public static void main(final String[] arguments) {
        final Point point = Point.valueOf(arguments[2]);
        final int[] left = {Integer.parseInt(arguments[3])};
        final JournalRetention retention = new JournalRetention(Path.of(arguments[0]), new RetentionRules(1, 0, 0), file -> {
            if (left[0]-- == 0) {
                killAt(point, file);
            }
            QueueRewrite.drop(file, false);
        });
        retention.delete(retention.plan(Long.parseLong(arguments[1]), Long.MAX_VALUE));
    }

    private static void killAt(final Point point, final Path file) {
        try {
            switch (point) {
                case BEFORE_DELETE -> SelfKill.now();
                case DELETED -> Files.delete(file);
                case SYNCED -> QueueRewrite.drop(file, false);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        SelfKill.now();
    }
}
