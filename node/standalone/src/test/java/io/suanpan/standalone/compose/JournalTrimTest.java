package io.suanpan.standalone.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.process.SmallDisk;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.StructureVerifier;
import io.suanpan.journal.VerifyReport;
import io.suanpan.journal.archive.ArchiveEnd;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.snapshot.SnapshotOutcome;
import io.suanpan.standalone.config.StandaloneSettings;
import io.suanpan.standalone.notes.FeedNote;
import io.suanpan.standalone.notes.FeedNotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Running node that deletes the oldest files of its journal after each snapshot, and only those that no snapshot and no
 * rule needs.
 */
class JournalTrimTest {
    private static final int ROUNDS = 3;
    private static final int BATCHES = 40;
    private static final int BATCH = 200;
    private static final int FILES_OF_ROUND = 8;
    private static final int ARCHIVE_BYTES = 1 << 20;
    /** For two or three archives. */
    private static final int ROOM_BYTES = 32 << 10;

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({
        "keep-bytes = 200 KiB, true",
        "'keep-bytes = 200 KiB, must-keep-for = 1 h', false",
        "'keep-bytes = 0', false"})
    void shouldLetGoAsTheRulesSay(final String rules, final boolean goes) throws Exception {
        final StandaloneSettings settings = settings(rules.contains("must-keep-for") ? rules : rules + ", must-keep-for = 0 s");
        final String firstFile;
        final long digest;
        try (NodeEngine node = open(settings)) {
            node.engine().execute(List.of(account(1), account(2)));
            firstFile = files().get(0).getFileName().toString();
            for (int round = 0; round < ROUNDS; round++) {
                pay(node, round);
                assertEquals(SnapshotOutcome.Kind.TAKEN, node.snapshotter().request().get().kind());
            }
            digest = node.engine().status().digest();
        }
        final boolean gone = files().stream().noneMatch(file -> file.getFileName().toString().equals(firstFile));
        assertEquals(goes, gone, () -> files().toString());
        try (NodeEngine node = open(settings)) {
            assertEquals(digest, node.engine().status().digest());
        }
    }

    @Test
    void shouldKeepWhatTheOldestSnapshotNeeds() throws Exception {
        final StandaloneSettings settings = settings("keep-bytes = 1, must-keep-for = 0 s");
        try (NodeEngine node = open(settings)) {
            node.engine().execute(List.of(account(1), account(2)));
            node.snapshotter().request().get();
            pay(node, 0);
            node.snapshotter().request().get();
        }
        assertTrue(files().size() > 2, () -> "the first snapshot needs all but the first file: " + files());
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1000 TiB, 1"})
    void shouldKeepWhatAFeedNeedsUnlessTheDiskIsAlmostFull(final String warnBytes, final int alarm) throws Exception {
        final Path data = home.resolve("data");
        try (NodeEngine node = open(
            settings("keep-bytes = 1, must-keep-for = 0 s }\nnode { reserve-free-bytes = 0, warn-free-bytes = " + warnBytes))) {
            node.engine().execute(List.of(account(1), account(2)));
            new FeedNotes(data).write(new FeedNote("payments", BATCHES * BATCH, 0, BATCHES * BATCH / 2, 0));
            for (int round = 0; round < ROUNDS; round++) {
                pay(node, round);
                node.snapshotter().request().get();
            }
        }

        final long first = new JournalFile(files().get(0)).firstSequence();
        assertTrue(first > 1);
        assertEquals(alarm == 1, first > BATCHES * BATCH / 2 + 1);
    }

    @Test
    void shouldArchiveBeforeItLetsGo() throws Exception {
        final Path archive = home.resolve("archive");
        final StandaloneSettings settings = settings("keep-bytes = 200 KiB, archive-to = \"" + archive + '"');
        try (NodeEngine node = open(settings)) {
            node.engine().execute(List.of(account(1), account(2)));
            final Path first = files().get(0);
            for (int round = 0; round < ROUNDS; round++) {
                pay(node, round);
                assertEquals(SnapshotOutcome.Kind.TAKEN, node.snapshotter().request().get().kind());
            }
            Await.until("the first file has gone", () -> !Files.exists(first));
            assertEquals(0, node.trim().failures());
        }
        assertWhole(archive);
    }

    @ParameterizedTest
    @EnumSource(value = Durability.class, names = {"PROCESS", "DISK"})
    void shouldArchiveAllCommandsOfAnIdleNodeWithoutASnapshot(final Durability durability) throws Exception {
        final Path archive = home.resolve("archive");
        final StandaloneSettings settings = settings("archive-after = 1 s, archive-to = \"" + archive + '"');
        for (int round = 0; round < 2; round++) {
            try (NodeEngine node = new EngineOpening(settings).keptIn(home.resolve("data"), durability).takingSnapshots().open()) {
                node.engine().execute(List.of(account(1), account(2)));
                pay(node, round);
                final long sequence = node.engine().status().ledger().sequence();
                Await.until("the archive has all", () -> ArchiveEnd.of(archive).sequence() == sequence);
                assertEquals(sequence + 1, new JournalFile(files().get(files().size() - 1)).firstSequence());
                assertEquals(0, node.trim().failures());
            }
            assertWhole(archive);
        }
    }

    @Test
    void shouldShowTheAgeOfTheOldestCommandThatTheArchiveLacks() throws Exception {
        final long thenMs = System.currentTimeMillis() - TimeUnit.DAYS.toMillis(1);
        try (NodeEngine node = new EngineOpening(settings("archive-after = 0 s, archive-to = \"" + home.resolve("archive") + '"'))
            .keptIn(home.resolve("data"), Durability.PROCESS).clock(() -> TimeUnit.MILLISECONDS.toNanos(thenMs)).takingSnapshots().open()) {
            node.engine().execute(List.of(account(1), account(2)));
            Await.until("the lag is a day", () -> node.trim().lagMs() >= TimeUnit.DAYS.toMillis(1));
        }
    }

    @Test
    void shouldKeepWhatItCannotArchive() throws Exception {
        final Path archive = Files.createDirectory(home.resolve("archive"));
        final StandaloneSettings settings = settings("keep-bytes = 1, must-keep-for = 0 s, archive-to = \"" + archive + '"');
        try (SmallDisk disk = SmallDisk.mount(archive, ARCHIVE_BYTES, ARCHIVE_BYTES - ROOM_BYTES)) {
            try (NodeEngine node = open(settings)) {
                node.engine().execute(List.of(account(1), account(2)));
                for (int round = 0; round < ROUNDS; round++) {
                    pay(node, round);
                    node.snapshotter().request().get();
                }
                Await.until("the archive is full", () -> node.trim().failures() > 0);
            }
            assertTrue(files().size() > ROUNDS * FILES_OF_ROUND / 2, () -> "what is in no archive stays: " + files());
            assertWhole(archive);
            disk.makeRoom();
            final Path first = files().get(0);
            try (NodeEngine node = open(settings)) {
                pay(node, ROUNDS);
                node.snapshotter().request().get();
                Await.until("the first file has gone", () -> !Files.exists(first));
                assertEquals(0, node.trim().failures());
            }
            assertWhole(archive);
        }
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldDeleteNothingWhileItsArchiveIsMissing() throws Exception {
        final Path archive = home.resolve("archive");
        final StandaloneSettings settings = settings("keep-bytes = 1, archive-to = \"" + archive + '"');
        for (int round = 0; round < 2; round++) {
            try (NodeEngine node = open(settings)) {
                node.engine().execute(List.of(account(1), account(2)));
                if (round == 0) {
                    Await.until("the archive is claimed", () -> Files.exists(home.resolve("data/journal/archive-id")));
                    Files.move(archive, home.resolve("away"));
                }
                pay(node, round);
                node.snapshotter().request().get();
                Await.until("it has tried", () -> node.trim().failures() + node.trim().archived() > 0);
            }
            assertFalse(Files.exists(archive));
            assertEquals(1, new JournalFile(files().get(0)).firstSequence());
        }
        Files.move(home.resolve("away"), archive);
        final Path first = files().get(0);
        try (NodeEngine node = open(settings)) {
            pay(node, 2);
            node.snapshotter().request().get();
            Await.until("the first file has gone", () -> !Files.exists(first));
        }
        assertWhole(archive);
    }

    @ParameterizedTest
    @CsvSource({"keep-bytes = 400 KiB, true", "keep-bytes = 1 GiB, false", "keep-for = 3 h, true", "keep-for = 5 h, false"})
    void shouldWantACompleteSnapshotOnlyBeforeTheJournalOutgrowsItsRules(final String rules, final boolean wants) throws Exception {
        final long thenNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - TimeUnit.HOURS.toNanos(2);
        try (NodeEngine node = new EngineOpening(settings(rules)).keptIn(home.resolve("data"), Durability.PROCESS).clock(() -> thenNs)
            .takingSnapshots().open()) {
            node.engine().execute(List.of(account(1), account(2)));
            assertFalse(node.trim().wantsSnapshotAfter(1, 2), "no file has closed");
            pay(node, 0);
            assertEquals(wants, node.trim().wantsSnapshotAfter(1, 2));
        }
    }

    /** Counts by the times of access, so a file system without them shows nothing. */
    @Test
    @Tag(Campaign.LONG)
    void shouldReadFewOldFilesToStartArchiveAndDelete() throws Exception {
        final Path archive = home.resolve("archive");
        final StandaloneSettings settings = settings("keep-for = 400 d, archive-to = \"" + archive + '"');
        final int rounds = 6;
        final List<Path> old = new ArrayList<>();
        for (final int[] range : new int[][] {{0, rounds}, {rounds, rounds + 1}}) {
            for (final Path file : files()) {
                for (final Path each : List.of(file, archive.resolve(file.getFileName() + ".json"))) {
                    if (Files.exists(each)) {
                        old.add(Files.setAttribute(each, "lastAccessTime", FileTime.fromMillis(0)));
                    }
                }
            }
            try (NodeEngine node = open(settings)) {
                node.engine().execute(List.of(account(1), account(2)));
                IntStream.range(range[0], range[1]).forEach(round -> pay(node, round));
                node.snapshotter().request().get();
                final Path closed = files().get(files().size() - 2);
                Await.until("all is archived", () -> Files.exists(archive.resolve(closed.getFileName() + ".json")));
            }
        }
        int read = 0;
        for (final Path file : old) {
            read += Files.getAttribute(file, "lastAccessTime").equals(FileTime.fromMillis(0)) ? 0 : 1;
        }
        assertTrue(old.size() > 60 && read < 20, read + " of " + old.size());
    }

    private void assertWhole(final Path archive) {
        final VerifyReport report = new StructureVerifier(new JournalFiles(home.resolve("data"), List.of(archive), 0), null,
            (documents, sequence, bytes, totalBytes) -> {}).verify();
        assertTrue(report.valid(), () -> report.fault() + " at " + report.place());
    }

    private List<Path> files() {
        return CycleFiles.list(home.resolve("data").resolve(JournalContext.QUEUE_DIRECTORY));
    }

    /** Payments whose user data changes every time, so that they fill files although the journal packs them. */
    private static void pay(final NodeEngine node, final int round) {
        for (int i = 0; i < BATCHES; i++) {
            final List<Command> batch = new ArrayList<>();
            for (int j = 0; j < BATCH; j++) {
                final long id = 1 + ((long) round * BATCHES + i) * BATCH + j;
                batch.add(Command.of(Operation.TRANSFER).id(id).debitAccountId(1).creditAccountId(2).amount(1).ledger(156).code(1)
                    .userData128(new Id128(-(id & 1), -(id & 1))).userData64(id * 0x9E3779B97F4A7C15L).build());
            }
            node.engine().execute(batch);
        }
    }

    private static Command account(final long id) {
        return Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build();
    }

    private NodeEngine open(final StandaloneSettings settings) {
        return new EngineOpening(settings).keptIn(home.resolve("data"), Durability.PROCESS).takingSnapshots().open();
    }

    private StandaloneSettings settings(final String rules) throws IOException {
        return StandaloneSettings.read(Files.writeString(home.resolve("suanpan.conf"),
            """
                node { entry-commands = 512, page-rows = 8192, ring-commands = 16384 }
                journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 64 KiB, touch-bytes = 64 KiB, %s }
                snapshot { page-bytes = 4 KiB, free-bytes = 0, keep = 2, bytes-per-second = 0, every = 0 s, at-day-cut = false, at-shutdown = false }
                ledger { accounts = 10, transfers = 1000, holds = 10, groups = 4, closings = 10, velocities = 10 }
                """
                .formatted(rules)));
    }
}
