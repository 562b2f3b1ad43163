package io.suanpan.node.cluster;

import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.http.ClusterStanding;
import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpResource;
import io.suanpan.node.compose.MemberNode;
import io.suanpan.node.config.ClusterSettings;
import io.suanpan.replication.client.ClientState;
import io.suanpan.replication.client.ClusterClientStatus;
import io.suanpan.text.JsonBytes;
import java.util.List;
import java.util.Locale;

/**
 * Status of a cluster member for HTTP clients: with its answers, at {@code /health/ready}, and at {@code /v1/cluster}.
 * Any thread.
 */
public final class MemberView implements ClusterStanding, HttpResource, SuanpanStatus {
    /** Path of the full status. */
    public static final String PATH = "/v1/cluster";

    private static final int BYTES = 1_024;

    private final MemberNode node;
    private final ClusterClientStatus client;
    private final boolean forward;
    private final List<String> httpAddresses;
    private final long readyLagBytes;

    /**
     * Creates the view.
     *
     * @param node     must be open as long as this view is used
     * @param settings settings of its cluster
     */
    public MemberView(final MemberNode node, final ClusterSettings settings) {
        this.node = node;
        this.client = node.client().status();
        this.forward = settings.forward();
        this.httpAddresses = settings.httpAddresses();
        this.readyLagBytes = settings.readyLagBytes();
    }

    /** Role of the member in the cluster: {@code leader}, {@code follower} or {@code candidate}. */
    public String role() {
        return node.member().role();
    }

    /** The newest term that the member has in its log; -1 before the first. */
    public long term() {
        return node.member().term();
    }

    private int leaderId() {
        final int told = node.member().service().leaderMemberId();
        return told >= 0 ? told : client.leaderMemberId(); // a member that started from a snapshot learns its leader only in the next term
    }

    /** The member's place in the cluster; null = it starts, or an election is running. */
    public MemberPlace place() {
        final int leader = leaderId();
        final long served = node.member().service().term();
        final boolean isKnown = node.member().hasJoined() && leader >= 0 && (served < 0 || served == term())
            && leads() == (leader == node.context().memberId());
        return isKnown ? new MemberPlace(node.context().memberId(), leader, term()) : null;
    }

    @Override
    public String durability() {
        return node.context().durability().text();
    }

    @Override
    public LedgerProgress.Reading ledger() {
        return node.member().service().progress();
    }

    @Override
    public Submitter reads() {
        return node.reads();
    }

    @Override
    public boolean leads() {
        return role().equals("leader");
    }

    @Override
    public boolean takesCommands() {
        return forward || leads();
    }

    /**
     * Address of the leader; null = unknown. A follower knows the current leader only while it has a session with it.
     */
    @Override
    public String leader() {
        final int leader = leaderId();
        final boolean isKnown = client.state() == ClientState.CONNECTED && leads() == (leader == node.context().memberId());
        return isKnown && leader >= 0 && leader < httpAddresses.size() ? httpAddresses.get(leader) : null;
    }

    @Override
    public String obstacle() {
        return switch (client.state()) {
            case CONNECTED -> ownObstacle();
            case AWAITING_LEADER -> "an election is in progress, or the leader cannot be reached; commands wait";
            case CLOSED -> "it is shutting down";
            case DISCONNECTED, CONNECTING -> "no leader was found yet; commands wait";
        };
    }

    private String ownObstacle() {
        if (!node.member().hasJoined()) {
            return "it is catching up with the cluster, or an election is in progress";
        }
        final long lag = node.member().lagBytes();
        return lag <= readyLagBytes ? null
            : "it is " + lag + " bytes behind the cluster's log, more than cluster.ready-lag-bytes (" + readyLagBytes + ')';
    }

    @Override
    public void write(final JsonBytes json) {
        json.name("member").plain(node.context().memberId()).name("role").text(role()).name("leader").plain(leaderId())
            .name("term").plain(term()).name("applied_sequence").plain(sequence())
            .name("lag_bytes").plain(node.member().lagBytes());
    }

    @Override
    public HttpAnswer look() {
        final LedgerProgress.Reading progress = ledger();
        final JsonBytes json = new JsonBytes(BYTES);
        json.startObject().name("member").plain(node.context().memberId()).name("members").plain(node.context().members().size())
            .name("role").text(role()).name("leader").plain(leaderId()).name("term").plain(term())
            .name("has_leader").bool(client.state() == ClientState.CONNECTED)
            .name("sequence").plain(progress.sequence())
            .name("digest").text(String.format(Locale.ROOT, "%016x", progress.digest()))
            .name("log_position").plain(progress.logPosition()).name("lag_bytes").plain(node.member().lagBytes())
            .name("journal_sequence").plain(node.member().journaled())
            .name("checkpoint_sequence").plain(progress.checkpoint()).name("snapshots").plain(node.member().snapshots())
            .name("checkpoint_digest").text(String.format(Locale.ROOT, "%016x", progress.checkpointDigest()))
            .name("log_start").plain(node.member().upkeep().logStart())
            .name("refused").plain(node.member().refused()).name("errors").plain(node.member().errors())
            .name("accounts").plain(progress.accounts()).name("transfers").plain(progress.transfers()).name("holds").plain(progress.holds())
            .name("durability").text(durability())
            .name("rules").plain(progress.rules().number()).name("newest_rules").plain(RulesVersion.NEWEST.number());
        final String obstacle = obstacle();
        if (obstacle != null) {
            json.name("obstacle").escaped(obstacle);
        }
        json.endObject().newLine();
        return HttpAnswer.of(200, json);
    }

    @Override
    public boolean isRunning() {
        return client.state() != ClientState.CLOSED;
    }

    @Override
    public Throwable fault() {
        return client.fault();
    }

    /** Includes commands from all members, and those that were replayed from the log at the start. */
    @Override
    public long accepted() {
        final LedgerProgress.Reading progress = ledger();
        return progress.sequence() - node.member().service().startedFrom() - progress.declined();
    }

    /** As {@link #accepted()}. */
    @Override
    public long declined() {
        return ledger().declined();
    }

    @Override
    public ResultCounts results() {
        return node.member().service().results();
    }

    @Override
    public long overloaded() {
        return client.overloaded();
    }

    @Override
    public long inFlight() {
        return client.inFlight();
    }

    /**
     * A follower shows the leader's time, because commands carry that. If the leader's clock is behind the last
     * command, the time of that command counts.
     */
    @Override
    public long timeNs() {
        final long own = node.member().clock().nanoTime();
        return leads() ? Math.max(own, ledger().timestamp()) : own;
    }
}
