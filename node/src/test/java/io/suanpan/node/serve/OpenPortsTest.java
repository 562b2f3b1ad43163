package io.suanpan.node.serve;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import io.suanpan.http.HttpContext;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.StandaloneNode;
import io.suanpan.tcp.TcpContext;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that steps down keeps its TCP port for the next run, and has no memory for two ledgers. */
class OpenPortsTest {
    @TempDir
    private Path data;

    @Test
    void shouldFreeTheNodeWhileItsTcpPortIsKept() throws IOException {
        final TcpPort tcp = new TcpPort(new TcpContext().port(0));
        final WeakReference<StandaloneNode> node = serveOnce(tcp);
        Await.until("the node is collected", () -> {
            System.gc();
            return node.refersTo(null);
        });
        assertNotEquals(0, tcp.number());
    }

    private WeakReference<StandaloneNode> serveOnce(final TcpPort tcp) throws IOException {
        final NodeSettings settings = NodeSettings.parse("""
            ledger { accounts = 1000, transfers = 2000, holds = 1000 }
            journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 16 MiB }
            """);
        try (StandaloneNode node = new StandaloneNode(new EngineOpening(settings).keptIn(data, Durability.PROCESS).open(), settings, data);
            OpenPorts ports = new OpenPorts(node, new HttpContext().port(0), tcp, null)) {
            ports.open(() -> null, () -> -1);
            return new WeakReference<>(node);
        }
    }
}
