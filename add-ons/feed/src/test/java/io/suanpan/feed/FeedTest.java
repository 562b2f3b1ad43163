package io.suanpan.feed;

import static io.suanpan.feed.RunningFeed.once;
import static io.suanpan.feed.RunningFeed.requireRefusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.luben.zstd.ZstdInputStream;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.Rounding;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.feed.format.Cursor;
import io.suanpan.feed.sink.KafkaSettings;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.standalone.notes.FeedNotes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The feed to standard output, beside a node in this process. */
class FeedTest {
    private static final LocalDate DAY = LocalDate.of(2024, 3, 1);
    private static final Path SCHEMA = Path.of("../../docs/reference/feed-events.v1.json");

    @TempDir
    private Path home;

    private TestBooks books;
    private Path data;

    @BeforeEach
    void open() {
        data = home.resolve("data");
        books = new TestBooks(data, "journal { keep-bytes = 0, must-keep-for = 0 s }");
    }

    @AfterEach
    void close() {
        books.close();
    }

    @Test
    void shouldSendEveryKindOfEventAsTheSchemaSaysAndAddUpToTheBooks() throws Exception {
        try (RunningFeed feed = new RunningFeed(data, "--to - --declines --heartbeat 1")) {
            books.run(Command.of(Operation.SET_RULE).rule("卡").fees(List.of(new Fee(3, 2, 1, 0, 0, 0, Rounding.UP, 0, List.of()))).build(),
                transfer(Operation.PAY, 1).rule("卡").merchantReference("订单 \"1\"").userData64(-1).build(), cut(DAY),
                Names.ofAccount(2).withOwner("张三").command(), Names.ofLedger(156).withName("CNY").command(),
                Command.of(Operation.REVERSE).id(Id128.of(new UUID(7, 3))).reference(Id128.of(new UUID(7, 4))).build(),
                transfer(Operation.HOLD, 2).timeoutS(1).merchantReference("quiet").build());
            feed.await("the hold expires without a command", () -> feed.lines().stream().anyMatch(line -> line.contains("hold_expired")));
            books.order(300);
            books.shop(60);
            books.run(OrderCall.cancel("unknown").build(), OrderCall.pay("late", 1, 2, 5).byChannel().build());
            books.send(OrderCall.pay("late", 1, 2, 5).channel(1, "ch_1").build());
            books.close();
            books.open();
            books.fill(2);
            books.run(cut(DAY.plusDays(1)));
            feed.await("all is sent", () -> Events.withoutHeartbeats(feed.lines()).stream().anyMatch(line -> line.contains("2024-03-02"))
                && feed.lines().stream().anyMatch(line -> line.contains("heartbeat")));

            final List<JsonNode> events = feed.lines().stream().map(Events::parse).toList();
            requireSchema(events);
            assertEquals(books.balances(), Events.addUp(feed.lines(), home));
            assertEquals(Events.withoutHeartbeats(feed.lines()), once(data, "--declines"));
            assertEquals("[\"订单 \\\"1\\\"\", \"卡\", 1, \"18446744073709551615\", 3, 1, 1]", members(first(events, "payment"),
                "/reference", "/rule", "/rule_version", "/user_data_64", "/legs/1/credit/account_id", "/legs/1/credit/credits_posted",
                "/legs/1/credit/version"));
            assertEquals("[\"quiet\", -100, 0]", members(first(events, "hold_expired"), "/reference", "/legs/0/pending", "/legs/0/posted"));
            assertEquals("[3]", members(first(events, "rule_change"), "/command/fees/0/credit_account_id"));
        }
        assertFalse(once(data, "").stream().anyMatch(line -> line.contains("\"type\":\"decline\"")));
    }

    @Test
    void shouldGiveEachEventOfAnOrderItsNumberAndState() {
        Stream.of(OrderCall.pay("A", 2, 3, 100), OrderCall.pay("A", 2, 3, 100), OrderCall.pay("A", 1, 3, 100).attempt(2),
            OrderCall.dispute("A", "D").payer(1).amount(30), OrderCall.loseDispute("A", "D"), OrderCall.refund("B", "R"),
            OrderCall.cancel("B"))
            .forEach(call -> books.send(call.scope("s").build()));
        final Id128 paid = books.send(transfer(Operation.TRANSFER, 1).id(Id128.ZERO).merchantReference("C").build()).id();
        books.run(transfer(Operation.TRANSFER, 2).merchantReference("C").build(),
            Command.of(Operation.REVERSE).reference(paid).merchantReference("C").build());

        assertEquals("""
            [decline, s, A, declined, , 0]
            [payment, s, A, paid, , 100]
            [payment, s, A, disputed, D, 100]
            [order_change, s, A, charged_back, D, 100]
            [decline, s, B, , R, ]
            [order_change, s, B, cancelled, , 0]
            [payment, , C, paid, , 100]
            [payment, , , , , ]
            [payment, , C, cancelled, , 100]
            """, once(data, "--declines").stream().skip(OrderStream.ACCOUNTS).map(Events::parse)
            .map(event -> members(event, "/type", "/scope", "/number", "/state", "/step_number", "/order/captured") + '\n')
            .collect(Collectors.joining()).replace("\"", ""));
    }

    @Test
    void shouldNameEachEventOfAnOrderAsItsTimelineDoes() throws Exception {
        Stream
            .of(OrderCall.pay("A", 1, 3, 100).authorize(600), OrderCall.raise("A", "I", 20),
                OrderCall.capture("A", "C").amount(60).notFinal(),
                OrderCall.capture("A", "C2"), OrderCall.refund("A", "R").amount(10), OrderCall.failRefund("A", "R"),
                OrderCall.dispute("A", "D").amount(30).fee(5, 4), OrderCall.winDispute("A", "D").returnFee(),
                OrderCall.dispute("A", "E").amount(30).fee(5, 4), OrderCall.loseDispute("A", "E").returnFee(),
                OrderCall.pay("B", 1, 3, 100), OrderCall.reverse("B", "V").amount(5), OrderCall.cancel("B"),
                OrderCall.pay("C", 1, 3, 100).authorize(600), OrderCall.fail("C"), OrderCall.cancel("D"),
                OrderCall.pay("E", 1, 3, 100).authorize(600), OrderCall.capture("E", "C"), OrderCall.failCapture("E", "C"))
            .forEach(call -> assertEquals(ResultCode.OK, books.send(call.build()).code(), () -> call.build().toString()));
        books.send(OrderCall.pay("declined", 2, 3, Integer.MAX_VALUE).build());
        final List<String> all = once(data, "--declines");

        for (final String number : List.of("A", "B", "C", "D", "E")) {
            assertEquals(books.send(OrderCall.read(number).build()).order().timeline().stream().map(event -> event.kind().text()).toList(),
                all.stream().map(Events::parse).filter(event -> event.path("number").asText().equals(number))
                    .map(event -> event.path("order_event").asText()).toList());
        }
        assertEquals(List.of("[A, capture, ]", "[A, capture, ]", "[B, payment, ]", "[E, capture, ]"),
            once(data, "--only payment,capture").stream()
                .map(line -> members(Events.parse(line), "/number", "/order_event", "/request").replace("\"", "")).toList());
        if (Campaign.isOn()) {
            assertEquals(List.of("ship A", "ship B", "ship E"), Events.consume("import json", all, home));
        }
        requireRefusal(data, "--to - --once --only paid", "must be some of payment,authorization,");
    }

    @Test
    void shouldShowTheAvailableBalanceOfALimitedAccount() {
        Stream.of(OrderCall.pay("A", 1, 2, 100), OrderCall.pay("B", 2, 1, 30).authorize(600)).forEach(call -> books.send(call.build()));

        assertEquals(List.of("[, 100]", "[70, ]"), once(data, "--only payment,authorization").stream()
            .map(line -> members(Events.parse(line), "/legs/0/debit/available", "/legs/0/credit/available")).toList());
    }

    /** With this test's copy of the schema, a member that it does not name is an error. */
    private static void requireSchema(final List<JsonNode> events) throws IOException {
        final ObjectNode strict = (ObjectNode) Events.parse(Files.readString(SCHEMA));
        List.of("", "/$defs/leg", "/$defs/account").forEach(part -> ((ObjectNode) strict.at(part)).put("unevaluatedProperties", false));
        final Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12).getSchema(strict.toString());
        final Set<String> shapes = new HashSet<>();
        Stream.concat(events.stream(), Stream.of(Events.parse(Events.block("json", ""))))
            .filter(event -> shapes.add(event.toString().replaceAll("\\d+|[0-9a-f-]{20,}", "0")))
            .forEach(event -> assertEquals(List.of(), schema.validate(event.toString(), InputFormat.JSON), event::toString));
        final Set<String> types = new TreeSet<>();
        strict.at("/properties/type/examples").forEach(type -> types.add(type.asText()));
        types.remove("attempt_used"); // only the journals of older rules have it
        assertEquals(types, events.stream().map(event -> event.get("type").asText()).collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void shouldStartAfterAnyEventAtABookDateOrNow() {
        books.run(transfer(Operation.HOLD, 1).merchantReference("before the snapshot").build());
        books.fill(1);
        books.snapshot();
        books.run(transfer(Operation.TRANSFER, 2).build(), cut(DAY), Command.of(Operation.CAPTURE).id(Id128.of(new UUID(7, 3)))
            .reference(Id128.of(new UUID(7, 1))).amount(1).build());
        books.run(transfer(Operation.TRANSFER, 5).build());
        final List<String> all = once(data, "--declines");
        final int cut = IntStream.range(0, all.size()).filter(i -> all.get(i).contains("day_cut")).findFirst().orElseThrow();

        assertTrue(all.get(cut + 1).contains("before the snapshot"));
        for (final int at : List.of(0, cut - 2, cut - 1, cut, all.size() - 1)) {
            assertEquals(all.subList(at + 1, all.size()), once(data, "--declines --from " + Events.idOf(all.get(at))));
        }
        assertEquals(all.subList(cut, all.size()), once(data, "--declines --from " + DAY));
        requireRefusal(data, "--to - --name early --from " + DAY.plusDays(1), "have not reached");
        assertEquals(List.of(), new FeedNotes(data).list());
        assertEquals(List.of(), once(data, "--name late --from now"));
        books.run(transfer(Operation.TRANSFER, 4).build());
        assertEquals(1, once(data, "--name late --from now").size());
    }

    @Test
    void shouldContinueFromItsOwnSnapshotWhenTheNodeHasDeletedWhatItMay() throws Exception {
        books.close();
        books = new TestBooks(home.resolve("short"), "journal { keep-bytes = 1, must-keep-for = 0 s }");
        data = books.data;
        books.run(transfer(Operation.HOLD, 1).merchantReference("old hold").build());
        books.fill(1);
        final List<String> events = new ArrayList<>(once(data, "--name shop"));
        for (int round = 0; round < 2; round++) {
            books.fill(2);
            books.snapshot();
        }
        Await.until("the first file is deleted", () -> JournalFile.list(data.resolve("journal")).get(0).firstSequence() > 1);
        books.run(Command.of(Operation.RELEASE).id(Id128.of(new UUID(7, 2))).reference(Id128.of(new UUID(7, 1))).amount(100).build());
        final long sequence = books.sequence();

        events.addAll(once(data, "--name shop"));

        assertTrue(events.get(events.size() - 1).contains("old hold"));
        assertEquals(books.balances(), Events.addUp(events, home));
        assertEquals(sequence, new FeedNotes(data).list().get(0).sequence());
        assertEquals(sequence, new FeedNotes(data).readUpTo());
        requireRefusal(data, "--to - --once", "--archive");
    }

    @Test
    void shouldStopIfTheBooksGoBackOrAreForeign() throws Exception {
        final String named = "--to - --name shop --state " + home.resolve("state");
        books.close();
        final Path backup = copy(data, home.resolve("backup"));
        books.open();
        books.run(transfer(Operation.TRANSFER, 1).build());
        final String id = Events.idOf(once(data, "").get(OrderStream.opening().size()));
        try (RunningFeed feed = new RunningFeed(data, named)) {
            feed.await("the payment is sent", () -> feed.lines().size() > OrderStream.opening().size());
            feed.await("the cursor is stored",
                () -> new FeedNotes(data).list().stream().anyMatch(note -> note.sequence() == books.sequence()));
            requireRefusal(data, named, "another feed uses");
            books.close();
            Files.move(data, home.resolve("lost"));
            Files.move(backup, data);

            assertTrue(feed.awaitEnd().contains("gone back"), feed::awaitEnd);
        }
        requireRefusal(data, named, "gone back");
        books.open();
        books.run(transfer(Operation.TRANSFER, 2).build());
        books.run(transfer(Operation.TRANSFER, 3).build());
        requireRefusal(data, named, "gone back");
        requireRefusal(data, "--to - --from " + id, "gone back");
        assertEquals(once(data, ""), once(data, named.substring("--to - ".length()) + " --restart"));
        try (TestBooks other = new TestBooks(home.resolve("other"), "")) {
            other.fill(1);
            requireRefusal(other.data, named, "foreign");
        }
    }

    @Test
    void shouldGoOnAfterARestoreOnlyIfItHasKeptAllThatWasDelivered() {
        books.run(transfer(Operation.TRANSFER, 1).build());
        final long sequence = books.sequence();
        books.close();
        once(data, "--name shop");
        final long identity = Cursor.parse(Events.idOf(once(data, "").get(0))).identity();

        RestoreMark.put(data); // the node has not started since
        requireRefusal(data, "--to - --once --name early", "the books were restored, and this feed has no cursor");
        RestoreMark.remove(data);
        LineageNote.write(data.resolve("journal"), new Lineage(identity, 1, sequence - 1, 0, true));
        requireRefusal(data, "--to - --once --name shop", "restored to sequence " + (sequence - 1));
        LineageNote.write(data.resolve("journal"), new Lineage(identity, 1, sequence, 0, true));
        assertEquals(List.of(), once(data, "--name shop"));

        final List<String> all = once(data, "");
        for (final String from : List.of("beginning", "now")) {
            requireRefusal(data, "--to - --once --name lost --from " + from, "the books were restored, and this feed has no cursor");
        }
        assertEquals(List.of(), once(data, "--name lost --from " + Events.idOf(all.get(all.size() - 1))));
        assertEquals(all, once(data, "--name new --restart"));
    }

    @Test
    void shouldKnowWhenKafkaWouldGetEventsWithoutTls() throws IOException {
        final String remote = "kafka://127.0.0.1:9092,kafka.example:9092/payments";
        assertTrue(KafkaSettings.of(remote, null).isExposed());
        assertFalse(KafkaSettings.of(remote, Files.writeString(home.resolve("kafka"), "security.protocol=SSL", StandardCharsets.UTF_16))
            .isExposed());
        assertFalse(KafkaSettings.of("kafka://localhost:9092,[::1]:9092/payments", null).isExposed());
    }

    @Test
    void shouldStopAtDamageAndWaitAtAnUnfinishedEntry() throws IOException {
        books.run(transfer(Operation.TRANSFER, 1).build());
        books.close();
        final List<String> all = once(data, "");
        final JournalPlace last;
        try (JournalReader reader = JournalReader.open(data, books.sequence(), books.sequence())) {
            assertTrue(reader.next());
            last = reader.place();
        }
        try (RandomAccessFile file = new RandomAccessFile(last.file().toFile(), "rw")) {
            file.seek(last.offset() + 3);
            file.write(0x80);
            try (RunningFeed feed = new RunningFeed(data, "--to - --heartbeat 0")) {
                feed.await("the entries before are sent", () -> feed.lines().size() == all.size() - 1);
                file.seek(last.offset() + 3);
                file.write(0);
                feed.await("the entry is sent", () -> feed.lines().equals(all));
            }
            file.seek(last.offset() + 100);
            file.writeInt(-1);
        }
        assertTrue(new RunningFeed(data, "--to - --once").awaitEnd().contains("checksum"));
    }

    static List<Release> releases() {
        return Release.inTurn(format -> true);
    }

    @ParameterizedTest
    @MethodSource("releases")
    @Tag(Campaign.LONG)
    void shouldFollowTheJournalOfARelease(final Release release) throws Exception {
        final Path unpacked = Files.createDirectory(home.resolve(release.commit()));
        final Process tar = new ProcessBuilder("tar", "--extract", "--no-same-owner", "--directory", unpacked.toString()).start();
        try (InputStream in = new ZstdInputStream(Files.newInputStream(
            Path.of("../../node/src/test/resources/released", release.commit() + "-standalone.tar.zst")));
            OutputStream out = tar.getOutputStream()) {
            in.transferTo(out);
        }
        assertEquals(0, tar.waitFor());
        final Path released = unpacked.resolve("data");
        final String archive = "--archive " + unpacked.resolve("archive") + ' ';

        final List<String> all = once(released, archive + "--name shop");

        assertFalse(Events.addUp(all, home).isEmpty());
        assertEquals(List.of(), once(released, archive + "--name shop"));
        assertEquals(all.subList(all.size() - 1, all.size()), once(released, archive + "--from " + Events.idOf(all.get(all.size() - 2))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --to file.json                            | --to: must be
        --to kafka:///payments                    | kafka://HOST:PORT
        --to - --from yesterday                   | --from: must be
        --to - --name ../up                       | --name: must
        --to - --batch 5                          | only for webhooks
        --to - --state elsewhere                  | needs --name
        --to - --kafka-config any                 | only for --to kafka
        """)
    void shouldRefuseWrongOptions(final String options, final String words) {
        requireRefusal(data, options, words);
    }

    private static CommandBuilder transfer(final Operation operation, final long id) {
        return Command.of(operation).id(Id128.of(new UUID(7, id))).debitAccountId(1).creditAccountId(2).amount(100)
            .ledger(TestBooks.ledger())
            .code(1);
    }

    private static Command cut(final LocalDate date) {
        return Command.of(Operation.DAY_CUT).bookDate((int) date.toEpochDay()).build();
    }

    private static JsonNode first(final List<JsonNode> events, final String type) {
        return events.stream().filter(event -> event.get("type").asText().equals(type)).findFirst().orElseThrow();
    }

    private static String members(final JsonNode event, final String... paths) {
        return Stream.of(paths).map(event::at).toList().toString();
    }

    private static Path copy(final Path from, final Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (final Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        return to;
    }
}
