package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.Main;
import io.suanpan.replication.member.MemberAddress;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A site is lost with a whole day: a new fee rule, sales, a day-cut, a settlement, a declined refund, and the bank's answers. */
@Tag(Campaign.LONG)
final class LostDayTest {
    /** Ports of one node: those of the cluster, then TCP and HTTP. */
    private static final int STEP = MemberAddress.PORTS + 2;
    private static final String REFUND = "{'op':'refund','id':9,'original_id':1,'amount':50000}";

    private final int base = FreePorts.take(4 * STEP);
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Process> processes = new ArrayList<>();
    private final List<String> requests = new ArrayList<>();
    @TempDir
    private Path home;
    private Operator operator;
    private String balances;
    private String nextDay;

    @BeforeEach
    void plan() throws IOException {
        operator = new Operator(home);
        Files.writeString(home.resolve("plan"), """
            ledger = 156, bank-account = 4, control-account = 5, merchants = merchants.csv, output = payouts, missing-bill = pay
            terms { default.cycle = "T+0", risky { cycle = "T+0", reserve { percent = 10, days = 90 } } }
            """);
        Files.writeString(home.resolve("merchants.csv"),
            "account,name,bank_account,bank,terms,reserve_account\n2,Tea,1002,,,\n6,Tour,1006,,risky,7\n");
        Files.writeString(home.resolve("answers.csv"), "payout_id,status,amount\n20240304-2,paid,990.00\n20240304-6,rejected,890.00\n");
    }

    @AfterEach
    void kill() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        processes.clear();
        IntStream.range(0, 4)
            .forEach(node -> IoUtil.delete(new File("/dev/shm/suanpan-" + System.getProperty("user.name") + '-' + port(node, 0)), true));
    }

    @Test
    void shouldRestoreAStandaloneNodeFromEventsAndFromRequests() throws IOException {
        serve(0, "data");
        open();
        operator.run(0, "backup --config @conf-0 --data @data --to @backup");
        loseADay();

        final String restore = "restore --config @conf-0 --from @backup --data @restored --archive @archive --events @events";
        final Process killed = start(restore);
        Await.until("the restore has begun", () -> Files.exists(home.resolve("restored.restoring/run/books")) || !killed.isAlive());
        kill();
        assertFalse(operator.run(0, restore).contains("archive   0"));
        serve(0, "restored");
        requireTheSameDay();
        kill();
        operator.run(0, "journal verify --data @restored");
        operator.run(0, "journal archive --all-closed --keep --data @restored --to @archive");

        final String ofGateway = "restore --config @conf-0 --from @backup --data @second --requests @requests";
        operator.run(1, ofGateway, "result was 'exceeds_credits', and would be 'ok'");
        operator.run(0, ofGateway + " --incomplete");
        serve(0, "second");
        reopen();
        settle(4, "--book-date 2024-03-04");
        settle("--confirm-restore @sent.csv");
        settle("--answers @answers.csv");
        requireOnePayout();
    }

    @Test
    void shouldPromoteAStandbyThatHasMissedTheDay() throws IOException {
        serve(1, "data");
        open();
        operator.run(0, "cluster snapshot --nodes " + url(0));
        final Process standby = start("standby --config @conf-0 --data @standby --from 127.0.0.1:" + port(0, 0) + " --nodes " + url(0)
            + " --at 127.0.0.1:" + port(3, 0) + " --http " + port(3, STEP - 1));
        send("{'op':'open_account','id':8,'ledger':156,'code':1}");
        await(3, "/v1/accounts/8");
        final String promote = "promote --config @conf-0 --data @standby --nodes ";
        operator.run(1, promote + url(0), "still runs");
        operator.run(1, promote + url(1), "is in use");
        standby.destroy();
        standby.onExit().join();
        loseADay();

        operator.run(0, promote + url(0) + " --archive @archive --events @events");
        final String end = operator.run(0, promote + url(0) + " --events @events", "Copy the data directory");
        assertEquals(end,
            operator.run(0, "restore --config @conf-0 --from @standby.standby --data @second --events @events --nodes " + url(0)));
        operator.run(0, "cluster seed --config @conf-0 --from @standby --to @third");
        serve(3, "standby", "second", "third");

        requireTheSameDay();
        kill();
        operator.run(1, promote + url(0), "is never overwritten");
        operator.run(0, "journal verify --data @standby");
    }

    private void open() {
        IntStream.rangeClosed(1, 7).forEach(id -> send("{'op':'open_account','id':" + id + ",'ledger':156,'code':1"
            + (id == 2 ? ",'flags':['debits_must_not_exceed_credits']}" : "}")));
        send(rule(6_000));
        send("{'op':'day_cut','book_date':'2024-03-04','flags':['far_ahead']}");
    }

    /** The first site also settles the next day, to show what the restored one must pay. No file has that. */
    private void loseADay() throws IOException {
        send(rule(10_000));
        for (int batch = 0; batch < 8; batch++) { // the journal closes a file
            send(Stream.generate(() -> "{'op':'transfer','id':'" + UUID.randomUUID() + "','user_data_128':'" + UUID.randomUUID()
                + "','debit_account_id':1,'credit_account_id':3,'amount':1,'ledger':156,'code':1}").limit(250).toList().toString());
        }
        send(sale(1, 2));
        send(sale(2, 6));
        send("{'op':'day_cut','book_date':'2024-03-05'}");
        send(sale(3, 6));
        settle("--book-date 2024-03-04");
        Files.move(home.resolve("payouts/payouts-2024-03-04.csv"), home.resolve("sent.csv"));
        assertEquals("exceeds_credits", send(REFUND).get("result").asText());
        settle("--answers @answers.csv");
        final long last = send(sale(4, 2)).get("sequence").asLong();
        Files.write(home.resolve("requests"), requests);
        balances = balances();
        try (RunningFeed feed = new RunningFeed(home.resolve("data"), "--to - --declines")) {
            feed.await("the last sale is sent", () -> feed.lines().stream().anyMatch(line -> line.contains("\"sequence\":" + last + ",")));
            Files.write(home.resolve("events"), feed.lines());
        }
        nextDay = settleNextDay();
        operator.run(0, "journal archive --all-closed --keep --data @data --to @archive");
        kill();
        FileTree.delete(home.resolve("data"));
    }

    private void requireTheSameDay() throws IOException {
        reopen();
        assertEquals(balances, balances());
        settle("--book-date 2024-03-04");
        settle("--answers @answers.csv");
        requireOnePayout();
    }

    private void reopen() {
        assertTrue(send(sale(5, 2)).toString().contains("read_only"));
        operator.run(0, "restore open --node " + url(0));
        settle("--after-restore 2024-03-04");
    }

    private void requireOnePayout() throws IOException {
        assertEquals("id_already_failed", send(REFUND).get("result").asText());
        assertEquals(balances, balances());
        assertFalse(Files.exists(home.resolve("payouts/payouts-2024-03-04.csv")));
        assertEquals(nextDay, settleNextDay());
    }

    private String settleNextDay() throws IOException {
        send("{'op':'day_cut','book_date':'2024-03-06'}");
        settle("--book-date 2024-03-05");
        final String files = Files.readString(home.resolve("payouts/payouts-2024-03-05.csv"))
            + Files.readString(home.resolve("payouts/statements-2024-03-05.csv"));
        FileTree.delete(home.resolve("payouts"));
        return files;
    }

    private String balances() {
        return IntStream.rangeClosed(1, 7).mapToObj(id -> send("{'op':'lookup_account','id':" + id + "}"))
            .map(account -> Stream.of("debits_pending", "debits_posted", "credits_pending", "credits_posted").map(account::required)
                .toList())
            .toList().toString();
    }

    private void settle(final String options) {
        settle(0, options);
    }

    private void settle(final int code, final String options) {
        operator.run(code, "settle --plan @plan --node 127.0.0.1:" + port(0, STEP - 2) + ' ' + options);
    }

    /** Starts a node in each directory. A standalone node has 0 members. */
    private void serve(final int members, final String... directories) throws IOException {
        for (int node = 0; node < directories.length; node++) {
            Files.writeString(home.resolve("conf-" + node), """
                node { entry-commands = 512, page-rows = 8192, ring-commands = 32768, warn-free-bytes = 0, reserve-free-bytes = 0 }
                ledger { accounts = 100, transfers = 5000, holds = 100, groups = 16, closings = 100, velocities = 10 }
                history.filter-bytes = 16 MiB
                journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 64 KiB, touch-bytes = 64 KiB }
                cluster { segment-bytes = 16 MiB, timeouts = patient, client.deadline = 100 s, member-id = %d, members = %s }
                tcp.port = %d, http.port = %d
                """.formatted(node, IntStream.range(0, members).mapToObj(id -> "\"127.0.0.1:" + port(id, 0) + '"').toList(),
                port(node, STEP - 2), port(node, STEP - 1)));
            start("serve --config @conf-" + node + " --data @" + directories[node]);
        }
        IntStream.range(0, directories.length).forEach(node -> await(node, "/health/ready"));
    }

    private Process start(final String line) throws IOException {
        processes.add(ChildJvm.of(List.of("-Xmx384m"), Main.class, operator.words(line)).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile())).start());
        return processes.get(processes.size() - 1);
    }

    private void await(final int node, final String path) {
        Await.until(url(node) + path + " answers", () -> {
            assertTrue(processes.stream().allMatch(Process::isAlive),
                () -> assertDoesNotThrow(() -> Files.readString(home.resolve("log"))));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            return http.sendAsync(HttpRequest.newBuilder(URI.create(url(node) + path)).build(), HttpResponse.BodyHandlers.discarding())
                .handle((answer, failure) -> failure == null && answer.statusCode() == 200).join();
        });
    }

    private JsonNode send(final String request) {
        final String json = request.replace('\'', '"');
        final String answer = http.sendAsync(HttpRequest.newBuilder(URI.create(url(0) + "/v1/commands"))
            .header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(json)).build(),
            HttpResponse.BodyHandlers.ofString()).join().body().strip();
        requests.add("{\"request\":" + json + ",\"answer\":" + answer + "}");
        return Events.parse(answer);
    }

    private String url(final int node) {
        return "http://127.0.0.1:" + port(node, STEP - 1);
    }

    private int port(final int node, final int offset) {
        return base + node * STEP + offset;
    }

    private static String rule(final int ratePpm) {
        return "{'op':'set_rule','rule':'standard','fees':[{'credit_account_id':3,'code':2,'rate_ppm':" + ratePpm + "}]}";
    }

    private static String sale(final int id, final int merchant) {
        return "{'op':'pay','id':" + id + ",'rule':'standard','debit_account_id':1,'credit_account_id':" + merchant
            + ",'amount':100000,'ledger':156,'code':1}";
    }
}
