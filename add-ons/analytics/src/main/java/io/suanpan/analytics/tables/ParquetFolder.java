package io.suanpan.analytics.tables;

import io.suanpan.backoffice.events.SavedReplays;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.FileTree;
import io.suanpan.node.cli.VerbException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Folder with the tables, partitioned as Hive does: {@code postings/ledger=156/book_date=2026-12-01/part-0.parquet}. */
public final class ParquetFolder {
    /** Name of the folder in a data directory, unless the user names another. */
    public static final String USUAL = "parquet";
    /** Version of the tables. */
    static final int FORMAT = 1;

    /** Hive's name for a null. */
    private static final String NO_DATE = "__HIVE_DEFAULT_PARTITION__";
    private static final String DATE = "book_date=";
    private static final String LOCK = "_lock";
    private static final String CURE = ". Copy the folder back from a backup, or export into a new one";

    private final Path root;
    private final boolean isKept;

    /**
     * Names a folder, which need not exist.
     *
     * @param isKept whether files must survive a power failure
     */
    public ParquetFolder(final Path root, final boolean isKept) {
        this.root = root;
        this.isKept = isKept;
    }

    /** Path of a file inside a folder. Ledger and date count only if the table is partitioned by them. */
    static String file(final Table table, final long ledger, final int date, final int part) {
        return table.text() + (table.layout == Table.Layout.BY_LEDGER_AND_DATE ? "/ledger=" + ledger : "")
            + (table.layout == Table.Layout.WHOLE ? "" : '/' + partition(date)) + "/part-" + part + ".parquet";
    }

    private static String partition(final int date) {
        return DATE + (date == 0 ? NO_DATE : Day.text(date));
    }

    public Path root() {
        return root;
    }

    /** Whether an export has written here. */
    public boolean exists() {
        return FileLookup.exists(root.resolve(LOCK)) || FileLookup.isDirectory(root.resolve(Table.BOOK_DATES.text()));
    }

    /** Creates the folder if necessary, and keeps other exports out until the channel is closed. */
    public FileChannel lock() throws IOException {
        if (!exists() && FileLookup.exists(root) && (!FileLookup.isDirectory(root) || !children(root).isEmpty())) {
            throw VerbException.badInput("--out: " + root + " is neither an empty directory nor one of an earlier export. Name another");
        }
        DurableFiles.createDirectories(root);
        final FileChannel channel = FileChannel.open(root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (channel.tryLock() == null) {
            channel.close();
            throw VerbException.failed(root + ": another export writes there. Wait until it has ended", null);
        }
        return channel;
    }

    /** Directory of files that are not complete. */
    Path work() {
        return root.resolve("_work");
    }

    void deleteWork() throws IOException {
        FileTree.deleteIfExists(work());
    }

    /** States from which the replay goes on. */
    SavedReplays states() {
        return new SavedReplays(root.resolve("_state"));
    }

    /** Moves a file from {@link #work} to its place. */
    void accept(final String file) throws IOException {
        final Path target = root.resolve(file);
        if (isKept) {
            DurableFiles.createDirectories(target.getParent());
            DurableFiles.publish(work().resolve(file), target);
        } else {
            Files.createDirectories(target.getParent());
            Files.move(work().resolve(file), target, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Deletes what an interrupted export has left of a book date. */
    void deleteParts(final int date) throws IOException {
        for (final Table table : Table.values()) {
            if (table.layout == Table.Layout.BY_LEDGER_AND_DATE) {
                for (final Path ledger : children(root.resolve(table.text()))) {
                    FileTree.deleteIfExists(ledger.resolve(partition(date)));
                }
            }
        }
    }

    /** Complete book dates, oldest first. Refuses a folder that lacks one between two others. */
    public List<Day> days(final Duck duck) throws IOException, SQLException {
        final List<Path> marks = children(root.resolve(Table.BOOK_DATES.text())).stream()
            .filter(path -> path.getFileName().toString().startsWith(DATE)).map(path -> path.resolve("part-0.parquet"))
            .filter(FileLookup::exists).toList();
        final List<Day> days = duck.list("select coalesce(book_date - date '1970-01-01', 0), opening_sequence, closing_sequence,"
            + " closing_timestamp, format from (" + query(Table.BOOK_DATES, marks) + ") order by 1", this::day);
        for (int i = 1; i < days.size(); i++) {
            if (days.get(i).openingSequence() != days.get(i - 1).closingSequence()) {
                throw VerbException.failed(root + ": a book date between " + Day.text(days.get(i - 1).date()) + " and "
                    + Day.text(days.get(i).date()) + " is missing" + CURE, null);
            }
        }
        return days;
    }

    private Day day(final ResultSet row) throws SQLException {
        if (row.getLong("format") != FORMAT) {
            throw VerbException.failed(root + ": has format " + row.getLong("format") + ", and this build knows only " + FORMAT
                + ". Use a newer build", null);
        }
        return new Day(row.getInt(1), row.getLong(2), row.getLong(3), row.getLong(4));
    }

    /**
     * Lists the files of some book dates, by table. Refuses a folder in which one is missing or has another size.
     *
     * @param comparesContent whether to compare the checksums too, which reads all files
     */
    public Map<Table, List<Path>> files(final Duck duck, final List<Day> days, final boolean comparesContent)
        throws IOException, SQLException {
        final Map<Table, List<Path>> files = new EnumMap<>(Table.class);
        for (final Table table : Table.values()) {
            files.put(table, new ArrayList<>());
            if (table.layout == Table.Layout.BY_DATE) {
                days.forEach(day -> files.get(table).add(existing(file(table, 0, day.date(), 0))));
            }
        }
        final List<Part> parts = duck.list("select table_name, ledger, file, row_count, total, bytes, sha256 from ("
            + query(Table.TOTALS, files.get(Table.TOTALS)) + ")",
            row -> new Part(Table.valueOf(row.getString(1).toUpperCase(Locale.ROOT)), row.getLong(2), row.getString(3), row.getLong(4),
                row.getBigDecimal(5).toBigInteger(), row.getLong(6), row.getString(7)));
        for (final Part part : parts) {
            final Path file = existing(part.file());
            if (Files.size(file) != part.bytes() || (comparesContent && !Part.sha256(file).equals(part.sha256()))) {
                throw VerbException.failed(file + ": is not as it was exported" + CURE, null);
            }
            files.get(part.table()).add(file);
        }
        return files;
    }

    /** The one file of a table that has no book dates. */
    Path whole(final Table table) {
        final Path file = root.resolve(file(table, 0, 0, 0));
        if (!FileLookup.exists(file)) {
            throw VerbException.failed(file + ": is missing. Run the export again, and let it end", null);
        }
        return file;
    }

    /** Query for the rows of some files of one folder. */
    static String query(final Table table, final List<Path> files) {
        if (files.isEmpty()) {
            return table.columns().stream().map(column -> column.split(" ", 2)).map(column -> "null::" + column[1] + " as " + column[0])
                .collect(Collectors.joining(", ", "select ", " where false"));
        }
        return table.columns().stream().map(column -> expression(table.layout, column.split(" ", 2)[0]))
            .collect(Collectors.joining(", ", "select ", " from "))
            + files.stream().map(Duck::pattern)
                .collect(Collectors.joining(", ", "read_parquet([", "]"))
            + ", hive_partitioning = false, filename = true, schema = " + table.fileSchema() + ")";
    }

    /** Reads partitions from the end of a path. DuckDB's own reader would prefer any KEY=VALUE above the folder. */
    private static String expression(final Table.Layout layout, final String column) {
        if (column.equals("book_date")) {
            return "try_cast(regexp_extract(filename, '=([^/]+)/[^/]+$', 1) as date) as book_date";
        }
        return column.equals("ledger") && layout == Table.Layout.BY_LEDGER_AND_DATE
            ? "try_cast(regexp_extract(filename, '=([^/]+)/[^/]+/[^/]+$', 1) as bigint) as ledger" : column;
    }

    private Path existing(final String file) {
        final Path path = root.resolve(file);
        if (!FileLookup.exists(path)) {
            throw VerbException.failed(path + ": is missing" + CURE, null);
        }
        return path;
    }

    private static List<Path> children(final Path directory) throws IOException {
        if (!FileLookup.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(directory)) {
            return children.toList();
        }
    }
}
