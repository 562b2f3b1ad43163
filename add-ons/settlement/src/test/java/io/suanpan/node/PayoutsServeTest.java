package io.suanpan.node;

import static io.suanpan.node.ApiDescription.array;
import static io.suanpan.node.ApiDescription.object;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.stored.PayoutNumber;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code GET /v1/payouts} after a night whose bill lacks a sale. */
class PayoutsServeTest {
    private static final String LIST = "/v1/payouts";
    private static final String SETTLEMENTS = "/v1/settlements";

    @TempDir
    private Path home;
    private ServingNode node;
    private ApiDescription api;
    private String key;

    @Test
    void shouldExplainPayoutsWithinTheBoundsOfAKey() throws IOException {
        try (ServingNode opened = new ServingNode(home, home.resolve("data"))) {
            node = opened;
            api = new ApiDescription(node.get("/openapi.json").body());
            settle();
            final Map<String, Object> payout = read("/20261127-21");
            assertEquals(ApiDescription.json("""
                {"brought_forward":0,"payments":16000,"refunds":-1000,"fees":-150,"chargebacks":0,"other":0,"payouts_returned":0,"holds":0,
                 "reserve_released":0,"reserve_kept":-1000,"withheld":-5940,"carried_forward":0}"""), payout.get("lines"));
            assertEquals("7910 written 2026-11-30", payout.get("amount") + " " + payout.get("state") + ' ' + payout.get("payday"));
            assertEquals(ApiDescription.json(
                """
                    [{"cause":"sale_not_yet_confirmed","amount":5940,"since":"2026-11-27","source_account_id":1,
                    "order_number":"B","scope":"tea"}]"""),
                payout.get("withheld_for"));
            assertEquals(ApiDescription.json(
                """
                    {"available":0,"unconfirmed":5940,"not_due":0,"waiting":5940,"waiting_for":[
                    {"cause":"sale_not_yet_confirmed","amount":5940,"since":"2026-11-27","source_account_id":1,
                    "order_number":"B","scope":"tea"}]}"""),
                read("?account_id=21").get("money"));
            assertEquals(List.of(payout), read("?limit=1&next=" + read("?limit=1").get("next")).get("payouts"));
            assertEquals(List.of(List.of(), List.of()), List.of(ids("?to_date=2026-11-26"), ids("?account_id=21&from_date=2026-11-28")));
            assertEquals("2026-12-02", object(read("?account_id=23&payday_of=2026-11-27").get("terms")).get("payday"));
            assertEquals(ApiDescription.json("""
                [{"control_account_id":3,"settlements":[{"book_date":"2026-11-27","ledger":156,"total":8410,"payments":16500,
                  "refunds":-1000,"fees":-150,"answered":false,"in_doubt":false}]}]"""), plans());
            assertTrue(PayoutNumber.parse("20261127-21").holdId().toString().startsWith(payout.get("own_id_prefix") + "00-"));

            Files.delete(home.resolve("out/payouts-2026-11-27.csv"));
            settleWith("--decide", "20261127-22", "--as", "rejected");
            assertEquals("false true", flags());
            settleWith("--decide", "20261127-21", "--as", "paid");
            night();
            assertEquals("true false 500", flags() + ' ' + settlement().get("failed"));
        }
        key = key("--accounts", "22");
        final String ofScope = key("--scopes=tea", "--accounts=21-23");
        final String unpaid = key("--accounts", "23");
        final String slow = key("--rate", "1");
        try (ServingNode opened = new ServingNode(home, home.resolve("data"))) {
            node = opened;
            assertEquals(List.of(List.of("20261127-22"), List.of("20261127-22")), List.of(ids(""), ids("?account_id=22")));
            assertEquals(List.of(403, 403, 404), Stream.of("/20261127-21", "?account_id=21", "/20261126-22").map(this::status).toList());
            assertEquals(List.of(), plans());
            for (final String foreign : List.of("/20261127-21", "?account_id=21")) {
                assertTrue(get(foreign).body().contains("out_of_bounds"), foreign);
                api.requireDescribed(foreign.startsWith("/") ? LIST + "/{id}" : LIST, "get", get(foreign));
            }
            assertTrue(get("/20261126-22").body().contains("not_found"));
            assertEquals(List.of(), object(ApiDescription.json(request("/v1/nights").body())).get("nights"));
            assertTrue(request("/v1/nights").body().matches("(?s).*\"tcp_port\":[1-9].*"), "import needs the port");
            key = unpaid;
            assertEquals(List.of(), ids("?account_id=23"));
            key = ofScope;
            assertEquals(List.of(List.of(), 403), List.of(ids(""), status("/20261127-22")));
            key = slow;
            final long before = sequence();
            assertEquals(List.of(200, 429), List.of(status(""), status("")));
            assertTrue(sequence() - before < 100);
        }
    }

    private void settle() throws IOException {
        for (final int[] account : new int[][] {{1, 1001}, {2, 1002}, {3, 2909}, {4, 4001}, {21, 2001}, {22, 2001}, {23, 2001},
            {31, 2003}}) {
            node.post("{'op':'open_account','id':" + account[0] + ",'ledger':156,'code':" + account[1] + '}');
        }
        node.post(
            """
                [{'op':'day_cut','book_date':'2026-11-27','flags':['far_ahead']},
                 {'op':'set_rule','rule':'r','fees':[{'credit_account_id':4,'code':2,'rate_ppm':10000}]},
                 {'op':'pay_order','scope':'tea','number':'A','payer':1,'payee':21,'amount':10000,'rule':'r'},
                 {'op':'refund_order','scope':'tea','order_number':'A','number':'R','amount':1000},
                 {'op':'pay_order','scope':'tea','number':'B','payer':1,'payee':21,'amount':6000,'rule':'r'},
                 {'op':'pay_order','number':'C','payer':1,'payee':22,'amount':500},{'op':'day_cut','book_date':'2026-11-28'}]""");
        Files.writeString(home.resolve("2026-11-27.csv"), "no,sum\nA,100\nR,-10\nC,5\n");
        Files.writeString(home.resolve("map.conf"), "columns { merchant-no = no, amount = sum }, refunds = negative");
        Files.writeString(home.resolve("merchants.csv"),
            "account,name,bank_account,terms,reserve_account\n21,A,1,kept,31\n22,B,2,,\n23,C,3,slow,");
        Files.writeString(home.resolve("plan.conf"), """
            ledger = 156, bank-account = 2, control-account = 3, merchants = merchants.csv, output = out, calendar.holidays = [2026-12-01]
            terms { default.cycle = "T+0", slow.cycle = "T+2", kept { cycle = "T+0", reserve { percent = 10, days = 9 } } }""");
        Files.writeString(home.resolve("night.conf"), """
            first-date = 2026-11-27, settlement.plans = [plan.conf]
            channels.pay { account = 1, ledger = 156, format = csv, map = map.conf, bill = "{date}.csv", ignore = [no-totals] }""");
        night();
    }

    private void night() {
        final Program.Ended night = Program.ask("night", "--plan", home.resolve("night.conf").toString(), "--node",
            "127.0.0.1:" + node.port());
        assertEquals(0, night.exitCode(), night::toString);
    }

    private void settleWith(final String... options) throws IOException {
        final Object port = object(ApiDescription.json(node.get("/v1/nights").body())).get("tcp_port");
        final Program.Ended ended = Program.ask(Stream.concat(
            Stream.of("settle", "--plan", home.resolve("plan.conf").toString(), "--node", "127.0.0.1:" + port), Stream.of(options))
            .toArray(String[]::new));
        assertEquals(0, ended.exitCode(), ended::toString);
    }

    private List<Object> plans() {
        final HttpResponse<String> answer = request(SETTLEMENTS);
        assertEquals(200, answer.statusCode(), answer::body);
        api.requireDescribed(SETTLEMENTS, "get", answer);
        return array(object(ApiDescription.json(answer.body())).get("plans"));
    }

    private Map<String, Object> settlement() {
        return object(array(object(plans().get(0)).get("settlements")).get(0));
    }

    private String flags() {
        return settlement().get("answered") + " " + settlement().get("in_doubt");
    }

    private String key(final String bound, final String value) {
        final String name = "of" + value.replace('=', '-');
        return Program.ask("keys", "create", name, "--role", "read", bound, value, "--data", home.resolve("data").toString()).out().strip();
    }

    private long sequence() throws IOException {
        return Long.parseLong(object(ApiDescription.json(node.get("/health/ready").body())).get("sequence").toString());
    }

    private List<Object> ids(final String rest) {
        return array(read(rest).get("payouts")).stream().map(payout -> object(payout).get("id")).toList();
    }

    private Map<String, Object> read(final String rest) {
        final HttpResponse<String> answer = get(rest);
        assertEquals(200, answer.statusCode(), answer::body);
        api.requireDescribed(rest.startsWith("/") ? LIST + "/{id}" : LIST, "get", answer);
        return object(ApiDescription.json(answer.body()));
    }

    private int status(final String rest) {
        return get(rest).statusCode();
    }

    private HttpResponse<String> get(final String rest) {
        return request(LIST + rest);
    }

    private HttpResponse<String> request(final String path) {
        try {
            return key == null ? node.get(path) : node.send(node.request(path).header("Authorization", "Bearer " + key));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
