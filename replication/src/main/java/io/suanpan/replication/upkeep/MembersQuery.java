package io.suanpan.replication.upkeep;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Subscription;
import io.aeron.cluster.codecs.ClusterMembersExtendedResponseDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.cluster.service.ConsensusModuleProxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;

/**
 * One question to this member's consensus module about all members. Aeron's {@code ClusterTool} asks the same, but with the machine's
 * clock, so it takes the media driver for dead after that clock was set forward.
 */
final class MembersQuery {
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(200);

    private final long id;

    private Answer answer;

    /** A member as the consensus module knows it, with the time since its last sign of life. */
    record Member(int id, long term, long position, long silentNs) {}

    /** All members, and the id of their leader. */
    record Answer(int leader, List<Member> members) {}

    private MembersQuery(final long id) {
        this.id = id;
    }

    /** Asks through a connection to the member's media driver; null = there was no answer in time. */
    static Answer ask(final Aeron aeron) {
        final MembersQuery query = new MembersQuery(aeron.nextCorrelationId());
        final FragmentAssembler messages = new FragmentAssembler((buffer, offset, length, header) -> query.onMessage(buffer, offset));
        final String channel = ClusteredServiceContainer.Configuration.controlChannel();
        try (Subscription answers = aeron.addSubscription(channel, ClusteredServiceContainer.Configuration.serviceStreamId());
            ConsensusModuleProxy module = new ConsensusModuleProxy(
                aeron.addPublication(channel, ClusteredServiceContainer.Configuration.consensusModuleStreamId()))) {
            final long startNs = System.nanoTime();
            boolean isSent = false;
            while (query.answer == null && System.nanoTime() - startNs < WAIT_NS && !Thread.currentThread().isInterrupted()) {
                isSent = isSent || (answers.isConnected() && module.clusterMembersQuery(query.id));
                if (answers.poll(messages, 1) == 0) {
                    LockSupport.parkNanos(PAUSE_NS);
                }
            }
        }
        return query.answer;
    }

    private void onMessage(final DirectBuffer buffer, final int offset) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
            || header.templateId() != ClusterMembersExtendedResponseDecoder.TEMPLATE_ID) {
            return;
        }
        final ClusterMembersExtendedResponseDecoder response = new ClusterMembersExtendedResponseDecoder()
            .wrapAndApplyHeader(buffer, offset, header);
        if (response.correlationId() == id) {
            final List<Member> members = new ArrayList<>();
            for (final ClusterMembersExtendedResponseDecoder.ActiveMembersDecoder member : response.activeMembers()) {
                members.add(new Member(member.memberId(), member.leadershipTermId(), member.logPosition(),
                    response.currentTimeNs() - member.timeOfLastAppendNs()));
                member.sbeSkip();
            }
            answer = new Answer(response.leaderMemberId(), members);
        }
    }
}
