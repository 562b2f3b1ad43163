package io.suanpan.engine.command;

import io.suanpan.engine.api.Internal;
import io.suanpan.engine.sbe.AccountResultDecoder;
import io.suanpan.engine.sbe.ClosingResultDecoder;
import io.suanpan.engine.sbe.DeclineResultDecoder;
import io.suanpan.engine.sbe.MessageHeaderDecoder;
import io.suanpan.engine.sbe.NameResultDecoder;
import io.suanpan.engine.sbe.OrderResultDecoder;
import io.suanpan.engine.sbe.PageResultDecoder;
import io.suanpan.engine.sbe.PageResultEncoder;
import io.suanpan.engine.sbe.PostingResultDecoder;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.wire.OrderFrames;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Results of one submitted batch, in the order of its commands. This is a flyweight over the ring's memory: it is valid
 * only during the callback that passes it to you. Copy what you keep, or call {@link #toList()}.
 */
public final class ResultBatch {
    private final FrameWindow frames = new FrameWindow(ResultFrame.BYTES);
    private final PostingResultDecoder posting = new PostingResultDecoder();
    private final DeclineResultDecoder decline = new DeclineResultDecoder();
    private final AccountResultDecoder account = new AccountResultDecoder();
    private final TransferResultDecoder transfer = new TransferResultDecoder();
    private final ClosingResultDecoder closing = new ClosingResultDecoder();
    private final NameResultDecoder names = new NameResultDecoder();
    private final PageResultDecoder page = new PageResultDecoder();
    private final OrderResultDecoder order = new OrderResultDecoder();
    private final RowPage rowPage = new RowPage();
    private final UnsafeBuffer rows;
    private final int rowMask;

    /** Creates an empty batch for results without rows. */
    public ResultBatch() {
        this(new UnsafeBuffer(), 0);
    }

    /**
     * Creates an empty batch.
     *
     * @param rows memory with the rows of page reads
     */
    public ResultBatch(final RowMemory rows) {
        this(rows.buffer(), rows.mask());
    }

    private ResultBatch(final UnsafeBuffer rows, final int rowMask) {
        this.rows = rows;
        this.rowMask = rowMask;
    }

    /** Window over the result frames. The ring moves it; others only read it. */
    public FrameWindow frames() {
        return frames;
    }

    /** Number of results: one for each command of the batch. */
    public int count() {
        return frames.count();
    }

    /**
     * Number of the result code.
     *
     * @param index index of the command in its batch
     * @return number as in {@link ResultCode#number()}; 0 is ok
     */
    public int resultCode(final int index) {
        return ResultFrame.resultCode(frames.buffer(), frames.offset(index));
    }

    /**
     * Sequence of the command; for a replayed result, that of the first command.
     *
     * @param index index of the command in its batch
     * @return sequence, from 1
     */
    public long sequence(final int index) {
        return ResultFrame.sequence(frames.buffer(), frames.offset(index));
    }

    /**
     * Result of a command that is not a lookup, or of a lookup that found nothing.
     *
     * @param index index of the command in its batch
     * @return a decoder, valid until the next call
     */
    public PostingResultDecoder posting(final int index) {
        return posting.wrap(frames.buffer(), body(index),
            PostingResultDecoder.BLOCK_LENGTH, PostingResultDecoder.SCHEMA_VERSION);
    }

    /**
     * Result of a command that was declined by its amount, with the figures. {@link #posting} reads the other fields of such a
     * result too.
     *
     * @param index index of the command in its batch
     * @return a decoder, valid until the next call
     */
    public DeclineResultDecoder decline(final int index) {
        return decline.wrap(frames.buffer(), body(index),
            DeclineResultDecoder.BLOCK_LENGTH, DeclineResultDecoder.SCHEMA_VERSION);
    }

    /**
     * Result of a {@code lookup_account} that found its account.
     *
     * @param index index of the command in its batch
     * @return a decoder, valid until the next call
     */
    public AccountResultDecoder account(final int index) {
        return account.wrap(frames.buffer(), body(index),
            AccountResultDecoder.BLOCK_LENGTH, AccountResultDecoder.SCHEMA_VERSION);
    }

    /**
     * Result of a {@code lookup_transfer} that found its transfer.
     *
     * @param index index of the command in its batch
     * @return a decoder, valid until the next call
     */
    public TransferResultDecoder transfer(final int index) {
        return transfer.wrap(frames.buffer(), body(index),
            TransferResultDecoder.BLOCK_LENGTH, TransferResultDecoder.SCHEMA_VERSION);
    }

    /**
     * Result of a successful {@code balances_at}.
     *
     * @param index index of the command in its batch
     * @return a decoder, valid until the next call
     */
    public ClosingResultDecoder closing(final int index) {
        return closing.wrap(frames.buffer(), body(index),
            ClosingResultDecoder.BLOCK_LENGTH, ClosingResultDecoder.SCHEMA_VERSION);
    }

    /** Result of a successful {@code set_name} or {@code lookup_name}, valid until the next call. */
    public NameResultDecoder names(final int index) {
        return names.wrap(frames.buffer(), body(index), NameResultDecoder.BLOCK_LENGTH, NameResultDecoder.SCHEMA_VERSION);
    }

    /** Number of the bound of its key that the command at an index has passed, from 1; 0 = none is named. */
    @Internal
    public int passedBound(final int index) {
        if (resultCode(index) != ResultCode.OUT_OF_BOUNDS.number()) {
            return 0;
        }
        return isOrder(index) ? order(index).bound() : posting(index).bound();
    }

    /** Returns true if the result at an index has the state of an order. Its rows are no transfers. */
    public boolean isOrder(final int index) {
        return templateId(index) == OrderResultDecoder.TEMPLATE_ID;
    }

    /** Decoder of a result that {@link #isOrder}, valid until the next call. */
    public OrderResultDecoder order(final int index) {
        return order.wrap(frames.buffer(), body(index), OrderResultDecoder.BLOCK_LENGTH, OrderResultDecoder.SCHEMA_VERSION);
    }

    /**
     * Result of a successful page read.
     *
     * @param index index of the command in its batch
     * @return a decoder, valid until the next call
     */
    public PageResultDecoder page(final int index) {
        return page.wrap(frames.buffer(), body(index),
            PageResultDecoder.BLOCK_LENGTH, PageResultDecoder.SCHEMA_VERSION);
    }

    /**
     * Rows of a successful page read, or the legs of a command.
     *
     * @param index index of the command in its batch
     * @return the rows, valid until the next call
     */
    public RowPage rows(final int index) {
        return rowPage.wrap(rows, rowMask, ResultFrame.rowPosition(frames.buffer(), frames.offset(index)), rowCount(index));
    }

    /**
     * Whether a result is a page, or has legs.
     *
     * @param index index of the command in its batch
     * @return true = {@link #rows} applies
     */
    public boolean hasRows(final int index) {
        return ResultFrame.legs(frames.buffer(), frames.offset(index)) != 0 || isPage(index);
    }

    /**
     * Legs, fee rule and dry run of a result. Allocates, unless it has none of these.
     *
     * @param index index of the command in its batch
     * @return the details
     */
    public ResultDetails details(final int index) {
        return ResultDecoding.details(this, index);
    }

    private int rowCount(final int index) {
        return isPage(index) ? page(index).rowCount() : ResultFrame.legs(frames.buffer(), frames.offset(index));
    }

    /**
     * Command for the next page of a statement. It misses no row and repeats none, whatever is posted in the meantime.
     * Allocates.
     *
     * @param index index of a successful page read in its batch
     * @return null = this page has fewer rows than requested, so it is the last one
     */
    public Command nextPage(final int index) {
        return ResultDecoding.nextPage(this, index);
    }

    /**
     * Copies the rows of a successful page read, one after the other.
     *
     * @param index  index of the command in its batch
     * @param target receives {@link RowMemory#ROW_BYTES} for each row
     * @param offset start of the copy
     */
    public void copyRows(final int index, final MutableDirectBuffer target, final int offset) {
        final RowPage page = rows(index);
        for (int row = 0; row < page.count(); row++) {
            page.copy(row, target, offset + row * RowMemory.ROW_BYTES);
        }
    }

    /** Number of rows of all pages and legs together. */
    public int rowCount() {
        int rowCount = 0;
        for (int i = 0; i < count(); i++) {
            rowCount += rowCount(i);
        }
        return rowCount;
    }

    /** Copies results and rows, so that they can be read later. Allocates. */
    public ResultBatch copy() {
        return copy(new UnsafeBuffer[count()]);
    }

    /**
     * Copies results and rows, and adds older rows to some pages. Allocates.
     *
     * @param older rows for each result, in the order of its page; null = its page stays as it is
     * @return an independent batch
     */
    public ResultBatch copy(final UnsafeBuffer[] older) {
        int bytes = rowCount() * RowMemory.ROW_BYTES;
        for (final UnsafeBuffer rowsOfPage : older) {
            bytes += rowsOfPage == null ? 0 : rowsOfPage.capacity();
        }
        final ResultBatch copy = new ResultBatch(new UnsafeBuffer(new byte[bytes]), -1);
        final UnsafeBuffer target = new UnsafeBuffer(new byte[frames.bytes()]);
        frames.copyTo(target, 0);
        copy.frames.wrap(target, count());
        int position = 0;
        for (int i = 0; i < count(); i++) {
            if (hasRows(i)) {
                position = copyRows(i, copy, position, older[i]);
            }
        }
        return copy;
    }

    /** Copies the results that do not have a code, with their rows. Allocates. */
    @Internal
    public ResultBatch without(final ResultCode code) {
        final ResultBatch copy = copy();
        final UnsafeBuffer target = copy.frames.buffer();
        int kept = 0;
        for (int i = 0; i < count(); i++) {
            if (resultCode(i) != code.number()) {
                target.putBytes(kept++ * ResultFrame.BYTES, target, i * ResultFrame.BYTES, ResultFrame.BYTES);
            }
        }
        copy.frames.wrap(target, kept);
        return copy;
    }

    /** Removes the scopes of orders from all records and rows. They stand where programs expect user data. */
    @Internal
    public void clearScopes() {
        for (int i = 0; i < count(); i++) {
            OrderFrames.clearScope(frames.buffer(), frames.offset(i));
            for (int row = 0; row < rowCount(i); row++) {
                OrderFrames.clearScope(rows, rows(i).offset(row));
            }
        }
    }

    private int copyRows(final int index, final ResultBatch copy, final int first, final UnsafeBuffer older) {
        ResultFrame.rowPosition(copy.frames.buffer(), copy.frames.offset(index), first);
        if (older == null) {
            return copyRows(rows(index), rows(index).count(), copy, first);
        }
        final int olderRows = older.capacity() / RowMemory.ROW_BYTES;
        final boolean isReversed = (page(index).flags() & PageFlags.REVERSED) != 0;
        final int own = Math.min(page(index).rowCount(), page(index).rowLimit() - olderRows);
        copy.rows.putBytes((first + (isReversed ? own : 0)) * RowMemory.ROW_BYTES, older, 0, older.capacity());
        copyRows(rows(index), own, copy, first + (isReversed ? 0 : olderRows));
        new PageResultEncoder().wrap(copy.frames.buffer(), copy.body(index)).rowCount(own + olderRows).olderDebit(0).olderCredit(0);
        return first + own + olderRows;
    }

    private static int copyRows(final RowPage source, final int count, final ResultBatch copy, final int first) {
        for (int row = 0; row < count; row++) {
            source.copy(row, copy.rows, (first + row) * RowMemory.ROW_BYTES);
        }
        return first + count;
    }

    /**
     * Whether a result is a page with rows.
     *
     * @param index index of the command in its batch
     * @return true = {@link #page} and {@link #rows} apply
     */
    public boolean isPage(final int index) {
        return templateId(index) == PageResultDecoder.TEMPLATE_ID;
    }

    /**
     * Whether a command was declined by its amount.
     *
     * @param index index of the command in its batch
     * @return true = {@link #decline} applies
     */
    public boolean isDeclineByAmount(final int index) {
        return templateId(index) == DeclineResultDecoder.TEMPLATE_ID;
    }

    /**
     * Message type of a result. It decides which accessor of this class applies; the operation does not.
     *
     * @param index index of the command in its batch
     * @return template id of the frame
     */
    public int templateId(final int index) {
        return ResultFrame.templateId(frames.buffer(), frames.offset(index));
    }

    /**
     * Converts one result into an immutable value. Allocates.
     *
     * @param index index of the command in its batch
     * @return the result
     */
    public Result result(final int index) {
        final Result result = ResultDecoding.decode(this, index);
        return isOrder(index) ? result : result.with(details(index));
    }

    /** Converts all results into immutable values. Allocates. Returns one result for each command. */
    public List<Result> toList() {
        final List<Result> results = new ArrayList<>(count());
        for (int i = 0; i < count(); i++) {
            results.add(result(i));
        }
        return results;
    }

    private int body(final int index) {
        return frames.offset(index) + MessageHeaderDecoder.ENCODED_LENGTH;
    }
}
