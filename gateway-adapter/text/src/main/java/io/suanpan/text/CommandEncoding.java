package io.suanpan.text;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.NameFrames;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.RuleNames;
import io.suanpan.engine.wire.Scopes;

/** Encodes the members of a command into a frame. Stateless. */
final class CommandEncoding {
    private static final long OUT_OF_RANGE = -1L;
    private static final int BEFORE_ALL_BOOK_DATES = -1;
    private static final long NOT_ZERO_IF_LEFT_OUT = Fields.of(Field.AMOUNT, Field.LIMIT, Field.DEBITS, Field.CREDITS).allowed();

    private CommandEncoding() {}

    /** Appends the command that the members are; the operation is theirs, and the batch has room. */
    static void append(final CommandMembers members, final Operation operation, final CommandBatch batch) throws TextFault {
        final int flags = members.flagBits(operation);
        final int offset = batch.append(operation, flags);
        if (members.has(Field.NEXT)) {
            StatementCursor.read(members, operation, value(members, Field.ACCOUNT_ID));
        }
        final Fields fields = Fields.of(operation);
        final long wanted = members.given() | NOT_ZERO_IF_LEFT_OUT;
        for (int i = 0; i < fields.count(); i++) {
            final Field field = fields.at(i);
            if ((wanted & field.bit()) == 0) {
                continue;
            }
            switch (field.type()) {
                case NAME -> NameFrames.put(field, members.text(field), batch.buffer(), offset);
                case RULE -> RuleNames.write(batch.buffer(), offset, members.text(field));
                case SCOPE -> batch.buffer().putBytes(offset + field.offset(), Scopes.bytes(members.text(field)));
                default -> field.put(batch.buffer(), offset, members.hi(field), value(members, field));
            }
        }
    }

    /**
     * Value of a field in the frame. An account from 2^63 on becomes negative, which the ledger refuses by the code that fits. A
     * date of 0 means none, so all dates up to 1970-01-01 become the same date before any book date.
     */
    private static long value(final CommandMembers members, final Field field) {
        final long lo = members.lo(field);
        return switch (field.type()) {
            case ACCOUNT -> members.hi(field) == 0 ? lo : OUT_OF_RANGE;
            case AMOUNT -> members.has(field) ? lo : CommandFrame.ALL;
            case ROWS -> members.has(field) ? Math.min(lo, RowMemory.MAX_PAGE) : RowMemory.MAX_PAGE;
            case DATE -> members.has(field) && lo <= 0 ? BEFORE_ALL_BOOK_DATES : lo;
            case IF_TRUE -> lo != 0 ? field.flags() : 0;
            case IF_FALSE, FEE_KEEPING -> members.has(field) && lo == 0 ? field.flags() : 0;
            case TRUE_OR_FALSE -> lo != 0 ? Integer.highestOneBit(field.flags()) : Integer.lowestOneBit(field.flags());
            case PAGE_SIDE -> lo != 0 || !(members.has(Field.DEBITS) || members.has(Field.CREDITS)) ? field.flags() : 0;
            default -> lo;
        };
    }
}
