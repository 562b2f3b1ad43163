package io.suanpan.node.cli;

import io.suanpan.backoffice.past.PastBooks;
import io.suanpan.backoffice.past.Until;
import io.suanpan.engine.Node;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.host.Resend;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.compose.ClusterConnection;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.node.config.ClusterSettings;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.exec.BadLineException;
import io.suanpan.node.exec.Script;
import io.suanpan.node.exec.ScriptClock;
import io.suanpan.node.exec.ScriptFailedException;
import io.suanpan.node.roster.RosterFile;
import io.suanpan.replication.client.ClientState;
import io.suanpan.replication.client.ClusterClientStatus;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code suanpan exec}: one line of commands in, one line of results out, in order. */
@Command(name = "exec", description = "Runs commands from JSON lines, and prints one result line for each command.",
    footer = {"", "An invalid line ends the run with exit code 2. The lines before it stay applied.",
        "Without --data there is room for 100,000 accounts, 100,000 open holds and the newest 400,000 transfers. To change this, set "
            + "ledger in --config."})
public final class ExecVerb extends Verb {
    /** Capacities for scripts: a tenth of a node's, so that a short script starts quickly. */
    private static final Map<String, String> TABLES = Map.of(
        "accounts", "100000", "transfers", "400000", "holds", "100000", "velocities", "10000");

    @Option(names = "--data", paramLabel = "DIR",
        description = "Data directory with the journal. Without this option all data is lost at the end.")
    private Path data;

    @Mixin
    private ArchiveChoice archive;

    @Option(names = "--durability", order = Verb.RARE, paramLabel = "LEVEL",
        description = "With --data: process (survives a crash of the process) or disk (fsync before each answer; default).")
    private Durability durability;

    @Option(names = "--config", paramLabel = "FILE",
        description = "Settings file (HOCON). Settings that it omits keep their defaults. The section http has no effect here.")
    private Path config;

    @Option(names = "--from-genesis", order = Verb.RARE, description = "With --data: replay the whole journal, and ignore snapshots.")
    private boolean fromGenesis;

    @Option(names = "--until-sequence", order = Verb.RARE, paramLabel = "N",
        description = "With --data: read the books as they were after this command. Only reads are allowed.")
    private Long untilSequence;

    @Option(names = "--until-time", order = Verb.RARE, paramLabel = "T",
        description = "With --data: read the books as they were at this time. Only reads are allowed.")
    private String untilTime;

    @Option(names = "--cluster", paramLabel = "HOST[:PORT],...",
        description = "Send the commands to this cluster. List its members in the order of their ids, as HOST:PORT (default port: 9100).")
    private String cluster;

    @Option(names = "--resend", order = Verb.RARE,
        description = "Resend commands that were lost in a restore. They run even while the ledger is read-only after recovery.")
    private boolean resend;

    @Mixin
    private final WaitOption wait = new WaitOption(30);

    @Parameters(arity = "0..1", paramLabel = "FILE|-", defaultValue = "-",
        description = "File with the commands; - is standard input (default).")
    private String script;

    @Override
    public Integer call() throws IOException, BadLineException, ScriptFailedException, InterruptedException {
        final ScriptClock clock = new ScriptClock();
        final OutputStream out = new FileOutputStream(FileDescriptor.out);
        final Until until = until();
        try (InputStream in = openScript()) {
            if (cluster != null) {
                runOnCluster(in, out);
            } else if (until == null) {
                run(clock, in, out);
            } else {
                runInPast(until, clock, in, out);
            }
            return ExitCode.OK;
        }
    }

    private void run(final ScriptClock clock, final InputStream in, final OutputStream out)
        throws BadLineException, ScriptFailedException, InterruptedException {
        final NodeSettings settings = NodeSettings.of(config);
        final int maxDaysAhead = settings.engine().maxDaysAhead();
        try (NodeEngine engine = openEngine(settings, clock)) {
            final Node node = new Node(engine.engine(), engine.durability());
            new Script(marking(node), clock, in, out).on(node, maxDaysAhead).stoppedBy(node.status()::fault).run();
        }
    }

    /**
     * Sends the script to a cluster. The answered commands are in the cluster's log, whatever happens to this process.
     */
    private void runOnCluster(final InputStream in, final OutputStream out)
        throws BadLineException, ScriptFailedException, InterruptedException {
        if (data != null || durability != null || fromGenesis || !archive.directories().isEmpty() || until() != null) {
            throw usage("--cluster: can be combined only with --config, --resend and --wait");
        }
        try (ClusterConnection connection = new ClusterConnection(NodeSettings.of(config), members())) {
            awaitLeader(connection.client().status());
            new Script(marking(connection.client()), null, in, out).checking(batch -> DayCuts.markTyped(batch, RulesVersion.NEWEST)).run();
        }
    }

    private Submitter marking(final Submitter target) {
        return resend ? Resend.through(target, 0) : target;
    }

    private void awaitLeader(final ClusterClientStatus client) throws InterruptedException {
        wait.start(spec).await(() -> "the leader of " + cluster,
            "No command was sent. Check that the members run, that --cluster is correct, and that --config names their cluster.secret.",
            () -> client.state() == ClientState.CONNECTED ? client : null);
    }

    private List<MemberAddress> members() {
        try {
            return MemberAddress.parse(cluster, ClusterSettings.DEFAULT_BASE_PORT);
        } catch (final IllegalArgumentException e) {
            throw usage("--cluster: " + e.getMessage());
        }
    }

    private void runInPast(final Until until, final ScriptClock clock, final InputStream in, final OutputStream out)
        throws BadLineException, ScriptFailedException, InterruptedException {
        try (PastBooks books = openPast(until, clock)) {
            clock.set(books.timeNs());
            new Script(books, clock, in, out).on(books.node(), 0).checking(books::requireReads).run();
        }
    }

    private PastBooks openPast(final Until until, final ScriptClock clock) {
        try (ProgressReport progress = progress("replaying")) {
            final NodeSettings settings = NodeSettings.of(config);
            return PastBooks.open(settings.engine().clock(clock), settings::ledger, new JournalFiles(data, archive.directories(), 0),
                SnapshotRange.catalog(data), until,
                progress);
        }
    }

    /** End of the replay; null = the present state. */
    private Until until() {
        if (untilSequence == null && untilTime == null) {
            return null;
        }
        if (data == null || durability != null || fromGenesis || (untilSequence != null && untilTime != null)) {
            throw usage("--until-sequence and --until-time need --data DIR, and cannot be combined with --durability or --from-genesis");
        }
        if (untilSequence == null) {
            return Until.time(TimeText.nanoseconds("--until-time", untilTime));
        }
        if (untilSequence < 0) {
            throw usage("--until-sequence: must not be negative, is " + untilSequence);
        }
        return Until.sequence(untilSequence);
    }

    private NodeEngine openEngine(final NodeSettings settings, final ScriptClock clock) {
        try (ProgressReport progress = progress("recovering")) {
            return opening(settings, clock).progress(progress).open();
        }
    }

    private EngineOpening opening(final NodeSettings settings, final ScriptClock clock) {
        final EngineOpening opening = new EngineOpening(settings).clock(clock);
        if (data == null) {
            if (!archive.directories().isEmpty()) {
                throw usage("--archive needs --data DIR");
            }
            if (durability != null && durability != Durability.MEMORY) {
                throw usage("--durability " + durability.text() + " needs --data DIR");
            }
            return opening.tables(TABLES);
        }
        final Durability level = durability == null ? settings.durability() : durability;
        if (level == Durability.MEMORY) {
            throw usage("--durability memory: cannot be combined with --data");
        }
        new RosterFile(data).refuseStandalone("Use --cluster, or read with --until-sequence");
        return opening.keptIn(data, level).archives(archive.directories()).fromGenesis(fromGenesis);
    }

    private InputStream openScript() throws IOException {
        if (script.equals("-")) {
            return new FileInputStream(FileDescriptor.in);
        }
        final Path file = Path.of(script);
        if (!Files.isReadable(file) || FileLookup.isDirectory(file)) {
            throw VerbException.badInput(file + ": cannot be read");
        }
        return Files.newInputStream(file);
    }
}
