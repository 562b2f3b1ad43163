package io.suanpan.engine.command;

import io.suanpan.engine.api.Internal;
import io.suanpan.engine.sbe.AccountCommandEncoder;
import io.suanpan.engine.sbe.BookCommandEncoder;
import io.suanpan.engine.sbe.LookupCommandEncoder;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.TransferCommandEncoder;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.FeeLines;
import io.suanpan.engine.wire.RecordFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.engine.wire.Zeros;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Batch of commands that a caller submits together. A chain of linked commands must be within one batch.
 *
 * <p>Reusable and preallocated: fill the batch, submit it, {@link #clear()} it, and fill it again. The engine copies
 * the frames during the submitting call, so you may reuse the batch as soon as that call returns. Not thread-safe.
 *
 * <pre>{@code
 * batch.clear();
 * batch.transfer(Operation.TRANSFER).idLo(7).debitAccountId(1).creditAccountId(2).amount(9_940).ledger(156).code(1);
 * }</pre>
 *
 * <p>Each call returns an encoder for a new frame whose fields are all 0. The encoder is valid until the next call.
 */
public final class CommandBatch {
    /** Most commands in one batch. */
    public static final int MAX_COMMANDS = 8_190;

    private final UnsafeBuffer buffer;
    private final int capacity;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final AccountCommandEncoder account = new AccountCommandEncoder();
    private final TransferCommandEncoder transfer = new TransferCommandEncoder();
    private final LookupCommandEncoder lookup = new LookupCommandEncoder();
    private final BookCommandEncoder book = new BookCommandEncoder();
    private final FrameWindow window = new FrameWindow(CommandFrame.BYTES);
    private int count;
    private int references;

    /**
     * Creates an empty batch, and allocates its memory.
     *
     * @param capacity most commands that it can hold, 1 to {@link #MAX_COMMANDS}
     */
    public CommandBatch(final int capacity) {
        if (capacity < 1 || capacity > MAX_COMMANDS) {
            throw new IllegalArgumentException("capacity: must be 1 to " + MAX_COMMANDS + ", is " + capacity);
        }
        this.capacity = capacity;
        this.buffer = new UnsafeBuffer(BufferUtil.allocateDirectAligned(capacity << CommandFrame.SHIFT, 64));
    }

    private CommandBatch(final byte[] memory) {
        this.capacity = memory.length >> CommandFrame.SHIFT;
        this.buffer = new UnsafeBuffer(memory);
    }

    /**
     * Creates a batch for commands that are applied again with what the history knows. It begins with
     * {@link Operation#RECALL}.
     *
     * @param commands      most other commands, up to {@link #MAX_COMMANDS}
     * @param historyRecord last record up to which the history was read
     * @return the batch
     */
    @Internal
    public static CommandBatch recall(final int commands, final long historyRecord) {
        final CommandBatch batch = new CommandBatch(new byte[(commands + 1) << CommandFrame.SHIFT]);
        batch.lookup(Operation.RECALL).idLo(historyRecord);
        return batch;
    }

    /** Creates an empty batch on the heap, where it is cheap to create. */
    @Internal
    public static CommandBatch onHeap(final int capacity) {
        return new CommandBatch(new byte[capacity << CommandFrame.SHIFT]);
    }

    /** Copies the commands into a batch of their size, on the heap. */
    @Internal
    public CommandBatch copy() {
        final CommandBatch copy = onHeap(count);
        copy.buffer.putBytes(0, buffer, 0, count << CommandFrame.SHIFT);
        copy.count = count;
        copy.references = references;
        return copy;
    }

    /** Removes all commands. */
    public CommandBatch clear() {
        count = 0;
        references = 0;
        return this;
    }

    /** Number of commands in the batch. A reference counts as one. */
    public int count() {
        return count;
    }

    /** Number of references, previous ids and lines of fees among the commands. They are the last ones, and get no results. */
    public int references() {
        return references;
    }

    /** Most commands that the batch can hold. */
    public int capacity() {
        return capacity;
    }

    /** The batch's own memory, with the frames one after the other from offset 0. */
    public UnsafeBuffer buffer() {
        return buffer;
    }

    /**
     * Appends a command about an account.
     *
     * @param operation an operation with the layout {@link Operation.Layout#ACCOUNT}
     * @return an encoder for the new frame
     */
    public AccountCommandEncoder account(final Operation operation) {
        final int offset = next(operation, Operation.Layout.ACCOUNT);
        return account.wrapAndApplyHeader(buffer, offset, header).operation((short) operation.number());
    }

    /**
     * Appends a transfer-like command.
     *
     * @param operation an operation with the layout {@link Operation.Layout#TRANSFER}
     * @return an encoder for the new frame
     */
    public TransferCommandEncoder transfer(final Operation operation) {
        final int offset = next(operation, Operation.Layout.TRANSFER);
        return transfer.wrapAndApplyHeader(buffer, offset, header).operation((short) operation.number());
    }

    /**
     * Appends a read of one record.
     *
     * @param operation an operation with the layout {@link Operation.Layout#LOOKUP}
     * @return an encoder for the new frame
     */
    public LookupCommandEncoder lookup(final Operation operation) {
        final int offset = next(operation, Operation.Layout.LOOKUP);
        return lookup.wrapAndApplyHeader(buffer, offset, header).operation((short) operation.number());
    }

    /**
     * Appends a day-cut, or a read of books or statements.
     *
     * @param operation an operation with the layout {@link Operation.Layout#BOOK}
     * @return an encoder for the new frame
     */
    public BookCommandEncoder book(final Operation operation) {
        final int offset = next(operation, Operation.Layout.BOOK);
        return book.wrapAndApplyHeader(buffer, offset, header).operation((short) operation.number());
    }

    /**
     * Appends a record from the history, as two commands.
     *
     * @param record words of the record
     */
    @Internal
    public void record(final long[] record) {
        for (int half = 0; half < RecordFrames.FRAMES; half++) {
            final int offset = append(Operation.RECORD, half * RecordFrames.SECOND);
            Field.ID.put(buffer, offset, record[1], record[0]);
            RecordFrames.write(buffer, offset, record, half == 1);
        }
    }

    /**
     * Appends a command whose fields are all 0, to be filled with {@link Field#put}.
     *
     * @return offset of the new frame
     */
    @Internal
    public int append(final Operation operation, final int flags) {
        final int offset = next(operation, operation.layout());
        lookup.wrapAndApplyHeader(buffer, offset, header).operation((short) operation.number()).flags(flags);
        header.templateId(operation.layout().templateId());
        return offset;
    }

    /**
     * Appends a copy of an encoded frame. The engine checks it when you submit the batch.
     *
     * @param source       buffer with the frame
     * @param sourceOffset start of the frame
     */
    public void add(final DirectBuffer source, final int sourceOffset) {
        addAll(source, sourceOffset, 1);
    }

    /** As {@link #add}, for a number of frames that follow each other. */
    @Internal
    public void addAll(final DirectBuffer source, final int sourceOffset, final int frames) {
        requireRoom(frames);
        buffer.putBytes(count << CommandFrame.SHIFT, source, sourceOffset, frames << CommandFrame.SHIFT);
        for (final int end = count + frames; count < end; count++) {
            references += CommandFrame.operation(buffer, count << CommandFrame.SHIFT) == Operation.REFERENCE.number() ? 1 : 0;
        }
    }

    /**
     * Combines the commands from an index to the end of the batch into one payment with legs: an atomic chain that
     * shares one id, see {@link LegIds}. Sets the ids and links of the legs.
     *
     * @param first index of the first leg. The legs are 1 to {@link Payment#MAX_LEGS} transfers and holds that are not
     *              linked
     * @param idHi  high half of the payment's id
     * @param idLo  low half of the payment's id
     */
    public CommandBatch payment(final int first, final long idHi, final long idLo) {
        Payment.link(this, first, idHi, idLo);
        return this;
    }

    /**
     * Gives a command a reference: an order number, or another text by which the payment can be found. References come
     * behind all commands of the batch, in the order of their commands. This method does not set the command's id, see
     * {@link ReferenceIds}.
     *
     * @param index index of the command; for a payment with legs, of its first leg
     * @param text  see {@link ReferenceFrames#RULE}
     */
    public CommandBatch reference(final int index, final String text) {
        if (!ReferenceFrames.isValid(text)) {
            throw new IllegalArgumentException("reference: " + ReferenceFrames.RULE);
        }
        final int commands = count - references;
        if (index >= commands || !Operations.isTransferLike(operationAt(index))) {
            throw new IllegalArgumentException("reference: command " + index + " is none that can have a reference");
        }
        final int offset = attach(index, Extension.REFERENCE);
        buffer.putBytes(offset + ReferenceFrames.TEXT, text.getBytes(StandardCharsets.UTF_8));
        for (int leg = PaymentFrames.commands(window.wrap(buffer, commands), index) - 1; leg >= 0; leg--) {
            if (Operations.isTransferLike(operationAt(index + leg))) { // a lookup has the id of a leg without being one
                CommandFrame.addFlags(buffer, (index + leg) << CommandFrame.SHIFT, TransferFlags.HAS_REFERENCE);
            }
        }
        return this;
    }

    /**
     * Names the attempt before a capture, release, increment, refund or reverse. Like a reference, it comes behind all commands.
     *
     * @param index    index of the command
     * @param previous id of a command that was declined for good
     */
    public CommandBatch previous(final int index, final Id128 previous) {
        if (!Operations.isOnRecord(operationAt(index))) {
            throw new IllegalArgumentException("previousId: command " + index + " is none that can have it");
        }
        final int offset = attach(index, Extension.PREVIOUS_ID);
        Field.ID.put(buffer, offset, previous.hi(), previous.lo());
        return this;
    }

    /**
     * Gives a {@code set_rule} its fees. Like references, they come behind all commands: one frame for each fee and each band.
     *
     * @param index index of the command
     * @param fees  in the order in which they are taken
     */
    public CommandBatch fees(final int index, final List<Fee> fees) {
        if (operationAt(index) != Operation.SET_RULE.number()) {
            throw new IllegalArgumentException("fees: command " + index + " is no set_rule");
        }
        FeeCodec.lines(fees).forEach(line -> FeeLines.line(buffer, attach(index, Extension.FEE_LINE), line, 0));
        return this;
    }

    /** Gives the call on an order at an index its numbers, metadata and parties. They stand among the references, in the same order. */
    public CommandBatch order(final int index, final OrderTerms terms) {
        if (!Operations.isOnOrder(operationAt(index))) {
            throw new IllegalArgumentException("order: command " + index + " is no call on an order");
        }
        OrderCodec.extend(this, index, terms);
        return this;
    }

    private int operationAt(final int index) {
        return index < 0 || index >= count ? 0 : CommandFrame.operation(buffer, index << CommandFrame.SHIFT);
    }

    /** Appends a frame that belongs to the command at an index. */
    @Internal
    public int attach(final int index, final Extension type) {
        final int offset = append(Operation.REFERENCE, (count - index) << 1);
        type.put(buffer, offset);
        references++;
        return offset;
    }

    /**
     * Adds the references, previous ids and fees of commands that are already in the batch.
     *
     * @param commands all commands of the batch, in their order
     */
    public CommandBatch references(final List<Command> commands) {
        for (int i = 0; i < commands.size(); i++) {
            final Command command = commands.get(i);
            if (!command.merchantReference().isEmpty()) {
                reference(i, command.merchantReference());
            }
            if (!command.previousId().equals(Id128.ZERO)) {
                previous(i, command.previousId());
            }
            if (command.order() != null) {
                order(i, command.order());
            }
            if (!command.fees().isEmpty()) {
                fees(i, command.fees());
            }
        }
        return this;
    }

    /**
     * Whether a command is linked to the next one in a chain.
     *
     * @param index index of the command
     * @return true = linked
     */
    public boolean isLinked(final int index) {
        return (CommandFrame.flags(buffer, index << CommandFrame.SHIFT) & TransferFlags.LINKED) != 0;
    }

    /**
     * Writes into the commands of operators who asked. Overwrites what a client has sent there.
     *
     * @param key number of the key; 0 = none
     */
    @Internal
    public void askedBy(final int key) {
        for (int i = 0; i < count; i++) {
            CommandFrame.key(buffer, i << CommandFrame.SHIFT, key);
        }
    }

    /** Returns true if the batch has a call on an order. */
    @Internal
    public boolean hasOrders() {
        int index = 0;
        while (index < count && !Operations.isOnOrder(operationAt(index))) {
            index++;
        }
        return index < count;
    }

    /** Operations that occur in the batch: see {@link Operations#bit}. */
    @Internal
    public int operations() {
        int operations = 0;
        for (int i = 0; i < count; i++) {
            operations |= Operations.bit(CommandFrame.operation(buffer, i << CommandFrame.SHIFT));
        }
        return operations;
    }

    /**
     * Most rows that the answers can have. A caller that keeps answers needs room for so many.
     *
     * @return rows of all page reads together, according to their limits; the real number is often much smaller
     */
    @Internal
    public long mostRows() {
        long rows = 0;
        for (int i = 0; i < count; i++) {
            rows += CommandFrame.mostRows(buffer, i << CommandFrame.SHIFT);
        }
        return rows;
    }

    private int next(final Operation operation, final Operation.Layout layout) {
        if (operation.layout() != layout) {
            throw new IllegalArgumentException("operation: " + operation.text() + " has layout " + operation.layout());
        }
        if (references > 0 && !operation.isOfNodes()) {
            throw new IllegalStateException("batch: a command cannot follow a reference");
        }
        requireRoom(1);
        final int offset = count << CommandFrame.SHIFT;
        Zeros.put(buffer, offset, CommandFrame.BYTES);
        count++;
        return offset;
    }

    private void requireRoom(final int frames) {
        if (count + frames > capacity) {
            throw new IllegalStateException("batch: is full, with " + capacity + " commands");
        }
    }
}
