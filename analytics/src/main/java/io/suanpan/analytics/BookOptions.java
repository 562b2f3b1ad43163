package io.suanpan.analytics;

import io.suanpan.analytics.tables.Database;
import io.suanpan.analytics.tables.ParquetFolder;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.cli.DateText;
import io.suanpan.node.cli.JournalChoice;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.compose.ProgressReport;
import java.io.IOException;
import java.nio.file.Files;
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
        description = "Folder of export --format parquet (default: parquet in the data directory). Without --data, only its closed dates.")
    private Path parquet;

    @Option(names = "--from", order = Verb.RARE, paramLabel = "D",
        description = "First book date, if there is no folder. Needed if the journal has lost its beginning.")
    private String from;

    @Option(names = "--check", order = Verb.RARE, description = "First compares the SHA-256 of each file in the folder.")
    private boolean check;

    @Option(names = "--temp", order = Verb.RARE, paramLabel = "DIR", defaultValue = "${sys:java.io.tmpdir}",
        description = "Directory for the dates that the folder lacks, and for large queries (default: that of the system).")
    private Path temporary;

    /** Starts the database, and replays what the folder lacks. */
    Database open(final ProgressReport progress) throws IOException, SQLException {
        final ParseResult given = spec.commandLine().getParseResult();
        final boolean replays = parquet == null || given.hasMatchedOption("--data") || given.hasMatchedOption("--archive");
        final ParquetFolder folder = new ParquetFolder(parquet == null ? journal.data().resolve(ParquetFolder.USUAL) : parquet, true);
        if (parquet != null && !folder.exists()) {
            throw VerbException.badInput("--parquet: " + parquet + " is no folder of export --format parquet");
        }
        if (!Files.isDirectory(temporary)) {
            throw VerbException.badInput("--temp: " + temporary + " is no directory");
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
