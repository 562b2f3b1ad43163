package io.suanpan.journal.archive;

import io.suanpan.journal.SelfKill;
import java.io.IOException;
import java.nio.file.Path;

/** Child JVM that archives journal files and is killed after a named step. */
public final class ArchiveProcess {
    private ArchiveProcess() {}

    /**
     * The child.
     *
     * @param arguments directory of the queue, archive, key to sign with, floor, step, number of the file from 0
     * @throws IOException if the key cannot be read
     */
    public static void main(final String[] arguments) throws IOException {
        final ArchiveStep fatal = ArchiveStep.valueOf(arguments[4]);
        final int[] left = {Integer.parseInt(arguments[5])};
        new JournalArchiver(new ArchiveSettings(Path.of(arguments[0]), Path.of(arguments[1]), Long.MAX_VALUE, Long.parseLong(arguments[3]),
            ManifestKeys.privateKey(Path.of(arguments[2])), bytes -> {}, step -> {
                if (step == fatal && left[0]-- == 0) {
                    SelfKill.now();
                }
            })).run();
    }
}
