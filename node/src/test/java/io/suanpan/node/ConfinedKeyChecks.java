package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.access.Wire;
import io.suanpan.client.Account;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.client.UnansweredException;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.keys.Signatures;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Keys with bounds at both ports of a ledger in any role: each operation and each route, inside and outside. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ConfinedKeyChecks {
    static final String SETTINGS = """
        ledger { accounts = 100, transfers = 1000, holds = 100 }
        node { warn-free-bytes = 2 MiB, reserve-free-bytes = 1 MiB }
        """;

    private static final String SHOP = "ledgers=156 account-codes=1-2 max-amount=5000";
    /** Name, role and bounds, in the order of their numbers. */
    private static final List<String> KEYS = List.of("alice operate ", "free transact ", "shop transact " + SHOP + " guarded-only",
        "next transact " + SHOP + " guarded-only", "till transact " + SHOP + " rules=standard guarded-only",
        "rival transact account-codes=3", "guarded transact guarded-only", "coded transact account-codes=1 codes=1",
        "auditor audit accounts=100-199", "yuan audit ledgers=156",
        "many transact account-codes=" + IntStream.range(1_000, 1_046).mapToObj(id -> id + ",").collect(Collectors.joining()) + "1,5",
        "scoped transact accounts=100-199 scopes=a", "gateway transact ledgers=156 needs-scope needs-rule channel-facts",
        "plain transact no-disputes", "no-scopes transact accounts=100-199", "no-accounts transact scopes=a",
        "blind audit scopes=a", "confirmer transact " + SHOP + " confirmations");
    /** Routes that show no account, payment or count. */
    private static final Pattern NEUTRAL = Pattern.compile("/health/.*|/metrics|/openapi.json|/v1/(rules|stop-notice|nights)");
    private static final int BATCH = 5_000;
    /** In campaigns, enough to push the first records out of memory. */
    private static final int FILLERS = Campaign.size(BATCH, 350_000);

    final Map<String, String> texts = new HashMap<>();
    /** The first takes commands. */
    final List<KeyedPorts> ports = new ArrayList<>();
    Path home;
    private final List<WatchedNode> nodes = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService looker = Executors.newSingleThreadScheduledExecutor();

    /** Opens the nodes of the ledger, below {@link #home}. */
    abstract void open(Consumer<WatchedNode> opened) throws IOException;

    @BeforeAll
    void start(@TempDir final Path directory) throws IOException {
        home = directory;
        final KeyFile file = new KeyFile(home.resolve("keys"));
        for (final String key : KEYS) {
            final String[] parts = key.split(" ", 3);
            texts.put(parts[0],
                file.createWithin(parts[0], Role.valueOf(parts[1].toUpperCase(Locale.ROOT)), 0, null, Bounds.parse(parts[2])));
        }
        open(nodes::add);
        final var unused = looker.scheduleWithFixedDelay(() -> nodes.forEach(node -> node.look(0)), 0, 50, TimeUnit.MILLISECONDS);
        Await.until("all are ready", () -> nodes.stream().allMatch(node -> node.obstacle() == null));
        ports.add(new KeyedPorts(nodes.stream().filter(WatchedNode::leads).findFirst().orElseThrow(), new Keys(file)));
        for (final WatchedNode follower : nodes.stream().filter(node -> !node.leads()).limit(1).toList()) {
            ports.add(new KeyedPorts(follower, new Keys(file)));
        }
        for (final String line : ShortCommands.lines("keys/accounts.txt")) {
            assertEquals("ok", send("alice", line), line);
        }
    }

    @AfterAll
    void stop() throws InterruptedException {
        looker.shutdown();
        assertTrue(looker.awaitTermination(Await.DEADLINE_S, TimeUnit.SECONDS));
        CloseHelper.closeAll(ports);
        CloseHelper.closeAll(nodes);
        ports.clear();
        nodes.clear();
    }

    NodeSettings settings(final String more) throws IOException {
        return NodeSettings.read(Files.writeString(home.resolve("suanpan.conf"), SETTINGS + more));
    }

    String send(final String key, final String commands) {
        return ports.get(0).overHttp(texts.get(key), ShortCommands.json(commands));
    }

    private static List<String[]> table(final String name, final String digit) throws IOException {
        return ShortCommands.lines("keys/" + name).stream().map(line -> line.replace("%", digit).split(" *\\| *", -1)).toList();
    }

    private void awaitFollowers() {
        final long sequence = ports.get(0).node.status().sequence();
        Await.until("all have applied " + sequence, () -> nodes.stream().allMatch(node -> node.status().sequence() >= sequence));
    }

    private static void require(final List<String[]> rows, final Function<String[], String> result) {
        assertEquals("", rows.stream().map(row -> Map.entry(row, result.apply(row))).filter(got -> !got.getValue().equals(got.getKey()[2]))
            .map(got -> String.join(" | ", got.getKey()) + ", but is " + got.getValue() + '\n').collect(Collectors.joining()));
    }

    private String overTcp(final KeyedPorts target, final String[] row, final int options) {
        return target.overTcp(texts.get(row[0]), KeyedPorts.batch(ShortCommands.json(row[1])), options);
    }

    @Test
    @Order(1)
    void shouldKeepEachOperationWithinBoundsOverHttp() throws IOException {
        final List<String[]> rows = table("bounds.table", "1");
        require(rows, row -> send(row[0], row[1]));
        for (final Operation operation : Stream.of(Operation.values()).filter(one -> !one.isOfNodes()).toList()) {
            final Set<String> results = rows.stream().filter(row -> (row[1] + ' ').startsWith(operation.text() + ' '))
                .filter(row -> !List.of("alice", "free").contains(row[0])).map(row -> row[2]).collect(Collectors.toSet());
            assertTrue(results.equals(Set.of(KeyedPorts.REFUSED)) || results.containsAll(Set.of("ok", "out_of_bounds")),
                "bounds.table must try " + operation.text() + " inside and outside");
        }
    }

    @Test
    @Order(2)
    void shouldKeepEachOperationWithinBoundsOverTcp() throws IOException {
        require(table("bounds.table", "2"), row -> overTcp(ports.get(0), row, 0));
    }

    @Test
    @Order(3)
    void shouldKeepLocalReadsWithinBounds() throws IOException {
        awaitFollowers();
        final List<String[]> reads = table("bounds.table", "2").stream()
            .filter(row -> row[1].matches("(lookup_|find_|account_|balances_|trial_).*") && !row[1].endsWith("2070")).toList();
        ports.forEach(each -> require(reads, row -> overTcp(each, row, KeyedPorts.LOCAL)));
    }

    @Test
    @Order(3)
    void shouldKeepEachRouteWithinBounds() throws IOException {
        awaitFollowers();
        final ApiDescription api = new ApiDescription(ports.get(0).http("", "/openapi.json", null).body());
        final Set<String> others = new TreeSet<>(api.part("paths").keySet());
        for (final String[] row : table("routes.table", "")) {
            final String route = row[1].replaceAll("\\?.*", "").replaceAll("/[\\d-]+", "/{id}");
            others.remove(route);
            for (final KeyedPorts each : ports) {
                final HttpResponse<String> answer = each.http(texts.get(row[0]), row[1], null);
                final String shown = String.join(" | ", row) + ": " + answer.body();
                assertEquals(Integer.parseInt(row[2]), answer.statusCode(), shown);
                assertTrue(answer.body().contains(row[3]) && (row[4].isEmpty() || !answer.body().contains(row[4])), shown);
                api.requireDescribed(route, "get", answer);
            }
        }
        for (final KeyedPorts each : ports) {
            assertEquals(200, each.http(texts.get("scoped"), "/v1/orders/O1?scope=a", null).statusCode());
            assertEquals(403, each.http(texts.get("rival"), "/v1/orders/O1?scope=a", null).statusCode());
        }
        others.removeIf(route -> route.equals("/v1/commands") || route.startsWith("/v1/orders")); // bounds.table has their commands
        others.addAll(List.of("/v1/cluster/history", "/v1/cluster/history/files", "/v1/cluster/backup", "/v1/cluster/books",
            "/v1/cluster/books/journal/1/9/0", "/v1/cluster/site"));
        for (final String route : others) {
            assertEquals(!NEUTRAL.matcher(route).matches(),
                ports.get(0).http(texts.get("yuan"), route, null).body().contains("suanpan:out_of_bounds"), route);
            assertEquals(route.startsWith("/v1/") || route.equals("/metrics") ? 403 : 405,
                ports.get(0).http(texts.get("shop"), route, "{}").statusCode(), route);
        }
    }

    @Test
    @Order(3)
    void shouldGiveAKeyWithOnlyAccountsOrOnlyScopesNothingElse() throws IOException {
        for (final String[] row : table("bounds.table", "3").stream().filter(row -> !row[2].equals(KeyedPorts.REFUSED)).toList()) {
            final boolean isRead = row[1].matches("(lookup_|find_|account_|balances_|trial_).*");
            for (final String key : isRead ? List.of("blind") : List.of("no-scopes", "no-accounts")) {
                final String cure = key.equals("no-scopes") ? "but no --scopes" : "but no --accounts";
                final String overTcp = overTcp(ports.get(0), new String[] {key, row[1]}, 0);
                assertTrue(send(key, row[1]).contains(cure) && overTcp.startsWith("6 ") && overTcp.contains(cure), row[1] + ": " + overTcp);
            }
        }
        for (final KeyedPorts each : ports) {
            for (final String[] row : table("routes.table", "")) {
                assertEquals(403, each.http(texts.get("blind"), row[1], null).statusCode(), row[1]);
            }
            assertEquals(403, each.http(texts.get("no-scopes"), "/v1/orders/N/cancel?scope=b", "{}").statusCode());
        }
        assertEquals("ok", send("no-scopes", "account_transfers account_id=101"));
    }

    @Test
    @Order(3)
    void shouldLetAShopOpenNoSourceOfMoney() {
        final String open = "{\"op\":\"open_account\",\"id\":198,\"ledger\":156,\"code\":1%s}";
        final String guard = ",\"flags\":[\"debits_must_not_exceed_credits\"]";
        for (final String more : List.of("", guard + ",\"credit_limit\":1", ",\"flags\":[\"credits_must_not_exceed_debits\"]", guard)) {
            final String answer = ports.get(0).http(texts.get("scoped"), "/v1/commands", open.formatted(more)).body();
            assertTrue(answer.contains(more.equals(guard) ? "\"ok\"" : "\"out_of_bounds\""), answer);
        }
    }

    @Test
    @Order(3)
    void shouldTellTheRoomOfTheTablesOnlyToKeysThatCanImport() {
        final CommandBatch frame = KeyedPorts.batch(ShortCommands.json("lookup_account id=1"));
        for (final String key : List.of("scoped", "no-scopes", "no-accounts", "yuan", "gateway", "free")) {
            final String room = ports.get(0).overTcp(texts.get(key), frame, Wire.ROOM);
            assertTrue(room.startsWith(key.equals("gateway") || key.equals("free") ? "0 100 " : "0 0 0 0 0 0 "), key + ": " + room);
        }
    }

    @Test
    @Order(3)
    void shouldTellTheJavaClientWhoDidIt() {
        awaitFollowers();
        try (SuanpanClient client = ports.get(0).client(texts.get("shop"))) {
            assertEquals(3, client.execute(Account.read(111)).key());
            assertEquals(3, client.execute(Transfer.read(new UUID(0, 1_010))).key());
            final Transfer declined = client.execute(Transfer.read(new UUID(0, 1_013)));
            assertEquals(List.of(Reason.DECLINED, 3, 0L), List.of(declined.result(), declined.key(), declined.refunded()));
            assertEquals(List.of(new UUID(0, 1_021)), client.execute(Transfer.search("BOTH-1")).stream().map(Transfer::id).toList());
            assertEquals(List.of(), client.execute(Transfer.search("R-1")));
            assertThrows(UnansweredException.class, () -> client.execute(Account.read(200)));
            assertThrows(UnansweredException.class, () -> client.execute(Transfer.read(new UUID(0, 1_020))));
        }
    }

    @Test
    @Order(4)
    void shouldTakeNoKeyAndNoBoundsFromAClient() {
        final String json = ShortCommands.json("transfer id=900 from=1 to=101 amount=1");
        final KeyedPorts first = ports.get(0);
        for (final String key : List.of("shop", "free", "alice")) {
            for (final Bounds bounds : List.of(Bounds.NONE, Bounds.parse("accounts=1-999"))) {
                final CommandBatch forged = KeyedPorts.batch(json);
                Signatures.sign(forged, 1 | KeyFrames.OPERATOR, bounds);
                assertTrue(first.overTcp(texts.get(key), forged, 0).startsWith("1 header:"));
            }
            assertEquals(400, first.http(texts.get(key), "/v1/commands", json.replace("}", ",\"key\":1}")).statusCode());
        }
        assertEquals("not_found", send("alice", "lookup_transfer id=900"));
    }

    @Test
    @Order(4)
    void shouldLetAConfinedKeyActOnWhatWasSentAgainForIt() {
        for (final String resend : List.of("true", "own")) {
            final String id = resend.equals("true") ? "91" : "92";
            final String answer = ports.get(ports.size() - 1).http(texts.get("alice"), "/v1/commands?resend=" + resend,
                ShortCommands.json("hold id=" + id + "0 from=101 to=102 amount=1")).body();
            assertTrue(answer.contains("\"result\":\"ok\""), answer);
            assertEquals(resend.equals("true") ? "ok" : "out_of_bounds", send("shop", "release id=" + id + "1 hold_id=" + id + "0"));
            assertEquals(403, ports.get(0).http(texts.get("free"), "/v1/commands?resend=" + resend, "[]").statusCode());
        }
    }

    @Test
    @Order(4)
    void shouldShowTheKeyOfADeclineInNoOtherField() {
        send("shop", "hold id=931 from=101 to=177 amount=1");
        send("shop", "transfer id=932 from=101 to=177 amount=1");
        try (SuanpanClient client = ports.get(0).client(texts.get("shop"))) {
            for (final int id : List.of(931, 932)) {
                final Transfer read = client.execute(Transfer.read(new UUID(0, id)));
                assertEquals(List.of(Reason.DECLINED, 3, 0L, new UUID(0, 0)),
                    List.of(read.result(), read.key(), read.refunded(), read.otherId()));
                final String json = ports.get(0).http(texts.get("shop"), "/v1/transfers/" + id, null).body();
                assertTrue(json.contains("\"key\":3") && !json.matches("(?s).*(overcapture_bps|refunded).*"), json);
            }
        }
    }

    @Test
    @Order(4)
    void shouldNeedRoomForTheBounds() {
        final String[] reads = new String[CommandBatch.MAX_COMMANDS];
        Arrays.fill(reads, "{\"op\":\"lookup_account\",\"id\":101}");
        final HttpResponse<String> full = ports.get(0).http(texts.get("shop"), "/v1/commands", Arrays.toString(reads));
        assertEquals(413, full.statusCode());
        assertTrue(full.body().contains("can have 8189 commands"), full::body);
        assertEquals("ok", ports.get(0).overHttp(texts.get("shop"), Arrays.toString(Arrays.copyOf(reads, reads.length - 1))));
    }

    @Test
    @Order(6)
    void shouldPayTheOrdersOfConfinedKeysByTheQuickPath() {
        awaitFollowers();
        final long before = ports.get(0).node.host().progress().paidQuickly();
        assertEquals("ok", send("scoped", "pay_order scope=a number=QUICK-1 payer=101 payee=102 amount=9"));
        assertEquals("ok", overTcp(ports.get(0), new String[] {"shop", "pay_order number=QUICK-2 payer=101 payee=102 amount=9"}, 0));
        Await.until("all have paid both quickly",
            () -> nodes.stream().allMatch(node -> node.host().progress().paidQuickly() == before + 2));
    }

    @Test
    @Order(5)
    void shouldKnowTheKeysOfOldRecords() {
        final CommandBatch fillers = CommandBatch.onHeap(BATCH);
        for (int first = 10_000; first < 10_000 + FILLERS; first += BATCH) {
            fillers.clear();
            IntStream.range(first, first + BATCH).forEach(
                id -> fillers.transfer(Operation.TRANSFER).idLo(id).debitAccountId(1).creditAccountId(9).amount(1).ledger(156).code(1));
            assertEquals("ok", ports.get(0).overTcp(texts.get("free"), fillers, 0));
        }
        assertTrue(FILLERS == BATCH || ports.get(0).node.status().transfers() < FILLERS, "the first records have left memory");
        awaitFollowers();
        for (final KeyedPorts each : ports) {
            final String statement = each.http(texts.get("shop"), "/v1/accounts/104/transfers", null).body();
            assertTrue(statement.contains("\"key\":3,\"key_name\":\"shop\""), statement);
            assertTrue(each.http(texts.get("shop"), "/v1/transfers/1006", null).body().contains("\"key_name\":\"alice\""));
            assertEquals(403, each.http(texts.get("shop"), "/v1/transfers/2020", null).statusCode());
            assertFalse(each.http(texts.get("shop"), "/v1/transfers?reference=BOTH-2", null).body().contains("2020\""));
        }
        assertEquals("out_of_bounds", send("shop", "refund id=901 original_id=2006"), "an operator has made it");
        assertEquals("out_of_bounds", send("shop", "refund id=901 original_id=1020"));
        assertEquals("ok", send("shop", "refund id=901 original_id=2010 amount=1"));
        assertEquals("exists", send("next", "transfer id=1010 from=101 to=102 amount=5000"));
    }
}
