package io.suanpan.replication.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Names keep their addresses while the name service is down, and follow it when it is up. */
class LastAddressesTest {
    @Test
    void shouldKeepTheLastAddressOfEachName() throws UnknownHostException {
        final Map<String, InetAddress> service = new HashMap<>();
        final LastAddresses resolver = new LastAddresses((name, parameter, isAgain) -> service.get(name));
        assertNull(resolver.resolve("a", "endpoint", false));
        for (final byte last : new byte[] {1, 2}) {
            final InetAddress address = InetAddress.getByAddress(new byte[] {127, 0, 0, last});
            service.put("a", address);
            assertEquals(address, resolver.resolve("a", "endpoint", true));
            service.clear();
            assertEquals(address, resolver.resolve("a", "endpoint", false));
            assertNull(resolver.resolve("b", "endpoint", false));
        }
    }
}
