package io.suanpan.benchmarks.run;

import io.suanpan.engine.log.RecordHistory;
import io.suanpan.history.DiskHistory;
import io.suanpan.history.HistoryContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Files of a run's history. */
final class RunHistory {
    private RunHistory() {}

    /** Opens the history that a node uses, with its default memory. */
    static RecordHistory open(final RunSettings settings) {
        return new DiskHistory(new HistoryContext().directory(settings.historyDirectory())
            .segmentRows(HistoryContext.segmentRowsFor(settings.ledger())));
    }

    static long bytes(final Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
