package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.OrderCall;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The fast path for calls on orders knows every number of a command, also one that is added later. */
class LostFieldTest {
    private static final Command PAY = OrderCall.pay("N", 1, 2, 3).build();
    private static final Map<Class<?>, Object> WIDE = Map.of(int.class, 1 << 30, long.class, 1L << 40, Id128.class, Id128.of(7));
    private static final Set<String> CARRIED = Set.of("debitAccountId", "creditAccountId", "amount", "timeoutS", "previousId");

    static Stream<RecordComponent> foreignFields() {
        return Stream.of(Command.class.getRecordComponents())
            .filter(field -> WIDE.containsKey(field.getType()) && !CARRIED.contains(field.getName()));
    }

    @ParameterizedTest
    @MethodSource("foreignFields")
    void shouldNameAFieldThatAnOrderCannotCarry(final RecordComponent changed) throws ReflectiveOperationException {
        final RecordComponent[] fields = Command.class.getRecordComponents();
        final Object[] values = new Object[fields.length];
        for (int i = 0; i < fields.length; i++) {
            values[i] = fields[i].getName().equals(changed.getName()) ? WIDE.get(changed.getType()) : fields[i].getAccessor().invoke(PAY);
        }
        final String text = lost(Command.class.getConstructor(Arrays.stream(fields).map(RecordComponent::getType).toArray(Class[]::new))
            .newInstance(values));
        assertTrue(String.valueOf(text).startsWith(changed.getName() + ": "), text);
    }

    @Test
    void shouldAcceptAWholeOrder() {
        assertNull(lost(PAY));
        assertNull(lost(PAY.toBuilder().rule("standard").code(9).build()));
    }

    private static String lost(final Command command) {
        final CommandBatch batch = CommandBatch.onHeap(1);
        command.encode(batch);
        return LostField.text(command, batch.buffer(), 0);
    }
}
