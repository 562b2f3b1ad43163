package io.suanpan.benchmarks;

import static io.suanpan.benchmarks.BenchOptions.require;

import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.statement.StatementRun;
import picocli.CommandLine.Option;

/** Options that measure one part of the program alone, for {@code @Mixin}. */
final class PartOptions {
    private static final int MOST_POSTINGS = 60_000_000;
    private static final int MOST_ROWS = 100_000_000;
    private static final int MOST_MERCHANTS = 10_000_000;
    private static final int MOST_WALLETS = 10_000_000;
    private static final long MOST_CLOSED = 2_000_000_000L;
    private static final long MOST_PAST = 10_000_000_000L;

    @Option(names = "--statements", hidden = true,
        description = "Reads statement pages of an account with very many postings, and of accounts with 1000 each, and compares the "
            + "times. Uses --seconds and --seed.")
    boolean statements;

    @Option(names = "--postings", paramLabel = "N", defaultValue = "10000000", hidden = true,
        description = "With --statements: postings of the long account (default ${DEFAULT-VALUE}).")
    int postings;

    @Option(names = "--past", paramLabel = "N", hidden = true,
        description = "Makes N payments, and then measures refunds of those that are only on disk, 200 a second, and the concurrent "
            + "payments. Uses the options of a run, with --history; --rate is that of the payments.")
    Long past;

    @Option(names = "--night", paramLabel = "ORDERS", hidden = true,
        description = "Pays a day of this many orders, and closes it with the end-of-day run (suanpan night) after the orders have left "
            + "the node's memory. Compares the latency of payments with and without that run. Uses --rate (default 200), --warmup, "
            + "--seconds, --program and --data.")
    Long closed;

    @Option(names = "--reconcile", paramLabel = "ROWS", hidden = true,
        description = "Reconciles an export with a channel's settlement report. Each has ROWS rows. Uses --data.")
    Integer rows;

    @Option(names = "--settle", paramLabel = "MERCHANTS", hidden = true,
        description = "Settles three days of this many merchants on a real node, and compares the rate with that of payments and transfers "
            + "in batches. Uses --data.")
    Integer merchants;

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
        return statements || past != null || rows != null || merchants != null || wallets != null || queried != null || micro != null
            || coordinator != null || closed != null;
    }

    /** Checks the options. Most payments of {@code --past} must leave the memory. */
    void check(final RunSettings run) {
        require(!statements || (postings >= 2 * StatementRun.SHORT_POSTINGS && postings <= MOST_POSTINGS
            && postings % StatementRun.SHORT_POSTINGS == 0), "--postings", "must be a multiple of 1000 from 2000 to " + MOST_POSTINGS);
        require(past == null || run.history(), "--past", "needs --history");
        require(past == null || (past > 4L * run.retained() && past <= MOST_PAST), "--past",
            "must be more than 4 times --retained, and at most " + MOST_PAST);
        require((coordinator == null) == (seata == null), "--crossing and --seata", "each needs the other");
        require(coordinator == null || coordinator.matches("\\S+:[0-9]{1,5}"), "--crossing", "must be HOST:PORT of Seata's coordinator");
        require(closed == null || (closed >= 2 && closed <= MOST_CLOSED), "--night", "must be 2 to " + MOST_CLOSED);
        require(rows == null || (rows >= 1 && rows <= MOST_ROWS), "--reconcile", "must be 1 to " + MOST_ROWS);
        require(queried == null || (queried >= 1 && queried <= MOST_PAST), "--sql", "must be 1 to " + MOST_PAST);
        require(wallets == null || (wallets >= 1 && wallets <= MOST_WALLETS), "--import", "must be 1 to " + MOST_WALLETS);
        require(merchants == null || (merchants >= 1 && merchants <= MOST_MERCHANTS), "--settle", "must be 1 to " + MOST_MERCHANTS);
    }
}
