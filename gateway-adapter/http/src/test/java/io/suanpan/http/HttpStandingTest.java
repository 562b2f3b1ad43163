package io.suanpan.http;

import static io.suanpan.http.DoorClient.body;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.StubNode;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import java.io.IOException;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HTTP server of a cluster member: where it sends requests, and which status it shows. */
class HttpStandingTest {
    private static final String OPEN = "{'op':'open_account','id':1,'ledger':156,'code':1}";
    private static final String NOT_THE_LEADER = "{'type':'urn:problem:suanpan:not_the_leader','title':'Another node is the leader',";

    /** All nodes together; has applied more than the node itself. */
    private Suanpan cluster;
    /** The node itself. */
    private Suanpan own;
    private volatile String obstacle;
    private volatile boolean leads;
    private volatile boolean takesCommands = true;
    private volatile String leader;
    private volatile boolean isFull;
    private HttpDoor door;
    private DoorClient client;

    private final class Member extends StubNode {
        Member() {
            super(own, "cluster+disk", cluster::submit, own.status());
        }

        @Override
        public Submission read(final CommandBatch batch, final ResultHandler handler) {
            return isFull ? Submission.OVERLOADED : own.submit(batch, handler);
        }

        @Override
        public String role() {
            return leads ? "leader" : "follower";
        }

        @Override
        public boolean takesCommands() {
            return takesCommands;
        }

        @Override
        public String leader() {
            return leader;
        }

        @Override
        public String obstacle() {
            return obstacle;
        }
    }

    @BeforeEach
    void open() throws IOException {
        final LedgerContext ledger = new LedgerContext().accounts(10).transfers(100).holds(10);
        cluster = Suanpan.open(new SuanpanContext().ledger(ledger));
        own = Suanpan.open(new SuanpanContext().ledger(ledger));
        door = new HttpDoor(new HttpContext().port(0).health(json -> json.name("role").text("follower")), new Member());
        door.open();
        client = new DoorClient(door.port());
        client.post(OPEN);
        client.post(OPEN);
    }

    @AfterEach
    void close() {
        door.close();
        own.close();
        cluster.close();
    }

    private static String header(final HttpResponse<String> response, final String name) {
        return response.headers().firstValue(name).orElseThrow();
    }

    @Test
    void shouldReadItsOwnStateUnlessMoreIsAskedFor() {
        final HttpResponse<String> read = client.get("/v1/trial-balance");
        assertEquals(200, read.statusCode());
        assertEquals("cluster+disk", header(read, "X-Suanpan-Durability"));
        assertEquals("0", header(read, "X-Applied-Sequence"));
        assertEquals("0", header(client.get("/v1/trial-balance?consistency=local"), "X-Applied-Sequence"));
        assertEquals("2", header(client.get("/v1/accounts/1?consistency=linearizable"), "X-Applied-Sequence"));
        assertEquals("2", header(client.post("{'op':'lookup_account','id':1}"), "X-Applied-Sequence"));
        assertEquals(404, client.get("/v1/accounts/1").statusCode());
    }

    @Test
    void shouldNotContinueAStatementFromAnOlderState() {
        client.post("{'op':'open_account','id':2,'ledger':156,'code':1}");
        client.post("{'op':'transfer','id':1,'debit_account_id':1,'credit_account_id':2,'amount':1,'ledger':156,'code':1}");
        final String page = body(client.get("/v1/accounts/1/transfers?limit=1&consistency=linearizable"));
        final HttpResponse<String> next = client.get(page.replaceAll(".*'next':'([^']*)'.*", "/v1/accounts/1/transfers?next=$1"));
        assertEquals(503, next.statusCode());
        assertTrue(body(next).startsWith("{'type':'urn:problem:suanpan:sequence_not_reached',"), next::body);
    }

    @Test
    void shouldRefuseReadsThatFindTooManyUnderWay() {
        isFull = true;
        final HttpResponse<String> refused = client.get("/v1/trial-balance");
        assertEquals(503, refused.statusCode());
        assertEquals("1", header(refused, "Retry-After"));
        assertTrue(body(refused).contains("'detail':'the member has too many open reads (cluster.local-reads); nothing"), refused::body);
        assertEquals(200, client.get("/v1/trial-balance?consistency=linearizable").statusCode());
    }

    @ParameterizedTest
    @CsvSource({"/v1/commands, POST", "/v1/accounts/1?consistency=linearizable, GET"})
    void shouldSayWhoLeadsWhereItPassesNothingOn(final String path, final String method) {
        takesCommands = false;
        leader = "http://10.0.0.1:8711";
        final HttpResponse<String> misdirected = method.equals("POST") ? client.post(OPEN) : client.get(path);
        assertEquals(421, misdirected.statusCode());
        assertEquals("http://10.0.0.1:8711" + path, header(misdirected, "Location"));
        assertEquals(NOT_THE_LEADER + "'status':421,'detail':'this node does not forward requests to the leader; send it to "
            + "http://10.0.0.1:8711','leader':'http://10.0.0.1:8711','applied':'no'}", body(misdirected));
        leader = null;
        final HttpResponse<String> nobody = method.equals("POST") ? client.post(OPEN) : client.get(path);
        assertEquals(503, nobody.statusCode());
        assertEquals("1", header(nobody, "Retry-After"));
        assertTrue(body(nobody).startsWith("{'type':'urn:problem:suanpan:no_leader',"), nobody::body);
        assertTrue(body(nobody).endsWith("'applied':'no'}"), nobody::body);
        assertEquals(200, client.get("/v1/trial-balance").statusCode());
        assertEquals(2, cluster.status().sequence());
    }

    @Test
    void shouldBeReadyUnlessSomethingStandsInTheWay() {
        final HttpResponse<String> ready = client.get("/health/ready");
        assertEquals(200, ready.statusCode());
        assertTrue(body(ready).contains("'durability':'cluster+disk','role':'follower'}"), ready.body());
        obstacle = "no leader was found yet";
        final HttpResponse<String> waiting = client.get("/health/ready");
        assertEquals(503, waiting.statusCode());
        assertTrue(waiting.body().contains("no leader was found yet"), waiting.body());
        assertEquals(200, client.get("/health/live").statusCode());
    }

    @Test
    void shouldPassTheLeadersCheckOnlyWhereItLeads() {
        leader = "http://10.0.0.1:8711";
        final HttpResponse<String> follower = client.get("/health/leader");
        assertEquals(503, follower.statusCode());
        assertEquals("http://10.0.0.1:8711/health/leader", header(follower, "Location"));
        assertEquals(NOT_THE_LEADER + "'status':503,'detail':'http://10.0.0.1:8711 is the leader','leader':'http://10.0.0.1:8711'}",
            body(follower));
        leader = null;
        assertTrue(body(client.get("/health/leader")).endsWith("'detail':'this node is not the leader'}"));
        leads = true;
        assertTrue(body(client.get("/health/leader")).startsWith("{'status':'leader',"));
    }

    @Test
    void shouldHaveTheSameMetricsAsANodeThatIsAlone() {
        final String metrics = client.get("/metrics").body();
        assertTrue(metrics.contains("durability=\"cluster+disk\"") && metrics.contains("suanpan_running 1.0"), metrics);
        assertTrue(metrics.contains("suanpan_accounts 0.0") && metrics.contains("suanpan_holds_live 0.0"), metrics);
    }
}
