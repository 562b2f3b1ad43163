package io.suanpan.node.cli;

import io.suanpan.journal.JournalFiles;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.snapshot.file.SnapshotCatalog;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Options for the journal that a command reads, for {@code @Mixin}: a data directory and the archives of its journal.
 */
public final class JournalChoice {
    @Option(names = "--data", paramLabel = "DIR", defaultValue = "data", description = "Directory of the journal (default: ./data).")
    private Path data;

    @Mixin
    private ArchiveChoice archive;

    public Path data() {
        return data;
    }

    /** Files of the journal, which must exist. */
    public JournalFiles files() {
        final List<Path> archives = archive.directories();
        if (archives.isEmpty()) {
            Verb.requireJournal(data);
        }
        return new JournalFiles(data, archives, 0);
    }

    /** Snapshots of the node that has written a journal, in any role. */
    public static SnapshotCatalog snapshots(final JournalFiles files) {
        return SnapshotRange.catalog(files.directory());
    }
}
