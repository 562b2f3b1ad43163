package io.suanpan.node.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.past.PastBooks;
import io.suanpan.backoffice.past.Until;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalReader;
import io.suanpan.node.damage.DataDirectory;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.standalone.compose.NodeEngine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Standalone nodes of format 1: tools read them as they are, and a node opens them after {@code suanpan migrate}. */
class FormatOneTest {
    private static final String MIGRATE = "migrate --config @suanpan.conf --to @new --data ";
    private static final String OLD = "--data @data --archive @archive";
    private static final String NEW = "--data @new --archive @archive";
    /** Fewer records than the old ledger had in memory. */
    private static final int NEWEST = 250;

    @TempDir
    private Path home;
    private ReleasedData data;

    private void unpack(final String kind) throws Exception {
        data = ReleasedData.unpack(ReleasedData.FORMAT_1, kind, home);
    }

    private JournalFiles files(final String directory) {
        return new JournalFiles(data.path(directory), List.of(data.path("archive")), 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"standalone", "aging"})
    void shouldReadJournalAndSnapshotsAsTheyAre(final String kind) throws Exception {
        unpack(kind);
        ReleasedJournal.requireResults(data, files("data"));
        ReleasedJournal.requireAudit(data, OLD);
        ReleasedJournal.requireExports(data, OLD);
        final List<CatalogEntry> snapshots = new SnapshotCatalog(data.path("data")).list();
        data.run(0, "audit --data @data --from " + snapshots.get(snapshots.size() - 1).file());
        for (final long sequence : new long[] {snapshots.get(1).sequence(), 13}) {
            PastBooks.open(new SuanpanContext(), data.settings()::ledger, files("data"), new SnapshotCatalog(data.path("data")),
                Until.sequence(sequence), (a, b, c, d) -> {})
                .close();
        }
    }

    @Test
    void shouldNameTheMigrationAndChangeNothing() throws Exception {
        unpack("standalone");
        final Map<Path, Long> before = data.checksums("data");
        Files.writeString(data.path("empty"), "");
        for (final String verb : List.of("serve --http 0", "exec @empty", "backup --to @copy", "history rebuild",
            "cluster seed --to @copy", "standby --from 127.0.0.1:23420 --at 127.0.0.1:23460 --http 0")) {
            final String said = data.run(1, verb + " --config @suanpan.conf" + (verb.contains("seed") ? " --from @data" : " --data @data"));
            assertTrue(said.contains("suanpan migrate --data " + data.path("data") + " --to "), said);
        }
        assertEquals(before, data.checksums("data"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"standalone", "aging"})
    void shouldKnowEveryPaymentAfterTheMigration(final String kind) throws Exception {
        unpack(kind);
        final Map<Path, Long> before = data.checksums("");
        assertTrue(data.run(0, MIGRATE + "@data --archive @archive").contains("equal in all 12 accounts"));
        final Map<Path, Long> after = data.checksums("");
        after.keySet().removeIf(file -> file.startsWith("new"));
        assertEquals(before, after);
        try (NodeEngine node = data.opening("new").takingSnapshots().open()) {
            assertEquals(RulesVersion.NEWEST, node.engine().status().ledger().rules());
            assertFalse(node.history().lacksReferences());
            data.books(node).requireWhole();
        }
        ReleasedJournal.requireResults(data, files("new"));
        ReleasedJournal.requireAudit(data, NEW);
        ReleasedJournal.requireExports(data, NEW);
    }

    @Test
    void shouldArchiveBackUpAndRebuildWhatItHasMigrated() throws Exception {
        unpack("standalone");
        data.run(0, MIGRATE + "@data --archive @archive");
        data.run(0, "backup --config @suanpan.conf --data @new --to @copy");
        DataDirectory.delete(data.path("copy/history"));
        data.run(0, "history rebuild --config @suanpan.conf --data @copy --archive @archive");
        try (NodeEngine node = data.opening("copy").open()) {
            assertTrue(node.engine().isAwaitingOpening());
            node.engine().openBooks();
            data.books(node).requireWhole();
        }
        data.run(0, "journal archive --data @new --to @archive"); // stops at the first file that is not closed
        assertEquals(1, JournalFiles.of(data.path("new")).list().size());
        data.run(0, "journal verify --fast " + NEW);
        DataDirectory.delete(data.path("new/history"));
        try (NodeEngine node = data.opening("new").archives(List.of(data.path("archive"))).fromGenesis(true).open()) {
            data.books(node).requireWhole();
        }
    }

    @Test
    void shouldTakeCommandsThatOnlyTheCommitRingHas() throws Exception {
        unpack("standalone");
        try (JournalReader reader = JournalReader.open(data.path("crashed"), 1, Long.MAX_VALUE)) {
            while (reader.next()) {
                // to its end
            }
            assertTrue(reader.ringSequence() > reader.lastSequence());
        }
        data.run(0, MIGRATE + "@crashed");
        try (NodeEngine node = data.opening("new").open()) {
            data.books(node).requireWhole();
        }
    }

    @Test
    void shouldStartAtASnapshotIfTheArchivesAreMissing() throws Exception {
        unpack("standalone");
        assertTrue(data.run(0, MIGRATE + "@data").contains("records stay forgotten"));
        final List<String> retries = data.lines("retries.ndjson");
        final List<String> statement = data.lines("statement.txt");
        try (NodeEngine node = data.opening("new").takingSnapshots().open()) {
            final ReleasedBooks books = data.books(node);
            books.requireResults(retries.subList(retries.size() - 2 * NEWEST, retries.size()), "exists");
            books.requireAccounts();
            final List<String> rows = books.statement();
            assertTrue(rows.size() > statement.size() / 3);
            assertEquals(posted(statement.subList(statement.size() - rows.size(), statement.size())), posted(rows));
            assertTrue(books.ask("{'op':'account_balances','account_id':2}").containsKey("truncated_at"));
            books.requireRefundAndCapture(retries.subList(NEWEST, retries.size()));
        }
        ReleasedJournal.requireAudit(data, NEW); // archives that are found later lead to the same state
    }

    private static List<String> posted(final List<String> rows) {
        return rows.stream().map(row -> row.replaceAll(" \\d+( \\d+)", "$1")).toList();
    }

    @Test
    void shouldStillRefuseIdsWhoseTimeSaysThatTheyAreForgotten() throws Exception {
        unpack("aging");
        data.run(0, MIGRATE + "@data");
        final List<String> retries = data.lines("retries.ndjson");
        try (NodeEngine node = data.opening("new").open()) {
            data.books(node).requireResults(retries.subList(0, 9), "id_expired");
            data.books(node).requireResults(retries.subList(retries.size() - NEWEST, retries.size()), "exists");
            data.books(node).requireAccounts();
        }
    }
}
