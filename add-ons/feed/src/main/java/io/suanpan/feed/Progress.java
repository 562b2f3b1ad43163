package io.suanpan.feed;

import io.suanpan.standalone.notes.FeedNote;
import io.suanpan.standalone.notes.FeedNotes;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Note that tells the node how far a feed is. The node makes metrics of it, and keeps the journal that the feed needs. Thread-safe. */
final class Progress {
    private static final Logger LOG = LoggerFactory.getLogger(Progress.class);
    private static final long EVERY_NS = TimeUnit.SECONDS.toNanos(1);

    private final FeedNotes notes;
    private final String name;

    private long sequence;
    private long completeMs;
    private long needsAfter;
    private int refused;
    private long writtenNs;
    private boolean hasBegun;
    private boolean hasFailed;

    /** Continues the note of a feed. With null as name, nothing is written. */
    Progress(final FeedNotes notes, final String name) {
        this.notes = notes;
        this.name = name;
        notes.list().stream().filter(note -> note.name().equals(name)).forEach(note -> {
            sequence = note.sequence();
            completeMs = note.completeMs();
        });
    }

    /** Writes the first note. A feed that cannot do that must not start, because nothing would watch it. */
    synchronized void begin(final long base) throws IOException {
        hasBegun = true;
        needsAfter = base;
        completeMs = completeMs == 0 ? System.currentTimeMillis() : completeMs;
        write();
    }

    /** Notes that the receiver has everything up to a slice. */
    synchronized void onDelivered(final Slice slice) {
        sequence = slice.place().sequence();
        completeMs = slice.completeMs();
        if (slice.kind() == Slice.Kind.BARRIER || System.nanoTime() - writtenNs >= EVERY_NS * 9 / 10) {
            tryToWrite();
        }
    }

    /** Notes that the feed has a snapshot of its own. */
    synchronized void onSnapshot(final long snapshotSequence) {
        needsAfter = snapshotSequence;
        tryToWrite();
    }

    /** Notes the number of events that are blocked or set aside. */
    synchronized void onRefused(final int events) {
        if (events != refused) {
            refused = events;
            tryToWrite();
        }
    }

    private void tryToWrite() {
        try {
            write();
            hasFailed = false;
        } catch (final IOException e) {
            if (!hasFailed) {
                LOG.warn("Cannot tell the node how far the feed is, so its metrics show a growing lag: {}", e.toString());
            }
            hasFailed = true;
        }
    }

    private void write() throws IOException {
        writtenNs = System.nanoTime();
        if (name != null && hasBegun) {
            notes.write(new FeedNote(name, sequence, completeMs, needsAfter, refused));
        }
    }
}
