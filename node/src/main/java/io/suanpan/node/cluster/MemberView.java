package io.suanpan.node.cluster;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.state.Lineage;
import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpResource;
import io.suanpan.node.compose.MemberNode;
import io.suanpan.replication.client.ClientState;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.text.JsonBytes;
import java.util.Locale;
import java.util.stream.Collectors;

/** Status of a cluster member for HTTP clients, at {@code /health/ready} and at {@code /v1/cluster}. Any thread. */
public final class MemberView implements HttpResource {
    /** Path of the full status. */
    public static final String PATH = "/v1/cluster";

    private final MemberNode node;

    /** Creates the view of a member, which must be open as long as this is used. */
    public MemberView(final MemberNode node) {
        this.node = node;
    }

    /** The member's place in the cluster; null = it starts, or an election is running. */
    public MemberPlace place() {
        final int leader = node.leaderId();
        final long served = node.member().service().term();
        final boolean isKnown = node.member().hasJoined() && leader >= 0 && (served < 0 || served == node.member().term())
            && node.leads() == (leader == node.context().memberId());
        return isKnown ? new MemberPlace(node.context().memberId(), leader, node.member().term()) : null;
    }

    /** Writes the members that the health checks show. */
    public void write(final JsonBytes json) {
        json.name("member").plain(node.context().memberId()).name("role").text(node.role()).name("leader").plain(node.leaderId())
            .name("term").plain(node.member().term()).name("applied_sequence").plain(node.status().sequence())
            .name("lag_bytes").plain(node.member().lagBytes());
    }

    @Override
    public HttpAnswer look() {
        return HttpAnswer.of(200, this::writeAll);
    }

    private void writeAll(final JsonBytes json) {
        final LedgerProgress.Reading progress = node.status().ledger();
        json.name("member").plain(node.context().memberId()).name("members").plain(node.context().members().size())
            .name("role").text(node.role()).name("leader").plain(node.leaderId()).name("term").plain(node.member().term())
            .name("has_leader").bool(node.client().status().state() == ClientState.CONNECTED)
            .name("sequence").plain(progress.sequence())
            .name("digest").text(String.format(Locale.ROOT, "%016x", progress.digest()))
            .name("log_position").plain(progress.logPosition()).name("lag_bytes").plain(node.member().lagBytes())
            .name("journal_sequence").plain(node.member().journaled())
            .name("checkpoint_sequence").plain(progress.checkpoint()).name("snapshots").plain(node.member().snapshots())
            .name("checkpoint_digest").text(String.format(Locale.ROOT, "%016x", progress.checkpointDigest()))
            .name("log_start").plain(node.member().upkeep().logStart())
            .name("refused").plain(node.member().refused()).name("errors").plain(node.member().errors())
            .name("accounts").plain(progress.accounts()).name("transfers").plain(progress.transfers()).name("holds").plain(progress.holds())
            .name("durability").text(node.durability())
            .name("rules").plain(progress.rules().number()).name("newest_rules").plain(RulesVersion.NEWEST.number());
        json.name("member_list").escaped(node.context().members().stream().map(MemberAddress::ingress).collect(Collectors.joining(",")));
        final Lineage lineage = node.host().lineage();
        if (lineage.identity() != 0) {
            json.name("lineage").text(lineage.identityText() + '/' + lineage.epoch());
        }
        final String obstacle = node.obstacle();
        if (obstacle != null) {
            json.name("obstacle").escaped(obstacle);
        }
    }
}
