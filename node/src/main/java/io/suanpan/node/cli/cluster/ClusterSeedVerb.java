package io.suanpan.node.cli.cluster;

import io.suanpan.node.backup.FetchDirectory;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.seed.MemberSeed;
import io.suanpan.replication.seed.SeedReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code suanpan cluster seed}: creates a member's directory from a backup. */
@Command(name = "seed",
    description = "Creates the directory of a member from a backup, a standby or a stopped member.",
    footer = {"", "The new directory must not exist, or must be empty. Any member can use it, because its id comes from cluster.member-id. "
        + "At startup, the new member waits until it may vote."})
public final class ClusterSeedVerb extends Verb {
    private static final double MIB = 1 << 20;

    @Option(names = "--from", paramLabel = "DIR", required = true,
        description = "Directory of the backup, standby or member. It must not be in use.")
    private Path from;

    @Option(names = "--to", paramLabel = "DIR", required = true, description = "New directory of the member.")
    private Path to;

    @Option(names = "--config", paramLabel = "FILE",
        description = "Settings file of the member (HOCON). Only the journal settings are used.")
    private Path config;

    @Override
    public Integer call() throws IOException {
        new FetchDirectory(from).install();
        print(MemberSeed.seed(from, to, NodeSettings.of(config).journal()));
        return ExitCode.OK;
    }

    private void print(final SeedReport report) {
        out().printf(Locale.ROOT, "log       position %,d to %,d, %.1f MiB copied%n", report.logStart(), report.logEnd(),
            report.bytes() / MIB);
        out().println("snapshot  " + (report.snapshot() < 0 ? "none: the member will replay the log from its beginning"
            : String.format(Locale.ROOT, "position %,d, sequence %,d", report.snapshot(), report.sequence()))
            + (report.passedOver() == 0 ? "" : ", " + report.passedOver() + " newer ones ignored: the journal ends before them"));
        out().printf(Locale.ROOT, "journal   %s%n", report.journalEnd() < report.journalStart()
            ? "begins at sequence " + report.journalStart()
            : "sequence " + report.journalStart() + " to " + report.journalEnd());
    }
}
