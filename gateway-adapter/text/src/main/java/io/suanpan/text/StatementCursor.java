package io.suanpan.text;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import java.util.List;

/** The {@code next} of a statement: where the next page begins, and how the first one was requested. Stateless. */
final class StatementCursor {
    private static final List<Field> CONTENT = List.of(Field.FROM, Field.TO, Field.REVERSED, Field.DEBITS, Field.CREDITS);
    private static final int NUMBERS = 4;

    private StatementCursor() {}

    /** Writes the member {@code next}, unless the page is the last one. */
    static void write(final ResultBatch results, final int index, final JsonBytes out) {
        final Command next = results.nextPage(index);
        if (next != null) {
            out.name(Field.NEXT.text()).text(Cursor.write(list(next.operation(), next.id().lo()), results.sequence(index),
                next.fromTimestamp(), next.toTimestamp(), next.flags(), next.rowLimit()));
        }
    }

    /** Gives the members the values that their {@code next} contains. A new limit replaces that of the page before. */
    static void read(final CommandMembers members, final Operation operation, final long accountId) throws TextFault {
        for (final Field member : CONTENT) {
            if (members.has(member)) {
                throw new TextFault(members.index(), member.text(), "must be left out, because next contains it");
            }
        }
        final long[] place = Cursor.place(list(operation, accountId), NUMBERS, members.text(Field.NEXT));
        if (place == null) {
            throw new TextFault(members.index(), Field.NEXT.text(),
                "must be the unchanged next of an answer to " + operation.text() + " for the same account");
        }
        members.set(Field.FROM, 0, place[0]);
        members.set(Field.TO, 0, place[1]);
        for (final Field flag : List.of(Field.REVERSED, Field.DEBITS, Field.CREDITS)) {
            members.set(flag, 0, place[2] & flag.flags());
        }
        members.set(Field.LIMIT, 0, members.has(Field.LIMIT) ? members.lo(Field.LIMIT) : place[3]);
    }

    private static String list(final Operation operation, final long accountId) {
        return operation.text() + ' ' + accountId;
    }
}
