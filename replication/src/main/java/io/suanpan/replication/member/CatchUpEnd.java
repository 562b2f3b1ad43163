package io.suanpan.replication.member;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.StopCatchupEncoder;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Ends a follower's catch-up when the live log has reached it for a heartbeat timeout. Aeron's leader does that only if the follower
 * reports the very end of the log, and under steady load a newer command always comes first. So the follower sends itself the leader's
 * message. It then closes the second stream, and still joins only when it has all that is committed. The consensus module's thread.
 */
final class CatchUpEnd {
    private final ConsensusModule.Context consensus;
    private final String channel;
    private final long timeoutNs;
    private final BooleanSupplier hasBothStreams;
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + StopCatchupEncoder.BLOCK_LENGTH]);

    private long dueNs;
    private long registration = Aeron.NULL_VALUE;
    private ExclusivePublication toSelf;

    CatchUpEnd(final ConsensusModule.Context consensus, final MemberAddress own, final long timeoutNs,
        final BooleanSupplier hasBothStreams) {
        this.consensus = consensus;
        this.channel = "aeron:udp?term-length=64k|endpoint=" + own.consensus();
        this.timeoutNs = timeoutNs;
        this.hasBothStreams = hasBothStreams;
    }

    /** Call it after each duty cycle. */
    void onCycle(final ElectionState state, final long nowNs) {
        if (state != ElectionState.FOLLOWER_CATCHUP || !hasBothStreams.getAsBoolean()) {
            dueNs = nowNs + timeoutNs;
            if (toSelf != null) {
                toSelf.close();
                toSelf = null;
            }
        } else if (nowNs - dueNs >= 0 && send()) {
            dueNs = nowNs + timeoutNs;
        }
    }

    private boolean send() {
        if (toSelf == null) {
            final long asked = registration == Aeron.NULL_VALUE
                ? consensus.aeron().asyncAddExclusivePublication(channel, consensus.consensusStreamId()) : registration;
            registration = Aeron.NULL_VALUE; // also if the driver refuses it
            toSelf = consensus.aeron().getExclusivePublication(asked);
            if (toSelf == null) {
                registration = asked;
                return false;
            }
        }
        new StopCatchupEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .leadershipTermId(consensus.leadershipTermIdCounter().get()).followerMemberId(consensus.clusterMemberId());
        return toSelf.offer(message) > 0;
    }
}
