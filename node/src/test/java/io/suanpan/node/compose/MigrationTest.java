package io.suanpan.node.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.migration.Migration;
import io.suanpan.node.damage.DataDirectory;
import io.suanpan.node.golden.ReleasedData;
import io.suanpan.standalone.compose.OpeningException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrations that cannot finish: they say why, and no node opens what they leave. */
class MigrationTest {
    @TempDir
    private Path home;
    private ReleasedData data;

    @BeforeEach
    void unpack() throws Exception {
        data = ReleasedData.unpack(ReleasedData.FORMAT_1, "aging", home);
    }

    private Migration migration(final Consumer<String> report) {
        return new Migration(data.settings(), List.of(), report, (documents, sequence, bytes, total) -> {});
    }

    private void requireRefusal(final Migration migration, final String to, final String reason) {
        final String said = assertThrows(OpeningException.class, () -> migration.run(data.path("data"), data.path(to))).getMessage();
        assertTrue(said.contains(reason), said);
    }

    private void requireUnfinished() {
        final String said = assertThrows(OpeningException.class, () -> data.opening("new").open().close()).getMessage();
        assertTrue(said.contains("is not complete. Run `suanpan migrate"), said);
    }

    @Test
    @SuppressWarnings("try") // the lock is only held
    void shouldRefuseBeforeItCopiesAnything() throws Exception {
        final Map<Path, Long> before = data.checksums("");
        requireRefusal(migration(line -> {}), "archive", "is not empty");
        requireRefusal(migration(line -> {}), "data/new", "must not contain each other");
        assertEquals(before, data.checksums(""));
        try (DirectoryLock lock = DirectoryLock.take(data.path("data"))) {
            requireRefusal(migration(line -> {}), "new", "Stop the node first");
        }
        requireRefusal(migration(line -> {}).freeBytes(directory -> 100 << 20), "new", "only 100 MiB are free");
        assertFalse(Files.exists(data.path("new/journal")));
        requireUnfinished();
    }

    @Test
    void shouldFinishAfterAFailureAtEachStepButNeverOverwriteItsResult() throws Exception {
        final List<String> steps = new ArrayList<>();
        migration(steps::add).run(data.path("data"), data.path("first"));
        for (final String step : List.of("journal", "replayed", "state")) {
            requireRefusal(migration(line -> {
                if (line.startsWith(step)) {
                    throw new OpeningException("interrupted", null);
                }
            }), "new", "interrupted");
            requireUnfinished();
        }
        final List<String> again = new ArrayList<>();
        migration(again::add).run(data.path("data"), data.path("new"));
        assertEquals(steps.subList(1, steps.size()), again.subList(1, again.size()));
        requireRefusal(migration(line -> {}), "new", "is not empty");
    }

    @Test
    void shouldRefuseAJournalWithoutItsEndOrItsBeginning() throws Exception {
        final List<JournalFile> files = JournalFiles.of(data.path("data")).list();
        Files.delete(data.path("data/commit-ring.dat"));
        Files.delete(files.get(files.size() - 1).path());
        requireRefusal(migration(line -> {}), "new", "before the newest snapshot");
        DataDirectory.delete(data.path("data/snapshots"));
        requireRefusal(migration(line -> {}), "new", "Add their archives with --archive");
        requireUnfinished();
    }
}
