package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.node.golden.ReleasedData;
import io.suanpan.replication.member.MemberAddress;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Audits and automatic archives of running members and of a standby. */
@Tag(Campaign.LONG)
class ClusterAuditTest {
    private static final int BATCH = 4_000;

    /** So many payments that a recorded snapshot has several files. */
    private static final int PAYMENTS = 240_000;

    @TempDir
    private Path home;

    private String settings(final String archive) {
        return "http.port = 0\njournal { roll-bytes = 256 KiB, keep-bytes = 256 KiB, archive-to = \""
            + home.resolve(archive) + "\" }\n";
    }

    private static void pay(final ServingNode node, final int first, final int count) throws IOException {
        for (int from = first; from < first + count; from += BATCH) {
            assertEquals(200, node.post(IntStream.range(from, from + BATCH).mapToObj(id -> "{'op':'transfer','id':" + id
                + ",'debit_account_id':1,'credit_account_id':2,'amount':" + id + ",'ledger':156,'code':1,'user_data_128':'"
                + UUID.nameUUIDFromBytes(Integer.toString(id).getBytes(StandardCharsets.UTF_8)) + "'}")
                .collect(Collectors.joining(",", "[", "]"))).statusCode());
        }
    }

    private static boolean isTrimmed(final Path data) {
        try {
            return JournalFile.list(data.resolve("journal")).stream().limit(1).anyMatch(file -> file.firstSequence() > 1);
        } catch (final UncheckedIOException e) {
            return false; // the node is deleting the file
        }
    }

    @Test
    void shouldArchiveAndAuditAMemberAndAStandby() throws Exception {
        final ReleasedData tools = new ReleasedData(home);
        final int port = ThreeMembers.freePorts();
        final String cluster = ServingNode.SETTINGS + "cluster { segment-bytes = 16 MiB, members = [\"localhost:" + port + "\"] }\n";
        Files.writeString(home.resolve("standby.conf"), cluster + settings("standby-archive"));
        Process standby = null;
        try (ServingNode member = new ServingNode(home, home.resolve("member"),
            cluster + settings("member-archive"))) {
            standby = Program.process(tools.words("standby --config @standby.conf --data @standby --from localhost:" + port
                + " --at localhost:" + (port + MemberAddress.PORTS))).redirectErrorStream(true)
                .redirectOutput(home.resolve("standby.out").toFile()).start();
            member.post("[{'op':'open_account','id':1,'ledger':156,'code':1},{'op':'open_account','id':2,'ledger':156,'code':1}]");
            Await.until("the standby has a journal", () -> !JournalFile.list(home.resolve("standby/journal")).isEmpty());
            final String leader = " --node http://127.0.0.1:" + member.port();

            pay(member, 1, PAYMENTS);
            tools.run(0, "cluster snapshot --nodes http://127.0.0.1:" + member.port());
            Await.until("both have archived", () -> isTrimmed(home.resolve("member")) && isTrimmed(home.resolve("standby")));
            assertTrue(member.metric("suanpan_journal_archived_files_total") > 0);
            assertTrue(Files.exists(Path.of(SnapshotRange.reached(home.resolve("member")).get(0).file().toString()
                .replace("-0.rec", "-" + (16 << 20) + ".rec"))));

            pay(member, 1 + PAYMENTS, BATCH);
            assertTrue(tools.run(0, "audit --data @standby" + leader).contains(": 4,000 postings"));
            assertTrue(tools.run(0, "audit --data @member").contains(": 4,000 postings"));
            assertEquals(0, member.metric("suanpan_journal_trim_failures_total"));
            assertEquals(0, member.terminate());
            try (ServingNode again = new ServingNode(home, home.resolve("member"), cluster)) {
                pay(again, 1, BATCH);
            }
            tools.run(0, "audit --data @member --archive @member-archive");
        } finally {
            if (standby != null) {
                standby.destroy();
                standby.waitFor();
            }
            IoUtil.delete(new File("/dev/shm/suanpan-" + System.getProperty("user.name") + '-' + port), true);
        }
    }
}
