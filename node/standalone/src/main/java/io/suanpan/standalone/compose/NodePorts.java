package io.suanpan.standalone.compose;

import io.suanpan.standalone.config.StandaloneSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ServiceLoader;
import org.slf4j.LoggerFactory;

/**
 * Ports of an embedded node. This module has no library for them, so the artifact {@code suanpan-ports} provides them as a service.
 * One object serves one run of a node, and its methods are called in their order here.
 */
public interface NodePorts extends AutoCloseable {
    /**
     * Finds the ports that the settings ask for. They need both {@code http.port} and the artifact, because released programs may have
     * the settings of a server, or its jars, and must neither fail nor open a port.
     *
     * @return null = the node opens no port
     */
    static NodePorts find(final StandaloneSettings settings) {
        if (!settings.concernsPorts()) {
            return null;
        }
        final NodePorts ports = ServiceLoader.load(NodePorts.class, NodePorts.class.getClassLoader()).findFirst().orElse(null);
        if (ports != null && settings.namesHttpPort()) {
            return ports;
        }
        LoggerFactory.getLogger(NodePorts.class).error("The node opens NO PORT, so its settings of ports have no effect. Ports need {}",
            ports == null ? "the Maven artifact io.suanpan:suanpan-ports, and the setting http.port" : "the setting http.port");
        return null;
    }

    /**
     * Checks settings, keys, certificate and addresses, and then opens the engine. The HTTP port tells the progress meanwhile.
     *
     * @throws IOException if a port is not free, or a file of keys or certificate cannot be used
     */
    NodeEngine recover(StandaloneSettings settings, Path data, EngineOpening opening) throws IOException;

    /** Opens the ports. Close this also after a failure. */
    void open(StandaloneNode node) throws IOException;

    /** Does the periodic work of the ports and of their node. Call it several times a second, from one thread. */
    void look();

    /** Answers the accepted requests, and closes the ports. Call it before the node closes. Any thread, any number of times. */
    @Override
    void close();
}
