package io.suanpan.node;

import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.agrona.IoUtil;

/** Node on an {@link UnreadableDisk}. It may end at any moment, but must answer each request until then. */
final class ReadingNode implements AutoCloseable {
    private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final int port = FreePorts.take(2);
    private final Path aeron = Path.of("/dev/shm/suanpan-reads-" + UUID.randomUUID());
    private final Path output;
    private final ProcessBuilder command;

    private Process process;

    /** Prepares a node, with a directory for its settings and its output, and options of its JVM. */
    ReadingNode(final Path scratch, final Path data, final String settings, final List<String> options) throws IOException {
        final Path config = Files.writeString(Files.createDirectories(scratch).resolve("suanpan.conf"),
            settings + "\ncluster.aeron-dir = \"" + aeron + "\"\ntcp.port = " + (port + 1));
        output = scratch.resolve("output");
        command = Program.process(options, "serve", "--config", config.toString(), "--data", data.toString(), "--http", "127.0.0.1:" + port)
            .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    }

    /** Starts the process, without waiting for it. */
    void start() throws IOException {
        close();
        process = command.start();
    }

    boolean isAlive() {
        return process != null && process.isAlive();
    }

    boolean isReady() {
        return !get("/health/ready").isEmpty();
    }

    String tcpAddress() {
        return "127.0.0.1:" + (port + 1);
    }

    /** Body of a successful answer; empty = the node has refused the request, or has ended. */
    String get(final String path) {
        return send(path, request(path));
    }

    /** As {@link #get}. JSON may have single quotes. */
    String post(final String path, final String body) {
        return send(path,
            request(path).header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    String output() {
        try {
            return Files.exists(output) ? Files.readString(output, StandardCharsets.ISO_8859_1) : "";
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process. */
    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
            IoUtil.delete(aeron.toFile(), true);
        }
    }

    private HttpRequest.Builder request(final String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    private String send(final String path, final HttpRequest.Builder request) {
        final CompletableFuture<String> answer = CLIENT.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
            .handle((response, failure) -> failure == null && response.statusCode() / 100 == 2 ? response.body() : "");
        Await.until(path + " is answered, or the node has ended", () -> answer.isDone() || !isAlive());
        return answer.getNow("");
    }
}
