package io.suanpan.benchmarks;

import static io.suanpan.benchmarks.BenchOptions.require;

import picocli.CommandLine.Option;

/** Options that measure one part of the program alone, for {@code @Mixin}. */
final class PartOptions {
    private static final int MOST_WALLETS = 10_000_000;
    private static final long MOST_CLOSED = 2_000_000_000L;
    private static final long MOST_POSTINGS = 10_000_000_000L;

    @Option(names = "--night", paramLabel = "ORDERS", hidden = true,
        description = "Pays a day of this many orders, and closes it with the end-of-day run (suanpan night) after the orders have left "
            + "the node's memory. Compares the latency of payments with and without that run. Uses --rate (default 200), --warmup, "
            + "--seconds, --program and --data.")
    Long closed;

    @Option(names = "--import", paramLabel = "WALLETS", hidden = true,
        description = "Imports three files of this many wallets into a real node, and compares the rate with that of transfers in batches. "
            + "Uses --data.")
    Integer wallets;

    @Option(names = "--crossing", paramLabel = "HOST:PORT", hidden = true,
        description = "Makes cross-shard payments between two real nodes through your Seata coordinator at this address, and compares them "
            + "with payments inside one node. Uses --seata, --warmup, --seconds and --data.")
    String coordinator;

    @Option(names = "--seata", paramLabel = "CLASSPATH", hidden = true,
        description = "With --crossing: jars, or directories of jars, with suanpan-seata, Seata's client and its libraries.")
    String seata;

    @Option(names = "--sql", paramLabel = "POSTINGS", hidden = true,
        description = "Exports a book date with this many postings to Parquet and to CSV, and compares totals by merchant with PostgreSQL. "
            + "Uses --data.")
    Long queried;

    @Option(names = "--micro", paramLabel = "REGEX", arity = "0..1", fallbackValue = ".*", hidden = true,
        description = "Runs the micro-benchmarks whose names match (default: all). Each measures one step.")
    String micro;

    /** Whether one of the parts is measured. */
    boolean isAny() {
        return wallets != null || queried != null || micro != null
            || coordinator != null || closed != null;
    }

    void check() {
        require((coordinator == null) == (seata == null), "--crossing and --seata", "each needs the other");
        require(coordinator == null || coordinator.matches("\\S+:[0-9]{1,5}"), "--crossing", "must be HOST:PORT of Seata's coordinator");
        require(closed == null || (closed >= 2 && closed <= MOST_CLOSED), "--night", "must be 2 to " + MOST_CLOSED);
        require(queried == null || (queried >= 1 && queried <= MOST_POSTINGS), "--sql", "must be 1 to " + MOST_POSTINGS);
        require(wallets == null || (wallets >= 1 && wallets <= MOST_WALLETS), "--import", "must be 1 to " + MOST_WALLETS);
    }
}
