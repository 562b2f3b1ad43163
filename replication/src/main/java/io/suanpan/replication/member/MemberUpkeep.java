package io.suanpan.replication.member;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.NodeControl;
import io.aeron.cluster.service.Cluster;
import io.suanpan.replication.lead.LeaderWatch;
import io.suanpan.replication.service.LedgerService;
import io.suanpan.replication.upkeep.OutOfReachException;
import io.suanpan.replication.upkeep.UpkeptMember;
import io.suanpan.replication.wire.DiskNotice;
import java.io.File;
import java.util.List;
import java.util.stream.IntStream;

/** Running member as its upkeep sees it, through the consensus module's counters. */
final class MemberUpkeep implements UpkeptMember {
    private final ClusterMemberContext context;
    private final MemberParts parts;
    private final MemberCounters counters;
    private final LedgerService service;
    private final LeaderWatch watch;

    MemberUpkeep(final ClusterMemberContext context, final MemberParts parts, final MemberCounters counters, final LedgerService service,
        final LeaderWatch watch) {
        this.watch = watch;
        this.context = context;
        this.parts = parts;
        this.counters = counters;
        this.service = service;
    }

    @Override
    public int id() {
        return context.memberId();
    }

    @Override
    public boolean leads() {
        return service.role() == Cluster.Role.LEADER;
    }

    @Override
    public boolean hasJoined() {
        return counters.hasJoined();
    }

    @Override
    public boolean isReadOnly() {
        return service.fullMember() != DiskNotice.NONE;
    }

    @Override
    public int leader() {
        return service.leaderMemberId();
    }

    @Override
    public long sequence() {
        return service.progress().sequence();
    }

    @Override
    public long commands() {
        return service.commands();
    }

    @Override
    public long startedFrom() {
        return service.startedFrom();
    }

    @Override
    public long snapshots() {
        return Math.min(counters.snapshots().get(), service.snapshots()); // Aeron's part, and the state
    }

    @Override
    public boolean requestSnapshot() {
        return leads() && !service.isWritingSnapshot() && !watch.needsSnapshotWriters()
            && ClusterControl.ToggleState.SNAPSHOT.toggle(counters.control());
    }

    @Override
    public boolean isTakingSnapshot() {
        return ClusterControl.ToggleState.get(counters.control()) == ClusterControl.ToggleState.SNAPSHOT || service.isWritingSnapshot();
    }

    @Override
    public void validateSnapshots() {
        NodeControl.ToggleState.VALIDATE_RECORDING_LOG.toggle(counters.nodeControl());
    }

    @Override
    public long silenceNs() {
        return context.timeouts().heartbeatTimeoutNs();
    }

    @Override
    public File clusterDirectory() {
        return parts.part(MemberParts.CLUSTER).toFile();
    }

    @Override
    public Aeron connect() {
        return parts.connect();
    }

    @Override
    public AeronArchive.Context archive() {
        return parts.withConnection(parts.archiveClient());
    }

    @Override
    public List<Integer> others() {
        return IntStream.range(0, context.members().size()).filter(id -> id != context.memberId()).boxed().toList();
    }

    @Override
    public AeronArchive.Context archiveOf(final int id) {
        return parts.withConnection(parts.archiveClient(id));
    }

    @Override
    public void onOutOfReach(final OutOfReachException fault) {
        context.onOutOfReach().accept(fault);
    }
}
