package io.suanpan.benchmarks.suite;

import java.util.ArrayList;
import java.util.List;

/**
 * Run of the suite.
 *
 * @param name    name in tables and file names
 * @param options options of the subcommand {@code bench}, in addition to those of all runs
 */
record SuiteRun(String name, List<String> options) {
    static final String MEMORY = "memory";
    static final String MEMORY_DOUBLE11 = "memory-double11";
    static final String MEMORY_AGAIN = "memory-again";
    static final String HASHMAP = "hashmap";
    static final String HOT = "memory-hot";
    static final String LARGE = "memory-10x-accounts";
    static final String PROCESS = "process";
    static final String PROCESS_OPEN = "process-open-loop";
    static final String PROCESS_PACED = "process-open-loop-entry-interval";
    static final String DISK = "disk";
    static final String DISK_DOUBLE11 = "disk-double11";
    static final String DISK_OPEN = "disk-open-loop";
    static final String DISK_PACED = "disk-open-loop-entry-interval";
    static final String DISK_32 = "disk-32-sessions";
    static final String DISK_1 = "disk-1-session";
    static final String STATEMENTS = "statement-pages";

    static final String HISTORY = "disk-with-history";
    static final String HISTORY_RANDOM = "disk-with-history-random-ids";
    static final String HISTORY_32 = "disk-with-history-32-sessions";
    static final String PAST = "past";

    static final String IN_PROCESS = "in-process";
    static final String IN_PROCESS_64 = "in-process-64-threads";
    static final String IN_PROCESS_1 = "in-process-1-thread";
    static final String TCP = "tcp";
    static final String TLS = "tls";
    static final String TLS_64 = "tls-64-threads";
    static final String TCP_SINGLES = "tcp-single-transfers";
    static final String TCP_64 = "tcp-64-threads";
    static final String TCP_1 = "tcp-1-thread";
    static final String HTTP_64 = "http-64-connections";
    static final String REDIS = "redis";
    static final String REDIS_64 = "redis-64-connections";
    static final String POSTGRESQL = "postgresql";
    static final String POSTGRESQL_64 = "postgresql-64-connections";

    static final String CLUSTER = "cluster";
    static final String CLUSTER_HALF = "cluster-half";
    static final String CLUSTER_32 = "cluster-32-sessions";
    static final String CLUSTER_TOGETHER = "cluster-in-one-process";
    static final String CLUSTER_BARE = "cluster-in-one-process-no-journals";
    static final String CLUSTER_ONE = "cluster-of-one";
    static final String CLUSTER_ONE_IPC = "cluster-of-one-ipc";
    static final String FAILOVER = "failover";
    static final String FAILOVER_FAST = "failover-fast";

    /** The rate of the open loop: orders a second at the largest peak that was ever published. */
    static final int PEAK = 583_000;
    /** The rate of the open loop on disk: the peak of a large acquirer. */
    static final int ACQUIRER = 100_000;
    /** Accounts while a leader is lost. */
    static final String FEW = "100000";
    /** Payments before refunds of old ones are measured, and a second beside them. */
    private static final String PAST_PAYMENTS = "100000000";
    private static final String PAST_RATE = "50000";
    /** Ratio of the large population to the usual one. */
    static final int LARGER = 10;

    /** The runs of a cluster, and the same load on an engine alone. */
    static List<SuiteRun> cluster(final int accounts) {
        final String some = Integer.toString(accounts);
        return List.of(
            new SuiteRun(PROCESS, List.of("--accounts", some, "--durability", "process")),
            new SuiteRun(DISK, List.of("--accounts", some, "--durability", "disk")),
            new SuiteRun(CLUSTER, List.of("--accounts", some, "--members", "3", "--in-flight", "64")),
            new SuiteRun(CLUSTER_HALF, List.of("--accounts", some, "--members", "3", "--rate", Integer.toString(PEAK / 2))),
            new SuiteRun(CLUSTER_32, List.of("--accounts", some, "--members", "3", "--sessions", "32", "--in-flight", "1", "--batch", "1")),
            new SuiteRun(CLUSTER_TOGETHER, List.of("--accounts", some, "--members", "3", "--in-flight", "64", "--together")),
            new SuiteRun(CLUSTER_BARE,
                List.of("--accounts", some, "--members", "3", "--in-flight", "64", "--together", "--no-member-journals")),
            new SuiteRun(CLUSTER_ONE, List.of("--accounts", some, "--members", "1", "--in-flight", "64")),
            new SuiteRun(CLUSTER_ONE_IPC, List.of("--accounts", some, "--members", "1", "--in-flight", "64", "--ipc")),
            new SuiteRun(FAILOVER, List.of("--accounts", FEW, "--failover-drill")),
            new SuiteRun(FAILOVER_FAST, List.of("--accounts", FEW, "--failover-drill", "--timeouts", "fast")));
    }

    /** Runs with a history, and the same ones without. */
    static List<SuiteRun> history(final int accounts) {
        final List<String> disk = List.of("--accounts", Integer.toString(accounts), "--durability", "disk");
        final List<String> singles = List.of("--sessions", "32", "--in-flight", "1", "--batch", "1");
        return List.of(
            new SuiteRun(DISK, disk),
            new SuiteRun(HISTORY, join(disk, List.of("--history"))),
            new SuiteRun(HISTORY_RANDOM, join(disk, List.of("--history", "--ids", "random"))),
            new SuiteRun(DISK_32, join(disk, singles)),
            new SuiteRun(HISTORY_32, join(disk, singles, List.of("--history"))),
            // two threads send here; if they did not rest, they would take both cores from the node
            new SuiteRun(PAST, join(disk, List.of("--history", "--hot-share", "0.1", "--rate", PAST_RATE, "--past", PAST_PAYMENTS,
                "--driver-idle", "backoff"))));
    }

    /** Runs through the network ports of a node; the same load on an engine in the same process, and on other databases. */
    static List<SuiteRun> network(final int accounts, final boolean withRivals) {
        final List<String> disk = List.of("--accounts", Integer.toString(accounts), "--durability", "disk", "--retained", "1000000");
        final List<String> tcp = join(disk, List.of("--via", "tcp"));
        final List<String> tls = join(disk, List.of("--via", "tls"));
        final List<String> threads = List.of("--sessions", "64", "--in-flight", "1", "--batch", "1");
        final List<String> thread = List.of("--sessions", "1", "--in-flight", "1", "--batch", "1");
        final List<SuiteRun> runs = new ArrayList<>(List.of(
            new SuiteRun(IN_PROCESS, disk),
            new SuiteRun(TCP, tcp),
            new SuiteRun(TLS, tls),
            new SuiteRun(TCP_SINGLES, join(tcp, List.of("--in-flight", "4096", "--batch", "1"))),
            new SuiteRun(IN_PROCESS_64, join(disk, threads)),
            new SuiteRun(TCP_64, join(tcp, threads)),
            new SuiteRun(TLS_64, join(tls, threads)),
            new SuiteRun(HTTP_64, join(disk, threads, List.of("--via", "http"))),
            new SuiteRun(IN_PROCESS_1, join(disk, thread)),
            new SuiteRun(TCP_1, join(tcp, thread))));
        if (withRivals) {
            // they forget nothing, so there is no table to fill before the measurement
            final List<String> few = List.of("--accounts", Integer.toString(accounts), "--retained", "1");
            final List<String> batches = List.of("--sessions", "8");
            final List<String> redis = join(few, List.of("--engine", "redis"));
            final List<String> postgresql = join(few, List.of("--engine", "postgresql"));
            runs.add(new SuiteRun(REDIS, join(redis, batches)));
            runs.add(new SuiteRun(REDIS_64, join(redis, threads)));
            runs.add(new SuiteRun(POSTGRESQL, join(postgresql, batches)));
            runs.add(new SuiteRun(POSTGRESQL_64, join(postgresql, threads)));
        }
        return runs;
    }

    @SafeVarargs
    private static List<String> join(final List<String>... parts) {
        final List<String> joined = new ArrayList<>();
        for (final List<String> part : parts) {
            joined.addAll(part);
        }
        return joined;
    }

    static List<SuiteRun> all(final int accounts) {
        final String many = Long.toString((long) accounts * LARGER);
        final String some = Integer.toString(accounts);
        return List.of(
            new SuiteRun(MEMORY, List.of("--accounts", some, "--durability", "memory")),
            new SuiteRun(HOT, List.of("--accounts", some, "--durability", "memory", "--hot-share", "0.5")),
            new SuiteRun(LARGE, List.of("--accounts", many, "--durability", "memory")),
            new SuiteRun(MEMORY_DOUBLE11, List.of("--accounts", some, "--durability", "memory", "--scenario", "double11")),
            new SuiteRun(MEMORY_AGAIN, List.of("--accounts", some, "--durability", "memory")),
            new SuiteRun(HASHMAP, List.of("--accounts", some, "--durability", "memory", "--engine", "hashmap")),
            new SuiteRun(PROCESS, List.of("--accounts", some, "--durability", "process")),
            new SuiteRun(PROCESS_OPEN, List.of("--accounts", some, "--durability", "process",
                "--rate", Integer.toString(PEAK), "--yardsticks")),
            new SuiteRun(PROCESS_PACED, List.of("--accounts", some, "--durability", "process",
                "--rate", Integer.toString(PEAK), "--entry-interval", "0.02ms", "--yardsticks")),
            new SuiteRun(DISK, List.of("--accounts", some, "--durability", "disk")),
            new SuiteRun(DISK_OPEN, List.of("--accounts", some, "--rate", Integer.toString(ACQUIRER))),
            new SuiteRun(DISK_PACED, List.of("--accounts", some, "--rate", Integer.toString(ACQUIRER), "--entry-interval", "1ms")),
            new SuiteRun(DISK_DOUBLE11, List.of("--accounts", some, "--durability", "disk", "--scenario", "double11")),
            new SuiteRun(DISK_32, List.of("--accounts", some, "--durability", "disk",
                "--sessions", "32", "--in-flight", "1", "--batch", "1")),
            new SuiteRun(DISK_1, List.of("--accounts", some, "--durability", "disk",
                "--sessions", "1", "--in-flight", "1", "--batch", "1", "--yardsticks")),
            new SuiteRun(STATEMENTS, List.of("--statements")));
    }
}
