package io.suanpan.benchmarks;

import static io.suanpan.benchmarks.BenchOptions.require;

import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.load.NumberKind;
import io.suanpan.benchmarks.run.OrderSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Option;

/** Options of the orders, and of further measurements with them, for {@code @Mixin}. */
final class OrderOptions {
    private static final int TAIL_RATE = 20_000;
    private static final long MOST_AGE = 1_000_000_000_000L;
    private static final long MOST_COUNT = 1_000_000_000;

    @Option(names = "--fees", paramLabel = "rule|legs", hidden = true,
        description = "Who calculates the fees. With rule (default), the ledger does. With legs, the client does, and sends each leg. "
            + "Builds without fee rules need legs.")
    private String fees;

    @Option(names = "--call", paramLabel = "pay_order|pay", hidden = true,
        description = "Command that pays: pay_order with a scope (default), or pay, which older builds have too. Runs with ids "
            + "or --fees legs take pay.")
    private String call;

    @Option(names = "--calls", paramLabel = "N",
        description = "Makes N calls to a new node without a break, in place of --warmup and --seconds. With --against: each build gets N "
            + "calls, and the second half is compared.")
    private Long count;

    @Option(names = "--preload", paramLabel = "N", defaultValue = "0", hidden = true,
        description = "Pays N orders before the warm-up (default: as many as fill the memory).")
    private long preload;

    @Option(names = "--cluster-durability", paramLabel = "cluster|cluster+disk", hidden = true,
        description = "With --members: what an acknowledged order survives, as cluster.durability (default cluster+disk).")
    private String durability;

    @Option(names = "--rates", paramLabel = "N", split = ",", hidden = true,
        description = "Also measures the latency at these rates, with 1 and 64 callers, and in the first 5 s after a restart. Each load "
            + "lasts a quarter of --seconds. Rates near the highest or above it are left out.")
    private List<Integer> rates = new ArrayList<>();

    @Option(names = "--tail", paramLabel = "LANE", split = ",", hidden = true,
        description = "Measures only the latency of single orders at the --rates (default 20000). The lanes are interleaved, for --seconds "
            + "each: echo, socket, client, direct (the client with directCallbacks), http, redis, postgresql, and other: a socket to a "
            + "node of --program. With --embedded: execute, client, spin. Also reports the causes of the first node's slowest calls.")
    List<String> lanes = new ArrayList<>();

    @Option(names = "--embedded", hidden = true, description = "Measures a node in this process, without ports.")
    boolean embedded;

    @Option(names = "--echo", hidden = true,
        description = "Also measures a server that only stores and echoes as many bytes; with --members, an Aeron Cluster. It gets the "
            + "--rates. Without these, both clusters get half of the highest rate.")
    private boolean echo;

    @Option(names = "--turns", hidden = true,
        description = "Compares order numbers with UUIDv7 ids. Each has nodes of its own, which get the load in short interleaved periods, "
            + "for --seconds each. Members have patient timeouts. Needs twice the memory.")
    boolean turns;

    @Option(names = "--age", paramLabel = "ORDERS", defaultValue = "0", hidden = true,
        description = "Compares a new ledger with a scale model of a ledger that has this many orders, in short interleaved periods, for "
            + "--seconds each. It first pays one order for each 1024. Needs twice the memory.")
    long age;

    @Option(names = "--numbers", paramLabel = "KIND", hidden = true,
        description = "With --age: rising (default), random, rising-unscoped or random-unscoped.")
    private String numbers;

    @Option(names = "--beside", paramLabel = "SYSTEM", split = ",", hidden = true,
        description = "Compares the highest rate over TCP with that of other systems, in short interleaved periods, for --seconds each: "
            + "embedded, http, cluster, transfers (plain ones, over TCP), redis and postgresql. Each node needs 3 GB of memory.")
    List<String> beside = new ArrayList<>();

    @Option(names = "--config", paramLabel = "FILE", hidden = true,
        description = "Additional settings for the nodes, for example to test tuning.")
    private Path config;

    @Option(names = "--program", paramLabel = "LAUNCHER", hidden = true,
        description = "Starts the nodes with the launcher of another build, such as ../old/suanpan. The load is that of this build.")
    private Path program;

    @Option(names = "--feed", hidden = true,
        description = "Then measures a feed to standard output: how fast it catches up, and its delay at a tenth of the highest rate.")
    private boolean feed;

    @Option(names = "--kafka", paramLabel = "HOST:PORT", hidden = true,
        description = "With --feed: also measures a feed to this broker, and a bare producer of the same bytes, in temporary topics.")
    private String kafka;

    /** Launcher of the build that is measured; null = this build. */
    Path program() {
        return program == null ? null : ReportOptions.launcher("--program", program);
    }

    /** Calls after which the load ends; 0 = it ends after a time. */
    long count() {
        return Objects.requireNonNullElse(count, 0L);
    }

    /** Returns true if a run with such ids sends calls on orders, and not commands with ids or references. */
    boolean isOrderCall(final IdKind ids) {
        return !"legs".equals(fees) && ids == IdKind.NUMBERS && !"pay".equals(call);
    }

    /** Checks the options of a run on a number of members; 0 = no cluster. */
    OrderSettings settings(final Mix mix, final int legs, final int members, final IdKind ids, final boolean isElsewhere) {
        require(fees == null || fees.matches("rule|legs"), "--fees", "must be rule or legs");
        final boolean byRule = !"legs".equals(fees);
        require(legs >= 1 && legs <= (byRule ? LoadOrder.MOST_LEGS : LoadOrder.LEGS), "--legs",
            "must be 1 to " + LoadOrder.MOST_LEGS + ", and at most " + LoadOrder.LEGS + " with --fees legs");
        final boolean isOrderCall = isOrderCall(ids);
        require(call == null || call.equals("pay") || (call.equals("pay_order") && isOrderCall), "--call",
            "must be pay or pay_order; pay_order needs order numbers and --fees rule");
        require(count == null || (count >= 1 && count <= MOST_COUNT), "--calls", "must be 1 to " + MOST_COUNT);
        require(preload >= 0, "--preload", "must be 0 or more");
        require(durability == null || durability.matches("cluster(\\+disk)?"), "--cluster-durability", "must be cluster or cluster+disk");
        require(members > 0 || (durability == null && (!echo || !rates.isEmpty())), "--cluster-durability and --echo",
            "need --members; for --echo, --rates is enough");
        require(rates.stream().allMatch(rate -> rate > 0) && (rates.isEmpty() || !turns), "--rates", "must be 1 or more, without --turns");
        require(!embedded || (isOrderCall && members == 0 && program == null && !turns && !feed), "--embedded",
            "sends pay_order to this build; remove --call, --ids, --fees, --members, --program, --against, --turns and --feed");
        require(config == null || Files.isRegularFile(config), "--config", config + " is no file");
        require(!feed || members == 0, "--feed", "measures a standalone node; remove --members");
        require(!turns || !(echo || feed), "--turns", "is not possible with --echo or --feed");
        require(kafka == null || (feed && kafka.matches("[\\w.-]+:\\d{1,5}")), "--kafka", "must be HOST:PORT, and needs --feed");
        final String known = embedded ? "execute|spin|client"
            : "echo|socket|client|direct|http|other" + (members == 0 ? "|redis|postgresql" : "");
        require(lanes.stream().allMatch(lane -> lane.matches(known)), "--tail", "must be some of " + known.replace("|", ", ") + " here");
        require(lanes.isEmpty() || (isOrderCall && !echo && !turns && !feed && lanes.contains("other") == (program != null)), "--tail",
            "sends pay_order; remove --call, --ids, --fees, --echo, --turns and --feed. The lane other and --program need each other");
        return new OrderSettings(mix, legs, byRule, isOrderCall, preload,
            Objects.requireNonNullElse(durability, isElsewhere ? "cluster" : "cluster+disk"), echo,
            rates.isEmpty() && !lanes.isEmpty() ? List.of(TAIL_RATE) : rates.stream().sorted().distinct().toList(),
            program(), config, feed, kafka, List.copyOf(lanes),
            numbers(isOrderCall), count());
    }

    private NumberKind numbers(final boolean isOrderCall) {
        require(age >= 0 && age <= MOST_AGE, "--age", "must be 1 to " + MOST_AGE);
        require(age == 0 || !(turns || echo || feed || embedded || program != null || !rates.isEmpty() || !lanes.isEmpty()), "--age",
            "compares two nodes of this build; remove --turns, --echo, --feed, --embedded, --program, --rates and --tail");
        require(numbers == null || (age > 0 && isOrderCall), "--numbers", "needs --age, and sends pay_order");
        final NumberKind kind = numbers == null ? NumberKind.RISING : NumberKind.of(numbers);
        require(kind != null, "--numbers", "must be rising, random, rising-unscoped or random-unscoped");
        return kind;
    }
}
