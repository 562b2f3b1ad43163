package io.suanpan.node.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.past.PastBooks;
import io.suanpan.backoffice.past.Until;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.process.Release;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.starts.ReplayStarts;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tools that read the directories of stopped members and standbys. */
@ParameterizedClass
@MethodSource(Release.IN_TURN)
class ClusterBooksTest {
    @TempDir
    private static Path unpacked;
    @Parameter
    private Release release;
    @TempDir
    private Path home;
    private ReleasedData data;

    /** The archive has 800 MB, so it is read once. */
    @BeforeParameterizedClassInvocation
    static void unpack(final Release release) throws Exception {
        final Path all = Files.createDirectory(unpacked.resolve(release.commit()));
        ReleasedData.unpack(release.commit(), "cluster", all, "member-1", "member-2", "backup");
    }

    @AfterParameterizedClassInvocation
    static void removeUnpacked(final Release release) {
        IoUtil.delete(unpacked.resolve(release.commit()).toFile(), false);
    }

    /** Copies one node, and the files beside it. Keeps hard links and empty directories. */
    private void copy(final String node) throws Exception {
        final Path all = unpacked.resolve(release.commit());
        final List<String> command = new ArrayList<>(List.of("cp", "-a", all.resolve(node).toString()));
        try (Stream<Path> files = Files.list(all)) {
            files.filter(Files::isRegularFile).map(Path::toString).forEach(command::add);
        }
        command.add(home.toString());
        final Process copy = new ProcessBuilder(command).redirectErrorStream(true).start();
        final String said = new String(copy.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, copy.waitFor(), said);
        data = new ReleasedData(home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"member-0", "standby"})
    void shouldAuditAndReadTheBooksAlsoWithoutTheFirstJournalFile(final String node) throws Exception {
        copy(node);
        final String own = "--data @" + node;
        assertTrue(data.run(0, "audit " + own).contains("EQUAL"));
        assertTrue(data.run(0, "snapshot list --check " + own).contains(" accounts, "));
        ReleasedJournal.requireExports(data, own);

        final int files = JournalFiles.of(data.path(node)).list().size();
        data.run(0, "journal archive --to @archive " + own);
        assertTrue(JournalFiles.of(data.path(node)).list().size() < files);
        data.run(0, "journal verify " + own);
        assertTrue(data.run(2, "audit " + own).contains("Take a new snapshot"));
        ReleasedJournal.requireAudit(data, own + " --archive @archive");
        ReleasedJournal.requireExports(data, own + " --archive @archive");

        final long sequence = SnapshotRange.newest(data.path(node));
        try (PastBooks books = PastBooks.open(new SuanpanContext(), data.settings()::ledger, JournalFiles.of(data.path(node)),
            SnapshotRange.catalog(data.path(node)), Until.sequence(sequence + 1), (documents, at, bytes, total) -> {})) {
            assertTrue(books.timeNs() > 0);
        }
    }

    @Test
    void shouldCopyARecordingIntoAPlainStart() throws Exception {
        copy("member-0");
        final SnapshotCatalog recordings = SnapshotRange.catalog(data.path("member-0"));
        final ReplayStarts starts = new ReplayStarts(data.path("member-0"));
        starts.add(recordings, recordings.list().get(0), 0, () -> {});
        assertEquals(recordings.list().get(0).header(), new SnapshotCatalog(home).checked(starts.list().get(0)).header());
    }

    @Test
    void shouldRefuseADamagedRecording() throws Exception {
        copy("member-0");
        final Path recording = SnapshotRange.catalog(data.path("member-0")).list().get(0).file();
        try (FileChannel file = FileChannel.open(recording, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap("not a part of any state".repeat(4).getBytes(StandardCharsets.UTF_8)), 8_000);
        }
        assertTrue(data.run(1, "audit --data @member-0").contains(recording.toString()));
        assertEquals(0, SnapshotRange.oldest(data.path("member-0")));
    }

    @Test
    void shouldNotCountASnapshotThatAStandbyHasNotJournaled() throws Exception {
        copy("standby");
        for (final JournalFile file : JournalFiles.of(data.path("standby")).list().stream().skip(1).toList()) {
            Files.delete(file.path());
        }
        assertEquals(0, SnapshotRange.oldest(data.path("standby")));
        assertTrue(data.run(2, "audit --data @standby").contains("no snapshot"));
    }
}
