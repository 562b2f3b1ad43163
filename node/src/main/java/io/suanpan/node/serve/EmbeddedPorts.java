package io.suanpan.node.serve;

import io.suanpan.http.HttpContext;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import io.suanpan.standalone.compose.NodePorts;
import io.suanpan.standalone.compose.StandaloneNode;
import io.suanpan.standalone.config.StandaloneSettings;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ports of a standalone {@link Server} for an embedded node. It leaves out all that concerns the process, which belongs to the
 * application: signals, exit, heap, standard output, and the warm-up, which filters the log.
 */
public abstract class EmbeddedPorts implements NodePorts {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedPorts.class);

    private final String version;
    private final long startNs = System.nanoTime();

    private NodeSettings settings;
    private HttpContext http;
    private TcpPort tcp;
    private OpenPorts ports;
    private boolean isClosed;

    /** Creates the ports of a build, whose version they show. */
    protected EmbeddedPorts(final String version) {
        this.version = version;
    }

    @Override
    public final NodeEngine recover(final StandaloneSettings read, final Path data, final EngineOpening opening) throws IOException {
        settings = NodeSettings.withPorts(read);
        final Protection protection = new Protection(settings, data, false);
        http = protection.apply(settings.http().version(version));
        protection.requireSafePorts(http.host(), settings.tcp(0));
        tcp = new TcpPort(settings.tcp(http.port()));
        new ListeningAddress(http).requireFree();
        tcp.requireFree();
        return StandaloneRole.recover(opening, http, (documents, sequence, bytes, totalBytes) -> {});
    }

    @Override
    public final synchronized void open(final StandaloneNode node) throws IOException {
        final long recoveryNs = System.nanoTime() - startNs;
        new NodeMeters(http).common(node, () -> recoveryNs, StandaloneRole.offer(node, settings, http));
        ports = new OpenPorts(node, http, tcp, settings.archiveTo());
        ports.open(node.status()::fault, () -> -1);
        LOG.info("The node in {} is ready at {}; TCP port: {}", node.data(), ports.url(), tcp.number() == 0 ? "none" : tcp.number());
    }

    @Override
    public final void look() {
        ports.look();
    }

    @Override
    public final synchronized void close() {
        if (ports != null && !isClosed) {
            isClosed = true;
            ports.close();
        }
    }
}
