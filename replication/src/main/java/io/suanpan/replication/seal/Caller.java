package io.suanpan.replication.seal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/** Side that sends first. It shakes hands with each destination, and keeps nothing about other addresses. Its packets are its timer. */
final class Caller implements Side {
    /** A little less than the time after which Aeron and the roster ask again. */
    static final long CALL_AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(80);

    /** Time between two spares of a peer: while some are missing, and then to replace the oldest, which the peer may have lost. */
    static final long MISSING_SPARE_NS = TimeUnit.SECONDS.toNanos(3);
    static final long OLD_SPARE_NS = TimeUnit.MINUTES.toNanos(1);

    /** Time without an answer after which a peer may be a build without DTLS again. */
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(1);

    private final ClusterSecret secret;
    private final List<Credential> credentials;
    private final Surroundings surroundings;
    private final Wire wire;
    private final ByteBuffer scratch = ByteBuffer.allocate(Association.SCRATCH_BYTES);
    private final Map<InetSocketAddress, Peer> peers = new HashMap<>();
    private boolean keepsSpares;

    private static final class Peer {
        private final InetSocketAddress address;
        /** The oldest first. Other sockets may have taken some. */
        private final Deque<Handshake> spares = new ArrayDeque<>();
        private long sparesSeenNs;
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
    public void keepSpares() {
        keepsSpares = true;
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
        } else if (keepsSpares) {
            makeSpare(peer, nowNs);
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
            case ACCEPTED -> onAccepted(datagram, peer);
            case PLAIN, OFFER, BROKEN -> {}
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

    private void adoptKeys(final Peer peer) {
        if (peer.handshake == null || peer.handshake.state() != Handshake.State.DONE) {
            return;
        }
        if (Spares.isSpare(peer.handshake.id())) {
            keepSpare(peer);
        } else {
            use(peer, peer.handshake.keys());
        }
    }

    /** The peer may have restarted, so its spares go too. */
    private void use(final Peer peer, final Association keys) {
        peer.previous = peer.current;
        peer.current = keys;
        peer.handshake = null;
        peer.hasForgotten = false;
        peer.isAnswered = true;
        peer.spares.forEach(surroundings.ofCallers()::remove);
        peer.spares.clear();
        peer.sparesSeenNs = peer.calledNs;
    }

    private void keepSpare(final Peer peer) {
        if (peer.spares.size() == Spares.EACH) {
            surroundings.ofCallers().remove(peer.spares.removeFirst());
        }
        peer.spares.addLast(peer.handshake);
        surroundings.ofCallers().add(peer.handshake);
        peer.handshake = null;
    }

    /** Begins the handshake for a spare if one is due. One that has lost a flight is not repeated, but replaced. */
    private void makeSpare(final Peer peer, final long nowNs) {
        if (nowNs - peer.sparesSeenNs < MISSING_SPARE_NS) {
            return;
        }
        peer.sparesSeenNs = nowNs;
        peer.spares.removeIf(spare -> !surroundings.ofCallers().has(spare));
        if (peer.spares.size() < Spares.EACH || nowNs - peer.calledNs >= OLD_SPARE_NS) {
            peer.calledNs = nowNs - CALL_AGAIN_NS; // a call that is needed does not wait
            begin(peer, null, true);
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
        if (peer.handshake != null && Spares.isSpare(peer.handshake.id())) {
            peer.handshake = null;
        }
        final Handshake open = peer.handshake;
        if (isDue) {
            peer.calledNs = nowNs;
            if (open == null || open.state() == Handshake.State.FAILED) {
                peer.credential = 0;
                begin(peer, copy(packet), false);
                offerSpares(peer);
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

    /** The handshake goes on until the peer accepts one. Only a first packet cannot wait for it. */
    private void offerSpares(final Peer peer) {
        final int[] ids = peer.current == null && !keepsSpares ? surroundings.ofCallers().ids(secret) : new int[0];
        if (ids.length > 0) {
            Envelope.OFFER.begin(scratch, 0, Envelope.NO_STEP, credentials.getFirst().fingerprint());
            Arrays.stream(ids).forEach(scratch::putInt);
            wire.offer(scratch.flip(), peer.address);
        }
    }

    private void onAccepted(final ByteBuffer datagram, final Peer peer) {
        final Handshake spare = peer.current == null && peer.handshake != null
            ? surroundings.ofCallers().take(Envelope.id(datagram), secret) : null;
        if (spare == null) {
            return;
        }
        final ByteBuffer packet = peer.handshake.firstPacket();
        peer.handshake.firstPacket(null);
        use(peer, spare.keys());
        if (packet != null) {
            sendFirst(packet.duplicate(), peer);
        }
    }

    private void sendFirst(final ByteBuffer packet, final Peer peer) {
        try {
            peer.current.send(packet, scratch, wire, peer.address);
        } catch (final IOException e) {
            LoggerFactory.getLogger(Caller.class).debug("Cannot send to {}", peer.address, e); // its owner repeats it
        }
    }

    private static ByteBuffer copy(final ByteBuffer packet) {
        return packet == null ? null : ByteBuffer.allocate(packet.remaining()).put(packet.duplicate()).flip();
    }

    private void begin(final Peer peer, final ByteBuffer firstPacket, final boolean isSpare) {
        peer.handshake = new Handshake(Spares.id(surroundings.ids().getAsInt(), isSpare), peer.address, credentials.get(peer.credential),
            true, wire, surroundings);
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
            if (peer.handshake == null || Spares.isSpare(peer.handshake.id())) {
                call(peer, surroundings.clock().getAsLong(), null);
            }
        }
    }

    private void onRefused(final ByteBuffer datagram, final Peer peer) {
        if (!answersLastFlight(datagram, peer.handshake)) {
            return;
        }
        if (Spares.isSpare(peer.handshake.id())) { // the peer has restarted with another secret, and its next answer says so
            peer.handshake = null;
        } else if (++peer.credential < credentials.size()) {
            begin(peer, peer.handshake.firstPacket(), false);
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
