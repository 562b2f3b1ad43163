package io.suanpan.replication.driver;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.BitUtil;

/**
 * Members whose votes for this one have arrived. Aeron waits for the vote of a dead leader until its ballot times out, and shows no vote
 * before. This count only ends that wait; Aeron still decides. The driver's receiver adds, and the consensus module reads.
 */
public final class Votes {
    private static final int STREAM = ConsensusModule.Configuration.consensusStreamId();
    private static final int VOTE_AT = DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final VoteDecoder vote = new VoteDecoder();
    /** One bit for each member. */
    private final AtomicLong voters = new AtomicLong();

    /** Takes a packet of frames, which the consensus module can already read. Allocates nothing. */
    public void onData(final DataHeaderFlyweight packet, final int length) {
        int at = 0;
        while (packet.streamId() == STREAM && at + VOTE_AT + VoteDecoder.BLOCK_LENGTH <= length) {
            final int frameLength = packet.getInt(at, ByteOrder.LITTLE_ENDIAN);
            if (frameLength < DataHeaderFlyweight.HEADER_LENGTH || frameLength > length) {
                return;
            }
            if (header.wrap(packet, at + DataHeaderFlyweight.HEADER_LENGTH).templateId() == VoteDecoder.TEMPLATE_ID
                && vote.wrap(packet, at + VOTE_AT, VoteDecoder.BLOCK_LENGTH, header.version()).voteRaw() == BooleanType.TRUE.value()) {
                voters.accumulateAndGet(1L << vote.followerMemberId(), (known, added) -> known | added);
            }
            at += BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
        }
    }

    /** Forgets the votes of earlier ballots. */
    public void clear() {
        voters.set(0);
    }

    public int count() {
        return Long.bitCount(voters.get());
    }
}
