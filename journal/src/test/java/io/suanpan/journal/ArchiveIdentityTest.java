package io.suanpan.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.log.Durability;
import io.suanpan.journal.archive.ArchiveEnd;
import io.suanpan.journal.archive.ArchiveIdentity;
import io.suanpan.journal.archive.ArchiveSettings;
import io.suanpan.journal.archive.ArchivedFile;
import io.suanpan.journal.archive.JournalArchiver;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node writes only to its own archive. The journals "old" and "new" have the same entries in other files, as members do. */
class ArchiveIdentityTest {
    private static final String MEMBER = "member 0";
    private static final int COMMANDS = 200;

    @TempDir
    private Path home;
    private Path archive;

    @BeforeEach
    void archiveSome() {
        archive = home.resolve("archive");
        write("old", 6, COMMANDS);
        assertNotNull(archiver("old").catchUp(MEMBER));
    }

    private void write(final String node, final int entries, final int commands) {
        try (JournalRig rig = new JournalRig(
            JournalRig.context(home.resolve(node), Durability.PROCESS).rollBytes(node.equals("old") ? 1 << 16 : 1 << 17))) {
            for (int i = 0; i < entries; i++) {
                rig.write(commands);
            }
        }
    }

    private JournalArchiver archiver(final String node) {
        return new JournalArchiver(
            new ArchiveSettings(home.resolve(node + "/journal"), archive, Long.MAX_VALUE, 0, null, bytes -> {}, step -> {}));
    }

    private void assertRefused(final String node, final String role, final String words) {
        final List<ArchivedFile> before = ArchivedFile.list(archive);
        final String message = assertThrows(UncheckedIOException.class, () -> archiver(node).catchUp(role)).getMessage();
        assertTrue(message.contains(words), message);
        assertEquals(before, ArchivedFile.list(archive));
    }

    private void assertWhole(final String node, final Path directory, final long covered) {
        assertNull(new StructureVerifier(new JournalFiles(home.resolve(node), List.of(directory), covered), null, (d, s, b, t) -> {})
            .verify().fault());
    }

    @Test
    void shouldRefuseAllThatStandsInItsPlace() throws IOException {
        Files.move(archive, home.resolve("away"));
        assertRefused("old", MEMBER, "is missing");
        assertThrows(UncheckedIOException.class, archiver("old")::run);
        assertFalse(Files.exists(archive));
        Files.createDirectory(archive);
        assertRefused("old", MEMBER, "is missing");
        write("new", 12, COMMANDS);
        archiver("new").catchUp("member 1");
        assertRefused("old", MEMBER, "another archive, of member 1");

        archive = home.resolve("another path");
        assertNotNull(archiver("old").catchUp(MEMBER));
    }

    /** Without the note, the archive is that of a release. With it, it is a copy without hidden files. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldContinueItsArchiveWithoutAnIdentity(final boolean hasNote) throws IOException {
        Files.delete(archive.resolve(".archive-id"));
        if (!hasNote) {
            Files.delete(home.resolve("old/journal/archive-id"));
        }
        final long end = ArchiveEnd.of(archive).sequence();
        write("old", 4, COMMANDS);
        assertNotNull(archiver("old").catchUp(MEMBER));
        assertTrue(new ArchiveIdentity(home.resolve("old/journal"), archive).isClaimed());
        assertFalse(Files.exists(archive.resolve("until-" + end)));
        assertWhole("old", archive, 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldArchiveOnAsAReplacement(final boolean hasGap) throws IOException {
        final long end = ArchiveEnd.of(archive).sequence();
        write("new", 1, COMMANDS);
        assertNull(archiver("new").catchUp(MEMBER), "it may be a restored member that has lost these commands");
        assertEquals(end, ArchiveEnd.of(archive).sequence());
        write("new", 16, COMMANDS);
        for (final JournalFile file : JournalFile.list(home.resolve("new/journal"))) {
            if (hasGap && file.firstSequence() <= end + 1) {
                Files.delete(file.path());
            }
        }
        assertRefused("new", "member 1", "a directory of its own");
        final Path earlier = Files.createDirectory(archive.resolve("until-" + end));
        final Path first = ArchivedFile.list(archive).get(0).archive();
        Files.move(first, earlier.resolve(first.getFileName())); // a first run was killed

        assertNotNull(archiver("new").catchUp(MEMBER));

        assertTrue(ArchiveEnd.of(archive).sequence() > end);
        assertWhole("new", archive, hasGap ? Integer.MAX_VALUE : 0);
        assertEquals(end, ArchiveEnd.of(earlier).sequence());
        assertWhole("none", earlier, 0);
        assertRefused("old", MEMBER, "another archive");
    }

    /** The journal is that of a replacement or a backup, which begins within a file of the archive, or at the end of one. */
    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "1, true", "2, true"})
    void shouldReadTheArchiveOfAnotherMemberBeforeTheJournal(final int deleted, final boolean isPutAside) throws IOException {
        write("old", 14, COMMANDS);
        archiver("old").catchUp(MEMBER);
        write("new", 30, COMMANDS);
        for (final JournalFile file : JournalFile.list(home.resolve("new/journal")).subList(0, deleted)) {
            Files.delete(file.path());
        }
        if (isPutAside) {
            assertNotNull(archiver("new").catchUp(MEMBER));
        }

        assertWhole("new", archive, 0);
        long next = 1;
        try (JournalWalk walk = new JournalWalk(new JournalFiles(home.resolve("new"), List.of(archive), 0).list())) {
            for (; walk.next(); next += COMMANDS) {
                assertEquals(next, walk.entry().firstSequence());
            }
            assertNull(walk.fault());
        }
        assertEquals(30 * COMMANDS + 1, next);
    }

    @Test
    void shouldNotJoinAnArchiveWithOtherEntries() throws IOException {
        write("new", 32, COMMANDS / 2);
        Files.delete(JournalFile.list(home.resolve("new/journal")).getFirst().path());
        assertNotNull(new StructureVerifier(new JournalFiles(home.resolve("new"), List.of(archive), 0), null, (d, s, b, t) -> {}).verify()
            .fault());
    }

    @Test
    void shouldNotReplaceAMemberWithOtherEntries() {
        write("new", 16, COMMANDS / 2);
        assertRefused("new", MEMBER, "does not continue");
    }
}
