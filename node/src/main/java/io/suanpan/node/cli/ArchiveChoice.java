package io.suanpan.node.cli;

import io.suanpan.engine.file.FileLookup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Option for the archive directories of a journal, for {@code @Mixin}. */
public final class ArchiveChoice {
    @Option(names = "--archive", order = Verb.RARE, paramLabel = "DIR",
        description = "Archive with earlier journal files. You can repeat this option.")
    private List<Path> archives = new ArrayList<>();

    /** Directories of the archives, which must exist; empty = the option is not set. */
    List<Path> directories() {
        for (final Path archive : archives) {
            if (!FileLookup.isDirectory(archive)) {
                throw VerbException.badInput("--archive: " + archive + " is no directory");
            }
        }
        return archives;
    }
}
