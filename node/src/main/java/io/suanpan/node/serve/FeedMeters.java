package io.suanpan.node.serve;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.http.Meter;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.standalone.notes.FeedNote;
import io.suanpan.standalone.notes.FeedNotes;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;

/** Metrics of the feeds beside a node. The node publishes them, so they also tell of a feed that has died. Thread-safe. */
public final class FeedMeters {
    private static final double MS_IN_S = 1e3;
    private static final String FEED = "feed";

    private final Path queue;
    private final FeedNotes notes;
    private final LongSupplier sequence;

    private JournalFile oldest;

    /** Creates the metrics of a data directory, whose node has applied the commands up to a sequence. */
    public FeedMeters(final Path data, final LongSupplier sequence) {
        this.queue = data.resolve(JournalContext.QUEUE_DIRECTORY);
        this.notes = new FeedNotes(data);
        this.sequence = sequence;
    }

    public List<Meter> meters() {
        return List.of(
            each("suanpan_feed_lag_seconds", "Time since the last moment up to which the feed has delivered everything.",
                note -> Math.max(0, System.currentTimeMillis() - note.completeMs()) / MS_IN_S),
            each("suanpan_feed_lag_commands", "Commands of this node that the feed has not delivered.",
                note -> (double) Math.max(0, sequence.getAsLong() - note.sequence())),
            each("suanpan_feed_refused_events", "Events that the webhook refuses, or that are set aside.", FeedNote::refused),
            each("suanpan_feed_journal_missing", "1 if the journal lacks commands that the feed needs.",
                note -> firstSequence() > note.needsAfter() + 1 ? 1 : 0));
    }

    private Meter each(final String name, final String help, final ToDoubleFunction<FeedNote> value) {
        return Meter.gauges(name, help, samples -> notes.list().forEach(note -> samples.add(value.applyAsDouble(note), note.name())), FEED);
    }

    /** Reads the oldest file only once. */
    private synchronized long firstSequence() {
        try {
            if (oldest == null || !FileLookup.exists(oldest.path())) {
                oldest = JournalFile.list(queue).stream().findFirst().orElse(null);
            }
            return oldest == null ? JournalFile.UNKNOWN : oldest.firstSequence();
        } catch (final UncheckedIOException e) {
            return JournalFile.UNKNOWN; // it is being deleted
        }
    }
}
