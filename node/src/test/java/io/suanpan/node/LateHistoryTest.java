package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.UnknownOutcomeException;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.ledger.IdMemory;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.golden.ReleasedData;
import io.suanpan.settings.SettingsException;
import io.suanpan.snapshot.SnapshotContext;
import io.suanpan.snapshot.Snapshotter;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.standalone.EmbeddedNode;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Books that began without a history get one, and no new books begin without. */
class LateHistoryTest {
    private static final String SETTINGS = """
        node { durability = process, warn-free-bytes = 0, reserve-free-bytes = 0 }, history.filter-bytes = 16 MiB, snapshot.free-bytes = 0
        """;
    private static final String TABLES = "ledger { accounts = 100, transfers = 1000, holds = 100, groups = 8, velocities = 8 }\n";

    /** More records than a ledger with a history has in memory. */
    private static final int BEYOND_MEMORY = 340_000;
    private static final Command HOLD = Orders.payment(Operation.HOLD).id(11).build();
    private static final Command WITH_TIME = Orders.payment(Operation.TRANSFER)
        .id(new Id128(1_700_000_000_000L << 16 | 7 << 12, 1L << 63 | 1)).build();

    @TempDir
    private Path home;

    private static Command refund(final long id, final long amount) {
        return Command.of(Operation.REFUND).id(id).reference(Orders.order(2).id()).amount(amount).build();
    }

    private static Command capture(final long id) {
        return Command.of(Operation.CAPTURE).id(id).reference(HOLD.id()).amount(100).build();
    }

    private Path data() {
        return home.resolve("data");
    }

    /** Runs an engine that has only a journal, as programs of releases up to 0.7.0 did. */
    private void runBare(final RulesVersion rules, final boolean namesParameters, final Consumer<Suanpan> program) throws IOException {
        final LedgerContext ledger = new LedgerContext().accounts(100).transfers(1_000).holds(100).groups(8).velocities(8);
        final JournalContext journal = new JournalContext().directory(data()).durability(Durability.PROCESS).blockBytes(8 << 20)
            .rollBytes(1 << 20).parameters(namesParameters ? ledger.parameters() : new TreeMap<>());
        final SuanpanContext context = new SuanpanContext().ledger(ledger).warnings(unused -> {})
            .commandLog(ChronicleCommandLog.open(journal)).state(empty -> empty.rules(rules));
        try (Snapshotter snapshotter = new Snapshotter(new SnapshotContext().freeBytes(0), new SnapshotCatalog(data()),
            ledger.parameters()); Suanpan suanpan = Suanpan.open(context.onDrained(snapshotter::onDrained))) {
            snapshotter.start(suanpan, null);
            program.accept(suanpan);
        }
    }

    private void run(final String settings, final Consumer<Suanpan> program) {
        try (EmbeddedNode node = EmbeddedNode.open(data(), SETTINGS + settings)) {
            program.accept(node.engine());
        }
    }

    private void deleteHistory() {
        IoUtil.delete(data().resolve("history").toFile(), false);
    }

    private static void payBeyondMemory(final Suanpan suanpan) {
        Orders.openAccounts(suanpan);
        Orders.pay(suanpan, 1, 20_000);
    }

    /** Writes a directory whose ledger has forgotten a refunded order, an id with a time and a captured hold, and has grown. */
    private void writeWithoutHistory(final RulesVersion rules) throws IOException {
        runBare(rules, true, suanpan -> {
            Orders.openAccounts(suanpan);
            Orders.pay(suanpan, 1, 10);
            suanpan.execute(List.of(HOLD, WITH_TIME, refund(12, 60))).forEach(result -> assertEquals(ResultCode.OK, result.code()));
            Orders.pay(suanpan, 11, 50_000);
            suanpan.grow(TableRows.of(table -> table == LedgerTable.TRANSFERS ? 3_000 : 200));
            assertEquals(ResultCode.OK, suanpan.execute(capture(13)).code());
            Orders.pay(suanpan, 50_001, 100_000);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"V2", "V7"})
    void shouldGiveAHistoryToADirectoryThatHadNone(final RulesVersion rules) throws Exception {
        writeWithoutHistory(rules);
        run("history.enabled = true", suanpan -> {
            Orders.requireKnown(suanpan, Orders.order(1));
            Orders.pay(suanpan, 100_001, 100_000 + BEYOND_MEMORY);
        });
        run("history.enabled = false", suanpan -> {
            List.of(Orders.order(3), Orders.order(49_999), Orders.order(99_999), Orders.order(100_001), WITH_TIME, capture(13))
                .forEach(command -> Orders.requireKnown(suanpan, command));
            assertEquals(ResultCode.HOLD_ALREADY_CAPTURED, suanpan.execute(capture(14)).code());
            assertFalse(suanpan.execute(refund(15, 41)).code() == ResultCode.OK);
            assertEquals(ResultCode.OK, suanpan.execute(refund(16, 40)).code());
        });
        new ReleasedData(home).run(0, "audit --data @data");
    }

    @Test
    void shouldFillAHistoryAgainThatIsLost() throws Exception {
        runBare(RulesVersion.V7, true, LateHistoryTest::payBeyondMemory);
        run("", suanpan -> {});
        deleteHistory();
        run("history.enabled = false", suanpan -> Orders.requireKnown(suanpan, Orders.order(1)));

        deleteHistory();
        Files.createDirectory(data().resolve("history"));
        new ReleasedData(home).run(0, "history rebuild --data @data");
        run("", suanpan -> Orders.requireKnown(suanpan, Orders.order(2)));
    }

    @Test
    void shouldOpenAJournalWhoseProgramNamedNoParameters() throws Exception {
        runBare(RulesVersion.V7, false, LateHistoryTest::payBeyondMemory);
        run(TABLES, suanpan -> Orders.requireKnown(suanpan, Orders.order(1)));
        run(TABLES, suanpan -> Orders.requireKnown(suanpan, Orders.order(2)));
    }

    @Test
    void shouldLetExistingBooksForgetOnlyWhileTheSettingsSaySo() throws Exception {
        runBare(RulesVersion.V7, true, LateHistoryTest::payBeyondMemory);
        run("history.enabled = false", suanpan -> Orders.pay(suanpan, 1, 1));
        assertFalse(Files.exists(data().resolve("history")));
        run("", suanpan -> Orders.requireKnown(suanpan, Orders.order(2)));
    }

    @Test
    void shouldGiveRestoredBooksAHistoryBeforeTheyPay() throws Exception {
        runBare(RulesVersion.V7, true, LateHistoryTest::payBeyondMemory);
        RestoreMark.put(data());
        run("", suanpan -> {
            suanpan.openBooks();
            Orders.requireKnown(suanpan, Orders.order(2));
        });
    }

    /** The first journal file is only in the node's own archive. Each backup gets all that a start or a restore has learned. */
    @Test
    void shouldLearnFromItsOwnArchiveAndRestoreTheBackupsBeforeAndAfter() throws Exception {
        final ReleasedData files = new ReleasedData(home);
        final String archiving = "journal { archive-to = \"" + home.resolve("archive") + "\", roll-bytes = 64 KiB }\n";
        Files.writeString(home.resolve("conf"), SETTINGS + archiving);
        writeWithoutHistory(RulesVersion.V7);
        run("history.enabled = false", suanpan -> {});
        new SnapshotCatalog(data()).retire(1);
        files.run(0, "journal archive --data @data --to @archive");
        assertTrue(JournalFiles.of(data()).list().get(0).firstSequence() > 1);
        files.run(0, "backup --config @conf --data @data --to @before");

        run(archiving, suanpan -> {
            files.run(0, "backup --config @conf --data @data --to @after");
            Orders.requireKnown(suanpan, Orders.order(1));
            Orders.pay(suanpan, 100_001, 200_000);
        });

        files.run(0, "journal archive --data @data --to @archive --keep");
        Files.writeString(home.resolve("requests"), """
            {"request":{"op":"pay_order","number":"lost","payer":1,"payee":2,"amount":1},"answer":{"result":"ok","timestamp":"%s"}}
            """.formatted(Instant.now()));
        for (final String restore : List.of("before", "after --without-archive --requests @requests")) {
            files.run(0, "restore --config @conf --data @restored --from @" + restore);
            try (NodeEngine node = new EngineOpening(NodeSettings.parse(SETTINGS)).keptIn(home.resolve("restored"), Durability.PROCESS)
                .open()) {
                assertFalse(node.history().lacksReferences(), restore);
                node.engine().openBooks();
                Orders.requireKnown(node.engine(), Orders.order(1));
            }
            IoUtil.delete(home.resolve("restored").toFile(), false);
        }
    }

    @Test
    void shouldCompleteAHistoryThatBeganWithoutTheArchive() throws Exception {
        final ReleasedData files = new ReleasedData(home);
        writeWithoutHistory(RulesVersion.V7);
        new SnapshotCatalog(data()).retire(1);
        files.run(0, "journal archive --data @data --to @archive");
        run("", suanpan -> assertTrue(warning(suanpan).contains("its history lacks the first")));
        run("", suanpan -> Orders.pay(suanpan, 100_001, 100_010));
        files.run(0, "backup --data @data --to @backup");

        for (final String settings : List.of("journal.archive-to = \"" + home.resolve("archive") + '"', "")) {
            run(settings, suanpan -> {
                assertNull(warning(suanpan));
                List.of(Orders.order(1), Orders.order(99_999), Orders.order(100_001), WITH_TIME, capture(13))
                    .forEach(command -> Orders.requireKnown(suanpan, command));
                assertFalse(suanpan.execute(capture(14)).code() == ResultCode.OK);
                assertFalse(suanpan.execute(refund(15, 41)).code() == ResultCode.OK);
            });
        }
        files.run(0, "audit --data @data --archive @archive");
    }

    private static String warning(final Suanpan suanpan) {
        final CompletableFuture<String> warning = new CompletableFuture<>();
        suanpan.onLedger(ledger -> warning.complete(new IdMemory(ledger).warning()));
        return warning.join();
    }

    @Test
    void shouldRefuseNewBooksThatForgetAlsoWithAnEmptyArchive() throws IOException {
        final EngineOpening opening = new EngineOpening(NodeSettings.parse(SETTINGS + TABLES + "history.enabled = false"))
            .keptIn(data(), Durability.PROCESS).archives(List.of(Files.createDirectory(home.resolve("archive"))));
        assertThrows(SettingsException.class, opening::open);
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldRememberAllThatItKnewWithoutTheFirstJournalFile() throws Exception {
        writeWithoutHistory(RulesVersion.V2);
        Files.delete(JournalFiles.of(data()).list().get(0).path());
        run("", suanpan -> Orders.pay(suanpan, 100_001, 100_000 + BEYOND_MEMORY));
        run("", suanpan -> {
            Orders.requireKnown(suanpan, Orders.order(99_999));
            assertTrue(warning(suanpan).contains("TWICE: its history lacks the first 97004 records"), () -> warning(suanpan));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"history.enabled = false", "ledger.retention = 1 h", "ledger.id-time = uuidv7"})
    void shouldRefuseNewBooksThatForget(final String setting) {
        final String message = assertThrows(IllegalArgumentException.class, () -> run(TABLES + setting, suanpan -> {})).getMessage();
        assertTrue(message.startsWith(setting.split(" ", 2)[0] + ": ") && message.contains("history.keep-for"), message);
        assertFalse(JournaledParameters.hasJournal(data()));
        run(TABLES + "history.enabled = true, ledger { retention = 0 s, id-time = none }", Orders::openAccounts);
    }

    @Test
    void shouldRefuseToConvertBooksWhoseHistoryBeganLate() throws Exception {
        runBare(RulesVersion.V7, true, LateHistoryTest::payBeyondMemory);
        run("", suanpan -> {});
        final Program.Ended ended = Program.ask("cluster", "convert", "--data", data().toString(), "--config",
            Files.writeString(home.resolve("member.conf"), SETTINGS + "cluster.members = [\"127.0.0.1:9100\"]").toString());
        assertTrue(ended.exitCode() != 0 && ended.complaint().contains("began without a history"), ended::toString);
    }

    @Test
    void shouldRefuseANewClusterThatForgets() throws Exception {
        final Path settings = Files.writeString(home.resolve("member.conf"), Machines.SETTINGS + "\nhistory.enabled = false\n"
            + "cluster.members = [\"127.0.0.1:" + FreePorts.take(10) + "\"]\n");
        final Program.Ended refused = new Program(home).run("serve", "--config", settings.toString(), "--data", data().toString(),
            "--http", "0");
        assertTrue(refused.exitCode() != 0 && refused.err().contains("history.enabled: only for existing books"), refused::toString);
    }

    @Test
    void shouldStopBooksInMemoryBeforeTheyForget() {
        try (NodeEngine node = new EngineOpening(NodeSettings.parse(TABLES)).open()) {
            Orders.openAccounts(node.engine());
            Orders.pay(node.engine(), 1, 1_000);
            Orders.requireKnown(node.engine(), Orders.order(1));
            assertThrows(UnknownOutcomeException.class, () -> node.engine().execute(List.of(Orders.order(1_001), Orders.order(1))));
            assertTrue(node.engine().status().fault().getMessage().contains("ledger.transfers"));
        }
    }

    /** The caller is a class of the JDK here. */
    @Test
    void shouldRefuseABareEngineToPrograms() {
        final Optional<SuanpanContext> context = Optional.of(new SuanpanContext());
        assertTrue(assertThrows(UnsupportedOperationException.class, () -> context.ifPresent(Suanpan::open)).getMessage()
            .contains("EmbeddedNode.open"));
        final Optional<JournalContext> journal = Optional.of(new JournalContext().directory(data()));
        assertThrows(UnsupportedOperationException.class, () -> journal.ifPresent(ChronicleCommandLog::open));
        assertFalse(Files.exists(data()));
    }
}
