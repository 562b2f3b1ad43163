package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.suanpan.backoffice.Shoppers;
import io.suanpan.engine.Node;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.keys.Signatures;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import io.suanpan.text.CommandParser;
import io.suanpan.text.CommandWriter;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.RecordTexts;
import io.suanpan.text.ResultFormatter;
import io.suanpan.text.TextLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores of a standalone node from saved events and requests. The lost node runs in this process, on a clock of the test. */
final class LostPartTest {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final String TIMES = "\"(sequence|timestamp)\":\"?\\d+\"?";
    private static final String RESTORE = "restore --config @conf --from @backup --data @restored ";

    private final AtomicLong clock = new AtomicLong(Instant.parse("2024-03-04T12:00:00Z").getEpochSecond() * SECOND_NS);
    private final List<String> requests = new ArrayList<>();
    private final CommandBatch batch = CommandBatch.onHeap(1_000);
    @TempDir
    private Path home;
    private Operator operator;
    private String settings = TestBooks.SETTINGS;
    private NodeEngine node;
    private List<Result> results;
    private int author;

    @AfterEach
    void stop() {
        CloseHelper.close(node);
        node = null;
    }

    @ParameterizedTest(name = "old records: {0}")
    @ValueSource(booleans = {false, true})
    @Tag(Campaign.LONG)
    void shouldEndWithTheBooksOfRandomOrdersFromEachSource(final boolean areOld) throws IOException {
        final long seed = Seeds.next(LostPartTest.class);
        final Random random = new Random(seed);
        final OrderStream orders = new OrderStream(seed).confirming();
        settings += areOld ? "ledger.transfers = 1000\n" : "";
        begin();
        for (int i = 0; i < 600; i++) {
            clock.addAndGet(random.nextInt(100) * 1_000_037L);
            send(orders.batch(RulesVersion.NEWEST).stream().map(LostPartTest::text).collect(Collectors.joining(",", "[", "]")));
            orders.onResults(results);
            if (i == 100) {
                (areOld ? OrderStream.ageing() : List.<CommandBatch>of()).forEach(this::submit);
                backUp();
            }
        }
        clock.addAndGet(3 * SECOND_NS);
        final String books = lose();
        Collections.shuffle(requests, random);
        Files.write(home.resolve("requests"), requests);

        for (final String files : List.of("--events @events @events", "--requests @requests", "--events @payments",
            "--events @payments --requests @requests")) {
            restore(files);
            assertEquals(books, books(), files);
            stop();
            FileTree.delete(home.resolve("restored"));
        }
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldEndWithTheOrdersOfRandomCallsFromEachSource() throws IOException {
        final Shoppers shoppers = new Shoppers(Seeds.next(LostPartTest.class), 2);
        begin();
        send(text(Shoppers.rule()));
        for (int i = 0; i < 500; i++) {
            clock.addAndGet(200_000_037L);
            send(shoppers.batch().stream().map(LostPartTest::text).toList().toString());
            shoppers.onResults(results);
            if (i == 100) {
                backUp();
            }
        }
        clock.addAndGet(3 * SECOND_NS);
        final List<String> orders = lookUp(shoppers);
        final String books = lose();

        for (final String files : List.of("--events @events", "--requests @requests", "--events @payments --requests @requests",
            "--incomplete --requests @requests")) {
            restore(files);
            assertEquals(books, books(), files);
            if (!files.startsWith("--incomplete")) { // which keeps no reasons of commands with ids
                assertIterableEquals(orders, lookUp(shoppers), files);
            }
            stop();
            FileTree.delete(home.resolve("restored"));
        }
    }

    @Test
    void shouldTakeTheRoutesOfOrdersAndKeepDeclinesWhoseCauseIsLost() throws IOException {
        begin();
        backUp();
        route("'op':'pay_order'", "'number':'A','payer':1,'payee':2,'amount':100");
        ask(move("transfer", 1, 2, 1, ""));
        final String refund = route("'op':'refund_order','order_number':'A'", "'number':'R'");
        final String payment = route("'op':'pay_order'", "'number':'B','payer':2,'payee':3,'amount':100");
        ask("{'op':'pay_order','scope':'s','number':'C','payer':2,'payee':3,'amount':100}");
        final String second = route("'op':'pay_order'", "'number':'C','payer':1,'payee':3,'amount':100,'attempt':2");
        final String cancellation = route("'op':'cancel_order','number':'D'", "");
        ask("{'op':'dispute_order','scope':'s','order_number':'C','number':'X','payer':1}");
        route("'op':'dispute_order','order_number':'C'", "'number':'X','payer':1");
        lose();

        operator.run(1, RESTORE + "--requests @requests", "result was 'exceeds_credits', and would be 'ok'");
        operator.run(0, RESTORE + "--events @payments", " 5 commands");
        restore("--incomplete --requests @requests");

        assertEquals(List.of("credit_account_frozen paid", "debit_account_not_found declined", "exists disputed", "exists cancelled"),
            Stream.of(refund, payment, second, cancellation).map(this::send)
                .map(answer -> answer.get("result").asText() + ' ' + answer.get("state").asText()).toList());
        assertEquals("refunded", send(refund.replace("}", ",'attempt':2}")).get("state").asText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--incomplete "})
    void shouldKeepAPaymentDeclinedWhoseLaterLegHasFailed(final String option) throws IOException {
        final String first = move("transfer", 7, 1, 2, "");
        final String second = move("transfer", 0, 3, 2, "").replace("'id':0", "'id':'" + LegIds.leg(Id128.of(7), 2) + "'");
        begin();
        backUp();
        send('[' + move("transfer", 6, 1, 2, ",'flags':['linked']") + ',' + first.replace("}", ",'flags':['linked']},") + second + ']');
        assertEquals(List.of("id_already_failed"), Events.parse(ask(first)).findValuesAsText("result"));
        lose();

        restore(option + "--requests @requests");

        assertEquals(List.of("id_already_failed", "ok"),
            send('[' + first + ',' + move("transfer", 6, 1, 2, "") + ']').findValuesAsText("result"));
    }

    /** Each row has the calls of a gateway; the answers of those with a ? are lost, and those with a ! have never arrived. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ?sale, cancel                        |
        ?sale, look                          |
        ?fill, spend, fill                   |
        spend0, ?fill, ?fill2, spend2, fill2, fill |
        !fill, fill, spend                   |
        sale, ?refund, refund2               |
        ?sale, move                          |
        !sale, move                          |
        ?fill, spend                         | line 1 was done
        ?fill, !fill2, spend                 | was done
        """)
    void shouldUseWhatLaterAnswersProveAboutUnansweredRequests(final String calls, final String stop) throws IOException {
        final String order = "{'op':'pay_order','number':'%s','payer':%d,'payee':%d,'amount':%d}";
        final String refund = "{'op':'refund_order','order_number':'S','number':'%s','amount':10}";
        final Map<String, String> bodies = Map.ofEntries(Map.entry("sale", order.formatted("S", 1, 2, 100)),
            Map.entry("cancel", "{'op':'cancel_order','number':'S'}"), Map.entry("look", "{'op':'lookup_order','number':'S'}"),
            Map.entry("fill", order.formatted("F", 1, 3, 50)), Map.entry("fill2", order.formatted("G", 1, 3, 50)),
            Map.entry("spend0", order.formatted("N", 3, 2, 1)), Map.entry("spend", order.formatted("P", 3, 2, 30)),
            Map.entry("spend2", order.formatted("Q", 3, 2, 80)),
            Map.entry("refund", refund.formatted("R")), Map.entry("refund2", refund.formatted("T")),
            Map.entry("move", move("transfer", 9, 1, 2, "")));
        begin();
        backUp();
        for (final String call : calls.split(", ", -1)) {
            final String body = bodies.get(call.replaceFirst("[?!]", ""));
            if (call.startsWith("?")) {
                ask(body);
            }
            if (call.matches("[?!].*")) {
                requests.add("{\"request\":" + body.replace('\'', '"') + ",\"answer\":null}");
            } else {
                send(body);
            }
        }
        final String books = lose();

        if (stop == null) {
            restore("--requests @requests");
            assertEquals(books, books());
        } else {
            operator.run(1, RESTORE + "--requests @requests", stop);
        }
    }

    /** The references delay the last postings of the old date beyond the first time of the new date's posting. */
    @Test
    void shouldStartAMerchantsNextStatementBetweenTheSamePostings() throws IOException {
        final UUID payout = UUID.fromString("5e771e00-4d4b-8000-8000-000000000002");
        begin();
        backUp();
        final JsonNode answers = send(IntStream.range(10, 20).mapToObj(id -> move("transfer", id, 1, 2, ",'reference':'N'"))
            .collect(Collectors.joining(",", "[", ",{'op':'day_cut','book_date':'2024-03-04'}," + move("transfer", 20, 1, 2, "") + "]")));
        final UUID start = new UUID(answers.get(11).get("timestamp").asLong(), 100);
        send(move("hold", 0, 2, 1, ",'user_data_128':'" + start + "'").replace("'id':0", "'id':'" + payout + "'"));
        lose();

        restore("--events @events");

        final long startNs = UUID.fromString(send("{'op':'lookup_transfer','id':'" + payout + "'}").get("user_data_128").asText())
            .getMostSignificantBits();
        assertEquals(List.of("20", payout.toString()),
            send("{'op':'account_transfers','account_id':2,'from':'" + startNs + "'}").findValuesAsText("id"));
    }

    @Test
    void shouldKeepTimesTombstonesAndEarlierAttempts() throws IOException {
        begin();
        send(move("hold", 1, 1, 2, ",'timeout_s':60"));
        backUp();
        send("{'op':'capture','id':2,'hold_id':1}");
        final String declined = move("transfer", 3, 3, 1, "");
        send(declined);
        send("{'op':'reverse','id':4,'original_id':3}");
        send("{'op':'reverse','id':5,'original_id':99}");
        final String paid = move("transfer", 6, 1, 3, ",'reference':'订单 6'");
        final JsonNode first = send(paid);
        send(move("transfer", 7, 2, 1, ",'previous_id':3"));
        final String books = lose();

        operator.run(0, RESTORE + "--events @payments", "The events have no declines");
        restore("--events @payments");

        assertEquals(books, books());
        assertEquals(first.get("timestamp"), send(paid).get("timestamp"));
        assertEquals("id_already_failed", send(declined).get("result").asText());
        assertEquals("already_reversed", send(move("transfer", 99, 1, 2, "")).get("result").asText());
        operator.run(1, RESTORE.strip(), "is in use");
        stop();
        operator.run(1, RESTORE.strip(), "is never overwritten");
    }

    @Test
    void shouldStopWhereAFeeOrADeclineWouldDiffer() throws IOException {
        begin();
        send(rule(60_000));
        backUp();
        send(rule(100_000));
        Files.writeString(home.resolve("rule"), requests.remove(requests.size() - 1));
        send(move("pay", 1, 1, 2, ",'rule':'standard'"));
        send(move("hold", 2, 2, 4, ",'flags':['balancing_debit']"));
        requests.remove(requests.size() - 1);
        final String refund = "{'op':'refund','id':3,'original_id':1,'amount':50}";
        send(refund);
        lose();

        operator.run(1, RESTORE + "--incomplete --requests @requests", "line 2: legs[1].amount was '10', and would be '6'");
        final String stop = operator.run(1, RESTORE + "--requests @requests @rule", "result was 'exceeds_credits', and would be 'ok'");
        assertFalse(Files.exists(home.resolve("restored")) || Files.exists(home.resolve("restored.restoring")));
        operator.run(0, RESTORE + "--requests @requests @rule " + stop.substring(stop.indexOf("--before")).strip(), " 2 commands");
        restore("--incomplete --requests @requests @rule");

        assertEquals("id_already_failed", send(refund).get("result").asText());
        assertEquals(10, send("{'op':'lookup_account','id':3}").get("credits_posted").asInt());
    }

    @Test
    void shouldRefuseEventsThatAreIncompleteOrForeign() throws IOException {
        begin();
        backUp();
        send(move("hold", 1, 1, 2, ""));
        send("[" + move("transfer", 2, 1, 2, ",'flags':['linked']") + "," + move("transfer", 3, 1, 3, "") + "]");
        lose();
        final List<String> events = Files.readAllLines(home.resolve("events")).stream().skip(OrderStream.ACCOUNTS).toList();

        refuse(1, events.get(1) + events.get(2), "debits_pending of account 1 was '100', and would be '0'");
        refuse(1, events.get(0) + events.get(1), "only a part of the chain");
        refuse(2, events.get(0).replace("\"request\"", "\"other\""), "has no request");
        refuse(2, events.get(0).replaceFirst("[0-9a-f]{16}", "0123456789abcdef"), "is an event of ledger 0123456789abcdef");
        refuse(2, events.get(0) + '\n' + events.get(1).substring(0, 50), "line 2: is not JSON");
        refuse(2, "\n", "is empty");
        clock.addAndGet(SECOND_NS);
        start("backup");
        stop();
        refuse(2, events.get(0), "a backup on which no node has run");
    }

    @Test
    void shouldBoundADayCutThatAPersonHasWritten() throws IOException {
        begin();
        backUp();
        stop();
        final String line = "{'request':{'op':'day_cut','book_date':'2024-04-03'%s},"
            + "'answer':{'result':'ok','timestamp':'2024-03-04T16:00:00Z'}}";
        Files.writeString(home.resolve("requests"), line.formatted("").replace('\'', '"'));
        operator.run(1, RESTORE + "--requests @requests", "book_date_too_far");

        Files.writeString(home.resolve("requests"), line.formatted(",'flags':['far_ahead']").replace('\'', '"'));
        restore("--requests @requests");
    }

    /** The references of a batch move its later commands by some nanoseconds, so the hold now expires between other payments. */
    @Test
    void shouldTakeRetriesScheduledCutsAndAnExpiryWithinABatch() throws IOException {
        settings += "day-cut { at = \"00:00\", zone = UTC }\n";
        begin();
        send("{'op':'day_cut','book_date':'2024-03-04'}");
        backUp();
        final long dueNs = send(move("hold", 1, 1, 2, ",'timeout_s':1")).get("timestamp").asLong() + SECOND_NS;
        clock.set(dueNs - 5 - 1_000_000);
        send(IntStream.range(10, 20).mapToObj(id -> move("transfer", id, 1, 2, ",'reference':'N'")).toList().toString());
        clock.addAndGet(TimeUnit.DAYS.toNanos(1));
        send("[{'op':'day_cut','book_date':'2024-03-05'}," + move("transfer", 2, 1, 2, "") + "]");
        requests.set(requests.size() - 1, "{\"request\":{},\"answer\":null}");
        send(move("transfer", 2, 1, 2, ""));
        final String books = lose();

        restore("--requests @requests", "which were left out: 1");

        assertEquals(books, books());
        assertEquals("2024-03-05", send("{'op':'lookup_transfer','id':2}").get("book_date").asText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--requests @requests", "--events @events --requests @requests"})
    void shouldAddTheFirstCutOfTheSchedule(final String files) throws IOException {
        settings += "day-cut { at = \"00:00\", zone = UTC }\n";
        begin();
        backUp();
        final List<String> dates = List.of("2024-03-04", "2024-03-05");
        for (final String date : dates) {
            ask("{'op':'day_cut','book_date':'" + date + "'}"); // as the schedule does, so no gateway saves it
            send(move("transfer", 1 + dates.indexOf(date), 1, 2, ""));
            clock.addAndGet(TimeUnit.DAYS.toNanos(1));
        }
        final String books = lose();

        restore(files);

        assertEquals(books, books());
        assertEquals(dates, Stream.of(1, 2).map(id -> send("{'op':'lookup_transfer','id':" + id + "}").get("book_date").asText()).toList());
    }

    @Test
    void shouldKeepTheKeyAndTakeLargerTablesFromTheSettings() throws IOException {
        settings += "ledger.accounts = 7\n";
        begin();
        backUp();
        node.engine().grow(TableRows.of(table -> table == LedgerTable.ACCOUNTS ? 8 : 0));
        send("{'op':'open_account','id':8,'ledger':156,'code':1}");
        author = 5 | KeyFrames.OPERATOR;
        send(move("hold", 1, 1, 8, ""));
        final String books = lose();

        operator.run(1, RESTORE + "--events @events", "A table is full");
        Files.writeString(home.resolve("conf"), settings + "ledger.accounts = 8");
        restore("--events @events");

        assertEquals(books, books());
        assertTrue(RunningFeed.once(home.resolve("restored"), "").get(8).endsWith("\"key\":5,\"operator\":true}}"));
    }

    private void refuse(final int exitCode, final String events, final String message) throws IOException {
        Files.writeString(home.resolve("bad"), events);
        operator.run(exitCode, RESTORE + "--events @bad", message);
    }

    private void begin() throws IOException {
        operator = new Operator(home);
        Files.writeString(home.resolve("conf"), settings);
        start("data");
        node.engine().execute(OrderStream.opening());
    }

    private void start(final String data) {
        node = new EngineOpening(NodeSettings.parse(settings)).keptIn(home.resolve(data), Durability.PROCESS).clock(clock::get).open();
    }

    private void backUp() {
        operator.run(0, "backup --config @conf --data @data --to @backup");
    }

    /** Stops the node, saves what others have seen of it, and returns its books. */
    private String lose() throws IOException {
        final String books = books();
        stop();
        Files.write(home.resolve("requests"), requests);
        final List<String> events = RunningFeed.once(home.resolve("data"), "--declines").stream()
            .filter(event -> !event.contains("\"debit_account_id\":98")).toList();
        Files.write(home.resolve("events"), events);
        Files.write(home.resolve("payments"), events.stream().filter(event -> !event.contains("\"type\":\"decline\"")).toList());
        return books;
    }

    private void restore(final String files, final String... expected) {
        operator.run(0, RESTORE + files, expected);
        start("restored");
        assertTrue(node.engine().isAwaitingOpening());
        node.engine().openBooks();
    }

    /** All accounts and their statements, without what a restore does not keep. */
    private String books() {
        return IntStream.rangeClosed(1, OrderStream.ACCOUNTS)
            .mapToObj(id -> ask("[{'op':'lookup_account','id':" + id + "},{'op':'account_transfers','account_id':" + id + "}]"))
            .map(text -> text.substring(0, text.indexOf("account_transfers"))
                + text.substring(text.indexOf("account_transfers")).replaceAll("_pending\":\\d+", ""))
            .collect(Collectors.joining("\n")).replaceAll(TIMES, "");
    }

    private List<String> lookUp(final Shoppers shoppers) {
        return shoppers.lookups().stream().map(lookup -> ask(text(lookup)).replaceAll(TIMES, ""))
            .flatMap(order -> Stream.of(order.split("\\{"))).toList();
    }

    /** Sends a call, and saves it without the members that its route has in the path. Returns the whole command. */
    private String route(final String path, final String body) {
        final String command = "{'scope':'s'," + path + (body.isEmpty() ? "" : ",") + body + "}";
        requests.add(("{'request':" + (body.isEmpty() ? "''" : "{" + body + "}") + ",'answer':").replace('\'', '"') + ask(command) + "}");
        return command;
    }

    private JsonNode send(final String request) {
        final String answer = ask(request);
        requests.add("{\"request\":" + request.replace('\'', '"') + ",\"answer\":" + answer + "}");
        return Events.parse(answer);
    }

    private String ask(final String request) {
        final byte[] bytes = request.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        final TextLine line = assertDoesNotThrow(() -> new CommandParser(false).parse(bytes, 0, bytes.length, batch), request);
        Signatures.sign(batch.buffer(), 0, author);
        final ResultBatch answer = submit(batch);
        final JsonBytes json = new JsonBytes(1_024);
        results = answer.toList();
        ResultFormatter.write(line, answer, RecordTexts.of(new Node(node.engine(), node.durability())), json);
        return json.toString();
    }

    private ResultBatch submit(final CommandBatch commands) {
        final CompletableFuture<ResultBatch> answer = new CompletableFuture<>();
        clock.addAndGet(1_000_000);
        assertEquals(Submission.ACCEPTED, node.engine().submit(commands, new ResultHandler() {
            @Override
            public void onResults(final ResultBatch answered) {
                answer.complete(answered.copy());
            }

            @Override
            public void onUnknown(final Throwable cause) {
                answer.completeExceptionally(cause);
            }
        }));
        return answer.join();
    }

    private static String text(final Command command) {
        final JsonBytes json = new JsonBytes(256);
        CommandWriter.write(OrderStream.frames(List.of(command)), 0, json);
        return json.toString();
    }

    private static String move(final String operation, final int id, final int debit, final int credit, final String more) {
        return "{'op':'" + operation + "','id':" + id + ",'debit_account_id':" + debit + ",'credit_account_id':" + credit
            + ",'amount':100,'ledger':156,'code':1" + more + "}";
    }

    private static String rule(final int ratePpm) {
        return "{'op':'set_rule','rule':'standard','fees':[{'credit_account_id':3,'code':2,'rate_ppm':" + ratePpm + "}]}";
    }
}
