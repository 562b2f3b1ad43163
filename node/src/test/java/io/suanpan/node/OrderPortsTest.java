package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.exec.BadLineException;
import io.suanpan.node.exec.Script;
import io.suanpan.node.exec.ScriptClock;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.StandaloneNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders at the ports of a node: with keys, under older rules, and through a crash. */
class OrderPortsTest {
    private static final String ACCOUNTS = json("[{'op':'open_account','id':1,'ledger':156,'code':1},"
        + "{'op':'open_account','id':2,'ledger':156,'code':1}]");
    private static final String PAY = json("{'op':'pay_order','scope':'a','number':'N/1','payer':1,'payee':2,'amount':100}");
    private static final String REFUND = json("{'op':'refund_order','scope':'a','order_number':'N/1','number':'R-1','amount':30}");
    private static final String LOOKUP = json("{'op':'lookup_order','scope':'a','number':'N/1'}");
    private static final String ORDER = "/v1/orders/N%2F1?scope=a";
    private static final String SEARCH = "/v1/transfers?reference=N%2F1";
    private static final String STATEMENT = "/v1/accounts/1/transfers";

    @TempDir
    private Path home;
    private KeyFile keys;
    private String operator;

    @BeforeEach
    void createKeys() throws IOException {
        keys = new KeyFile(home.resolve("keys"));
        operator = keys.create("operator", Role.OPERATE);
    }

    @Test
    void shouldShowAKeyWithScopesNoOtherOrder() throws IOException {
        final String shop = key("shop", Role.TRANSACT, "accounts=1-99 scopes=a,%E5%BA%97+1%2C2");
        final String reader = key("reader", Role.READ, "accounts=1-99 scopes=a");
        final String other = key("other", Role.AUDIT, "accounts=1-99 scopes=b");
        final NodeSettings settings = NodeSettings.read(ServingNode.settings(home));
        final Path data = home.resolve("data");
        try (StandaloneNode node = new StandaloneNode(new EngineOpening(settings).keptIn(data, Durability.PROCESS).open(), settings, data);
            KeyedPorts ports = new KeyedPorts(node, new Keys(keys))) {
            ports.overHttp(operator, ACCOUNTS);
            assertEquals("ok", ports.overTcp(shop, KeyedPorts.batch(PAY.replace("}", ",\"capture\":false}")), 0));
            assertEquals("ok", ports.overHttp(shop, PAY.replace("\"a\"", "\"店 1,2\"")));
            assertEquals("out_of_bounds", ports.overHttp(shop, PAY.replace("\"a\"", "\"b\"")));
            assertSays(ports.http(shop, "/v1/orders/N%2F1/cancel", "{}").body(), "out_of_bounds");
            assertEquals("ok", ports.overTcp(reader, KeyedPorts.batch(LOOKUP), KeyedPorts.LOCAL));
            assertEquals(KeyedPorts.REFUSED, ports.overTcp(reader, KeyedPorts.batch(REFUND), 0));
            assertEquals("out_of_bounds", ports.overTcp(other, KeyedPorts.batch(LOOKUP), KeyedPorts.LOCAL));
            final String id = FlatJson.of(ports.http(reader, ORDER, null).body()).get("id");
            for (final String path : List.of(ORDER, SEARCH, STATEMENT, "/v1/accounts/1/balances", "/v1/holds", "/v1/transfers/" + id)) {
                assertSays(ports.http(operator, path, null).body(), id);
                final String hidden = ports.http(other, path, null).body();
                assertFalse(hidden.contains(id) || hidden.contains("N/1"), hidden);
            }
            assertEquals(403, ports.http(other, "/v1/events", null).statusCode());
        }
    }

    @Test
    void shouldRefuseOrdersUnderVersion3() throws IOException {
        final String shop = key("shop", Role.TRANSACT, "accounts=1-99 scopes=a");
        final String rule = json("{'op':'set_rule','rule':'r','fees':[{'credit_account_id':2,'code':2,'kept':true}]}");
        try (Suanpan engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(1_000).holds(10))
            .state(empty -> empty.rules(RulesVersion.V3)));
            KeyedPorts ports = new KeyedPorts(new Node(engine, Durability.MEMORY), new Keys(keys))) {
            for (final String command : List.of(PAY, LOOKUP, rule)) {
                final Script script = new Script(ports.node, null, new ByteArrayInputStream(command.getBytes(StandardCharsets.UTF_8)),
                    OutputStream.nullOutputStream()).on(ports.node, 0);
                List.of(ports.overHttp(operator, command), ports.overTcp(operator, KeyedPorts.batch(command), 0),
                    assertThrows(BadLineException.class, script::run).getMessage())
                    .forEach(answer -> assertSays(answer, FlatJson.of(command).get("op") + ": ", "needs newer"));
            }
            assertSays(ports.http(operator, ORDER, null).body(), "needs newer");
            assertSays(assertThrows(IllegalArgumentException.class, () -> engine.execute(OrderCall.cancel("1").build())).getMessage(),
                "needs newer");
            assertEquals(Submission.MALFORMED, ports.node.host().read(KeyedPorts.batch(LOOKUP), null), "as a follower reads");
            assertSays(ports.http(shop, "/v1/names", null).body(), "not_ready");
            assertSays(ports.overTcp(shop, KeyedPorts.batch(ACCOUNTS), 0), "3 ", "replays");

            engine.execute(Command.of(Operation.UPGRADE).id(RulesVersion.V4.number()).build());
            ports.overHttp(shop, ACCOUNTS);
            assertEquals("ok", ports.overHttp(shop, PAY));
        }
    }

    @Test
    void shouldTakeTheThirdStateOfIncludesFeesOnlyUnderVersion8() throws IOException {
        final String fact = REFUND.replace("}", json(",'by_channel':true}"));
        final String excluded = fact.replace("}", json(",'includes_fees':false}"));
        try (Suanpan engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(1_000).holds(10))
            .state(empty -> empty.rules(RulesVersion.V7)));
            KeyedPorts ports = new KeyedPorts(new Node(engine, Durability.MEMORY), new Keys(keys))) {
            ports.overHttp(operator, ACCOUNTS);
            ports.overHttp(operator,
                json("{'op':'set_rule','rule':'r','fees':[{'credit_account_id':2,'code':2,'fixed':9,'on_top':true}]}"));
            assertEquals("ok", ports.overHttp(operator, PAY.replace("}", json(",'rule':'r'}"))));
            assertSays(ports.overHttp(operator, excluded), "refund_order: ", "needs newer");

            engine.execute(Command.of(Operation.UPGRADE).id(RulesVersion.V8.number()).build());
            assertSays(ports.http(operator, "/v1/commands", fact).body(), "'amount_is_ambiguous'", "'detail':'add includes_fees");
            assertEquals("ok", ports.overHttp(operator, excluded));
        }
    }

    /** The compatibility tests will send this script to the next release. */
    @Test
    @Tag(Campaign.LONG)
    void shouldBookEveryCallOfTheRandomScript() throws Exception {
        final String script = new OrderScript(Seeds.next(OrderPortsTest.class), RulesVersion.NEWEST).next(20_000, "");
        final ScriptClock clock = new ScriptClock();
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Suanpan engine = Suanpan.open(
            new SuanpanContext().clock(clock).ledger(new LedgerContext().accounts(10).transfers(300_000).holds(20_000)))) {
            new Script(engine::submit, clock, new ByteArrayInputStream(script.getBytes(StandardCharsets.UTF_8)), out).run();
        }
        final Set<String> booked = Pattern.compile("\"op\":\"(\\w+)\"[^{}]*\"result\":\"ok\"").matcher(out.toString(StandardCharsets.UTF_8))
            .results().map(call -> call.group(1)).collect(Collectors.toSet());
        Stream.of(Operation.values()).filter(operation -> operation.layout() == Operation.Layout.ORDER)
            .forEach(call -> assertTrue(booked.contains(call.text()), call.text()));
    }

    /** The payment is in a snapshot, and its refund only in the journal. */
    @Test
    @Tag(Campaign.LONG)
    void shouldKeepAnOrderThroughClosedBooksAndAKill() throws IOException {
        final Path data = home.resolve("data");
        try (ServingNode node = new ServingNode(home, data)) {
            node.post(ACCOUNTS);
            assertSays(post(node, "/v1/orders", PAY), "'state':'paid'");
            assertSays(post(node, "/v1/snapshots", ""), "sequence");
            assertSays(post(node, "/v1/books?action=close", ""), "'closed':true");
            assertSays(post(node, "/v1/orders/N%2F1/refunds", REFUND), "read_only");
            assertSays(node.get(ORDER).body(), "'state':'paid'");
            assertSays(post(node, "/v1/commands?resend=true", "[" + PAY + "," + REFUND + "," + LOOKUP + "]"), "'exists'", "'timeline'");
            assertSays(node.get("/metrics").body(), "'pay_order'", "'refund_order'", "'lookup_order'");
        }
        try (ServingNode node = new ServingNode(home, data)) {
            assertSays(node.get(ORDER).body(), "'refunded':30", "'number':'R-1'");
            assertSays(node.get(SEARCH).body(), "'reference':'N/1'");
            assertSays(node.get(STATEMENT).body(), "'reference':'N/1'", "'reference':'R-1'");
        }
        final Program.Ended resent = new Program(home).input(REFUND + "\n" + REFUND.replace("R-1", "R-2"))
            .run("exec", "--resend", "--config", ServingNode.settings(home).toString(), "--data", data.toString());
        assertSays(resent.out() + resent.err(), "'exists'", "'refunded':60");
    }

    private String key(final String name, final Role role, final String bounds) throws IOException {
        return keys.createWithin(name, role, 0, null, Bounds.parse(bounds));
    }

    private static String post(final ServingNode node, final String path, final String body) throws IOException {
        return node.send(node.request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(body))).body();
    }

    private static void assertSays(final String answer, final String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(answer.contains(json(part)), () -> part + " is not in " + answer));
    }

    private static String json(final String text) {
        return text.replace('\'', '"');
    }
}
