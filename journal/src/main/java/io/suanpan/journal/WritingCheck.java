package io.suanpan.journal;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.log.Durability;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.queue.JournalFullException;
import io.suanpan.journal.ring.RingFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Checks that the journal can be written, before a replay that may take minutes: the permissions of the process, and
 * free disk space.
 */
final class WritingCheck {
    private static final double MIB = 1 << 20;

    private WritingCheck() {}

    static void check(final JournalContext context) {
        try {
            requireRights(context);
            requireRoom(context);
        } catch (final IOException e) {
            throw new UncheckedIOException("the journal cannot be written", e);
        }
    }

    private static void requireRights(final JournalContext context) throws IOException {
        final Path queue = context.directory().resolve(JournalContext.QUEUE_DIRECTORY);
        final List<Path> written = new ArrayList<>(CycleFiles.list(queue));
        written.add(queue);
        written.add(context.ringFile());
        for (final Path path : written) {
            if (!Files.isWritable(path) && FileLookup.exists(path)) {
                throw new AccessDeniedException(path.toString());
            }
        }
    }

    /** Checks the room for the next block of the journal, and for a new commit ring. */
    private static void requireRoom(final JournalContext context) throws IOException {
        final long ring = context.durability() == Durability.DISK ? RingFile.missingBytes(context.ringFile(), context.ringBytes()) : 0;
        final long needed = context.queueSettings().blockBytes() + ring;
        final long usable = Files.getFileStore(context.directory()).getUsableSpace();
        if (usable < needed) {
            throw new JournalFullException(String.format(Locale.ROOT,
                "no space left for %s: the journal needs %,.1f MiB to start, %,.1f MiB are free. Free some space on that disk",
                context.directory(), needed / MIB, usable / MIB), null);
        }
    }
}
