package io.suanpan.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.backoffice.Shoppers;
import io.suanpan.client.OrderList;
import io.suanpan.client.OrderState;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.node.Main;
import io.suanpan.node.SuanpanCommand;
import io.suanpan.node.cli.Terminal;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import io.suanpan.standalone.compose.StandaloneNode;
import io.suanpan.tcp.TcpContext;
import io.suanpan.tcp.TcpDoor;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One seeded stream of all calls on orders, over three book dates. Each reader of the books must agree with the ledger. */
@Tag(Campaign.LONG)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EveryReaderTest {
    private static final LocalDate FIRST_DAY = LocalDate.of(2024, 3, 4);
    private static final int DAYS = 3;
    /** Order whose payment gets the channel's number after its reversal. */
    private static final String NUMBERED_LATE = "numbered-late";
    private static final int BATCHES_A_DAY = 200;
    private static final List<Long> MERCHANTS = List.of(3L, 4L, 5L);
    private static final List<String> FIGURES = List.of("amount", "reserved", "captured", "fee", "net", "refunded", "fee_refunded",
        "disputed", "charged_back");
    private static final String SETTINGS = """
        node { durability = process, warn-free-bytes = 0, reserve-free-bytes = 0 }
        journal { block-bytes = 4 MiB, touch-bytes = 64 KiB }
        snapshot { free-bytes = 0, every = 0 s, at-day-cut = false }
        ledger { accounts = 100, transfers = 20000, holds = 2000, groups = 16, closings = 100, velocities = 10 }
        history.filter-bytes = 16 MiB
        """;

    private final AtomicLong clock = new AtomicLong(TimeUnit.DAYS.toNanos(FIRST_DAY.toEpochDay()));
    private final Shoppers shoppers = new Shoppers(Seeds.next(EveryReaderTest.class), 2);
    /** Answers to the calls that were done, by their sequences. */
    private final Map<Long, Result> done = new TreeMap<>();
    private Path home;
    private Map<String, OrderRecord> orders;
    private Map<Long, Balances> accounts;

    @BeforeAll
    void trade(@TempDir final Path directory) throws IOException, InterruptedException {
        home = directory;
        Files.writeString(home.resolve("conf"), SETTINGS);
        try (NodeEngine node = open("data")) {
            final Suanpan engine = node.engine();
            engine.execute(OrderStream.opening());
            engine.execute(List.of(Shoppers.rule(), cut(0)));
            run("backup --config @conf --data @data --to @backup");
            send(engine, shoppers.tour());
            send(engine, Stream.of(OrderCall.pay(NUMBERED_LATE, 1, 3, 900), OrderCall.reverse(NUMBERED_LATE, "V"),
                OrderCall.pay(NUMBERED_LATE, 1, 3, 900).channel(1, "late")).map(OrderCall::build).toList());
            for (int day = 1; day <= DAYS; day++) {
                Stream.generate(shoppers::batch).limit(BATCHES_A_DAY).forEach(batch -> send(engine, batch));
                clock.addAndGet(TimeUnit.DAYS.toNanos(1));
                engine.execute(cut(day));
            }
            orders = orders(engine);
            accounts = accounts(engine);
        }
        run("backup --config @conf --data @data --to @last");
        assertEquals(0, ChildJvm.of(List.of("-Xmx256m"), Main.class, words("feed --data @data --to - --once --declines"))
            .redirectOutput(home.resolve("events").toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor());
    }

    @Test
    void shouldHaveEachKindOfEventWithItsDate() {
        assertEquals(EnumSet.complementOf(EnumSet.of(OrderEvent.Kind.DISPUTE_FEE)),
            events().map(OrderEvent::kind).collect(Collectors.toSet()));
        for (final OrderRecord order : orders.values()) { // an expiry has no date after a reversal
            final boolean isReversed = order.timeline().stream().anyMatch(event -> event.kind() == OrderEvent.Kind.REVERSAL);
            order.timeline().stream().filter(event -> !isReversed || event.kind() != OrderEvent.Kind.EXPIRY)
                .forEach(event -> assertEquals(TimeUnit.NANOSECONDS.toDays(event.timestamp()), event.bookDate(), event::toString));
        }
    }

    @Test
    void shouldPassTheAudit() {
        assertTrue(run("audit --data @data").contains("EQUAL"));
    }

    @Test
    void shouldExportEachPostingWithItsCall() throws IOException {
        final List<Map<String, String>> lines = new ArrayList<>();
        for (int day = 0; day < DAYS; day++) {
            run("export --data @data --format csv --book-date " + FIRST_DAY.plusDays(day) + " --out @export-" + day);
            lines.addAll(table("export-" + day));
        }
        run("audit --export @export-0 @export-1 @export-2");
        accounts.keySet().forEach(account -> requireLastBalances(account, lines));
        final Set<String> calls = lines.stream().map(line -> cells(line, List.of("sequence", "order_call"))).collect(Collectors.toSet());
        done.values().stream().filter(result -> !result.id().equals(Id128.ZERO))
            .forEach(result -> assertTrue(calls.contains(text(result.sequence(), result.operation().text())), result::toString));
    }

    @Test
    void shouldCallEachPostingAlikeInExportEventsAndSql() throws IOException {
        run("statement --data @data --format csv --account 4 --out @named");
        final List<String> names = table("named").stream().filter(line -> !line.get("order_step").isEmpty())
            .map(line -> cells(line, List.of("transfer_id", "order_step", "order_role"))).toList();
        final Set<String> ofEvents = Files.readAllLines(home.resolve("events")).stream().map(FlatJson::of)
            .flatMap(event -> event.keySet().stream().filter(path -> path.matches("legs.[0-9]+.step"))
                .map(path -> cells(event, List.of(path.replace("step", "id"), path, path.replace("step", "role")))))
            .collect(Collectors.toSet());
        assertTrue(ofEvents.containsAll(names));
        assertTrue(ofEvents.containsAll(
            sql("select concat_ws(' ', transfer_id, step, replace(role, '_share', '')) as line from postings where step is not null")));
        for (final String name : List.of(" dispute dispute", " dispute dispute_fee", " capture_failed sale", " reversal sale")) {
            assertTrue(names.stream().anyMatch(line -> line.endsWith(name)), name);
        }
    }

    @Test
    void shouldEndAStatementWithTheBalances() throws IOException {
        run("statement --data @data --format csv --account 4 --out @statement");
        run("audit --export @statement");
        requireLastBalances(4, table("statement"));
    }

    @Test
    void shouldFeedEachCallAsItWasAnswered() throws IOException {
        final List<String> members = Stream.concat(Stream.of("sequence", "state"), FIGURES.stream().map(name -> "order." + name)).toList();
        assertIterableEquals(done.values().stream().map(result -> text(result.sequence(), figures(result.order()))).toList(),
            Files.readAllLines(home.resolve("events")).stream().map(FlatJson::of)
                .filter(event -> event.containsKey("request.commands.0.number")
                    && !event.get("type").matches("decline|attempt_used|channel_number"))
                .map(event -> cells(event, members)).toList());
    }

    @Test
    void shouldHaveTheSameOrdersAndSumsInSql() throws IOException {
        assertIterableEquals(orders.entrySet().stream().map(order -> text(order.getKey(), figures(order.getValue()))).sorted().toList(),
            sql("select concat_ws(' ', coalesce(scope, '') || '/' || number, state, " + String.join(", ", FIGURES)
                + ") as line from orders"));
        assertIterableEquals(orders.entrySet().stream().flatMap(order -> order.getValue().payeeFigures().stream()
            .map(payee -> text(order.getKey(), payee.account(), payee.amount(), payee.reserved(), payee.captured(), payee.fee(),
                payee.refunded(), payee.feeRefunded(), payee.disputed(), payee.chargedBack(), payee.kept())))
            .sorted().toList(), sql("""
                select concat_ws(' ', coalesce(scope, '') || '/' || number, payee, amount, reserved, captured, fee, refunded, fee_refunded,
                    disputed, charged_back, kept) as line from order_payees"""));
        assertEquals(List.of(text(sum(OrderRecord::captured), sum(OrderRecord::net), sum(OrderRecord::refunded))), sql("""
            select concat_ws(' ', sum(volume), sum(net), (select sum(refunded) from refund_rate where account_id > 1)) as line
            from volume_by_merchant where account_id > 1"""));
        assertEquals(List.of(), sql("""
            select concat_ws(' ', scope, number) as line from orders o
            where captured <> (select sum(amount) from payments p where p.order_number = o.number and p.scope = o.scope)"""));
    }

    @Test
    void shouldRestoreTheSameOrdersFromTheFeed() {
        run("restore --config @conf --from @backup --data @restored --events @events");
        try (NodeEngine node = open("restored")) {
            assertEquals(accounts, accounts(node.engine()));
            assertIterableEquals(withoutTimes(orders), withoutTimes(orders(node.engine())));
        }
    }

    @Test
    void shouldListAndSettleWhatTheOrdersSay() throws IOException {
        try (StandaloneNode node = new StandaloneNode(open("last"), NodeSettings.parse(SETTINGS), home.resolve("last"));
            TcpDoor port = new TcpDoor(new TcpContext().port(0), node)) {
            port.open();
            node.engine().engine().openBooks();
            node.engine().engine().execute(
                LongStream.of(8, 9).mapToObj(id -> Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(9).build()).toList());
            try (SuanpanClient client = SuanpanClient.connect("127.0.0.1:" + port.port())) {
                MERCHANTS.forEach(merchant -> requireLists(client, merchant));
            }
            requireSettlement("127.0.0.1:" + port.port());
        }
    }

    /** A declined order shows the parties of its last attempt, which has no posting. */
    private void requireLists(final SuanpanClient client, final long merchant) {
        for (final OrderState state : EnumSet.of(OrderState.AUTHORIZED, OrderState.EXPIRED, OrderState.PAID, OrderState.PARTLY_REFUNDED,
            OrderState.REFUNDED, OrderState.DISPUTED, OrderState.CHARGED_BACK)) {
            final List<String> listed = new ArrayList<>();
            for (OrderList list = OrderList.of(merchant).state(state).limit(7); list != null;) {
                final OrderList.Page page = client.execute(list);
                page.orders().stream().filter(order -> order.payees().containsKey(merchant))
                    .forEach(order -> listed.add(Objects.toString(order.scope(), "") + '/' + order.number()));
                list = page.next();
            }
            assertEquals(orders.keySet().stream().filter(name -> orders.get(name).state().name().equals(state.name())
                && orders.get(name).payees().stream().anyMatch(payee -> payee.account() == merchant)).toList(),
                listed.stream().sorted().toList(), merchant + " " + state);
        }
        final List<String> declined = new ArrayList<>();
        for (OrderList list = OrderList.of(merchant).state(OrderState.DECLINED); list != null;) {
            final OrderList.Page page = client.execute(list);
            page.orders().forEach(order -> declined.add(Objects.toString(order.scope(), "") + '/' + order.number()));
            list = page.next();
        }
        orders.forEach((name, order) -> assertTrue(declined.contains(name) || !order.state().name().equals("DECLINED")
            || order.payees().stream().noneMatch(payee -> payee.account() == merchant)
            || order.timeline().stream().noneMatch(event -> event.kind() == OrderEvent.Kind.PAYMENT && event.result() == ResultCode.OK),
            () -> name + " was paid and reversed"));
    }

    private void requireSettlement(final String address) throws IOException {
        Files.writeString(home.resolve("merchants.csv"), "account,name,bank_account\n3,A,111\n4,B,222\n5,C,333\n");
        Files.writeString(home.resolve("plan"), """
            ledger = 156, bank-account = 8, control-account = 9, merchants = merchants.csv, output = payouts
            account-codes.merchants = [1], codes { payments = [1], fees = [2, 3, 4, 5] }, terms.default.cycle = "T+1"
            missing-bill = pay
            """);
        final LocalDate last = FIRST_DAY.plusDays(DAYS - 1);
        run("settle --plan @plan --after-restore none --node " + address);
        run("settle --plan @plan --book-date " + last + " --node " + address);
        final List<Map<String, String>> statements = table("payouts/statements-" + last + ".csv");
        assertEquals(
            MERCHANTS.stream().map(accounts::get).mapToLong(books -> Math.max(0, books.creditsPosted() - books.debitsPosted())).sum(),
            cents(statements, "payout"));
        assertEquals(-sum(order -> order.disputed() + order.chargedBack()), cents(statements, "chargebacks"));
    }

    private void requireLastBalances(final long account, final List<Map<String, String>> lines) {
        final Balances books = accounts.get(account);
        assertEquals(text(books.debitsPending(), books.debitsPosted(), books.creditsPending(), books.creditsPosted()),
            lines.stream().filter(line -> Long.parseLong(line.get("account_id")) == account)
                .map(line -> cells(line, List.of("debits_pending", "debits_posted", "credits_pending", "credits_posted")))
                .reduce("0 0 0 0", (earlier, later) -> later));
    }

    private NodeEngine open(final String data) {
        return new EngineOpening(NodeSettings.parse(SETTINGS)).keptIn(home.resolve(data), Durability.PROCESS).takingSnapshots()
            .clock(clock::get).open();
    }

    private void send(final Suanpan engine, final List<Command> batch) {
        clock.addAndGet(201_000_037);
        final List<Result> results = engine.execute(batch);
        shoppers.onResults(results);
        results.stream().filter(result -> result.order() != null && result.code() == ResultCode.OK && !result.details().dryRun())
            .forEach(result -> done.put(result.sequence(), result));
    }

    private Map<String, OrderRecord> orders(final Suanpan engine) {
        final Map<String, OrderRecord> found = new TreeMap<>();
        found.put('/' + NUMBERED_LATE, engine.execute(OrderCall.read(NUMBERED_LATE).build()).order());
        shoppers.lookups().forEach(
            read -> found.computeIfAbsent(read.order().scope() + '/' + read.order().number(), name -> engine.execute(read).order()));
        return found;
    }

    private static Map<Long, Balances> accounts(final Suanpan engine) {
        return LongStream.rangeClosed(1, OrderStream.ACCOUNTS).boxed().collect(
            Collectors.toMap(id -> id, id -> engine.execute(Command.of(Operation.LOOKUP_ACCOUNT).id(id).build()).account().balances()));
    }

    private Stream<OrderEvent> events() {
        return orders.values().stream().flatMap(order -> order.timeline().stream());
    }

    private long sum(final ToLongFunction<OrderRecord> figure) {
        return orders.values().stream().mapToLong(figure).sum();
    }

    private List<String> sql(final String query) throws IOException {
        Files.writeString(home.resolve("query"), query);
        Files.deleteIfExists(home.resolve("rows"));
        run("sql --data @data --file @query --format csv --out @rows");
        return table("rows").stream().map(row -> row.get("line")).sorted().toList();
    }

    /** Rows of a CSV file without quotes. */
    private List<Map<String, String>> table(final String file) throws IOException {
        final List<String[]> rows = Files.readAllLines(home.resolve(file)).stream().filter(line -> !line.startsWith("#"))
            .map(line -> line.split(",", -1)).toList();
        return rows.stream().skip(1)
            .map(row -> IntStream.range(0, row.length).boxed().collect(Collectors.toMap(i -> rows.get(0)[i], i -> row[i]))).toList();
    }

    private String run(final String line) {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said);
        assertEquals(0, new SuanpanCommand(Terminal.NONE, out, out).run(words(line)), () -> line + ": " + said);
        return said.toString();
    }

    /** A word that begins with @ is a file of this test. */
    private String[] words(final String line) {
        return Stream.of(line.split(" ")).map(word -> word.startsWith("@") ? home.resolve(word.substring(1)).toString() : word)
            .toArray(String[]::new);
    }

    private static Command cut(final int day) {
        return Command.of(Operation.DAY_CUT).bookDate((int) FIRST_DAY.plusDays(day).toEpochDay()).build();
    }

    private static List<String> withoutTimes(final Map<String, OrderRecord> all) {
        return all.entrySet().stream().map(order -> order.toString().replaceAll("timestamp=\\d+", "")).toList();
    }

    private static String figures(final OrderRecord order) {
        return text(order.state().text(), order.amount(), order.reserved(), order.captured(), order.fee(), order.net(), order.refunded(),
            order.feeRefunded(), order.disputed(), order.chargedBack());
    }

    private static long cents(final List<Map<String, String>> rows, final String column) {
        return rows.stream().mapToLong(row -> Long.parseLong(row.get(column).replace(".", ""))).sum();
    }

    private static String cells(final Map<String, String> row, final List<String> columns) {
        return text(columns.stream().map(row::get).toArray());
    }

    private static String text(final Object... values) {
        return Stream.of(values).map(String::valueOf).collect(Collectors.joining(" "));
    }
}
