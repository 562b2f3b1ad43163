package io.suanpan.ports;

import io.suanpan.node.cli.BuildInfo;
import io.suanpan.node.serve.EmbeddedPorts;

/** Ports of this build, as the service that an embedded node looks for. */
public final class BuiltPorts extends EmbeddedPorts {
    /** Called by the service loader. */
    public BuiltPorts() {
        super(BuildInfo.load().text());
    }
}
