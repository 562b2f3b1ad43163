package io.suanpan.replication.seal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/**
 * Simulated network of sealed sockets, with its own clock and workers. One thread. The seed decides all but the JDK's random numbers, and
 * so the exact length of a signature.
 */
final class Network {
    /** Datagram on its way. */
    record Sent(InetSocketAddress from, InetSocketAddress to, ByteBuffer bytes) {}

    /** All datagrams so far, as somebody on the way sees them. */
    final List<Sent> seen = new ArrayList<>();
    final Deque<Runnable> work = new ArrayDeque<>();
    final SplittableRandom random;

    long nowNs;
    long renewalRecords = Surroundings.OF_THIS_PROCESS.renewalRecords();
    /** Changes the wire of each socket that opens later. */
    UnaryOperator<Wire> wires = wire -> wire;

    /** Spares of the process whose sockets open next. */
    Spares ofCallers = new Spares();
    Spares ofAnswerers = new Spares();
    private final Deque<Sent> flying = new ArrayDeque<>();
    private final Map<InetSocketAddress, Socket> sockets = new HashMap<>();
    private final ByteBuffer datagram = ByteBuffer.allocateDirect(Association.MOST_PACKET_BYTES);

    /** Socket that keeps the packets that it has opened. */
    static final class Socket {
        final InetSocketAddress address;
        final List<ByteBuffer> packets = new ArrayList<>();
        Side side;

        Socket(final InetSocketAddress address) {
            this.address = address;
        }

        void send(final ByteBuffer packet, final Socket to) {
            try {
                side.send(packet, to.address);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    Network(final long seed) {
        random = new SplittableRandom(seed);
    }

    static Credential newSecret() {
        try {
            return SecretFile.parse(SecretFile.generate()).getFirst();
        } catch (final GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    static InetSocketAddress address(final int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** Opens a socket. It replaces one at the same port, as a restart does. Without secrets, it is that of a build without DTLS. */
    Socket open(final int port, final boolean isCaller, final boolean allowsPlain, final Credential... secrets) {
        final Socket socket = new Socket(address(port));
        final Wire wire = wires.apply((bytes, to) -> {
            final Sent sent = new Sent(socket.address, to, ByteBuffer.allocate(bytes.remaining()).put(bytes).flip());
            seen.add(sent);
            return flying.add(sent);
        });
        socket.side = secrets.length == 0 ? new Plain(wire) : Side.of(new ClusterSecret(List.of(secrets), allowsPlain,
            new Surroundings(() -> nowNs, work::add, random::nextInt, Side::of, ofCallers, ofAnswerers, renewalRecords)), wire, isCaller);
        sockets.put(socket.address, socket);
        return socket;
    }

    /** Runs the workers and delivers datagrams, in a random interleaving, until nothing is left. No time passes. */
    void settle() {
        while (!flying.isEmpty() || !work.isEmpty()) {
            if (flying.isEmpty() || (!work.isEmpty() && random.nextBoolean())) {
                work.remove().run();
            } else {
                deliver(flying.remove());
            }
        }
    }

    /** Delivers datagrams until none is left, and runs no worker. */
    void deliverAll() {
        while (!flying.isEmpty()) {
            deliver(flying.remove());
        }
    }

    void deliver(final Sent sent) {
        final Socket socket = sockets.get(sent.to());
        final int bytes = socket == null ? 0 : socket.side.open(datagram.clear().put(sent.bytes().duplicate()).flip(), sent.from());
        if (bytes > 0) {
            socket.packets.add(ByteBuffer.allocate(bytes).put(datagram.clear().limit(bytes)).flip());
        }
    }

    private record Plain(Wire wire) implements Side {
        @Override
        public boolean send(final ByteBuffer packet, final InetSocketAddress to) throws IOException {
            return wire.sendPlain(packet, to);
        }

        @Override
        public int open(final ByteBuffer datagram, final InetSocketAddress from) {
            return datagram.get(Integer.BYTES) == 0 ? datagram.limit() : 0; // Aeron's check of the version
        }
    }
}
