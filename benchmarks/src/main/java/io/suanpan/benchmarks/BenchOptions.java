package io.suanpan.benchmarks;

import io.suanpan.benchmarks.load.Arrival;
import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.load.Traffic;
import io.suanpan.benchmarks.run.OrderSettings;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.SearchGoal;
import io.suanpan.benchmarks.run.Via;
import io.suanpan.engine.log.Durability;
import io.suanpan.node.cli.VerbException;
import io.suanpan.standalone.config.IdleStrategyName;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** Options of a run: the load and the engine. For {@code @Mixin}. */
final class BenchOptions {
    private static final int BATCH = 256;
    private static final int HTTP_CONNECTIONS = 256;
    private static final int CLOSED_IN_FLIGHT = 8;
    private static final int OPEN_IN_FLIGHT = 4_096;
    private static final double PATIENCE_SECONDS = 60;
    private static final int MOST_FLIGHTS = 1 << 20;
    private static final int MOST_THREADS = 4_096;
    /** The node remembers as many records as by default, and filling them warms it too. */
    private static final int RETAINED = 4_000_000;
    private static final double WARMUP_SECONDS = 45;
    private static final double RIVAL_WARMUP_SECONDS = 20;
    private static final double CLUSTER_WARMUP_SECONDS = 90;
    private static final int MOST_CALLS = 1_024;
    private static final List<String> NOT_WITH_COUNT = List.of("--rate", "--engine", "--preload", "--echo", "--rates", "--tail", "--feed",
        "--turns", "--age", "--embedded", "--suite", "--rivals", "--latency");
    private static final int DRILL_ACCOUNTS = 10_000;
    private static final int DRILL_RATE = 5_000;
    private static final int DRILL_RETAINED = 500_000;

    @Option(names = "--mix", paramLabel = "SHARES", converter = MixText.class, description = "Shares of the calls: " + MixText.HELP)
    private Mix mix;

    @Option(names = "--accounts", paramLabel = "N", defaultValue = "1000000",
        description = "Number of accounts between which money moves (default ${DEFAULT-VALUE}).")
    int accounts;

    @Option(names = "--ids", paramLabel = "numbers|uuidv7|random|sequential", defaultValue = "numbers", hidden = true,
        description = "Names of the orders: order numbers (default), or ids of one of three kinds.")
    private IdKind ids;

    @Option(names = "--durability", paramLabel = "process|disk", defaultValue = "disk",
        description = "What an answered call survives: the end of the process (process), or of the machine (disk; default).")
    private Durability durability;

    @Option(names = "--batch", paramLabel = "N", hidden = true,
        description = "Calls in a batch; with --rate, the most calls in one (default 256).")
    private Integer batch;

    @Option(names = "--sessions", paramLabel = "N", hidden = true,
        description = "Number of clients, each with its own batches in flight (default 1). With --via http, each is "
            + "a connection with one call in each request (default 256).")
    private Integer sessions;

    @Option(names = "--in-flight", paramLabel = "N", hidden = true,
        description = "Batches that a client may send before it waits for an answer (default 8; 4096 with --rate).")
    private Integer inFlight;

    @Option(names = "--drivers", paramLabel = "N", defaultValue = "1", hidden = true,
        description = "Threads that send for the clients (default ${DEFAULT-VALUE}).")
    private int drivers;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "0",
        description = "Sends N calls a second, and measures latency from the time when each was due. Without it, clients send as "
            + "fast as they are answered.")
    double rate;

    @Option(names = "--legs", paramLabel = "N", defaultValue = "3",
        description = "Postings of a payment: the sale and its fees (default ${DEFAULT-VALUE}).")
    private int legs;

    @Option(names = "--arrival", paramLabel = "constant|poisson|bursty|day", defaultValue = "constant", hidden = true,
        description = "Arrival pattern of calls; the rate is its mean. constant (default); poisson: at random; bursty: half of each "
            + "second's calls in its first tenth; day: a day within --seconds, with five times the mean after midnight.")
    private Arrival arrival;

    @Option(names = "--entry-interval", paramLabel = "TIME", converter = DurationText.class, hidden = true,
        description = "Minimum time between two journal entries, as node.entry-interval, for example 1ms.")
    private double intervalSeconds;

    @Option(names = "--driver-idle", paramLabel = "busy-spin|yield|backoff", defaultValue = "backoff", hidden = true,
        description = "Idle strategy of the threads that send (default ${DEFAULT-VALUE}).")
    private IdleStrategyName driverIdle;

    @Option(names = "--retained", paramLabel = "N", hidden = true,
        description = "Records in the ledger's memory, as ledger.transfers. The run creates as many before the warm-up (default 4000000).")
    private Integer retained;

    @Option(names = "--warmup", paramLabel = "SECONDS", hidden = true,
        description = "Maximum warm-up time; 0 disables the warm-up (default 45; 90 in a cluster, and 20 with "
            + "another database). A run that does not use a node's port ends its warm-up when the JIT compiler is idle.")
    private Double warmup;

    @Option(names = "--seconds", paramLabel = "SECONDS", defaultValue = "10",
        description = "Duration of the measurement (default ${DEFAULT-VALUE}).")
    double seconds;

    @Option(names = "--seed", paramLabel = "N", defaultValue = "1", hidden = true,
        description = "Seed of the random accounts, amounts and ids (default ${DEFAULT-VALUE}).")
    long seed;

    @Option(names = "--data", paramLabel = "DIR", hidden = true,
        description = "Empty or new directory for the nodes (default: a new one in the working directory).")
    Path data;

    @Option(names = "--keep", hidden = true,
        description = "Keeps the files of the nodes. Without it, the run deletes the directory at its end.")
    boolean keep;

    @Option(names = "--yardsticks", hidden = true,
        description = "Takes longer baseline measurements of the machine without Suanpan: fsync times, pauses of an idle thread, and, with "
            + "--rate, the latency of an empty pipeline.")
    private boolean yardsticks;

    @Option(names = "--engine", paramLabel = "suanpan|redis|postgresql", defaultValue = "suanpan", hidden = true,
        description = "Engine to measure: suanpan (default), or for comparison redis or "
            + "postgresql, which must be installed. Each of their sessions is a thread that waits for its answers.")
    Engine engine;

    @Option(names = "--via", paramLabel = "tcp|tls|http",
        description = "Port of the node: through the Java client (tcp, default; tls), or HTTP with one call in each request. With "
            + "--in-flight 1, each session of the Java client is a thread that waits.")
    private Via via;

    @Mixin
    private OrderOptions orders;

    SearchGoal search;

    /** Engine to measure. */
    enum Engine {
        /** This program. */
        SUANPAN,
        /** Redis, which syncs each command to disk. */
        REDIS,
        /** PostgreSQL, which syncs each transaction to disk. */
        POSTGRESQL
    }

    /** Returns true if the calls go through the HTTP port. */
    boolean hasHttp() {
        return via == Via.HTTP;
    }

    /** Refuses the options that a number of calls leaves no room for. */
    void check(final ParseResult line) {
        NOT_WITH_COUNT.forEach(option -> require(count() == 0 || !line.hasMatchedOption(option), option,
            "is not possible with --calls, which measures the highest rate of nodes from their first order; remove it"));
        require(count() == 0 || search == null, "--calls", "is not possible with search");
    }

    /** Takes the defaults of a failover test. Three members and their load must fit a laptop. */
    void fitDrill(final ParseResult line) {
        accounts = line.matchedOptionValue("--accounts", DRILL_ACCOUNTS);
        retained = Objects.requireNonNullElse(retained, DRILL_RETAINED);
        if (rate == 0) {
            rate = DRILL_RATE;
        }
    }

    /** Gives the options that the user left out their defaults. */
    private void complete() {
        batch = Objects.requireNonNullElse(batch, hasHttp() ? 1 : BATCH);
        sessions = Objects.requireNonNullElse(sessions, hasHttp() ? HTTP_CONNECTIONS : 1);
        retained = Objects.requireNonNullElse(retained, RETAINED);
    }

    /** Members on one machine share its cores, so their compilers need longer. */
    double warmup(final int members) {
        return Objects.requireNonNullElse(warmup,
            isRival() ? RIVAL_WARMUP_SECONDS : members > 1 ? CLUSTER_WARMUP_SECONDS
                : WARMUP_SECONDS);
    }

    private boolean isRival() {
        return engine == Engine.REDIS || engine == Engine.POSTGRESQL;
    }

    /** Returns true if the run starts PostgreSQL. */
    boolean hasPostgres() {
        return engine == Engine.POSTGRESQL || orders.lanes.contains("postgresql") || beside().contains("postgresql");
    }

    Path program() {
        return orders.program();
    }

    boolean hasTail() {
        return !orders.lanes.isEmpty();
    }

    boolean isEmbedded() {
        return orders.embedded;
    }

    /** Systems that take turns with a node; empty = none. */
    List<String> beside() {
        return orders.beside;
    }

    /** Orders of the old books that are compared with new ones; 0 = none are. */
    long age() {
        return orders.age;
    }

    /** Calls after which the load ends; 0 = it ends after a time. */
    long count() {
        return orders.count();
    }

    /** Returns true if order numbers and UUIDv7 ids are interleaved. */
    boolean hasTurns() {
        return orders.turns;
    }

    /** Checks the options, and returns the settings of a run on a number of members; 0 = no cluster. */
    RunSettings settings(final Path directory, final int members) {
        return settings(directory, members, false);
    }

    /** The same for a run that may use a running cluster. */
    RunSettings settings(final Path directory, final int members, final boolean isElsewhere) {
        complete();
        checkRanges();
        final OrderSettings own = orders.settings(mix(), legs, members, ids, isElsewhere);
        checkMeetings(members, own);
        final Via port = isRival() || isEmbedded() || isElsewhere ? null : Objects.requireNonNullElse(via, Via.TCP);
        final boolean mustWait = hasHttp() || isRival();
        final int flights = inFlight != null ? inFlight : mustWait ? 1 : rate == 0 && search == null ? CLOSED_IN_FLIGHT : OPEN_IN_FLIGHT;
        require(!mustWait || flights == 1, "--in-flight", "must be 1 here, because a connection has one request at a time");
        final boolean haveThreads = flights == 1 && !hasHttp() && !isElsewhere;
        require(!haveThreads || sessions <= MOST_THREADS, "--sessions", "must be at most " + MOST_THREADS + " if each is a thread");
        require(flights >= 1 && (long) flights * sessions <= MOST_FLIGHTS, "--in-flight",
            "must be 1 or more, and at most " + MOST_FLIGHTS + " for all sessions together");
        return new RunSettings(engine.name().toLowerCase(Locale.ROOT), new Population(accounts), ids,
            new LoadShape(haveThreads ? sessions : drivers, sessions, flights, batch, rate, driverIdle.strategy(), PATIENCE_SECONDS,
                new Traffic(arrival, seconds, seed)),
            durability, directory, isRival() ? 1 : retained, warmup(members), seconds, seed, yardsticks, members, port,
            Math.round(intervalSeconds * 1e9), search, own);
    }

    /** All sides of a comparison get the same calls. A scale model shows only the cost of new orders. */
    private Mix mix() {
        final boolean hasOrderCalls = orders.isOrderCall(ids) && !isRival() && !hasTurns()
            && beside().stream().noneMatch(system -> system.matches("transfers|redis|postgresql"));
        require(mix == null || hasOrderCalls || mix.share(CallKind::needsOrderCalls) == 0, "--mix",
            "commands with ids and other databases have no authorize, capture, cancel, cart or read-old; use --mix basic");
        return Objects.requireNonNullElse(mix, hasOrderCalls && age() == 0 ? Mix.DAY : Mix.BASIC);
    }

    private void checkMeetings(final int members, final OrderSettings own) {
        final boolean isFlatOut = rate == 0 && search == null;
        require(members == 0 || durability == Durability.DISK, "--durability", "is for a standalone node; use --cluster-durability");
        require(members == 0 || via != Via.TLS, "--via", "tls measures a standalone node; remove --members");
        require(via != Via.TLS || !hasTail(), "--via", "tls is not possible with --tail, whose lanes choose their ports");
        require(!isRival()
            || (durability == Durability.DISK && members == 0 && ids == IdKind.NUMBERS && legs == LoadOrder.LEGS && via == null),
            "--engine", "redis and postgresql take only orders with numbers and 3 legs, with --durability disk, and no cluster or --via");
        require(!isEmbedded() || (!isRival() && via == null), "--embedded", "has no port; remove --engine and --via");
        require(!hasHttp() || (batch == 1 && own.isOrderCall() && !own.echo() && !own.hasCurve() && !own.feed()), "--via",
            "http sends one call in each request; remove --batch, --call, --ids, --fees, --echo, --rates and --feed");
        require(!(own.echo() || own.hasCurve()) || isFlatOut, own.echo() ? "--echo" : "--rates",
            "needs the highest rate; remove --rate and search");
        require(age() == 0 || (isFlatOut && !hasHttp() && !isRival()), "--age",
            "compares the highest rates of Suanpan over TCP; remove --rate, --via, --engine and search");
        require(!hasTurns() || (isFlatOut && ids == IdKind.NUMBERS && !isRival()), "--turns",
            "compares the highest rates of Suanpan; remove --rate, --ids, --engine and search");
        require(arrival == Arrival.CONSTANT || !isFlatOut, "--arrival", "needs --rate or search");
        require(intervalSeconds == 0 || (intervalSeconds <= 0.01 && engine == Engine.SUANPAN && members == 0), "--entry-interval",
            "must be at most 10ms, and needs --engine suanpan without a cluster");
    }

    private void checkRanges() {
        require(accounts >= 10, "--accounts", "must be 10 or more");
        require(batch >= 1 && batch <= MOST_CALLS, "--batch", "must be 1 to " + MOST_CALLS);
        require(durability != Durability.MEMORY, "--durability", "must be process or disk");
        require(drivers >= 1 && drivers <= 64, "--drivers", "must be 1 to 64");
        require(sessions >= drivers && sessions <= MOST_FLIGHTS, "--sessions", "must be at least --drivers");
        require(rate == 0 || (rate >= 1 && rate <= 1e9), "--rate", "must be 1 to 1000000000");
        require(retained >= 1 && retained <= 60_000_000, "--retained", "must be 1 to 60000000");
        require(accounts <= 60_000_000, "--accounts", "must be at most 60000000");
        require(warmup(0) >= 0 && warmup(0) <= 3_600, "--warmup", "must be 0 to 3600");
        require(seconds > 0 && seconds <= 86_400, "--seconds", "must be more than 0 and at most 86400");
        require(driverIdle != IdleStrategyName.DOORBELL, "--driver-idle", "must be busy-spin, yield or backoff");
    }

    static void require(final boolean holds, final String option, final String rule) {
        if (!holds) {
            throw VerbException.badInput(option + ": " + rule);
        }
    }
}
