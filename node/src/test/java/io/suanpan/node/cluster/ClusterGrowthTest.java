package io.suanpan.node.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.TableRows;
import io.suanpan.http.RefusedActException;
import io.suanpan.node.sizes.SizesRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Question to all other members before the tables of a cluster grow. */
class ClusterGrowthTest {
    private static final SizesRequest REQUEST = new SizesRequest(TableRows.of(table -> table == LedgerTable.ACCOUNTS ? 5_000_000 : 0),
        false);

    @Test
    void shouldNameTheMemberThatHasTooLittleMemoryOrIsDown() throws IOException {
        try (FakeMember able = new FakeMember(0); FakeMember small = new FakeMember(1); Socket deaf = new Socket()) {
            deaf.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)); // it refuses connections, and keeps the port
            final String down = "http://127.0.0.1:" + deaf.getLocalPort();
            final List<String> addresses = List.of(able.uri().toString(), small.uri().toString());
            ClusterGrowth.requireOthers(addresses, 0, REQUEST);
            assertEquals("accounts=5000000&check=true", small.query);
            small.obstacle = "memory: too little";
            final String refused = assertThrows(RefusedActException.class, () -> ClusterGrowth.requireOthers(addresses, 0, REQUEST))
                .getMessage();
            assertEquals("Member 1 (" + small.uri() + ") refuses: memory: too little. Nothing has changed on any member", refused);
            assertTrue(assertThrows(RefusedActException.class,
                () -> ClusterGrowth.requireOthers(List.of(able.uri().toString(), able.uri().toString(), down), 0, REQUEST)).getMessage()
                .startsWith("Member 2 (" + down + ") cannot be reached"));
        }
    }
}
