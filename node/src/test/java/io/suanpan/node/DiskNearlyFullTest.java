package io.suanpan.node;

import static io.suanpan.node.NightShift.payment;
import static io.suanpan.node.NightShift.send;
import static io.suanpan.node.NightShift.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.process.SmallDisk;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Section "Disk nearly full" of the runbook, with real processes on a small disk. */
@Tag(Campaign.LONG)
class DiskNearlyFullTest {
    private static final int MIB = 1 << 20;
    private static final String RESERVE = "node.reserve-free-bytes = 32 MiB\n";
    private static final String READ_ONLY = "suanpan_read_only";
    /** More than the memory has, so that the first ones are only in the history. */
    private static final int PAYMENTS = 400_000;

    @TempDir
    private Path home;

    @Test
    void shouldReadWhileTheDiskIsFullAndPayWhenThereIsRoom() throws IOException {
        final Path data = Files.createDirectory(home.resolve("disk")).resolve("data");
        final String settings = ServingNode.SETTINGS + RESERVE + "journal.roll-bytes = 4 MiB\n";
        try (SmallDisk disk = SmallDisk.mount(data.getParent(), 256 * MIB, 0)) {
            NightShift.writeBooks(data, settings, PAYMENTS, Duration.ZERO);
            try (ServingNode node = new ServingNode(home, data, settings)) {
                disk.leave(16 * MIB);
                requireReadOnly(node, data.toString());
                requireReadsWithoutJournal(node);
                assertEquals("ok", result(node, "{'op':'freeze','account_id':2,'side':'debit'}"));
                disk.makeRoom();
                until("payments continue", () -> node.err().contains("The node accepts payments again"));
                assertEquals("exists", result(node, payment(1)));
                assertEquals("ok", result(node, payment(PAYMENTS + 1)));
                disk.leave(31 * MIB);
                until("it is read-only again", () -> node.metric(READ_ONLY) == 1);
                assertEquals(0, node.terminate(), node::err);
            }
            archive(data);
            try (ServingNode node = new ServingNode(home, data, settings)) {
                assertEquals(0, node.metric(READ_ONLY));
                assertEquals("ok", result(node, payment(PAYMENTS + 2)));
                assertEquals(PAYMENTS + 2, Payers.paid(node));
                assertTrue(lastSuccess(node, "archive") > 0 && lastSuccess(node, "snapshot") > 0);
            }
        }
    }

    private static void requireReadsWithoutJournal(final ServingNode node) throws IOException {
        final double sequence = node.metric("suanpan_sequence");
        assertEquals(PAYMENTS, Payers.paid(node));
        assertEquals("ok", result(node, "{'op':'lookup_transfer','id':1}"));
        final String oldest = node.get("/v1/accounts/1/transfers?limit=1").body();
        assertTrue(oldest.contains("\"id\":\"1\""), oldest);
        assertEquals(sequence, node.metric("suanpan_sequence"));
        assertEquals(1, node.metric("suanpan_reads_total{operation=\"lookup_transfer\",result=\"ok\"}"));
    }

    private void archive(final Path data) throws IOException {
        final Program.Ended ended = new Program(home)
            .run("journal", "archive", "--data", data.toString(), "--to", home.resolve("archive").toString());
        assertEquals(0, ended.exitCode(), ended::err);
    }

    @Test
    void shouldPayWhileAMajorityHasRoom() throws IOException {
        try (SmallDisk second = SmallDisk.mount(Files.createDirectory(home.resolve("member-1")), 1024 * MIB, 0);
            SmallDisk third = SmallDisk.mount(Files.createDirectory(home.resolve("member-2")), 1024 * MIB, 0);
            ThreeMembers cluster = new ThreeMembers(home, RESERVE + "cluster.timeouts = patient")) {
            final ServingNode other = cluster.nodes().get(0);
            final ServingNode full = cluster.nodes().get(2);
            send(other, NightShift.ACCOUNTS);
            send(other, payment(1));
            third.leave(16 * MIB);
            until("it has left", () -> full.err().contains("does not vote yet: its disk is almost full"));
            assertEquals(503, full.get("/health/ready").statusCode());
            send(other, payment(PAYMENTS));
            second.leave(16 * MIB);
            requireReadOnly(other, "member 1");
            requireReadOnly(cluster.nodes().get(1), "member 1");
            requireNewSessionsToKnow(cluster);
            third.makeRoom();
            until("the other one has left", () -> cluster.nodes().get(1).err().contains("does not vote yet: its disk is almost full"));
            send(other, payment(2));
            second.makeRoom();
            until("it is back", () -> cluster.nodes().get(1).out().split("ready at", -1).length == 3);
            assertEquals("3",
                FlatJson.of(cluster.nodes().get(1).get("/v1/accounts/1?consistency=linearizable").body()).get("debits_posted"));
        }
    }

    private void requireNewSessionsToKnow(final ThreeMembers cluster) throws IOException {
        final String wait = Long.toString(Await.DEADLINE_S);
        final Program.Ended script = new Program(home).input(("{'op':'lookup_account','id':1}\n" + payment(9)).replace('\'', '"'))
            .run("exec", "--cluster", cluster.addresses(), "--wait", wait);
        assertTrue(script.err().contains("line 2: refused, because the cluster is read-only"), script::toString);
        assertEquals("2", FlatJson.of(script.out()).get("debits_posted"));
        final Program.Ended backup = new Program(home).run("cluster", "backup", "--once", "--from", cluster.addresses(), "--at",
            cluster.address(3), "--nodes", cluster.urls(), "--to", home.resolve("backup").toString(), "--wait", wait);
        assertEquals(0, backup.exitCode(), backup::err);
        until("the member knows of the backup", () -> lastSuccess(cluster.nodes().get(0), "backup") > 0);
    }

    /** Both ports refuse a new payment and the retry of payment 1, and answer reads. */
    private static void requireReadOnly(final ServingNode node, final String disk) throws IOException {
        until("the log names the disk", () -> node.err().contains("READ-ONLY and refuses payments: the disk of " + disk));
        assertEquals(1, node.metric(READ_ONLY));
        until("it is ready", () -> node.get("/health/ready").statusCode() == 200);
        final HttpResponse<String> refusal = node.post(payment(PAYMENTS + 1));
        assertEquals(503, refusal.statusCode());
        assertEquals("urn:problem:suanpan:read_only", FlatJson.of(refusal.body()).get("type"));
        try (SuanpanClient client = SuanpanClient.connect(node.out().replaceFirst("(?s).*tcp port +(\\S+).*", "$1"))) {
            assertTrue(client.within(Duration.ofSeconds(Await.DEADLINE_S)).execute(Account.read(2)).creditsPosted() > 0);
            assertEquals(Outcome.Status.UNKNOWN, client.within(Duration.ofMillis(200))
                .execute(Command.transfer().id(1).debitAccountId(1).creditAccountId(2).amount(1).ledger(156).code(1)).status());
        }
        assertTrue(node.metric("suanpan_request_duration_seconds_count{port=\"tcp\"}") > 0);
    }

    private static String result(final ServingNode node, final String command) throws IOException {
        return FlatJson.of(node.post(command).body()).get("result");
    }

    private static double lastSuccess(final ServingNode node, final String task) throws IOException {
        return node.metric("suanpan_task_last_success_timestamp_seconds{task=\"" + task + "\"}");
    }
}
