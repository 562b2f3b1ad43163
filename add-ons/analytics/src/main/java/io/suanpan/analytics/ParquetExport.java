package io.suanpan.analytics;

import io.suanpan.analytics.tables.Day;
import io.suanpan.analytics.tables.Duck;
import io.suanpan.analytics.tables.FolderWriter;
import io.suanpan.analytics.tables.ParquetFolder;
import io.suanpan.analytics.tables.Start;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.node.cli.FolderExport;
import io.suanpan.node.cli.Tools;
import io.suanpan.node.cli.VerbException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The work of {@code export --format parquet}: adds the closed book dates that a folder lacks. */
public final class ParquetExport implements FolderExport {
    @Override
    public void write(
        final JournalFiles files, final Path out, final int from, final Integer upTo, final JournalProgress progress,
        final PrintWriter report)
        throws IOException {
        Tools.requireSettlement();
        final ParquetFolder folder = new ParquetFolder(out == null ? files.directory().resolve(ParquetFolder.USUAL) : out, true);
        final FileChannel lock = folder.lock();
        try (lock; Duck duck = new Duck(folder.root().resolve("_spill"))) {
            final List<Day> days = new ArrayList<>(folder.days(duck));
            folder.files(duck, days, false);
            new FolderWriter(files, Start.behind(folder, days, from), folder).upTo(upTo == null ? Integer.MAX_VALUE : upTo)
                .listener(day -> {
                    days.add(day);
                    report.println("book date " + Day.text(day.date()) + ": written, and equal to the trial balance");
                    report.flush();
                }).write(duck, progress);
            report.println(folder.root() + ": " + (days.isEmpty() ? "no book date is closed yet"
                : "has the book dates from " + Day.text(days.get(0).date()) + " to " + Day.text(days.get(days.size() - 1).date())));
            report.flush();
            if (upTo != null && days.stream().noneMatch(day -> day.date() == upTo)) {
                throw VerbException.badInput("--book-date: " + Day.text(upTo) + " is not among them. It must be a closed book date");
            }
        } catch (final SQLException e) {
            throw VerbException.failed(Queries.message(e), e);
        }
    }
}
