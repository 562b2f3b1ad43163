package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.cluster.MemberSettings;
import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.measure.StageUse;
import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.Answers;
import io.suanpan.benchmarks.run.JavaCommand;
import io.suanpan.benchmarks.run.OrderSettings;
import io.suanpan.benchmarks.run.OrderTarget;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.Via;
import io.suanpan.client.Account;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.node.cluster.ClusterNodes;
import io.suanpan.node.cluster.MemberReport;
import io.suanpan.node.config.TimeoutsName;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.seal.ClusterSecret;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;

/**
 * Standalone node or cluster, with the settings and JVM options of a user's node. The run opens its accounts, fills its memory and reads
 * its books through the Java client, which talks to the leader. The measured clients use the port and the way that the run is about.
 */
public final class OrderNodes implements OrderTarget {
    /** Longer than any pause of an overloaded machine, so that every command has a known outcome. */
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Pattern HISTORY_METRIC = Pattern.compile("(?m)^suanpan_history_(\\w+) (\\S+)");
    private static final int DEFAULT_HOLDS = 1_000_000;
    /** The default of a node that other machines can reach. */
    private static final String WARM_UP = "node.warm-up = 20 s";
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long BETWEEN_LOOKS_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final RunSettings settings;
    private final ClientRequests requests;
    /** The leader is the first. */
    private final List<NodeProcess> nodes;
    /** Null = the measured clients use the TCP port. */
    private final HttpConnections http;
    private final Answers answers = new Answers();
    /** Receiver of the sequences of answers; null = none. */
    private volatile LongConsumer watcher;
    /** This and the next field change only while no load runs. */
    private SuanpanClient client;
    private Callers callers;

    private OrderNodes(final RunSettings settings, final List<NodeProcess> nodes) {
        this.settings = settings;
        this.requests = new ClientRequests(settings.orders(), settings.ids());
        this.nodes = nodes;
        this.http = settings.via() == Via.HTTP ? new HttpConnections(leader().http()) : null;
        connect();
    }

    /** Starts the nodes of a run, and waits until they take commands. */
    public static OrderNodes start(final RunSettings settings, final TimeoutsName patience) throws IOException {
        return start(settings, patience, settings.orders().program());
    }

    /** Starts them with a launcher; null = with this build. */
    static OrderNodes start(final RunSettings settings, final TimeoutsName patience, final Path program) throws IOException {
        final List<NodeProcess> nodes = new ArrayList<>();
        try {
            final String secret = settings.members() == 0 ? ""
                : secret(settings.directory().resolve("cluster.pem").toAbsolutePath(), program);
            final RunCertificate tls = settings.via() == Via.TLS ? RunCertificate.create(settings.directory()) : null;
            for (int id = 0; id < Math.max(1, settings.members()); id++) {
                final Path file = Files.writeString(settings.directory().resolve("node-" + id + ".conf"),
                    secret + config(settings, id, patience) + (tls == null ? "" : tls.setting()));
                nodes.add(new NodeProcess(program == null ? JavaCommand.shipped() : List.of(program.toString()), file, tls));
            }
            for (final NodeProcess node : nodes) {
                node.awaitReady();
            }
            if (settings.members() > 0) {
                Collections.swap(nodes, 0, await(nodes, all -> all.stream().anyMatch(MemberReport::leads)).stream()
                    .filter(MemberReport::leads).findFirst().orElseThrow(() -> new IOException("the cluster has no leader")).member());
            }
            return new OrderNodes(settings, nodes);
        } catch (final IOException | RuntimeException e) {
            stop(nodes);
            throw e;
        }
    }

    /** Setting of a new secret, as a user's cluster has one. Empty = the other build cannot create one, so it does not encrypt. */
    private static String secret(final Path file, final Path program) throws IOException {
        Files.deleteIfExists(file);
        if (program == null) {
            ClusterSecret.create(file);
        } else {
            new ProcessBuilder(program.toString(), "cluster", "secret", file.toString()).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().onExit().join();
        }
        return Files.exists(file) ? MemberSettings.naming(file) : "";
    }

    /** The only node, or the leader. */
    NodeProcess leader() {
        return nodes.get(0);
    }

    /** Settings file of a node. */
    static String config(final RunSettings settings, final int id, final TimeoutsName patience) {
        return configWithoutPorts(settings, id, patience) + "\nhttp.port = 0\ntcp.port = 0\n";
    }

    static String configWithoutPorts(final RunSettings settings, final int id, final TimeoutsName patience) {
        final OrderSettings orders = settings.orders();
        final List<String> lines = new ArrayList<>();
        if (!orders.lanes().isEmpty() && settings.warmupSeconds() > 0) {
            lines.add(WARM_UP);
        }
        if (orders.config() != null) {
            lines.add("include required(file(" + quoted(orders.config().toAbsolutePath()) + "))");
        }
        lines.addAll(List.of("node.data = " + quoted(settings.nodeDirectory(id).toAbsolutePath()),
            "ledger.accounts = " + settings.population().accounts(), "ledger.transfers = " + settings.retained()));
        if (settings.retained() < DEFAULT_HOLDS) { // a small run needs little memory
            lines.add("ledger.holds = " + settings.retained());
        }
        if (settings.intervalNs() > 0) {
            lines.add("node.entry-interval = " + settings.intervalNs() + " ns");
        }
        if (patience != TimeoutsName.DEFAULT) {
            lines.add("cluster.timeouts = " + patience);
        }
        if (settings.members() == 0) {
            lines.add("node.durability = " + settings.promise());
        } else {
            lines.addAll(List.of("cluster.durability = " + quoted(settings.promise()), "cluster.member-id = " + id,
                MemberAddress.local(settings.members(), MemberSettings.anyBasePort()).stream().map(member -> quoted(member.ingress()))
                    .collect(Collectors.joining(", ", "cluster.members = [", "]"))));
        }
        return String.join("\n", lines) + '\n';
    }

    static String quoted(final Object value) {
        return '"' + value.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Asks the members until their reports meet a condition, or for a time after their last progress. Returns the last reports. */
    private static List<MemberReport> await(final List<NodeProcess> nodes, final Predicate<List<MemberReport>> condition) {
        final ClusterNodes cluster = new ClusterNodes(
            nodes.stream().map(node -> URI.create("http://" + node.http().getHostString() + ':' + node.http().getPort())).toList());
        long deadline = System.nanoTime() + PATIENCE_NS;
        List<MemberReport> reports = cluster.ask().nodes();
        final long end = reports.stream().mapToLong(MemberReport::sequence).max().orElseThrow(); // checkpoints go on for ever
        while (!condition.test(reports) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(BETWEEN_LOOKS_NS);
            final long before = applied(reports);
            reports = cluster.ask().nodes();
            if (applied(reports) > before && applied(reports) <= end) {
                deadline = System.nanoTime() + PATIENCE_NS;
            }
        }
        return reports;
    }

    /** Sequence of the member that is furthest behind. */
    private static long applied(final List<MemberReport> members) {
        return members.stream().mapToLong(MemberReport::sequence).min().orElseThrow();
    }

    /** Directs all clients to the leader. */
    private void connect() {
        CloseHelper.closeAll(callers, client);
        client = leader().connect().within(DEADLINE);
        callers = new Callers(() -> new ClientCaller(client, requests));
    }

    @Override
    public Submitter clients(final LoadShape shape) {
        return http != null ? http : shape.isWaiting() ? callers : this;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // answer() has every failure
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        final int count = batch.count();
        requests.send(client, batch).whenComplete((reply, failure) -> answer(handler, count, reply, failure));
        return Submission.ACCEPTED;
    }

    /** Handlers expect one thread; the client may use several. */
    private synchronized void answer(final ResultHandler handler, final int count, final ClientRequests.Reply reply,
        final Throwable failure) {
        if (failure != null) {
            handler.onUnknown(failure);
            return;
        }
        final LongConsumer sequences = watcher;
        if (sequences != null && reply.sequence() > 0) {
            sequences.accept(reply.sequence());
        }
        reply.results().accept(answers.begin(count));
        handler.onResults(answers.results());
    }

    @Override
    public State state() throws IOException {
        return new State(leader().sequence(), 0, 0);
    }

    @Override
    public void setFees() throws IOException {
        try {
            final Outcome outcome = settings.orders().byRule() ? client.execute(LoadOrder.clientRule(settings.orders().legs())) : null;
            if (outcome != null && outcome.status() != Outcome.Status.SUCCEEDED) {
                throw new IOException("the node did not take the fee rule: " + outcome);
            }
        } catch (final IllegalArgumentException e) {
            throw new IOException("the node has no fee rules (" + e.getMessage() + "); use --fees legs", e);
        }
    }

    /** A node of another build may have no search in its TCP port, so it is asked for the id that follows from the number. */
    @Override
    public boolean finds(final LoadOrder order) {
        if (settings.orders().isOrderCall()) {
            final OrderRecord found = client.execute(requests.read(order));
            return found != null && found.payer() == order.customer() && found.payee() == order.merchant()
                && found.captured() == order.amount();
        }
        final boolean isSearch = settings.ids() == IdKind.NUMBERS && settings.orders().program() == null;
        final List<Transfer> legs = isSearch ? client.execute(Transfer.search(LoadOrder.number(order.id())))
            : List.of(client.execute(Transfer.read(requests.ledgerId(order.id()))));
        return legs.size() == (isSearch ? settings.orders().legs() : 1) && legs.stream().allMatch(leg -> leg.result() == Reason.OK)
            && legs.get(0).debitAccountId() == order.customer() && legs.get(0).creditAccountId() == order.merchant()
            && legs.get(0).amount() == order.amount();
    }

    /**
     * Kills the only node, or a follower. Each journal entry names the digest of the live ledger before it, and a node whose replay
     * has another does not start. So one more entry, of a read, covers the last order.
     */
    @Override
    public void restart(final Report report) throws IOException {
        client.execute(Account.read(LoadOrder.FEE_ACCOUNT));
        final long sequence = state().sequence();
        final int last = nodes.size() - 1;
        final boolean warmsUp = settings.orders().hasCurve() && settings.orders().program() == null && settings.members() == 0
            && settings.warmupSeconds() > 0;
        final NodeProcess node = nodes.get(last).killAndStart(warmsUp ? WARM_UP : "");
        nodes.set(last, node);
        node.awaitReady();
        if (settings.members() == 0) {
            report.put("restart_open_ms", 1e3 * node.openSeconds());
        } else {
            await(nodes, all -> all.stream().allMatch(member -> member.sequence() >= sequence && member.obstacle() == null));
        }
        report.put("restart_ready_ms", 1e3 * node.ageSeconds());
        final long replayed = settings.members() == 0 ? node.sequence() : applied(await(nodes, all -> true));
        report.check("after kill -9, replayed with the same digests", replayed >= sequence, "sequence " + replayed + " ≥ " + sequence);
        if (last == 0) {
            connect();
        }
    }

    @Override
    public Map<String, Long> historyMetrics() throws IOException {
        return HISTORY_METRIC.matcher(leader().get("/metrics")).results()
            .collect(Collectors.toMap(line -> line.group(1), line -> (long) Double.parseDouble(line.group(2))));
    }

    @Override
    public void expectPauses() {
        nodes.forEach(NodeProcess::expectPauses);
    }

    @Override
    public void watchAnswers(final LongConsumer sequences) {
        watcher = sequences;
    }

    @Override
    public List<ProcessHandle> servers() {
        return nodes.stream().map(NodeProcess::handle).toList();
    }

    @Override
    public Supplier<Map<String, Double>> meterProcesses() {
        final long beforeNs = ThreadTimes.cpuNs(leader().handle());
        return () -> Map.of(settings.members() == 0 ? "node" : "leader", (double) (ThreadTimes.cpuNs(leader().handle()) - beforeNs));
    }

    @Override
    public Supplier<StageUse> meterStages() {
        final NodeCounters before = settings.members() == 0 ? NodeCounters.read(leader()) : null; // members have other threads
        return () -> {
            final NodeCounters after = before == null ? null : NodeCounters.read(leader());
            return after == null ? StageUse.UNKNOWN : after.since(before);
        };
    }

    @Override
    public boolean isRunning() {
        return nodes.stream().allMatch(NodeProcess::isRunning);
    }

    @Override
    public void check(final Report report) {
        if (settings.members() > 0) {
            final List<String> states = states(await(nodes, OrderNodes::agree));
            report.check("all members in one state", states.size() == 1, String.join(", ", states));
        }
    }

    private static boolean agree(final List<MemberReport> members) {
        return states(members).size() == 1;
    }

    private static List<String> states(final List<MemberReport> members) {
        return members.stream().map(member -> member.fault() != null ? member.node() + " " + member.fault()
            : "digest " + member.digest() + " at " + member.sequence()).distinct().toList();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(http, callers, client, () -> stop(nodes));
    }

    private static void stop(final List<NodeProcess> nodes) {
        nodes.forEach(node -> node.handle().destroy());
        nodes.forEach(NodeProcess::close);
    }
}
