package io.suanpan.snapshot;

import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.state.StateCapture;
import io.suanpan.engine.state.StatePages;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotSink;
import io.suanpan.snapshot.format.Compression;
import io.suanpan.snapshot.format.HeaderCodec;
import io.suanpan.snapshot.format.PageEncoder;
import io.suanpan.snapshot.format.SnapshotFacts;
import io.suanpan.snapshot.format.SnapshotHeader;
import io.suanpan.snapshot.format.TableLength;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Writes a snapshot of a ledger that applies no commands meanwhile, on the ledger's thread. */
public final class StillState {
    private static final int PAGE_WORDS = 1 << 13;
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
        final StateCapture capture = new StateCapture(ledger.tables(), NO_IMAGES);
        ledger.begin(capture);
        try {
            write(capture, header(capture, ledger, parameters, compression), records);
        } finally {
            capture.finish();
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

    private static SnapshotHeader header(
        final StateCapture capture, final Ledger ledger, final SortedMap<String, String> parameters, final Compression compression) {
        final SnapshotFacts facts = new SnapshotFacts(ledger.sequence(), ledger.timestamp(), ledger.digest(), ledger.bookDate(),
            ledger.accounts(), ledger.transfers(), ledger.holds(), TimeUnit.NANOSECONDS.toMillis(ledger.timestamp()));
        return new SnapshotHeader(MessageHeaderEncoder.SCHEMA_VERSION, facts, PAGE_WORDS, compression,
            capture.tables().stream().map(table -> new TableLength(table.name(), table.words())).toList(),
            capture.scalars().all(), parameters);
    }

    private static void write(final StateCapture capture, final SnapshotHeader header, final Consumer<ByteBuffer> records) {
        final ByteBuffer first = HeaderCodec.encode(header);
        records.accept(first.duplicate());
        final PageEncoder encoder = new PageEncoder(header, first);
        final PageSlot page = new PageSlot(PAGE_WORDS);
        final StatePages pages = new StatePages(capture, PAGE_WORDS);
        while (pages.next()) {
            records.accept(page.fill(pages).encode(encoder));
        }
        records.accept(encoder.trailer());
    }
}
