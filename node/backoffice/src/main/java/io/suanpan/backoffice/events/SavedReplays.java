package io.suanpan.backoffice.events;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.snapshot.StillState;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Snapshots of a reader's own replay, with the order numbers of its open holds. The node's snapshots can all be ahead of the place at
 * which the reader must go on.
 */
public final class SavedReplays {
    private static final String HOLDS = ".holds";
    // First byte of a hold in that file. The hold of an order has a scope behind its number.
    private static final int PLAIN = 1;
    private static final int OF_ORDER = 2;

    private final SnapshotCatalog catalog;

    /** Uses the snapshots in a directory of the reader. */
    public SavedReplays(final Path directory) {
        catalog = new SnapshotCatalog(directory);
    }

    /** Lists the snapshots, newest first. */
    public List<CatalogEntry> list() {
        return catalog.list();
    }

    /** Gives a replay the order numbers of the holds that are open in its snapshot. */
    static void readHolds(final CatalogEntry snapshot, final EventReplay replay) throws IOException {
        final Map<Id128, String> references = replay.holdReferences();
        final Map<Id128, OrderName> orders = replay.holdOrders();
        try (DataInputStream in = new DataInputStream(
            new BufferedInputStream(new GZIPInputStream(Files.newInputStream(holdsOf(snapshot.file())))))) {
            for (int kind = in.read(); kind >= 0; kind = in.read()) { // the end compares the checksum
                final Id128 id = new Id128(in.readLong(), in.readLong());
                references.put(id, in.readUTF());
                if (kind == OF_ORDER) {
                    orders.put(id, new OrderName(in.readUTF(), references.get(id)));
                }
            }
        }
    }

    /** Writes the state of a replay, beside the others. */
    public void write(final EventReplay replay) throws IOException {
        final Path holds = holdsOf(catalog.file(replay.ledger().sequence()));
        catalog.prepare();
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new GZIPOutputStream(Files.newOutputStream(holds))))) {
            for (final Map.Entry<Id128, String> hold : replay.holdReferences().entrySet()) {
                final OrderName order = replay.holdOrders().get(hold.getKey());
                out.write(order == null ? PLAIN : OF_ORDER);
                out.writeLong(hold.getKey().hi());
                out.writeLong(hold.getKey().lo());
                out.writeUTF(hold.getValue());
                if (order != null) {
                    out.writeUTF(order.scope());
                }
            }
        }
        try {
            DurableFiles.fsync(holds);
            StillState.write(replay.ledger(), replay.parameters(), catalog);
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Deletes all snapshots but that of one sequence; 0 = all. */
    public void deleteAllBut(final long sequence) throws IOException {
        final Path kept = catalog.file(sequence);
        catalog.prepare();
        try (Stream<Path> files = Files.list(kept.getParent())) {
            for (final Path file : files.filter(file -> !file.equals(kept) && !file.equals(holdsOf(kept))).toList()) {
                Files.delete(file);
            }
        }
    }

    private static Path holdsOf(final Path snapshot) {
        return snapshot.resolveSibling(snapshot.getFileName() + HOLDS);
    }
}
