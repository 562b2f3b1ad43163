package io.suanpan.engine.check;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.FieldType;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Flag;
import io.suanpan.engine.command.NameFrames;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RuleNames;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.sbe.TransferCommandEncoder;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks whether bytes are a well-formed command frame. The ledger relies on this check: every operation is known,
 * every amount is in range, and every field that does not belong to the operation is 0. The checks of each operation follow
 * from its {@link Fields} and {@link Flag}s.
 *
 * <p>Does not check the money rules: a broken money rule is a result, not a fault. Stateless, allocates nothing.
 */
public final class FrameCheck {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final FrameCheck[] BY_ORDINAL = Stream.of(Operation.values()).map(FrameCheck::new).toArray(FrameCheck[]::new);
    private static final long TRANSFER_HEADER = header(TransferCommandEncoder.TEMPLATE_ID);
    private static final int TRANSFER = Operation.TRANSFER.number();
    /** Bits of the first word that most transfers may have: the code, and the flags of legs and order numbers. */
    private static final long FREE_BITS = 0xFFFFL << 32 | (TransferFlags.LINKED | TransferFlags.HAS_REFERENCE) << 16;

    /** Bits of the word at an offset that must be 0, unless the word has one special value. */
    private record Zeros(int offset, long bits, long unless, FrameFault fault) {}

    private final int flags;
    private final int sides;
    private final Zeros[] zeros;

    private FrameCheck(final Operation operation) {
        final Fields fields = Fields.of(operation);
        flags = fields.list().stream().mapToInt(Field::flags).distinct().sum()
            | Stream.of(Flag.values()).mapToInt(flag -> flag.bit(operation)).sum();
        sides = fields.requires(Field.SIDE) ? Field.SIDE.flags() : 0;
        final BitSet foreign = bits(CommandFrame.CODE, CommandFrame.TIMESTAMP - CommandFrame.CODE);
        fields.list().forEach(field -> foreign.andNot(bits(field)));
        foreign.andNot(bits(CommandFrame.KEY, Operation.isOfOperators(operation.number()) ? Short.BYTES : 0));
        if (operation.layout() == Operation.Layout.RULE) {
            foreign.andNot(bits(RuleNames.NAME, RuleNames.MAX_BYTES));
        } else if (operation == Operation.PAY_ORDER) {
            foreign.andNot(bits(OrderFrames.RULE_KEY, Long.BYTES));
        } else if (fields.has(Field.RULE)) { // the halves of its key
            foreign.andNot(bits(Field.TIMEOUT_S));
            foreign.andNot(bits(Field.BOOK_DATE));
        }
        if (operation == Operation.DAY_CUT) {
            foreign.andNot(bits(DayCuts.DAYS));
        }
        final List<Zeros> all = new ArrayList<>();
        for (final FrameFault fault : FrameFault.values()) {
            for (final Field field : fault.fields(operation.layout())) {
                if (fault.isOfRange()) {
                    final boolean mayBeAll = field.type() == FieldType.AMOUNT && !fields.requires(field);
                    all.add(new Zeros(field.offset(), Long.MIN_VALUE, mayBeAll ? CommandFrame.ALL : 0, fault));
                } else {
                    take(bits(field), foreign, fault, all);
                }
            }
        }
        take(bits(0, CommandFrame.BYTES), foreign, FrameFault.RESERVED_NOT_ZERO, all);
        zeros = all.toArray(Zeros[]::new);
    }

    /**
     * Checks one frame.
     *
     * @param buffer    buffer with the frame
     * @param offset    start of the frame
     * @param available readable bytes from there on
     * @return the first fault; null = the frame is well-formed
     */
    public static FrameFault fault(final UnsafeBuffer buffer, final int offset, final int available) {
        if (available < CommandFrame.BYTES) {
            return FrameFault.TRUNCATED;
        }
        final long header = KeyFrames.withoutKey(buffer.getLong(offset, ORDER)); // block length, template, schema and version
        // Most frames are plain transfers. Only three of their words have bits that must be 0.
        if (header == TRANSFER_HEADER && (buffer.getLong(offset + CommandFrame.OPERATION, ORDER) & ~FREE_BITS) == TRANSFER
            && CommandFrame.amount(buffer, offset) >= 0 && CommandFrame.bookDate(buffer, offset) == 0) {
            return null;
        }
        return OrderCheck.isUsual(header, buffer, offset) ? null : firstFault(header, buffer, offset);
    }

    /** Makes all checks, in their order. */
    static FrameFault firstFault(final long header, final UnsafeBuffer buffer, final int offset) {
        if ((char) header != TransferCommandEncoder.BLOCK_LENGTH) {
            return FrameFault.WRONG_BLOCK_LENGTH;
        }
        if ((char) (header >>> 32) != TransferCommandEncoder.SCHEMA_ID) {
            return FrameFault.UNKNOWN_SCHEMA;
        }
        if (header >>> 48 != TransferCommandEncoder.SCHEMA_VERSION) {
            return FrameFault.UNKNOWN_VERSION;
        }
        final Operation operation = Operation.ofNumber(CommandFrame.operation(buffer, offset));
        if (operation == null) {
            return FrameFault.UNKNOWN_OPERATION;
        }
        final Extension extension = Extension.of(buffer, offset);
        if (extension == null && (char) (header >>> 16) != operation.layout().templateId()) {
            return FrameFault.WRONG_TEMPLATE;
        }
        if (CommandFrame.control(buffer, offset) != 0) {
            return FrameFault.CONTROL_NOT_ZERO;
        }
        return extension != null ? ExtensionCheck.fault(extension, buffer, offset)
            : BY_ORDINAL[operation.ordinal()].fieldFault(buffer, offset, operation);
    }

    /** First word of the frames of a template. */
    static long header(final int template) {
        return TransferCommandEncoder.BLOCK_LENGTH | template << 16 | (long) TransferCommandEncoder.SCHEMA_ID << 32
            | (long) TransferCommandEncoder.SCHEMA_VERSION << 48;
    }

    private FrameFault fieldFault(final UnsafeBuffer buffer, final int offset, final Operation operation) {
        final int given = CommandFrame.flags(buffer, offset);
        if ((given & ~flags) != 0) {
            return FrameFault.UNKNOWN_FLAG;
        }
        if (sides != 0 && (given & sides) == 0) {
            return FrameFault.SIDE_MISSING;
        }
        if (operation == Operation.GROW && !TableRows.decode(buffer, offset).isInRange()) {
            return FrameFault.SIZE_OUT_OF_RANGE;
        }
        for (final Zeros zero : zeros) {
            final long word = buffer.getLong(offset + zero.offset, ORDER);
            if ((word & zero.bits) != 0 && word != zero.unless) {
                return zero.fault;
            }
        }
        if (operation.layout() == Operation.Layout.ORDER) {
            return OrderCheck.fault(operation, buffer, offset);
        }
        return operation.layout() == Operation.Layout.NAME ? nameFault(buffer, offset) : ruleFault(buffer, offset, operation);
    }

    private static FrameFault nameFault(final UnsafeBuffer buffer, final int offset) {
        final Names.Subject subject = NameFrames.subject(buffer, offset);
        if (subject == null) {
            return FrameFault.NAME_SUBJECT;
        }
        final boolean isKnown = NameFrames.sets(Field.NAME, buffer, offset)
            || (NameFrames.sets(Field.OWNER, buffer, offset) && subject == Names.Subject.ACCOUNT);
        return Operation.isRead(CommandFrame.operation(buffer, offset))
            || (isKnown && ReferenceFrames.isText(buffer, offset + NameFrames.TEXT, NameFrames.MAX_BYTES)) ? null : FrameFault.NAME_TEXT;
    }

    private static FrameFault ruleFault(final UnsafeBuffer buffer, final int offset, final Operation operation) {
        if (operation.layout() == Operation.Layout.RULE) {
            final byte first = buffer.getByte(offset + RuleNames.NAME);
            return first != 0 && first != '#' && ReferenceFrames.isText(buffer, offset + RuleNames.NAME, RuleNames.MAX_BYTES)
                ? null : FrameFault.RULE_MISSING;
        }
        if (operation == Operation.PAY) {
            return CommandFrame.ruleKey(buffer, offset) == 0 ? FrameFault.RULE_MISSING : null;
        }
        final int given = CommandFrame.flags(buffer, offset);
        return operation.layout() == Operation.Layout.TRANSFER && (given & TransferFlags.WHOLE) != 0
            && (CommandFrame.amount(buffer, offset) != CommandFrame.ALL || CommandFrame.ruleKey(buffer, offset) != 0
                || (given & TransferFlags.NOT_FINAL) != 0) ? FrameFault.WHOLE_WITH_PART : null;
    }

    /** Moves the foreign ones among some bits to the list of checks. */
    private static void take(final BitSet bits, final BitSet foreign, final FrameFault fault, final List<Zeros> all) {
        bits.and(foreign);
        foreign.andNot(bits);
        final long[] words = bits.toLongArray();
        for (int i = 0; i < words.length; i++) {
            if (words[i] != 0) {
                all.add(new Zeros(i * Long.BYTES, words[i], 0, fault));
            }
        }
    }

    private static BitSet bits(final Field field) {
        return bits(field.offset(), field.offset() == 0 ? 0 : field.type().bytes());
    }

    private static BitSet bits(final int offset, final int bytes) {
        final BitSet bits = new BitSet();
        bits.set(offset * Byte.SIZE, (offset + bytes) * Byte.SIZE);
        return bits;
    }
}
