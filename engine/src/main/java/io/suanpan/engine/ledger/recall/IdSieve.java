package io.suanpan.engine.ledger.recall;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.Retention;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.Extension;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Quick test for frames whose ids are certainly new, as those of nearly all orders are. It asks for the ids of a group of frames together,
 * so that the latencies of the memory overlap. Only the remaining frames need {@link NamedRecords} and a search.
 *
 * <p>A set of frames is an {@code int}, whose lowest bit is the first frame of the group. One thread; allocates only when it is created.
 */
public final class IdSieve {
    /** Most frames of a group. */
    public static final int GROUP = Long.SIZE / FrameIds.IDS;

    private static final int WORDS = RecordHistory.SIFTED_WORDS;

    private final long[] ids = new long[WORDS * Long.SIZE];
    private final long[] floors = new long[Long.SIZE];
    private final long[] hashes = new long[Long.SIZE];
    private final int[] places = new int[Long.SIZE];
    /** Frame of each id, as a set. */
    private final int[] owners = new int[Long.SIZE];
    private int count;
    /** Frames whose ids are not among these. */
    private int untested;
    /** Receives the values of the reads, so that the compiler does not remove them. */
    long sink;

    /**
     * Takes the ids of the group that begins at a frame. The frames need not be checked yet.
     *
     * @param end     index after the last frame that the group can have
     * @param frameIds has a place for each frame of the window; null = there are none
     * @param pastNs  ids with a later time are not tested, because the caller has a cheaper test for them
     */
    public IdSieve take(final FrameWindow commands, final int first, final int end, final FrameIds frameIds, final long pastNs) {
        final UnsafeBuffer buffer = commands.buffer();
        count = 0;
        untested = 0;
        for (int i = first, frame = 1; i < Math.min(end, first + GROUP); i++, frame <<= 1) {
            if (frameIds != null && frameIds.has(i) && !NamedRecords.isOfHold(commands, i)) {
                for (int which = 0; which < frameIds.count(i); which++) {
                    add(frameIds.lo(i, which), frameIds.hi(i, which), frame);
                }
            } else {
                addOwn(buffer, commands.offset(i), frame, pastNs);
            }
        }
        return this;
    }

    /**
     * Frames that may name a row of a history, up to an ordinal.
     *
     * @param first   index of the group's first frame among the floors
     * @param mayRead whether this thread may wait for the disk
     */
    public int inHistory(
        final RecordHistory history, final NumberFloors ofFrames, final int first, final long upTo, final boolean mayRead) {
        for (int id = 0; id < count; id++) {
            floors[id] = ofFrames.of(first + Integer.numberOfTrailingZeros(owners[id]));
        }
        int frames = untested;
        for (long rest = count == 0 ? 0 : history.sift(ids, floors, count, upTo, mayRead); rest != 0; rest &= rest - 1) {
            frames |= owners[Long.numberOfTrailingZeros(rest)];
        }
        return frames;
    }

    /** Frames that may name a record in memory. */
    int inMemory(final IdIndex index) {
        for (int id = 0; id < count; id++) {
            hashes[id] = Mixing.mix(ids[WORDS * id], ids[WORDS * id + 1]);
        }
        sink += index.touch(hashes, 0, count, places);
        int frames = untested;
        for (int id = 0; id < count; id++) {
            if (index.mayHave(hashes[id])) {
                frames |= owners[id];
            }
        }
        return frames;
    }

    private void addOwn(final UnsafeBuffer buffer, final int offset, final int frame, final long pastNs) {
        final int operation = CommandFrame.operation(buffer, offset);
        if (!Operation.namesRecord(operation)) {
            untested |= operation == Extension.OPERATION ? frame : 0;
            return;
        }
        final long idLo = CommandFrame.idLo(buffer, offset);
        final long idHi = CommandFrame.idHi(buffer, offset);
        if (Retention.mayBePast(idLo, idHi, pastNs) && !CommandFrame.namesOther(buffer, offset)) {
            add(idLo, idHi, frame);
        } else {
            untested |= frame;
        }
    }

    private void add(final long idLo, final long idHi, final int frame) {
        ids[WORDS * count] = idLo;
        ids[WORDS * count + 1] = idHi;
        owners[count++] = frame;
    }
}
