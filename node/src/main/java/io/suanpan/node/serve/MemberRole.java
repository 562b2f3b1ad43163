package io.suanpan.node.serve;

import io.suanpan.access.Keys;
import io.suanpan.engine.command.TableRows;
import io.suanpan.http.HttpContext;
import io.suanpan.http.Meter;
import io.suanpan.http.StartingDoor;
import io.suanpan.journal.queue.ChronicleFiles;
import io.suanpan.node.backup.BooksFetch;
import io.suanpan.node.backup.FetchDirectory;
import io.suanpan.node.backup.MemberFetch;
import io.suanpan.node.cluster.ClusterGrowth;
import io.suanpan.node.cluster.HistoryCopy;
import io.suanpan.node.cluster.MemberActs;
import io.suanpan.node.cluster.MemberList;
import io.suanpan.node.cluster.MemberMeters;
import io.suanpan.node.cluster.MemberPlace;
import io.suanpan.node.cluster.MemberView;
import io.suanpan.node.cluster.OfferResource;
import io.suanpan.node.cluster.SiteCalls;
import io.suanpan.node.cluster.SnapshotRetry;
import io.suanpan.node.compose.MemberNode;
import io.suanpan.node.events.EventLog;
import io.suanpan.node.roster.RosterKeeper;
import io.suanpan.node.roster.RosterResource;
import io.suanpan.node.site.SiteResource;
import io.suanpan.node.sizes.SizesRequest;
import io.suanpan.node.sizes.SizesResource;
import io.suanpan.node.snapshots.SnapshotMeters;
import io.suanpan.replication.member.ClusterMember;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.service.FaultHandler;
import io.suanpan.replication.upkeep.OutOfReachException;
import io.suanpan.standalone.notes.TaskNotes;
import io.suanpan.standalone.watch.StandstillWatch;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Role of a cluster member. Its ports open when it may vote; it is ready when there is a leader. To step down, or to take another list of
 * members, it leaves the cluster and comes back. After a fault of the service its state may differ from the other members', so the
 * process ends at once.
 */
public final class MemberRole extends NodeRole {
    private static final Logger LOG = LoggerFactory.getLogger(MemberRole.class);
    private static final long WAIT_MS = 100;

    private final AtomicBoolean hasLeftFull;

    private Run run;
    private volatile RosterKeeper roster;
    private FetchDirectory fetched;
    private volatile MemberFetch fetch;
    private MemberNode node;
    private MemberView view;
    private SizesResource sizes;
    private SnapshotRetry snapshots;
    private SiteCalls calls;
    private MemberPlace place;
    private volatile long awayMs = -1;

    private MemberRole(final AtomicBoolean hasLeftFull) {
        this.hasLeftFull = hasLeftFull;
    }

    /** Creates the roles for the runs of one member. */
    public static Supplier<NodeRole> runs() {
        final AtomicBoolean hasLeftFull = new AtomicBoolean();
        return () -> new MemberRole(hasLeftFull);
    }

    @Override
    boolean awaitTurn(final Run begun, final ShutdownSignal shutdown) throws IOException, InterruptedException {
        run = begun;
        final ClusterMemberContext member = run.settings().cluster().member();
        fetched = new FetchDirectory(run.data());
        fetched.install();
        final Keys keys = run.http().keys();
        MemberNode.check(run.settings(), run.data(), keys);
        keys.whenNeeded(() -> {
            if (MemberNode.lacksOwnKey(keys)) {
                LOG.error("This member now has keys, but none of its own, so the leader will refuse its commands. Restart it with"
                    + " SUANPAN_KEY, a key with the role operate, no rate limit and no expiry (docs/operate/security.md)");
            }
        });
        if (member.network().embeddedDriver()) {
            ListeningAddress.requireFree(member.members().get(member.memberId()));
        }
        roster = RosterKeeper.open(run.settings(), run.data());
        if (hasLeftFull.getAndSet(false)) {
            roster.hasLeftFull();
        }
        fetch = new MemberFetch(roster.settings(), fetched);
        if (!fetched.exists() && roster.mayVote()) {
            return true;
        }
        final StartingDoor door = new ListeningAddress(run.http()).hold(this::progress, this::waiting,
            json -> json.name("has_leader").bool(roster.hasLeader()));
        try (door) {
            ChronicleFiles.loadBeforeShutdown();
            shutdown.install();
            while (!shutdown.await(WAIT_MS)) {
                if (!fetchIfDue(shutdown) && roster.mayVote()) {
                    return true;
                }
            }
            return false;
        }
    }

    private double progress() {
        final BooksFetch running = fetch.running();
        return running == null ? 0 : running.progress();
    }

    /** Detail of the health check before the member votes. Any thread. */
    private String waiting() {
        final BooksFetch running = fetch.running();
        final String activity = running == null ? null : running.activity();
        final String reason = roster.reason();
        if (activity == null) {
            return "it waits until it may vote" + (reason.isEmpty() ? "" : ": " + reason);
        }
        return reason.isEmpty() ? activity : activity + ". It cannot vote yet: " + reason;
    }

    /** Returns false if the member need not or cannot fetch the books now. */
    private boolean fetchIfDue(final ShutdownSignal shutdown) throws IOException, InterruptedException {
        final List<Integer> sources = roster.sources(fetched.exists());
        if (sources.isEmpty() || fetch.obstacle() != null) {
            return false;
        }
        if (fetch.run(sources, roster, shutdown::await)) {
            roster.close();
            fetched.install();
            roster = RosterKeeper.open(run.settings(), run.data());
        }
        return true;
    }

    /** Lets the next run fetch the books if the member is out of reach. Any other fault stops it. */
    private void onFault(final Throwable fault) {
        if (!(fault instanceof OutOfReachException behind)) {
            run.onFault().accept(fault);
            return;
        }
        try {
            final String own = fetch.obstacle();
            final String obstacle = own == null ? roster.fetchObstacle() : own;
            if (obstacle != null) {
                throw new IOException(obstacle);
            }
            fetched.create();
            LOG.warn("This member cannot join: {}", behind.reason());
            awayMs = 0;
        } catch (final IOException e) {
            run.onFault().accept(new IOException(fault.getMessage() + ". It cannot fetch the books of the others: " + e.getMessage()
                + ". Correct that, or empty its directory and seed it from a backup", e));
        }
    }

    @Override
    void open(final Run begun, final Consumer<WatchedNode> opened) throws IOException {
        ChronicleFiles.loadBeforeShutdown();
        node = MemberNode.open(roster.settings(), run.data(), run.http().keys(), this::onFault, FaultHandler.HALT, roster);
        opened.accept(node);
        roster.watch(node.member(), node.ledger(), node.disk()::isBelowReserve, () -> awayMs = 0, node.switchingRules()::onBuilds);
        calls = SiteCalls.ofMember(run.data(), () -> !roster.isSiteReplaced());
        roster.probe(node.context().timeouts().heartbeatTimeoutNs(), node.context().network().mtuBytes(node.context().members()));
        final TableRows rows = node.ledger().sizes().rows();
        run.report().data(run.data());
        run.report().member(node.context());
        run.report().threads(roster.settings().threads());
        run.report().ids(node.ledger(), rows);
        run.report().books(rows);
        offer(run.http());
    }

    private void offer(final HttpContext http) {
        view = new MemberView(node);
        snapshots = new SnapshotRetry(node.context().upkeep().retryNs(), () -> SnapshotRetry.askLeader(node));
        sizes = new SizesResource(node.status(), node.ledger(), new ClusterGrowth(node));
        http.health(view::write).resource(MemberView.PATH, view)
            .resource(MemberList.PATH, new MemberList(node.httpAddresses()))
            .resource(RosterResource.PATH, new RosterResource(roster))
            .resource(SizesResource.PATH, sizes)
            .resource(RulesResource.PATH, new RulesResource(node.status(), node.member()::copies))
            .resource(SiteResource.PATH, new SiteResource(roster.site(), node.context().memberId(), node.context().members().size()))
            .resource(OfferResource.PATH, new OfferResource(run.data(), node.context().members().get(node.context().memberId()),
                node.ledger().parameters(), node.member().upkeep()::logStart))
            .resource(HistoryCopy.PATH, new HistoryCopy(node.context().memberId(),
                node.ledger().remembersAll() ? run.data().resolve(MemberParts.HISTORY) : null, node.member().upkeep()::newestSnapshot));
        new MemberActs(node.member(), this::leave).offer(http, new TaskNotes(run.data()));
        MemberMeters.of(node).forEach(http::meter);
        http.meter(Meter.flag("suanpan_cluster_day_cuts_differ", "1 while another member has another schedule of day-cuts.",
            roster::areDayCutsDifferent));
        http.meter(Meter.gauge("suanpan_cluster_standbys_silent", "Standbys that this member knows, and that have not called for 30 s.",
            () -> roster.site().silent().size()));
        http.meter(
            Meter.gauge("suanpan_cluster_lost_members_refusing", "Members of the lost site that run, and refuse the call to stop paying.",
                calls::refusing));
        SnapshotMeters.of(node.trim()).forEach(http::meter);
        new NodeMeters(http).ring(run.settings().cluster().client().ringCommands());
    }

    private void leave() {
        awayMs = TimeUnit.NANOSECONDS.toMillis(node.context().timeouts().awayNs());
    }

    @Override
    long awayMs() {
        return awayMs;
    }

    @Override
    LongSupplier snapshotMs() {
        return () -> TimeUnit.NANOSECONDS.toMillis(node.member().upkeep().snapshotTimeNs());
    }

    @Override
    String listening(final String url) {
        return "listening at " + url + ", waiting for a leader";
    }

    @Override
    void onReady() {
        try {
            fetched.delete(); // it has joined without them
        } catch (final IOException e) {
            LOG.warn("Cannot delete the books that this member has begun to fetch: {}", e.toString());
        }
        final Thread thread = new Thread(() -> grow(run.settings().sizes(node.ledger().parameters())), "suanpan-grow");
        thread.setDaemon(true);
        thread.start();
    }

    /** Enlarges the cluster's tables if this member's settings have larger sizes now, and all members can do it. */
    private void grow(final TableRows configured) {
        final TableRows now = node.status().ledger().sizes();
        final String ignored = SizesResource.ignored(configured, now);
        if (ignored != null) {
            LOG.info(ignored);
        }
        final TableRows wanted = now.max(configured);
        if (wanted.equals(now)) {
            return;
        }
        try {
            sizes.change(new SizesRequest(wanted, false));
        } catch (final RuntimeException e) {
            LOG.warn(
                "The settings have larger tables than the cluster: {}. The tables stay as they are. Any member with these settings tries it"
                    + " again when it starts; or run suanpan grow. {}",
                configured, e.getMessage());
        }
    }

    /** Reports a new place in the cluster, and ends the run if the client cannot continue. */
    @Override
    void look() {
        final Throwable fault = node.status().fault();
        if (fault != null) {
            run.onFault().accept(fault);
        }
        if (node.member().isStuck() && awayMs < 0) {
            LOG.warn("The ledger was late for a stream of the log, and cannot join it any more. This member starts its parts again");
            awayMs = 0;
        }
        if (node.disk().isBelowReserve() && roster.canPayAlone() && awayMs < 0) {
            LOG.warn("The disk of this member is almost full. It leaves the cluster until it has room again; the others go on paying");
            hasLeftFull.set(true);
            awayMs = 0;
        }
        if (!node.leads() && node.fullDisk() == null) { // a leader follows its schedule
            snapshots.look(node.member().service().failedSnapshots(), node.member().service().snapshots(), System.nanoTime());
        }
        final MemberPlace now = view.place();
        if (now != null && !now.equals(place)) {
            LOG.info("{}", now.after(place));
            place = now;
        }
    }

    @Override
    void tell(final EventLog events) {
        if (!roster.members().equals(events.last("members").get("members"))) {
            events.add("members", Map.of("members", roster.members()));
        }
        if (place != null && !Long.toString(place.term()).equals(events.last("elected").get("term"))) {
            events.add("elected", Map.of("leader", Integer.toString(place.leader()), "term", Long.toString(place.term())));
        }
    }

    @Override
    void close() {
        CloseHelper.closeAll(calls, roster);
    }

    /** Without a leader nothing is due but the threads' cycles, because no restart brings a majority back. */
    @Override
    void watch(final WatchedNode opened, final StandstillWatch watch) {
        final ClusterMember member = node.member();
        final LongSupplier applied = member.service()::logPosition;
        watch.add("the consensus module does not run", () -> true, () -> member.consensusCycles() + applied.getAsLong());
        watch.add("it does not apply the agreed log", () -> member.hasJoined() && member.hasUnapplied(), applied);
        watch.add("it does not catch up with the leader", () -> roster.leaderPosition() > (member.hasJoined() ? applied.getAsLong() : 0),
            () -> applied.getAsLong() + member.writeNs());
        watch.add("it leads, and commits no command", () -> member.hasJoined() && member.leads() && opened.status().inFlight() > 0,
            member::commitPosition);
    }

    @Override
    String stops() {
        return "THE MEMBER STOPS: {}. The other members continue while they have a majority. Remove the cause, then start this member"
            + " again.";
    }
}
