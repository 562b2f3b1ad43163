package io.suanpan.benchmarks.remote;

import io.suanpan.analytics.ParquetExport;
import io.suanpan.analytics.tables.Database;
import io.suanpan.analytics.tables.Duck;
import io.suanpan.analytics.tables.ParquetFolder;
import io.suanpan.backoffice.export.LineFormat;
import io.suanpan.backoffice.export.PostingExport;
import io.suanpan.backoffice.export.Selection;
import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.measure.MemoryLog;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.Progress;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.standalone.EmbeddedNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Measures the export of one book date to Parquet against that to CSV, and totals by merchant in Parquet against PostgreSQL with the same
 * rows. For one use, by one thread.
 */
public final class SqlRun extends PartRun {
    private static final int MERCHANTS = 10_000;
    private static final int CUSTOMERS = 100_000;
    private static final int FIRST_MERCHANT = LoadOrder.FEE_ACCOUNT + 1;
    private static final int BATCH = 1_000;
    private static final int MOST_AMOUNT = 100_000;
    private static final int QUERIES = 5;
    private static final String TOTALS = "select credit_account_id, count(*), sum(amount) from postings group by 1 order by 1";

    private final long orders;
    private final int date = (int) LocalDate.now(ZoneOffset.UTC).toEpochDay() - 1;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Report report = new Report("sql");
    private BigDecimal paid = BigDecimal.ZERO;

    /** Prepares a run in an empty directory. */
    public SqlRun(final long postings, final Path directory, final Progress progress) {
        super(directory, progress);
        orders = (postings + LoadOrder.LEGS - 1) / LoadOrder.LEGS;
    }

    /** Makes the books, and measures. */
    public Report run() throws IOException {
        final Path data = directory.resolve("books");
        pay(data);
        report.put("postings", orders * LoadOrder.LEGS);
        final double parquetSeconds = exportParquet(JournalFiles.of(data));
        final double csvSeconds = exportCsv(JournalFiles.of(data));
        report.put("tps", orders * LoadOrder.LEGS / parquetSeconds).put("times_csv", csvSeconds / parquetSeconds)
            .put("size_ratio", report.number("parquet_bytes") / report.number("csv_bytes"));
        try {
            query(new ParquetFolder(data.resolve(ParquetFolder.USUAL), true));
        } catch (final SQLException e) {
            throw new IOException(e.getMessage(), e);
        }
        return report;
    }

    private void pay(final Path data) {
        try (EmbeddedNode node = EmbeddedNode.open(data,
            "node.durability = process, snapshot { at-day-cut = false, at-shutdown = false }")) {
            execute(node, 1, none -> Command.of(Operation.DAY_CUT).bookDate(date).build());
            execute(node, FIRST_MERCHANT + MERCHANTS + CUSTOMERS,
                id -> Command.of(Operation.OPEN_ACCOUNT).id(id + 1).ledger(LEDGER).code(1).build());
            execute(node, 1, none -> LoadOrder.rule(LoadOrder.LEGS));
            execute(node, orders, this::order);
            execute(node, 1, none -> Command.of(Operation.DAY_CUT).bookDate(date + 1).build());
        }
    }

    private Command order(final long serial) {
        final long amount = 100L + random.nextInt(MOST_AMOUNT);
        paid = paid.add(BigDecimal.valueOf(amount + LoadOrder.fee(1, amount) + LoadOrder.fee(2, amount)));
        return new LoadOrder(CallKind.PAY, new UUID(serial / BATCH, serial), null, FIRST_MERCHANT + MERCHANTS + random.nextLong(CUSTOMERS),
            FIRST_MERCHANT + random.nextLong(MERCHANTS), amount).call();
    }

    private void execute(final EmbeddedNode node, final long count, final LongFunction<Command> commands) {
        for (long from = 0; from < count; from += BATCH) {
            for (final Result result : node.engine()
                .execute(LongStream.range(from, Math.min(count, from + BATCH)).mapToObj(commands).toList())) {
                if (result.code() != ResultCode.OK) {
                    throw new IllegalStateException("the books of the run were not made: " + result);
                }
            }
            progress.onProgress("paying", (double) from / count, "");
        }
    }

    /** It comes first, so the export to CSV finds the replay compiled. */
    private double exportParquet(final JournalFiles files) throws IOException {
        final long start = System.nanoTime();
        try (MemoryLog memory = new MemoryLog(List.of(ProcessHandle.current()), () -> 0)) {
            new ParquetExport().write(files, null, 0, null, shown("Parquet"), new PrintWriter(Writer.nullWriter()));
            report.put("parquet_seconds", secondsSince(start)).put("most_memory_bytes", memory.mostBytes());
        }
        try (Stream<Path> all = Files.walk(files.directory().resolve(ParquetFolder.USUAL))) {
            report.put("parquet_bytes",
                all.filter(file -> file.toString().endsWith(".parquet")).mapToLong(file -> file.toFile().length()).sum());
        }
        return report.number("parquet_seconds");
    }

    private double exportCsv(final JournalFiles files) throws IOException {
        final Path csv = directory.resolve("export.csv");
        final long start = System.nanoTime();
        try (WholeFile file = new WholeFile(csv)) {
            new PostingExport(Selection.ofBookDate(date), Set.of(), shown("CSV")).run(files, LineFormat.CSV, file.stream());
            file.complete();
        }
        report.put("csv_seconds", secondsSince(start)).put("csv_bytes", Files.size(csv));
        Files.delete(csv);
        return report.number("csv_seconds");
    }

    /** Both engines answer in turns, from files that the system has in its cache. */
    private void query(final ParquetFolder folder) throws IOException, SQLException {
        progress.onProgress("loading PostgreSQL", 0, "");
        final long start = System.nanoTime();
        try (Database books = new Database(directory)) {
            books.load(folder, null, 0, false, shown(""));
            report.put("start_seconds", secondsSince(start));
            try (Postgres postgres = new Postgres(directory);
                Connection connection = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + postgres.port + "/postgres",
                    PostgresCaller.USER, "");
                Statement rival = connection.createStatement();
                Statement ours = books.duck().statement()) {
                load(books, rival);
                final double[] ourSeconds = new double[QUERIES];
                final double[] rivalSeconds = new double[QUERIES];
                List<List<BigDecimal>> totals = List.of();
                boolean areEqual = true;
                for (int i = 0; i < QUERIES; i++) {
                    totals = totals(ours, ourSeconds, i);
                    areEqual &= totals.equals(totals(rival, rivalSeconds, i));
                }
                final BigDecimal sum = totals.stream().map(row -> row.get(2)).reduce(BigDecimal.ZERO, BigDecimal::add);
                report.put("query_seconds", median(ourSeconds)).put("postgresql_seconds", median(rivalSeconds))
                    .put("times_postgresql", median(rivalSeconds) / median(ourSeconds));
                report.check("both have the same totals", areEqual, totals.size() + " accounts");
                report.check("the totals are what was paid", sum.compareTo(paid) == 0, sum + " = " + paid);
            }
        }
    }

    private void load(final Database books, final Statement rival) throws IOException, SQLException {
        final Path rows = directory.resolve("rows.csv").toAbsolutePath();
        books.duck().run("copy postings to " + Duck.literal(rows));
        Files.setPosixFilePermissions(rows, PosixFilePermissions.fromString("rw-r--r--"));
        rival.execute("create table postings (" + String.join(", ", books.duck().list("describe postings",
            row -> '"' + row.getString(1) + "\" " + row.getString(2).replace("UBIGINT", "NUMERIC"))) + ")");
        rival.execute("copy postings from " + Duck.literal(rows) + " (format csv, header)");
        Files.delete(rows);
        rival.execute("vacuum freeze analyze postings");
        rival.execute("checkpoint");
        rival.execute("set enable_seqscan = on; set work_mem = '256MB'");
    }

    private static List<List<BigDecimal>> totals(final Statement engine, final double[] seconds, final int turn) throws SQLException {
        final long start = System.nanoTime();
        final List<List<BigDecimal>> all = new ArrayList<>();
        try (ResultSet rows = engine.executeQuery(TOTALS)) {
            while (rows.next()) {
                all.add(List.of(new BigDecimal(rows.getString(1)), new BigDecimal(rows.getString(2)), new BigDecimal(rows.getString(3))));
            }
        }
        seconds[turn] = secondsSince(start);
        return all;
    }

    private JournalProgress shown(final String task) {
        return (documents, sequence, bytes, totalBytes) -> progress.onProgress(task, (double) bytes / totalBytes, "");
    }

    private static double median(final double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
