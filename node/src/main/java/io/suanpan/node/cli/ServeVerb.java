package io.suanpan.node.cli;

import io.suanpan.http.HttpContext;
import io.suanpan.node.compose.OpeningException;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.config.SettingsException;
import io.suanpan.node.serve.MemberRole;
import io.suanpan.node.serve.Protection;
import io.suanpan.node.serve.Server;
import io.suanpan.node.serve.ShutdownSignal;
import io.suanpan.node.serve.StandaloneRole;
import io.suanpan.node.serve.TcpPort;
import io.suanpan.replication.member.ClusterMemberContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code suanpan serve}: runs a node with an HTTP server until a signal ends it. */
@Command(name = "serve", description = "Runs a node that accepts commands over HTTP: standalone, or as a member of a cluster.",
    footer = {"", "SIGTERM or SIGINT ends it. It answers all accepted commands first."})
public final class ServeVerb extends Verb {
    @Option(names = "--config", paramLabel = "FILE", description = "Settings file (HOCON); the rest has defaults.")
    private Path config;

    @Option(names = "--data", paramLabel = "DIR", description = "Directory of the journal (default: ./data).")
    private Path data;

    @Option(names = "--http", paramLabel = "[HOST:]PORT", description = "Address and port of the HTTP server (default: 127.0.0.1:8711).")
    private String address;

    @Mixin
    private ArchiveChoice archive;

    @Option(names = "--from-genesis", order = Verb.RARE, description = "Replay the whole journal, and ignore snapshots.")
    private boolean fromGenesis;

    @Option(names = "--until-input-ends", order = Verb.RARE,
        description = "Also stop when standard input ends, for example because the parent process has ended.")
    private boolean untilInputEnds;

    @Option(names = "--insecure", order = Verb.RARE,
        description = "Start although other machines can reach the node without TLS or without a key.")
    private boolean isInsecure;

    @Override
    public Integer call() throws InterruptedException {
        try {
            final NodeSettings settings = config == null ? NodeSettings.defaults() : NodeSettings.read(config);
            return run(settings, data == null ? settings.data() : data) ? ExitCode.OK : ExitCode.FAILED;
        } catch (final SettingsException e) {
            throw VerbException.badInput(e.getMessage());
        } catch (final OpeningException | IOException e) {
            throw VerbException.failed(e.getMessage(), e);
        }
    }

    private boolean run(final NodeSettings settings, final Path directory) throws IOException, InterruptedException {
        final Protection protection = new Protection(settings, directory, isInsecure);
        final HttpContext http = http(settings, protection);
        protection.requireSafePorts(http.host(), settings.tcp(0));
        final PrintWriter out = spec.commandLine().getOut();
        final ShutdownSignal shutdown = new ShutdownSignal();
        if (untilInputEnds) {
            shutdown.whenInputEnds();
        }
        final Server server = new Server(settings, directory, out, shutdown);
        final TcpPort tcp = new TcpPort(settings.tcp(http.port()));
        if (settings.cluster().members().isEmpty()) {
            return server.run(() -> http, tcp, () -> new StandaloneRole(fromGenesis, archive.directories(),
                ProgressReport.onStandardError("recovering", Terminal.of(spec).errInteractive())));
        }
        if (fromGenesis || !archive.directories().isEmpty()) {
            throw new ParameterException(spec.commandLine(),
                (fromGenesis ? "--from-genesis" : "--archive") + ": is not for members of a cluster, which recover from the cluster's log");
        }
        final ClusterMemberContext member = settings.cluster().member();
        protection.requirePrivate(member.members().get(member.memberId()).host());
        return server.run(() -> http(settings, protection), tcp, MemberRole::new);
    }

    private HttpContext http(final NodeSettings settings, final Protection protection) {
        final HttpContext http = protection.apply(settings.http().version(BuildInfo.load().text()));
        HttpAddress.listenAt(http, address, spec);
        return http;
    }
}
