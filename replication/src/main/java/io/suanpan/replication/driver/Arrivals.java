package io.suanpan.replication.driver;

import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;

/** Kinds of the data that a media driver has received, so that it wakes only their readers. The driver's threads; allocates nothing. */
final class Arrivals {
    /** The leader's log. */
    static final int LOG = 1;
    /** Positions, heartbeats and votes. */
    static final int CONSENSUS = 2;
    static final int OTHER = 4;

    private static final int LOG_STREAM = ConsensusModule.Configuration.logStreamId();
    private static final int CONSENSUS_STREAM = ConsensusModule.Configuration.consensusStreamId();

    final Votes votes = new Votes();
    private final AtomicInteger kinds = new AtomicInteger();

    /** Lets a driver report here, and ask a gate before it accepts a stream. */
    void listenTo(final MediaDriver.Context driver, final ConsensusGate gate) {
        driver.receiveChannelEndpointSupplier((channel, dispatcher, status, context) -> new ReceiveChannelEndpoint(channel, dispatcher,
            status, context) {
            @Override
            public int onDataPacket(final DataHeaderFlyweight header, final UnsafeBuffer buffer, final int length,
                final InetSocketAddress source, final int transport) {
                final int bytes = super.onDataPacket(header, buffer, length, source, transport);
                onData(header, length);
                return bytes;
            }

            @Override
            public void onSetupMessage(final SetupFlyweight header, final UnsafeBuffer buffer, final int length,
                final InetSocketAddress source, final int transport) {
                if (!gate.refusesSetup(header.streamId())) {
                    super.onSetupMessage(header, buffer, length, source, transport);
                }
            }
        });
    }

    void onData(final DataHeaderFlyweight packet, final int length) {
        votes.onData(packet, length);
        final int stream = packet.streamId();
        final int kind = stream == LOG_STREAM ? LOG : stream == CONSENSUS_STREAM ? CONSENSUS : OTHER;
        if ((kinds.get() & kind) == 0) {
            kinds.getAndAccumulate(kind, (known, added) -> known | added);
        }
    }

    /** Bits of the kinds since the last call. */
    int take() {
        return kinds.getAndSet(0);
    }
}
