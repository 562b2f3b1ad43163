package io.suanpan.node.cli;

import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.TableRows;
import io.suanpan.node.cluster.NodeClient;
import io.suanpan.node.sizes.SizesRequest;
import java.net.URI;
import java.net.http.HttpResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan grow}: enlarges the ledger's tables of a running node or cluster. */
@Command(name = "grow",
    description = "Enlarges tables of a running node, or of all members of a cluster. Prints the new sizes as one JSON line.",
    footer = {"", "Commands wait while the tables grow; none is lost. Tables cannot shrink.",
        "Exit code 1 if nothing was done, for example because a member has too little memory."})
public final class GrowVerb extends Verb {
    @Option(names = "--accounts", paramLabel = "N", description = "Maximum number of accounts.")
    private int accounts;

    @Option(names = "--transfers", paramLabel = "N", description = "Number of the newest transfers in memory.")
    private int transfers;

    @Option(names = "--holds", paramLabel = "N", description = "Maximum number of open holds.")
    private int holds;

    @Option(names = "--groups", order = Verb.RARE, paramLabel = "N", description = "Maximum number of pairs of ledger and code.")
    private int groups;

    @Option(names = "--closings", order = Verb.RARE, paramLabel = "N", description = "Number of closing balances in memory.")
    private int closings;

    @Option(names = "--velocities", order = Verb.RARE, paramLabel = "N", description = "Maximum number of accounts with velocity limits.")
    private int velocities;

    @Option(names = "--node", paramLabel = "URL", defaultValue = "http://127.0.0.1:8711",
        description = "The running node, or any member of the cluster (default: ${DEFAULT-VALUE}).")
    private URI node;

    @Mixin
    private final WaitOption wait = new WaitOption(60);

    @Override
    public Integer call() throws InterruptedException {
        final TableRows sizes = TableRows.of(this::size);
        if (sizes.equals(TableRows.NONE)) {
            throw usage("a size is missing, for example --accounts 5000000");
        }
        final HttpResponse<String> response = new NodeClient().post(node, new SizesRequest(sizes, false).path(false), wait.start(spec),
            () -> node + " to enlarge its tables");
        out().print(response.body());
        return response.statusCode() < 300 ? ExitCode.OK : ExitCode.FAILED;
    }

    private int size(final LedgerTable table) {
        return switch (table) {
            case ACCOUNTS -> accounts;
            case TRANSFERS -> transfers;
            case HOLDS -> holds;
            case GROUPS -> groups;
            case CLOSINGS -> closings;
            case VELOCITIES -> velocities;
        };
    }
}
