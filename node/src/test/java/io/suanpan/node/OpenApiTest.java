package io.suanpan.node;

import static io.suanpan.node.ApiDescription.array;
import static io.suanpan.node.ApiDescription.json;
import static io.suanpan.node.ApiDescription.object;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Flag;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** OpenAPI description at {@code /openapi.json}, compared with what the running node answers, accepts and refuses. */
class OpenApiTest {
    private static final String GET = "get";
    /** Each of these needs the other. */
    private static final Map<String, String> OF_CHANNEL = Map.of("channel", "1", "channel_number", "N");
    private static final String NEXT = "next";
    private static final List<String> PARAMETER_VALUES = List.of("", "0", "1", "-1", "1.5", "x", "true", "2026-11-11", "2026-02-30",
        "local",
        "linearizable", "18446744073709551616");
    private static final List<String> MEMBER_VALUES = List.of("null", "true", "0", "-1", "1.5", "70000", "4294967296",
        "18446744073709551616",
        "340282366920938463463374607431768211456", "\"\"", "\"1\"", "\"01\"", "\"x\"", "\"both\"", "\"2026-11-11\"", "\"2026-02-30\"",
        "\"01932c07-209c-7f3e-8a5e-5d1f0a5b6c7d\"", "[]", "[\"linked\"]", "[\"linked\",\"linked\"]", "{}");

    @TempDir
    private static Path home;
    private static ServingNode node;
    private static ApiDescription api;

    @BeforeAll
    static void start() throws IOException {
        node = new ServingNode(home, home.resolve("data"), ServingNode.SETTINGS + "node.durability = process\n");
        api = new ApiDescription(node.get("/openapi.json").body());
        node.post("{'op':'day_cut','book_date':'2026-11-09','flags':['far_ahead']}"); // lists by date need one
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void shouldDescribeThePathsOfTheDocumentationAndAllResults() throws IOException {
        final String reference = Files.readString(Path.of("../docs/reference/http.md")).replaceFirst("(?s).*\n## Paths\n(.*?)\n## .*",
            "$1");
        final Set<String> documented = new TreeSet<>();
        reference.lines().filter(line -> line.startsWith("| `/")).forEach(line -> {
            final Matcher path = Pattern.compile("`(…?/[^`?]*)").matcher(line.split("\\|", 3)[1]);
            while (path.find()) {
                documented.add(path.group(1).replace("…", "/v1/orders/{number}"));
            }
        });
        assertEquals(documented, new TreeSet<>(api.part("paths").keySet()));
        assertEquals(Stream.of(ResultCode.values()).map(ResultCode::text).toList(),
            array(api.part("components", "schemas", "ResultCode").get("enum")));
    }

    @Test
    void shouldDescribeEveryOperationWithItsFieldsAndFlags() {
        for (final Operation operation : Stream.of(Operation.values()).filter(one -> !one.isOfNodes()).toList()) {
            final Object command = array(schema("Command").get("oneOf")).stream()
                .filter(one -> api.fault(api.properties(one).get("op"), operation.text()) == null).findFirst()
                .orElseThrow(() -> new AssertionError("openapi.json lacks " + operation.text()));
            final Map<String, Object> members = api.properties(command);
            assertEquals(new TreeSet<>(Fields.of(operation).and(Field.OP, Field.FLAGS).list().stream().map(Field::text).toList()),
                new TreeSet<>(members.keySet()), operation.text());
            for (final Flag flag : Flag.values()) {
                assertEquals(flag.bit(operation) != 0, api.fault(members.get("flags"), List.of(flag.text())) == null,
                    operation.text() + " with " + flag.text());
            }
        }
    }

    /** One command a line. Each must be a command of the description, and so must its result. */
    @Test
    void shouldAnswerADayOfPaymentsAsDescribed() throws IOException {
        final String day = """
            {"op":"open_account","id":1,"ledger":156,"code":1001}
            {"op":"open_account","id":2,"ledger":156,"code":2004,"flags":["debits_must_not_exceed_credits"],"credit_limit":5}
            {"op":"open_account","id":3,"ledger":156,"code":1099,"user_data_64":"18446744073709551615"}
            {"op":"open_account","id":3,"ledger":156,"code":1099,"user_data_64":"18446744073709551615"}
            {"op":"day_cut","book_date":"2026-11-10"}
            {"op":"transfer","id":100,"debit_account_id":1,"credit_account_id":2,"amount":9007199254740993,"ledger":156,"code":1}
            {"op":"transfer","id":100,"debit_account_id":1,"credit_account_id":2,"amount":9007199254740993,"ledger":156,"code":1}
            {"op":"transfer","id":100,"debit_account_id":1,"credit_account_id":2,"amount":1,"ledger":156,"code":1}
            {"op":"transfer","id":101,"debit_account_id":2,"credit_account_id":1,"amount":"9007199254740999","ledger":156,"code":1}
            {"op":"transfer","id":101,"debit_account_id":2,"credit_account_id":1,"amount":"9007199254740999","ledger":156,"code":1}
            {"op":"transfer","reference":"ORDER-1","attempt":2,"debit_account_id":2,"credit_account_id":3,"amount":7,"ledger":156,"code":1}
            {"op":"hold","id":102,"debit_account_id":2,"credit_account_id":3,"amount":50,"ledger":156,"code":1,"overcapture_bps":100}
            {"op":"increment","id":103,"hold_id":102,"amount":10}
            {"op":"capture","id":104,"hold_id":102,"amount":20,"final":false}
            {"op":"release","id":105,"hold_id":102}
            {"op":"refund","id":106,"original_id":104,"amount":5}
            {"op":"refund","id":107,"original_id":104,"amount":50}
            {"op":"reverse","id":108,"original_id":104}
            {"op":"reverse","id":109,"original_id":110}
            {"op":"entry","id":111,"ledger":156,"code":1,"legs":[{"debit_account_id":2,"credit_account_id":3,"amount":9},{"op":"hold","debit_account_id":2,"credit_account_id":3,"amount":9,"timeout_s":60}]}
            {"op":"entry","id":112,"ledger":156,"code":1,"legs":[{"debit_account_id":2,"credit_account_id":3,"amount":"9007199254740999"}]}
            {"op":"set_rule","rule":"r","fees":[{"credit_account_id":1,"code":2,"rate_ppm":6000,"min":1,"bands":[{"from":900,"fixed":3}]}]}
            {"op":"lookup_rule","rule":"r"}
            {"op":"lookup_rule","rule":"r","version":9}
            {"op":"pay","id":120,"rule":"r","debit_account_id":2,"credit_account_id":3,"amount":500,"ledger":156,"code":1,"dry_run":true}
            {"op":"pay","id":120,"rule":"r","debit_account_id":2,"credit_account_id":3,"amount":500,"ledger":156,"code":1}
            {"op":"refund","id":121,"original_id":120,"amount":250,"fees":"proportional"}
            {"op":"lookup_transfer","id":120}
            {"op":"lookup_transfer","id":112}
            {"op":"capture","id":122,"hold_id":111,"whole":true}
            {"op":"set_name","account_id":3,"owner":"Tea House"}
            {"op":"lookup_name","ledger":156}
            {"op":"set_limit","account_id":2,"credit_limit":0}
            {"op":"freeze","account_id":9,"side":"debit"}
            {"op":"set_velocity","account_id":2,"max_debit_count":100}
            {"op":"day_cut","book_date":"2026-11-11"}
            {"op":"lookup_account","id":2}
            {"op":"lookup_account","id":9}
            {"op":"lookup_transfer","id":102}
            {"op":"lookup_transfer","id":110}
            {"op":"account_transfers","account_id":2}
            {"op":"account_balances","account_id":2,"limit":1}
            {"op":"balances_at","account_id":2,"book_date":"2026-11-10"}
            {"op":"trial_balance"}
            """;
        for (final String command : day.lines().toList()) {
            assertNull(api.fault(schema("Command"), json(command)), command);
            final HttpResponse<String> answer = node.post(command);
            assertEquals(200, answer.statusCode(), answer::body);
            api.requireDescribed("/v1/commands", "post", answer);
        }
        final HttpResponse<String> batch = node.post('[' + day.strip().replace("\n", ",") + ']');
        assertEquals(200, batch.statusCode(), batch::body);
        api.requireDescribed("/v1/commands", "post", batch);
        for (final String[] read : new String[][] {
            {"/v1/accounts/{id}", "/v1/accounts/2"}, {"/v1/accounts/{id}", "/v1/accounts/9"},
            {"/v1/accounts/{id}/transfers", "/v1/accounts/2/transfers"}, {"/v1/accounts/{id}/balances", "/v1/accounts/2/balances"},
            {"/v1/accounts/{id}/balances-at", "/v1/accounts/2/balances-at?book_date=2026-11-10"},
            {"/v1/accounts/{id}/balances-at", "/v1/accounts/2/balances-at?book_date=2026-11-12"},
            {"/v1/transfers/{id}", "/v1/transfers/104"}, {"/v1/transfers/{id}", "/v1/transfers/101"},
            {"/v1/transfers", "/v1/transfers?reference=ORDER-1"}, {"/v1/trial-balance", "/v1/trial-balance?book_date=2026-11-10"},
            {"/v1/names", "/v1/names?account_id=1,2"},
            {"/v1/ledgers", "/v1/ledgers"}, {"/v1/hot-accounts", "/v1/hot-accounts"}, {"/v1/limits", "/v1/limits?account_id=2"},
            {"/v1/nights", "/v1/nights"}, {"/v1/attempts", "/v1/attempts"}, {"/v1/owners", "/v1/owners?text=a"},
            {"/v1/key", "/v1/key"}, {"/v1/holds", "/v1/holds"}, {"/v1/accounts", "/v1/accounts?code=1099"}}) {
            api.requireDescribed(read[0], GET, node.get(read[1]));
        }
    }

    @Test
    void shouldAnswerTheLifeOfAnOrderAsDescribed() throws IOException {
        node.post(
            """
                [{"op":"open_account","id":31,"ledger":2,"code":8},{"op":"open_account","id":32,"ledger":2,"code":8},
                 {"op":"open_account","id":33,"ledger":2,"code":8},
                 {"op":"set_rule","rule":"o","fees":[{"credit_account_id":33,"code":2,"fixed":1,"on_top":true,"kept":true,"covered_by":32}]}]""");
        api.requireDescribed("/v1/commands", "post", node.post("{\"op\":\"lookup_rule\",\"rule\":\"o\"}"));
        for (final String line : """
            declined  {"number":"A","payer":39,"payee":32,"amount":9}
            authorized  {"number":"A","attempt":2,"payer":31,"payees":[{"account":32,"amount":9}],"amount":9,"rule":"o","capture":false,"metadata":{"k":"v"}}
            authorized /{number}/reversals {"number":"V","attempt":2,"capture":false,"amount":1,"payer":31,"includes_fees":false}
            authorized /{number}/captures {"number":"A","amount":2,"final":false}
            authorized /{number}/captures/{capture}/fail {}
            paid /{number}/captures {"number":"C"}
            paid /{number}/reversals {"number":"W","attempt":2,"amount":1}
            paid /{number}/refunds {"number":"R","amount":10}
            disputed /{number}/disputes {"number":"A","amount":5,"payer":31,"fee":1}
            paid /{number}/disputes/{dispute}/close {"outcome":"won"}
            cancelled /{number}/cancel {}
            paid /{number}/cancel/fail {}
            """
            .lines().toList()) {
            final String[] call = line.split(" ", 3);
            final String path = "/v1/orders" + call[1];
            assertNull(api.fault(api.part("paths", path, "post", "requestBody", "content", "application/json", "schema"), json(call[2])));
            final HttpResponse<String> answer = node.send(node.request(path.replaceAll("\\{\\w+}", "A") + "?scope=s")
                .header("Content-Type", "application/json").POST(BodyPublishers.ofString(call[2])));
            assertEquals(call[0], object(json(answer.body())).get("state"), answer::body);
            api.requireDescribed(path, "post", answer);
            api.requireDescribed("/v1/orders/{number}", GET, node.get("/v1/orders/A?scope=s"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/snapshots", "/v1/books", "/v1/cluster", "/health/live", "/health/ready", "/health/leader", "/metrics",
        "/openapi.json"})
    void shouldAnswerOperatorsAsDescribed(final String path) throws IOException {
        for (final String method : api.part("paths", path).keySet()) {
            final HttpResponse<String> answer = method.equals(GET) ? node.get(path)
                : node.send(node.request(path + (path.equals("/v1/books") ? "?action=open" : "")).POST(BodyPublishers.noBody()));
            assertEquals(path.equals("/v1/cluster") ? 404 : 200, answer.statusCode(), answer::body);
            api.requireDescribed(path, method, answer);
        }
    }

    @Test
    void shouldLeadFromPageToPage() throws IOException {
        node.post("""
            [{"op":"open_account","id":21,"ledger":1,"code":7},{"op":"open_account","id":22,"ledger":1,"code":7},
             {"op":"hold","id":21,"debit_account_id":21,"credit_account_id":22,"amount":1,"ledger":1,"code":1},
             {"op":"hold","id":22,"debit_account_id":21,"credit_account_id":22,"amount":1,"ledger":1,"code":1}]""");
        for (final String[] list : new String[][] {
            {"/v1/accounts/{id}/transfers", "/v1/accounts/21/transfers?limit=1"},
            {"/v1/holds", "/v1/holds?account_id=21&limit=1"},
            {"/v1/accounts/{id}/balances", "/v1/accounts/21/balances?limit=1"},
            {"/v1/accounts", "/v1/accounts?code=7&limit=1"}}) {
            final HttpResponse<String> first = node.get(list[1]);
            api.requireDescribed(list[0], GET, first);
            final HttpResponse<String> second = node.get(list[1] + "&next=" + object(json(first.body())).get(NEXT));
            assertEquals(200, second.statusCode(), second::body);
            api.requireDescribed(list[0], GET, second);
        }
    }

    /** For each parameter, the node refuses exactly those values that the description forbids. */
    @Test
    void shouldAcceptAndRefuseParametersAsDescribed() throws IOException {
        for (final String path : api.part("paths").keySet()) {
            if (!api.part("paths", path).containsKey(GET) || api.part("paths", path, GET).get("parameters") == null) {
                continue;
            }
            final List<Map<String, Object>> parameters = array(api.part("paths", path, GET).get("parameters")).stream().map(api::resolved)
                .toList();
            final Map<String, String> needed = new HashMap<>();
            parameters.stream().filter(OpenApiTest::isNeeded)
                .forEach(parameter -> needed.put(parameter.get("name").toString(), parameter.get("example").toString()));
            for (final Map<String, Object> parameter : parameters) {
                final String name = parameter.get("name").toString();
                for (final String value : PARAMETER_VALUES) {
                    final Map<String, String> given = new HashMap<>(OF_CHANNEL.containsKey(name) ? OF_CHANNEL : needed);
                    given.put(name, value);
                    final boolean isForbidden = name.equals(NEXT) || api.fault(parameter.get("schema"), typed(parameter, value)) != null;
                    require(path, url(path, given), isForbidden);
                }
                if (needed.containsKey(name) && !path.contains('{' + name + '}')) {
                    final Map<String, String> others = new HashMap<>(needed);
                    others.remove(name);
                    require(path, url(path, others), true);
                }
            }
            needed.put("unknown", "1");
            require(path, url(path, needed), true);
        }
    }

    /** OpenAPI has no keyword for a parameter that another one can replace. */
    private static boolean isNeeded(final Map<String, Object> parameter) {
        return Boolean.TRUE.equals(parameter.get("required")) || String.valueOf(parameter.get("description")).contains("Required, unless");
    }

    private static void require(final String path, final String url, final boolean isForbidden) throws IOException {
        final HttpResponse<String> answer = node.get(url);
        assertEquals(isForbidden, answer.statusCode() == (url.equals("/v1/orders/") ? 404 : 400), () -> url + " answers " + answer.body());
        api.requireDescribed(path, GET, answer);
    }

    private static String url(final String path, final Map<String, String> parameters) {
        final String query = parameters.entrySet().stream().filter(parameter -> !path.contains('{' + parameter.getKey() + '}'))
            .map(parameter -> parameter.getKey() + '=' + URLEncoder.encode(parameter.getValue(), StandardCharsets.UTF_8))
            .collect(Collectors.joining("&"));
        return path.replaceAll("\\{\\w+}", parameters.getOrDefault("id", parameters.getOrDefault("number", "")))
            + (query.isEmpty() ? "" : '?' + query);
    }

    /** A parameter's text as the type that its schema has. */
    private static Object typed(final Map<String, Object> parameter, final String value) {
        final Object type = api.resolved(parameter.get("schema")).get("type");
        if ("integer".equals(type) && value.matches("-?[0-9]+([.][0-9]+)?")) {
            return new BigDecimal(value);
        }
        return "boolean".equals(type) && value.matches("true|false") ? (Object) Boolean.valueOf(value) : value;
    }

    /** For each member, the node refuses exactly those values, and those commands, for which the description does not have it. */
    @Test
    void shouldAcceptAndRefuseCommandsAsDescribed() throws IOException {
        final List<Object> commands = array(schema("Command").get("oneOf"));
        final Map<String, Object> members = new TreeMap<>(Map.of("unknown", Map.of()));
        commands.forEach(command -> members.putAll(api.properties(command)));
        members.keySet().removeAll(Set.of("op", NEXT)); // the examples have all operations, and only the node can make a next
        final Set<String> tried = new HashSet<>();
        for (final Object command : commands) {
            final boolean isOfNames = api.properties(command).containsKey("account_code"); // these exclude each other: NameMembersTest
            for (final Object example : array(api.resolved(command).get("examples"))) {
                for (final String member : members.keySet()) {
                    if (isOfNames && api.properties(command).containsKey(member) && !Set.of("flags", "dry_run").contains(member)) {
                        continue;
                    }
                    final Object schema = api.properties(command).getOrDefault(member, members.get(member));
                    final boolean isNew = tried.add(member + api.resolved(schema));
                    for (final String value : isNew ? MEMBER_VALUES : List.of(allowed(schema))) {
                        requireJudged(object(example), member, value);
                    }
                    if (!Set.of("payer", "payee").contains(member)) { // either they or their lists are needed: OrderMembersTest
                        requireJudged(object(example), member, null);
                    }
                }
            }
        }
    }

    private static String allowed(final Object schema) {
        return MEMBER_VALUES.stream().filter(value -> api.fault(schema, json(value)) == null).findFirst().orElse("null");
    }

    private static void requireJudged(final Map<String, Object> example, final String member, final String value) throws IOException {
        final Map<String, Object> command = new HashMap<>(example);
        if (member.equals("attempt") && !command.containsKey("number")) {
            command.remove("id");
            command.put("reference", "ORDER-9");
        }
        if (member.equals("includes_fees") && String.valueOf(command.get("op")).matches("(pay|capture|refund)_order")) {
            command.put("by_channel", true);
            command.putIfAbsent("amount", 1);
        }
        if (OF_CHANNEL.containsKey(member) && value != null) {
            command.putAll(OF_CHANNEL);
        }
        command.remove(member);
        if (value != null) {
            command.put(member, json(value));
        }
        final String text = write(command);
        final String fault = api.fault(schema("Command"), json(text));
        final HttpResponse<String> answer = node.post(text);
        assertEquals(fault == null ? 200 : 400, answer.statusCode(),
            () -> text + " answers " + answer.body() + ", but the description: " + fault);
        api.requireDescribed("/v1/commands", "post", answer);
    }

    private static String write(final Object value) {
        if (value instanceof Map<?, ?> members) {
            return members.entrySet().stream().map(member -> '"' + member.getKey().toString() + "\":" + write(member.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
        }
        if (value instanceof List<?> items) {
            return items.stream().map(OpenApiTest::write).collect(Collectors.joining(",", "[", "]"));
        }
        return value instanceof String ? "\"" + value + '"' : String.valueOf(value);
    }

    private static Map<String, Object> schema(final String name) {
        return api.part("components", "schemas", name);
    }

    @ParameterizedTest
    @CsvSource({"accounts=1001&check=true, 200", "holds=1, 409", "accounts=0, 400", "accounts=60000001, 400", "unknown=1, 400",
        "check=true, 400", "groups=2000, 200"})
    void shouldAnswerRequestsForLargerTablesAsDescribed(final String sizes, final int status) throws IOException {
        final HttpResponse<String> answer = node.send(node.request("/v1/sizes?" + sizes).POST(BodyPublishers.noBody()));
        assertEquals(status, answer.statusCode(), answer::body);
        api.requireDescribed("/v1/sizes", "post", answer);
        api.requireDescribed("/v1/sizes", GET, node.get("/v1/sizes"));
    }

    @Test
    void shouldRefuseWhatAWebPageCouldSend() throws IOException {
        final HttpResponse<String> form = node.send(node.request("/v1/snapshots").header("Content-Type", "text/plain")
            .POST(BodyPublishers.ofString("{}")));
        assertEquals(415, form.statusCode(), form::body);
        api.requireDescribed("/v1/snapshots", "post", form);
        final HttpResponse<String> foreign = node.send(node.request("/v1/snapshots").header("Origin", "https://evil.example")
            .POST(BodyPublishers.noBody()));
        assertEquals(403, foreign.statusCode(), foreign::body);
        assertTrue(foreign.body().contains("http.origins"), foreign::body);
        api.requireDescribed("/v1/snapshots", "post", foreign);
    }
}
