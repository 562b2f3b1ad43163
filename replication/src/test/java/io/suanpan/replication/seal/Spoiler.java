package io.suanpan.replication.seal;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;

/** Wire that loses, repeats, reorders, cuts and alters datagrams by chance, and replays old ones. Any thread. */
final class Spoiler implements Wire {
    enum Harm {
        LOSE, REPEAT, REORDER, REPLAY, CUT, ALTER
    }

    /** Envelope and headers, which the JDK's cipher does not check alone. */
    private static final int HEAD_BYTES = 48;

    private final Wire wire;
    private final SplittableRandom random;
    private final IntSupplier perMille;
    private final Harm[] harms;
    private final Datagram[] old = new Datagram[32];
    private Datagram late;

    private record Datagram(ByteBuffer bytes, InetSocketAddress to) {}

    Spoiler(final Wire wire, final long seed, final IntSupplier perMille, final Harm... harms) {
        this.wire = wire;
        this.random = new SplittableRandom(seed);
        this.perMille = perMille;
        this.harms = harms.clone();
    }

    @Override
    public synchronized boolean send(final ByteBuffer datagram, final InetSocketAddress to) throws IOException {
        final byte[] bytes = new byte[datagram.remaining()];
        datagram.get(bytes);
        final Datagram whole = new Datagram(ByteBuffer.wrap(bytes), to);
        final Datagram overtaken = late;
        late = null;
        old[random.nextInt(old.length)] = whole;
        if (random.nextInt(1_000) >= perMille.getAsInt()) {
            pass(whole);
        } else {
            spoil(whole, harms[random.nextInt(harms.length)]);
        }
        pass(overtaken);
        return true;
    }

    private void spoil(final Datagram whole, final Harm harm) throws IOException {
        final byte[] bytes = whole.bytes().array().clone();
        switch (harm) {
            case LOSE -> {}
            case REPEAT -> pass(whole, whole);
            case REORDER -> late = whole;
            case REPLAY -> pass(old[random.nextInt(old.length)], whole);
            case CUT -> pass(new Datagram(ByteBuffer.wrap(Arrays.copyOf(bytes, random.nextInt(bytes.length))), whole.to()));
            case ALTER -> {
                bytes[random
                    .nextInt(random.nextBoolean() ? bytes.length : Math.min(HEAD_BYTES, bytes.length))] ^= (byte) (1 << random.nextInt(8));
                pass(new Datagram(ByteBuffer.wrap(bytes), whole.to()), random.nextBoolean() ? whole : null);
            }
        }
    }

    private void pass(final Datagram... datagrams) throws IOException {
        for (final Datagram datagram : datagrams) {
            if (datagram != null) {
                wire.send(datagram.bytes().duplicate(), datagram.to());
            }
        }
    }
}
