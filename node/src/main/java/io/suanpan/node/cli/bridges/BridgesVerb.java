package io.suanpan.node.cli.bridges;

import io.suanpan.client.BridgeReport;
import io.suanpan.client.Clusters;
import io.suanpan.client.StatementRow;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.client.TrialBalance;
import io.suanpan.client.UnansweredException;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.NodeAddresses;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.text.JsonBytes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan bridges}: compares the bridge accounts of a set of clusters and lists what is under way, or creates the set. */
@Command(name = "bridges", sortOptions = false,
    description = "Checks the bridge accounts between shards, and lists the cross-shard payments in flight.",
    footer = {"", "Exit codes: 0 the bridge accounts match and no payment is overdue, 1 otherwise, 2 wrong usage or a wrong list of "
        + "shards, 5 a shard does not answer."})
public final class BridgesVerb extends Verb {
    private static final int BRIDGE_CODE = 3002;
    private static final int PLACE_LEDGER = 999;
    private static final int MOST_LINES = 100;

    @Option(names = "--cluster", paramLabel = "HOST:PORT,…", required = true,
        description = "TCP ports of the members of one shard. Repeat this option for each shard, in shard order.")
    private List<String> clusters;

    @Option(names = "--create", description = "Make these empty clusters a set of shards. The set and its order are permanent.")
    private boolean creates;

    @Option(names = "--overdue", paramLabel = "SECONDS", defaultValue = "300",
        description = "Time after which a cross-shard payment in flight is overdue (default: ${DEFAULT-VALUE}).")
    private int overdueS;

    @Mixin
    private OutputFormat.Choice output;

    @Option(names = "--wait", order = Verb.RARE, paramLabel = "SECONDS", defaultValue = "10",
        description = "How long to wait for each answer from a shard (default: ${DEFAULT-VALUE}).")
    private int waitS;

    @Override
    public Integer call() {
        if (overdueS < 0) {
            throw usage("--overdue: must be at least 0, is " + overdueS);
        }
        final List<SuanpanClient> clients = new ArrayList<>();
        try {
            clusters.forEach(members -> clients.add(connect(members)));
            if (creates) {
                create(clients);
            }
            final BridgeReport report = BridgeReport.read(clients);
            final long dueNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - TimeUnit.SECONDS.toNanos(overdueS);
            final long overdue = report.underWay().stream().filter(order -> overdueS == 0 || order.sinceNs() < dueNs).count();
            out().append(output.isJson() ? json(report, overdue) : text(report, overdue)).flush();
            return report.mirrors() && overdue == 0 ? ExitCode.OK : ExitCode.FAILED;
        } catch (final IllegalArgumentException | IllegalStateException e) {
            throw VerbException.badInput(e.getMessage().replaceFirst("^clusters", "--cluster"));
        } catch (final UnansweredException e) {
            throw VerbException.failed(e.getMessage().replaceFirst("^clusters", "--cluster"), e);
        } finally {
            clients.forEach(SuanpanClient::close);
        }
    }

    private SuanpanClient connect(final String members) {
        try {
            return NodeAddresses.connect(waitS, members.split(",", -1));
        } catch (final VerbException e) {
            throw VerbException.badInput(e.getMessage().replaceFirst("^--node", "--cluster"));
        }
    }

    /** The rule would look for most owners of a ledger in use elsewhere. */
    private static void create(final List<SuanpanClient> clients) {
        for (int i = 0; i < clients.size(); i++) {
            final List<TrialBalance> groups = clients.get(i).execute(TrialBalance.read());
            if (!groups.isEmpty() && groups.stream().noneMatch(group -> group.code() == BRIDGE_CODE && group.ledger() == PLACE_LEDGER)) {
                throw VerbException.badInput("--cluster: entry " + (i + 1) + " of the list has accounts already; "
                    + "create the set of empty clusters, and import the balances");
            }
            try {
                clients.get(i).execute(Transfer.search("suanpan bridges"));
            } catch (final IllegalArgumentException e) {
                throw VerbException
                    .badInput("--cluster: entry " + (i + 1) + " of the list needs history.enabled = true: " + e.getMessage());
            }
        }
        Clusters.create(clients);
    }

    private String text(final BridgeReport report, final long overdue) {
        final StringBuilder text = new StringBuilder();
        final String flows = "%6s  %4s  %4s  %18s  %18s  %12s%n";
        if (!report.flows().isEmpty()) {
            text.append(String.format(Locale.ROOT, flows, "ledger", "from", "to", "sent", "received", "difference"));
        }
        report.flows().forEach(flow -> text.append(String.format(Locale.ROOT, flows, Integer.toUnsignedString(flow.ledger()), flow.from(),
            flow.to(), flow.sent(), flow.received(), flow.sent() - flow.received())));
        final String orders = "%6s  %4s  %4s  %18s  %-20s  %-11s  %s%n";
        if (!report.underWay().isEmpty()) {
            text.append(String.format(Locale.ROOT, "%n" + orders, "ledger", "from", "to", "under way", "since", "state", "order"));
        }
        report.underWay().stream().limit(MOST_LINES).forEach(order -> text.append(String.format(Locale.ROOT, orders,
            Integer.toUnsignedString(order.ledger()), order.from(), order.to(), order.amount(),
            Instant.ofEpochSecond(TimeUnit.NANOSECONDS.toSeconds(order.sinceNs())), order.isHalfPosted() ? "half posted" : "held",
            order.number() == null ? "" : order.number().replaceAll("\\p{Cc}", "?"))));
        report.oneSided().stream().limit(MOST_LINES).forEach(side -> text.append(String.format(Locale.ROOT,
            "Cluster %d lacks its side of %s, which cluster %d has posted at %s: %d from account %d to %d, id %s%n", side.lacking(),
            side.posting().reference() == null ? "a posting without a number"
                : "order " + side.posting().reference().replaceAll("\\p{Cc}", "?"),
            side.cluster(),
            Instant.ofEpochSecond(TimeUnit.NANOSECONDS.toSeconds(side.posting().timestampNs())), side.posting().amount(),
            side.posting().debitAccountId(), side.posting().creditAccountId(), side.posting().id())));
        return text.append(String.format(Locale.ROOT, "The bridges of %d clusters %s. Under way: %d%s, overdue: %d.%n", clusters.size(),
            report.mirrors() ? "mirror each other" : "DIFFER", report.underWay().size(),
            report.underWay().size() > MOST_LINES ? " (--format json lists all)" : "", overdue)).toString();
    }

    private String json(final BridgeReport report, final long overdue) {
        final JsonBytes json = new JsonBytes(1_024).startObject().name("clusters").plain(clusters.size()).name("mirrored")
            .bool(report.mirrors()).name("overdue").plain(overdue).name("flows").startArray();
        for (final BridgeReport.Flow flow : report.flows()) {
            place(json, flow.ledger(), flow.from(), flow.to()).name("sent").unsigned(flow.sent()).name("received").unsigned(flow.received())
                .endObject();
        }
        json.endArray().name("under_way").startArray();
        for (final BridgeReport.Pending order : report.underWay()) {
            place(json, order.ledger(), order.from(), order.to()).name("amount").unsigned(order.amount()).name("since")
                .text(Instant.ofEpochSecond(0, order.sinceNs()).toString()).name("state")
                .text(order.isHalfPosted() ? "half_posted" : "held");
            if (order.number() != null) {
                json.name("reference").escaped(order.number());
            }
            json.name("holds").startArray();
            for (final int cluster : new int[] {order.from(), order.to()}) {
                order.holds(cluster).forEach(id -> json.startObject().name("cluster").plain(cluster).name("id")
                    .id(id.getMostSignificantBits(), id.getLeastSignificantBits()).endObject());
            }
            json.endArray().endObject();
        }
        json.endArray().name("one_sided").startArray();
        for (final BridgeReport.OneSided side : report.oneSided()) {
            final StatementRow posting = side.posting();
            json.startObject().name("ledger").plain(Integer.toUnsignedLong(posting.ledger())).name("cluster").plain(side.cluster())
                .name("lacking").plain(side.lacking())
                .name("id").id(posting.id().getMostSignificantBits(), posting.id().getLeastSignificantBits()).name("amount")
                .unsigned(posting.amount())
                .name("debit_account_id").unsigned(posting.debitAccountId()).name("credit_account_id").unsigned(posting.creditAccountId());
            if (posting.reference() != null) {
                json.name("reference").escaped(posting.reference());
            }
            json.endObject();
        }
        return json.endArray().endObject().newLine().toString();
    }

    private static JsonBytes place(final JsonBytes json, final int ledger, final int from, final int to) {
        return json.startObject().name("ledger").plain(Integer.toUnsignedLong(ledger)).name("from").plain(from).name("to").plain(to);
    }

    @Override
    public int failureCode(final Throwable failure) {
        return ExitCode.NOT_CHECKED;
    }
}
