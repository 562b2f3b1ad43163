package io.suanpan.replication.seal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.IntSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/** Secrets for tests with real sockets. */
public final class Secrets {
    /** So few that keys change many times in a test. */
    private static final int RENEWAL_RECORDS = 2_000;

    private Secrets() {}

    /** Returns the file with the secret of a directory, and creates both at the first call. */
    public static Path in(final Path directory) {
        final Path file = directory.resolve("cluster.pem");
        try {
            if (!Files.exists(file)) {
                Files.createDirectories(directory);
                ClusterSecret.create(file);
            }
            return file;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads a secret whose sockets have a bad network.
     *
     * @param drops           whether a frame to or from a peer is lost; it sees the frame without encryption
     * @param spoiledPerMille share of the encrypted datagrams, and of those of handshakes, that a {@link Spoiler} harms
     */
    public static ClusterSecret withFaults(final Path file, final long seed, final BiPredicate<InetSocketAddress, UnsafeBuffer> drops,
        final IntSupplier spoiledPerMille) {
        final AtomicLong seeds = new AtomicLong(seed);
        final Surroundings real = Surroundings.OF_THIS_PROCESS;
        final Side.Factory sides = (secret, wire, isCaller) -> new Dropping(
            Side.of(secret, new Spoiler(wire, seeds.getAndIncrement(), spoiledPerMille, Spoiler.Harm.values()), isCaller), drops);
        return new ClusterSecret(ClusterSecret.read(file, false).credentials(), false,
            new Surroundings(real.clock(), real.workers(), real.ids(), sides, real.ofCallers(), real.ofAnswerers(), RENEWAL_RECORDS));
    }

    private record Dropping(Side side, BiPredicate<InetSocketAddress, UnsafeBuffer> drops) implements Side {
        @Override
        public void keepSpares() {
            side.keepSpares();
        }

        @Override
        public boolean send(final ByteBuffer packet, final InetSocketAddress to) throws IOException {
            return drops.test(to, new UnsafeBuffer(packet, packet.position(), packet.remaining())) || side.send(packet, to);
        }

        @Override
        public int open(final ByteBuffer datagram, final InetSocketAddress from) {
            final int bytes = side.open(datagram, from);
            return bytes == 0 || drops.test(from, new UnsafeBuffer(datagram, 0, bytes)) ? 0 : bytes;
        }
    }
}
