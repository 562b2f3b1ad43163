package io.suanpan.node.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.archive.ArchiveEnd;
import io.suanpan.journal.archive.ArchivedFile;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.node.golden.ReleasedData;
import io.suanpan.standalone.compose.NodeEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Campaign: restores of a backup with its archive, for each place at which the backup can end. The restored books must have each
 * payment once, and must continue the same archive.
 */
@Tag(Campaign.LONG)
class BackupEndsTest {
    private static final String SETTINGS = """
        ledger { accounts = 10, transfers = 100, holds = 10 }
        history.filter-bytes = 1 MiB
        journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 64 KiB, touch-bytes = 0 }
        snapshot { free-bytes = 0, bytes-per-second = 0 }
        """;
    /** Payments that take more than the usual size of a journal file. */
    private static final int FILLING = 4_000;

    @TempDir
    private Path home;
    private ReleasedData tools;
    private long paid;

    /** Place of the backup's last command. */
    private enum End {
        WITHIN_A_FILE, BEFORE_A_FILE_IS_CLOSED_BY_TIME, IN_A_FULL_FILE, BEFORE_AN_EMPTY_FILE, AT_ITS_SNAPSHOT
    }

    @BeforeEach
    void takeAnEarlySnapshot() throws IOException {
        Files.writeString(home.resolve("suanpan.conf"), SETTINGS);
        tools = new ReleasedData(home);
        try (NodeEngine node = tools.opening("data").takingSnapshots().open()) {
            node.engine()
                .execute(Stream.of(1, 2).map(id -> Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build()).toList());
        }
        pay(1);
        closeFile("data");
    }

    @ParameterizedTest
    @EnumSource
    void shouldRestoreEachPaymentAndContinueTheArchive(final End end) throws IOException {
        pay(1);
        if (end == End.IN_A_FULL_FILE) {
            Files.writeString(home.resolve("suanpan.conf"), SETTINGS + "journal.roll-bytes = 1 MiB");
            pay(FILLING);
            Files.writeString(home.resolve("suanpan.conf"), SETTINGS);
        } else if (end == End.BEFORE_AN_EMPTY_FILE) {
            closeFile("data");
        } else if (end == End.AT_ITS_SNAPSHOT) {
            tools.opening("data").takingSnapshots().open().close();
        }
        tools.run(0, "backup --config @suanpan.conf --data @data --to @backup");
        if (end == End.WITHIN_A_FILE) {
            pay(1);
        }
        closeFile("data");
        archive("data", "to-that-file");
        requireRestores("to-that-file");

        final List<ArchivedFile> earlier = ArchivedFile.list(home.resolve("to-that-file"));
        pay(1);
        closeFile("data");
        archive("data", "longer");
        requireRestores("longer");

        if (end != End.WITHIN_A_FILE) { // older files have moved to other storage
            for (final ArchivedFile file : earlier) {
                Files.delete(home.resolve("longer").resolve(file.archive().getFileName()));
                Files.delete(home.resolve("longer").resolve(file.manifest().getFileName()));
            }
            requireRestores("longer");
        }
    }

    private void requireRestores(final String archive) throws IOException {
        copy(archive, "own");
        tools.run(0, "restore --config @suanpan.conf --from @backup --data @restored --archive @own");
        requireContinued();

        copy(archive, "own");
        copy("backup", "restored");
        tools.opening("restored").open().close(); // a start adds the command that closes the books
        tools.run(0, "restore replay --config @suanpan.conf --data @restored --archive @own");
        requireContinued();
    }

    private void requireContinued() throws IOException {
        try (NodeEngine node = tools.opening("restored").open()) {
            node.engine().openBooks();
            assertEquals(paid, received(node.engine()));
            assertEquals(ResultCode.EXISTS, node.engine().execute(payment(paid)).code());
            assertEquals(ResultCode.OK, node.engine().execute(payment(paid + 1)).code());
        }
        closeFile("restored");
        tools.run(0, "journal verify --data @restored");
        archive("restored", "own");
        final List<JournalFile> files = JournalFiles.of(home.resolve("restored")).list();
        assertEquals(files.get(files.size() - 1).firstSequence() - 1, ArchiveEnd.of(home.resolve("own")).sequence(), "archived");
        for (final JournalFile file : files.subList(0, files.size() - 1)) {
            Files.delete(file.path());
        }
        tools.run(0, "audit --data @restored --archive @own");
        FileTree.delete(home.resolve("restored"));
        FileTree.delete(home.resolve("own"));
    }

    private void pay(final int count) {
        try (NodeEngine node = tools.opening("data").open()) {
            node.engine().execute(LongStream.rangeClosed(paid + 1, paid + count).mapToObj(BackupEndsTest::payment).toList());
            paid += count;
            assertEquals(paid, received(node.engine()));
        }
    }

    /** Its id takes much room in the journal. */
    private static Command payment(final long number) {
        return Command.of(Operation.TRANSFER).id(number * 0x9E37_79B9_7F4A_7C15L).userData64(number * 0x2545_F491_4F6C_DD1DL)
            .debitAccountId(1).creditAccountId(2).amount(1).ledger(156).code(1).build();
    }

    private static long received(final Suanpan engine) {
        return engine.execute(Command.of(Operation.LOOKUP_ACCOUNT).id(2).build()).account().balances().creditsPosted();
    }

    /** Lets the time of the newest file end, unless it has no command. */
    private void closeFile(final String directory) {
        final Path data = home.resolve(directory);
        try (ChronicleCommandLog log = ChronicleCommandLog.open(tools.settings().journal().directory(data).durability(Durability.PROCESS)
            .parameters(JournaledParameters.read(data)).closeAfterMs(1))) {
            log.replay(0, (frames, digestSequence, digest, bookDate) -> {});
            Await.until("the newest file has no command", () -> {
                log.doDeferredWork();
                final List<JournalFile> files = JournalFiles.of(data).list();
                return files.get(files.size() - 1).firstSequence() > log.lastSequence();
            });
        }
    }

    private void archive(final String data, final String to) {
        tools.run(0, "journal archive --all-closed --keep --data @" + data + " --to @" + to);
    }

    private void copy(final String from, final String to) throws IOException {
        try (Stream<Path> all = Files.walk(home.resolve(from))) {
            for (final Path each : all.toList()) {
                Files.copy(each, home.resolve(to).resolve(home.resolve(from).relativize(each).toString()));
            }
        }
    }
}
