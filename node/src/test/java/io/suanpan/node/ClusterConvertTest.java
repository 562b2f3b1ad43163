package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.standalone.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mistakes around {@code cluster convert}. {@link MachinesChangeTest} runs what it has made. */
class ClusterConvertTest {
    private static final String ALONE = "cluster.members = [\"127.0.0.1:9100\"]";

    @TempDir
    private Path home;
    private Path data;

    private Program.Ended convert(final String members) throws IOException {
        return Program.ask("cluster", "convert", "--data", data.toString(), "--config",
            Files.writeString(home.resolve("suanpan.conf"), Machines.SETTINGS + members).toString());
    }

    private void requireRefusal(final String members, final String cure) throws IOException {
        final Program.Ended ended = convert(members);
        assertTrue(ended.exitCode() != 0 && ended.complaint().contains(cure), ended::toString);
        assertFalse(Files.exists(data.resolve("cluster")));
    }

    @Test
    void shouldConvertOnlyTheOpenBooksOfAStoppedNodeAndNeverGoBack() throws Exception {
        data = home.resolve("data");
        requireRefusal(ALONE, "journal");
        NightShift.writeBooks(data, Machines.SETTINGS, 0, Duration.ZERO);
        requireRefusal("", "must name only this node");
        try (EmbeddedNode running = EmbeddedNode.open(data, Machines.SETTINGS)) {
            requireRefusal(ALONE, "in use");
            assertFalse(running.engine().isAwaitingOpening());
        }
        RestoreMark.put(data);
        requireRefusal(ALONE, "open its books");
        RestoreMark.remove(data);
        final Path own = Files.createFile(Files.createDirectory(data.resolve("archive")).resolve("own"));
        requireRefusal(ALONE, "Move that directory away");
        Files.delete(own);
        Files.delete(own.getParent());

        final Program.Ended converted = convert(ALONE);
        assertEquals(0, converted.exitCode(), converted::toString);
        assertTrue(convert(ALONE).complaint().contains("has the log of a cluster already"));
        assertTrue(Program.ask("exec", "--data", data.toString(), Files.writeString(home.resolve("script"), "").toString()).complaint()
            .contains("it would be a second ledger"));
        assertTrue(assertThrows(IllegalStateException.class, () -> ChronicleCommandLog.open(new JournalContext().directory(data)))
            .getMessage().contains("it would be a second ledger"));
        requireSnapshotWithoutCommands();
    }

    /** Larger tables would be a command that the cluster does not have. Only the member may archive and delete its journal's files. */
    private void requireSnapshotWithoutCommands() throws Exception {
        final String journal = new Program(home).run("journal", "dump", "--data", data.toString()).out();
        assertFalse(journal.isEmpty());
        final Path archive = home.resolve("archive");
        final Path config = Files.writeString(home.resolve("larger.conf"),
            Machines.SETTINGS + "ledger.accounts = 200000\njournal.archive-to = \"" + archive + '"');
        final Program.Ended snapshot = Program.ask("snapshot", "--data", data.toString(), "--config", config.toString());
        assertEquals(0, snapshot.exitCode(), snapshot::toString);
        assertEquals(journal, new Program(home).run("journal", "dump", "--data", data.toString()).out());
        assertFalse(Files.exists(archive), "the archive is left to the member");
    }
}
