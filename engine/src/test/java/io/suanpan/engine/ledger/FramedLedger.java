package io.suanpan.engine.ledger;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.PostingListener;
import io.suanpan.engine.model.LedgerUnderTest;
import io.suanpan.engine.model.Stamped;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Real ledger behind rings of frames, as in the pipeline. Windows follow one another on the rings, so they wrap as they
 * do there. It checks that the ledger never changes a command, never writes a result outside its window, and writes
 * every result.
 */
final class FramedLedger implements LedgerUnderTest {
    private static final int DEFAULT_CAPACITY = 1 << 12;
    private static final byte UNWRITTEN = (byte) 0xEE;

    private final Ledger ledger;
    private final int capacity;
    private final UnsafeBuffer commands;
    private final UnsafeBuffer results;
    private final FrameWindow commandWindow = new FrameWindow(CommandFrame.BYTES);
    private final FrameWindow resultWindow = new FrameWindow(ResultFrame.BYTES);
    private CommandBatch encoding = new CommandBatch(1);
    private long next;

    FramedLedger(final LedgerContext context) {
        this(context, DEFAULT_CAPACITY);
    }

    /** Creates a ledger that tells its postings. */
    FramedLedger(final LedgerContext context, final PostingListener postings) {
        this(new Ledger(context, postings), DEFAULT_CAPACITY);
    }

    /**
     * Creates a ledger with rings.
     *
     * @param context  settings of the ledger
     * @param capacity frames of each ring, a power of two
     */
    FramedLedger(final LedgerContext context, final int capacity) {
        this(new Ledger(context), capacity);
    }

    FramedLedger(final Ledger ledger, final int capacity) {
        this.ledger = ledger;
        this.capacity = capacity;
        this.commands = new UnsafeBuffer(new byte[capacity * CommandFrame.BYTES]);
        this.results = new UnsafeBuffer(new byte[capacity * ResultFrame.BYTES]);
    }

    @Override
    public List<Result> apply(final List<Stamped> batch) {
        return applyTogether(List.of(batch));
    }

    /** Applies several batches in one window. */
    List<Result> applyTogether(final List<List<Stamped>> batches) {
        final int count = batches.stream().flatMap(List::stream).mapToInt(stamped -> stamped.command().frames()).sum();
        if (count > capacity - 2) {
            throw new IllegalArgumentException("a window of " + count + " commands leaves no frame beside it");
        }
        commandWindow.wrapRing(commands, next, capacity, count);
        resultWindow.wrapRing(results, next, capacity, count);
        int index = 0;
        for (final List<Stamped> batch : batches) {
            final CommandBatch frames = encode(batch);
            for (int i = 0; i < frames.count(); i++) {
                final int offset = commandWindow.offset(index++);
                commands.putBytes(offset, frames.buffer(), i << CommandFrame.SHIFT, CommandFrame.BYTES);
                CommandFrame.control(commands, offset,
                    (i == frames.count() - 1 ? CommandFrame.END_OF_BATCH : 0) | (index == count ? CommandFrame.END_OF_ENTRY : 0));
            }
        }
        next += count;
        return applyWindow(count).stream().filter(result -> result.operation() != Operation.REFERENCE).toList();
    }

    /** References, previous ids and fees take a sequence and a nanosecond each, behind the commands. */
    private CommandBatch encode(final List<Stamped> batch) {
        final int frames = batch.stream().mapToInt(stamped -> stamped.command().frames()).sum();
        encoding = frames > encoding.capacity() ? new CommandBatch(frames) : encoding.clear();
        batch.forEach(stamped -> stamped.command().encode(encoding));
        encoding.references(batch.stream().map(Stamped::command).toList());
        for (int i = 0; i < frames; i++) {
            final Stamped stamped = batch.get(Math.min(i, batch.size() - 1));
            final int behind = Math.max(0, i - batch.size() + 1);
            CommandFrame.stamp(encoding.buffer(), i << CommandFrame.SHIFT, stamped.timestamp() + behind, stamped.sequence() + behind);
        }
        return encoding;
    }

    private List<Result> applyWindow(final int count) {
        for (int i = -1; i <= count; i++) {
            results.setMemory(resultOffset(i), ResultFrame.BYTES, UNWRITTEN);
        }
        final byte[] before = new byte[count * CommandFrame.BYTES];
        commandWindow.copyTo(new UnsafeBuffer(before), 0);
        ledger.apply(commandWindow, resultWindow);
        final byte[] after = new byte[count * CommandFrame.BYTES];
        commandWindow.copyTo(new UnsafeBuffer(after), 0);
        if (!Arrays.equals(before, after)) {
            throw new AssertionError("the ledger changed a command");
        }
        final ResultBatch batch = new ResultBatch(ledger.rows());
        batch.frames().wrapRing(results, next - count, capacity, count);
        final List<Result> decoded = batch.toList();
        ledger.rows().free(batch);
        requireUnwritten(resultOffset(-1));
        requireUnwritten(resultOffset(count));
        return decoded;
    }

    /** Of a frame in the window, or next to it. */
    private int resultOffset(final int index) {
        return (int) (next - resultWindow.count() + index & capacity - 1) * ResultFrame.BYTES;
    }

    private void requireUnwritten(final int offset) {
        for (int i = 0; i < ResultFrame.BYTES; i++) {
            if (results.getByte(offset + i) != UNWRITTEN) {
                throw new AssertionError("the ledger wrote outside its window");
            }
        }
    }

    Ledger ledger() {
        return ledger;
    }

    /** Cost of statement reads. */
    long visited() {
        return ledger.books.visited();
    }

    @Override
    public void rules(final RulesVersion first) {
        ledger.rules(first);
    }

    @Override
    public long digest() {
        return ledger.digest();
    }

    @Override
    public long sequence() {
        return ledger.sequence();
    }

    @Override
    public long timestamp() {
        return ledger.timestamp();
    }

    @Override
    public int accounts() {
        return ledger.accounts();
    }

    @Override
    public int transfers() {
        return ledger.transfers();
    }

    @Override
    public int holds() {
        return ledger.holds();
    }
}
