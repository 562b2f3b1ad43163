package io.suanpan.analytics;

import io.suanpan.analytics.tables.Database;
import io.suanpan.analytics.tables.ParquetFolder;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.cli.DateText;
import io.suanpan.node.cli.JournalChoice;
import io.suanpan.node.cli.Tools;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.compose.ProgressReport;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Options for the books that a query reads, for {@code @Mixin}. */
final class BookOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private JournalChoice journal;

    @Option(names = "--parquet", paramLabel = "DIR",
        description = "Folder that export --format parquet wrote (default: parquet in the data directory). Without --data, only the closed "
            + "book dates in this folder are read.")
    private Path parquet;

    @Option(names = "--from", order = Verb.RARE, paramLabel = "D",
        description = "First book date, if there is no Parquet folder. Required if the oldest journal files were deleted.")
    private String from;

    @Option(names = "--check", order = Verb.RARE, description = "Verifies the SHA-256 of each file in the Parquet folder first.")
    private boolean check;

    @Option(names = "--temp", order = Verb.RARE, paramLabel = "DIR", defaultValue = "${sys:java.io.tmpdir}",
        description = "Temporary directory for book dates that are not in the Parquet folder, and for large queries (default: the system's "
            + "temporary directory).")
    private Path temporary;

    /** Starts the database, and replays what the folder lacks. */
    Database open(final ProgressReport progress) throws IOException, SQLException {
        final ParseResult given = spec.commandLine().getParseResult();
        final boolean replays = parquet == null || given.hasMatchedOption("--data") || given.hasMatchedOption("--archive");
        final ParquetFolder folder = new ParquetFolder(parquet == null ? journal.data().resolve(ParquetFolder.USUAL) : parquet, true);
        if (parquet != null && !folder.exists()) {
            throw VerbException.badInput("--parquet: " + parquet + " is no folder of export --format parquet");
        }
        if (!FileLookup.isDirectory(temporary)) {
            throw VerbException.badInput("--temp: " + temporary + " is no directory");
        }
        if (replays) {
            Tools.requireSettlement();
        }
        final JournalFiles files = replays ? journal.files() : null;
        final int first = from == null ? 0 : DateText.epochDay("--from", from);
        final Database books = new Database(temporary);
        try (progress) {
            books.load(folder, files, first, check, progress);
            return books;
        } catch (final IOException | SQLException | RuntimeException e) {
            books.close();
            throw e;
        }
    }
}
