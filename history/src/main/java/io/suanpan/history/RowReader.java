package io.suanpan.history;

import io.suanpan.engine.log.RecordHistory;
import io.suanpan.history.blocks.Block;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.RowBlock;
import io.suanpan.history.runs.Catalog;
import io.suanpan.history.segments.SegmentWriter;
import java.util.ArrayDeque;
import java.util.Queue;

/** Reads rows by ordinal from the blocks that a catalog names. Any thread; allocates. */
final class RowReader {
    private static final int BLOCK = SegmentWriter.BLOCK;
    private static final int BLOCKS_AHEAD = 32;
    private static final int KEPT_BLOCKS = 64;

    private final BlockFiles files;
    /** Blocks that were read last, at the places of the rows that were asked for. They never change, so threads need no order. */
    private final NumberedBlock[] lastRead = new NumberedBlock[KEPT_BLOCKS];

    RowReader(final BlockFiles files) {
        this.files = files;
    }

    /** As {@link RecordHistory#readAll}. Damage is left to the search that meets it. */
    boolean readAll(final Catalog now, final long first, final long last, final RecordHistory.RowVisitor visitor) {
        final long[] rows = new long[BLOCK * RecordHistory.ROW];
        final Queue<Block> ahead = new ArrayDeque<>();
        long ordinal = first;
        try {
            while (ordinal <= Math.min(last, now.last()) && ordinal > now.after()) {
                final long number = now.stretchOf(ordinal);
                if (ahead.isEmpty() && last - ordinal > BLOCK && number == now.stretchOf(Math.min(last, now.last()))) {
                    ahead.addAll(files.between(number, ordinal, Math.min(last, now.last()), BLOCKS_AHEAD));
                }
                final Block found = ahead.isEmpty() ? files.ceiling(number, 0, ordinal) : ahead.remove();
                final long blockFirst = found == null ? Long.MAX_VALUE : found.ordinal() - RowBlock.rows(found.bytes()) + 1;
                if (blockFirst > ordinal) {
                    return false;
                }
                RowBlock.readAll(found.bytes(), rows);
                final long end = Math.min(found.ordinal(), Math.min(last, now.last()));
                final boolean isCut = now.stretchOf(end) != number;
                for (; ordinal <= end && (!isCut || now.stretchOf(ordinal) == number); ordinal++) {
                    visitor.onRow(ordinal, rows, (int) (ordinal - blockFirst) * RecordHistory.ROW);
                }
            }
        } catch (final DamagedHistoryException e) {
            return false;
        }
        return ordinal > last;
    }

    /** Reads one row. Throws {@link DamagedHistoryException} if it is missing or damaged. */
    void read(final Catalog now, final long ordinal, final long[] row) {
        final Block rows = blockOf(now.stretchOf(ordinal), ordinal);
        final long place = rows == null ? -1 : RowBlock.rows(rows.bytes()) - 1 - (rows.ordinal() - ordinal);
        if (place < 0) {
            throw files.unreadable("record " + ordinal + " is missing", null);
        }
        RowBlock.read(rows.bytes(), (int) place, row);
    }

    /** Block with an ordinal. The legs of a payment and the rows of a statement often need the same one again. */
    private Block blockOf(final long number, final long ordinal) {
        final int place = (int) (ordinal / BLOCK % KEPT_BLOCKS);
        final NumberedBlock last = lastRead[place];
        if (last != null && last.number == number && ordinal <= last.block.ordinal()
            && ordinal > last.block.ordinal() - RowBlock.rows(last.block.bytes())) {
            return last.block;
        }
        final Block block = files.ceiling(number, 0, ordinal);
        lastRead[place] = block == null ? null : new NumberedBlock(number, block);
        return block;
    }

    /** Block with the number of its stretch. */
    private record NumberedBlock(long number, Block block) {}
}
