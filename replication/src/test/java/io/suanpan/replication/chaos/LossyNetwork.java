package io.suanpan.replication.chaos;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.ErrorFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.suanpan.replication.seal.ClusterSecret;
import io.suanpan.replication.seal.Secrets;
import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Set;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;

/** Drops frames and spoils datagrams in this process's media driver, as the test requests at run time. */
final class LossyNetwork {
    private static final Set<Integer> STREAMS_OF_CLIENTS = Set.of(101, 102);
    private static final int ALL = 1_000;

    private static final long SEED = Long.getLong("suanpan.seed", 0);
    /** Of the driver's one thread. */
    private static final SplittableRandom RANDOM = new SplittableRandom(SEED);
    private static volatile boolean cutOff;
    private static volatile String deaf = "";
    private static volatile int lostPerMille;
    private static volatile int spoiledPerMille;

    private LossyNetwork() {}

    /** Reads the secret that makes a driver use this. */
    static ClusterSecret secret(final Path file) {
        return Secrets.withFaults(file, SEED, LossyNetwork::shouldDrop, () -> spoiledPerMille);
    }

    /** Drops all frames between members; clients still get answers. */
    static void cutOff(final boolean value) {
        cutOff = value;
    }

    /** Loses all that is sent to a host; empty = to none. */
    static void deaf(final String host) {
        deaf = host;
    }

    /** Loses frames of all kinds by chance. */
    static void lose(final int perMille) {
        lostPerMille = perMille;
    }

    /** Loses, repeats, reorders, cuts and alters encrypted datagrams by chance, also those of handshakes. */
    static void spoil(final int perMille) {
        spoiledPerMille = perMille;
    }

    private static boolean shouldDrop(final InetSocketAddress address, final UnsafeBuffer frame) {
        if (cutOff && !STREAMS_OF_CLIENTS.contains(streamId(frame))) {
            return true;
        }
        if (!deaf.isEmpty() && address != null && deaf.equals(address.getAddress().getHostAddress())) {
            return true;
        }
        final int lost = lostPerMille;
        return lost > 0 && RANDOM.nextInt(ALL) < lost;
    }

    private static int streamId(final UnsafeBuffer frame) {
        final int type = frame.getShort(HeaderFlyweight.TYPE_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
        final boolean isOfSender = type == HeaderFlyweight.HDR_TYPE_DATA || type == HeaderFlyweight.HDR_TYPE_PAD
            || type == HeaderFlyweight.HDR_TYPE_SETUP;
        final int offset = isOfSender ? DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET : ErrorFlyweight.STREAM_ID_FIELD_OFFSET;
        return frame.getInt(offset, ByteOrder.LITTLE_ENDIAN);
    }
}
