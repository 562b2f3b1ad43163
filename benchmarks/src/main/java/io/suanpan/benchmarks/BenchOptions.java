package io.suanpan.benchmarks;

import io.suanpan.benchmarks.load.Arrival;
import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Order;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.load.Traffic;
import io.suanpan.benchmarks.run.OrderSettings;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.Scenario;
import io.suanpan.benchmarks.run.SearchGoal;
import io.suanpan.benchmarks.run.Via;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.node.cli.VerbException;
import io.suanpan.standalone.config.IdleStrategyName;
import java.nio.file.Path;
import java.util.ArrayList;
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
    private static final int CLOSED_IN_FLIGHT = 32;
    private static final int OPEN_IN_FLIGHT = 4_096;
    private static final long CREDIT_LIMIT = 1L << 52;
    private static final double PATIENCE_SECONDS = 60;
    private static final int MOST_FLIGHTS = 1 << 20;
    private static final int MOST_THREADS = 4_096;
    private static final int RETAINED = 10_000_000;
    private static final double WARMUP_SECONDS = 40;
    /** Defaults of the scenario {@code orders}. The node remembers as many records as by default, and filling them warms it too. */
    private static final int ORDERS_IN_FLIGHT = 8;
    private static final int ORDERS_RETAINED = 4_000_000;
    private static final double ORDERS_WARMUP_SECONDS = 45;
    private static final double RIVAL_WARMUP_SECONDS = 20;
    private static final double CLUSTER_WARMUP_SECONDS = 90;
    private static final int MOST_ORDERS = 1_024;
    private static final List<String> NOT_FOR_ORDERS = List.of("--hot-share", "--threading", "--idle", "--ring", "--entry", "--force-delay",
        "--cluster", "--together", "--ipc", "--cluster-snapshot", "--snapshot", "--past", "--statements",
        "--night", "--reconcile", "--settle", "--import", "--crossing", "--sql", "--micro");
    private static final List<String> NOT_WITH_COUNT = List.of("--rate", "--payments", "--engine", "--preload", "--echo", "--rates",
        "--tail", "--feed", "--turns", "--age", "--embedded", "--suite", "--rivals", "--latency");
    private static final List<String> FOR_ORDER_DRILL = List.of("--scenario", "--failover-drill", "--silent-leader", "--planned-stop",
        "--timeouts", "--rate", "--accounts", "--retained", "--seed", "--data", "--keep", "--report", "--name", "--repeat", "--format");
    private static final int ORDER_DRILL_ACCOUNTS = 10_000;
    private static final int ORDER_DRILL_RATE = 5_000;
    private static final int ORDER_DRILL_RETAINED = 500_000;

    @Option(names = "--scenario", paramLabel = "SCENARIO", defaultValue = "transfer",
        description = "Commands to send: transfer (default), orders (to a real node), hold-capture or double11.")
    private Scenario scenario;

    @Option(names = "--accounts", paramLabel = "N", defaultValue = "1000000",
        description = "Number of accounts between which money moves (default ${DEFAULT-VALUE}).")
    int accounts;

    @Option(names = "--hot-share", paramLabel = "P", defaultValue = "0", hidden = true,
        description = "Share of the transfers that credit the same account, 0 to 1 (default ${DEFAULT-VALUE}).")
    private double hotShare;

    @Option(names = "--ids", paramLabel = "uuidv7|random|sequential|numbers", hidden = true,
        description = "Kind of transfer ids: uuidv7 (default), random or sequential. Orders have order numbers instead (default), or ids.")
    private IdKind ids;

    @Option(names = "--durability", paramLabel = "memory|process|disk", defaultValue = "disk",
        description = "What an answered command survives: nothing (memory), the end of the process (process), or of the machine "
            + "(disk; default).")
    Durability durability;

    @Option(names = "--batch", paramLabel = "N", hidden = true,
        description = "Batch size in commands; with --rate, the maximum batch size (default 256). With 1, clients send one "
            + "transfer at a time.")
    private Integer batch;

    @Option(names = "--sessions", paramLabel = "N", hidden = true,
        description = "Number of clients, each with its own batches in flight (default 1). With --scenario orders --via http, each is "
            + "a connection with one order in each request (default 256).")
    private Integer sessions;

    @Option(names = "--in-flight", paramLabel = "N", hidden = true,
        description = "Batches that a client may send before it waits for an answer (default 32; 8 for orders; 4096 with --rate).")
    private Integer inFlight;

    @Option(names = "--drivers", paramLabel = "N", defaultValue = "1", hidden = true,
        description = "Threads that send for the clients (default ${DEFAULT-VALUE}).")
    private int drivers;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "0",
        description = "Sends N commands a second, and measures latency from the time when each was due. Without it, clients send as "
            + "fast as they are answered.")
    double rate;

    @Option(names = "--payments", paramLabel = "N", description = "The same as --rate, in payments a second.")
    private double payments;

    @Option(names = "--legs", paramLabel = "N", description = "Transfers in a payment (default 1; orders: 3).")
    private Integer legs;

    @Option(names = "--arrival", paramLabel = "constant|poisson|bursty|day", defaultValue = "constant", hidden = true,
        description = "Arrival pattern of payments; the rate is its mean. constant (default); poisson: at random; bursty: half of each "
            + "second's payments in its first tenth; day: a day within --seconds, with five times the mean after midnight.")
    private Arrival arrival;

    @Option(names = "--force-delay", paramLabel = "TIME", converter = DurationText.class, hidden = true,
        description = "Simulates a slower disk: adds this time to each fsync, for example 1ms.")
    private double forceDelaySeconds;

    @Option(names = "--entry-interval", paramLabel = "TIME", converter = DurationText.class, hidden = true,
        description = "Minimum time between two journal entries, as node.entry-interval, for example 1ms.")
    private double intervalSeconds;

    @Option(names = "--threading", paramLabel = "shared|dedicated", defaultValue = "shared", hidden = true,
        description = "Threads of the ring: shared (default), or dedicated: one for each stage.")
    private ThreadingMode threading;

    @Option(names = "--idle", paramLabel = "doorbell|busy-spin|yield|backoff", defaultValue = "doorbell", hidden = true,
        description = "Idle strategy of the ring's threads (default ${DEFAULT-VALUE}).")
    private IdleStrategyName idle;

    @Option(names = "--driver-idle", paramLabel = "busy-spin|yield|backoff", hidden = true,
        description = "Idle strategy of the threads that send (default yield; backoff for orders and HTTP).")
    private IdleStrategyName driverIdle;

    @Option(names = "--ring", paramLabel = "N", defaultValue = "32768", hidden = true,
        description = "Commands that fit into the ring, a power of two (default ${DEFAULT-VALUE}).")
    private int ring;

    @Option(names = "--entry", paramLabel = "N", defaultValue = "4096", hidden = true,
        description = "Maximum number of commands in one journal entry (default ${DEFAULT-VALUE}).")
    private int entry;

    @Option(names = "--retained", paramLabel = "N", hidden = true,
        description = "Transfers that the ledger remembers. The run creates as many before the warm-up (default 10000000; "
            + "4000000 for orders).")
    private Integer retained;

    @Option(names = "--warmup", paramLabel = "SECONDS", hidden = true,
        description = "Maximum warm-up time; 0 disables the warm-up (default 40; 45 for orders, 90 for orders in a cluster, and 20 with "
            + "another database). A run that does not use a node's port ends its warm-up when the JIT compiler is idle.")
    private Double warmup;

    @Option(names = "--seconds", paramLabel = "SECONDS", defaultValue = "10",
        description = "Duration of the measurement (default ${DEFAULT-VALUE}).")
    double seconds;

    @Option(names = "--seed", paramLabel = "N", defaultValue = "1", hidden = true,
        description = "Seed of the random accounts, amounts and ids (default ${DEFAULT-VALUE}).")
    long seed;

    @Option(names = "--data", paramLabel = "DIR", hidden = true,
        description = "Empty or new directory for the journal (default: a new one in the working directory).")
    Path data;

    @Option(names = "--keep", hidden = true, description = "Keeps the journal. Without it, the run deletes the directory at its end.")
    boolean keep;

    @Option(names = "--history", hidden = true,
        description = "Keeps every payment in a history on disk, as a node does. Needs --durability process or disk. With --suite: "
            + "compares runs with and without a history.")
    boolean history;

    @Option(names = "--yardsticks", hidden = true,
        description = "Takes longer baseline measurements of the machine without Suanpan: fsync times, pauses of an idle thread, and, with "
            + "--rate, the latency of an empty pipeline.")
    private boolean yardsticks;

    @Option(names = "--engine", paramLabel = "suanpan|hashmap|redis|postgresql", defaultValue = "suanpan", hidden = true,
        description = "Engine to measure: suanpan (default), or for comparison: hashmap, a plain HashMap ledger in memory; redis or "
            + "postgresql, which must be installed. Each of their sessions is a thread that waits for its answers.")
    Engine engine;

    @Option(names = "--via", paramLabel = "tcp|tls|http", arity = "0..1", fallbackValue = "",
        description = "Measures a node in a process of its own, through the Java client (tcp, tls) or HTTP. With --in-flight 1, each "
            + "session of the Java client is a thread that waits. Without a port: runs all benchmarks of the ports, as --suite does.")
    private String via;

    @Mixin
    private OrderOptions orders;

    SearchGoal search;

    /** Engine to measure. */
    enum Engine {
        /** This program. */
        SUANPAN,
        /** A plain ledger of hash maps. */
        HASHMAP,
        /** Redis, which forces each command to disk. */
        REDIS,
        /** PostgreSQL, which forces each transaction to disk. */
        POSTGRESQL
    }

    boolean hasOrders() {
        return scenario == Scenario.ORDERS;
    }

    boolean hasTransfers() {
        return scenario == Scenario.TRANSFER;
    }

    /** Whether orders go through the HTTP port. */
    boolean hasHttp() {
        return hasOrders() && "http".equals(via);
    }

    /** Refuses the options that the scenario would ignore. */
    void checkScenario(final ParseResult line) {
        if (hasOrders() && line.hasMatchedOption("--failover-drill")) {
            line.matchedOptions().forEach(option -> require(FOR_ORDER_DRILL.contains(option.longestName()), option.longestName(),
                "is not possible with --failover-drill --scenario orders; remove it"));
            // Three members and their load must fit a laptop.
            accounts = line.matchedOptionValue("--accounts", ORDER_DRILL_ACCOUNTS);
            retained = Objects.requireNonNullElse(retained, ORDER_DRILL_RETAINED);
            if (rate == 0) {
                rate = ORDER_DRILL_RATE;
            }
        } else if (hasOrders()) {
            NOT_FOR_ORDERS.forEach(option -> require(!line.hasMatchedOption(option), option,
                "is not possible with --scenario orders; put settings of its nodes into --config"));
            NOT_WITH_COUNT.forEach(option -> require(count() == 0 || !line.hasMatchedOption(option), option,
                "is not possible with --orders, which measures the highest rate of nodes from their first order; remove it"));
            require(count() == 0 || search == null, "--orders", "is not possible with search");
        } else {
            orders.checkUnused(line.hasMatchedOption("--night"));
        }
    }

    /** Gives the options that the user left out the defaults of the scenario. */
    private void complete() {
        ids = Objects.requireNonNullElse(ids, hasOrders() ? IdKind.NUMBERS : IdKind.UUIDV7);
        batch = Objects.requireNonNullElse(batch, hasHttp() ? 1 : BATCH);
        sessions = Objects.requireNonNullElse(sessions, hasHttp() ? HTTP_CONNECTIONS : 1);
        legs = Objects.requireNonNullElse(legs, hasOrders() ? Order.LEGS : 1);
        driverIdle = Objects.requireNonNullElse(driverIdle,
            hasOrders() || "http".equals(via) ? IdleStrategyName.BACKOFF : IdleStrategyName.YIELD);
        retained = Objects.requireNonNullElse(retained, hasOrders() ? ORDERS_RETAINED : RETAINED);
    }

    /** Members on one machine share its cores, so their compilers need longer. */
    double warmup(final int members) {
        return Objects.requireNonNullElse(warmup,
            !hasOrders() ? WARMUP_SECONDS : isRival() ? RIVAL_WARMUP_SECONDS : members > 1 ? CLUSTER_WARMUP_SECONDS
                : ORDERS_WARMUP_SECONDS);
    }

    /** Commands of each payment. */
    private int commands() {
        return hasOrders() ? 1 : legs;
    }

    private boolean isRival() {
        return engine == Engine.REDIS || engine == Engine.POSTGRESQL;
    }

    /** Whether an option is set that suites, drills and measurements of parts do not support. */
    boolean needsPlainRun() {
        complete();
        return search != null || commands() > 1 || payments > 0 || arrival != Arrival.CONSTANT || forceDelaySeconds > 0;
    }

    boolean isNetworkSuite() {
        return "".equals(via);
    }

    /** Options that a suite passes on to all of its runs. */
    List<String> shared() {
        complete();
        final List<String> shared = new ArrayList<>(List.of(
            "--ids", ids.text(), "--drivers", Integer.toString(drivers), "--threading", threading.name(), "--idle", idle.toString(),
            "--driver-idle", driverIdle.toString(), "--ring", Integer.toString(ring), "--entry", Integer.toString(entry),
            "--retained", Integer.toString(retained), "--warmup", Double.toString(warmup(0)), "--seconds", Double.toString(seconds),
            "--seed", Long.toString(seed)));
        if (intervalSeconds > 0) {
            shared.addAll(List.of("--entry-interval", Math.round(intervalSeconds * 1e6) + "us"));
        }
        if (data != null) {
            shared.addAll(List.of("--data", data.toString()));
        }
        return shared;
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

    /** Orders after which the load ends; 0 = it ends after a time. */
    long count() {
        return orders.count();
    }

    /** Whether order numbers and UUIDv7 ids take turns. */
    boolean hasTurns() {
        return orders.turns;
    }

    /** Checks the options, and returns the settings of a run on a number of members; 0 = no cluster. */
    RunSettings settings(final Path directory, final int members) {
        complete();
        checkRanges();
        checkTraffic(members);
        if (hasOrders()) {
            checkOrders(members);
        } else {
            checkEngine(members);
        }
        final Via port = hasOrders() && !isRival() && !isEmbedded() && !hasHttp() ? Via.TCP : port();
        final double offered = payments > 0 ? payments * commands() : rate;
        final boolean mustWait = port == Via.HTTP || isRival();
        final int closed = hasOrders() ? ORDERS_IN_FLIGHT : CLOSED_IN_FLIGHT;
        final int flights = inFlight != null ? inFlight : mustWait ? 1 : offered == 0 && search == null ? closed : OPEN_IN_FLIGHT;
        require(!mustWait || flights == 1, "--in-flight", "must be 1 here, because a connection has one request at a time");
        final boolean haveThreads = flights == 1 && port != Via.HTTP && (port != null || isRival() || isEmbedded());
        require(!haveThreads || sessions <= MOST_THREADS, "--sessions", "must be at most " + MOST_THREADS + " if each is a thread");
        require(flights >= 1 && (long) flights * sessions <= MOST_FLIGHTS, "--in-flight",
            "must be 1 or more, and at most " + MOST_FLIGHTS + " for all sessions together");
        final int holds = (int) Math.min(60_000_000L, Math.max(1_000_000L, 4L * flights * sessions * batch));
        return new RunSettings(engine.name().toLowerCase(Locale.ROOT), scenario, new Population(accounts, hotShare, CREDIT_LIMIT), ids,
            new LoadShape(haveThreads ? sessions : drivers, sessions, flights, batch, offered, driverIdle.strategy(), PATIENCE_SECONDS,
                new Traffic(commands(), arrival, seconds, seed)),
            members > 0 ? Durability.MEMORY : durability, directory, threading, idle, ring, entry, hasOrders() && isRival() ? 1 : retained,
            holds, warmup(members), seconds, seed, yardsticks, members,
            hasOrders() ? !isRival() : history || (port != null && durability != Durability.MEMORY), port,
            Math.round(forceDelaySeconds * 1e9), Math.round(intervalSeconds * 1e9), search,
            hasOrders() ? orders.settings(legs, members, ids) : null);
    }

    private void checkEngine(final int members) {
        require(ids != IdKind.NUMBERS, "--ids", "numbers needs --scenario orders");
        require(engine != Engine.HASHMAP || (durability == Durability.MEMORY && scenario == Scenario.TRANSFER && drivers == 1),
            "--engine", "hashmap supports only --scenario transfer, --durability memory and --drivers 1");
        require(!history || (durability != Durability.MEMORY && members == 0), "--history",
            "needs --durability process or disk, and no cluster");
        require(port() == null || (engine == Engine.SUANPAN && durability != Durability.MEMORY && scenario == Scenario.TRANSFER
            && members == 0), "--via", "needs --scenario transfer, --durability process or disk, and no cluster");
        require(!isRival() || (durability == Durability.DISK && scenario == Scenario.TRANSFER && members == 0 && !history), "--engine",
            "redis and postgresql support only --scenario transfer or orders, and --durability disk");
    }

    private void checkOrders(final int members) {
        require(accounts >= 10 && batch <= MOST_ORDERS, "--scenario", "orders needs at least 10 accounts, and batches of at most 1024");
        require(engine != Engine.HASHMAP && durability != Durability.MEMORY && (via == null || via.matches("tcp|http")), "--scenario",
            "orders needs a node with a journal, through its TCP or HTTP port, or another database");
        require(members == 0 || durability == Durability.DISK, "--durability", "is for a standalone node; use --cluster-durability");
        require(!isRival() || (durability == Durability.DISK && members == 0 && ids == IdKind.NUMBERS && legs == Order.LEGS), "--engine",
            "redis and postgresql take only orders with numbers and 3 legs, with --durability disk and no cluster");
        require(!isEmbedded() || (!isRival() && via == null), "--embedded", "has no port; remove --engine and --via");
        final OrderSettings own = orders.settings(legs, members, ids);
        require(!hasHttp() || (batch == 1 && own.isOrderCall() && !isRival() && !own.echo() && !own.hasCurve() && !own.feed()), "--via",
            "http sends one pay_order in each request; remove --batch, --call, --ids, --fees, --engine, --echo, --rates and --feed");
        require(!(own.echo() || own.hasCurve()) || (rate == 0 && payments == 0 && search == null), own.echo() ? "--echo" : "--rates",
            "needs the highest rate; remove --rate, --payments and search");
        require(age() == 0 || (rate == 0 && payments == 0 && search == null && !hasHttp() && !isRival()), "--age",
            "compares the highest rates of Suanpan over TCP; remove --rate, --payments, --via, --engine and search");
        require(!hasTurns() || (rate == 0 && payments == 0 && search == null && ids == IdKind.NUMBERS && !isRival()), "--turns",
            "compares the highest rates of Suanpan; remove --rate, --payments, --ids, --engine and search");
    }

    private void checkRanges() {
        require(accounts >= 2, "--accounts", "must be 2 or more");
        require(hotShare >= 0 && hotShare <= 1, "--hot-share", "must be 0 to 1");
        require(scenario != Scenario.DOUBLE11 || (accounts >= 10 && hotShare == 0 && batch >= 3), "--scenario",
            "double11 needs at least 10 accounts and batches of 3, without --hot-share");
        require(batch >= 1 && batch <= 8_190, "--batch", "must be 1 to 8190");
        require(drivers >= 1 && drivers <= 64, "--drivers", "must be 1 to 64");
        require(sessions >= drivers && sessions <= MOST_FLIGHTS, "--sessions", "must be at least --drivers");
        require(rate == 0 || (rate >= 1 && rate <= 1e9), "--rate", "must be 1 to 1000000000");
        require(Integer.bitCount(ring) == 1 && ring >= 16_384 && ring <= 1 << 22, "--ring",
            "must be a power of two from 16384 to 4194304");
        require(entry >= 1 && entry <= 8_190, "--entry", "must be 1 to 8190");
        require(retained >= 1 && retained <= 60_000_000, "--retained", "must be 1 to 60000000");
        require(accounts <= 60_000_000, "--accounts", "must be at most 60000000");
        require(warmup(0) >= 0 && warmup(0) <= 3_600, "--warmup", "must be 0 to 3600");
        require(seconds > 0 && seconds <= 86_400, "--seconds", "must be more than 0 and at most 86400");
        require(driverIdle != IdleStrategyName.DOORBELL, "--driver-idle", "doorbell is only for --idle");
    }

    private void checkTraffic(final int members) {
        require(commands() >= 1 && commands() <= Math.min(batch, Traffic.MOST_LEGS), "--legs", "must be 1 to 254, and at most --batch");
        require(commands() == 1 || (scenario == Scenario.TRANSFER && engine == Engine.SUANPAN), "--legs",
            "needs --scenario transfer and --engine suanpan");
        require(payments == 0 || (payments >= 1 && payments * legs <= 1e9), "--payments", "must be 1 to 1000000000 / --legs");
        require(payments == 0 || (rate == 0 && (scenario == Scenario.TRANSFER || hasOrders())), "--payments",
            "needs --scenario transfer or orders, and no --rate");
        require(arrival == Arrival.CONSTANT || rate > 0 || payments > 0 || search != null, "--arrival", "needs --rate or --payments");
        require(intervalSeconds == 0 || (intervalSeconds <= 0.01 && engine == Engine.SUANPAN && members == 0), "--entry-interval",
            "must be at most 10ms, and needs --engine suanpan without a cluster");
        require(forceDelaySeconds <= 1, "--force-delay", "must be at most 1s");
        require(forceDelaySeconds == 0 || (durability == Durability.DISK && engine == Engine.SUANPAN && via == null && members == 0),
            "--force-delay", "needs --durability disk and an engine in this process");
    }

    private Via port() {
        return switch (via == null ? "" : via) {
            case "" -> null;
            case "tcp" -> Via.TCP;
            case "tls" -> Via.TLS;
            case "http" -> Via.HTTP;
            default -> throw VerbException.badInput("--via: must be tcp, tls or http");
        };
    }

    static void require(final boolean holds, final String option, final String rule) {
        if (!holds) {
            throw VerbException.badInput(option + ": " + rule);
        }
    }
}
