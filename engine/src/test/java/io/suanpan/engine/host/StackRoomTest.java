package io.suanpan.engine.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.process.ChildJvm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The probe keeps its room in the interpreter, and in the code of both compilers. */
class StackRoomTest {
    /** A frame has 16 bytes or more, and those of {@link #descend} about 200 at most. */
    private static final int LEAST_FRAMES = (64 << 10) / 200;

    private static int refused;

    @ParameterizedTest
    @ValueSource(strings = {"-Xint", "-XX:TieredStopAtLevel=1", "-XX:TieredStopAtLevel=4"})
    void shouldRefuseLongBeforeTheStackIsFull(final String mode) throws IOException, InterruptedException {
        assertEquals(0, ChildJvm.of(List.of(mode, "-Xbatch", "-Xss512k"), StackRoomTest.class).start().waitFor());
    }

    /** Exits with 0 if a shallow stack suffices, and many frames before the overflow do not. */
    public static void main(final String[] arguments) {
        boolean suffices = true;
        for (int i = 0; i < 50_000; i++) {
            suffices &= StackRoom.sufficesToApply();
        }
        descend();
        System.exit(suffices && refused >= LEAST_FRAMES ? 0 : 1);
    }

    @SuppressWarnings("InfiniteRecursion")
    private static void descend() {
        try {
            if (!StackRoom.sufficesToApply()) {
                refused++;
            }
            descend();
        } catch (final StackOverflowError e) {
            // the bottom
        }
    }
}
