package io.suanpan.snapshot.starts;

import io.suanpan.engine.ledger.books.BookDates;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotBytes;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import io.suanpan.snapshot.file.SnapshotSink;
import io.suanpan.snapshot.format.SnapshotException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Old snapshots at which readers of past dates begin their replay: about one for each day-cut. They lie beside the journal that
 * continues them, in a data directory or an archive. No recovery needs them, so they can be deleted at any time. One thread writes.
 */
public final class ReplayStarts {
    /** Name of their directory. */
    public static final String DIRECTORY = "starts";
    /** A shorter replay takes no longer than the loading of a snapshot. */
    public static final long LEAST_SEQUENCES = 1_000_000;
    /** A sequence takes more than this in the journal, so the starts stay smaller than the journal between them. */
    private static final int BYTES_A_SEQUENCE = 16;
    private static final int COPY_BYTES = 1 << 20;

    private final Path home;
    private final SnapshotCatalog catalog;

    /** Uses the starts of a data directory or an archive, which need not have any. */
    public ReplayStarts(final Path home) {
        this.home = home;
        catalog = new SnapshotCatalog(home.resolve(DIRECTORY));
    }

    /** Lists them, newest first. */
    public List<CatalogEntry> list() {
        return catalog.list();
    }

    /**
     * Chooses the snapshots of a node that are worth keeping. For a day-cut, that is the last one without a command of the new date.
     * Between cuts, starts are {@value #BYTES_A_SEQUENCE} times as far apart.
     *
     * @param kept           starts that exist
     * @param leastSequences least distance of two starts
     */
    public static List<CatalogEntry> choose(final SnapshotCatalog ofNode, final List<CatalogEntry> kept, final long leastSequences) {
        final List<CatalogEntry> snapshots = ofNode.list().stream().filter(entry -> entry.fault() == null).toList();
        final List<CatalogEntry> all = new ArrayList<>(kept);
        for (int i = snapshots.size() - 1; i >= 0; i--) {
            final CatalogEntry snapshot = snapshots.get(i);
            final CatalogEntry next = snapshots.get(Math.max(0, i - 1));
            final long least = Math.max(leastSequences, next.bytes() / BYTES_A_SEQUENCE);
            final long cuts = cuts(next) - cuts(snapshot);
            if (cuts > 0 && distance(next, all) < least) {
                continue;
            }
            if (cuts == 1 && endsWithDayCut(ofNode, next)) {
                all.add(next);
            } else if (distance(snapshot, all) >= (cuts > 0 ? least : least * BYTES_A_SEQUENCE)) {
                all.add(snapshot);
            }
        }
        return all.subList(kept.size(), all.size());
    }

    /** Returns true if the last command of a snapshot has begun its book date. Reads the file; false = it is damaged. */
    public static boolean endsWithDayCut(final SnapshotCatalog from, final CatalogEntry snapshot) {
        try (SnapshotFile file = from.open(snapshot.file())) {
            return cuts(snapshot) > 0 && file.word(BookDates.NAME, BookDates.wordOfLastSequence(cuts(snapshot))) == snapshot.sequence();
        } catch (final SnapshotException e) {
            return false;
        }
    }

    /**
     * Adds a snapshot, as a link if that is possible. Does nothing if the disk is short.
     *
     * @param freeBytes disk space that must stay free
     * @param onStep    runs during a copy, and can end it with an exception
     */
    public void add(final SnapshotCatalog from, final CatalogEntry snapshot, final long freeBytes, final Runnable onStep)
        throws IOException {
        final Path file = catalog.file(snapshot.sequence());
        if (home.toFile().getUsableSpace() - snapshot.bytes() < freeBytes) {
            return;
        }
        catalog.prepare();
        if (file.getFileName().equals(snapshot.file().getFileName()) && link(file, snapshot.file())) {
            return;
        }
        try (SnapshotBytes bytes = from.bytes(snapshot.file()); SnapshotSink sink = new SnapshotSink(file, 0, phase -> onStep.run())) {
            final ByteBuffer buffer = ByteBuffer.allocate(COPY_BYTES);
            for (long offset = 0; bytes.read(buffer.clear(), offset) >= 0; offset += buffer.limit()) {
                sink.write(buffer.flip());
            }
            sink.finish();
        }
    }

    /** Deletes the oldest starts until the disk has some free bytes. */
    public void makeRoom(final long freeBytes) throws IOException {
        if (home.toFile().getUsableSpace() < freeBytes) {
            final List<CatalogEntry> starts = list();
            for (int i = starts.size() - 1; i >= 0 && home.toFile().getUsableSpace() < freeBytes; i--) {
                Files.deleteIfExists(starts.get(i).file());
            }
        }
    }

    private static long cuts(final CatalogEntry snapshot) {
        return snapshot.header().numbers().getOrDefault(BookDates.CUTS, 0L);
    }

    /** The beginning of the journal is a start too. */
    private static long distance(final CatalogEntry snapshot, final List<CatalogEntry> starts) {
        return starts.stream().mapToLong(start -> Math.abs(snapshot.sequence() - start.sequence())).reduce(snapshot.sequence(), Math::min);
    }

    private static boolean link(final Path link, final Path file) {
        try {
            Files.createLink(link, file);
            return true;
        } catch (final IOException | UnsupportedOperationException e) {
            return false; // another file system, or one without links
        }
    }
}
