package io.suanpan.benchmarks.cluster;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.logbuffer.Header;
import io.suanpan.replication.driver.RestingIdleStrategy;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.member.MemberParts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/** Member of an Aeron Cluster that answers each message with its own bytes. Aeron has the settings of a Suanpan member, but no secret. */
public final class EchoMember implements ClusteredService {
    private Cluster cluster;

    private EchoMember() {}

    /** Runs a member until an input ends. */
    public static void run(final ClusterMemberContext settings, final InputStream input) throws IOException {
        final ClusterMemberContext context = settings.conclude();
        final MemberParts parts = new MemberParts(context, error -> {}, damage -> {}); // a fault shows as a missing answer
        parts.clearMarks();
        final MediaDriver driver = MediaDriver.launch(parts.driver());
        final Archive archive = Archive.launch(parts.archive());
        final ConsensusModule consensus = ConsensusModule.launch(consensusModule(context, parts));
        final ClusteredServiceContainer container = ClusteredServiceContainer.launch(new ClusteredServiceContainer.Context()
            .aeron(Aeron.connect(parts.driverClock().client(address(context).driverDirectory(), error -> {}))).ownsAeronClient(true)
            .aeronDirectoryName(address(context).driverDirectory()).clusterDir(parts.part(MemberParts.CLUSTER).toFile())
            .archiveContext(parts.archiveClient()).idleStrategySupplier(context.network().idleStrategy()).terminationHook(() -> {})
            .clusteredService(new EchoMember()));
        input.transferTo(OutputStream.nullOutputStream());
        CloseHelper.closeAll(consensus, container, archive, driver);
    }

    private static MemberAddress address(final ClusterMemberContext context) {
        return context.members().get(context.memberId());
    }

    private static ConsensusModule.Context consensusModule(final ClusterMemberContext context, final MemberParts parts) {
        final String channel = "aeron:udp?term-length=" + context.network().termBytes();
        final Aeron aeron = parts.connectAgent("consensus-module");
        return new ConsensusModule.Context().aeronDirectoryName(address(context).driverDirectory()).aeron(aeron).ownsAeronClient(true)
            .errorCounter(aeron.addCounter(ConsensusModule.Configuration.CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID, "Cluster Errors"))
            .clusterDir(parts.part(MemberParts.CLUSTER).toFile()).clusterMemberId(context.memberId())
            .clusterMembers(MemberAddress.clusterMembers(context.members())).ingressChannel(channel)
            .logChannel(channel + "|fc=max")
            .replicationChannel("aeron:udp?endpoint=" + address(context).anyPort()).archiveContext(parts.archiveClient())
            .fileSyncLevel(context.durability().fileSyncLevel()).idleStrategySupplier(context.network().idleStrategy())
            .terminationHook(() -> {});
    }

    @Override
    public void onStart(final Cluster started, final Image snapshot) {
        cluster = started;
    }

    @Override
    public void onSessionMessage(
        final ClientSession session, final long timestamp, final DirectBuffer buffer, final int offset, final int length,
        final Header header) {
        cluster.idleStrategy().reset();
        long position = session.offer(buffer, offset, length);
        while (position == Publication.BACK_PRESSURED || position == Publication.ADMIN_ACTION) {
            cluster.idleStrategy().idle();
            position = session.offer(buffer, offset, length);
        }
        RestingIdleStrategy.wake();
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp) {}

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason reason) {}

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {}

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshot) {}

    @Override
    public void onRoleChange(final Cluster.Role role) {}

    @Override
    public void onTerminate(final Cluster ended) {}
}
