package io.suanpan.standalone.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandstillWatchTest {
    /** One letter is one look: the work is idle, waits or moves; the node is ready, not ready, or ends. */
    @ParameterizedTest
    @CsvSource({"iiiiiiii, rrrrrrrr", "mmmmmmmm, rrrrrrrr", "wwwmwwwm, rnnrrnnr", "wwwiwwwi, rnnrrnnr", "iiimwwww, rrrrrnne"})
    void shouldEndOnlyWhenDueWorkHasNotMovedForTheWholeLimit(final String work, final String expected) {
        final List<String> ends = new ArrayList<>();
        final StringBuilder states = new StringBuilder();
        final StandstillWatch watch = new StandstillWatch(() -> 4 * StandstillWatch.LOOK_MS, ends::add);
        watch.add("other work", () -> true, () -> states.length() + 1L);
        watch.add("it hangs", () -> work.charAt(states.length()) != 'i', () -> work.lastIndexOf('m', states.length()) + 1L);
        while (states.length() < work.length()) {
            final String obstacle = watch.look();
            states.append(!ends.isEmpty() ? 'e' : "it hangs".equals(obstacle) ? 'n' : 'r');
        }
        assertEquals(expected, states.toString());
    }
}
