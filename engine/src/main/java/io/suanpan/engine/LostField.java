package io.suanpan.engine;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.TableRows;
import java.lang.reflect.RecordComponent;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finds fields of a command that its frame cannot carry: fields that the operation does not have, and numbers that are
 * too wide. Such a command is refused, because the engine would execute something else than the caller asked for.
 */
final class LostField {
    private LostField() {}

    /** Name and rule of the first field that the frame at an offset lost; null = the frame has all fields. */
    static String text(final Command asked, final UnsafeBuffer buffer, final int offset) {
        if (isWholeOrderCall(asked, buffer, offset)) {
            return null;
        }
        final Command carried = Command.decode(buffer, offset);
        return text(asked, carried.toBuilder().merchantReference(asked.merchantReference()).previousId(asked.previousId())
            .fees(asked.fees()).order(asked.order()).rule(carried.rule().isEmpty() ? "" : asked.rule()).build());
    }

    /** Fast path for calls on orders, which decodes nothing. */
    private static boolean isWholeOrderCall(final Command call, final UnsafeBuffer buffer, final int offset) {
        return call.operation().layout() == Operation.Layout.ORDER && call.flags() == CommandFrame.flags(buffer, offset)
            && call.code() == CommandFrame.code(buffer, offset) && call.timeoutS() == CommandFrame.timeoutS(buffer, offset)
            && call.rule().isEmpty() == (CommandFrame.ruleKey(buffer, offset) == 0) && call.names() == null
            && Id128.ZERO.equals(call.id()) && Id128.ZERO.equals(call.reference()) && Id128.ZERO.equals(call.userData128())
            && TableRows.NONE.equals(call.sizes())
            && (call.userData64() | call.userData32() | call.ledger() | call.creditLimit() | call.overcaptureBps() | call.maxDebitAmount()
                | call.maxDebitCount() | call.fromTimestamp() | call.toTimestamp() | call.rowLimit() | call.bookDate()
                | call.ruleVersion()) == 0;
    }

    private static String text(final Command asked, final Command carried) {
        if (carried.equals(asked)) {
            return null;
        }
        for (final RecordComponent field : Command.class.getRecordComponents()) {
            final Object value = value(field, asked);
            if (!Objects.equals(value, value(field, carried))) {
                return field.getName() + ": " + asked.operation().text() + " has no such field, or " + value + " does not fit";
            }
        }
        throw new IllegalStateException("the two commands are equal");
    }

    private static Object value(final RecordComponent field, final Command command) {
        try {
            return field.getAccessor().invoke(command);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("a record's accessors are public", e);
        }
    }
}
