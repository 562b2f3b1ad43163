package io.suanpan.node.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.JournalFiles;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.standalone.compose.NodeEngine;
import io.suanpan.standalone.compose.OpeningException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Books that release 5dd34a37 wrote with wrong hashes come back as they were answered. {@code write_wrong_hashes.py} has made them. */
class WrongHashesTest {
    private static final String MIGRATE = "migrate --config @suanpan.conf --data @data --to @new";

    @TempDir
    private Path home;
    private ReleasedData data;

    private void unpack(final String kind) throws Exception {
        data = ReleasedData.unpack("5dd34a37", "wrong-" + kind, home);
    }

    @Test
    void shouldMakeTheBooksOfAStoppedNodeFitForTheAudit() throws Exception {
        unpack("stopped");
        assertTrue(data.run(1, "audit --data @data").contains("suanpan migrate"));
        final Map<Path, Long> before = data.checksums("data");

        data.run(0, MIGRATE);

        assertEquals(before, data.checksums("data"));
        data.run(0, "audit --data @new");
        requireFindings(List.of());
        requireBooks("new", false);
    }

    @Test
    void shouldCloseTheBooksAndNameTheLastOrderOfAKilledNode() throws Exception {
        unpack("killed");
        final String refusal = assertThrows(OpeningException.class, () -> data.opening("data").open()).getMessage();
        assertTrue(refusal.contains("suanpan migrate") && !refusal.contains("damaged"), refusal);

        data.run(4, MIGRATE);

        requireFindings(List.of("LAST"));
        requireBooks("new", true);
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldLeadFromAMemberToANewCluster() throws Exception {
        unpack("member");

        data.run(4, MIGRATE);

        requireFindings(List.of());
        requireBooks("new", true);
        try (NodeEngine node = data.opening("new").open()) {
            node.engine().openBooks();
        }
        data.run(0, "cluster convert --config @member.conf --data @new");
        data.run(0, "audit --data @new");
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldStartFromASnapshotOrFromAnArchive() throws Exception {
        unpack("stopped");
        data.run(0, MIGRATE + " --from 1");
        requireBooks("new", false);
        FileTree.delete(data.path("new"));
        new SnapshotCatalog(data.path("data")).retire(1);
        data.run(0, "journal archive --data @data --to @archive");

        assertTrue(data.run(0, MIGRATE).contains("the report lacks the commands up to that snapshot"));
        requireBooks("new", false);

        FileTree.delete(data.path("new"));
        data.run(0, MIGRATE + " --archive @archive");
        requireFindings(List.of());
    }

    @Test
    void shouldFindNumbersInTheHistoryWithoutAMigrationAndMigrateAfterTheSwitch() throws Exception {
        unpack("stopped");
        requireBooks("data", false);

        data.run(0, MIGRATE);

        data.run(0, "audit --data @new");
        requireFindings(List.of());
        requireBooks("new", false);
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldKeepTheFilesOfFormatOneWithWhichAJournalBegins() throws Exception {
        data = ReleasedData.unpack(ReleasedData.FORMAT_1, "standalone", home);
        data.run(0, "migrate --config @suanpan.conf --data @data --archive @archive --to @second");
        final Command order = Command.of(Operation.TRANSFER).debitAccountId(11).creditAccountId(12).amount(0).ledger(156).code(9)
            .merchantReference("A").build();
        try (NodeEngine node = data.opening("second").open()) {
            assertEquals(ResultCode.OK, node.engine().execute(order).code());
        }

        data.run(0, "migrate --config @suanpan.conf --data @second --archive @archive --to @new");

        ReleasedJournal.requireResults(data, JournalFiles.of(data.path("new")));
        try (NodeEngine node = data.opening("new").open()) {
            assertEquals(ResultCode.EXISTS, node.engine().execute(order).code());
            data.books(node).requireResults(data.lines("retries.ndjson"), "exists");
        }
    }

    /** The answers alone do not show which later attempts were refused wrongly, so the report has more refusals. */
    private void requireFindings(final List<String> unproven) throws IOException {
        assertEquals(data.lines("paid_twice.txt").stream().sorted().toList(), numbers("paid_twice"));
        assertTrue(numbers("wrongly_refused").containsAll(data.lines("wrongly_refused.txt")));
        assertEquals(unproven, numbers("unproven"));
    }

    private List<String> numbers(final String finding) throws IOException {
        return data.lines("new/migration-report.ndjson").stream().map(FlatJson::of).filter(line -> line.get("finding").equals(finding))
            .map(line -> line.get("reference")).sorted().toList();
    }

    private void requireBooks(final String directory, final boolean areClosed) throws Exception {
        try (NodeEngine node = data.opening(directory).open()) {
            assertEquals(areClosed, node.engine().isAwaitingOpening());
            for (int id = 1; id <= 3; id++) {
                final Map<String, String> account = data.books(node).ask("{\"op\":\"lookup_account\",\"id\":" + id + "}");
                assertEquals(data.lines("balances.txt").get(id - 1), Stream
                    .of("debits_pending", "debits_posted", "credits_pending", "credits_posted").map(account::get).toList().toString());
            }
            for (final String number : data.lines("paid_twice.txt")) {
                final List<Id128> ids = node.history().references().find(number, 100);
                assertTrue(ids.size() >= 2, number);
                for (final Id128 id : ids) {
                    assertTrue(node.history().find(id.lo(), id.hi(), new long[RecordHistory.ROW]) > 0, number);
                }
            }
        }
    }
}
