package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** Numbered and stamped entries, as the ring would pass them on. One thread. */
public final class Batches {
    /** Commands in one entry. */
    public static final int SIZE = 256;

    private static final int CACHE_LINE = 64;

    private final FrameWindow commands = new FrameWindow(CommandFrame.BYTES);
    private final FrameWindow results = new FrameWindow(ResultFrame.BYTES);
    private final UnsafeBuffer frames;
    private final int count;
    private final UnsafeBuffer answers = new UnsafeBuffer(
        BufferUtil.allocateDirectAligned(SIZE * ResultFrame.BYTES, CACHE_LINE));
    private int next;
    private long sequence;

    /**
     * Creates transfers. Use one entry after the other, then start again.
     *
     * @param accounts number of accounts
     * @param entries  number of entries. It must be so large that the ledger has forgotten an entry's ids before it
     *                 comes again
     */
    public Batches(final int accounts, final int entries) {
        this.count = entries;
        this.frames = new UnsafeBuffer(
            BufferUtil.allocateDirectAligned(entries * SIZE * CommandFrame.BYTES, CACHE_LINE));
        final Workload transfers = new Transfers(new Population(accounts), 1);
        final CommandBatch batch = new CommandBatch(SIZE);
        for (int i = 0; i < entries; i++) {
            fill(transfers, batch);
            frames.putBytes(i * SIZE * CommandFrame.BYTES, batch.buffer(), 0, SIZE * CommandFrame.BYTES);
        }
    }

    /**
     * Creates a ledger in which all accounts are open. It remembers half as many transfers as there are here.
     *
     * @param accounts number of accounts
     * @return the ledger
     */
    public Ledger ledger(final int accounts) {
        final Ledger ledger = new Ledger(
            new LedgerContext().accounts(accounts).transfers(count * SIZE / 2).holds(1_000));
        final Workload openings = new Openings(new Population(accounts));
        final CommandBatch batch = new CommandBatch(SIZE);
        for (int filled = fill(openings, batch); filled > 0; filled = fill(openings, batch)) {
            sequence = stamp(batch.buffer(), 0, filled, sequence);
            ledger.apply(commands.wrap(batch.buffer(), filled), results.wrap(answers, filled));
        }
        return ledger;
    }

    /** The next entry, valid until the next call. */
    public FrameWindow next() {
        final int first = next * SIZE;
        next = next + 1 == count ? 0 : next + 1;
        sequence = stamp(frames, first, SIZE, sequence);
        return commands.wrapRing(frames, first, Integer.highestOneBit(count * SIZE), SIZE);
    }

    /** Memory for the results of an entry: the same memory each time. */
    public FrameWindow results() {
        return results.wrap(answers, SIZE);
    }

    /** Last sequence that was given to a command; 0 before the first. */
    public long sequence() {
        return sequence;
    }

    private static int fill(final Workload workload, final CommandBatch batch) {
        batch.clear();
        return workload.fill(batch, Flight.none(), SIZE);
    }

    /** Makes an entry of some frames, which follow a sequence. Each timestamp is the sequence. Returns the last one. */
    public static long stamp(final UnsafeBuffer buffer, final int first, final int length, final long after) {
        for (int i = 0; i < length; i++) {
            CommandFrame.stamp(buffer, (first + i) * CommandFrame.BYTES, after + i + 1, after + i + 1);
        }
        CommandFrame.control(buffer, (first + length - 1) * CommandFrame.BYTES, CommandFrame.END_OF_BATCH | CommandFrame.END_OF_ENTRY);
        return after + length;
    }
}
