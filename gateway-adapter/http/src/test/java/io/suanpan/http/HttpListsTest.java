package io.suanpan.http;

import static io.suanpan.http.DoorClient.body;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.OperatorLists;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists of open holds and of accounts with a balance, over HTTP, from a real engine. */
class HttpListsTest {
    private static final Pattern NEXT = Pattern.compile("\"next\":\"([0-9a-z-]+)\"");

    private final AtomicLong now = new AtomicLong(1_000);
    private final AtomicInteger underWay = new AtomicInteger();
    private final CountDownLatch released = new CountDownLatch(1);
    private volatile boolean isSlow;
    private Suanpan engine;
    private HttpDoor door;
    private DoorClient client;

    @BeforeEach
    void open() throws IOException {
        engine = Suanpan.open(new SuanpanContext().clock(now::incrementAndGet)
            .ledger(new LedgerContext().accounts(100).transfers(1_000).holds(100)));
        door = new HttpDoor(new HttpContext().port(0), new Node(engine, Durability.PROCESS) {
            @Override
            public void lists(final Consumer<OperatorLists> user) {
                slowLists(user);
            }
        });
        door.open();
        client = new DoorClient(door.port());
        client.post("[{'op':'open_account','id':1,'ledger':156,'code':1001},{'op':'open_account','id':2,'ledger':156,'code':1099},"
            + "{'op':'open_account','id':3,'ledger':156,'code':1099},{'op':'open_account','id':4,'ledger':840,'code':1099}]");
        client.post("[{'op':'hold','id':7,'debit_account_id':1,'credit_account_id':3,'amount':50,'ledger':156,'code':1,'timeout_s':60},"
            + "{'op':'hold','id':8,'debit_account_id':1,'credit_account_id':2,'amount':60,'ledger':156,'code':1},"
            + "{'op':'hold','id':9,'debit_account_id':1,'credit_account_id':2,'amount':70,'ledger':156,'code':1}]");
        client.post("[{'op':'release','id':10,'hold_id':8},{'op':'capture','id':11,'hold_id':9,'amount':30,'final':false}]");
    }

    private void slowLists(final Consumer<OperatorLists> reader) {
        underWay.incrementAndGet();
        if (isSlow) {
            Await.until("the test releases the list", () -> released.getCount() == 0);
        }
        engine.lists(reader);
    }

    @AfterEach
    void close() {
        released.countDown();
        door.close();
        engine.close();
    }

    @Test
    void shouldListOpenHoldsAndSuspenseAccounts() {
        final HttpResponse<String> holds = client.get("/v1/holds");
        assertEquals(200, holds.statusCode());
        assertEquals("9", holds.headers().firstValue("X-Applied-Sequence").orElseThrow());
        final String hold = "'debit_account_id':1,'credit_account_id':";
        assertTrue(body(holds).startsWith("{'holds':[{'id':'7','sequence':5,'kind':'hold','status':'held','remaining':50," + hold + "3"),
            holds.body());
        assertTrue(body(holds).contains("{'id':'9','sequence':7,'kind':'hold','status':'held','remaining':40," + hold + "2"), holds.body());
        assertTrue(body(holds).endsWith("}]}") && !holds.body().contains("\"8\""), holds.body());
        assertTrue(body(client.get("/v1/holds?account_id=3")).matches("\\{'holds':\\[\\{'id':'7',[^{]*}]}"));
        assertEquals("{'holds':[]}", body(client.get("/v1/holds?account_id=4")));
        assertEquals(404, client.get("/v1/holds?account_id=5").statusCode());

        final String moved = "'moved_at':" + engine.status().ledger().timestamp();
        assertTrue(body(client.get("/v1/accounts?code=1099")).matches("\\{'accounts':\\["
            + "\\{'id':3,'ledger':156,'code':1099,'debits_pending':0,'debits_posted':0,'credits_pending':50,'credits_posted':0,'version':1,'moved_at':\\d+},"
            + "\\{'id':2,'ledger':156,'code':1099,'debits_pending':0,'debits_posted':0,'credits_pending':40,'credits_posted':30,'version':4,"
            + moved + "}]}"), () -> client.get("/v1/accounts?code=1099").body());
        assertEquals("{'accounts':[]}", body(client.get("/v1/accounts?code=1099&ledger=840")));
        assertEquals("{'accounts':[]}", body(client.get("/v1/accounts?code=1099&side=debit")));
    }

    @Test
    void shouldListAccountsWithUnconfirmedMoney() {
        final String terms = "'debit_account_id':1,'credit_account_id':5,'ledger':156,'code':1";
        client.post("[{'op':'open_account','id':5,'ledger':156,'code':1099,'flags':['needs_confirmation']},"
            + "{'op':'transfer','id':12,'amount':90," + terms + "},{'op':'confirm','id':13,'amount':20," + terms + "}]");
        final String list = body(client.get("/v1/accounts?code=1099&side=unconfirmed"));
        assertTrue(list.matches("\\{'accounts':\\[\\{'id':5,[^{]*'unconfirmed':70[,}][^{]*"), list);
        assertTrue(body(client.get("/v1/accounts/5")).contains("'unconfirmed':70"));
        client.post("[{'op':'confirm','id':14,'amount':70," + terms + "}]");
        assertEquals("{'accounts':[]}", body(client.get("/v1/accounts?code=1099&side=unconfirmed")));
    }

    @ParameterizedTest
    @CsvSource({"/v1/holds?limit=1, 2", "/v1/accounts?code=1099&limit=1, 2"})
    void shouldLeadFromPageToPage(final String path, final int rows) {
        final List<String> pages = new ArrayList<>();
        String next = "";
        while (next != null) {
            final String page = client.get(path + next).body();
            pages.add(page);
            final Matcher found = NEXT.matcher(page);
            next = found.find() ? "&next=" + found.group(1) : null;
        }
        assertEquals(rows, pages.size(), pages::toString);
        pages.forEach(page -> assertTrue(page.matches("\\{\"[a-z]+\":\\[\\{[^{]*}](,[^{]*)?}\n"), page));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "/v1/accounts | code | is missing; this list needs it",
        "/v1/accounts?code=0 | code | must be an integer from 1 to 65535",
        "/v1/accounts?code=1&ledger=4294967296 | ledger | must be an integer from 1 to 4294967295",
        "/v1/accounts?code=1&account_id=1 | account_id | is not a parameter of this path",
        "/v1/holds?code=1 | code | is not a parameter of this path",
        "/v1/holds?account_id=x | account_id | must be an integer from 1 to 9223372036854775807",
        "/v1/holds?account_id=1&account_id=1 | account_id | appears twice",
        "/v1/holds?limit=0 | limit | must be an integer from 1 to 9223372036854775807",
        "/v1/holds?next=1-2 | next | must be the unchanged next of an answer to the same request",
        "/v1/holds?consistency=linearizable | consistency | must be local for a list"})
    void shouldNameParameterAndRule(final String path, final String member, final String rule) {
        final HttpResponse<String> refused = client.get(path);
        assertEquals(400, refused.statusCode(), refused::body);
        assertTrue(body(refused).contains("'member':'" + member + "','rule':'" + rule + "'"), refused.body());
    }

    @Test
    void shouldMakeFewListsAtOnce() {
        isSlow = true;
        final List<CompletableFuture<HttpResponse<String>>> slow = new ArrayList<>();
        for (int i = 1; i <= 2; i++) {
            slow.add(CompletableFuture.supplyAsync(() -> client.get("/v1/holds")));
        }
        Await.until("two lists are under way", () -> underWay.get() == 2);
        final HttpResponse<String> refused = client.get("/v1/accounts?code=1099");
        assertEquals(503, refused.statusCode());
        assertTrue(body(refused).startsWith("{'type':'urn:problem:suanpan:overloaded'"), refused.body());
        assertEquals(200, client.get("/v1/accounts/1").statusCode(), "other requests do not wait");
        released.countDown();
        slow.forEach(list -> assertEquals(200, list.join().statusCode()));
    }

    @Test
    void shouldSayThatItHasStopped() {
        engine.close();
        final HttpResponse<String> refused = client.get("/v1/holds");
        assertEquals(503, refused.statusCode());
        assertTrue(body(refused).startsWith("{'type':'urn:problem:suanpan:stopped'"), refused.body());
    }
}
