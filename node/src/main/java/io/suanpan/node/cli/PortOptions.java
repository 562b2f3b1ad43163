package io.suanpan.node.cli;

import io.suanpan.http.HttpContext;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.serve.Protection;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Options for the ports of a running node, for {@code @Mixin}. */
public final class PortOptions {
    private static final int MAX_PORT = 65_535;

    @Option(names = "--http", paramLabel = "[HOST:]PORT", description = "Address and port of the HTTP server (default: 127.0.0.1:8711).")
    private String address;

    @Option(names = "--insecure", order = Verb.RARE,
        description = "Start even if other machines can reach the node without TLS or without an API key.")
    private boolean isInsecure;

    /** Reads the keys and the certificate of a node. */
    public Protection protection(final NodeSettings settings, final Path directory) throws IOException {
        return new Protection(settings, directory, isInsecure);
    }

    /** New settings of the HTTP server, with the address from the option if it is set. */
    public HttpContext http(final NodeSettings settings, final Protection protection, final CommandSpec spec) {
        final HttpContext http = protection.apply(settings.http().version(BuildInfo.load().text()));
        if (address == null) {
            return http;
        }
        final int colon = address.lastIndexOf(':');
        final String host = colon < 0 ? http.host() : address.substring(0, colon).replaceAll("^\\[|]$", "");
        final String port = address.substring(colon + 1);
        if (host.isEmpty() || !port.matches("[0-9]{1,5}") || Integer.parseInt(port) > MAX_PORT) {
            throw new ParameterException(spec.commandLine(), "--http: must be [HOST:]PORT, is " + address);
        }
        return http.host(host).port(Integer.parseInt(port));
    }
}
