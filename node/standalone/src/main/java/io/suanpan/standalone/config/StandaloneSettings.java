package io.suanpan.standalone.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.books.IdTime;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.history.HistoryContext;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.retention.RetentionRules;
import io.suanpan.settings.SettingsException;
import io.suanpan.settings.SettingsFile;
import io.suanpan.settings.SettingsReader;
import io.suanpan.snapshot.SnapshotContext;
import io.suanpan.snapshot.format.Compression;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Settings of a node without ports: {@code reference.conf}, overridden by a file. Read-only; creates new contexts for the parts of
 * the node.
 */
public class StandaloneSettings {
    /** Names that are no settings, with the values that ask for what a node always does. Any other value is unsafe. */
    private static final Map<String, List<String>> ALWAYS = Map.of("security.hide-counts", List.of("true", "yes", "on"),
        "cluster.log-flow-control", List.of("max"), "cluster.threading-mode", List.of("shared", "auto"));
    private static final Config REFERENCE = ConfigFactory.parseResources(StandaloneSettings.class, "reference.conf",
        ConfigParseOptions.defaults().setAllowMissing(false)).resolve();

    private static final String KEEP_FOR = "history.keep-for";
    private static final String HAS_HISTORY = "history.enabled";
    private static final String SIZE = "ledger.";
    private static final int STAGES = 3;

    /** Settings of the file, without the defaults. */
    protected final Config given;
    private final Config all;

    protected StandaloneSettings(final Config given) {
        this.given = given;
        this.all = given.withFallback(REFERENCE);
    }

    protected StandaloneSettings(final StandaloneSettings other) {
        this(other.given);
    }

    /** The settings of {@code reference.conf}. */
    public static StandaloneSettings defaults() {
        return new StandaloneSettings(ConfigFactory.empty());
    }

    /**
     * Reads a file in HOCON. Settings that it does not have keep their defaults.
     *
     * @throws SettingsException if the file cannot be read, or has an unknown or invalid setting
     */
    public static StandaloneSettings read(final Path file) {
        return checked(SettingsFile.read(file));
    }

    /** Reads a text in HOCON, as {@link #read} does with a file. */
    public static StandaloneSettings parse(final String text) {
        return checked(SettingsFile.read(text));
    }

    private static StandaloneSettings checked(final Config given) {
        try {
            Config rest = given;
            for (final Map.Entry<String, List<String>> always : ALWAYS.entrySet()) {
                if (given.hasPath(always.getKey()) && !always.getValue().contains(given.getString(always.getKey()))) {
                    throw new SettingsException(given.getValue(always.getKey()).origin().description() + ": " + always.getKey()
                        + ": is always " + always.getValue().get(0) + ", because nothing else is safe. Remove the setting", null);
                }
                rest = rest.withoutPath(always.getKey());
            }
            SettingsReader.refuseUnknown(rest, REFERENCE);
            final StandaloneSettings settings = new StandaloneSettings(given);
            settings.validate();
            return settings;
        } catch (final ConfigException e) {
            throw new SettingsException(e.getMessage(), e);
        }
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

    /** Time without progress after which a node stops; 0 = never. By default, a debugger may suspend its threads for any time. */
    public long standstillTimeoutMs() {
        final long timeoutMs = reader().time("node.standstill-timeout", TimeUnit.MILLISECONDS);
        return given.hasPath("node.standstill-timeout") || ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .noneMatch(option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp")) ? timeoutMs : 0;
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
        Config others = FormatOneParameters.isWithoutHistory(journaled) ? given.withoutPath(HAS_HISTORY) : given; // it can begin later
        for (final LedgerTable table : LedgerTable.values()) {
            others = journaled.containsKey(table.text()) ? others.withoutPath(SIZE + table.text()) : others;
        }
        return ledger(others, journaled).keepForS(Long.parseLong(journaled.getOrDefault(LedgerContext.KEEP_FOR, "0")));
    }

    /** As {@link #ledger}, for a member or a standby. Their ledgers decide when the history forgets. */
    public LedgerContext clusterLedger(final SortedMap<String, String> journaled) {
        final LedgerContext ledger = ledger(journaled);
        if (given.hasPath(HAS_HISTORY)) {
            reader().bool(HAS_HISTORY, ledger::remembersAll);
        }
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

    /** Whether the file turns the history off. Only existing books can do without one. */
    public boolean refusesHistory() {
        return !reader().bool(HAS_HISTORY);
    }

    /** Reason why no books can begin on disk with these settings; null = they can. */
    public String obstacleToNewBooks() {
        final LedgerContext ledger = newLedger(new TreeMap<>());
        final List<String> forgetting = new ArrayList<>();
        if (!ledger.remembersAll()) {
            forgetting.add(HAS_HISTORY);
        }
        if (ledger.retentionS() > 0) {
            forgetting.add("ledger.retention");
        }
        if (ledger.idTime() != IdTime.NONE) {
            forgetting.add("ledger.id-time");
        }
        return forgetting.isEmpty() ? null
            : String.join(", ", forgetting) + ": only for existing books; new books always have a history. Remove "
                + (forgetting.size() == 1 ? "this setting" : "these settings") + ". To limit the history, set " + KEEP_FOR;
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
        reader.bool(HAS_HISTORY, ledger::remembersAll);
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

    /** Age at which a journal file is closed for the archive; 0 = only when it is full, or there is no archive. */
    public long archiveAfterMs() {
        final long afterMs = reader().time("journal.archive-after", TimeUnit.MILLISECONDS);
        return archiveTo() == null ? 0 : afterMs;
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
        if (reader.isAuto("snapshot.copied-bytes")) {
            snapshot.enlargingCopies();
        } else {
            reader.bytes("snapshot.copied-bytes", snapshot::copiedBytes);
        }
        reader.bytes("snapshot.free-bytes", snapshot::freeBytes);
        reader.integer("snapshot.keep", snapshot::keep);
        if (reader.isAuto("snapshot.every-commands")) {
            snapshot.keepingReplayShort().takingRestartPoints();
        } else {
            reader.number("snapshot.every-commands", snapshot::everyCommands);
        }
        reader.time("snapshot.every", TimeUnit.MILLISECONDS, snapshot::everyMs);
        reader.bool("snapshot.at-day-cut", snapshot::atDayCut);
        reader.bool("snapshot.at-shutdown", snapshot::atShutdown);
        reader.time("snapshot.retry-after", TimeUnit.MILLISECONDS, snapshot::retryAfterMs);
        return snapshot;
    }

    /** Whether the node may keep cores busy to answer sooner. */
    public boolean wantsLowestLatency() {
        return reader().choice("node.latency", ThreadPlan.Latency.class) == ThreadPlan.Latency.LOWEST;
    }

    /** Plan for a number of threads that commands pass. */
    public ThreadPlan threads(final Cores cores, final int threads) {
        return new ThreadPlan(all, wantsLowestLatency(), cores, threads);
    }

    /** Plan for the threads of the ring. */
    public ThreadPlan ringThreads(final Cores cores) {
        return threads(cores, threadingMode(cores) == ThreadingMode.SHARED ? 1 : STAGES);
    }

    /** With a thread for each stage, the ledger applies one entry while the disk fsyncs the next. */
    protected ThreadingMode threadingMode(final Cores cores) {
        final boolean hasCores = cores.count() >= STAGES + (wantsLowestLatency() ? ThreadPlan.SPARE_CORES : 1);
        return reader().choiceOrAuto("node.threading-mode",
            hasCores && durability() == Durability.DISK ? ThreadingMode.DEDICATED : ThreadingMode.SHARED);
    }

    /** New settings of a tool's ring, without ledger and log. */
    public SuanpanContext engine() {
        return engine(Cores.ONE);
    }

    /** New settings of a ring on some cores, without ledger, log and pinning. */
    public SuanpanContext engine(final Cores cores) {
        final SuanpanContext engine = new SuanpanContext().threadingMode(threadingMode(cores))
            .idleStrategy(ringThreads(cores).idleStrategy());
        final SettingsReader reader = reader();
        reader.integer("node.max-days-ahead", engine::maxDaysAhead);
        reader.integer("node.ring-commands", engine::ringCommands);
        reader.integer("node.entry-commands", engine::entryCommands);
        reader.time("node.entry-interval", TimeUnit.NANOSECONDS, engine::entryIntervalNs);
        reader.time("node.claim-timeout", TimeUnit.NANOSECONDS, engine::claimTimeoutNs);
        return engine;
    }

    /** Whether the settings name the members of a cluster. */
    public boolean namesMembers() {
        return !reader().convertedTexts("cluster.members", List::isEmpty);
    }

    /** Whether the file has a setting that only ports use. */
    public boolean concernsPorts() {
        return Stream.of("http", "tcp", "tls", "keys", "security").anyMatch(given::hasPath);
    }

    /** Whether the file names the HTTP port. */
    public boolean namesHttpPort() {
        return given.hasPath("http.port");
    }

    private void validate() {
        reader().text("node.data");
        durability();
        checkpointCommands();
        standstillTimeoutMs();
        disk();
        dayCut();
        ledger(new TreeMap<>());
        journal();
        retention();
        archiveAfterMs();
        history();
        snapshot();
        engine();
    }

    protected final SettingsReader reader() {
        return new SettingsReader(all);
    }
}
