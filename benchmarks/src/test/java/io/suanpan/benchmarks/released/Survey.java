package io.suanpan.benchmarks.released;

import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.ring.Await;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.IoUtil;

/**
 * Uses the build on the class path as a program does, and notes what it offers. The steps are in {@code survey/NAME.steps};
 * {@code README.md} beside that directory describes them. For one use, on one thread.
 */
final class Survey implements AutoCloseable {
    /** Directory of the steps and of the lists, from the directory of this module. */
    static final Path RELEASED = Path.of("src", "test", "resources", "released");
    static final Path LAST = RELEASED.resolve(Release.last().commit());
    static final Path BREAKS = LAST.resolve("breaks.txt");

    private static final Pattern HTTP_ADDRESS = Pattern.compile("(?:ready|standby) at (http://127\\.0\\.0\\.1:\\d+)");
    private static final Pattern TCP_PORT = Pattern.compile("(?i)tcp .*127\\.0\\.0\\.1:(\\d+)");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\w+");
    private static final List<String> HEADERS = List.of("content-type", "allow", "retry-after", "cache-control", "x-suanpan-durability");
    private static final String FILES = "office.tar.gz";
    private static final int PORTS_OF_A_MEMBER = 10;

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Surface surface = new Surface();
    private final List<String> skipped = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, Process> servers = new HashMap<>();
    private final int basePort = FreePorts.take(2 * PORTS_OF_A_MEMBER);
    private final Path home;

    /**
     * Creates a survey. The complete settings of the last release start its nodes.
     *
     * @param home empty directory for its files
     */
    Survey(final Path home) throws IOException {
        this.home = home;
        variables.putAll(Map.of("$home", home.toString(), "$survey", RELEASED.resolve("survey").toString(),
            "$member_address", "localhost:" + basePort, "$standby_address", "localhost:" + (basePort + PORTS_OF_A_MEMBER)));
        final String settings = String.join("\n", keptSettings("settings.conf")) + '\n'
            + Files.readString(RELEASED.resolve("survey/small.conf"));
        Files.writeString(home.resolve("node.conf"), settings);
        Files.writeString(home.resolve("member.conf"), settings + "cluster.members = [\"localhost:" + basePort + "\"]\n");
    }

    /** Rests of the lines that begin with a text; none if the file does not exist. */
    static List<String> listed(final Path file, final String start) throws IOException {
        return !Files.exists(file) ? List.of()
            : Files.readAllLines(file).stream().filter(line -> line.startsWith(start)).map(line -> line.substring(start.length())).toList();
    }

    /** Lines of a settings file of the last release, without the deliberate breaks. */
    static List<String> keptSettings(final String name) throws IOException {
        final List<String> breaks = listed(BREAKS, "settings - ");
        return Files.readAllLines(LAST.resolve(name)).stream().filter(line -> breaks.stream().noneMatch(line::matches)).toList();
    }

    /** Runs the steps with this name. */
    Surface run(final String name) throws IOException, InterruptedException, ReflectiveOperationException {
        for (final String line : Files.readAllLines(RELEASED.resolve("survey").resolve(name + ".steps"))) {
            if (!line.isBlank() && !line.startsWith("#")) {
                final String[] parts = line.split(" +\\| +", 3);
                step(parts[0], parts[1], VARIABLE.matcher(parts[2])
                    .replaceAll(variable -> Matcher.quoteReplacement(variables.get(variable.group()))).split(" +", -1));
            }
        }
        return surface;
    }

    /** Keeps the files that the steps have written, in the directory of a release. Leaves out logs and settings. */
    void pack(final Path release) throws IOException, InterruptedException {
        execute("tar", "--create", "--gzip", "--sparse", "--sort=name", "--owner=0", "--group=0", "--numeric-owner", "--exclude=LOG*",
            "--exclude=*.out", "--exclude=*.err", "--exclude=node.conf", "--exclude=member.conf", "--file=" + release.resolve(FILES),
            "--directory=" + home, ".");
    }

    /** Takes over the files that a release has written. */
    void unpack(final Path release) throws IOException, InterruptedException {
        execute("tar", "--extract", "--gzip", "--no-same-owner", "--file=" + release.resolve(FILES), "--directory=" + home);
        // The upgrade steps of the changelog. Only a plan that says so pays without a bill, and no end-of-day run takes that plan.
        final Path night = home.resolve("night.conf");
        Files.writeString(night,
            Files.readString(night).replaceFirst("carry-up-to = \\d+, ", "") + "channels.cards.ignore = [no-totals, unbilled]\n");
        Files.writeString(home.resolve("by-the-books.conf"), Files.readString(home.resolve("plan.conf")) + "missing-bill = pay\n");
    }

    /** Steps that ended otherwise than expected, with what the build said. It does not offer them. */
    List<String> skipped() {
        return skipped;
    }

    @Override
    public void close() {
        servers.values().forEach(server -> server.destroyForcibly().onExit().join());
        for (final int port : List.of(basePort, basePort + PORTS_OF_A_MEMBER)) {
            IoUtil.delete(new File("/dev/shm/suanpan-" + System.getProperty("user.name") + '-' + port), true);
        }
    }

    private void step(final String subject, final String expected, final String[] words)
        throws IOException, InterruptedException, ReflectiveOperationException {
        final String[] rest = Build.withKnownOptions(Arrays.copyOfRange(words, 1, words.length));
        switch (words[0]) {
            case "start" -> start(subject, rest);
            case "stop" -> stop(subject);
            case "await" -> Await.until(subject, () -> Pattern.compile(expected).matcher(send("GET", rest).body()).find());
            case "suanpan" -> addEnd(subject, expected, Build.run(rest));
            case "process" -> addEnd(subject, expected, runProcess(rest));
            case "copy" -> execute("cp", "-R", rest[0] + "/.", home.toString());
            case "file" -> addFile(subject, expected, Path.of(rest[0]));
            case "tcp" -> addExchange(subject, expected, rest);
            default -> addAnswer(subject, expected, send(words[0], rest));
        }
    }

    private static void execute(final String... command) throws IOException, InterruptedException {
        final Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        final List<String> said = process.inputReader().lines().toList();
        if (process.waitFor() != 0) {
            throw new IOException(command[0] + " has failed: " + said);
        }
    }

    private void start(final String name, final String... args) throws IOException {
        final Path said = home.resolve(name + ".out");
        final Process server = process(args).redirectOutput(said.toFile()).redirectErrorStream(true).start();
        servers.put(name, server);
        Await.until(name + " listens", () -> HTTP_ADDRESS.matcher(text(said)).find() || !server.isAlive());
        final Matcher address = HTTP_ADDRESS.matcher(text(said));
        if (!address.find()) {
            throw new AssertionError(name + " did not start: " + text(said));
        }
        variables.put('$' + name, address.group(1));
        TCP_PORT.matcher(text(said)).results().limit(1).forEach(port -> variables.put('$' + name + "_tcp", "127.0.0.1:" + port.group(1)));
        Await.until(name + " is ready", () -> send("GET", address.group(1) + "/health/ready").statusCode() == 200);
    }

    private void stop(final String name) {
        final Process server = servers.get(name);
        server.destroy();
        Await.until(name + " stops", () -> !server.isAlive());
        surface.add("stop " + name, Integer.toString(server.exitValue()));
    }

    private Build.Ended runProcess(final String... args) throws IOException {
        final Path out = home.resolve("verb.out");
        final Path err = home.resolve("verb.err");
        final Process verb = process(args).redirectOutput(out.toFile()).redirectError(err.toFile()).start();
        servers.put("verb", verb);
        Await.until(args[0] + " ends", () -> !verb.isAlive());
        return new Build.Ended(verb.exitValue(), text(out), text(err));
    }

    private static ProcessBuilder process(final String... args) {
        return ChildJvm.of(List.of("-Xmx512m"), Build.find("node.Main"), args);
    }

    /** Sends a request to the URL in the first word. The other words are its body. */
    private HttpResponse<String> send(final String method, final String... words) {
        final HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(words[0])).timeout(Duration.ofSeconds(Await.DEADLINE_S));
        final String body = String.join(" ", Arrays.copyOfRange(words, 1, words.length)).replace('\'', '"');
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json");
        }
        return client.sendAsync(request.method(method, BodyPublishers.ofString(body)).build(), BodyHandlers.ofString()).join();
    }

    private void addAnswer(final String subject, final String expected, final HttpResponse<String> answer) throws IOException {
        if (!isOffered(subject, expected, answer.statusCode(), answer.body())) {
            return;
        }
        HEADERS.forEach(name -> answer.headers().firstValue(name).ifPresent(value -> surface.add(subject, name + '=' + value)));
        answer.headers().firstValue("x-applied-sequence").ifPresent(value -> surface.add(subject, "x-applied-sequence"));
        switch (answer.uri().getPath()) {
            case "/metrics" -> surface.addMetrics(subject, answer.body());
            case "/openapi.json" -> surface.addDescription(subject, answer.body());
            default -> addOutput(subject, expected, answer.body());
        }
    }

    private void addEnd(final String subject, final String expected, final Build.Ended ended) throws IOException {
        if (isOffered(subject, expected, ended.exitCode(), ended.out() + ended.err())) {
            addOutput(subject, expected, ended.out());
        }
    }

    private boolean isOffered(final String subject, final String expected, final int code, final String said) {
        final boolean isExpected = List.of(expected.split(" ", 2)[0].split(",", -1)).contains(Integer.toString(code));
        if (isExpected) {
            surface.add(subject, expected.split(" ", 2)[0]);
        } else {
            skipped.add(subject + " ended with " + code + ": " + said.strip());
        }
        return isExpected;
    }

    private void addOutput(final String subject, final String expected, final String output) throws IOException {
        if (expected.endsWith(" names")) {
            surface.addNames(subject, output);
        } else if (expected.endsWith(" values")) {
            surface.addValues(subject, output.replace(home.toString(), "$home").replaceAll("(127\\.0\\.0\\.1):\\d+", "$1"));
        } else if (expected.endsWith(" lines")) {
            output.lines().forEach(line -> surface.add(subject, line));
        } else if (!expected.endsWith(" only")) {
            surface.addJson(subject, output);
        }
    }

    private void addFile(final String subject, final String expected, final Path file) throws IOException {
        if (!Files.exists(file)) {
            skipped.add(subject + ": there is no " + file);
        } else if (expected.equals("values")) {
            surface.addCells(subject, text(file));
        } else if (file.toString().endsWith(".csv")) {
            surface.addCsv(subject, text(file));
        } else {
            surface.addJson(subject, text(file));
        }
    }

    /** Sends the bytes of a file to the TCP port of a server, and notes some ranges of the bytes that it answers. */
    private void addExchange(final String subject, final String ranges, final String... words) throws IOException {
        final Matcher port = TCP_PORT.matcher(text(home.resolve(words[0] + ".out")));
        if (!port.find()) {
            skipped.add(subject + ": there is no TCP port");
            return;
        }
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port.group(1)))) {
            socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(Await.DEADLINE_S));
            socket.getOutputStream().write(HexFormat.of().parseHex(text(Path.of(words[1])).replaceAll("#.*|\\s", "")));
            int read = 0;
            for (final String range : ranges.split(" ", -1)) {
                final int[] ends = Arrays.stream(range.split("-", 2)).mapToInt(Integer::parseInt).toArray();
                socket.getInputStream().readNBytes(ends[0] - read);
                surface.add(subject, range + '=' + HexFormat.of().formatHex(socket.getInputStream().readNBytes(ends[1] - ends[0])));
                read = ends[1];
            }
        }
    }

    private static String text(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
