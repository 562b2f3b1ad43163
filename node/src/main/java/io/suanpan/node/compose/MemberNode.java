package io.suanpan.node.compose;

import io.suanpan.access.AccessKey;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.host.CommandSource;
import io.suanpan.engine.host.Resend;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.history.DiskHistory;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.roster.Peers;
import io.suanpan.replication.client.AeronSessions;
import io.suanpan.replication.client.ClientState;
import io.suanpan.replication.client.ClusterClient;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.ClusterMember;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.member.NetworkContext;
import io.suanpan.replication.member.SnapshotRange;
import io.suanpan.replication.service.FaultHandler;
import io.suanpan.replication.wire.DiskNotice;
import io.suanpan.replication.wire.EgressMessage;
import io.suanpan.settings.SettingsException;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.HeapNeed;
import io.suanpan.standalone.compose.JournalTrim;
import io.suanpan.standalone.compose.OpeningException;
import io.suanpan.standalone.compose.OwnParts;
import io.suanpan.standalone.compose.ThreadPinning;
import io.suanpan.standalone.config.ThreadPlan;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * Running cluster member, and the client that sends the commands of its ports to the leader.
 *
 * <p>One thread must open and close it, and it must not be one of the member's threads. It closes in this order: the
 * client, which answers the batches in flight; its sessions; the member, whose journal then has everything that it
 * applied.
 */
public final class MemberNode extends WatchedNode {
    /** Heartbeat timeouts, of at least a second each, for which a ready member may hold up the log. */
    private static final int READY_WAIT = 5;

    private final ClusterMemberContext context;
    private final ClusterMember member;
    private final Peers peers;
    private final AeronSessions sessions;
    private final ClusterClient client;
    private final boolean forwards;
    private final List<String> httpAddresses;
    private final long readyLagBytes;
    private final JournalTrim trim;
    /** Null = the books are new, so they have the newest rules. */
    private volatile RulesSwitch rulesSwitch;

    private MemberNode(final NodeSettings settings, final ClusterMemberContext context, final ClusterMember member,
        final AeronSessions sessions, final Peers peers) {
        super(member.host(), context.durability().text(), context.service().ledger(), context.directory(), settings.disk());
        this.context = context;
        this.member = member;
        this.sessions = sessions;
        this.peers = peers;
        member.host().maxDaysAhead(settings.engine()::maxDaysAhead);
        this.forwards = settings.cluster().forward();
        this.httpAddresses = settings.cluster().httpAddresses();
        this.readyLagBytes = settings.cluster().readyLagBytes();
        this.client = new ClusterClient(settings.cluster().client().among(member.threads()), sessions);
        client.report(notice());
        member.host().source(new WayToLeader());
        trim = trim(settings, context.directory(), "member " + context.memberId(), member::journaled);
    }

    /** Source of ordered commands: the client of the leader. */
    private final class WayToLeader implements CommandSource {
        @Override
        public Submission submit(final CommandBatch batch, final ResultHandler handler) {
            if (peers.siteRefusal() != null && (peers.isSiteReplaced() || Resend.areChanges(batch.operations()))) {
                return Submission.READ_ONLY;
            }
            return holdsPayments() && Resend.areChanges(batch.operations()) ? Submission.OVERLOADED : client.submit(batch, handler);
        }

        @Override
        public Submission read(final CommandBatch batch, final ResultHandler handler) {
            // Before its first command, a ledger need not have the cluster's rules.
            final boolean isKnown = host().progress().commands() > 0 && host().rules().has(RuleChange.READS_TAKE_NO_SEQUENCE);
            return isKnown && !peers.isSiteReplaced() ? client.read(batch, handler) : submit(batch, handler);
        }

        @Override
        public boolean follows() {
            return !leads();
        }

        @Override
        public boolean isOpen() {
            return client.status().state() != ClientState.CLOSED;
        }

        @Override
        public Throwable fault() {
            return client.status().fault();
        }

        @Override
        public long overloaded() {
            return client.status().overloaded();
        }

        @Override
        public long inFlight() {
            return client.status().inFlight();
        }

        /** A follower shows the leader's time, because commands carry that. The leader's is never behind its last command. */
        @Override
        public long timeNs() {
            final long own = member.clock().nanoTime();
            return leads() ? Math.max(own, status().ledger().timestamp()) : own;
        }
    }

    /**
     * Starts a member. From now on it takes part in the cluster, and recovers its log in the background.
     *
     * @param settings      all other settings
     * @param directory     directory for this member only
     * @param keys          keys with which clients open sessions
     * @param onFault       called on one of the member's threads when the cluster has ended this member, or when it
     *                      cannot join
     * @return the member
     * @throws OpeningException if it cannot be started; nothing stays open
     */
    public static MemberNode open(final NodeSettings settings, final Path directory, final Keys keys, final Consumer<Throwable> onFault) {
        return open(settings, directory, keys, onFault, FaultHandler.HALT);
    }

    /** As the other {@code open}, with a handler for the faults that must end the process unless the books are scratch. */
    public static MemberNode open(final NodeSettings settings, final Path directory, final Keys keys, final Consumer<Throwable> onFault,
        final FaultHandler onFatal) {
        return open(settings, directory, keys, onFault, onFatal, Peers.NONE);
    }

    /** As the other {@code open}, for a member that asks the others. */
    public static MemberNode open(final NodeSettings settings, final Path directory, final Keys keys, final Consumer<Throwable> onFault,
        final FaultHandler onFatal, final Peers peers) {
        requireOwnKey(keys);
        try {
            final LedgerContext ledger = ledger(settings, directory);
            final ClusterMemberContext context = settings.cluster().member().directory(directory)
                .onTermination(() -> onFault.accept(new IllegalStateException("the cluster has ended this member")))
                .onOutOfReach(onFault::accept).mayConnect(peers::mayConnect).yieldsToOtherSite(() -> peers.siteRefusal() != null)
                .journal(settings.journal().durability(Durability.PROCESS).closeAfterMs(settings.archiveAfterMs()));
            final long reserveBytes = settings.disk().reserveBytes();
            follow(settings.threads(), context.network());
            context.upkeep().roomBytes(() -> directory.resolve(MemberParts.ARCHIVE).toFile().getUsableSpace() - reserveBytes);
            context.service().ledger(ledger).keys(keys).faultHandler(onFatal).history(history(settings, ledger, directory))
                .copiedBytes(settings.snapshot().copiedBytes()).obstacleToNewBooks(settings.obstacleToNewBooks());
            return join(context, settings, peers);
        } catch (final DirectoryInUseException e) {
            throw new OpeningException(e.getMessage(), e);
        } catch (final UncheckedIOException e) {
            throw new OpeningException(e.getMessage() + ": " + e.getCause().getMessage(), e);
        }
    }

    /** Lets the threads of a member or a standby follow a plan. */
    static void follow(final ThreadPlan plan, final NetworkContext network) {
        network.idleStrategy(plan.idleStrategy()).cores(new ThreadPinning(), plan.pins());
    }

    /** Refuses at once what {@link #open} would refuse, because a member can wait for a long time before that. */
    public static void check(final NodeSettings settings, final Path directory, final Keys keys) {
        requireOwnKey(keys);
        final ClusterFiles files = new ClusterFiles(directory);
        if (!NodeSettings.OWN_KEY.isEmpty() && !keys.areNeeded() && (!files.exist() || files.isCopy())) { // it cannot know that it had keys
            throw new SettingsException("keys.file: " + settings.keys(directory).path() + " has no keys, but SUANPAN_KEY is set. This new"
                + " member would let every client in. Copy the cluster's file of keys there; if it has none, unset SUANPAN_KEY", null);
        }
        ledger(settings, directory);
        Conversion.requireConverted(directory);
    }

    /** A member sends the commands of all its clients to the leader, so its own key must allow everything. */
    private static void requireOwnKey(final Keys keys) {
        if (lacksOwnKey(keys)) {
            throw new OpeningException("this member has keys, so it needs one itself. Set SUANPAN_KEY to a valid key with the role operate"
                + ", no rate limit and no expiry (docs/operate/security.md)", null);
        }
    }

    /** Whether the node has keys, and none of them lets this member send the commands of its clients. */
    public static boolean lacksOwnKey(final Keys keys) {
        final AccessKey own = keys.find(NodeSettings.OWN_KEY);
        return own.fault() != null || own.role() != Role.OPERATE || own.rate() > 0 || own.expiresAt() != null;
    }

    /** Ledger of a member or a standby in a directory, if it fits into the heap. */
    public static LedgerContext ledger(final NodeSettings settings, final Path directory) {
        EngineOpening.requireMigrated(directory);
        OwnParts.requireOfCluster(directory, settings.archiveTo());
        final LedgerContext ledger = settings.clusterLedger(JournaledParameters.read(directory));
        HeapNeed.require(ledger, Runtime.getRuntime().maxMemory());
        return ledger;
    }

    /** Opener of the history in a directory; null = the ledger has none. */
    public static Supplier<RecordHistory> history(final NodeSettings settings, final LedgerContext ledger, final Path directory) {
        return !ledger.remembersAll() ? null
            : () -> OwnParts.own(new DiskHistory(EngineOpening.history(settings, ledger, directory)), directory);
    }

    static MemberNode join(final ClusterMemberContext context, final NodeSettings settings, final Peers peers) {
        final ClusterMember member = ClusterMember.launch(context);
        AeronSessions sessions = null;
        try {
            sessions = new AeronSessions(settings.cluster().sessions(context.members(), context.members().get(context.memberId()).host())
                .aeronDirectory(member.aeronDirectory()).driverClock(member.driverClock()).egressStream(EgressMessage.MEMBER_STREAM)
                .ipcWhile(context.network().embeddedDriver() ? member::leads : () -> false));
            return new MemberNode(settings, context, member, sessions, peers);
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietCloseAll(sessions, member);
            throw e;
        }
    }

    /** Settings of the member, read-only. */
    public ClusterMemberContext context() {
        return context;
    }

    /** The member, open until this is closed. */
    public ClusterMember member() {
        return member;
    }

    /** Client that sends commands to the leader, open until this is closed. */
    public ClusterClient client() {
        return client;
    }

    /** Lets the member take part in the switch to the newest rules. Call it before the member takes commands. */
    public RulesSwitch switchingRules() {
        rulesSwitch = new RulesSwitch(this);
        return rulesSwitch;
    }

    private boolean holdsPayments() {
        return rulesSwitch != null && rulesSwitch.holdsPayments();
    }

    /** Archiving and deletion of old journal files. */
    public JournalTrim trim() {
        return trim;
    }

    /** HTTP addresses of all members, by member id; empty = they are not set. */
    public List<String> httpAddresses() {
        return httpAddresses;
    }

    @Override
    public void look(final long refusals) {
        super.look(refusals);
        client.report(notice());
    }

    /** A full disk makes the cluster read-only only if the others cannot pay without this member. Otherwise it leaves. */
    private int notice() {
        if (disk().isBelowReserve() && !peers.canPayAlone()) {
            return context.memberId();
        }
        return peers.siteRefusal() == null ? DiskNotice.NONE : DiskNotice.OTHER_SITE;
    }

    @Override
    public String fullDisk() {
        final int full = disk().isBelowReserve() ? context.memberId() : client.fullMember();
        return full == DiskNotice.NONE ? null : "member " + full;
    }

    @Override
    public boolean isReadOnly() {
        return peers.siteRefusal() != null || super.isReadOnly();
    }

    @Override
    public String readOnlyCause() {
        return Objects.requireNonNullElseGet(peers.siteRefusal(), super::readOnlyCause);
    }

    @Override
    public String role() {
        return member.role();
    }

    @Override
    public boolean takesCommands() {
        return forwards || leads();
    }

    @Override
    public long answeredSequence() {
        return client.status().lastSequence();
    }

    /** Member id of the leader; negative = unknown. */
    public int leaderId() {
        final int told = member.service().leaderMemberId();
        return told >= 0 ? told : client.status().leaderMemberId(); // after a start from a snapshot, only the next term tells it
    }

    /** A follower knows the current leader only while it has a session with it. */
    @Override
    public String leader() {
        final int leader = leaderId();
        final boolean isKnown = client.status().state() == ClientState.CONNECTED && leads() == (leader == context.memberId());
        return isKnown && leader >= 0 && leader < httpAddresses.size() ? httpAddresses.get(leader) : null;
    }

    @Override
    public String obstacle() {
        final String obstacle = clusterObstacle();
        if (obstacle != null) {
            return obstacle;
        }
        final String refusal = peers.siteRefusal();
        if (refusal != null) {
            return refusal;
        }
        if (peers.hasRivalSite() && host().lineage().isClosed()) {
            return "a site that has replaced this one runs with the same books. Use that one, or stop it before you open these";
        }
        return holdsPayments() ? "it waits for the other members, to switch to the newest rules" : super.obstacle();
    }

    /** Reason why this member does not follow its cluster; null = it does. */
    String clusterObstacle() {
        return switch (client.status().state()) {
            case CONNECTED -> ownObstacle();
            case AWAITING_LEADER -> "an election is in progress, or the leader cannot be reached; commands wait";
            case CLOSED -> "it is shutting down";
            case DISCONNECTED, CONNECTING -> "no leader was found yet; commands wait";
        };
    }

    private String ownObstacle() {
        if (!member.hasJoined()) {
            return "it is catching up with the cluster, or an election is in progress";
        }
        final long waitNs = member.watch().pulse().waitNs();
        if (waitNs > READY_WAIT * Math.max(context.timeouts().heartbeatTimeoutNs(), TimeUnit.SECONDS.toNanos(1))) {
            return "its disk or its ledger has held up the log for " + TimeUnit.NANOSECONDS.toSeconds(waitNs) + " s";
        }
        final long stalledNs = member.watch().stalledNs();
        if (stalledNs > 0) {
            return "it has seen no commit for " + TimeUnit.NANOSECONDS.toSeconds(stalledNs)
                + " s. Check the disks and the network of this member, the leader and the others";
        }
        if (!leads() && member.watch().losesLargePackets(leaderId())) {
            return "it cannot exchange large packets with the leader. Check whether its network carries packets of cluster.mtu-bytes";
        }
        final long lag = member.lagBytes();
        return lag <= readyLagBytes ? null
            : "it is " + lag + " bytes behind the cluster's log, more than cluster.ready-lag-bytes (" + readyLagBytes + ')';
    }

    @Override
    public void close() {
        CloseHelper.closeAll(trim, client, sessions, member, () -> LineageNote.writeAll(data(), host().lineage()));
    }

    /** Starts the trim of the journal of a member or a standby. */
    static JournalTrim trim(final NodeSettings settings, final Path data, final String role, final LongSupplier journaled) {
        return JournalTrim.watching(settings, data, role, journaled, new ClusterFiles(data), () -> SnapshotRange.oldest(data));
    }
}
