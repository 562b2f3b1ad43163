package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.ring.Await;
import io.suanpan.replication.member.MemberAddress;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** Machines at fixed addresses, each with a directory, a settings file and at most one process. A list of members names machines. */
final class Machines implements AutoCloseable {
    static final int COUNT = 6;
    static final String SETTINGS = ServingNode.SETTINGS + """
        ledger { transfers = 2000, closings = 1000, velocities = 1000 }
        tcp.enabled = false
        cluster { segment-bytes = 16 MiB, client.deadline = 2 s }
        """;

    /** No other test uses these ports. */
    private static final int BASE_PORT = 27_700;
    private static final int LAST_LINES = 20;
    private static final int BATCH = 1_000;
    /** Batches with long references that fill a file of the log. */
    private static final int MORE_THAN_A_LOG_FILE = 160;

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process[] processes = new Process[COUNT];
    private final Path[] logs = new Path[COUNT];
    private final Path home;
    private final int basePort;
    private final String moreSettings;

    private long filled;

    Machines(final Path home) {
        this(home, BASE_PORT, "");
    }

    Machines(final Path home, final int basePort, final String moreSettings) {
        this.home = home;
        this.basePort = basePort;
        this.moreSettings = moreSettings;
    }

    /** Writes the settings of a machine and starts it, without waiting. An empty list makes a standalone node. */
    void start(final int machine, final List<Integer> list) throws IOException {
        configure(machine, list);
        restart(machine);
    }

    void configure(final int machine, final List<Integer> list) throws IOException {
        Files.writeString(config(machine),
            SETTINGS + moreSettings + "node.data = \"" + data(machine) + "\"\nhttp.port = " + (basePort + machine) + '\n'
                + (list.isEmpty() ? "" : "cluster { member-id = " + list.indexOf(machine) + ", members = " + quoted(addresses(list))
                    + ", http-addresses = " + quoted(urls(list)) + " }"));
    }

    /** Starts a machine with the settings that it has. */
    void restart(final int machine) {
        run(machine, "serve");
    }

    Process run(final int machine, final String... verb) {
        try {
            logs[machine] = Files.createTempFile(home, machine + "-", ".log");
            processes[machine] = Program.process(Stream.concat(Stream.of(verb), Stream.of("--config", config(machine).toString()))
                .toArray(String[]::new)).redirectErrorStream(true).redirectOutput(logs[machine].toFile()).start();
            return processes[machine];
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void stop(final int machine, final boolean kills) {
        if (kills) {
            processes[machine].destroyForcibly();
        } else {
            processes[machine].destroy();
        }
        exitCode(machine);
    }

    boolean runs(final int machine) {
        return processes[machine] != null && processes[machine].isAlive();
    }

    void set(final int machine, final String setting) throws IOException {
        Files.writeString(config(machine), '\n' + setting, StandardOpenOption.APPEND);
    }

    /** Fills a file of the log with transfers of 1 to account 4, and lets running members purge it. Returns the sum so far. */
    long purge(final List<Integer> members) {
        final int to = members.getFirst();
        send(to, "[{'op':'open_account','id':3,'ledger':156,'code':1},{'op':'open_account','id':4,'ledger':156,'code':1}]");
        for (int batch = 0; batch < MORE_THAN_A_LOG_FILE; batch++) {
            send(to, LongStream.range(filled, filled + BATCH)
                .mapToObj(id -> "{'op':'transfer','id':" + (50_000_000 + id) + ",'debit_account_id':3,'credit_account_id':4,'amount':1,"
                    + "'ledger':156,'code':1,'reference':'" + Character.toString('a' + (int) (id % 26)).repeat(100) + "'}")
                .collect(Collectors.joining(",", "[", "]")));
            filled += BATCH;
        }
        NightShift.until("they have a snapshot", () -> Program.ask("cluster", "snapshot", "--nodes", urls(members)).exitCode() == 0);
        NightShift.until("the log is purged", () -> Program.ask("cluster", "purge", "--force", "--nodes", urls(members)).exitCode() == 0);
        return filled;
    }

    int exitCode(final int machine) {
        Await.until(machine + " has ended", () -> !processes[machine].isAlive());
        return processes[machine].exitValue();
    }

    /** Makes the backup from which all others are seeded. */
    void backUp(final int machine) {
        final Program.Ended ended = new Program(home).run("cluster", "backup", "--from", addresses(List.of(machine)), "--at",
            addresses(List.of(COUNT)), "--nodes", urls(List.of(machine)), "--to", home.resolve("backup").toString(), "--once", "--config",
            config(machine).toString());
        assertEquals(0, ended.exitCode(), ended::toString);
    }

    void seed(final int machine) {
        final Program.Ended ended = Program.ask("cluster", "seed", "--from", home.resolve("backup").toString(), "--to",
            data(machine).toString(), "--config", config(0).toString());
        assertEquals(0, ended.exitCode(), ended::toString);
    }

    int leader() {
        final int[] machine = {0};
        NightShift.until("a member leads", () -> get(++machine[0] % COUNT, "/health/leader") != null);
        return machine[0] % COUNT;
    }

    /** Answer to a GET; null = there is none with the status 200. */
    HttpResponse<String> get(final int machine, final String path) {
        return exchange(request(machine, path));
    }

    /** Body of the answer of {@code /health/ready}, with any status; empty = there is none. */
    String health(final int machine) {
        return client.sendAsync(request(machine, "/health/ready").build(), BodyHandlers.ofString()).thenApply(HttpResponse::body)
            .exceptionally(failure -> "").join();
    }

    /** Body of the answer to commands, with any status; empty = there is none. */
    String answer(final int machine, final String commands) {
        return client.sendAsync(commands(machine, commands).build(), BodyHandlers.ofString()).thenApply(HttpResponse::body)
            .exceptionally(failure -> "").join();
    }

    private HttpRequest.Builder commands(final int machine, final String commands) {
        return request(machine, "/v1/commands").header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(commands.replace('\'', '"')));
    }

    /** Answer to commands, whose JSON may have single quotes; null = there is none. */
    Map<String, String> post(final int machine, final String commands) {
        final HttpResponse<String> answer = exchange(commands(machine, commands));
        return answer == null ? null : FlatJson.of(answer.body());
    }

    /** Repeats commands until they are answered. */
    Map<String, String> send(final int machine, final String commands) {
        final AtomicReference<Map<String, String>> answer = new AtomicReference<>();
        NightShift.until(machine + " answers", () -> answer.updateAndGet(none -> post(machine, commands)) != null);
        return answer.get();
    }

    private HttpRequest.Builder request(final int machine, final String path) {
        return HttpRequest.newBuilder(URI.create(urls(List.of(machine)) + path)).timeout(Duration.ofSeconds(Await.DEADLINE_S));
    }

    private HttpResponse<String> exchange(final HttpRequest.Builder request) {
        try {
            final HttpResponse<String> answer = client.send(request.build(), BodyHandlers.ofString());
            return answer.statusCode() == 200 ? answer : null;
        } catch (final IOException e) {
            return null;
        } catch (final InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    String log(final int machine) {
        try {
            return Files.readString(logs[machine]);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path data(final int machine) {
        return home.resolve("data-" + machine);
    }

    Path config(final int machine) {
        return home.resolve(machine + ".conf");
    }

    String addresses(final List<Integer> list) {
        return list.stream().map(machine -> "127.0.0.1:" + (basePort + machine * MemberAddress.PORTS)).collect(Collectors.joining(","));
    }

    String urls(final List<Integer> list) {
        return list.stream().map(machine -> "http://127.0.0.1:" + (basePort + machine)).collect(Collectors.joining(","));
    }

    private static String quoted(final String list) {
        return "[\"" + list.replace(",", "\",\"") + "\"]";
    }

    /** Ends all processes, and prints the end of their output. */
    @Override
    public void close() {
        for (int machine = 0; machine < COUNT && processes[machine] != null; machine++) {
            stop(machine, true);
            final List<String> lines = log(machine).lines().filter(line -> !line.startsWith("\t")).toList();
            System.out
                .println(machine + " said: " + String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())));
            IoUtil.delete(new File(new MemberAddress("127.0.0.1", basePort + machine * MemberAddress.PORTS).driverDirectory()), true);
        }
    }
}
