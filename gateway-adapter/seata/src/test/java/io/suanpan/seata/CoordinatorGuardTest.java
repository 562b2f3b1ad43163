package io.suanpan.seata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Check that keeps the coordinator of the tests away from real networks. It starts no coordinator. */
class CoordinatorGuardTest {
    private static final String LOOPBACK = "Inter-|   Receive\n face |bytes    packets\n    lo:  120  2\n";

    @Test
    void shouldAcceptOnlyANetworkThatIsKnownToHaveNothingButLoopback(@TempDir final Path home) throws IOException {
        final Path list = home.resolve("dev");
        assertFalse(CoordinatorProcess.otherInterfaces(list).isEmpty());
        assertEquals(List.of(), CoordinatorProcess.otherInterfaces(Files.writeString(list, LOOPBACK)));
        assertEquals(List.of("eth0", "lo2"),
            CoordinatorProcess.otherInterfaces(Files.writeString(list, LOOPBACK + " eth0: 0 0\nlo2:0 0\n")));
    }
}
