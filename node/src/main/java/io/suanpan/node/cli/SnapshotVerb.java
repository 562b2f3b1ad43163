package io.suanpan.node.cli;

import io.suanpan.node.cluster.NodeClient;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.node.snapshots.SnapshotJson;
import io.suanpan.node.snapshots.SnapshotResource;
import io.suanpan.snapshot.SnapshotOutcome;
import io.suanpan.snapshot.SnapshotOutcome.Kind;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.format.SnapshotFacts;
import io.suanpan.standalone.compose.NodeEngine;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan snapshot}: takes a snapshot of a running node, or of a stopped node's directory. */
@Command(name = "snapshot", description = "Takes a snapshot, and prints the result as one JSON line.",
    subcommands = SnapshotVerb.ListVerb.class,
    footer = {"", "A running node takes snapshots automatically. Exit code 1 if the snapshot failed."})
public final class SnapshotVerb extends Verb {
    @Option(names = "--data", paramLabel = "DIR", defaultValue = "data", description = "Directory of a stopped node (default: ./data).")
    private Path data;

    @Option(names = "--config", paramLabel = "FILE",
        description = "With --data: settings file (HOCON). Settings that it omits keep their defaults.")
    private Path config;

    @Option(names = "--node", paramLabel = "URL", description = "Running node, such as http://127.0.0.1:8711, instead of a directory.")
    private URI node;

    @Mixin
    private final WaitOption wait = new WaitOption(60);

    @Override
    public Integer call() throws InterruptedException {
        return node == null ? ofDirectory() : ofNode();
    }

    private int ofDirectory() {
        try (NodeEngine engine = openStopped(data, config)) {
            final SnapshotOutcome outcome = engine.snapshotter().request().join();
            out().print(new String(SnapshotJson.outcome(outcome, true), StandardCharsets.UTF_8));
            return outcome.kind() == Kind.TAKEN || outcome.kind() == Kind.SKIPPED ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private int ofNode() throws InterruptedException {
        final HttpResponse<String> response = new NodeClient().post(node, SnapshotResource.PATH, wait.start(spec),
            () -> node + " to take the snapshot");
        out().print(response.body());
        return response.statusCode() < 300 ? ExitCode.OK : ExitCode.FAILED;
    }

    /** {@code suanpan snapshot list}: lists snapshots. */
    @Command(name = "list", description = "Lists the snapshots of a directory, newest first.")
    static final class ListVerb extends Verb {
        private static final double MIB = 1 << 20;

        @Option(names = "--data", paramLabel = "DIR", defaultValue = "data", description = "Data directory (default: ./data).")
        private Path data;

        @Option(names = "--check",
            description = "Read each snapshot completely and verify its checksums. Without this option, only its header and its end "
                + "are checked.")
        private boolean check;

        @Mixin
        private OutputFormat.Choice choice;

        @Override
        public Integer call() {
            final List<CatalogEntry> entries = SnapshotRange.catalog(data).list().stream()
                .map(entry -> check ? SnapshotRange.catalog(data).checked(entry) : entry).toList();
            switch (choice.format()) {
                case TEXT -> entries.forEach(entry -> out().println(text(entry)));
                case JSON -> out().print(new String(SnapshotJson.list(entries, null), StandardCharsets.UTF_8));
            }
            return entries.stream().allMatch(entry -> entry.fault() == null) ? ExitCode.OK : ExitCode.FAILED;
        }

        private static String text(final CatalogEntry entry) {
            if (entry.fault() != null) {
                return String.format(Locale.ROOT, "%20s  %s", entry.sequence() == Long.MAX_VALUE ? "unknown" : entry.sequence(),
                    entry.fault().getMessage());
            }
            final SnapshotFacts facts = entry.header().facts();
            return String.format(Locale.ROOT, "%20d  %s  %,.1f MiB, %,d accounts, %,d transfers, %,d holds, digest %016x",
                facts.sequence(), Instant.ofEpochMilli(facts.takenAtMs()), entry.bytes() / MIB, facts.accounts(), facts.transfers(),
                facts.holds(), facts.digest());
        }
    }
}
