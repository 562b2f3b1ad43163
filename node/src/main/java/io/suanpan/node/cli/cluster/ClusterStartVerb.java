package io.suanpan.node.cli.cluster;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.http.HttpContext;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.config.ClusterSettings;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.config.TimeoutsName;
import io.suanpan.node.local.LocalMembers;
import io.suanpan.node.local.MemberProcesses;
import io.suanpan.replication.member.MemberAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code suanpan cluster start}: runs all members of a cluster on this machine, each in its own process, until a signal
 * ends them.
 */
@Command(name = "start", description = "Starts all members of a cluster on this machine, each in its own process.",
    footer = {"", "SIGTERM or SIGINT stops them. If a member exits earlier, the command reports it and does not restart it."})
public final class ClusterStartVerb extends Verb {
    private static final int MOST_MEMBERS = 7;
    private static final int LAST_PORT = 65_535;

    @Option(names = "--local", paramLabel = "N", defaultValue = "3", description = "Number of members: 1, 3, 5 or 7 (default: 3).")
    private int count;

    @Option(names = "--data", paramLabel = "DIR", description = "Data directory; each member has a directory in it (default: ./data).")
    private Path data;

    @Option(names = "--base-port", order = Verb.RARE, paramLabel = "PORT",
        description = "First UDP port; each member uses ten (default: 9100).")
    private int basePort = ClusterSettings.DEFAULT_BASE_PORT;

    @Option(names = "--timeouts", order = Verb.RARE, paramLabel = "NAME",
        description = "How fast a failed leader is replaced: default, fast or patient.")
    private TimeoutsName timeouts;

    @Option(names = "--config", paramLabel = "FILE",
        description = "Settings file (HOCON) for all members. Settings that it omits keep their defaults.")
    private Path config;

    @Override
    public Integer call() throws IOException, InterruptedException {
        final NodeSettings settings = NodeSettings.of(config);
        final HttpContext http = settings.http();
        requirePorts(http.port());
        final Path directory = data == null ? settings.data() : data;
        final Path keys = settings.keys(directory).path();
        if (!settings.namesKeys() && FileLookup.exists(keys)) {
            throw VerbException.badInput(keys + ": no member would read these keys, because each has a directory of its own."
                + " Set keys.file to this path in --config");
        }
        final LocalMembers members = new LocalMembers(count, directory, config, basePort, timeouts, http.host(), http.port(), List.of());
        return new MemberProcesses(members, out(), err()).run() ? ExitCode.OK : ExitCode.FAILED;
    }

    private void requirePorts(final int httpPort) {
        if (count < 1 || count > MOST_MEMBERS || count % 2 == 0) {
            throw usage("--local: must be 1, 3, 5 or 7, is " + count);
        }
        if (basePort < 1 || basePort + count * MemberAddress.PORTS - 1 > LAST_PORT) {
            throw usage("--base-port: must leave ten ports for each member, is " + basePort);
        }
        if (httpPort + count - 1 > LAST_PORT) {
            throw usage("http.port: must leave a port for each member, is " + httpPort);
        }
    }
}
