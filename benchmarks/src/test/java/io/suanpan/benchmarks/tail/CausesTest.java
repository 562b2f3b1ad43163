package io.suanpan.benchmarks.tail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CausesTest {
    @ParameterizedTest
    @CsvSource({"3000, 0, 2500, 100, compiler", "3000, 2900, 100, 1000, history", "3000, 2900, 100, 100, load",
        "3000, 100, 900, -50, waiting"})
    void shouldNameTheStageWithTheMostExtraTime(final long took, final long late, final long compiler, final long history,
        final String cause) {
        assertEquals(cause, Causes.of(took, late, Map.of("compiler", compiler, "history", history)));
    }

    @Test
    void shouldEndATurnAtAnOrderThatWasNotPaid() {
        assertEquals("an order was not paid: exists",
            assertThrows(IOException.class, () -> new Turn(1_000, 5).run((turn, call) -> turn.onFailure("exists"))).getMessage());
    }
}
