package io.suanpan.node;

import static io.suanpan.node.MixedCluster.MEMBERS;
import static io.suanpan.node.MixedCluster.STANDBY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.process.Programs;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.Program.Ended;
import io.suanpan.replication.seal.ClusterSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Upgrade of a cluster that the last release has begun, while the three clients of that release pay. */
@Tag(Campaign.LONG)
@Timeout(value = 20, unit = TimeUnit.MINUTES) // a busy machine needs ten for the many starts
class RollingUpgradeTest {
    private static final String OLD = Integer.toString(Release.last().format());
    private static final String NEWEST = Integer.toString(RulesVersion.NEWEST.number());

    /** Clients, by the account that receives their orders. */
    private final Map<Integer, Process> payers = new TreeMap<>();
    @TempDir
    private Path home;
    private Build old;
    private MixedCluster cluster;

    @BeforeEach
    void prepare() throws IOException, InterruptedException {
        old = Build.released(Release.last().commit());
        cluster = new MixedCluster(home);
        ClusterSecret.create(home.resolve("cluster.pem")); // the upgrade is also the first round in which a cluster gets its secret
        cluster.settingsOfThisBuild("cluster { secret = \"" + home.resolve("cluster.pem") + "\", allows-plain = true }");
    }

    @AfterEach
    void close() throws IOException {
        payers.values().forEach(Process::destroyForcibly);
        cluster.close();
    }

    /** A leader of each build has followers of the other, and each build loads a snapshot of the other. */
    @Test
    void shouldKeepPayingAndSwitchWhenAllHaveTheBuild() throws IOException {
        startOldCluster();
        final int leader = cluster.leader();
        final int first = (leader + 1) % MEMBERS.size();
        cluster.post("[{'op':'open_account','id':21,'ledger':156,'code':2},{'op':'open_account','id':22,'ledger':156,'code':3},"
            + "{'op':'set_rule','rule':'standard','fees':[{'credit_account_id':22,'code':2,'rate_ppm':6000}]}]");
        for (int i = 1; i <= MEMBERS.size(); i++) {
            replace((leader + i) % MEMBERS.size(), Build.THIS);
            payOrders("round-" + i);
        }
        awaitObstacle(first, "the standby or backup at");
        cluster.snapshot();
        final int follower = (cluster.leader() + 1) % MEMBERS.size();
        replace(follower, old);
        payOrders("last round");
        replace(STANDBY, Build.THIS);
        awaitObstacle(cluster.leader(), "member " + follower + " runs an older build");
        assertTrue(Program.ask("cluster", "status", "--nodes", cluster.urls()).out().contains("Install it on member " + follower));

        replace(follower, Build.THIS);

        NightShift.until("the rules are the newest", () -> NEWEST.equals(cluster.get(follower, "/v1/rules").get("rules")));
        awaitPayments();
        requireOldBuildToStop(follower);
        requireEachOrderOnce();
    }

    private void startOldCluster() throws IOException {
        for (int id = 0; id <= STANDBY; id++) {
            cluster.start(id, old);
        }
        cluster.awaitReady();
        startPayers();
        cluster.snapshot();
    }

    private void startPayers() throws IOException {
        cluster.post(NightShift.ACCOUNTS);
        final String end = home.resolve("end").toString();
        final String urls = cluster.urls();
        startPayer(11, old.java(JavaPayer.class, "target/test-classes", (end + ",11," + cluster.tcpAddresses()).split(",")));
        startPayer(12, script("python3", "payer.py", old.home().resolve("clients/python") + "," + end + ",12," + urls));
        startPayer(13, script("node", "payer.mjs", old.home().resolve("clients/node") + "," + end + ",13," + urls));
        awaitPayments();
    }

    private static ProcessBuilder script(final String language, final String file, final String arguments) {
        return new ProcessBuilder((Programs.require(language) + ",src/test/resources/payers/" + file + "," + arguments).split(","));
    }

    private void startPayer(final int account, final ProcessBuilder payer) throws IOException {
        cluster.post("{'op':'open_account','id':" + account + ",'ledger':156,'code':2}");
        payers.put(account, payer.redirectErrorStream(true).redirectOutput(home.resolve(account + ".out").toFile()).start());
    }

    private void replace(final int id, final Build build) throws IOException {
        cluster.restart(id, build);
        awaitPayments();
    }

    /** Pays a batch of orders with fees, and refunds a part of each. Members compare their digests each second. */
    private void payOrders(final String scope) {
        final int orders = 50;
        for (final String call : List.of("'pay_order','number':'%d','payer':1,'payee':21,'amount':1000,'rule':'standard'",
            "'refund_order','order_number':'%d','number':'R','amount':500")) {
            final Map<String, String> answers = cluster.post(IntStream.range(0, orders)
                .mapToObj(number -> "{'scope':'" + scope + "','op':" + call.formatted(number) + '}').toList().toString());
            IntStream.range(0, orders).forEach(i -> assertEquals("6", answers.get(i + ".fee"), answers::toString));
        }
    }

    /** Waits until each client has paid again. */
    private void awaitPayments() {
        payers.forEach((account, payer) -> {
            final long before = received(account);
            NightShift.until(account + " is paid", () -> {
                assertTrue(payer.isAlive(), Files.readString(home.resolve(account + ".out")));
                return received(account) > before;
            });
        });
    }

    private long received(final int account) {
        return Long.parseLong(cluster.post("{'op':'lookup_account','id':" + account + "}").get("credits_posted"));
    }

    private void awaitObstacle(final int id, final String reason) {
        NightShift.until("no switch: " + reason, () -> cluster.log(id).contains(reason));
        assertEquals(OLD, cluster.get(id, "/v1/rules").get("rules"));
    }

    /** The member continues with this build. */
    private void requireOldBuildToStop(final int member) throws IOException {
        cluster.stop(member);
        cluster.start(member, old);
        final String output = cluster.awaitFault(member);
        assertFalse(output.contains("ready at"), output);
        cluster.start(member, Build.THIS);
        cluster.awaitReady();
        awaitPayments();
    }

    private void requireEachOrderOnce() throws IOException {
        Files.createFile(home.resolve("end"));
        long orders = 0;
        for (final Map.Entry<Integer, Process> payer : payers.entrySet()) {
            Await.until("a client ends", () -> !payer.getValue().isAlive());
            final List<String> output = Files.readAllLines(home.resolve(payer.getKey() + ".out"));
            assertEquals(0, payer.getValue().exitValue(), output::toString);
            final long paid = Long.parseLong(output.get(output.size() - 1));
            assertEquals(100 * paid, received(payer.getKey()));
            orders += paid;
        }
        assertEquals(orders, received(2));
        awaitSameState(List.of(0, 1, 2, STANDBY));
        for (int id = 0; id <= STANDBY; id++) {
            cluster.stop(id);
        }
        for (final int id : List.of(0, STANDBY)) {
            final Ended verified = Program.ask("journal", "verify", "--data", cluster.data(id).toString());
            assertEquals(0, verified.exitCode(), verified.out() + verified.err());
        }
    }

    private void awaitSameState(final List<Integer> ids) {
        final AtomicReference<List<String>> states = new AtomicReference<>();
        NightShift.until("all have the same state", () -> {
            states.set(ids.stream().map(id -> cluster.get(id, id == STANDBY ? "/v1/standby" : "/v1/cluster"))
                .map(status -> status.get("sequence") + " " + status.get("digest")).distinct().toList());
            return states.get().size() == 1;
        });
        ids.forEach(id -> assertEquals(NEWEST, cluster.get(id, "/v1/rules").get("rules")));
    }
}
