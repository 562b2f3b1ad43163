package io.suanpan.replication.seal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Side that sends first. It shakes hands with each destination, and keeps nothing about other addresses. Its packets are its timer. */
final class Caller implements Side {
    /** A little less than the time after which Aeron and the roster ask again. */
    static final long CALL_AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(80);

    /** Time without an answer after which a peer may be a build without DTLS again. */
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(1);

    private final ClusterSecret secret;
    private final List<Credential> credentials;
    private final Surroundings surroundings;
    private final Wire wire;
    private final ByteBuffer scratch = ByteBuffer.allocate(Association.SCRATCH_BYTES);
    private final Map<InetSocketAddress, Peer> peers = new HashMap<>();

    private static final class Peer {
        private final InetSocketAddress address;
        private Association current;
        /** Opens what was in flight when the keys changed. */
        private Association previous;
        /** Anybody who sees the traffic can claim this. So the keys stay in use until there are new ones. */
        private boolean hasForgotten;
        private Handshake handshake;
        /** Index of the secret that the handshake uses. */
        private int credential;
        private long calledNs;
        private long sentNs;
        private boolean isAnswered = true;
        private long unansweredSinceNs;

        Peer(final InetSocketAddress address, final long nowNs) {
            this.address = address;
            calledNs = nowNs - CALL_AGAIN_NS;
        }
    }

    Caller(final ClusterSecret secret, final Wire wire) {
        this.secret = secret;
        this.credentials = secret.credentials();
        this.surroundings = secret.surroundings();
        this.wire = wire;
    }

    @Override
    public boolean send(final ByteBuffer packet, final InetSocketAddress to) throws IOException {
        final long nowNs = surroundings.clock().getAsLong();
        final Peer peer = destination(to, nowNs);
        adoptKeys(peer);
        noteSending(peer, nowNs);
        final boolean hasKeys = peer.current != null && !peer.current.isSpent();
        final boolean isUnderstood = hasKeys && !peer.hasForgotten;
        if (!isUnderstood || peer.current.isWorn()) {
            call(peer, nowNs, isUnderstood ? null : packet);
        }
        if (!isUnderstood && secret.allowsPlain()) {
            return wire.sendPlain(packet, to);
        }
        return !hasKeys || peer.current.send(packet, scratch, wire, to);
    }

    @Override
    public int open(final ByteBuffer datagram, final InetSocketAddress from) {
        final Envelope kind = Envelope.of(datagram);
        final Peer peer = peers.get(from);
        if (kind == Envelope.PLAIN && secret.allowsPlain()) {
            return datagram.limit();
        }
        if (peer == null) {
            return 0;
        }
        adoptKeys(peer);
        switch (kind) {
            case DATA -> {
                return openData(datagram, peer);
            }
            case FLIGHT -> onFlight(datagram, peer);
            case UNKNOWN -> onUnknown(datagram, peer);
            case REFUSED -> onRefused(datagram, peer);
            case PLAIN, BROKEN -> {}
        }
        return 0;
    }

    private Peer destination(final InetSocketAddress address, final long nowNs) {
        Peer peer = peers.get(address);
        if (peer == null) {
            peers.values().removeIf(other -> nowNs - other.sentNs > IDLE_NS);
            peer = new Peer(address, nowNs);
            peers.put(address, peer);
        }
        return peer;
    }

    private static void adoptKeys(final Peer peer) {
        if (peer.handshake != null && peer.handshake.state() == Handshake.State.DONE) {
            peer.previous = peer.current;
            peer.current = peer.handshake.keys();
            peer.handshake = null;
            peer.hasForgotten = false;
            peer.isAnswered = true;
        }
    }

    private void noteSending(final Peer peer, final long nowNs) {
        peer.sentNs = nowNs;
        if (peer.isAnswered) {
            peer.isAnswered = false;
            peer.unansweredSinceNs = nowNs;
        } else if (secret.allowsPlain() && nowNs - peer.unansweredSinceNs > SILENT_NS) {
            peer.hasForgotten = true;
        }
    }

    /** Begins a handshake, or repeats its flight, if that is due. It will send the packet, unless that is null. */
    private void call(final Peer peer, final long nowNs, final ByteBuffer packet) {
        final boolean isDue = nowNs - peer.calledNs >= CALL_AGAIN_NS;
        final Handshake open = peer.handshake;
        if (isDue) {
            peer.calledNs = nowNs;
            if (open == null || open.state() == Handshake.State.FAILED) {
                peer.credential = 0;
                begin(peer, copy(packet));
                return;
            }
            if (open.state() == Handshake.State.WAITING) {
                open.repeat();
            }
        }
        if (open != null && (isDue || open.firstPacket() == null)) {
            open.firstPacket(copy(packet));
        }
    }

    private static ByteBuffer copy(final ByteBuffer packet) {
        return packet == null ? null : ByteBuffer.allocate(packet.remaining()).put(packet.duplicate()).flip();
    }

    private void begin(final Peer peer, final ByteBuffer firstPacket) {
        peer.handshake = new Handshake(surroundings.ids().getAsInt(), peer.address, credentials.get(peer.credential), true, wire,
            surroundings);
        peer.handshake.firstPacket(firstPacket);
        peer.handshake.call();
    }

    private int openData(final ByteBuffer datagram, final Peer peer) {
        final int id = Envelope.id(datagram);
        final Association keys = peer.current != null && peer.current.id() == id ? peer.current : peer.previous;
        final int bytes = keys != null && keys.id() == id ? keys.open(datagram, scratch) : 0;
        if (bytes > 0) {
            peer.isAnswered = true;
        }
        return bytes;
    }

    private static void onFlight(final ByteBuffer datagram, final Peer peer) {
        if (answersLastFlight(datagram, peer.handshake)) {
            peer.handshake.take(datagram);
        }
    }

    private void onUnknown(final ByteBuffer datagram, final Peer peer) {
        if (answersLastFlight(datagram, peer.handshake)) {
            peer.handshake = null;
        } else if (peer.current != null && peer.current.id() == Envelope.id(datagram) && Envelope.step(datagram) == Envelope.NO_STEP) {
            peer.hasForgotten = true;
            if (peer.handshake == null) {
                call(peer, surroundings.clock().getAsLong(), null);
            }
        }
    }

    private void onRefused(final ByteBuffer datagram, final Peer peer) {
        if (!answersLastFlight(datagram, peer.handshake)) {
            return;
        }
        if (++peer.credential < credentials.size()) {
            begin(peer, peer.handshake.firstPacket());
        } else {
            peer.handshake = null;
            Complaint.OTHER_SECRET.about(peer.address);
        }
    }

    private static boolean answersLastFlight(final ByteBuffer datagram, final Handshake handshake) {
        return handshake != null && handshake.state() == Handshake.State.WAITING && handshake.id() == Envelope.id(datagram)
            && handshake.step() == Envelope.step(datagram);
    }
}
