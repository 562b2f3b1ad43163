package io.suanpan.seata;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ring.Await;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Real coordinator of Seata in a JVM of its own, with its sessions in a file. It ends with the JVM of the test.
 *
 * <p>The coordinator listens on all addresses, and has no authentication. So it starts only in a network namespace that has nothing but
 * loopback. Elsewhere the test that asks for it is skipped.
 */
public final class CoordinatorProcess {
    /** Settings of a client that notices a dead coordinator soon. */
    public static final Map<String, String> CLIENT = Map.of("transport.rpcTmRequestTimeout", "10000", "transport.rpcRmRequestTimeout",
        "10000", "transport.enableRmClientBatchSendRequest", "false");

    private static final int PORT = 8091;
    private static final String READY = "the coordinator listens";
    private static final String OPEN = "open sessions: ";
    /** Seata repeats a second phase that a crash has interrupted only after retryDeadThreshold, by default over a minute. */
    private static final List<String> SETTINGS = List.of("config.type=file", "config.file.name=file.conf", "registry.type=file",
        "store.mode=file", "server.servicePort=" + PORT, "server.retryDeadThreshold=2000", "server.recovery.committingRetryPeriod=200",
        "server.recovery.rollbackingRetryPeriod=200", "server.recovery.timeoutRetryPeriod=200", "metrics.enabled=false",
        "server.recovery.asyncCommittingRetryPeriod=200", "transport.rpcTcRequestTimeout=3000");

    private static CoordinatorProcess shared;

    private final Path home;
    private Process process;
    private Path log;

    private CoordinatorProcess(final Path home) {
        this.home = home;
    }

    /** Returns the one coordinator of this JVM's tests. The first call starts it. */
    public static synchronized CoordinatorProcess shared() {
        final List<String> others = otherInterfaces(Path.of("/proc/self/net/dev"));
        Assumptions.assumeTrue(others.isEmpty(), refusal(others));
        if (shared == null) {
            try {
                shared = new CoordinatorProcess(Files.createTempDirectory("seata"));
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            Runtime.getRuntime().addShutdownHook(new Thread(shared::delete));
        }
        shared.start();
        return shared;
    }

    /** Runs the coordinator until its input closes. Each line of input asks for the number of open sessions. */
    public static void main(final String[] args) throws IOException, ReflectiveOperationException {
        final List<String> others = otherInterfaces(Path.of("/proc/self/net/dev"));
        if (!others.isEmpty() || NetworkInterface.networkInterfaces().anyMatch(each -> !each.getName().equals("lo"))) {
            System.err.println(refusal(others));
            System.exit(2);
        }
        // By reflection, because the coordinator's jars are not on the class path of the tests. Seata's launcher refuses 127.0.0.1.
        final Object server = Class.forName("io.seata.core.rpc.netty.NettyRemotingServer").getConstructor(ThreadPoolExecutor.class)
            .newInstance(Executors.newCachedThreadPool());
        call("common.XID", null, "setIpAddress", "127.0.0.1");
        call("common.XID", null, "setPort", PORT);
        call("server.UUIDGenerator", null, "init", 1L);
        final Object coordinator = call("server.coordinator.DefaultCoordinator", null, "getInstance", server);
        call("server.session.SessionHolder", null, "init");
        call("server.lock.LockerManagerFactory", null, "init");
        call("server.coordinator.DefaultCoordinator", coordinator, "init");
        call("core.rpc.netty.NettyRemotingServer", server, "setHandler", coordinator);
        call("core.rpc.netty.NettyRemotingServer", server, "init");
        System.out.println(READY);
        while (System.in.read() >= 0) {
            final Object sessions = call("server.session.SessionHolder", null, "getRootSessionManager");
            System.out.println(OPEN + ((Collection<?>) call("server.session.SessionManager", sessions, "allSessions")).size() + ".");
        }
        Runtime.getRuntime().halt(0);
    }

    /** Names of the interfaces other than loopback in Linux's list, also those that are down. Without the list, nothing is known. */
    static List<String> otherInterfaces(final Path list) {
        try (Stream<String> lines = Files.lines(list)) {
            return lines.filter(line -> line.contains(":")).map(line -> line.substring(0, line.lastIndexOf(':')).trim())
                .filter(name -> !name.equals("lo")).toList();
        } catch (final IOException e) {
            return List.of("unknown interfaces");
        }
    }

    /** {@code HOST:PORT} for clients. */
    public String address() {
        return "127.0.0.1:" + PORT;
    }

    /** Connects the Seata client of this JVM. */
    public SeataCoordinator coordinator() {
        CLIENT.forEach(System::setProperty);
        return SeataCoordinator.connect("tests", "default_tx_group", address());
    }

    /** Ends the coordinator as {@code kill -9} does. */
    public synchronized void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Starts the coordinator with the sessions that it had, unless it runs. */
    public synchronized void start() {
        if (process != null && process.isAlive()) {
            return;
        }
        final Path flags = Path.of(System.getProperty("suanpan.test-flags"));
        final Path jars = flags.resolve("../../gateway-adapter/seata/target/coordinator").normalize();
        assertTrue(Files.isDirectory(jars), jars + " is missing; run mvn install -DskipTests");
        final String libraries = Stream.of(System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
            .split(File.pathSeparator)).filter(path -> !path.contains("/org/apache/seata/"))
            .collect(Collectors.joining(File.pathSeparator));
        final List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@" + flags, "-Xmx512m", "-Dstore.file.dir=" + home, "-Duser.home=" + home, "-cp",
            jars + "/*" + File.pathSeparator + libraries));
        SETTINGS.forEach(setting -> command.add("-D" + setting));
        command.add(CoordinatorProcess.class.getName());
        try {
            log = Files.createTempFile(home, "coordinator", ".log");
            process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        Await.until("the coordinator listens", () -> said().contains(READY) || said().contains("in thread \"main\"") || !process.isAlive());
        assertTrue(said().contains(READY), this::said);
    }

    /** Number of global transactions that the coordinator has not finished. */
    public synchronized int openSessions() {
        final int before = said().length();
        try {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        final Pattern answer = Pattern.compile(OPEN + "(\\d+)\\.");
        Await.until("the coordinator counts its sessions", () -> answer.matcher(said()).find(before));
        return Integer.parseInt(answer.matcher(said().substring(before)).results().findFirst().orElseThrow().group(1));
    }

    private static String refusal(final List<String> others) {
        return "Seata's coordinator listens on all addresses, and this network has " + others + " beside loopback; run the test as root "
            + "behind: unshare --net sh -ec 'ip link set lo up; exec \"$@\"' -";
    }

    private static Object call(final String type, final Object target, final String name, final Object... arguments)
        throws ReflectiveOperationException {
        return Stream.of(Class.forName("io.seata." + type).getMethods())
            .filter(method -> method.getName().equals(name) && method.getParameterCount() == arguments.length).findFirst().orElseThrow()
            .invoke(target, arguments);
    }

    private String said() {
        try {
            return Files.readString(log, StandardCharsets.ISO_8859_1);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void delete() {
        kill();
        try (Stream<Path> files = Files.walk(home)) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
