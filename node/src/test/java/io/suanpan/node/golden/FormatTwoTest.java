package io.suanpan.node.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.node.compose.NodeEngine;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Standalone nodes of format 2 open as they are. */
class FormatTwoTest {
    private static final String JOURNAL = "--data @data --archive @archive";

    @TempDir
    private Path home;

    @Test
    void shouldKnowPaymentsAndReferencesThatOnlyTheHistoryHas() throws Exception {
        final ReleasedData data = ReleasedData.unpack(ReleasedData.FORMAT_2, "standalone", home);
        try (NodeEngine node = data.opening("data").takingSnapshots().open()) {
            assertEquals(RulesVersion.V2, node.engine().status().ledger().rules());
            assertTrue(node.history().durable() - node.snapshot().transfers() > data.lines("retries.ndjson").size());
            final Map<String, String> order = data.lines("retries.ndjson").stream().map(FlatJson::of)
                .filter(command -> command.containsKey("reference")).findFirst().orElseThrow();
            assertEquals(order.get("id"), Long.toString(node.history().references().find(order.get("reference"), 1).get(0).lo()));
            data.books(node).requireWhole();
        }
        ReleasedJournal.requireAudit(data, JOURNAL);
        ReleasedJournal.requireExports(data, JOURNAL);
        ReleasedJournal.requireResults(data, new JournalFiles(data.path("data"), List.of(data.path("archive")), 0));
        assertTrue(data.run(1, "migrate --data @data --to @new").contains("needs no migration"));
        assertFalse(data.path("new").toFile().exists());
    }

    @Test
    void shouldGiveAnEmbeddedLedgerAHistoryWithWhatItHadForgotten() throws Exception {
        final ReleasedData data = ReleasedData.unpack(ReleasedData.FORMAT_2, "aging", home);
        final LedgerContext ledger = LedgerContext.of(JournaledParameters.read(data.path("data")));
        Suanpan.open(new SuanpanContext().ledger(ledger).commandLog(ChronicleCommandLog.open(data.settings().journal()
            .directory(data.path("data")).archives(List.of(data.path("archive"))).parameters(ledger.parameters())))).close();
        try (NodeEngine node = data.opening("data").takingSnapshots().open()) {
            data.books(node).requireResults(data.lines("retries.ndjson"), "exists");
            data.books(node).requireAccounts();
        }
        ReleasedJournal.requireAudit(data, JOURNAL);
    }

    @Test
    void shouldOpenANodeWithoutAHistory() throws Exception {
        final ReleasedData data = ReleasedData.unpack(ReleasedData.FORMAT_2, "aging", home);
        for (final boolean genesis : new boolean[] {false, true}) {
            try (NodeEngine node = data.opening("data").archives(List.of(data.path("archive"))).fromGenesis(genesis).open()) {
                assertEquals(genesis, node.snapshot() == null);
                assertEquals(List.of(), node.refusedSnapshots());
                data.books(node).requireAccounts();
            }
        }
        ReleasedJournal.requireAudit(data, JOURNAL);
        ReleasedJournal.requireResults(data, new JournalFiles(data.path("data"), List.of(data.path("archive")), 0));
    }
}
