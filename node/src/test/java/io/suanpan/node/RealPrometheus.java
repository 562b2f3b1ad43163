package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Prometheus in its own process, with the files of {@code ops}. It scrapes twice a second, and its alerts do not wait. */
final class RealPrometheus implements AutoCloseable {
    private static final Pattern LISTENING = Pattern.compile("Listening on.*address=(127\\.0\\.0\\.1:\\d+)");

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path log;
    private final Process process;
    private String address;

    /** Starts Prometheus with entries of {@code static_configs}. */
    RealPrometheus(final Path home, final String... targets) throws IOException {
        Files.writeString(home.resolve("alerts.yml"), Files.readString(Path.of("../ops/alerts.yml")).replaceAll(" +for: .*\n", ""));
        final Path settings = Files.writeString(home.resolve("prometheus.yml"), Files.readString(Path.of("../ops/prometheus.yml"))
            .replace("15s", "500ms").replaceFirst("(?s)static_configs:.*",
                "tls_config: {insecure_skip_verify: true}\n    static_configs: " + List.of(targets)));
        log = home.resolve("prometheus.log");
        process = new ProcessBuilder("prometheus", "--config.file=" + settings, "--storage.tsdb.path=" + home.resolve("series"),
            "--web.listen-address=127.0.0.1:0").redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    static boolean isInstalled() {
        return Stream.of("prometheus", "promtool").allMatch(program -> Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, program))));
    }

    /** Entry of {@code static_configs}. */
    static String targets(final String cluster, final String scheme, final Stream<Integer> ports) {
        return "{labels: {cluster: " + cluster + ", __scheme__: " + scheme + "}, targets: "
            + ports.map(port -> "'127.0.0.1:" + port + "'").toList() + "}";
    }

    /** Runs {@code promtool check}, which must succeed, and returns its output. */
    static String check(final String input, final String... what) throws IOException {
        return promtool("check", input, what);
    }

    /** Runs a command of {@code promtool}, which must succeed, and returns its output. */
    static String promtool(final String command, final String input, final String... what) throws IOException {
        final Process tool = new ProcessBuilder(Stream.concat(Stream.of("promtool", command), Stream.of(what)).toList())
            .redirectErrorStream(true).start();
        try (OutputStream in = tool.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        }
        final String output = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, tool.onExit().join().exitValue(), output);
        return output;
    }

    void awaitReady() {
        NightShift.until("Prometheus is ready", () -> {
            final String said = Files.readString(log);
            assertTrue(process.isAlive(), said);
            address = LISTENING.matcher(said).results().map(found -> found.group(1)).findFirst().orElse(null);
            return address != null && said.contains("ready to receive");
        });
    }

    /** Whether a query has a result now. */
    boolean finds(final String query) throws IOException, InterruptedException {
        final String answer = get("http://" + address + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
        return FlatJson.of(answer).containsKey("data.result.0.value.1");
    }

    String get(final String url) throws IOException, InterruptedException {
        final HttpResponse<String> answer = client.send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString());
        assertEquals(200, answer.statusCode(), answer::body);
        return answer.body();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
