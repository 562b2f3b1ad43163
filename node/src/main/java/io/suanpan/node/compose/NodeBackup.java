package io.suanpan.node.compose;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.history.HistoryBackup;
import io.suanpan.journal.FormatOneJournal;
import io.suanpan.journal.JournalBackup;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;

/**
 * Backup of a standalone node, which may run meanwhile: a data directory from which a node can start.
 *
 * <p>The order matters. The history must have every record that had left the memory at the snapshot, so it is copied
 * after the snapshot. The journal must have every command that the other two contain, so it is copied last.
 *
 * @param snapshotSequence last command in the snapshot; 0 = there is no snapshot
 * @param journal          commands in the journal
 */
public record NodeBackup(long snapshotSequence, JournalBackup journal) {
    /**
     * Makes a backup. Its directory appears only when it is complete, checked and on disk.
     *
     * @param settings settings of the node
     * @param data     data directory of the node, which is only read
     * @param to       directory that does not exist yet
     * @throws IOException if the backup cannot be made; damaged files cause the exceptions of their modules
     */
    public static NodeBackup make(final NodeSettings settings, final Path data, final Path to) throws IOException {
        FormatOneJournal.refuse(data);
        final Path parent = to.toAbsolutePath().getParent();
        DurableFiles.createDirectories(parent);
        final Path part = Files.createTempDirectory(parent, to.getFileName() + ".part-");
        try {
            final NodeBackup backup = copy(settings, data, part);
            DurableFiles.publish(part, to);
            return backup;
        } finally {
            IoUtil.delete(part.toFile(), true);
        }
    }

    private static NodeBackup copy(final NodeSettings settings, final Path data, final Path to) throws IOException {
        final long snapshot = copySnapshot(data, to);
        if (settings.ledger(JournaledParameters.read(data)).remembersAll() || Files.isDirectory(data.resolve("history"))) {
            HistoryBackup.copy(data.resolve("history"), to.resolve("history"));
        }
        final JournalBackup journal = JournalBackup.copy(data, settings.journal().directory(to));
        if (journal.firstSequence() > snapshot + 1 || journal.lastSequence() < snapshot) {
            throw new IOException("the journal has sequence " + journal.firstSequence() + " to " + journal.lastSequence()
                + ", and does not continue the snapshot of sequence " + snapshot + ". Take a snapshot and try again");
        }
        LineageNote.writeAll(to, LineageNote.ofData(data));
        RestoreMark.put(to);
        if (Files.exists(data.resolve("keys"))) {
            Files.copy(data.resolve("keys"), to.resolve("keys"));
        }
        return new NodeBackup(snapshot, journal);
    }

    private static long copySnapshot(final Path data, final Path to) throws IOException {
        for (final CatalogEntry entry : new SnapshotCatalog(data).list()) {
            if (entry.fault() == null) {
                final SnapshotCatalog copies = new SnapshotCatalog(to);
                copies.prepare();
                try (SnapshotFile copy = SnapshotFile.open(Files.copy(entry.file(), copies.file(entry.sequence())))) {
                    copy.check();
                }
                return entry.sequence();
            }
        }
        return 0;
    }
}
