package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderList;
import io.suanpan.client.OrderName;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.DisputeSearch;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.StandaloneNode;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists of orders and facts of the channel, at both ports of a node with a history. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OrderListTest {
    private static final LocalDate FIRST_DAY = LocalDate.of(2026, 11, 10);
    private static final String SHOP = "3f2b8c1e-9d4a-4e7b-a1c6-5d0e7f8a9b21";
    /** More than one page reads of a statement. */
    private static final int MANY = 2_100;
    private static final Pattern NUMBER = Pattern.compile("\"number\":\"(\\w+)\",\"(?:result|state)");
    private static final Pattern NEXT = Pattern.compile("\"next\":\"([^\"]+)\"");

    private final Map<String, String> keys = new HashMap<>();
    private WatchedNode node;
    private KeyedPorts ports;
    private SuanpanClient client;

    @BeforeAll
    void trade(@TempDir final Path home) throws IOException {
        final KeyFile file = new KeyFile(home.resolve("keys"));
        keys.put("all", file.createWithin("all", Role.OPERATE, 0, null, Bounds.NONE));
        keys.put("shop", file.createWithin("shop", Role.READ, 0, null, Bounds.parse("accounts=1-99 scopes=" + SHOP)));
        keys.put("other", file.createWithin("other", Role.READ, 0, null, Bounds.parse("accounts=4")));
        final NodeSettings settings = NodeSettings.parse(ConfinedKeyChecks.SETTINGS.replace("1000", "20000"));
        final Path data = home.resolve("data");
        node = new StandaloneNode(new EngineOpening(settings).keptIn(data, Durability.PROCESS).open(), settings, data);
        ports = new KeyedPorts(node, new Keys(file));
        client = ports.client(keys.get("all"));
        IntStream.rangeClosed(1, 12).forEach(id -> send("open_account id=" + id));
        send("day_cut flags=[far_ahead] book_date=" + FIRST_DAY);
        succeed(OrderCommand.pay("A", 1, 2, 100).scope(SHOP), OrderCommand.pay("B", 1, 2, 100), OrderCommand.refund("B", "R").amount(1),
            OrderCommand.pay("C", 1, 2, 100).authorize(0), OrderCommand.fail("C"));
        send("day_cut book_date=" + FIRST_DAY.plusDays(1));
        succeed(OrderCommand.pay("C", 3, 2, 100).attempt(2), OrderCommand.pay("D", 100).payer(1, 60).payer(3, 40).payee(2, 100),
            OrderCommand.dispute("A", "X").scope(SHOP), OrderCommand.pay("OLD", 1, 4, 1));
        send("transfer reference=E from=1 to=2 amount=5");
        send("transfer id=77 from=1 to=2 amount=5");
        send("day_cut book_date=" + FIRST_DAY.plusDays(2));
        IntStream.range(0, MANY).mapToObj(i -> client.submit(OrderCommand.pay("N" + i, 1, 4, 1))).toList().forEach(CompletableFuture::join);
    }

    @AfterAll
    void stop() {
        CloseHelper.closeAll(client, ports, node);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # key | account | state | days after the first | orders
        all   | 2 |                 |   |   | E D C B A
        all   | 3 |                 |   |   | D C
        all   | 2 | PAID            |   |   | E D C
        all   | 2 | PARTLY_REFUNDED |   |   | B
        all   | 2 | DISPUTED        | 0 | 0 | A
        all   | 2 |                 | 0 | 0 | B A
        all   | 2 |                 | 1 |   | E D C
        all   | 2 |                 | 2 |   | ''
        all   | 4 |                 |   | 1 | OLD
        shop  | 2 |                 |   |   | A
        shop  | 4 |                 |   |   | ''
        """)
    void shouldListTheSameAtBothPorts(final String key, final long account, final OrderState state, final Integer from, final Integer to,
        final String numbers) {
        final OrderList list = OrderList.of(account).limit(2);
        final StringBuilder query = new StringBuilder("limit=2&account_id=" + account);
        if (state != null) {
            list.state(state);
            query.append("&state=").append(state.name().toLowerCase(Locale.ROOT));
        }
        if (from != null) {
            list.fromDate(FIRST_DAY.plusDays(from));
            query.append("&from_date=").append(FIRST_DAY.plusDays(from));
        }
        if (to != null) {
            list.toDate(FIRST_DAY.plusDays(to));
            query.append("&to_date=").append(FIRST_DAY.plusDays(to));
        }
        assertEquals(numbers, String.join(" ", overHttp(key, query.toString())));
        assertEquals(numbers, String.join(" ", overTcp(key, list).stream().map(OrderRecord::number).toList()));
    }

    @Test
    void shouldHaveEachOrderOfALongListOnce() {
        final List<String> all = Stream.concat(IntStream.range(0, MANY).mapToObj(i -> "N" + (MANY - 1 - i)), Stream.of("OLD")).toList();
        assertEquals(all, overHttp("all", "account_id=4"));
        assertEquals(all, overTcp("all", OrderList.of(4)).stream().map(OrderRecord::number).toList());
    }

    @Test
    void shouldHaveEachOrderOnceWhileOrdersChange() {
        succeed(OrderCommand.pay("RETRIED", 7, 8, 9).authorize(0), OrderCommand.fail("RETRIED"), OrderCommand.pay("TWICE", 7, 8, 9),
            OrderCommand.dispute("TWICE", "1").amount(1));
        send("hold id=78 from=7 to=8 amount=5");
        client.execute(Command.capture(DerivedIds.of(78)).id(DerivedIds.of("transfer", "WALLET", 1)).reference("WALLET"));
        send("transfer id=79 reference=TWICE from=7 to=8 amount=5");
        succeed(OrderCommand.dispute("TWICE", "2").amount(1));
        final OrderList all = client.execute(OrderList.of(8).limit(1)).next();
        final String next = NEXT.matcher(ports.http(keys.get("all"), "/v1/orders?account_id=8&limit=1", null).body()).results().findFirst()
            .orElseThrow().group(1);

        succeed(OrderCommand.pay("RETRIED", 7, 8, 9).attempt(2));

        assertEquals(List.of("TWICE", "RETRIED"), overTcp("all", all).stream().map(OrderRecord::number).toList());
        assertEquals(List.of("TWICE", "RETRIED"), overHttp("all", "account_id=8&next=" + next));
        assertEquals(List.of("RETRIED", "WALLET", "TWICE"), overHttp("all", "account_id=8&limit=1"));
        assertEquals(List.of("TWICE"), overHttp("all", "account_id=8&limit=1&state=disputed&own=true"));
    }

    /** Only the campaign pushes them out of the memory. */
    @Test
    @Tag(Campaign.SCALED)
    void shouldFindOldOrdersOnTheFirstPage() {
        succeed(OrderCommand.pay("OPEN", 9, 10, 9).authorize(0), OrderCommand.pay("FOUGHT", 9, 10, 9).authorize(0),
            OrderCommand.capture("FOUGHT", "C"), OrderCommand.dispute("FOUGHT", "D"));
        final int thousands = Campaign.size(10, 400);
        for (int part = 0; part < thousands; part++) {
            final Batch batch = new Batch();
            IntStream.range(1_000 * part, 1_000 * (part + 1)).forEach(i -> batch.add(OrderCommand.pay("M" + i, 9, 10, 1)));
            client.execute(batch);
        }

        Map.of(OrderState.AUTHORIZED, "OPEN", OrderState.DISPUTED, "FOUGHT").forEach((state, number) -> {
            final OrderList.Page page = client.execute(OrderList.of(10).state(state).own());
            assertEquals(List.of(number), page.orders().stream().map(OrderRecord::number).toList());
            assertNull(page.next());
        });
        assertTrue(node.history().written() == 0 || node.history().disputes(10, Long.MAX_VALUE, 9).ids().size() == 1);
        if (node.history().written() > 0) {
            final List<Id128> indexed = node.history().disputes(RecordHistory.ALL_ACCOUNTS, Long.MAX_VALUE, 99).ids();
            assertTrue(indexed.size() >= 2 && disputesWithoutIndex().containsAll(indexed), indexed::toString);
        }
        final OrderList.Page ofAll = client.execute(OrderList.disputed());
        assertTrue(ofAll.orders().stream().map(OrderRecord::number).toList().containsAll(List.of("FOUGHT", "A")));
        assertNull(ofAll.next());
        assertEquals("C B A", attempts("to_date=" + FIRST_DAY));
        assertEquals("E OLD D D C", attempts("from_date=" + FIRST_DAY.plusDays(1) + "&to_date=" + FIRST_DAY.plusDays(1)));
        assertEquals("FOUGHT OPEN", attempts("kind=eventful&account_id=10"));
    }

    @Test
    void shouldFindTheHoldAndTheDisputeOfAnotherPayeeBehindManyOrders() {
        IntStream.rangeClosed(21, 23).forEach(id -> client.execute(Command.openAccount(id).ledger(156).code(1)));
        succeed(OrderCommand.pay("HALF", 2).payer(21, 2).payee(22, 1).payee(23, 1).authorize(0),
            OrderCommand.capture("HALF", "C").payee(22),
            OrderCommand.pay("THEIRS", 2).payer(21, 2).payee(22, 1).payee(23, 1), OrderCommand.dispute("THEIRS", "D").payee(23));
        IntStream.range(0, 3).forEach(part -> client.execute(sales(part, false)));
        assertEquals("THEIRS", client.execute(OrderList.of(22).state(OrderState.DISPUTED)).orders().get(0).number());
        IntStream.range(3, 6).forEach(part -> client.execute(sales(part, true)));
        assertEquals("HALF", client.execute(OrderList.of(22).state(OrderState.AUTHORIZED)).orders().get(0).number());
        assertEquals(List.of("THEIRS"), overHttp("all", "account_id=22&state=disputed"));
    }

    @Test
    void shouldListEachOpenDisputeOfAllAccountsOnce() {
        IntStream.rangeClosed(31, 34).forEach(id -> client.execute(Command.openAccount(id).ledger(156).code(1)));
        Stream.of("ALLCART", "ALLWON", "ALLLOST").forEach(number -> succeed(
            OrderCommand.pay(number, 8).payer(31, 8).payee(32, 4).payee(33, 4), OrderCommand.dispute(number, "D").amount(2).fee(1, 34)));
        succeed(OrderCommand.winDispute("ALLWON", "D"), OrderCommand.loseDispute("ALLLOST", "D"), OrderCommand.pay("ALLONE", 33, 34, 1),
            OrderCommand.dispute("ALLONE", "D"), OrderCommand.dispute("ALLCART", "E").payee(33));

        final List<String> open = overHttp("all", "state=disputed&limit=1");
        assertEquals(List.of("ALLONE", "ALLCART", "A"), open.stream().filter(number -> number.startsWith("A")).toList());
        assertEquals(open, overTcp("all", OrderList.disputed()).stream().map(OrderRecord::number).toList());
        assertEquals("ALLLOST", overHttp("all", "state=charged_back").getFirst());
        assertEquals(List.of("A"), overHttp("shop", "state=disputed"));
        assertEquals(List.of(), overHttp("other", "state=disputed"));
    }

    @Test
    void shouldShowEachPayeeItsFiguresInABatchAndFindTheCartByItsChannel() {
        IntStream.rangeClosed(41, 44).forEach(id -> client.execute(Command.openAccount(id).ledger(156).code(1)));
        succeed(OrderCommand.pay("PLAIN", 41, 42, 1));
        client.execute(Command.setRule("tenth", Fee.to(44, 2).ratePpm(100_000)));
        final List<Outcome> paid = client.execute(new Batch()
            .add(Command.pay("tenth").id(4_100).debitAccountId(41).creditAccountId(42).amount(50).ledger(156).code(1))
            .add(OrderCommand.pay("CART1", 300).payer(41, 300).payee(42, 100, "tenth").payee(43, 200).scope(SHOP).channel(41, "P 1"))
            .add(OrderCommand.refund("PLAIN", "R"))
            .add(OrderCommand.dispute("CART1", "D").scope(SHOP).payee(42).amount(30).fee(7, 44).metadata(Map.of("k", "v")).channel(41, "N"))
            .add(OrderCommand.loseDispute("CART1", "D").scope(SHOP)));

        assertEquals(List.of("[42 tenth 90, 43 null 200]", "[]", "[42 tenth 53, 43 null 200]"),
            paid.subList(1, 4).stream().map(one -> one.order().payeeFigures().stream()
                .map(payee -> payee.account() + " " + payee.rule() + " " + payee.kept()).toList().toString()).toList());
        assertEquals(253, paid.get(3).order().kept());
        final OrderEvent dispute = client.execute(client.execute(OrderName.find(41, "P 1")).read()).timeline().get(1);
        assertEquals(List.of(41L, "N", Map.of("k", "v")), List.of(dispute.channel(), dispute.channelNumber(), dispute.metadata()));
        assertNull(client.execute(OrderName.find(42, "N")));
        assertEquals(List.of("CART1"), overHttp("shop", "channel=41&channel_number=N"));
        assertEquals(403, ports.http(keys.get("other"), "/v1/orders?channel=41&channel_number=N", null).statusCode());
        final ApiDescription api = new ApiDescription(ports.http("", "/openapi.json", null).body());
        api.requireDescribed("/v1/orders", "get", ports.http(keys.get("all"), "/v1/orders?channel=41&channel_number=N", null));
    }

    private static Batch sales(final int part, final boolean areHeld) {
        final Batch batch = new Batch();
        for (int i = 0; i < 700; i++) {
            final OrderCommand sale = OrderCommand.pay(part + "P" + i, 21, 22, 1);
            batch.add(areHeld ? sale.authorize(0) : sale).add(OrderCommand.capture(part + "P" + i, "C"));
        }
        return batch;
    }

    @Test
    void shouldShowWholeOrdersAsDescribed() {
        final OrderRecord order = overTcp("shop", OrderList.of(2)).get(0);
        assertEquals(List.of(SHOP, 100L, 0L, 2), List.of(order.scope(), order.disputed(), order.kept(), order.timeline().size()));
        new ApiDescription(ports.http("", "/openapi.json", null).body())
            .requireDescribed("/v1/orders", "get", ports.http(keys.get("all"), "/v1/orders?account_id=2&limit=4", null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        all   | state=paid                       | 400 | account_id
        all   | state=disputed&to_date=2026-11-10 | 400 | no dates
        all   | account_id=99                    | 404 | no account
        all   | account_id=2&state=open          | 400 | partly_refunded
        all   | account_id=2&from_date=2026-2-30 | 400 | YYYY-MM-DD
        all   | account_id=2&limit=101           | 400 | 100
        all   | account_id=2&next=abc            | 400 | unchanged
        other | account_id=2                     | 403 | out_of_bounds
        """)
    void shouldRefuse(final String key, final String query, final int status, final String text) {
        final HttpResponse<String> answer = ports.http(keys.get(key), "/v1/orders?" + query, null);
        assertEquals(status, answer.statusCode(), answer::body);
        assertTrue(answer.body().contains(text), answer::body);
    }

    @Test
    void shouldSucceedOnlyWithWhatHoldsNow() {
        final OrderCommand stay = OrderCommand.pay("H", 5, 6, 100).authorize(0);
        succeed(stay, OrderCommand.raise("H", "TIP", 20).metadata(Map.of("arn", "7")), OrderCommand.fail("H"));
        assertEquals(Reason.AUTHORIZATION_FAILED, client.execute(stay).reason());
        final OrderCommand refund = OrderCommand.refund("H", "R").amount(30);
        succeed(OrderCommand.pay("H", 5, 6, 120).attempt(2), refund, OrderCommand.failRefund("H", "R"));
        final Outcome failed = client.execute(refund);
        assertEquals(List.of(Outcome.Status.DECLINED, 2, 0L),
            List.of(failed.status(), failed.order().nextAttempt(), failed.order().refunded()));
        succeed(refund.attempt(2), OrderCommand.dispute("H", "X").despiteRefunds().amount(120), OrderCommand.loseDispute("H", "X"),
            OrderCommand.winDispute("H", "X").round(2).amount(50));
        assertDoesNotThrow(() -> failed.order().kept(), "released programs call it after a payment");
        assertEquals(20, client.execute(OrderRecord.read("H")).kept());
        assertFalse(client.execute(OrderCommand.cancel("H").scope("forgotten")).order().hasArrived());
    }

    /** Reads all records, as a list does with those of an older build. */
    private List<Id128> disputesWithoutIndex() {
        final List<Id128> ids = new ArrayList<>();
        for (long toNs = Long.MAX_VALUE; toNs != 0;) {
            final DisputeSearch search = new DisputeSearch(0, toNs, 1);
            node.lists(lists -> lists.disputes(search));
            ids.addAll(search.found());
            toNs = search.nextNs();
        }
        return ids;
    }

    private String attempts(final String query) {
        final String page = ports.http(keys.get("all"), "/v1/attempts?" + query, null).body();
        if (page.contains("overloaded")) { // the threads of the pages before have not ended yet
            return attempts(query);
        }
        return Stream.concat(Pattern.compile("\"reference\":\"(\\w+)").matcher(page).results().map(found -> found.group(1)),
            NEXT.matcher(page).results().map(next -> attempts(query.replaceAll("&to=.*", "") + "&to=" + next.group(1))))
            .collect(Collectors.joining(" ")).strip();
    }

    private void send(final String command) {
        assertEquals("ok", ports.overHttp(keys.get("all"), ShortCommands.json(command)));
    }

    private void succeed(final OrderCommand... calls) {
        Stream.of(calls).forEach(call -> assertEquals(Reason.OK, client.execute(call).reason()));
    }

    private List<String> overHttp(final String key, final String query) {
        final List<String> numbers = new ArrayList<>();
        for (String next = ""; next != null;) {
            final HttpResponse<String> page = ports.http(keys.get(key), "/v1/orders?" + query + next, null);
            assertEquals(200, page.statusCode(), page::body);
            NUMBER.matcher(page.body()).results().forEach(found -> numbers.add(found.group(1)));
            next = NEXT.matcher(page.body()).results().map(found -> "&next=" + found.group(1)).findFirst().orElse(null);
        }
        return numbers;
    }

    private List<OrderRecord> overTcp(final String key, final OrderList first) {
        final List<OrderRecord> orders = new ArrayList<>();
        try (SuanpanClient reader = ports.client(keys.get(key))) {
            for (OrderList list = first; list != null;) {
                final OrderList.Page page = reader.execute(list);
                orders.addAll(page.orders());
                list = page.next();
            }
        }
        return orders;
    }
}
