package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import io.suanpan.replication.member.MemberAddress;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** Three members and a standby at fixed addresses, each of which can be started with any {@link Build}. */
final class MixedCluster implements AutoCloseable {
    static final List<Integer> MEMBERS = List.of(0, 1, 2);
    static final int STANDBY = 3;

    private static final int PORTS = 4 * MemberAddress.PORTS;
    private static final int TCP_ABOVE_HTTP = 10;
    private static final int LAST_LINES = 8;

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int basePort = FreePorts.take(PORTS);
    private final Process[] processes = new Process[STANDBY + 1];
    private final Path[] logs = new Path[STANDBY + 1];
    private final Path home;
    private String settingsOfThisBuild = "";

    MixedCluster(final Path home) {
        this.home = home;
    }

    /** Sets what later starts of this build add to their settings. An earlier build may not know it. */
    void settingsOfThisBuild(final String settings) {
        settingsOfThisBuild = settings;
    }

    /** Starts a member or the standby, and does not wait. */
    void start(final int id, final Build build) throws IOException {
        final String cluster = "cluster { segment-bytes = 16 MiB, checkpoint-interval = 1 s, member-id = " + id + ", members = [\""
            + each(this::address, "\",\"") + "\"], http-addresses = [\"" + each(this::url, "\",\"") + "\"] }";
        final Path config = Files.writeString(home.resolve(id + ".conf"),
            ServingNode.SETTINGS + (id == STANDBY ? "" : cluster) + '\n' + (build.equals(Build.THIS) ? settingsOfThisBuild : ""));
        final Stream<String> verb = id == STANDBY
            ? Stream.of("standby", "--from", addresses(), "--at", address(id), "--nodes", urls()) : Stream.of("serve");
        logs[id] = Files.createTempFile(home, id + "-", ".log");
        processes[id] = build.suanpan(Stream.concat(verb,
            Stream.of("--config", config.toString(), "--data", data(id).toString(), "--http", "" + (basePort + id))).toArray(String[]::new))
            .redirectErrorStream(true).redirectOutput(logs[id].toFile()).start();
    }

    /** Stops a member or the standby as an operator does, starts it with a build, and waits until all are ready. */
    void restart(final int id, final Build build) throws IOException {
        stop(id);
        start(id, build);
        awaitReady();
    }

    void stop(final int id) {
        processes[id].destroy();
        Await.until(id + " has stopped", () -> !processes[id].isAlive());
    }

    /** Waits until all that run are ready. */
    void awaitReady() {
        IntStream.rangeClosed(0, STANDBY).filter(id -> processes[id] != null).forEach(id -> NightShift.until(id + " is ready", () -> {
            assertTrue(processes[id].isAlive(), Files.readString(logs[id]));
            return send(request(id, "/health/ready")) != null;
        }));
    }

    /** Waits until a member or the standby has ended with a fault, and returns its output. */
    String awaitFault(final int id) throws IOException {
        Await.until(id + " ends", () -> !processes[id].isAlive());
        assertNotEquals(0, processes[id].exitValue());
        processes[id] = null;
        return log(id);
    }

    String log(final int id) throws IOException {
        return Files.readString(logs[id]);
    }

    int leader() {
        final int[] leader = {0};
        NightShift.until("a member leads", () -> send(request(++leader[0] % MEMBERS.size(), "/health/leader")) != null);
        return leader[0] % MEMBERS.size();
    }

    /** Repeats a GET until its answer has the status 200. */
    Map<String, String> get(final int id, final String path) {
        return answer(request(id, path));
    }

    /** Repeats commands until they are answered. JSON may have single quotes. */
    Map<String, String> post(final String commands) {
        return post(leader(), commands);
    }

    Map<String, String> post(final int id, final String commands) {
        return answer(request(id, "/v1/commands").header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(commands.replace('\'', '"'))));
    }

    void snapshot() {
        final Program.Ended ended = Program.ask("cluster", "snapshot", "--nodes", urls(), "--wait", "" + Await.DEADLINE_S);
        assertEquals(0, ended.exitCode(), ended.out() + ended.err());
    }

    Path data(final int id) {
        return home.resolve("data-" + id);
    }

    String url(final int id) {
        return "http://127.0.0.1:" + (basePort + id);
    }

    /** UDP addresses of the members, separated by commas. */
    String addresses() {
        return each(this::address, ",");
    }

    /** HTTP addresses of the members, separated by commas. */
    String urls() {
        return each(this::url, ",");
    }

    /** Addresses of the members' TCP ports, separated by commas. */
    String tcpAddresses() {
        return each(id -> "127.0.0.1:" + (basePort + id + TCP_ABOVE_HTTP), ",");
    }

    /** Ends all processes, and prints the end of their output, without the frames of stacks. */
    @Override
    public void close() throws IOException {
        Stream.of(processes).filter(Objects::nonNull).forEach(process -> process.destroyForcibly().onExit().join());
        for (int id = 0; id <= STANDBY && logs[id] != null; id++) {
            final List<String> lines = Files.readAllLines(logs[id]).stream().filter(line -> !line.startsWith("\tat ")).toList();
            System.out.println(id + " said: " + String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())));
        }
        for (int port = basePort; port < basePort + PORTS; port += MemberAddress.PORTS) {
            IoUtil.delete(new File("/dev/shm/suanpan-" + System.getProperty("user.name") + '-' + port), true);
        }
    }

    private String address(final int id) {
        return "127.0.0.1:" + (basePort + id * MemberAddress.PORTS);
    }

    private static String each(final IntFunction<String> text, final String separator) {
        return MEMBERS.stream().map(text::apply).collect(Collectors.joining(separator));
    }

    private HttpRequest.Builder request(final int id, final String path) {
        return HttpRequest.newBuilder(URI.create(url(id) + path)).timeout(Duration.ofSeconds(Await.DEADLINE_S));
    }

    private Map<String, String> answer(final HttpRequest.Builder request) {
        final AtomicReference<String> body = new AtomicReference<>();
        NightShift.until(request.build() + " is answered", () -> {
            body.set(send(request));
            return body.get() != null;
        });
        return FlatJson.of(body.get());
    }

    /** Body of the answer; null = there is none with the status 200. */
    private String send(final HttpRequest.Builder request) throws InterruptedException {
        try {
            final HttpResponse<String> answer = client.send(request.build(), BodyHandlers.ofString());
            return answer.statusCode() == 200 ? answer.body() : null;
        } catch (final IOException e) {
            return null;
        }
    }
}
