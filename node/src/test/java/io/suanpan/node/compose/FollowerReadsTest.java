package io.suanpan.node.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.http.HttpDoor;
import io.suanpan.node.cluster.MemberView;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.roster.Peers;
import io.suanpan.replication.member.ClusterMemberContext;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three members with HTTP servers that forward nothing. One of them lags behind while clients read from it. */
@Tag(Campaign.SCALED)
class FollowerReadsTest {
    private static final int MEMBERS = 3;
    private static final int BASE_PORT = 26_700;

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final MemberNode[] nodes = new MemberNode[MEMBERS];
    private final HttpDoor[] doors = new HttpDoor[MEMBERS];
    private final int[] ports = new int[MEMBERS];
    private volatile int held = -1;
    private volatile int standing = -1;
    @TempDir
    private Path home;

    private void start() throws IOException {
        for (int id = 0; id < MEMBERS; id++) {
            ports[id] = FreePorts.take(1);
        }
        for (int id = 0; id < MEMBERS; id++) {
            final NodeSettings settings = settings(id);
            nodes[id] = MemberNode.join(context(settings, id), settings, Peers.NONE);
            doors[id] = new HttpDoor(settings.http().health(new MemberView(nodes[id])::write), nodes[id]);
            doors[id].open();
        }
        for (int id = 0; id < MEMBERS; id++) {
            final String ready = node(id) + "/health/ready";
            Await.until("member " + id + " is ready", () -> get(ready).statusCode() == 200);
        }
    }

    private NodeSettings settings(final int id) throws IOException {
        return NodeSettings.read(Files.writeString(home.resolve("member-" + id + ".conf"), """
            ledger { accounts = 100, transfers = 1000, holds = 10 }
            http { port = %d, sequence-timeout = 300 ms }
            cluster {
              members = ["localhost:%d", "localhost:%d", "localhost:%d"], member-id = %d, timeouts = patient, checkpoint-interval = 0 s
              forward = false, ready-lag-bytes = 0
              http-addresses = ["http://127.0.0.1:%d", "http://127.0.0.1:%d", "http://127.0.0.1:%d"]
            }
            """.formatted(ports[id], BASE_PORT, BASE_PORT + 10, BASE_PORT + 20, id, ports[0], ports[1], ports[2])));
    }

    private ClusterMemberContext context(final NodeSettings settings, final int id) {
        final ClusterMemberContext context = settings.cluster().member().directory(home.resolve("member-" + id));
        final LedgerContext ledger = settings.ledger(new TreeMap<>());
        context.service().ledger(ledger).history(MemberNode.history(settings, ledger, home.resolve("member-" + id)))
            .betweenMessages(applied -> hold(id));
        return context;
    }

    /** A member that is held applies nothing, and answers reads all the same. */
    private int hold(final int id) {
        while (held == id) {
            standing = id;
            nodes[id].host().poll();
            LockSupport.parkNanos(1_000);
        }
        return 0;
    }

    @AfterEach
    void end() {
        held = -1;
        CloseHelper.closeAll(doors);
        CloseHelper.closeAll(nodes);
    }

    private String node(final int id) {
        return "http://127.0.0.1:" + ports[id];
    }

    private HttpResponse<String> send(final HttpRequest.Builder request) {
        try {
            return client.send(request.build(), BodyHandlers.ofString());
        } catch (final IOException e) {
            throw new IllegalStateException(e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private HttpResponse<String> get(final String url) {
        return send(HttpRequest.newBuilder(URI.create(url)));
    }

    private HttpResponse<String> post(final String url, final String json) {
        return send(HttpRequest.newBuilder(URI.create(url)).header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json.replace('\'', '"'))));
    }

    private long write(final String url, final String json) {
        final HttpResponse<String> written = post(url, json);
        assertEquals(200, written.statusCode(), written::body);
        assertFalse(written.body().contains("must"), written::body);
        return sequence(written);
    }

    private static String pay(final int id) {
        return "{'op':'transfer','id':" + id + ",'debit_account_id':1,'credit_account_id':2,'amount':5,'ledger':156,'code':1}";
    }

    private static long sequence(final HttpResponse<String> response) {
        return response.headers().firstValueAsLong("X-Applied-Sequence").orElseThrow();
    }

    private static String paid(final HttpResponse<String> account) {
        assertEquals(200, account.statusCode(), account::body);
        return FlatJson.of(account.body()).get("debits_posted");
    }

    private int leader() {
        for (int id = 0; id < MEMBERS; id++) {
            if (get(node(id) + "/health/leader").statusCode() == 200) {
                return id;
            }
        }
        throw new AssertionError("nobody leads");
    }

    @Test
    void shouldReadWhatItWroteFromWhicheverMember() throws Exception {
        start();
        final int leader = leader();
        final int follower = (leader + 1) % MEMBERS;
        final HttpResponse<String> misdirected = post(node(follower) + "/v1/commands", pay(1));
        assertEquals(421, misdirected.statusCode(), misdirected::body);
        final String commands = misdirected.headers().firstValue("Location").orElseThrow();
        assertEquals(node(leader) + "/v1/commands", commands);
        write(commands, "[{'op':'open_account','id':1,'ledger':156,'code':1},{'op':'open_account','id':2,'ledger':156,'code':1}]");
        final long first = write(commands, pay(1));
        for (int id = 0; id < MEMBERS; id++) {
            final HttpResponse<String> read = get(node(id) + "/v1/accounts/1?min_sequence=" + first);
            assertEquals("5", paid(read));
            assertEquals(first, sequence(read));
        }
        final String metrics = get(node(follower) + "/metrics").body();
        assertTrue(metrics.contains("suanpan_accounts 2.0") && metrics.contains("suanpan_transfers_retained 1.0"), metrics);

        held = follower;
        Await.until("the follower is held", () -> standing == follower);
        final long second = write(commands, pay(2));
        final HttpResponse<String> stale = get(node(follower) + "/v1/accounts/1");
        assertEquals("5", paid(stale));
        assertEquals(first, sequence(stale));
        final HttpResponse<String> refused = get(node(follower) + "/v1/accounts/1?min_sequence=" + second);
        assertEquals(503, refused.statusCode());
        assertEquals(Long.toString(first), FlatJson.of(refused.body()).get("applied_sequence"));
        final HttpResponse<String> behind = get(node(follower) + "/health/ready");
        assertEquals(503, behind.statusCode());
        assertTrue(behind.body().contains("bytes behind the cluster's log"), behind.body());
        assertEquals("10", paid(get(node(3 - leader - follower) + "/v1/accounts/1?min_sequence=" + second)));
        assertEquals("10", paid(get(node(leader) + "/v1/accounts/1?consistency=linearizable")));
        final Map<String, String> listed = FlatJson.of(get(node(follower) + "/v1/accounts?code=1").body());
        assertEquals(List.of("1", "5", "2"),
            List.of(listed.get("accounts.0.id"), listed.get("accounts.0.debits_posted"), listed.get("accounts.1.id")));

        final CompletableFuture<HttpResponse<String>> waiting = CompletableFuture
            .supplyAsync(() -> get(node(follower) + "/v1/accounts/1?min_sequence=" + second));
        held = -1;
        assertEquals("10", paid(waiting.get()));
        Await.until("it is ready again", () -> get(node(follower) + "/health/ready").statusCode() == 200);

        final long third = write(commands, pay(3).replace("'id':3", "'reference':'ORDER-1'"));
        final Map<String, String> found = FlatJson.of(get(node(follower) + "/v1/transfers?reference=ORDER-1&min_sequence=" + third).body());
        assertEquals("ok", found.get("0.result"));
        assertEquals("ORDER-1", found.get("0.reference"));
        assertWholeStatement(node(leader));
    }

    /** A statement that goes through the log begins with the first payment, also when that has left memory. */
    private void assertWholeStatement(final String member) {
        for (int id = 1_000; id < Campaign.size(2_000, 350_000); id += 5_000) {
            write(member + "/v1/commands",
                IntStream.range(id, id + 5_000).mapToObj(FollowerReadsTest::pay).collect(Collectors.joining(",", "[", "]")));
        }
        final String page = get(member + "/v1/accounts/1/transfers?limit=3&consistency=linearizable").body();
        assertFalse(page.contains("truncated_at"), page);
        assertEquals("ORDER-1", FlatJson.of(page).get("transfers.2.reference"), page);
    }
}
