package io.suanpan.replication.seal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/** Protocol of one sealed socket, without the socket. One thread. It allocates and locks only for handshakes. */
interface Side {
    /** Time without packets after which a side may delete the keys of a peer. */
    long IDLE_NS = TimeUnit.MINUTES.toNanos(5);

    /** Creator of sides. */
    interface Factory {
        Side create(ClusterSecret secret, Wire wire, boolean isCaller);
    }

    static Side of(final ClusterSecret secret, final Wire wire, final boolean isCaller) {
        return isCaller ? new Caller(secret, wire) : new Answerer(secret, wire);
    }

    /** As {@link SealedSocket#keepSpares}. */
    default void keepSpares() {}

    /** As {@link SealedSocket#send}. */
    boolean send(ByteBuffer packet, InetSocketAddress to) throws IOException;

    /** As {@link SealedSocket#open}. */
    int open(ByteBuffer datagram, InetSocketAddress from);
}
