package io.suanpan.node.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.log.Durability;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The exchange of a member's books for fetched ones. Each part has one file, which says whose it is. */
class FetchDirectoryTest {
    private static final List<String> PARTS = List.of("cluster", "archive", "journal", "history");
    /** The renames of an exchange, in their order. */
    private static final List<String> STEPS = List.of("cluster fetch/old/cluster", "archive fetch/old/archive", "journal fetch/old/journal",
        "history fetch/old/history", "fetch/seed fetch/new", "fetch/old behind-2", "fetch/new/archive archive", "fetch/new/journal journal",
        "fetch/new/history history", "fetch/new/cluster cluster");

    @TempDir
    private Path data;

    /** The old journal begins before the new one. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void shouldFinishAnExchangeThatWasKilledAndKeepTheOldBooks(final int steps) throws IOException {
        final Map<String, String> expected = new TreeMap<>(Map.of("keys/file", "keys", "behind-1/journal/file", "older"));
        write("keys", "keys");
        write("behind-1/journal", "older");
        write("fetch/copy/history", "copy");
        for (final String part : PARTS) {
            write(part, "old");
            write("fetch/seed/" + part, "new");
            expected.putAll(Map.of(part + "/file", "new", "behind-2/" + part + "/file", "old"));
        }
        beginJournal(data, 1);
        beginJournal(data.resolve("fetch/seed"), 2);
        for (final String step : STEPS.subList(0, steps)) {
            final Path to = data.resolve(step.substring(step.indexOf(' ') + 1));
            Files.createDirectories(to.getParent());
            Files.move(data.resolve(step.substring(0, step.indexOf(' '))), to);
        }

        new FetchDirectory(data).install();

        assertEquals(expected, files());
        assertFalse(Files.exists(data.resolve("fetch")));
    }

    @Test
    void shouldDeleteOldBooksIfTheNewJournalHasAllOfTheirs() throws IOException {
        for (final String part : PARTS) {
            write(part, "old");
            write("fetch/seed/" + part, "new");
        }
        beginJournal(data, 2);
        beginJournal(data.resolve("fetch/seed"), 2);
        new FetchDirectory(data).install();
        assertEquals(PARTS.stream().collect(Collectors.toMap(part -> part + "/file", part -> "new")), files());
    }

    @Test
    void shouldTouchNothingWithoutAFinishedSeedOrWhileTheMemberRuns() throws IOException {
        write("cluster", "old");
        write("fetch/seed.part/cluster", "new");
        new FetchDirectory(data).install();
        Files.move(data.resolve("fetch/seed.part"), data.resolve("fetch/seed"));

        final DirectoryLock lock = DirectoryLock.take(data.resolve("cluster"));
        try (lock) {
            assertThrows(DirectoryInUseException.class, new FetchDirectory(data)::install);
        }
        assertEquals("old", Files.readString(data.resolve("cluster/file")));
    }

    @Test
    void shouldRefuseAPartThatIsOnAnotherDisk() throws IOException {
        write("disk", "old");
        assertNull(new FetchDirectory(data).obstacle());
        Files.createSymbolicLink(data.resolve("archive"), data.resolve("disk"));

        assertTrue(new FetchDirectory(data).obstacle().endsWith("archive is a link or another file system"));
    }

    private static void beginJournal(final Path books, final long sequence) {
        try (ChronicleCommandLog log = ChronicleCommandLog.open(new JournalContext().directory(books).durability(Durability.PROCESS)
            .blockBytes(4 << 20).touchBytes(0).beginning(sequence == 1 ? null : new JournalPoint(sequence, 1, 1)))) {
            log.replay(sequence - 1, (frames, digestSequence, digest, bookDate) -> {});
        }
    }

    private void write(final String directory, final String text) throws IOException {
        Files.writeString(Files.createDirectories(data.resolve(directory)).resolve("file"), text);
    }

    private Map<String, String> files() throws IOException {
        final Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(data)) {
            for (final Path file : all.filter(path -> path.endsWith("file")).toList()) {
                files.put(data.relativize(file).toString(), Files.readString(file));
            }
        }
        return files;
    }
}
