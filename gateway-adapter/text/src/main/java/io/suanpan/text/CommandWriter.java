package io.suanpan.text;

import io.suanpan.engine.acts.Act;
import io.suanpan.engine.acts.NightNote;
import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeCodec;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.FieldType;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Flag;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.NameFrames;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.RuleNames;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes commands in the text format, so that the parser reads the same command again. The only exception are book
 * dates that the text format cannot express: those before 1970-01-02 all become one date, and those after 9999-12-31
 * are not readable. A payment has only the key of its rule. Stateless.
 */
public final class CommandWriter {
    private static final Flag[] FLAGS = Flag.values();

    private CommandWriter() {}

    /**
     * Writes one frame as an object, without extensions. Omits fields that are 0, except the id and required members.
     *
     * @param buffer buffer with a well-formed frame
     * @param offset start of the frame
     * @param out    receives the text, without a line end
     */
    public static void write(final UnsafeBuffer buffer, final int offset, final JsonBytes out) {
        out.startObject();
        writeMembers(buffer, offset, out);
        writeDetails(buffer, offset, List.of(), out);
        out.endObject();
    }

    /** Writes the command at an index of a batch as an object, with all its extensions. */
    public static void write(final CommandBatch batch, final int index, final JsonBytes out) {
        final UnsafeBuffer buffer = batch.buffer();
        final List<Integer> details = new ArrayList<>();
        writeMembers(buffer, index << CommandFrame.SHIFT, out.startObject());
        for (int i = batch.count() - batch.references(); i < batch.count(); i++) {
            final int offset = i << CommandFrame.SHIFT;
            final boolean isOwn = i - ReferenceFrames.distance(buffer, offset) == index;
            if (isOwn && Extension.REFERENCE.isAt(buffer, offset)) {
                out.name(Field.REFERENCE.text()).escaped(ReferenceFrames.text(buffer, offset));
            } else if (isOwn) {
                details.add(offset);
            }
        }
        writeDetails(buffer, index << CommandFrame.SHIFT, details, out);
        out.endObject();
    }

    /** Writes the members of a command into an object that the caller has opened, see {@link #write}. */
    public static void writeMembers(final UnsafeBuffer buffer, final int offset, final JsonBytes out) {
        final Operation operation = Operation.ofNumber(CommandFrame.operation(buffer, offset));
        final Fields fields = Fields.of(operation);
        out.name(Field.OP.text()).text(operation.text());
        for (int i = 0; i < fields.count(); i++) {
            final Field field = fields.at(i);
            if (field.type() == FieldType.SIZES) {
                writeSizes(TableRows.decode(buffer, offset), out);
            } else if (field.type() == FieldType.RULE) {
                OrderWriter.unlessEmpty(field, RuleNames.read(buffer, offset), out);
            } else if (field.type() == FieldType.SCOPE) {
                OrderWriter.unlessEmpty(field, OrderFrames.scope(buffer, offset), out);
            } else if (field.type() == FieldType.NAME && NameFrames.sets(field, buffer, offset)) {
                out.name(field.text()).escaped(NameFrames.text(buffer, offset));
            } else if (operation == Operation.ACT && field == Field.KEY && NightNote.isNote(CommandFrame.idLo(buffer, offset))) {
                out.name("count").unsigned(field.lo(buffer, offset));
            } else if (isWritten(operation, field, buffer, offset)) {
                writeValue(field, field.hi(buffer, offset), field.lo(buffer, offset), out.name(field.text()));
            }
        }
        final int flags = CommandFrame.flags(buffer, offset);
        for (final Flag flag : FLAGS) {
            if ((flags & flag.bit(operation)) != 0) {
                writeFlags(operation, flags, out);
                break;
            }
        }
    }

    /**
     * Writes the members that a command has in extensions, behind {@link #writeMembers}.
     *
     * @param details offsets of its extensions in the same buffer, without a reference
     */
    public static void writeDetails(final UnsafeBuffer buffer, final int offset, final List<Integer> details, final JsonBytes out) {
        if (CommandFrame.operation(buffer, offset) == Operation.SET_RULE.number()) {
            final List<Fee> fees = new ArrayList<>();
            details.forEach(line -> FeeCodec.read(buffer, line, fees));
            FeeMembers.write(fees, out);
        } else if (Operations.isOnOrder(CommandFrame.operation(buffer, offset))) {
            OrderWriter.writeTerms(OrderCodec.terms(buffer, offset, details), out);
        } else {
            details.forEach(id -> out.name(Field.PREVIOUS_ID.text()).id(CommandFrame.idHi(buffer, id), CommandFrame.idLo(buffer, id)));
        }
    }

    /** Writes the member {@code flags}, with the names that the bits have for an operation. */
    static void writeFlags(final Operation operation, final int flags, final JsonBytes out) {
        out.name(Field.FLAGS.text()).startArray();
        for (final Flag flag : FLAGS) {
            if ((flags & flag.bit(operation)) != 0) {
                out.text(flag.text());
            }
        }
        out.endArray();
    }

    private static boolean isWritten(final Operation operation, final Field field, final UnsafeBuffer buffer, final int offset) {
        final Fields fields = Fields.of(operation);
        return switch (field.type()) {
            case REFERENCE, FEES, PARTIES, CHANNEL_NUMBER -> false; // extensions have them
            default -> fields.requires(field) || isGiven(field, buffer, offset)
                || (field == fields.at(0) && field.type().isId() && operation.layout() != Operation.Layout.NAME);
        };
    }

    /** Whether a field differs from one that is left out. */
    private static boolean isGiven(final Field field, final UnsafeBuffer buffer, final int offset) {
        return switch (field.type()) {
            case NAME, WORDS, HALF -> false;
            case ROWS -> true;
            case AMOUNT -> field.lo(buffer, offset) != CommandFrame.ALL;
            case PAGE_SIDE -> Field.DEBITS.lo(buffer, offset) == 0 || Field.CREDITS.lo(buffer, offset) == 0;
            default -> (field.hi(buffer, offset) | field.lo(buffer, offset)) != 0;
        };
    }

    private static void writeValue(final Field field, final long hi, final long lo, final JsonBytes out) {
        switch (field.type()) {
            case ID, SHORT_ID -> out.id(hi, lo);
            case ROWS -> out.plain(Math.min(lo, RowMemory.MAX_PAGE));
            case DATE -> out.text(LocalDate.ofEpochDay(Math.max(0, (int) lo)).toString());
            case IF_TRUE, PAGE_SIDE -> out.bool(lo != 0);
            case IF_FALSE -> out.bool(lo == 0);
            case TRUE_OR_FALSE -> out.bool(lo == Integer.highestOneBit(field.flags()));
            case SIDE -> out.text(lo == AccountFlags.DEBIT_FROZEN ? "debit" : lo == AccountFlags.CREDIT_FROZEN ? "credit" : "both");
            case FEE_REFUND -> out.text(CommandMembers.PROPORTIONAL);
            case FEE_KEEPING -> out.text(CommandMembers.NO_FEES);
            case OUTCOME -> out.text(lo == OrderFrames.WON ? OrderMembers.WON : OrderMembers.LOST);
            case ACT -> out.text(Act.text(lo));
            default -> out.unsigned(lo);
        }
    }

    private static void writeSizes(final TableRows sizes, final JsonBytes out) {
        for (final LedgerTable table : LedgerTable.values()) {
            if (sizes.of(table) != 0) {
                out.name(table.text()).unsigned(sizes.of(table));
            }
        }
    }
}
