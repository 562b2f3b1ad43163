package io.suanpan.node.cli;

import io.suanpan.backoffice.past.PastStates;
import io.suanpan.journal.JournalFiles;
import io.suanpan.replication.member.SnapshotRange;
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

    /** States at which a replay of a journal can begin, for a node in any role. */
    public static PastStates states(final JournalFiles files) {
        return new PastStates(files, SnapshotRange.catalog(files.directory()));
    }
}
