package io.suanpan.node.cli.cluster;

import io.suanpan.http.HttpContext;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.node.backup.StandbyHistory;
import io.suanpan.node.cli.BuildInfo;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.HttpAddress;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.compose.OpeningException;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.config.SettingsException;
import io.suanpan.node.serve.NodeRole;
import io.suanpan.node.serve.Protection;
import io.suanpan.node.serve.Server;
import io.suanpan.node.serve.ShutdownSignal;
import io.suanpan.node.serve.StandbyRole;
import io.suanpan.node.serve.TcpPort;
import io.suanpan.replication.member.MemberParts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code suanpan standby}: runs a node that copies a cluster's log from another site and has no vote, until a signal
 * ends it.
 */
@Command(name = "standby",
    description = "Runs a standby: it copies the log of a cluster, applies it and writes a journal, but has no vote.",
    footer = {"", "SIGTERM or SIGINT ends it. Started again on the same directory, it continues. If the cluster is lost, end the standby "
        + "and create new members from its directory with suanpan cluster seed."})
public final class StandbyVerb extends Verb {
    @Mixin
    private SourceOptions source;

    @Mixin
    private NodeOptions nodes;

    @Option(names = "--data", paramLabel = "DIR", description = "Directory for log, snapshots and journal (default: ./data).")
    private Path data;

    @Option(names = "--http", paramLabel = "[HOST:]PORT", description = "Address and port of the HTTP server (default: 127.0.0.1:8711).")
    private String address;

    @Option(names = "--insecure", order = Verb.RARE,
        description = "Start although other machines can reach the standby without TLS or without a key.")
    private boolean isInsecure;

    @Override
    public Integer call() throws InterruptedException {
        try {
            final NodeSettings settings = source.settings();
            final Path directory = data == null ? settings.data() : data;
            final Protection protection = new Protection(settings, directory, isInsecure);
            final HttpContext http = protection.apply(settings.http().version(BuildInfo.load().text()));
            HttpAddress.listenAt(http, address, spec);
            protection.requireSafePorts(http.host(), null);
            final NodeRole role = new StandbyRole(source.backup().directory(directory),
                new StandbyHistory(nodes.uris(), directory.resolve(MemberParts.HISTORY)));
            return new Server(settings, directory, spec.commandLine().getOut(), new ShutdownSignal())
                .run(() -> http, TcpPort.ifPossible(settings, http.port(), protection), () -> role) ? ExitCode.OK : ExitCode.FAILED;
        } catch (final SettingsException e) {
            throw VerbException.badInput(e.getMessage());
        } catch (final OpeningException | DirectoryInUseException | IOException | UncheckedIOException e) {
            throw VerbException.failed(e.getMessage(), e);
        }
    }
}
