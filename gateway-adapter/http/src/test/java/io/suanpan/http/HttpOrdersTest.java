package io.suanpan.http;

import static io.suanpan.http.DoorClient.body;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Routes under {@code /v1/orders}. Account 1 pays, 2 sells, 3 gets fees, and 4 is an empty wallet. */
class HttpOrdersTest {
    private static final String SALE = "'payer':1,'payee':2,'amount':10000";

    private Suanpan engine;
    private HttpDoor door;
    private DoorClient client;

    @BeforeEach
    void open() throws IOException {
        engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(1_000).holds(10)));
        door = new HttpDoor(new HttpContext().port(0), new Node(engine, Durability.MEMORY));
        door.open();
        client = new DoorClient(door.port());
        for (int id = 1; id <= 4; id++) {
            client.post("{'op':'open_account','ledger':156,'code':1,'id':" + id
                + (id == 4 ? ",'flags':['debits_must_not_exceed_credits']}" : "}"));
        }
        client.post("{'op':'set_rule','rule':'standard','fees':[{'credit_account_id':3,'code':2,'rate_ppm':6000}]}");
    }

    @AfterEach
    void close() {
        door.close();
        engine.close();
    }

    @ParameterizedTest
    @CsvSource({"true, 503", "false, 400"})
    void shouldLetAClientTryAgainWhileAMemberReplaysOlderRules(final boolean replays, final int status) throws IOException {
        try (
            Suanpan old = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(10).holds(10))
                .state(empty -> empty.rules(RulesVersion.V2)));
            HttpDoor member = new HttpDoor(new HttpContext().port(0), new Node(old, Durability.MEMORY) {
                @Override
                public boolean mayHaveOldRules() {
                    return replays;
                }
            })) {
            member.open();
            assertEquals(status, new DoorClient(member.port()).post("{'op':'pay_order','number':'1'," + SALE + "}").statusCode());
        }
    }

    @Test
    void shouldFindAnOrderByANumberOfItsChannelWithoutAHistory() {
        post("", "{'scope':'a','number':'1001'," + SALE + ",'capture':false,'channel':1,'channel_number':'P/1 &\u00e9'}");
        expect(200, post("/1001/releases?scope=a", "{'number':'F','payee':2,'channel':1,'channel_number':'F1'}"), "'result':'ok'");
        final String order = stable(client.get("/v1/orders/1001?scope=a"));
        for (final String query : List.of("P%2F1+%26%C3%A9", "F1&min_sequence=1", "F1&consistency=linearizable")) {
            assertEquals("{'result':'ok','orders':[" + order + "]}",
                stable(client.get("/v1/orders?channel=1&channel_number=" + query)).replaceFirst("'sequence':\\d+,", ""));
        }
        expect(200, client.get("/v1/orders?channel=2&channel_number=F1"), "'orders':[]}");
        expect(400, client.get("/v1/orders?channel=1"), "channel_number: is missing");
        expect(400, client.get("/v1/orders?channel_number=F1"), "channel: is missing");
        expect(400, client.get("/v1/orders?channel=1&channel_number=" + "9".repeat(49)), "channel_number: must be 1 to 48 bytes");
        expect(400, client.get("/v1/orders?channel=1&channel_number=F1&state=paid"), "state: is not a parameter");
    }

    @Test
    void shouldPayRefundReadAndCancel() {
        final String order = "{'scope':'a','number':'1001'," + SALE + ",'rule':'standard','metadata':{'till':'7'}}";
        final String figures = "'attempt':1,'payer':1,'payee':2,'ledger':156,'code':1,'amount':10000,'reserved':0,'captured':10000,"
            + "'fee':60,'net':9940,";
        final String refunded = "'result':'ok','state':'partly_refunded'," + figures
            + "'refunded':5000,'fee_refunded':30,'disputed':0,'charged_back':0,'rule_version':1,";
        assertEquals("{'op':'pay_order','scope':'a','number':'1001','result':'ok','state':'paid'," + figures
            + "'refunded':0,'fee_refunded':0,'disputed':0,'charged_back':0,'rule_version':1,ID}", stable(post("", order)));
        assertEquals("{'op':'refund_order','scope':'a','number':'R','order_number':'1001'," + refunded + "'step_amount':5000,ID}",
            stable(post("/1001/refunds?scope=a", "{'number':'R','amount':5000}")));
        assertEquals("{'op':'lookup_order','scope':'a','number':'1001'," + refunded + "ID,'kept':4970,'rule':'standard',"
            + "'payers':[{'account':1,'amount':10000}],'payees':[{'account':2,'amount':10000,'reserved':0,'captured':10000,'fee':60,"
            + "'refunded':5000,'fee_refunded':30,'disputed':0,'charged_back':0,'kept':4970}],'metadata':{'till':'7'},'timeline':["
            + "{'kind':'payment','result':'ok','attempt':1,'amount':10000,ID,'book_date':null},"
            + "{'kind':'refund','result':'ok','number':'R','attempt':1,'amount':5000,ID,'book_date':null}]}",
            stable(client.get("/v1/orders/1001?scope=a&min_sequence=1")));
        expect(200, post("?scope=a", order), "'result':'exists','replayed':true,'state':'partly_refunded'");
        expect(404, client.get("/v1/orders/1001"), "no order with this number in this scope");
        for (final String decoded : List.of("INV/2026/001", "1001/", "1001/other")) {
            expect(400, client.get("/v1/orders/" + decoded), "bad_path", "as %2F");
        }
        assertEquals("{'op':'refund_order','number':'R','order_number':'1001','result':'order_not_found'}",
            stable(post("/1001/refunds", "{'number':'R'}")));
        expect(200, client.send(client.request("/v1/orders/1001/cancel?scope=a").POST(BodyPublishers.noBody())), "'state':'cancelled'");
    }

    @Test
    void shouldTryAgainAfterADeclineWithSeveralPayees() {
        expect(200, post("", "{'number':'1','payer':4,'payee':2,'amount':5}"), "'state':'declined','reason':'exceeds_credits'",
            "'available':0");
        final String second = "{'number':'1','attempt':2,'payer':1,'amount':5,'payees':[{'account':2,'amount':3},{'account':4,'amount':2}]";
        expect(200, post("", second + ",'dry_run':true}"), "'state':'paid'", "'dry_run':true");
        expect(200, post("", second + "}"), "'result':'ok','state':'paid','attempt':2");
        expect(200, client.get("/v1/accounts/4"), "'available':2");
        expect(200, post("/1/refunds", "{'number':'R','amount':6}"), "'exceeds_original_amount'", "'step_amount':6,'available':5");
    }

    @Test
    void shouldTakeAnyReferenceAsANumber() {
        for (final String text : List.of("a/b", "..", ".", "%2F", "/", "a+b", "a b", "cancel", "1/cancel", "订单", "?#;&=")) {
            final String encoded = URLEncoder.encode(text, UTF_8).replace("+", "%20");
            final String path = "/" + encoded.replace("%2B", "+");
            final String key = "{'scope':'" + text + "','number':'" + text + "',";
            expect(200, post("", key + SALE + ",'capture':false,'timeout_s':6000}"), "'result':'ok','state':'authorized'");
            expect(200, post(path + "/captures", key + "'amount':8000}"), "'state':'paid'", "'captured':8000");
            expect(200, post(path + "/disputes", key + "'fee':5,'fee_account':3}"), "'state':'disputed'");
            expect(200, post(path + "/disputes" + path + "/close?scope=" + encoded, "{'outcome':'lost'}"), "'charged_back':8000");
            expect(200, client.get("/v1/orders" + path + "?scope=" + encoded), "'state':'charged_back'", "'amount':8000,'fee':5");
        }
    }

    @Test
    void shouldRefuseWhatCouldMeanAnotherOrder() throws IOException {
        expect(400, post("/1/cancel?scope=a", "{'scope':'b'}"), "scope: differs from what the URL says");
        expect(400, post("/1/cancel", "{'number':'2'}"), "number: differs");
        expect(400, post("", "{'op':'cancel_order','number':'1'}"), "op: differs");
        expect(400, post("/1/cancel?scop=a", "{}"), "scop: is not a parameter");
        expect(400, post("/1/cancel?resend=true", "{}"), "resend: is not a parameter");
        expect(400, post("/1/cancel?scope=", "{}"), "scope: must be 1 to 32 bytes");
        expect(400, post("/1/cancel", "[]"), "must be one JSON object");
        expect(400, post("/%FF/refunds", "{'number':'R'}"), "order_number: must be percent-encoded UTF-8");
        expect(400, post("/%00/cancel", "{}"), "number: must be 1 to 100 bytes");
        expect(405, client.get("/v1/orders/1/cancel"));
        expect(405, post("/cancel", "{}"));
        expect(400, post("/1/refund", "{}"), "bad_path");
        expect(415, client.send(client.request("/v1/orders/1/cancel").POST(BodyPublishers.ofString("{}"))));
        assertTrue(client.raw("POST /v1/orders/1#/cancel?scope=a HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
            .startsWith("HTTP/1.1 400"));
        expect(404, client.get("/v1/orders/1"));
    }

    private HttpResponse<String> post(final String below, final String json) {
        return client.send(client.request("/v1/orders" + below).header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json.replace('\'', '"'))));
    }

    private static String stable(final HttpResponse<String> answer) {
        return body(answer).replaceAll(",'(sequence|timestamp)':'?\\d+'?", "").replaceAll("'id':'[-0-9a-f]{36}'", "ID");
    }

    private static void expect(final int status, final HttpResponse<String> answer, final String... parts) {
        assertEquals(status, answer.statusCode(), answer::body);
        assertTrue(Stream.of(parts).allMatch(stable(answer)::contains), answer::body);
    }
}
