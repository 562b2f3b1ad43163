package io.suanpan.node.cli;

import io.suanpan.iso8583.IsoServer;
import io.suanpan.iso8583.IsoSettings;
import io.suanpan.node.serve.Protection;
import io.suanpan.node.serve.ShutdownSignal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code suanpan iso8583}: runs the adapter for card switches until a signal ends it. */
@Command(name = "iso8583", description = "Connects a card switch to a running node, with ISO 8583 over TCP.",
    footer = {"", "If the node requires API keys and TLS, set SUANPAN_KEY and SUANPAN_CERTIFICATE.", "Guide: docs/integrate/iso8583.md"})
public final class Iso8583Verb extends Verb {
    private static final long REFRESH_MS = 200;

    @Option(names = "--config", paramLabel = "FILE", required = true, description = "Settings file of the adapter (HOCON).")
    private Path config;

    @Option(names = "--insecure", order = Verb.RARE,
        description = "Start even if other machines can reach the port without TLS or without a client certificate.")
    private boolean isInsecure;

    @Override
    public Integer call() throws IOException, InterruptedException {
        try {
            final IsoSettings settings = IsoSettings.read(config);
            new Protection(settings.keys(), settings.tls(), isInsecure).requireSafe("host", settings.host());
            serve(settings);
            return ExitCode.OK;
        } catch (final IllegalArgumentException e) {
            throw VerbException.badInput(e.getMessage());
        }
    }

    private void serve(final IsoSettings settings) throws IOException, InterruptedException {
        final Path certificate = Optional.ofNullable(System.getenv("SUANPAN_CERTIFICATE")).map(Path::of).orElse(null);
        final ShutdownSignal shutdown = new ShutdownSignal();
        int exitCode = ExitCode.FAILED;
        try (IsoServer server = new IsoServer(settings, System.getenv("SUANPAN_KEY"), certificate, Clock.systemUTC())) {
            server.open();
            shutdown.install();
            out().println("ready at " + settings.host() + ":" + server.port() + ", metrics at " + server.metricsUrl());
            while (!shutdown.await(REFRESH_MS)) {
                server.refresh();
            }
            exitCode = ExitCode.OK;
        } finally {
            shutdown.finish(exitCode);
        }
    }
}
