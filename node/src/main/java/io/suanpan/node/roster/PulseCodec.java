package io.suanpan.node.roster;

import io.suanpan.replication.lead.Pulse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Packets of {@link Probes}. A probe is {@link #QUESTION} and a number. The answer repeats the number, and has a {@link Pulse} with a link
 * for each member. A probe can be padded, and its answer is then as long.
 */
final class PulseCodec {
    /** "SPP2". */
    static final int QUESTION = 0x53505032;
    static final int QUESTION_BYTES = Integer.BYTES + Long.BYTES;

    private static final List<Pulse.Reach> REACHES = List.of(Pulse.Reach.NONE, Pulse.Reach.SHORT, Pulse.Reach.ALL);
    private static final int FIXED_BYTES = 6 * Long.BYTES + 2;
    private static final int LINK_BYTES = 1 + Long.BYTES;

    // Values of one byte. Members of 0.7.0 send no WRITING, and read it as JOINED.
    private static final byte OUTSIDE = 0;
    private static final byte JOINED = 1;
    private static final byte WRITING = 2;

    private PulseCodec() {}

    static int answerBytes(final int members) {
        return FIXED_BYTES + members * LINK_BYTES;
    }

    static byte[] answer(final long probe, final int probeBytes, final Pulse pulse) {
        final ByteBuffer packet = ByteBuffer.allocate(Math.max(probeBytes, answerBytes(pulse.links().size())));
        packet.putLong(probe).putLong(pulse.term()).put(state(pulse)).putLong(pulse.committed())
            .putLong(pulse.waitNs()).putLong(pulse.longestNs()).putLong(pulse.writeNs()).put((byte) pulse.links().size());
        pulse.links().forEach(link -> packet.put((byte) REACHES.indexOf(link.reach())).putLong(link.missed()));
        return packet.array();
    }

    /** Reads the rest of an answer, after its number. */
    static Pulse pulse(final ByteBuffer packet) {
        final long term = packet.getLong();
        final byte state = packet.get();
        final Pulse pulse = new Pulse(term, state != OUTSIDE, state == WRITING, packet.getLong(), packet.getLong(), packet.getLong(),
            packet.getLong(), List.of());
        final List<Pulse.Link> links = new ArrayList<>();
        for (int left = packet.get(); left > 0; left--) {
            links.add(new Pulse.Link(REACHES.get(packet.get()), packet.getLong()));
        }
        return pulse.with(links);
    }

    private static byte state(final Pulse pulse) {
        if (!pulse.hasJoined()) {
            return OUTSIDE;
        }
        return pulse.isWritingSnapshot() ? WRITING : JOINED;
    }
}
