package io.suanpan.replication.seal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.slf4j.LoggerFactory;

/** Sender of datagrams. Any thread. */
interface Wire {
    /** Sends the remaining bytes. Returns false if the socket's buffer is full. */
    boolean send(ByteBuffer datagram, InetSocketAddress to) throws IOException;

    /** Sends a datagram that may be lost, because a caller asks again. */
    default void offer(final ByteBuffer datagram, final InetSocketAddress to) {
        try {
            send(datagram, to);
        } catch (final IOException | IllegalStateException e) { // the latter: Aeron has connected the socket to a newer address
            LoggerFactory.getLogger(Wire.class).debug("Cannot send to {}", to, e);
        }
    }

    /** As {@link #send}, but leaves the position of the packet. */
    default boolean sendPlain(final ByteBuffer packet, final InetSocketAddress to) throws IOException {
        final int position = packet.position();
        try {
            return send(packet, to);
        } finally {
            packet.position(position);
        }
    }
}
