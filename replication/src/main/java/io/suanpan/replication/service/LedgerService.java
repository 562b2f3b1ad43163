package io.suanpan.replication.service;

import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.suanpan.access.Role;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.host.BooksMark;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.books.UnbalancedException;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.state.StateException;
import io.suanpan.replication.driver.RestingIdleStrategy;
import io.suanpan.replication.wire.BooksQuestion;
import io.suanpan.replication.wire.DiskNotice;
import io.suanpan.replication.wire.LoggedSettings;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Engine as a service of Aeron Cluster. It passes messages to the {@link CommandApplier} and answers to sessions, takes
 * and loads snapshots, and lets the nodes compare their digests.
 *
 * <p>All callbacks run on the service's thread. None waits for a client. A slow journal delays them, because every
 * applied command must be remembered. Any exception goes to the {@link FaultHandler}, because the cluster would skip
 * the message on this node only.
 *
 * <p>The container must not answer sessions itself ({@code isRespondingService(false)}).
 */
public final class LedgerService implements ClusteredService {
    private static final long CHECKPOINT_TIMER = 1;

    private final LedgerServiceContext context;
    private final LedgerHost host;
    private final Feed feed;
    private final ToIntFunction<Ledger> betweenMessages;
    private final EgressHeader egressHeader = new EgressHeader();
    private final SessionTable sessions;
    private final MemberSnapshots snapshots;
    private final MessageSender node = new NodeCaller();
    private final MemberMessage own = new MemberMessage();
    private final AtomicLong cycles = new AtomicLong();
    private LongConsumer onPosition = position -> {};
    private Runnable onStarted = () -> {};
    private Cluster cluster;
    private Ledger ledger;
    private CommandApplier applier;
    private LogPreview preview;
    private TimeUnit timeUnit;
    /** Rules that the leader puts into the log instead of its next checkpoint; null = none. */
    private RulesVersion nextRules;
    private volatile RulesVersion wantedRules;
    private volatile Cluster.Role role = Cluster.Role.FOLLOWER;
    private volatile long term = -1;
    private volatile int leaderMemberId = -1;
    private volatile long logPosition;
    private volatile int fullMember = DiskNotice.NONE;
    private volatile long fullAtNs;
    private volatile boolean isClosing;
    private volatile boolean hasBothStreams;

    /** Caller of messages without a session: a member has sent them. */
    private static final class NodeCaller implements MessageSender {
        @Override
        public long principal() {
            return Principal.NODE;
        }

        @Override
        public void onAnswer(final DirectBuffer buffer, final int offset, final int length) {
            // A member reads the result from its own ledger.
        }
    }

    /**
     * Creates a service that supplies a host with commands.
     *
     * @param archive      creates new settings for a client of this member's archive
     * @param errorHandler receives the reasons why snapshots were not finished
     */
    public LedgerService(final LedgerServiceContext context, final LedgerHost host, final Supplier<AeronArchive.Context> archive,
        final ErrorHandler errorHandler) {
        this.host = host;
        this.context = context.conclude();
        this.feed = context.feed();
        this.betweenMessages = context.betweenMessages();
        this.sessions = new SessionTable(egressHeader, this.context.answerQueueBytes(), host.reader());
        this.snapshots = new MemberSnapshots(this.context, archive, errorHandler);
    }

    /** Sets the receiver of each new position in the log. Call it before the start; the service's thread calls the receiver. */
    public void onPosition(final LongConsumer value) {
        onPosition = value;
    }

    /** Sets a task for the service's thread, when it has its books. Call it before the start. */
    public void onStarted(final Runnable value) {
        onStarted = value;
    }

    /** Number of snapshots whose state this service has written completely. Any thread. */
    public long snapshots() {
        return snapshots.finished();
    }

    /** Number of snapshots that this member could not finish since its start. Any thread. */
    public long failedSnapshots() {
        return snapshots.failed();
    }

    /** Whether the state of a snapshot is being written. Any thread. */
    public boolean isWritingSnapshot() {
        return snapshots.isWriting();
    }

    /** Waits until no snapshot is being written. Journal, history and archive must stay open until then. Any thread. */
    public void awaitSnapshot() {
        snapshots.await();
    }

    /** Notes that the member is being closed. Its consensus module ends first, and missing it is then no fault. Any thread. */
    public void expectClose() {
        isClosing = true;
    }

    /** Progress of the service; all values are 0 before the start. Any thread. */
    public LedgerProgress.Reading progress() {
        return host.progress().read();
    }

    /** See {@link LedgerProgress#commands}. Any thread. */
    public long commands() {
        return host.progress().commands();
    }

    /** Sequence of the snapshot from which this node started; 0 = it started without a snapshot. Any thread. */
    public long startedFrom() {
        return host.atStart().sequence();
    }

    /** Role of this node in the cluster. Any thread. */
    public Cluster.Role role() {
        return role;
    }

    /** Id of the newest term that this node has in its log; -1 before the first. Any thread. */
    public long term() {
        return term;
    }

    /** Member id of the leader of {@link #term()}; -1 before the first term. Any thread. */
    public int leaderMemberId() {
        return leaderMemberId;
    }

    /** Position of this node in the cluster's log, in bytes. Messages without commands count. Any thread. */
    public long logPosition() {
        return logPosition;
    }

    /** Number of times that the service's thread has looked for work, or waited for Aeron. Any thread. */
    public long cycles() {
        return cycles.get();
    }

    /** Returns true if the log arrives both from the leader's archive and live, as at the end of a catch-up. Any thread. */
    public boolean hasBothStreams() {
        return hasBothStreams;
    }

    /** Member whose disk is almost full; {@link DiskNotice#NONE} = there is none. No part of the state. Any thread. */
    public int fullMember() {
        return System.nanoTime() - fullAtNs < DiskNotice.VALID_NS ? fullMember : DiskNotice.NONE;
    }

    /**
     * Asks this node to switch the cluster to newer rules, right after the next command. Only the leader does
     * it; the request ends with its term, and restored books ignore it until they are opened.
     * <b>Members and standbys that lack these rules stop.</b> Any thread.
     */
    public void upgrade(final RulesVersion rules) {
        wantedRules = rules;
    }

    @Override
    public void onStart(final Cluster startedCluster, final Image snapshotImage) {
        cluster = startedCluster;
        timeUnit = startedCluster.timeUnit(); // null without a snapshot: then a term begins before anything else comes
        try {
            ledger = snapshotImage == null ? new Ledger(context.ledger())
                : context.snapshots().read(context.ledger(), snapshotImage, startedCluster.idleStrategy());
            final RecordHistory history = HistoryOpening.open(context.history(), ledger);
            host.start(ledger, history, cluster.logPosition());
            snapshots.start(ledger, history, cluster.logPosition());
            feed.start(ledger.sequence(), ledger.digest());
            applier = new CommandApplier(ledger, feed, host.progress(), host.results(), new LoggedSettings(context.ledger()));
            preview = new LogPreview(applier, host.reader(), this::isOfOwnPorts, () -> role == Cluster.Role.LEADER);
            cluster.forEachClientSession(sessions::open);
            onStarted.run();
        } catch (final RuntimeException | Error e) {
            stop("start at log position " + cluster.logPosition(), e);
            throw e;
        }
    }

    /** Only the leader's own client uses shared memory. */
    private boolean isOfOwnPorts(final long sessionId) {
        final ClientSession session = role == Cluster.Role.LEADER ? cluster.getClientSession(sessionId) : null;
        return session != null && session.responseChannel().startsWith(CommonContext.IPC_CHANNEL);
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {
        sessions.open(session);
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason) {
        sessions.close(session.id());
    }

    @Override
    public void onSessionMessage(
        final ClientSession session, final long timestamp, final DirectBuffer buffer, final int offset, final int length,
        final Header header) {
        final long position = header.position();
        try {
            egressHeader.time(timestamp);
            final SessionAnswers answers = session == null ? null : Objects.requireNonNull(sessions.of(session.id()), "session");
            if (answers != null && isNotice(answers, buffer, offset, length)) {
                onNotice(buffer, offset, length);
            } else {
                preview.onNext(header);
                apply(buffer, offset, length, timeUnit.toNanos(timestamp), position, answers == null ? node : answers.sender());
            }
            if (answers != null) {
                RestingIdleStrategy.wake();
                sessions.note(answers);
            }
            if (wantedRules != null && role == Cluster.Role.LEADER) {
                nextRules = wantedRules;
                wantedRules = null;
                scheduleTimer(timestamp);
            }
            sessions.checkChangedKeys(context.keys()); // a member journals each change of its keys, so a message follows at once
            if (sessions.hasLost()) {
                sessions.closeLost();
            }
        } catch (final AgentTerminationException e) {
            throw e; // the node is being closed
        } catch (final RuntimeException | Error e) {
            stop("message at log position " + position, e);
            throw e;
        }
    }

    /** A cluster that began with older rules gets its settings with the switch. Only the leader counts the questions of clients. */
    private void apply(final DirectBuffer buffer, final int offset, final int length, final long timestampNs, final long position,
        final MessageSender sender) {
        final RulesVersion before = ledger.rules();
        final BooksMark seen = BooksQuestion.mark(buffer, offset, length);
        if (seen != null && role == Cluster.Role.LEADER) {
            host.booksCheck().check(seen, 0);
        }
        applier.onMessage(buffer, offset, length, timestampNs, position, sender);
        if (before != ledger.rules() && !before.has(RuleChange.VERSION_IN_STATE)) {
            offer(new LoggedSettings(context.ledger()).message());
        }
    }

    /** Only a session with a member's role may make the cluster read-only. The applier refuses the notices of others. */
    private static boolean isNotice(final MessageSender sender, final DirectBuffer buffer, final int offset, final int length) {
        return DiskNotice.member(buffer, offset, length) != DiskNotice.NONE && Principal.allows(sender.principal(), Role.ACTS);
    }

    /** Only the leader acts on a notice. So the replay of an old one has no effect. */
    private void onNotice(final DirectBuffer buffer, final int offset, final int length) {
        if (role == Cluster.Role.LEADER && DiskNotice.member(buffer, offset, length) == DiskNotice.OTHER_SITE) {
            sessions.closeClients();
        } else if (role == Cluster.Role.LEADER) {
            fullAtNs = System.nanoTime();
            fullMember = DiskNotice.member(buffer, offset, length);
            sessions.tellAll(buffer, offset, length);
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
        try {
            if (correlationId == CHECKPOINT_TIMER) {
                sendCheckpoint(timestamp);
                sessions.checkKeys(context.keys());
                sessions.closeLost();
            }
        } catch (final AgentTerminationException e) {
            throw e; // the node is being closed
        } catch (final RuntimeException | Error e) {
            stop("timer at log position " + cluster.logPosition(), e);
            throw e;
        }
    }

    /**
     * Sends a checkpoint if one is due. Every node does this, but only the leader's enters the log. All nodes must
     * send the same number; otherwise a later leader would send old ones. So only the ledger's state decides whether
     * one is due. After the last command there are two checkpoints: the second compares the state after the first.
     * Then there are none until new commands come. The leader's {@code upgrade} takes the place of a checkpoint, so the numbers
     * stay equal.
     */
    private void sendCheckpoint(final long now) {
        if (ledger.checkpoints().isDue(ledger.sequence())) {
            offer(nextRules == null || ledger.lineage().isClosed() ? own.checkpoint(ledger.checkpoints()) : own.upgrade(nextRules));
            nextRules = null;
        }
        scheduleCheckpoint(now);
    }

    private void offer(final UnsafeBuffer message) {
        while (cluster.offer(message, 0, message.capacity()) < 0) {
            cluster.idleStrategy().idle();
        }
    }

    private void scheduleCheckpoint(final long now) {
        if (context.checkpointIntervalNs() > 0) {
            scheduleTimer(now + timeUnit.convert(context.checkpointIntervalNs(), TimeUnit.NANOSECONDS));
        }
    }

    private void scheduleTimer(final long deadline) {
        while (!cluster.scheduleTimer(CHECKPOINT_TIMER, deadline)) {
            cluster.idleStrategy().idle();
        }
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
        try {
            snapshots.take(cluster, snapshotPublication);
        } catch (final UnbalancedException e) {
            stop("snapshot at log position " + cluster.logPosition(), e);
            throw e;
        }
    }

    @Override
    public void onNewLeadershipTermEvent(
        final long leadershipTermId, final long termPosition, final long timestamp, final long termBaseLogPosition,
        final int leader, final int logSessionId, final TimeUnit clusterTimeUnit, final int appVersion) {
        timeUnit = clusterTimeUnit;
        egressHeader.term(leadershipTermId);
        leaderMemberId = leader;
        term = leadershipTermId;
        try {
            if (applier.onTerm(termBaseLogPosition, timeUnit.toNanos(timestamp), appVersion)
                && ledger.rules().has(RuleChange.VERSION_IN_STATE)) {
                // Earlier builds have begun books without a history. Their members must still replay the first term.
                if (context.obstacleToNewBooks() != null && ledger.rules().compareTo(RulesVersion.V8) >= 0) {
                    throw new StateException(context.obstacleToNewBooks() + ". Then empty this member's directory, and start it again");
                }
                offer(own.upgrade(ledger.rules())); // stops members that know no versions
                offer(new LoggedSettings(context.ledger()).message());
            }
        } catch (final AgentTerminationException e) {
            throw e; // the node is being closed
        } catch (final RuntimeException | Error e) {
            stop(termBaseLogPosition == 0 ? "first term of the cluster" : "term at log position " + termBaseLogPosition, e);
            throw e;
        }
        scheduleCheckpoint(timestamp);
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
        role = newRole;
        nextRules = null;
        wantedRules = null;
        if (newRole == Cluster.Role.LEADER) {
            sessions.lead(cluster.aeron());
        } else {
            sessions.follow();
        }
    }

    @Override
    public int doBackgroundWork(final long nowNs) {
        final long reached = cluster.logPosition();
        cycles.lazySet(cycles.getPlain() + 1);
        try {
            if (reached != logPosition) {
                onPosition.accept(reached);
                logPosition = reached;
            }
            if (host.fault() == null) {
                feed.requireHealthy();
            }
            snapshots.poll();
            final int work = sessions.poll() + betweenMessages.applyAsInt(ledger) + host.poll();
            if (preview != null) {
                preview.poll();
                if (hasBothStreams != preview.hasBothStreams()) {
                    hasBothStreams = preview.hasBothStreams();
                }
            }
            return work;
        } catch (final AgentTerminationException e) {
            throw e; // the node is being closed
        } catch (final RuntimeException | Error e) {
            stop("work between messages at log position " + reached, e);
            throw e;
        }
    }

    private void stop(final String where, final Throwable cause) {
        if (isClosing && cause instanceof ClusterException) {
            throw new AgentTerminationException(cause); // so the service applies no later message
        }
        host.fail(cause);
        context.faultHandler().onFault(where, cause);
    }

    @Override
    public void onTerminate(final Cluster endingCluster) {
        CloseHelper.close(preview);
        sessions.follow();
        snapshots.await();
        feed.close();
    }
}
