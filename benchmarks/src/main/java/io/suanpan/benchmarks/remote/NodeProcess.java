package io.suanpan.benchmarks.remote;

import io.suanpan.client.ClientBuilder;
import io.suanpan.client.SuanpanClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;

/**
 * Node in a process of its own. It ends when this process ends in any way.
 */
final class NodeProcess implements AutoCloseable {
    private static final Pattern ADDRESS = Pattern.compile("(?:tcp port +|ready at https?://)([0-9.]+):([0-9]+)");
    /** Lines of the log that every run causes. */
    private static final Pattern ROUTINE = Pattern.compile(" INFO |suanpan grow|^recovering: ");
    private static final Pattern SEQUENCE = Pattern.compile("\"sequence\":\"?([0-9]+)");

    private final RunCertificate tls; // null = the ports are not encrypted
    private final List<String> program;
    private final Path config;
    private final long startNs = System.nanoTime();
    private final Process process;
    private volatile boolean expectsPauses;
    private double openSeconds;
    private InetSocketAddress tcp;
    private InetSocketAddress http;

    /** Starts a node with a launcher or a command line of Java. Call {@link #awaitReady()} next. */
    NodeProcess(final List<String> program, final Path config, final RunCertificate tls) throws IOException {
        this.tls = tls;
        this.program = program;
        this.config = config;
        process = new ProcessBuilder(
            Stream.concat(program.stream(), Stream.of("serve", "--until-input-ends", "--config", config.toString())).toList()).start();
        final Thread log = new Thread(this::passOnLog, "bench-node-log");
        log.setDaemon(true);
        log.start();
    }

    /** Waits until the ports are open, and a member has a leader. */
    void awaitReady() throws IOException {
        final BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
        tcp = awaitAddress(lines);
        openSeconds = ageSeconds();
        http = awaitAddress(lines);
    }

    /** Kills the node as {@code kill -9} does, and starts another on its files, with more settings. Its file's own settings win. */
    NodeProcess killAndStart(final String settings) throws IOException {
        process.destroyForcibly().onExit().join();
        return new NodeProcess(program, Files.writeString(config, settings + '\n' + Files.readString(config)), tls);
    }

    double ageSeconds() {
        return PartRun.secondsSince(startNs);
    }

    /** Time from the start until the TCP port was open. */
    double openSeconds() {
        return openSeconds;
    }

    /** Leaves out the node's warnings that it was paused. */
    void expectPauses() {
        expectsPauses = true;
    }

    private void passOnLog() {
        try {
            process.errorReader(StandardCharsets.UTF_8).lines().filter(ROUTINE.asPredicate().negate())
                .filter(line -> !(expectsPauses && line.contains(" was paused for "))).forEach(System.err::println);
        } catch (final UncheckedIOException e) {
            // The node has ended.
        }
    }

    private InetSocketAddress awaitAddress(final BufferedReader lines) throws IOException {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            final Matcher address = ADDRESS.matcher(line);
            if (address.lookingAt()) {
                return new InetSocketAddress(address.group(1), Integer.parseInt(address.group(2)));
            }
        }
        close();
        throw new IOException("the node did not start; it has printed the reason");
    }

    /** Creates a client of the binary TCP port. */
    SuanpanClient connect() {
        final ClientBuilder client = SuanpanClient.at(tcp.getHostString() + ':' + tcp.getPort());
        return (tls == null ? client : client.tls(tls.trust())).connect();
    }

    /** Address of the TCP port. */
    InetSocketAddress tcp() {
        return tcp;
    }

    /** Address of the HTTP port. */
    InetSocketAddress http() {
        return http;
    }

    boolean isRunning() {
        return process.isAlive();
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    /** Sequence of the last command that the node has applied. */
    long sequence() throws IOException {
        final Matcher sequence = SEQUENCE.matcher(get("/health/ready"));
        return sequence.find() ? Long.parseLong(sequence.group(1)) : 0;
    }

    /** Reads a page of the HTTP port. */
    String get(final String path) throws IOException {
        final String url = (tls == null ? "http://" : "https://") + http.getHostString() + ':' + http.getPort() + path;
        final URLConnection page = URI.create(url).toURL().openConnection();
        if (page instanceof HttpsURLConnection encrypted) {
            encrypted.setSSLSocketFactory(tls.trust().getSocketFactory());
        }
        try (InputStream answer = page.getInputStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Ends the node, which first answers all accepted commands. */
    @Override
    public void close() {
        process.toHandle().destroy(); // leaves its log open
        process.onExit().join();
    }
}
