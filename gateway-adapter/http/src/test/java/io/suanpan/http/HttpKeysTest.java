package io.suanpan.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Permissions over HTTP, on a node with keys. */
class HttpKeysTest {
    private final Map<Role, String> texts = new EnumMap<>(Role.class);
    @TempDir
    private Path home;
    private KeyFile file;
    private Keys keys;
    private Suanpan engine;
    private HttpDoor door;
    private DoorClient client;

    @BeforeEach
    void open() throws IOException {
        file = new KeyFile(home.resolve("keys"));
        for (final Role role : Role.values()) {
            texts.put(role, file.create("test-" + role.text(), role));
        }
        keys = new Keys(file);
        engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(100).holds(10)));
        final HttpResource resource = () -> new HttpAnswer(200, new byte[] {'{', '}'});
        door = new HttpDoor(new HttpContext().port(0).keys(keys).resource("/v1/snapshots", resource)
            .resource("/v1/cluster/history", resource).resource("/v1/cluster/books", resource), new Node(engine, Durability.MEMORY));
        door.open();
        client = new DoorClient(door.port());
    }

    @AfterEach
    void close() {
        door.close();
        engine.close();
    }

    private HttpResponse<String> send(final String method, final String path, final String body, final String key) {
        final HttpRequest.Builder request = client.request(path);
        if (key != null) {
            request.header("Authorization", "Bearer " + key);
        }
        if (body != null) {
            request.header("Content-Type", "application/json");
        }
        return client
            .send(request.method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    /** The columns have the answers without a key, and with one of each role. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", value = {
        "GET  /health/live         | -                                                        | 200 | 200 | 200 | 200 | 200",
        "GET  /health/ready        | -                                                        | 200 | 200 | 200 | 200 | 200",
        "GET  /openapi.json        | -                                                        | 200 | 200 | 200 | 200 | 200",
        "GET  /metrics             | -                                                        | 401 | 200 | 200 | 200 | 200",
        "GET  /v1/accounts/1       | -                                                        | 401 | 404 | 404 | 404 | 404",
        "GET  /v1/orders/1         | -                                                        | 401 | 404 | 404 | 404 | 404",
        "POST /v1/orders/1/cancel  | -                                                        | 401 | 403 | 403 | 200 | 200",
        "GET  /v1/snapshots        | -                                                        | 401 | 200 | 200 | 200 | 200",
        "GET  /v1/nothing          | -                                                        | 401 | 404 | 404 | 404 | 404",
        "GET  /v1/trial-balance    | -                                                        | 401 | 403 | 200 | 403 | 200",
        "GET  /v1/holds            | -                                                        | 401 | 403 | 200 | 403 | 200",
        "GET  /v1/accounts?code=1  | -                                                        | 401 | 403 | 200 | 403 | 200",
        "GET  /v1/cluster/books    | -                                                        | 401 | 403 | 200 | 403 | 200",
        "GET  /v1/cluster/history  | -                                                        | 401 | 403 | 200 | 403 | 200",
        "GET  /v1/ledgers          | -                                                        | 401 | 403 | 200 | 403 | 200",
        "GET  /v1/hot-accounts     | -                                                        | 401 | 403 | 200 | 403 | 200",
        "GET  /v1/attempts         | -                                                        | 401 | 403 | 200 | 403 | 200",
        "GET  /v1/owners?text=a    | -                                                        | 401 | 403 | 200 | 403 | 200",
        "GET  /v1/limits           | -                                                        | 401 | 400 | 400 | 400 | 400",
        "GET  /v1/names            | -                                                        | 401 | 200 | 200 | 200 | 200",
        "GET  /v1/trends           | -                                                        | 401 | 200 | 200 | 200 | 200",
        "GET  /v1/key              | -                                                        | 401 | 200 | 200 | 200 | 200",
        "GET  /console             | -                                                        | 200 | 200 | 200 | 200 | 200",
        "POST /v1/snapshots        | -                                                        | 401 | 403 | 403 | 403 | 200",
        "POST /v1/commands         | {'op':'lookup_account','id':1}                           | 401 | 200 | 200 | 200 | 200",
        "POST /v1/commands         | {'op':'open_account','id':1,'ledger':156,'code':1}       | 401 | 403 | 403 | 200 | 200",
        "POST /v1/commands         | {'op':'freeze','account_id':1,'side':'both'}             | 401 | 403 | 403 | 403 | 200",
        "POST /v1/commands         | [{'op':'lookup_account','id':1},{'op':'trial_balance'}]  | 401 | 403 | 200 | 403 | 200",
    })
    void shouldAnswerEachRole(final String request, final String body, final int none, final int read, final int audit, final int transact,
        final int operate) {
        final String[] line = request.split(" +", -1);
        assertEquals(none, send(line[0], line[1], body, null).statusCode());
        assertEquals(read, send(line[0], line[1], body, texts.get(Role.READ)).statusCode());
        assertEquals(audit, send(line[0], line[1], body, texts.get(Role.AUDIT)).statusCode());
        assertEquals(transact, send(line[0], line[1], body, texts.get(Role.TRANSACT)).statusCode());
        assertEquals(operate, send(line[0], line[1], body, texts.get(Role.OPERATE)).statusCode());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", value = {
        "POST /v1/snapshots     | -                                                                                   | 200",
        "POST /v1/commands      | {'op':'day_cut','book_date':'2026-11-11','flags':['far_ahead']}                     | 200",
        "POST /v1/commands      | {'op':'freeze','account_id':1,'side':'both'}                                        | 403",
        "POST /v1/commands      | [{'op':'day_cut','book_date':'2026-11-11'},{'op':'release','id':2,'hold_id':1}]     | 403",
        "POST /v1/commands      | {'op':'transfer','id':1,'debit_account_id':1,'credit_account_id':2,'amount':1,'ledger':1,'code':1} | 403",
        "POST /v1/sizes         | -                                                                                   | 403",
        "GET  /v1/trial-balance | -                                                                                   | 403",
    })
    void shouldLetASchedulerCutTheDayButNotPay(final String request, final String body, final int status) {
        final String[] line = request.split(" +", -1);
        assertEquals(status, send(line[0], line[1], body, texts.get(Role.SCHEDULE)).statusCode());
    }

    @Test
    void shouldHideTheCountsOfTheWholeNodeFromRestrictedKeys() throws IOException {
        final String shop = file.createWithin("shop", Role.TRANSACT, 0, null, Bounds.parse("accounts=1"));
        keys.look();

        assertEquals(List.of("suanpan_book_date_timestamp_seconds", "suanpan_build_info", "suanpan_ready", "suanpan_rules_newest_version",
            "suanpan_rules_version", "suanpan_running", "suanpan_time_seconds"),
            send("GET", "/metrics", null, shop).body().lines().filter(line -> !line.startsWith("#"))
                .map(line -> line.split("[ {]", 2)[0]).sorted().toList());
        for (final String path : List.of("trends", "sizes", "snapshots", "cluster", "cluster/members", "standby", "books")) {
            assertRefused("out_of_bounds", send("GET", "/v1/" + path, null, shop));
        }
        assertTrue(send("GET", "/v1/key", null, shop).body().contains("\"counts_hidden\":true"));
        assertTrue(send("GET", "/metrics", null, texts.get(Role.READ)).body().contains("\nsuanpan_accounts "));
        assertEquals(200, send("GET", "/v1/trends", null, texts.get(Role.READ)).statusCode());
    }

    @Test
    void shouldRefuseAKeyThatHasExpired() throws IOException {
        final String past = file.createUntil("past", Role.OPERATE, 0, Instant.EPOCH);
        final String valid = file.createUntil("valid", Role.READ, 0, Instant.ofEpochSecond(4_000_000_000L));
        keys.look();
        assertRefused("key_expired", send("GET", "/metrics", null, past));
        final String metrics = send("GET", "/metrics", null, valid).body();
        assertTrue(metrics.contains("suanpan_key_expires_timestamp_seconds{key=\"7\",name=\"valid\"} 4.0E9"), metrics);
    }

    @Test
    void shouldSayWhyAndCountIt() throws IOException {
        final String open = "{'op':'open_account','id':1,'ledger':156,'code':1}";
        final HttpResponse<String> missing = send("POST", "/v1/commands", open, null);
        assertEquals("Bearer", missing.headers().firstValue("WWW-Authenticate").orElseThrow());
        assertRefused("key_missing", missing);
        assertRefused("key_unknown", send("POST", "/v1/commands", open, "0".repeat(64)));
        final HttpResponse<String> low = send("POST", "/v1/commands", open, texts.get(Role.READ));
        assertRefused("role_too_low", low);
        assertTrue(low.body().contains("the key test-read has the role read; this needs transact"), low::body);
        file.revoke("test-operate");
        keys.look();
        assertRefused("key_revoked", send("POST", "/v1/commands", open, texts.get(Role.OPERATE)));
        assertEquals(0, engine.status().sequence());

        final String metrics = send("GET", "/metrics", null, texts.get(Role.READ)).body();
        for (final String reason : new String[] {"key_missing", "key_unknown", "key_revoked", "role_too_low"}) {
            assertTrue(metrics.contains("suanpan_refused_total{reason=\"" + reason + "\"} 1.0"), metrics);
        }
        assertTrue(metrics.contains("suanpan_key_requests_total{key=\"1\",name=\"test-read\"} 2.0"), metrics);
        assertTrue(metrics.contains("suanpan_key_refused_total{key=\"1\",name=\"test-read\"} 1.0"), metrics);
    }

    private static void assertRefused(final String reason, final HttpResponse<String> answer) {
        assertTrue(answer.body().contains("urn:problem:suanpan:" + reason) && answer.body().contains("\"applied\":\"no\""), answer::body);
    }
}
