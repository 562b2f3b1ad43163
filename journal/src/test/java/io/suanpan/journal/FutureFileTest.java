package io.suanpan.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.log.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A clock that was wrong for a moment leaves a file with a name far in the future. */
class FutureFileTest {
    @TempDir
    private Path directory;

    private JournalRig open() {
        return new JournalRig(JournalRig.context(directory, Durability.PROCESS).rollBytes(1 << 20));
    }

    /** A start that visited each minute up to this name would not end before the test's time limit. */
    @Test
    void shouldContinueBehindIt() throws IOException {
        long written = 0;
        for (final String name : List.of("20990101-0000.cq4", "50000101-0000.cq4", "50000202-0000.cq4")) {
            try (JournalRig rig = open()) {
                assertEquals(written, rig.replayed().last());
                final int files = JournalFiles.of(directory).list().size();
                while (JournalFiles.of(directory).list().size() <= Math.max(1, files)) {
                    rig.write(500);
                }
                written = rig.lastWritten();
            }
            final Path newest = Bytes.newestFile(directory);
            Files.move(newest, newest.resolveSibling(name));
        }
        try (JournalRig rig = open()) {
            assertEquals(written, rig.replayed().last());
        }
    }
}
