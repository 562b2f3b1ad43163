package io.suanpan.node.roster;

import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.replication.driver.LastAddresses;
import io.suanpan.replication.lead.Pulse;
import io.suanpan.replication.member.MemberAddress;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * UDP port at which a member tells its {@link Standing}, also before it votes. A question has four bytes and a number; the answer has
 * that number and the standing. It also answers probes with its {@link Pulse}. No question changes anything. Thread-safe.
 */
final class RosterPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RosterPort.class);
    /** "SPR1". */
    private static final int QUESTION = 0x53505231;
    private static final int QUESTION_BYTES = Integer.BYTES + 1;
    private static final int MOST_BYTES = 65_000;
    private static final int ASK_AGAIN_MS = 100;

    private final DatagramSocket socket;
    private final Thread thread;

    private volatile Supplier<Pulse> pulse;

    /**
     * Opens the port of a member.
     *
     * @param standing gives the answer; null = none
     */
    RosterPort(final MemberAddress own, final Supplier<Standing> standing) throws IOException {
        try {
            socket = new DatagramSocket(new InetSocketAddress(own.host(), own.rosterPort()));
        } catch (final SocketException e) {
            throw new IOException("cannot listen at UDP port " + own.rosterPort() + " of " + own.host() + ", a port of this member: "
                + e.getMessage() + ". End the process that uses it, or correct cluster.members and cluster.member-id", e);
        }
        thread = new Thread(() -> answer(standing), "suanpan-roster-port");
        thread.setDaemon(true);
        thread.start();
    }

    /** Begins to answer probes. */
    void answerProbes(final Supplier<Pulse> value) {
        pulse = value;
    }

    InetAddress address() {
        return socket.getLocalAddress();
    }

    private void answer(final Supplier<Standing> standing) {
        final byte[] question = new byte[MOST_BYTES];
        while (!socket.isClosed()) {
            final DatagramPacket packet = new DatagramPacket(question, question.length);
            try {
                socket.receive(packet);
                final byte[] answer = answerTo(ByteBuffer.wrap(question, 0, packet.getLength()), standing);
                if (answer != null) {
                    packet.setData(answer);
                    socket.send(packet);
                }
            } catch (final IOException | RuntimeException e) {
                LOG.debug("No answer was sent: {}", e.getMessage()); // the other member asks again
            }
        }
    }

    /** Null = there is no answer. */
    private byte[] answerTo(final ByteBuffer question, final Supplier<Standing> standing) {
        if (question.limit() >= PulseCodec.QUESTION_BYTES && question.getInt() == PulseCodec.QUESTION && pulse != null) {
            return PulseCodec.answer(question.getLong(), question.limit(), pulse.get());
        }
        final Standing now = question.limit() == QUESTION_BYTES && question.getInt() == QUESTION ? standing.get() : null;
        if (now == null) {
            return null;
        }
        final byte[] text = RosterCodec.encode(now);
        return ByteBuffer.allocate(1 + text.length).put(question.get()).put(text).array();
    }

    /** Whether a member has a loopback address, and the system says that no process has its port. A slow member only stays silent. */
    static boolean isUnusedOnThisMachine(final MemberAddress member) {
        final InetSocketAddress address = new InetSocketAddress(member.host(), member.rosterPort());
        if (address.isUnresolved() || !address.getAddress().isLoopbackAddress()) {
            return false;
        }
        try (DatagramSocket probe = new DatagramSocket(0, address.getAddress())) {
            final DatagramPacket packet = new DatagramPacket(new byte[1], 1);
            probe.setSoTimeout(ASK_AGAIN_MS);
            probe.connect(address);
            probe.send(packet);
            probe.receive(packet);
            return false;
        } catch (final IOException e) {
            return e instanceof PortUnreachableException;
        }
    }

    /** Asks machines until all have answered or the time is over. Returns the answers. */
    Map<MemberAddress, Standing> ask(final List<MemberAddress> addresses, final long forMs) {
        final Map<MemberAddress, Standing> answers = new HashMap<>();
        try (DatagramSocket asking = new DatagramSocket(0, socket.getLocalAddress())) {
            asking.setSoTimeout(ASK_AGAIN_MS);
            final int count = Set.copyOf(addresses).size();
            final DatagramPacket packet = new DatagramPacket(new byte[MOST_BYTES], MOST_BYTES);
            sendQuestions(asking, addresses, answers);
            final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(forMs); // names can take long
            while (answers.size() < count && System.nanoTime() - endNs < 0 && !socket.isClosed()) {
                try {
                    packet.setLength(MOST_BYTES);
                    asking.receive(packet);
                    take(packet, addresses, answers);
                } catch (final SocketTimeoutException e) {
                    sendQuestions(asking, addresses, answers);
                }
            }
        } catch (final IOException e) {
            LOG.warn("Cannot ask the other members: {}", e.getMessage());
        }
        return answers;
    }

    private static void sendQuestions(final DatagramSocket asking, final List<MemberAddress> addresses,
        final Map<MemberAddress, Standing> answers) {
        for (int i = 0; i < addresses.size(); i++) {
            final MemberAddress address = addresses.get(i);
            try {
                final InetAddress host = answers.containsKey(address) ? null : LastAddresses.OF_THIS_PROCESS.of(address.host());
                if (host != null) {
                    asking.send(new DatagramPacket(ByteBuffer.allocate(QUESTION_BYTES).putInt(QUESTION).put((byte) i).array(),
                        QUESTION_BYTES, host, address.rosterPort()));
                }
            } catch (final IOException e) {
                LOG.debug("Cannot ask {}: {}", address.ingress(), e.getMessage()); // it counts as silent
            }
        }
    }

    private static void take(final DatagramPacket packet, final List<MemberAddress> addresses, final Map<MemberAddress, Standing> answers) {
        final int index = Byte.toUnsignedInt(packet.getData()[0]);
        if (packet.getLength() > 1 && index < addresses.size()) {
            final Standing standing = RosterCodec.standing(Arrays.copyOfRange(packet.getData(), 1, packet.getLength()));
            if (standing != null) {
                answers.put(addresses.get(index), standing);
            }
        }
    }

    @Override
    public void close() {
        socket.close();
        ThreadEnd.await(thread);
    }
}
