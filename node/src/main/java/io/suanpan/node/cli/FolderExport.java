package io.suanpan.node.cli;

import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;

/** The work of {@code export --format parquet}. One of the {@link Tools} does it, because its library must not reach a serving node. */
public interface FolderExport {
    /**
     * Adds the closed book dates that a folder lacks.
     *
     * @param out    the folder; null = the usual one in the data directory
     * @param from   first date of a new folder, as an epoch day; 0 = the beginning
     * @param upTo   last date; null = the newest closed one
     * @param report receives a line for each date
     */
    void write(JournalFiles files, Path out, int from, Integer upTo, JournalProgress progress, PrintWriter report) throws IOException;
}
