package io.suanpan.node;

import static io.suanpan.node.MixedCluster.STANDBY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.Program.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with a standby gets its secret, and then changes it, by the steps of the manual. A client pays all the time. */
@Tag(Campaign.LONG)
@Timeout(value = 20, unit = TimeUnit.MINUTES) // a busy machine needs ten for the many starts
class SecretChangeTest {
    /** Release 0.7.0, the last one without a secret. */
    private static final String WITHOUT_SECRET = "24474777";
    private static final int PAYEE = 11;

    @TempDir
    private Path home;
    private MixedCluster cluster;
    private Process payer;

    @AfterEach
    void close() throws IOException {
        if (payer != null) {
            payer.destroyForcibly();
        }
        cluster.close();
    }

    @Test
    void shouldGetAndChangeItsSecretWithoutAStop() throws IOException, InterruptedException {
        cluster = new MixedCluster(home);
        startPaying(Build.released(WITHOUT_SECRET));
        final Path first = create("first.pem");
        final Path second = create("second.pem");

        restartEach(naming(first) + "cluster.allows-plain = true");
        assertTrue(cluster.log(0).contains("INSECURE: cluster.allows-plain"), cluster.log(0));
        restartEach(naming(first));
        assertFalse(cluster.log(0).contains("INSECURE"), cluster.log(0));
        requireRefusal("", "secret");

        restartEach(naming(Files.writeString(home.resolve("both.pem"), Files.readString(first) + Files.readString(second))));
        restartEach(naming(second));
        requireRefusal(naming(first), "has another secret");

        final Ended holder = payAsClusterClient(naming(second), Await.DEADLINE_S);
        assertTrue(holder.out().contains("\"result\":\"ok\""), holder::toString); // so nobody else has paid this order
        requireEachOrderOnce();
    }

    private void startPaying(final Build old) throws IOException {
        for (int id = 0; id <= STANDBY; id++) {
            cluster.start(id, old);
        }
        cluster.awaitReady();
        cluster.post(NightShift.ACCOUNTS);
        cluster
            .post("[{'op':'open_account','id':" + PAYEE + ",'ledger':156,'code':2},{'op':'open_account','id':12,'ledger':156,'code':2}]");
        payer = old
            .java(JavaPayer.class, "target/test-classes", (home.resolve("end") + "," + PAYEE + "," + cluster.tcpAddresses()).split(","))
            .redirectErrorStream(true).redirectOutput(home.resolve("payer.out").toFile()).start();
        awaitPayment();
    }

    private Path create(final String name) {
        final Ended ended = Program.ask("cluster", "secret", home.resolve(name).toString());
        assertEquals(0, ended.exitCode(), ended::toString);
        return home.resolve(name);
    }

    private static String naming(final Path secret) {
        return "cluster.secret = \"" + secret + "\"\n";
    }

    /** One round. While the second member is down, only one with the new settings and one with the old ones can be the quorum. */
    private void restartEach(final String settings) throws IOException {
        cluster.settingsOfThisBuild(settings);
        for (final int id : List.of(STANDBY, 0, 1, 2)) {
            cluster.stop(id);
            awaitPayment();
            cluster.start(id, Build.THIS);
            cluster.awaitReady();
            final long sequence = Long.parseLong(cluster.get(cluster.leader(), "/v1/cluster").get("sequence"));
            NightShift.until("the standby follows", () -> Long.parseLong(cluster.get(STANDBY, "/v1/standby").get("sequence")) > sequence);
        }
    }

    private void awaitPayment() {
        final long before = received();
        NightShift.until("an order is paid", () -> {
            assertTrue(payer.isAlive(), Files.readString(home.resolve("payer.out")));
            return received() > before;
        });
    }

    private long received() {
        return Long.parseLong(cluster.post("{'op':'lookup_account','id':" + PAYEE + "}").get("credits_posted"));
    }

    private void requireRefusal(final String settings, final String advice) throws IOException {
        final Ended ended = payAsClusterClient(settings, 5);
        assertNotEquals(0, ended.exitCode(), ended::toString);
        assertTrue(ended.err().contains(advice), ended::toString);
    }

    private Ended payAsClusterClient(final String settings, final long waitS) throws IOException {
        final Path order = Files.writeString(home.resolve("order.ndjson"),
            "{\"op\":\"pay_order\",\"number\":\"of-a-cluster-client\",\"payer\":1,\"payee\":12,\"amount\":1}\n");
        return new Program(home).run("exec", "--config", Files.writeString(home.resolve("client.conf"), settings).toString(), "--cluster",
            cluster.addresses(), "--wait", Long.toString(waitS), order.toString());
    }

    private void requireEachOrderOnce() throws IOException {
        Files.createFile(home.resolve("end"));
        Await.until("the client ends", () -> !payer.isAlive());
        final List<String> output = Files.readAllLines(home.resolve("payer.out"));
        assertEquals(0, payer.exitValue(), output::toString);
        assertEquals(100 * Long.parseLong(output.getLast()), received());
        NightShift.until("all have the same state",
            () -> IntStream.rangeClosed(0, STANDBY).mapToObj(id -> cluster.get(id, id == STANDBY ? "/v1/standby" : "/v1/cluster"))
                .map(status -> status.get("sequence") + " " + status.get("digest")).distinct().count() == 1);
    }
}
