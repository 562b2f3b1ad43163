package io.suanpan.node.cli;

import io.suanpan.backoffice.trial.RulesTrial;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.http.HttpAnswer;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.node.cluster.NodeClient;
import io.suanpan.node.compose.ProgressReport;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.node.rules.RulesResource;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.standalone.compose.NodeEngine;
import io.suanpan.standalone.compose.OpeningException;
import io.suanpan.standalone.watch.ServiceWatch;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan upgrade}: switches a ledger to the newest rules, or shows what they would have changed. */
@Command(name = "upgrade", description = "Switches a node or cluster to the newest rules of this build. Prints one JSON line.",
    footer = {"", "Payments continue during the upgrade. It cannot be undone: afterwards, older builds cannot open the data.",
        "Exit code 1 if nothing was done, for example because a member runs an older build. See docs/operate/upgrade.md."})
public final class UpgradeVerb extends Verb {
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    @Option(names = "--node", paramLabel = "URL",
        description = "The running node or any member of the cluster, such as http://127.0.0.1:8711, instead of a directory.")
    private URI node;

    @Mixin
    private JournalChoice journal;

    @Option(names = "--config", paramLabel = "FILE",
        description = "With --data: settings file (HOCON). Settings that it omits keep their defaults.")
    private Path config;

    @Option(names = "--dry-run",
        description = "Change nothing. Replay the journal in --data under the newest rules, and print each command whose result would have "
            + "been different. The node can keep running.")
    private boolean dryRun;

    @Mixin
    private final WaitOption wait = new WaitOption(60);

    @Override
    public Integer call() throws InterruptedException {
        if (node != null && (dryRun || spec.commandLine().getParseResult().hasMatchedOption("--data"))) {
            throw VerbException.badInput(dryRun ? "--dry-run: reads the journal; name its directory with --data instead of --node"
                : "--data and --node: use only one of them");
        }
        return dryRun ? tryRules() : node == null ? ofDirectory() : ofNode();
    }

    private int tryRules() {
        final RulesTrial.Report report;
        try (ProgressReport progress = progress("replaying")) {
            report = new RulesTrial(journal.files(), SnapshotRange.catalog(journal.data()), out()::println).run(progress);
        }
        out().flush();
        err().printf(Locale.ROOT,
            "The ledger follows the rules of %s.%nReplayed sequences %,d to %,d under version %d. Different results: %,d. %s%n",
            ServiceWatch.describe(report.rules()), report.first(), report.last(), RulesVersion.NEWEST.number(), report.different(),
            report.isSameState() ? "All balances would be the same." : "The books would differ.");
        return ExitCode.OK;
    }

    private int ofDirectory() {
        final Path data = journal.data();
        if (FileLookup.isDirectory(data.resolve(MemberParts.CLUSTER))) {
            throw VerbException.badInput(data + ": belongs to a cluster. Start all members, and name one of them with --node");
        }
        try (NodeEngine engine = openStopped(data, config)) {
            final HttpAnswer answer = new RulesResource(engine.engine().status(), List::of, request -> engine.engine().upgrade())
                .answer(null);
            return print(answer.status(), new String(answer.body(), StandardCharsets.UTF_8));
        } catch (final OpeningException e) {
            if (e.getCause() instanceof DirectoryInUseException) {
                throw VerbException.failed(e.getMessage() + ". Name a running node with --node", e);
            }
            throw e;
        }
    }

    private int ofNode() throws InterruptedException {
        final HttpResponse<String> response = new NodeClient().post(node, RulesResource.PATH, wait.start(spec),
            () -> node + " to switch its rules");
        if (response.statusCode() == NOT_FOUND) {
            throw VerbException.failed(node + " runs an older build: install the new one there first", null);
        }
        return print(response.statusCode(), response.body());
    }

    private int print(final int status, final String line) {
        out().print(line);
        return status == OK ? ExitCode.OK : ExitCode.FAILED;
    }
}
