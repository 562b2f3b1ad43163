package io.suanpan.node.serve;

import io.suanpan.access.ActJournal;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.http.HttpContext;
import io.suanpan.http.HttpDoor;
import io.suanpan.node.cluster.BackupReports;
import io.suanpan.node.cluster.ClusterGrowth;
import io.suanpan.node.cluster.ClusterUpgrade;
import io.suanpan.node.cluster.HistoryCopy;
import io.suanpan.node.cluster.MemberList;
import io.suanpan.node.cluster.MemberMeters;
import io.suanpan.node.cluster.MemberPlace;
import io.suanpan.node.cluster.MemberView;
import io.suanpan.node.cluster.PurgeRequests;
import io.suanpan.node.cluster.SnapshotRequests;
import io.suanpan.node.cluster.StepDownRequests;
import io.suanpan.node.compose.MemberNode;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.rules.RulesResource;
import io.suanpan.node.rules.RulesWatch;
import io.suanpan.node.sizes.GrowthRefusedException;
import io.suanpan.node.sizes.SizesRequest;
import io.suanpan.node.sizes.SizesResource;
import io.suanpan.node.sizes.TableWatch;
import io.suanpan.node.snapshots.SnapshotResource;
import io.suanpan.node.tasks.TaskNotes;
import io.suanpan.replication.member.ClusterMember;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.tcp.TcpDoor;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Run of a member from the start of its components to their end, on the calling thread. A member that steps down ends
 * one run and begins the next.
 */
final class MemberStay {
    private static final Logger LOG = LoggerFactory.getLogger(MemberStay.class);
    private static final long LOOK_MS = 50;

    private final NodeSettings settings;
    private final Path data;
    private final HttpContext http;
    private final TcpPort tcp;
    private final PrintWriter out;
    private final ShutdownSignal shutdown;
    private final ListeningAddress address;
    private final long startNs = System.nanoTime();
    private final RulesWatch rules = new RulesWatch();
    private int port;
    private boolean ready;
    private MemberPlace place;
    private volatile long recoveryNs;
    private volatile boolean leaves;

    MemberStay(
        final NodeSettings settings, final Path data, final HttpContext http, final TcpPort tcp, final PrintWriter out,
        final ShutdownSignal shutdown) {
        this.settings = settings;
        this.data = data;
        this.http = http;
        this.tcp = tcp;
        this.out = out;
        this.shutdown = shutdown;
        this.address = new ListeningAddress(http);
    }

    /**
     * Begins the first run of the process: prints the member's settings, and handles signals as soon as the server
     * listens.
     */
    void begin() throws IOException, InterruptedException {
        final ClusterMemberContext member = settings.cluster().member();
        if (member.network().embeddedDriver()) {
            ListeningAddress.requireFree(member.members().get(member.memberId()));
        }
        stay(true);
    }

    /** Begins another run after the member has stepped down. */
    void comeBack() throws IOException, InterruptedException {
        stay(false);
    }

    /** Whether the run ended only because the member steps down. */
    boolean isToComeBack() throws InterruptedException {
        return leaves && shutdown.fault() == null && !shutdown.await(0);
    }

    /** Port on which the member listened. */
    int port() {
        return port;
    }

    private void stay(final boolean first) throws IOException, InterruptedException {
        address.requireFree();
        tcp.requireFree();
        try (MemberNode node = MemberNode.open(settings, data, http.keys(), this::onFault)) {
            if (first) {
                tell(node);
            }
            serve(node, first);
        }
    }

    private void tell(final MemberNode node) {
        final StartReport report = new StartReport(out);
        report.header(http.version());
        report.data(data);
        report.member(node.context());
        final TableRows sizes = node.ledger().sizes().rows();
        report.ids(node.ledger(), sizes);
        report.books(sizes);
    }

    private void serve(final MemberNode node, final boolean first) throws IOException, InterruptedException {
        final MemberView view = new MemberView(node, settings.cluster());
        http.standing(view).history(node.member().service()::history).lists(node.member().reads()::lists)
            .resource(MemberView.PATH, view)
            .resource(MemberList.PATH, new MemberList(settings.cluster().httpAddresses()))
            .resource(SnapshotResource.PATH, new SnapshotRequests(node))
            .resource(PurgeRequests.PATH, new PurgeRequests(node, false))
            .resource(PurgeRequests.FORCED_PATH, new PurgeRequests(node, true))
            .resource(StepDownRequests.PATH, new StepDownRequests(node, () -> leaves = true));
        final SizesResource sizes = new SizesResource(view, node.ledger(), new ClusterGrowth(node, settings.cluster().httpAddresses()));
        http.resource(SizesResource.PATH, sizes).resource(RulesResource.PATH,
            new RulesResource(view, node.member()::copies, new ClusterUpgrade(node, view, settings.cluster().httpAddresses())));
        http.resource(HistoryCopy.PATH, new HistoryCopy(node.context().memberId(),
            node.ledger().remembersAll() ? data.resolve(MemberParts.HISTORY) : null, node.member().upkeep()::newestSnapshot));
        addMeters(node, view);
        listen(node, view, sizes, first);
    }

    private void listen(final MemberNode node, final MemberView view, final SizesResource sizes, final boolean first)
        throws IOException, InterruptedException {
        final DiskWatch disk = DiskWatch.begin(data, settings.disk(), http);
        node.client().reportDisk(node.context().memberId(), disk.isBelowReserve());
        final StopNotice notice = new StopNotice(http, shutdown::fault, () -> leaves);
        try (TcpDoor binary = tcp.open(node.commands(), view.durability(), view::takesCommands, http);
            HttpDoor door = new HttpDoor(http, node.commands(), view); notice) {
            address.open(door);
            port = door.port();
            if (first) {
                shutdown.install();
                tcp.report(binary, out);
            }
            out.println("listening at " + address.url(port) + ", waiting for a leader");
            final ClockWatch clock = new ClockWatch(view, LOG::warn);
            final TableWatch tables = new TableWatch(node.ledger().remembersAll(), LOG::warn);
            final ServiceWatch service = new ServiceWatch(LOG::warn, LOG::info);
            final ActJournal acts = new ActJournal(node.commands());
            while (!shutdown.await(LOOK_MS) && !leaves) {
                look(view, node.ledger(), sizes);
                Protection.look(http);
                acts.addChangesOf(http.keys());
                disk.look();
                node.client().reportDisk(node.context().memberId(), disk.isBelowReserve());
                final int fullMember = node.client().fullMember();
                service.look(fullMember < 0 ? null : "member " + fullMember, view, door, binary);
                clock.look();
                tables.look(view.ledger());
            }
            LOG.info("{} at sequence {}", leaves ? "Stepping down" : "Shutting down", view.sequence());
        }
    }

    private void addMeters(final MemberNode node, final MemberView view) throws IOException {
        final ClusterMember member = node.member();
        MemberMeters.of(node, view).forEach(http::meter);
        new NodeMeters(http).role(view::role).results(view, member.reads().results()).ring(settings.cluster().client().ringCommands())
            .history(member.service()::history).recovery(() -> recoveryNs).readOnly(() -> node.client().fullMember() >= 0)
            .tasks(data, () -> TimeUnit.NANOSECONDS.toMillis(member.upkeep().snapshotTimeNs()));
        http.resource(BackupReports.PATH, new BackupReports(new TaskNotes(data)));
    }

    /** Reports changes, and ends the stay if the client cannot continue. */
    private void look(final MemberView view, final LedgerContext ledger, final SizesResource sizes) {
        final Throwable fault = view.fault();
        if (fault != null) {
            onFault(fault);
        }
        if (!ready && view.obstacle() == null) {
            ready = true;
            recoveryNs = System.nanoTime() - startNs;
            out.println("ready at " + address.url(port));
            final Thread thread = new Thread(() -> grow(settings.sizes(ledger.parameters()), view, sizes), "suanpan-grow");
            thread.setDaemon(true);
            thread.start();
        }
        if (ready) { // before that, it replays commands of earlier rules
            rules.look(view.ledger().rules());
        }
        final MemberPlace now = view.place();
        if (now != null && !now.equals(place)) {
            LOG.info("{}", now.after(place));
            place = now;
        }
    }

    /** Enlarges the cluster's tables if this member's settings have larger sizes now, and all members can do it. */
    private static void grow(final TableRows configured, final MemberView view, final SizesResource sizes) {
        final TableRows now = view.ledger().sizes();
        final String ignored = SizesResource.ignored(configured, now);
        if (ignored != null) {
            LOG.info(ignored);
        }
        final TableRows wanted = now.max(configured);
        if (wanted.equals(now)) {
            return;
        }
        try {
            final String obstacle = sizes.obstacle(wanted);
            if (obstacle != null) {
                throw new GrowthRefusedException(obstacle);
            }
            sizes.grow(new SizesRequest(wanted, false));
        } catch (final RuntimeException e) {
            LOG.warn(
                "The settings have larger tables than the cluster: {}. The tables stay as they are. Any member with these settings tries it"
                    + " again when it starts; or run suanpan grow. {}",
                configured, e.getMessage());
        }
    }

    private void onFault(final Throwable fault) {
        LOG.error(
            "THE MEMBER STOPS: {}. The other members continue while they have a majority. Remove the cause, then start this member again.",
            fault.getMessage(), fault);
        shutdown.onFault(fault);
    }
}
