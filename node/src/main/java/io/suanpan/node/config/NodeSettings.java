package io.suanpan.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import io.suanpan.access.KeyFile;
import io.suanpan.access.KeysNote;
import io.suanpan.access.PortContext;
import io.suanpan.access.Tls;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.http.HttpContext;
import io.suanpan.replication.driver.MemberThreads.Part;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.settings.SettingsException;
import io.suanpan.settings.SettingsReader;
import io.suanpan.standalone.config.Cores;
import io.suanpan.standalone.config.StandaloneSettings;
import io.suanpan.standalone.config.ThreadPlan;
import io.suanpan.tcp.TcpContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Settings of a node in any role, with its ports. Read-only; creates new contexts for the parts of the node. */
public final class NodeSettings extends StandaloneSettings {
    /** Key that this process sends to other nodes, from the environment; empty = none. */
    public static final String OWN_KEY = System.getenv().getOrDefault("SUANPAN_KEY", "").strip();

    private static final int BESIDE_HTTP = -1;
    private static final int TCP_DISTANCE = 10;
    private static final int CORES_A_TCP_THREAD = 4;
    private static final int MOST_CORES_FOR_PORTS = 32;
    private static final long WARM_UP_MS = 20_000;

    private NodeSettings(final Config given) {
        super(given);
    }

    private NodeSettings(final StandaloneSettings read) {
        super(read);
        insecure();
        warmUpMs(false);
        http();
        tcp(0);
        cluster().validate();
    }

    /** The settings of {@code reference.conf}. */
    public static NodeSettings defaults() {
        return new NodeSettings(ConfigFactory.empty());
    }

    /** As {@link StandaloneSettings#read}; also checks the settings of the ports and the cluster. */
    public static NodeSettings read(final Path file) {
        return new NodeSettings(StandaloneSettings.read(file));
    }

    /** Reads a text in HOCON, as {@link #read} does with a file. */
    public static NodeSettings parse(final String text) {
        return new NodeSettings(StandaloneSettings.parse(text));
    }

    /** Also checks the settings of the ports and the cluster. */
    public static NodeSettings withPorts(final StandaloneSettings read) {
        return new NodeSettings(read);
    }

    /** Reads the file that an option names, as {@link #read} does; null = the defaults. */
    public static NodeSettings of(final Path file) {
        return file == null ? defaults() : read(file);
    }

    /**
     * File with the keys of the node.
     *
     * @param directory data directory of the node
     */
    public KeyFile keys(final Path directory) {
        final String file = reader().text("keys.file");
        return new KeyFile(file.isEmpty() ? directory.resolve("keys") : Path.of(file), KeysNote.in(directory));
    }

    /** Whether the settings name the file with the keys. */
    public boolean namesKeys() {
        return !reader().text("keys.file").isEmpty();
    }

    /**
     * Reads the certificate of the ports.
     *
     * @return null = they do not encrypt
     * @throws IOException if it cannot be used
     */
    public Tls tls() throws IOException {
        final String certificate = reader().text("tls.certificate");
        final String privateKey = reader().text("tls.private-key");
        if (certificate.isEmpty() != privateKey.isEmpty()) {
            throw new SettingsException("tls.certificate and tls.private-key: set both or none", null);
        }
        return certificate.isEmpty() ? null : new Tls(Path.of(certificate), Path.of(privateKey));
    }

    /** Whether a node starts although other machines can reach it without TLS or without a key. */
    public boolean insecure() {
        return reader().bool("security.insecure");
    }

    /** New settings of the HTTP server. */
    public HttpContext http() {
        final HttpContext http = new HttpContext();
        final SettingsReader reader = reader();
        readPort("http", http, 1);
        reader.texts("http.names", names -> names.forEach(http::name));
        reader.texts("http.origins", origins -> origins.forEach(http::origin));
        cluster().hostNames().forEach(http::name);
        ClusterSettings.machineName().ifPresent(http::name);
        reader.integer("http.port", http::port);
        reader.intBytes("http.body-bytes", http::bodyBytes);
        reader.intBytes("http.header-bytes", http::headerBytes);
        reader.integer("http.requests", http::requests);
        reader.time("http.sequence-timeout", TimeUnit.MILLISECONDS, http::sequenceTimeoutMs);
        return http;
    }

    /**
     * New settings of the TCP server.
     *
     * @param httpPort port of the HTTP server, from which the default port follows; 0 = any free port
     * @return null = the node has no TCP server
     */
    public TcpContext tcp(final int httpPort) {
        final TcpContext tcp = new TcpContext();
        final SettingsReader reader = reader();
        readPort("tcp", tcp, CORES_A_TCP_THREAD);
        tcp.spins(threads().spinsBeside(tcp.threads()));
        reader.integer("tcp.port", port -> tcp.port(port != BESIDE_HTTP ? port : httpPort == 0 ? 0 : httpPort + TCP_DISTANCE));
        reader.integer("tcp.commands", tcp::commands);
        final boolean[] isEnabled = new boolean[1];
        reader.bool("tcp.enabled", value -> isEnabled[0] = value);
        return isEnabled[0] ? tcp : null;
    }

    private void readPort(final String section, final PortContext<?> port, final int coresAThread) {
        final SettingsReader reader = reader();
        port.host(reader.text(section + ".host"));
        reader.integer(section + ".connections", port::connections);
        reader.bytes(section + ".queued-bytes", port::queuedBytes);
        if (reader.isAuto(section + ".threads")) {
            port.threads(Math.max(port.threads(), Math.min(cluster().cores().count(), MOST_CORES_FOR_PORTS) / coresAThread));
        } else {
            reader.integer(section + ".threads", port::threads);
        }
        reader.time(section + ".idle-timeout", TimeUnit.MILLISECONDS, port::idleTimeoutMs);
        reader.time(section + ".stop-timeout", TimeUnit.MILLISECONDS, port::stopTimeoutMs);
    }

    /** Plan for the threads of a standalone node or a member. */
    public ThreadPlan threads() {
        if (!namesMembers()) {
            return ringThreads(Cores.ofProcess());
        }
        return threads(cluster().cores(), Part.values().length);
    }

    /** Plan for the threads of a standby. */
    public ThreadPlan standbyThreads() {
        return threads(Cores.ofProcess(), Part.ARCHIVE.ordinal() + 1);
    }

    /**
     * Longest time of the warm-up; 0 = there is none.
     *
     * @param isWorthwhile whether {@code auto} stands for one
     */
    public long warmUpMs(final boolean isWorthwhile) {
        if (reader().isAuto("node.warm-up")) {
            return isWorthwhile ? WARM_UP_MS : 0;
        }
        return reader().time("node.warm-up", TimeUnit.MILLISECONDS);
    }

    /** Settings that are the defaults, except for a text and the choices that decide which code this node's commands pass. */
    public NodeSettings withSameCode(final String others) {
        return parse(String.format(Locale.ROOT, "node { durability = %s, threading-mode = %s }%ncluster.secret = %s%n%s",
            durability().text(), SettingsReader.word(threadingMode(Cores.ofProcess())),
            ConfigUtil.quoteString(reader().text("cluster.secret")),
            others));
    }

    /** Settings of the cluster. */
    public ClusterSettings cluster() {
        return new ClusterSettings(reader());
    }

    /** These settings with other addresses of the members. */
    public NodeSettings withMembers(final List<MemberAddress> members, final List<String> httpAddresses) {
        return new NodeSettings(
            given.withValue("cluster.members", ConfigValueFactory.fromIterable(members.stream().map(MemberAddress::ingress).toList()))
                .withValue("cluster.http-addresses", ConfigValueFactory.fromIterable(httpAddresses)));
    }

    /** These settings with the sizes of the tables in the parameters of a ledger. A node needs them to replay that ledger's log. */
    public NodeSettings withSizes(final Map<String, String> parameters) {
        Config sized = given;
        for (final LedgerTable table : LedgerTable.values()) {
            if (parameters.containsKey(table.text())) {
                sized = sized.withValue("ledger." + table.text(), ConfigValueFactory.fromAnyRef(parameters.get(table.text())));
            }
        }
        return new NodeSettings(sized);
    }
}
