package io.suanpan.engine.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two runs of tests on one machine. */
class FreePortsTest {
    private static final int COUNT = 40;

    public static void main(final String[] arguments) {
        System.out.print(FreePorts.take(COUNT));
    }

    @Test
    void shouldNotGiveAnotherProcessPortsThatAreTakenButNotBound() throws Exception {
        final int own = FreePorts.take(COUNT);
        final Process other = ChildJvm.of(List.of(), FreePortsTest.class).start();
        final int its = Integer.parseInt(new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8));

        assertEquals(0, other.waitFor());
        assertTrue(Math.abs(own - its) >= COUNT, own + " and " + its);
    }
}
