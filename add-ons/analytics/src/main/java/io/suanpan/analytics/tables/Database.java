package io.suanpan.analytics.tables;

import io.suanpan.engine.file.FileTree;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Database with the tables and the ready reports. It reads the files of an export, and replays only what follows them. */
public final class Database implements AutoCloseable {
    /** Views that are defined by a file of SQL: the tables of holds and orders, and the ready reports. */
    public static final List<String> VIEWS = List.of("holds", "orders", "order_payees", "volume_by_merchant", "decline_rate",
        "refund_rate", "uncaptured_holds", "largest_movers", "repeated_references");

    private final Path temporary;
    private final Thread cleaner = new Thread(this::deleteTemporary, "sql-cleaner");
    private final Duck duck;
    private final List<Day> days = new ArrayList<>();

    /**
     * Starts a database without tables.
     *
     * @param parent directory in which it keeps a temporary one, until it is closed or the process ends
     */
    public Database(final Path parent) throws IOException, SQLException {
        temporary = Files.createTempDirectory(parent, "suanpan-sql-");
        Runtime.getRuntime().addShutdownHook(cleaner);
        duck = new Duck(temporary.resolve("spill"));
    }

    /** Text of one of the {@link #VIEWS}. */
    public static String source(final String view) throws IOException {
        try (InputStream in = Database.class.getResourceAsStream(view + ".sql")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /**
     * Defines the tables.
     *
     * @param journal         null = the tables have only what the folder has
     * @param from            see {@link Start}
     * @param comparesContent whether to compare the checksums of the folder's files
     */
    public void load(
        final ParquetFolder exported, final JournalFiles journal, final int from, final boolean comparesContent,
        final JournalProgress progress) throws IOException, SQLException {
        days.addAll(exported.days(duck));
        final List<Map<Table, List<Path>>> sources = new ArrayList<>(List.of(exported.files(duck, days, comparesContent)));
        final ParquetFolder newest = journal == null ? exported : new ParquetFolder(temporary.resolve("tables"), false);
        if (journal != null) {
            final List<Day> replayed = new FolderWriter(journal, Start.behind(exported, days, from), newest).write(duck, progress);
            sources.add(newest.files(duck, replayed, false));
            days.addAll(replayed);
        }
        for (final Table table : Table.values()) {
            define(table.text(), table.layout == Table.Layout.WHOLE ? ParquetFolder.query(table, List.of(newest.whole(table)))
                : sources.stream().map(files -> ParquetFolder.query(table, files.get(table))).collect(Collectors.joining(" union all ")));
        }
        for (final String view : VIEWS) {
            define(view, source(view));
        }
    }

    public Duck duck() {
        return duck;
    }

    /** Book dates of the tables, oldest first. */
    public List<Day> days() {
        return days;
    }

    private void define(final String view, final String query) throws SQLException {
        duck.run("create view " + view + " as " + query);
    }

    private void deleteTemporary() {
        try {
            FileTree.delete(temporary);
        } catch (final IOException | UncheckedIOException e) {
            // The process ends while it still writes there. The directory is only readable by its owner.
        }
    }

    @Override
    public void close() throws SQLException {
        try {
            duck.close();
        } finally {
            deleteTemporary();
            Runtime.getRuntime().removeShutdownHook(cleaner);
        }
    }
}
