package io.suanpan.replication.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.replication.seal.Network.Sent;
import io.suanpan.replication.seal.Network.Socket;
import io.suanpan.replication.seal.Spoiler.Harm;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Protocol of sealed sockets, with the JDK's DTLS, on a simulated network. */
@Tag(Campaign.SCALED)
class SealedSocketTest {
    private static final Credential SECRET = Network.newSecret();
    private static final Credential OTHER = Network.newSecret();
    private static final int CALLER = 1;
    private static final int ANSWERER = 2;
    private static final int STRANGERS = 1_000;
    /** Flights of a handshake, of both sides. */
    private static final int FLIGHTS = 6;

    private final Network network = new Network(Seeds.next(SealedSocketTest.class));
    private Socket caller;
    private Socket answerer;
    private long packets;
    private int spoiledPerMille;

    @ParameterizedTest
    @ValueSource(ints = {8, 1_408, 16_383, 16_384, 32_766, 65_504})
    void shouldDeliverTheFirstPacketAndItsAnswerWithoutAWait(final int bytes) {
        openBoth();
        final ByteBuffer packet = packet(bytes);

        assertTrue(arrives(packet, caller, answerer));
        assertTrue(arrives(packet(bytes), answerer, caller));

        assertEquals(bytes, packet.remaining());
        final int longest = network.seen.stream().skip(FLIGHTS).mapToInt(sent -> sent.bytes().limit()).max().orElseThrow();
        assertEquals(Math.min(bytes, 16_383) + ClusterSecret.ADDED_BYTES, longest);
    }

    @Test
    void shouldShakeHandsInDatagramsThatFitTheSmallestMtu() {
        connect();
        assertEquals(List.of(), flights().filter(sent -> sent.bytes().limit() > 1_024).toList());
        assertEquals(FLIGHTS, flights().count());
    }

    @ParameterizedTest
    @EnumSource(Harm.class)
    void shouldDeliverOnlyWhatWasSentAndOnlyOnce(final Harm harm) {
        survive(harm);
    }

    @Test
    void shouldSurviveAllHarmsTogether() {
        survive(Harm.values());
    }

    /** Keys wear out and both sides restart, so that the harms also meet many handshakes. */
    private void survive(final Harm... harms) {
        network.renewalRecords = 60;
        network.wires = wire -> new Spoiler(wire, network.random.nextLong(), () -> spoiledPerMille, harms);
        final List<Socket> sockets = new ArrayList<>();
        final Set<ByteBuffer> questions = new HashSet<>();
        final Set<ByteBuffer> answers = new HashSet<>();
        openBoth();
        for (int round = 0; round < Campaign.size(4, 60); round++) {
            sockets.addAll(List.of(caller, answerer));
            spoiledPerMille = 100 + network.random.nextInt(200);
            for (int i = 0; i < 60; i++) {
                caller.send(remembered(questions), answerer);
                answerer.send(remembered(answers), caller);
                network.nowNs += network.random.nextLong(Caller.CALL_AGAIN_NS);
                if (network.random.nextBoolean()) {
                    network.settle();
                }
            }
            spoiledPerMille = 0;
            requireRecovery(questions, answers);
            if (network.random.nextBoolean()) {
                caller = network.open(CALLER, true, false, SECRET);
            } else {
                answerer = network.open(ANSWERER, false, false, SECRET);
            }
        }
        final List<ByteBuffer> delivered = new ArrayList<>();
        for (final Socket socket : Set.copyOf(sockets)) {
            assertTrue((socket.address.getPort() == CALLER ? answers : questions).containsAll(socket.packets), "a packet was never sent");
            delivered.addAll(socket.packets);
        }
        assertEquals(delivered.size(), Set.copyOf(delivered).size(), "a packet was delivered twice");
    }

    /** One call ends a handshake that was harmed, the next makes a new one, and the third packet finds its keys. */
    private void requireRecovery(final Set<ByteBuffer> questions, final Set<ByteBuffer> answers) {
        for (int call = 0; call < 3; call++) {
            network.nowNs += Caller.CALL_AGAIN_NS;
            arrives(remembered(questions), caller, answerer);
        }
        assertTrue(arrives(remembered(questions), caller, answerer));
        assertTrue(arrives(remembered(answers), answerer, caller));
    }

    /** Each flight in turn is cut or altered, at a random place in each of some equal parts. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void shouldConnectAfterADamagedFlight(final int damaged) {
        final int parts = Campaign.size(4, 100);
        for (int part = 0; part < parts; part++) {
            final double place = (part + network.random.nextDouble()) / parts;
            final int[] flight = {0};
            network.wires = wire -> (datagram, to) -> wire.send(flight[0]++ == damaged ? damage(datagram, place) : datagram, to);
            openBoth();
            caller.send(packet(8), answerer);
            network.settle();
            requireRecovery(new HashSet<>(), new HashSet<>());
        }
    }

    private ByteBuffer damage(final ByteBuffer datagram, final double place) {
        final ByteBuffer copy = ByteBuffer.allocate(datagram.remaining()).put(datagram).flip();
        final int index = (int) (place * copy.limit());
        return network.random.nextInt(4) == 0 ? copy.limit(index)
            : copy.put(index, (byte) (copy.get(index) ^ network.random.nextInt(1, 256)));
    }

    @Test
    void shouldKeepItsKeysWhicheverBitOfAPacketIsAltered() {
        connect();
        final Sent genuine = network.seen.stream().filter(sent -> Envelope.of(sent.bytes()) == Envelope.DATA).findFirst().orElseThrow();
        final int bytes = genuine.bytes().limit();
        for (int bit = 0; bit < bytes * Byte.SIZE; bit++) {
            final ByteBuffer altered = ByteBuffer.allocate(bytes).put(genuine.bytes().duplicate()).flip();
            altered.put(bit / Byte.SIZE, (byte) (altered.get(bit / Byte.SIZE) ^ 1 << bit % Byte.SIZE));
            network.deliver(new Sent(genuine.from(), genuine.to(), altered));
        }
        assertEquals(1, answerer.packets.size());
        assertTrue(arrives(packet(8), caller, answerer));
        assertEquals(FLIGHTS, flights().count());
    }

    @Test
    void shouldDeliverNothingOfARecordedConversation() {
        connect();
        IntStream.range(0, 200).forEach(i -> assertTrue(arrives(packet(i % 50 == 0 ? 40_000 : 8), caller, answerer)));
        final List<Sent> recording = List.copyOf(network.seen);
        for (final boolean isRestarted : List.of(false, true)) {
            if (isRestarted) {
                answerer = network.open(ANSWERER, false, false, SECRET);
            }
            answerer.packets.clear();
            caller.packets.clear();
            for (final Sent sent : recording) {
                network.deliver(sent);
                network.deliver(new Sent(Network.address(STRANGERS), sent.to(), sent.bytes()));
                network.deliver(new Sent(sent.to(), sent.from(), sent.bytes()));
                network.settle();
            }
            assertEquals(List.of(), Stream.concat(answerer.packets.stream(), caller.packets.stream()).toList());
        }
    }

    @Test
    void shouldNotJoinThePiecesOfDifferentPackets() {
        final int[] datagrams = {0};
        connect();
        network.wires = wire -> (datagram, to) -> (++datagrams[0] == 6 || datagrams[0] == 7) || wire.send(datagram, to);
        caller = network.open(CALLER, true, false, SECRET);
        assertTrue(arrives(packet(8), caller, answerer)); // three flights and this packet
        answerer.packets.clear();

        caller.send(packet(20_000), answerer);
        caller.send(packet(20_000), answerer);
        network.settle();

        assertEquals(8, datagrams[0]);
        assertEquals(List.of(), answerer.packets);
    }

    @Test
    void shouldReconnectAtOnceAfterARestart() {
        connect();
        network.nowNs += TimeUnit.SECONDS.toNanos(1);
        answerer = network.open(ANSWERER, false, false, SECRET);
        assertFalse(arrives(packet(8), caller, answerer));
        assertTrue(arrives(packet(8), caller, answerer));

        caller = network.open(CALLER, true, false, SECRET);
        assertTrue(arrives(packet(8), caller, answerer));
        assertTrue(arrives(packet(8), answerer, caller));
    }

    /** The first packet of each new socket arrives although no worker runs, until the spares are used up. */
    @Test
    void shouldGiveEachSpareToOneNewSocket() {
        makeSpares();
        for (int i = 0; i <= Spares.EACH; i++) {
            final Socket from = network.open(STRANGERS + i, true, false, SECRET);
            final Socket to = network.open(2 * STRANGERS + i, false, false, SECRET);
            final ByteBuffer packet = packet(8);
            from.send(packet, to);
            network.deliverAll();
            assertEquals(i < Spares.EACH ? List.of(packet) : List.of(), to.packets);
            network.settle();
            assertEquals(List.of(packet), to.packets);
            assertTrue(arrives(packet(8), to, from));
        }
        assertEquals(2 + Spares.EACH, recordsByKeys().size());
    }

    @Test
    void shouldDeliverNothingOfARecordedSpareToAnotherSocket() {
        makeSpares();
        network.seen.clear();
        assertTrue(arrives(packet(8), network.open(STRANGERS, true, false, SECRET), network.open(2 * STRANGERS, false, false, SECRET)));
        answerer.packets.clear();
        for (final Sent sent : List.copyOf(network.seen)) {
            network.deliver(new Sent(sent.from(), answerer.address, sent.bytes()));
            network.deliver(new Sent(caller.address, answerer.address, sent.bytes()));
            network.settle();
        }
        assertEquals(List.of(), answerer.packets);
        assertTrue(arrives(packet(8), caller, answerer));
    }

    /** The columns are the secrets of the new sockets. The spares are of {@code a}. */
    @ParameterizedTest
    @CsvSource({"a, b, false", "b, a, false", "b, b, true", "ba, a, true"})
    void shouldNotLetASpareReplaceTheSecret(final String ofCaller, final String ofAnswerer, final boolean talks) {
        makeSpares();
        assertEquals(talks, arrives(packet(8), network.open(STRANGERS, true, false, secrets(ofCaller)),
            network.open(2 * STRANGERS, false, false, secrets(ofAnswerer))));
    }

    @Test
    void shouldShakeHandsWithAProcessThatLacksTheSpares() {
        makeSpares();
        network.ofAnswerers = new Spares();
        assertTrue(arrives(packet(8), network.open(STRANGERS, true, false, SECRET), network.open(2 * STRANGERS, false, false, SECRET)));
    }

    private void makeSpares() {
        connect();
        caller.side.keepSpares();
        for (int i = 0; i < 2 * Spares.EACH; i++) {
            network.nowNs += Caller.MISSING_SPARE_NS;
            assertTrue(arrives(packet(8), caller, answerer));
        }
    }

    @Test
    void shouldRenewKeysWithoutALoss() {
        network.renewalRecords = 50;
        connect();
        for (int i = 0; i < 200; i++) {
            network.nowNs += TimeUnit.MILLISECONDS.toNanos(10);
            assertTrue(arrives(packet(8), caller, answerer));
            assertTrue(arrives(packet(8), answerer, caller));
        }
        final long most = network.renewalRecords + 3; // one answer passes the limit, and the packet that notices it gets an answer
        assertEquals(List.of(), recordsByKeys().values().stream().filter(records -> records > most).toList());
    }

    @Test
    void shouldStopSendingWithKeysThatCannotBeRenewed() {
        network.renewalRecords = 50;
        final boolean[] losesFlights = {false};
        network.wires = wire -> (datagram, to) -> (losesFlights[0] && Envelope.of(datagram) == Envelope.FLIGHT) || wire.send(datagram, to);
        connect();
        losesFlights[0] = true;
        for (int i = 0; i < 200; i++) {
            network.nowNs += Caller.CALL_AGAIN_NS;
            arrives(packet(8), caller, answerer);
            arrives(packet(8), answerer, caller);
        }
        assertEquals(List.of(2 * 2 * network.renewalRecords), List.copyOf(recordsByKeys().values())); // each direction has a key

        losesFlights[0] = false;
        requireRecovery(new HashSet<>(), new HashSet<>());
    }

    /** The columns are the secrets in the files of both sides, while a cluster changes from {@code a} to {@code b}. */
    @ParameterizedTest
    @CsvSource({"a, ba, true", "ba, a, true", "ba, ba, true", "b, ba, true", "ba, b, true", "ab, b, true", "a, b, false", "b, a, false"})
    void shouldTalkIfBothHaveOneSecret(final String ofCaller, final String ofAnswerer, final boolean talks) {
        caller = network.open(CALLER, true, false, secrets(ofCaller));
        answerer = network.open(ANSWERER, false, false, secrets(ofAnswerer));
        assertEquals(talks, arrives(packet(8), caller, answerer));
        assertEquals(talks, arrives(packet(8), answerer, caller));
    }

    /** The fingerprint and the certificate are public, so they must not be enough. */
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void shouldRefuseAPeerWithoutThePrivateKey(final boolean isCaller, final boolean showsGenuineCertificate) throws Exception {
        final Credential genuine = SecretParts.GENUINE.credential(SecretParts.GENUINE, SECRET.fingerprint());
        final Credential forged = SecretParts.FOREIGN.credential(showsGenuineCertificate ? SecretParts.GENUINE : SecretParts.FOREIGN,
            SECRET.fingerprint());
        caller = network.open(CALLER, true, false, isCaller ? forged : genuine);
        answerer = network.open(ANSWERER, false, false, isCaller ? genuine : forged);
        for (int call = 0; call < 2; call++) {
            network.nowNs += Caller.CALL_AGAIN_NS;
            assertFalse(arrives(packet(8), caller, answerer));
            assertFalse(arrives(packet(8), answerer, caller));
        }
        assertEquals(Map.of(), recordsByKeys());
    }

    /** A side is a build without DTLS ({@code none}), or has the secret with or without {@code allows-plain}. */
    @ParameterizedTest
    @CsvSource({
        "none,   allows, true,  false", "allows, none,   true,  false", "allows, allows, true,  true", "allows, strict, true,  true",
        "strict, allows, true,  true", "none,   strict, false, false", "strict, none,   false, true"})
    void shouldTalkWithoutEncryptionOnlyIfThatIsAllowed(final String ofCaller, final String ofAnswerer, final boolean talks,
        final boolean isEncrypted) {
        caller = open(CALLER, ofCaller);
        answerer = open(ANSWERER, ofAnswerer);
        assertEquals(talks, arrives(packet(64), caller, answerer));
        network.seen.clear();

        assertEquals(talks, arrives(packet(64), caller, answerer));
        if (talks) {
            assertTrue(arrives(packet(64), answerer, caller));
        }

        assertEquals(isEncrypted, network.seen.stream().noneMatch(sent -> Envelope.of(sent.bytes()) == Envelope.PLAIN));
    }

    @Test
    void shouldTalkAgainWithAPeerThatWentBackToABuildWithoutEncryption() {
        caller = open(CALLER, "allows");
        answerer = open(ANSWERER, "allows");
        assertTrue(arrives(packet(8), caller, answerer));
        answerer = open(ANSWERER, "none");
        assertFalse(arrives(packet(8), caller, answerer));

        network.nowNs += TimeUnit.SECONDS.toNanos(2);

        assertTrue(arrives(packet(8), caller, answerer));
    }

    @Test
    void shouldTakeNoFrameOfAeronForItsOwn() {
        for (int length = 0; length < 1 << 17; length++) {
            assertEquals(Envelope.PLAIN, Envelope.of(ByteBuffer.allocate(64).putInt(0, Integer.reverseBytes(length))));
        }
    }

    @Test
    void shouldAllocateNothingForStrangersWhoDoNotKnowTheFingerprint() {
        final long[] replied = {0};
        network.wires = wire -> (datagram, to) -> (replied[0] += datagram.remaining()) > 0;
        openBoth();
        final List<ByteBuffer> datagrams = Stream.generate(() -> junk(OTHER)).limit(STRANGERS).toList();
        final var sources = IntStream.range(0, STRANGERS).mapToObj(port -> Network.address(STRANGERS + port)).toList();
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long allocated = 0;
        for (int pass = 0; pass < 2; pass++) { // the first loads the classes
            replied[0] = 0;
            allocated = -threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < STRANGERS; i++) {
                answerer.side.open(datagrams.get(i), sources.get(i));
                caller.side.open(datagrams.get(i), sources.get(i));
            }
            allocated += threads.getCurrentThreadAllocatedBytes();
        }
        assertTrue(allocated < STRANGERS, allocated + " bytes");
        assertEquals(0, network.work.size());
        assertTrue(replied[0] <= datagrams.stream().mapToInt(ByteBuffer::limit).sum());
    }

    @Test
    void shouldKeepFewHandshakesOfStrangersWhoKnowTheFingerprint() {
        connect();
        final ByteBuffer hello = network.seen.getFirst().bytes();
        final List<WeakReference<Object>> sources = new ArrayList<>();
        for (int i = 0; i < STRANGERS; i++) {
            final Sent sent = new Sent(Network.address(STRANGERS + i), answerer.address, i % 2 == 0 ? hello : junk(SECRET));
            sources.add(new WeakReference<>(sent.from()));
            network.deliver(sent);
            assertTrue(network.work.size() <= Answerer.MOST_HANDSHAKES);
            if (i > STRANGERS / 2) {
                assertTrue(arrives(packet(8), caller, answerer));
            }
        }
        network.seen.clear();
        System.gc();
        final long kept = sources.stream().filter(source -> !source.refersTo(null)).count();
        assertTrue(kept <= Answerer.MOST_HANDSHAKES + 1, kept + " strangers"); // and the source of plain packets that it watches

        caller = network.open(CALLER, true, false, SECRET);
        assertTrue(arrives(packet(8), caller, answerer));
    }

    @Test
    void shouldForgetAPeerThatHasLeft() {
        connect();
        network.nowNs += Side.IDLE_NS + 1;
        assertTrue(arrives(packet(8), network.open(STRANGERS, true, false, SECRET), answerer));
        assertFalse(arrives(packet(8), answerer, caller));
        requireRecovery(new HashSet<>(), new HashSet<>());
    }

    /** Random bytes, mostly behind a known marker. */
    private ByteBuffer junk(final Credential named) {
        final byte[] bytes = new byte[network.random.nextInt(60, 3_000)];
        network.random.nextBytes(bytes);
        final ByteBuffer junk = ByteBuffer.wrap(bytes);
        switch (network.random.nextInt(7)) {
            case 0 -> Envelope.beginData(junk, network.random.nextInt()).putShort(8, (short) 1).putShort(16, (short) (bytes.length - 18));
            case 1 -> Envelope.FLIGHT.begin(junk, network.random.nextInt(), network.random.nextInt(3), named.fingerprint());
            case 2 -> Envelope.UNKNOWN.begin(junk, network.random.nextInt(), Envelope.NO_STEP, 0);
            case 3 -> Envelope.REFUSED.begin(junk, network.random.nextInt(), 0, 0);
            case 4 -> Envelope.OFFER.begin(junk, 0, Envelope.NO_STEP, named.fingerprint()).limit(60);
            case 5 -> Envelope.ACCEPTED.begin(junk, network.random.nextInt(), Envelope.NO_STEP, 0);
            default -> junk.limit(network.random.nextInt(60));
        }
        return junk.position(0);
    }

    private static Credential[] secrets(final String letters) {
        return letters.chars().mapToObj(letter -> letter == 'a' ? SECRET : OTHER).toArray(Credential[]::new);
    }

    private Socket open(final int port, final String kind) {
        return network.open(port, port == CALLER, kind.equals("allows"), secrets(kind.equals("none") ? "" : "a"));
    }

    private void openBoth() {
        caller = open(CALLER, "strict");
        answerer = open(ANSWERER, "strict");
    }

    private void connect() {
        openBoth();
        assertTrue(arrives(packet(8), caller, answerer));
    }

    private boolean arrives(final ByteBuffer packet, final Socket from, final Socket to) {
        from.send(packet, to);
        network.settle();
        return to.packets.contains(packet);
    }

    private ByteBuffer remembered(final Set<ByteBuffer> sent) {
        final ByteBuffer packet = packet(
            network.random.nextInt(20) == 0 ? network.random.nextInt(8, 65_505) : network.random.nextInt(8, 200));
        sent.add(packet.duplicate());
        return packet;
    }

    /** Random bytes that differ from all other packets, with the version of a frame of Aeron. */
    private ByteBuffer packet(final int length) {
        final byte[] bytes = new byte[length];
        network.random.nextBytes(bytes);
        return ByteBuffer.wrap(bytes).putLong(0, ++packets);
    }

    private Stream<Sent> flights() {
        return network.seen.stream().filter(sent -> Envelope.of(sent.bytes()) == Envelope.FLIGHT);
    }

    private Map<Integer, Long> recordsByKeys() {
        return network.seen.stream().map(Sent::bytes).filter(bytes -> Envelope.of(bytes) == Envelope.DATA)
            .collect(Collectors.groupingBy(Envelope::id, Collectors.counting()));
    }
}
