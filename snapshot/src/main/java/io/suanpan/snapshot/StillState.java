package io.suanpan.snapshot;

import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotSink;
import io.suanpan.snapshot.format.Compression;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.function.Consumer;

/** Writes a snapshot of a ledger that applies no commands meanwhile, on the ledger's thread. */
public final class StillState {
    /** No images, because the ledger does not change while the state is written. */
    private static final ImageMemory NO_IMAGES = new ImageMemory(1, 1);

    private StillState() {}

    /**
     * Passes on header, pages and trailer.
     *
     * @param records receives each of them; its buffer is valid only during the call
     */
    public static void write(
        final Ledger ledger, final SortedMap<String, String> parameters, final Compression compression,
        final Consumer<ByteBuffer> records) {
        try (CapturedState state = new CapturedState(ledger, parameters, compression, NO_IMAGES)) {
            records.accept(state.write(records));
        } finally {
            ledger.endCapture();
        }
    }

    /** Writes the snapshot into a data directory. Returns its file. */
    public static Path write(final Ledger ledger, final SortedMap<String, String> parameters, final SnapshotCatalog catalog)
        throws IOException {
        catalog.prepare();
        final Path file = catalog.file(ledger.sequence());
        try (SnapshotSink sink = new SnapshotSink(file, 0, phase -> {})) {
            write(ledger, parameters, Compression.LZ4, record -> {
                try {
                    sink.write(record);
                } catch (final IOException e) {
                    throw new UncheckedIOException("cannot write " + file, e);
                }
            });
            sink.finish();
        }
        return file;
    }
}
