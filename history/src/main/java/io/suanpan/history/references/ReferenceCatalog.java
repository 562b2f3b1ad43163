package io.suanpan.history.references;

import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.runs.Catalog;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * All packed references at one moment. They have ordinals of their own, from 1. Immutable.
 *
 * @param files   stretches of blocks, and runs with the hashes of the texts that {@code DerivedSearch} does not find
 * @param covered last record of the ledger up to which all references are durable
 * @param lastNs  no record of a reference in the files is younger, and none in an open block is older
 * @param open    blocks after those in the files; they are only in memory
 */
public record ReferenceCatalog(Catalog files, IdHash hash, long covered, long lastNs, List<OpenBlock> open) {
    private static final int HEADER = 2 * Long.BYTES;

    /** Block that is not in a file yet. */
    public static final class OpenBlock {
        public final byte[] bytes;
        /** Hash of each text; a {@linkplain IdHash#quick quick one} if it is found by its id, because a run then rarely needs it. */
        public final int[] hashes;
        /** For each reference, whether {@code DerivedSearch} finds it as soon as its row is written. */
        public final boolean[] isFoundById;
        /** Timestamp of the youngest record. */
        public final long lastNs;
        /** Ordinal up to which the rows have all its records. */
        public final long lastRow;

        OpenBlock(final byte[] bytes, final int[] hashes, final boolean[] isFoundById, final long lastNs, final long lastRow) {
            this.bytes = bytes;
            this.hashes = hashes;
            this.isFoundById = isFoundById;
            this.lastNs = lastNs;
            this.lastRow = lastRow;
        }

        /** Hash of each text, as a run has it. */
        public int[] fullHashes(final IdHash hash) {
            final ReferenceBlock block = references();
            final int[] all = hashes.clone();
            for (int i = 0; i < all.length; i++) {
                if (isFoundById[i]) {
                    final byte[] text = block.moveTo(i + 1).bytes();
                    all[i] = hash.of(text, 0, text.length);
                }
            }
            return all;
        }

        public ReferenceBlock references() {
            return new ReferenceBlock(ByteBuffer.wrap(bytes));
        }
    }

    public static ReferenceCatalog empty(final IdHash hash) {
        return new ReferenceCatalog(Catalog.EMPTY, hash, 0, 0, List.of());
    }

    public static ReferenceCatalog load(final byte[] bytes, final BlockFiles blocks) {
        final ByteBuffer header = ByteBuffer.wrap(bytes);
        final byte[] files = Arrays.copyOfRange(bytes, HEADER, bytes.length);
        return new ReferenceCatalog(Catalog.load(files), Catalog.hashOf(files, blocks), header.getLong(), header.getLong(), List.of());
    }

    /** Bytes of all but the open blocks. */
    public byte[] store() {
        final byte[] stored = files.store(hash, true);
        return ByteBuffer.allocate(HEADER + stored.length).putLong(covered).putLong(lastNs).put(stored).array();
    }

    public ReferenceCatalog with(final OpenBlock block) {
        final OpenBlock[] more = open.toArray(new OpenBlock[open.size() + 1]);
        more[open.size()] = block;
        return new ReferenceCatalog(files, hash, covered, lastNs, Arrays.asList(more));
    }

    public ReferenceCatalog with(final Catalog otherFiles) {
        return new ReferenceCatalog(otherFiles, hash, covered, lastNs, open);
    }

    public ReferenceCatalog covering(final long ordinal) {
        return new ReferenceCatalog(files, hash, ordinal, lastNs, open);
    }
}
