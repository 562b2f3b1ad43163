package io.suanpan.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigValueFactory;
import io.suanpan.access.KeyFile;
import io.suanpan.access.PortContext;
import io.suanpan.access.Tls;
import io.suanpan.backoffice.input.InputLimits;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.books.IdTime;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.history.HistoryContext;
import io.suanpan.http.HttpContext;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.retention.RetentionRules;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.snapshot.SnapshotContext;
import io.suanpan.snapshot.format.Compression;
import io.suanpan.tcp.TcpContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settings of a node: {@code reference.conf}, overridden by a file. Read-only; creates new contexts for the parts of
 * the node.
 */
public final class NodeSettings {
    /** Key that this process sends to other nodes, from the environment; empty = none. */
    public static final String OWN_KEY = System.getenv().getOrDefault("SUANPAN_KEY", "").strip();

    private static final Logger LOG = LoggerFactory.getLogger(NodeSettings.class);
    private static final Config REFERENCE = ConfigFactory.parseResources(NodeSettings.class, "reference.conf",
        ConfigParseOptions.defaults().setAllowMissing(false)).resolve();

    private static final int BESIDE_HTTP = -1;
    private static final int TCP_DISTANCE = 10;
    private static final String KEEP_FOR = "history.keep-for";
    private static final String SIZE = "ledger.";

    private final Config given;
    private final Config all;

    private NodeSettings(final Config given) {
        this.given = given;
        this.all = given.withFallback(REFERENCE);
    }

    /** The settings of {@code reference.conf}. */
    public static NodeSettings defaults() {
        return new NodeSettings(ConfigFactory.empty());
    }

    /**
     * Reads a file in HOCON. Settings that it does not have keep their defaults. Logs a warning for each deprecated one.
     *
     * @throws SettingsException if the file cannot be read, or has an unknown or invalid setting
     */
    public static NodeSettings read(final Path file) {
        if (!Files.isRegularFile(file)) {
            throw new SettingsException(file + (Files.exists(file) ? ": is not a file" : ": no such file"), null);
        }
        if (file.toFile().length() > InputLimits.SETTINGS_CHARACTERS) {
            throw new SettingsException(file + ": is larger than the limit of " + InputLimits.SETTINGS_CHARACTERS
                + " bytes; check that this is the right file", null);
        }
        try {
            // Without a directory in the name, the library would ignore an include.
            return checked(() -> ConfigFactory.parseFile(file.toAbsolutePath().toFile(),
                ConfigParseOptions.defaults().setAllowMissing(false).setOriginDescription(file.toString())));
        } catch (final StackOverflowError e) {
            throw new SettingsException(file + ": is nested too deeply; check its brackets and includes", null);
        }
    }

    /** Reads a text in HOCON, as {@link #read} does with a file. */
    public static NodeSettings parse(final String text) {
        return checked(() -> ConfigFactory.parseString(text, ConfigParseOptions.defaults().setOriginDescription("the settings")));
    }

    private static NodeSettings checked(final Supplier<Config> written) {
        try {
            final Config given = DeprecatedSettings.remove(written.get().resolve(), LOG::warn);
            SettingsReader.refuseUnknown(given, REFERENCE);
            final NodeSettings settings = new NodeSettings(given);
            settings.validate();
            return settings;
        } catch (final ConfigException e) {
            throw new SettingsException(e.getMessage(), e);
        }
    }

    /** Reads the file that an option names, as {@link #read} does; null = the defaults. */
    public static NodeSettings of(final Path file) {
        return file == null ? defaults() : read(file);
    }

    /** The directory of the journal. */
    public Path data() {
        return Path.of(reader().text("node.data"));
    }

    /** Failures that an acknowledged command survives. */
    public Durability durability() {
        return reader().named("node.durability", Durability.class, Durability::text);
    }

    /** Commands between two checkpoints with digests; 0 = never. */
    public long checkpointCommands() {
        return reader().number("node.checkpoint-commands", 0);
    }

    /** Times at which the node cuts the day; null = it does not. */
    public DayCutSchedule dayCut() {
        return DayCutSchedule.read(reader());
    }

    /** Limits for the free space on the disk of the data directory. */
    public DiskLimits disk() {
        return new DiskLimits(reader().bytes("node.warn-free-bytes"), reader().bytes("node.reserve-free-bytes"));
    }

    /**
     * Capacity of the ledger as its journal began, and its rules for remembering ids.
     *
     * @param journaled parameters of an existing journal, by {@link LedgerContext#parameters()}. Its sizes count, whatever
     *                  the file says, because tables grow only by a command. The other parameters are used for settings that
     *                  are not in the file
     * @return a new context
     */
    public LedgerContext ledger(final SortedMap<String, String> journaled) {
        Config others = given;
        for (final LedgerTable table : LedgerTable.values()) {
            others = journaled.containsKey(table.text()) ? others.withoutPath(SIZE + table.text()) : others;
        }
        return ledger(others, journaled).keepForS(Long.parseLong(journaled.getOrDefault(LedgerContext.KEEP_FOR, "0")));
    }

    /** As {@link #ledger}, for a member or a standby. Their ledgers decide when the history forgets. */
    public LedgerContext clusterLedger(final SortedMap<String, String> journaled) {
        final LedgerContext ledger = ledger(journaled);
        if (given.hasPath(KEEP_FOR)) {
            reader().time(KEEP_FOR, TimeUnit.SECONDS, seconds -> {
                if (!journaled.isEmpty() && seconds != ledger.keepForS()) {
                    throw new IllegalArgumentException("cannot change in a cluster; remove it, or set it to " + ledger.keepForS() + " s");
                }
                ledger.keepForS(seconds);
            });
        }
        return ledger;
    }

    /**
     * Capacity of a ledger without a journal.
     *
     * @param tables sizes for settings that are not in the file, by {@link LedgerContext#parameters()}
     * @return a new context
     */
    public LedgerContext newLedger(final SortedMap<String, String> tables) {
        return ledger(given, tables);
    }

    /**
     * Sizes of the ledger's tables in the file, for a journal that may have begun with others.
     *
     * @param journaled parameters of the journal
     * @return 0 = the file has no size for this table
     */
    public TableRows sizes(final SortedMap<String, String> journaled) {
        final TableRows sizes = ledger(given, journaled).sizes().rows();
        return TableRows.of(table -> given.hasPath(SIZE + table.text()) ? sizes.of(table) : 0);
    }

    private static LedgerContext ledger(final Config given, final SortedMap<String, String> others) {
        final LedgerContext ledger = new LedgerContext();
        final SettingsReader reader = new SettingsReader(given.withFallback(JournaledSettings.of(others)).withFallback(REFERENCE));
        reader.integer("ledger.accounts", ledger::accounts);
        reader.integer("ledger.transfers", ledger::transfers);
        reader.integer("ledger.holds", ledger::holds);
        reader.integer("ledger.groups", ledger::groups);
        reader.integer("ledger.closings", ledger::closings);
        reader.integer("ledger.velocities", ledger::velocities);
        reader.integer("node.page-rows", ledger::pageRows);
        reader.time("ledger.retention", TimeUnit.SECONDS, ledger::retentionS);
        reader.choice("ledger.id-time", IdTime.class, ledger::idTime);
        reader.number("node.tolerated-divergence", ledger::toleratedDivergence);
        reader.bool("history.enabled", ledger::remembersAll);
        reader.together("ledger", ledger::conclude);
        return ledger;
    }

    /** New settings of the journal, without directory, durability and parameters. */
    public JournalContext journal() {
        final JournalContext journal = new JournalContext();
        final SettingsReader reader = reader();
        reader.intBytes("journal.block-bytes", journal::blockBytes);
        reader.bytes("journal.roll-bytes", journal::rollBytes);
        reader.intBytes("journal.touch-bytes", journal::touchBytes);
        reader.bytes("journal.cached-bytes", journal::cachedBytes);
        reader.bytes("journal.ring-bytes", journal::ringBytes);
        reader.together("journal", journal::conclude);
        return journal;
    }

    /** Retention rules for {@code journal retain}. */
    public RetentionRules retention() {
        return new RetentionRules(reader().time("journal.keep-for", TimeUnit.SECONDS), reader().bytes("journal.keep-bytes"),
            reader().time("journal.must-keep-for", TimeUnit.SECONDS));
    }

    /** Directory to which a running node archives the closed files of its journal; null = it does not archive them. */
    public Path archiveTo() {
        final String directory = reader().text("journal.archive-to");
        return directory.isEmpty() ? null : Path.of(directory);
    }

    /** Settings of the history, without its directory. */
    public HistoryContext history() {
        final HistoryContext history = new HistoryContext();
        reader().bytes("history.filter-bytes", history::filterBytes);
        reader().bytes("history.cache-bytes", history::cacheBytes);
        reader().time(KEEP_FOR, TimeUnit.MILLISECONDS, history::keepForMs);
        return history;
    }

    /** New settings for snapshots. */
    public SnapshotContext snapshot() {
        final SnapshotContext snapshot = new SnapshotContext();
        final SettingsReader reader = reader();
        reader.choice("snapshot.compression", Compression.class, snapshot::compression);
        reader.intBytes("snapshot.page-bytes", snapshot::pageBytes);
        reader.bytes("snapshot.bytes-per-second", snapshot::bytesPerSecond);
        reader.bytes("snapshot.copied-bytes", snapshot::copiedBytes);
        reader.bytes("snapshot.free-bytes", snapshot::freeBytes);
        reader.integer("snapshot.keep", snapshot::keep);
        reader.number("snapshot.every-commands", snapshot::everyCommands);
        reader.time("snapshot.every", TimeUnit.MILLISECONDS, snapshot::everyMs);
        reader.bool("snapshot.at-day-cut", snapshot::atDayCut);
        reader.bool("snapshot.at-shutdown", snapshot::atShutdown);
        reader.time("snapshot.retry-after", TimeUnit.MILLISECONDS, snapshot::retryAfterMs);
        return snapshot;
    }

    /** New settings of the ring, without ledger and log. */
    public SuanpanContext engine() {
        final SuanpanContext engine = new SuanpanContext();
        final SettingsReader reader = reader();
        reader.choice("node.threading-mode", ThreadingMode.class, engine::threadingMode);
        if (DeprecatedSettings.parks(all)) {
            engine.idleStrategy(DeprecatedSettings::parking);
        } else {
            reader.choice(DeprecatedSettings.IDLE_STRATEGY, IdleStrategyName.class, name -> engine.idleStrategy(name.strategy()));
        }
        reader.integer("node.max-days-ahead", engine::maxDaysAhead);
        reader.integer("node.ring-commands", engine::ringCommands);
        reader.integer("node.entry-commands", engine::entryCommands);
        reader.time("node.entry-interval", TimeUnit.NANOSECONDS, engine::entryIntervalNs);
        reader.time("node.claim-timeout", TimeUnit.NANOSECONDS, engine::claimTimeoutNs);
        return engine;
    }

    /** Cores to pin the stage threads to; empty = no pinning. */
    public int[] cores() {
        return reader().integers("node.cores");
    }

    /**
     * File with the keys of the node.
     *
     * @param directory data directory of the node
     */
    public KeyFile keys(final Path directory) {
        final String file = reader().text("keys.file");
        return new KeyFile(file.isEmpty() ? directory.resolve("keys") : Path.of(file));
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
        readPort("http", http);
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
        readPort("tcp", tcp);
        reader.integer("tcp.port", port -> tcp.port(port != BESIDE_HTTP ? port : httpPort == 0 ? 0 : httpPort + TCP_DISTANCE));
        reader.integer("tcp.commands", tcp::commands);
        final boolean[] isEnabled = new boolean[1];
        reader.bool("tcp.enabled", value -> isEnabled[0] = value);
        return isEnabled[0] ? tcp : null;
    }

    private void readPort(final String section, final PortContext<?> port) {
        final SettingsReader reader = reader();
        port.host(reader.text(section + ".host"));
        reader.integer(section + ".connections", port::connections);
        reader.bytes(section + ".queued-bytes", port::queuedBytes);
        reader.integer(section + ".threads", port::threads);
        reader.time(section + ".idle-timeout", TimeUnit.MILLISECONDS, port::idleTimeoutMs);
        reader.time(section + ".stop-timeout", TimeUnit.MILLISECONDS, port::stopTimeoutMs);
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

    /** Whether the file sets {@code cluster.durability}. Otherwise it depends on the member's directory. */
    public boolean hasClusterDurability() {
        return given.hasPath("cluster.durability");
    }

    private void validate() {
        data();
        durability();
        checkpointCommands();
        disk();
        dayCut();
        ledger(new TreeMap<>());
        journal();
        retention();
        archiveTo();
        history();
        snapshot();
        engine();
        cores();
        insecure();
        http();
        tcp(0);
        cluster().validate();
    }

    private SettingsReader reader() {
        return new SettingsReader(all);
    }
}
