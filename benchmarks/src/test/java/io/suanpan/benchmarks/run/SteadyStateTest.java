package io.suanpan.benchmarks.run;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SteadyStateTest {
    @Test
    void shouldNotBeReachedWhileTheCompilerWorks() {
        final SteadyState state = new SteadyState();
        for (int i = 0; i < 10; i++) {
            state.add(i == 5 ? 0.3 : 0.01);
        }
        assertFalse(state.isReached());
        state.add(0);
        assertTrue(state.isReached());
    }
}
