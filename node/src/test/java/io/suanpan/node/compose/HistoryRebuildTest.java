package io.suanpan.node.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.damage.DataDirectory;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import io.suanpan.standalone.compose.OpeningException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rebuild of a history: what it makes, and what it says if it cannot. */
class HistoryRebuildTest {
    private static final int BATCH = 500;
    private static final int BATCHES = 40;

    @TempDir
    private Path home;

    /** Writes a journal of several files. */
    private NodeSettings write(final boolean remembersAll) throws IOException {
        final NodeSettings settings = DataDirectory.settings(home,
            new LedgerContext().accounts(10).transfers(100).holds(10).remembersAll(remembersAll));
        final Path data = DataDirectory.begin(settings, home.resolve("data"));
        try (NodeEngine node = new EngineOpening(settings).keptIn(data, Durability.PROCESS).open()) {
            node.engine().execute(List.of(Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1).build(),
                Command.of(Operation.OPEN_ACCOUNT).id(2).ledger(156).code(1).build()));
            for (int i = 0; i < BATCHES; i++) {
                node.engine().execute(LongStream.range(0, BATCH).mapToObj(HistoryRebuildTest::transfer).toList());
            }
        }
        return settings;
    }

    /** Payment that always has another id. */
    private static Command transfer(final long number) {
        return Command.of(Operation.TRANSFER).id(System.nanoTime()).debitAccountId(1).creditAccountId(2).amount(1 + number).ledger(156)
            .code(1).build();
    }

    private HistoryRebuild rebuild(final NodeSettings settings) {
        return new HistoryRebuild(settings, JournalFiles.of(home.resolve("data")), (documents, sequence, bytes, totalBytes) -> {});
    }

    @Test
    void shouldHaveARecordOfEachPayment() throws IOException {
        assertEquals(new HistoryRebuild.Result(BATCHES * BATCH, 2 + BATCHES * BATCH), rebuild(write(true)).run());
    }

    @Test
    void shouldNameTheCommandsThatTheJournalNoLongerHas() throws IOException {
        final NodeSettings settings = write(true);
        final JournalFiles journal = JournalFiles.of(home.resolve("data"));
        final long second = journal.list().get(1).firstSequence();
        Files.delete(DataDirectory.files(home).stream().filter(file -> file.toString().endsWith(".cq4")).map(home::resolve).findFirst()
            .orElseThrow());
        final OpeningException refused = assertThrows(OpeningException.class, rebuild(settings)::run);
        assertTrue(refused.getMessage().contains("Commands 1 to " + (second - 1) + " are missing"), refused.getMessage());
    }

    @Test
    void shouldRefuseADirectoryWithoutAHistory() throws IOException {
        final NodeSettings settings = write(false);
        final OpeningException refused = assertThrows(OpeningException.class, rebuild(settings)::run);
        assertTrue(refused.getMessage().contains("history.enabled = false"), refused.getMessage());
    }
}
