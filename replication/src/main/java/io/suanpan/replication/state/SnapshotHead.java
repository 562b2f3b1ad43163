package io.suanpan.replication.state;

import io.aeron.Image;
import io.aeron.ImageFragmentAssembler;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.snapshot.format.SnapshotException;
import io.suanpan.snapshot.format.SnapshotHeader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.agrona.concurrent.IdleStrategy;

/**
 * Header of a cluster snapshot, before its pages.
 *
 * @param sequence   last command in the state
 * @param journal    end of every member's journal at the snapshot; null = members keep no journal
 * @param parameters ledger parameters of the state
 */
public record SnapshotHead(long sequence, JournalPoint journal, SortedMap<String, String> parameters) {
    private static final int MESSAGES = 2;

    /**
     * Reads the first messages of a snapshot.
     *
     * @param image replay of the recording, after Aeron's own part
     * @param idle  idle strategy
     * @return the header
     * @throws SnapshotException if the snapshot is damaged, or this build does not know its version
     */
    public static SnapshotHead read(final Image image, final IdleStrategy idle) {
        final List<ByteBuffer> messages = new ArrayList<>();
        final ImageFragmentAssembler assembler = new ImageFragmentAssembler((buffer, offset, length, header) -> {
            final ByteBuffer record = ByteBuffer.allocateDirect(length).order(ByteOrder.LITTLE_ENDIAN);
            buffer.getBytes(offset, record, length);
            messages.add(record.flip());
        });
        idle.reset();
        while (messages.size() < MESSAGES) {
            final int fragments = image.poll(assembler, 1);
            if (fragments == 0 && (image.isClosed() || image.isEndOfStream())) {
                throw SnapshotException.damaged(RecordReader.SOURCE, 0, "it is incomplete");
            }
            idle.idle(fragments);
        }
        final Preamble preamble = Preamble.decode(messages.get(0), RecordReader.SOURCE);
        final SnapshotHeader header = RecordReader.decodeHeader(messages.get(1));
        return new SnapshotHead(header.facts().sequence(), preamble.journal(), header.parameters());
    }
}
