package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.run.OrderTarget;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.benchmarks.run.TailRun;
import io.suanpan.benchmarks.run.Target;
import io.suanpan.benchmarks.tail.EmbeddedClientLane;
import io.suanpan.benchmarks.tail.EmbeddedLane;
import io.suanpan.benchmarks.tail.Lane;
import io.suanpan.benchmarks.tail.Sales;
import io.suanpan.benchmarks.tail.SocketLane;
import io.suanpan.benchmarks.tail.TargetLane;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.node.config.TimeoutsName;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;

/** Servers and connections of the lanes of {@code --tail}. For one use, by one thread. */
public final class TailLanes implements TailRun.Track, AutoCloseable {
    /** Threads of a lane whose callers wait for each answer. */
    private static final int CALLERS = 16;

    private final RunSettings settings;
    private final Sales sales;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final Map<String, Lane> lanes = new LinkedHashMap<>();
    private OrderTarget own;

    public TailLanes(final RunSettings settings) {
        this.settings = settings;
        this.sales = new Sales(settings.population().accounts(), settings.seed());
    }

    /** Starts and fills all servers. The factory starts a cluster that only echoes. */
    public void open(final TailRun run, final boolean isEmbedded, final Target.Factory echoCluster)
        throws IOException, InterruptedException {
        own = keep(isEmbedded ? new EmbeddedOrders(settings) : OrderNodes.start(settings, TimeoutsName.PATIENT, null));
        run.fill(settings, own);
        for (final String name : settings.orders().lanes()) {
            lanes.put(name, switch (name) {
                case "execute", "spin" -> new EmbeddedLane(((EmbeddedOrders) own).engine(), name.equals("spin"), sales);
                case "echo" -> settings.members() == 0 ? keep(new SocketLane(keep(new TcpEcho(settings)).connect(), true, sales))
                    : new TargetLane(keep(echoCluster.open(settings)), 1, sales);
                case "socket" -> keep(SocketLane.toNode(leader().tcp(), sales));
                case "client" -> isEmbedded ? new EmbeddedClientLane(keep(((EmbeddedOrders) own).client()), sales)
                    : clientLane(keep(leader().connect()));
                case "direct" -> clientLane(keep(leader().connect()).directCallbacks());
                case "http" -> new TargetLane(keep(new HttpConnections(leader().http())), 1, sales);
                default -> otherServer(name, run);
            });
        }
    }

    @Override
    public Map<String, Lane> lanes() {
        return lanes;
    }

    @Override
    public List<String> ownLanes() {
        return lanes.keySet().stream().filter(name -> own instanceof OrderNodes && name.matches("socket|client|direct|http")).toList();
    }

    @Override
    public ProcessHandle node() {
        return own.servers().get(0);
    }

    @Override
    public double metric(final String name) throws IOException {
        return own instanceof OrderNodes ? leader().get("/metrics").lines().filter(line -> line.startsWith(name + ' '))
            .mapToDouble(line -> Double.parseDouble(line.substring(name.length()))).sum() : 0;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(opened);
    }

    private NodeProcess leader() {
        return ((OrderNodes) own).leader();
    }

    private Lane otherServer(final String name, final TailRun run) throws IOException, InterruptedException {
        final RunSettings other = settings.of(name.equals("other") ? settings.engine() : name, name);
        final OrderTarget target = keep(switch (name) {
            case "redis" -> new Redis(other.directory(), other.population().accounts());
            case "postgresql" -> new Postgres(settings.directory()); // it runs as another user, who gets only this directory
            default -> OrderNodes.start(other, TimeoutsName.PATIENT);
        });
        run.fill(other, target);
        return target instanceof OrderNodes nodes ? keep(SocketLane.toNode(nodes.leader().tcp(), sales))
            : new TargetLane(target, CALLERS, sales);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the turn hears of every end
    private Lane clientLane(final SuanpanClient client) {
        return (turn, call) -> client.submit(OrderCommand.pay(Long.toString(sales.number()), sales.customer(), sales.merchant(),
            Sales.AMOUNT).rule(LoadOrder.RULE).scope(Sales.SCOPE)).whenComplete((outcome, failure) -> {
                if (failure == null && outcome.status() == Outcome.Status.SUCCEEDED) {
                    turn.onPaid(call);
                } else {
                    turn.onFailure(failure == null ? outcome : failure);
                }
            });
    }

    private <T extends AutoCloseable> T keep(final T resource) {
        opened.push(resource);
        return resource;
    }
}
