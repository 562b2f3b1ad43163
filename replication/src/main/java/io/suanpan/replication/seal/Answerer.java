package io.suanpan.replication.seal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Side that only answers. A caller becomes its peer with the first genuine record. Until then it has a place in a fixed ring of handshakes,
 * and only if it knows the fingerprint of a secret. So strangers cannot fill the memory.
 */
final class Answerer implements Side {
    static final int MOST_HANDSHAKES = 128;

    /** A caller that allows plain packets sends them until its handshake is complete. That is worth no warning. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(5);

    private final ClusterSecret secret;
    private final Surroundings surroundings;
    private final Wire wire;
    private final ByteBuffer scratch = ByteBuffer.allocate(Association.SCRATCH_BYTES);
    private final Map<InetSocketAddress, Peer> peers = new HashMap<>();
    private final Handshake[] handshakes = new Handshake[MOST_HANDSHAKES];

    /** Spares that it has accepted, until their first genuine record. Each was made with a holder of the secret. */
    private final Map<InetSocketAddress, Association> accepted = new HashMap<>();
    private int oldest;
    private InetSocketAddress plainSource;
    private long plainSinceNs;

    private static final class Peer {
        /** Keys of the last genuine record. The answers use them, because the caller has them for certain. */
        private Association current;
        private Association other;
        private long heardNs;
        /** True if the last packet was not encrypted, and was allowed. */
        private boolean isPlain;
    }

    Answerer(final ClusterSecret secret, final Wire wire) {
        this.secret = secret;
        this.surroundings = secret.surroundings();
        this.wire = wire;
    }

    @Override
    public boolean send(final ByteBuffer packet, final InetSocketAddress to) throws IOException {
        final Peer peer = peers.get(to);
        if (peer == null || peer.isPlain) {
            return !secret.allowsPlain() || wire.sendPlain(packet, to);
        }
        return peer.current.isSpent() || peer.current.send(packet, scratch, wire, to);
    }

    @Override
    public int open(final ByteBuffer datagram, final InetSocketAddress from) {
        return switch (Envelope.of(datagram)) {
            case DATA -> openData(datagram, from);
            case PLAIN -> openPlain(datagram, from);
            case FLIGHT -> {
                onFlight(datagram, from);
                yield 0;
            }
            case OFFER -> {
                if (secret.credential(Envelope.fingerprint(datagram)) != null) {
                    onOffer(datagram, from);
                }
                yield 0;
            }
            case UNKNOWN, REFUSED, ACCEPTED, BROKEN -> 0;
        };
    }

    private int openData(final ByteBuffer datagram, final InetSocketAddress from) {
        final int id = Envelope.id(datagram);
        final Peer peer = peers.get(from);
        final Association keys = keys(id, peer, from);
        if (keys == null || keys.isSpent()) {
            reply(Envelope.UNKNOWN, id, Envelope.NO_STEP, from);
            return 0;
        }
        final long opened = keys.opened();
        final int bytes = keys.open(datagram, scratch);
        if (keys.opened() != opened) {
            onGenuine(keys, peer == null ? addPeer(from) : peer, from);
        }
        return bytes;
    }

    /** Null = this socket has no such association with the address. */
    private Association keys(final int id, final Peer peer, final InetSocketAddress from) {
        if (peer != null && peer.current.id() == id) {
            return peer.current;
        }
        if (peer != null && peer.other != null && peer.other.id() == id) {
            return peer.other;
        }
        if (Spares.isSpare(id)) { // the socket that has made it does not own it
            final Association spare = accepted.get(from);
            return spare != null && spare.id() == id ? spare : null;
        }
        final int place = placeOf(id, from);
        return place >= 0 && handshakes[place].state() == Handshake.State.DONE ? handshakes[place].keys() : null;
    }

    private Peer addPeer(final InetSocketAddress address) {
        final long nowNs = surroundings.clock().getAsLong();
        peers.values().removeIf(other -> nowNs - other.heardNs > IDLE_NS);
        final Peer peer = new Peer();
        peers.put(address, peer);
        return peer;
    }

    private void onGenuine(final Association keys, final Peer peer, final InetSocketAddress from) {
        peer.heardNs = surroundings.clock().getAsLong();
        peer.isPlain = false;
        if (keys.equals(peer.current)) {
            return;
        }
        peer.other = peer.current;
        peer.current = keys;
        accepted.remove(from);
        final int place = placeOf(keys.id(), from);
        if (place >= 0) {
            handshakes[place] = null;
        }
        if (from.equals(plainSource)) {
            plainSource = null;
        }
    }

    private int openPlain(final ByteBuffer datagram, final InetSocketAddress from) {
        final Peer peer = peers.get(from);
        if (peer == null) {
            warnOfPlain(from);
        } else if (secret.allowsPlain()) {
            peer.isPlain = true;
        }
        return secret.allowsPlain() ? datagram.limit() : 0;
    }

    /** Watches one source at a time, and warns if it is still without keys after the grace. */
    private void warnOfPlain(final InetSocketAddress from) {
        final long nowNs = surroundings.clock().getAsLong();
        if (plainSource == null || nowNs - plainSinceNs > 2 * GRACE_NS) {
            plainSource = from;
            plainSinceNs = nowNs;
        } else if (nowNs - plainSinceNs > GRACE_NS && from.equals(plainSource)) {
            (secret.allowsPlain() ? Complaint.STILL_PLAIN : Complaint.PEER_HAS_NONE).about(from);
        }
    }

    private void onFlight(final ByteBuffer datagram, final InetSocketAddress from) {
        final int id = Envelope.id(datagram);
        final int step = Envelope.step(datagram);
        final int place = placeOf(id, from);
        if (place < 0 && step == 0) {
            onHello(datagram, id, from);
            return;
        }
        final Handshake.State state = place < 0 ? Handshake.State.FAILED : handshakes[place].state();
        if (state == Handshake.State.BUSY) {
            return;
        }
        if (state != Handshake.State.FAILED && step == handshakes[place].step()) {
            handshakes[place].repeat();
        } else if (state == Handshake.State.WAITING && step == handshakes[place].step() + 1) {
            if (Spares.isSpare(id) && step == Handshake.LAST_STEP) {
                surroundings.ofAnswerers().add(handshakes[place]);
            }
            handshakes[place].take(datagram);
        } else {
            reply(Envelope.UNKNOWN, id, step, from); // a caller that is past this step ignores it
        }
    }

    private void onOffer(final ByteBuffer datagram, final InetSocketAddress from) {
        for (int at = Envelope.FLIGHT_OFFSET; at + Integer.BYTES <= datagram.limit(); at += Integer.BYTES) {
            final Handshake spare = surroundings.ofAnswerers().take(Envelope.offered(datagram, at), secret);
            if (spare != null) {
                if (accepted.size() == Spares.MOST) {
                    accepted.clear();
                }
                accepted.put(from, spare.keys());
                reply(Envelope.ACCEPTED, spare.id(), Envelope.NO_STEP, from);
                return;
            }
        }
    }

    private void onHello(final ByteBuffer datagram, final int id, final InetSocketAddress from) {
        final Credential credential = secret.credential(Envelope.fingerprint(datagram));
        if (credential == null) {
            reply(Envelope.REFUSED, id, 0, from);
        } else if (handshakes[oldest] == null || handshakes[oldest].state() != Handshake.State.BUSY) { // which bounds the workers' queue
            handshakes[oldest] = new Handshake(id, from, credential, false, wire, surroundings);
            handshakes[oldest].take(datagram);
            oldest = (oldest + 1) % MOST_HANDSHAKES;
        }
    }

    /** Returns -1 if there is no such handshake. */
    private int placeOf(final int id, final InetSocketAddress from) {
        for (int place = 0; place < MOST_HANDSHAKES; place++) {
            if (handshakes[place] != null && handshakes[place].id() == id && handshakes[place].peer().equals(from)) {
                return place;
            }
        }
        return -1;
    }

    /** The reply is never longer than its cause, so nobody can use this socket to amplify a flood. */
    private void reply(final Envelope kind, final int id, final int step, final InetSocketAddress to) {
        wire.offer(kind.begin(scratch, id, step, 0).flip(), to);
    }
}
