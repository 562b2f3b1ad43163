package io.suanpan.replication.seal;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Completed handshakes whose keys no socket has used yet. A new leader opens new sockets, and their handshakes would delay a failover. So
 * members shake hands in advance, and any socket of the process can take the result, once. Thread-safe.
 */
final class Spares {
    /** Spares that a member keeps with each other one. A failover takes two: for the log, and for the answers to a follower's client. */
    static final int EACH = 3;
    static final int MOST = 64;

    private final Deque<Handshake> handshakes = new ArrayDeque<>();

    /** Returns true if an id is that of a handshake for a spare. */
    static boolean isSpare(final int id) {
        return (id & 1) != 0;
    }

    /** Turns a random number into the id of a handshake. */
    static int id(final int random, final boolean isSpare) {
        return (random & ~1) | (isSpare ? 1 : 0);
    }

    /** Adds a handshake that is complete, or in its last step. The oldest makes room. */
    synchronized void add(final Handshake handshake) {
        if (handshakes.size() == MOST) {
            handshakes.removeFirst();
        }
        handshakes.addLast(handshake);
    }

    synchronized boolean has(final Handshake handshake) {
        return handshakes.contains(handshake);
    }

    synchronized void remove(final Handshake handshake) {
        handshakes.remove(handshake);
    }

    /** Ids of all that a secret can use. */
    synchronized int[] ids(final ClusterSecret secret) {
        return handshakes.stream().filter(handshake -> handshake.isDoneWith(secret)).mapToInt(Handshake::id).toArray();
    }

    /** Removes the one with an id, if a secret can use it; null = there is none. */
    synchronized Handshake take(final int id, final ClusterSecret secret) {
        for (final Handshake handshake : handshakes) {
            if (handshake.id() == id && handshake.isDoneWith(secret)) {
                handshakes.remove(handshake);
                return handshake;
            }
        }
        return null;
    }
}
