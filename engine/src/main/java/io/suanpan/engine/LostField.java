package io.suanpan.engine;

import io.suanpan.engine.command.Command;
import java.lang.reflect.RecordComponent;
import java.util.Objects;

/**
 * Finds fields of a command that its frame cannot carry: fields that the operation does not have, and numbers that are
 * too wide. Such a command is refused, because the engine would execute something else than the caller asked for.
 */
final class LostField {
    private LostField() {}

    /** Name and rule of the first field that the frame lost; null = the frame has all fields. */
    static String text(final Command asked, final Command carried) {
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
