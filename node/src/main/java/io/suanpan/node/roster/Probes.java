package io.suanpan.node.roster;

import io.suanpan.replication.driver.LastAddresses;
import io.suanpan.replication.member.ClusterMember;
import io.suanpan.replication.member.MemberAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a leader that is starved, loses packets or applies nothing, although its heartbeats arrive. Each member asks the others for their
 * {@link Pulse}. A follower makes a {@link Diagnosis} from the answers, and a leader gives way if a majority finds it ill.
 *
 * <p>It has its own thread, which never uses the disk.
 */
final class Probes implements Agent, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Probes.class);
    private static final long SHORTEST_ROUND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int PROBES_A_ROUND = 50;
    /** An answer is late when so many further probes were due. */
    private static final int PATIENCE = 5;

    private final Roster roster;
    private final ClusterMember member;
    private final IntSupplier leaderId;
    private final Diagnosis diagnosis;
    private final DatagramChannel channel;
    private final ByteBuffer packet = ByteBuffer.allocateDirect(Pulse.ANSWER_BYTES + 1);
    private final AgentRunner runner;
    // For each member.
    private final InetSocketAddress[] addresses;
    /** One bit for each of the last probes, the newest in the lowest; 1 = answered. */
    private final int[] answered;
    private final int[] missed;
    private final long[] applied;
    private final long[] illTerms;

    private long probe;
    private volatile long illTerm = -1;

    /** Begins to probe for a running member. The leader's id is negative while it is unknown. */
    Probes(final Roster roster, final InetAddress own, final ClusterMember member, final IntSupplier leaderId,
        final long heartbeatTimeoutNs)
        throws IOException {
        this.roster = roster;
        this.member = member;
        this.leaderId = leaderId;
        diagnosis = new Diagnosis(roster.member());
        addresses = new InetSocketAddress[roster.members().size()];
        answered = new int[addresses.length];
        missed = new int[addresses.length];
        applied = new long[addresses.length];
        illTerms = new long[addresses.length];
        channel = DatagramChannel.open().bind(new InetSocketAddress(own, 0));
        channel.configureBlocking(false);
        runner = new AgentRunner(new SleepingIdleStrategy(Math.max(SHORTEST_ROUND_NS, heartbeatTimeoutNs) / PROBES_A_ROUND),
            error -> LOG.debug("A probe has failed: {}", error.toString()), null, this);
        beginRound();
        AgentRunner.startOnThread(runner);
    }

    /** Pulse of this member. Any thread. */
    Pulse pulse() {
        return new Pulse(member.service().logPosition(), illTerm);
    }

    @Override
    public int doWork() throws IOException {
        while (channel.receive(packet.clear()) != null) {
            if (packet.flip().remaining() == Pulse.ANSWER_BYTES) {
                onAnswer(packet.getLong(), packet.getLong(), packet.getLong());
            }
        }
        probe++;
        for (int id = 0; id < addresses.length; id++) {
            answered[id] <<= 1;
            missed[id] += ~answered[id] >>> PATIENCE & 1;
            send(id);
        }
        if (probe % PROBES_A_ROUND == 0) {
            judge();
            beginRound();
        }
        return 0;
    }

    @Override
    public String roleName() {
        return "suanpan-probes";
    }

    @Override
    public void close() {
        CloseHelper.closeAll(runner, channel);
    }

    private void beginRound() {
        Arrays.fill(missed, 0);
        Arrays.fill(illTerms, -1);
        for (int id = 0; id < addresses.length; id++) {
            final MemberAddress address = roster.members().get(id);
            final InetAddress host = id == roster.member() ? null : LastAddresses.OF_THIS_PROCESS.of(address.host());
            addresses[id] = host == null ? null : new InetSocketAddress(host, address.rosterPort());
        }
    }

    private void send(final int id) {
        try {
            if (addresses[id] != null) {
                channel.send(packet.clear().putInt(Pulse.QUESTION).putLong(probe * addresses.length + id).flip(), addresses[id]);
            }
        } catch (final IOException e) {
            LOG.debug("Cannot probe {}: {}", addresses[id], e.getMessage()); // it counts as missed
        }
    }

    private void onAnswer(final long number, final long position, final long term) {
        final int id = Math.floorMod(number, addresses.length);
        final long age = probe - number / addresses.length;
        if (age >= 0 && age < PROBES_A_ROUND) {
            answered[id] |= age < PATIENCE ? 1 << age : 0;
            applied[id] = position;
            illTerms[id] = term;
            if (term == member.term() && Arrays.stream(illTerms).filter(ill -> ill == term).count() >= Roster.majority(roster.members())) {
                member.onFoundIll(term);
            }
        }
    }

    private void judge() {
        final long term = member.term();
        final int leader = leaderId.getAsInt();
        applied[roster.member()] = member.service().logPosition();
        final boolean follows = member.hasJoined() && leader >= 0 && leader < addresses.length && leader != roster.member();
        illTerm = follows && diagnosis.onRound(term, leader, missed, applied) ? term : -1;
    }
}
