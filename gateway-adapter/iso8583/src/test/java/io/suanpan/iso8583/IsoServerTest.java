package io.suanpan.iso8583;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.iso8583.Metrics.Drop;
import io.suanpan.tcp.TcpContext;
import io.suanpan.tcp.TcpDoor;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adapter between a socket and a real ledger, with the settings of the example. */
class IsoServerTest {
    private static final long CARD = 20_040_001;
    private static final long MERCHANT = 20_010_001;
    private static final String PURCHASE = Step.named("purchase").request();
    private static final String REVERSAL = Step.named("second reversal").request();

    private final TestLedger ledger = TestLedger.open();
    private final Deque<AutoCloseable> opened = new ArrayDeque<>(List.of(ledger));
    private Instant now = Instant.parse("2026-12-31T23:59:51Z");
    private IsoServer server;

    @BeforeEach
    void openAccounts() {
        ledger.wallet(CARD, 10_000);
        ledger.wallet(MERCHANT, 0);
    }

    @AfterEach
    void close() throws Exception {
        for (final AutoCloseable one : opened) {
            one.close();
        }
    }

    @Test
    void shouldRespondWithTheBytesThatAnotherLibraryExpects() throws IOException {
        final Link link = start("");
        int unanswered = 0;
        for (final Step step : Step.ALL) {
            if (step.response() == null) {
                link.send(step.request());
                assertSilent(link, Drop.UNKNOWN_OUTCOME, ++unanswered);
            } else {
                link.play(step.title());
            }
            assertEquals(step.balance(), ledger.balance(CARD), step.title());
            ledger.assertAvailable(CARD, step.available());
            ledger.assertBalance(MERCHANT, 10_000 - step.balance());
        }
        try (InputStream in = server.metricsUrl().toURL().openStream()) {
            final String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(text.contains("suanpan_iso8583_responses_total{type=\"0200\",code=\"51\"} 2\n"), text);
            assertTrue(text.contains("suanpan_iso8583_dropped_total{reason=\"unknown_outcome\"} 1\n"), text);
        }
    }

    @Test
    void shouldNotDeclineAPaidPurchaseWhileTheNodeIsUnreachable() throws IOException {
        start("").play("purchase");
        final Link link = start("node-timeout = 30ms, " + nodes(listen()));
        link.send(PURCHASE + REVERSAL);
        assertSilent(link, Drop.UNKNOWN_OUTCOME, 2);
        ledger.assertBalance(CARD, 4_000);
    }

    @Test
    void shouldNotDeclineWhenTheAnswerOfTheNodeIsLost() throws IOException {
        final ServerSocket proxy = listen();
        final SuanpanClient client = keep(SuanpanClient.connect("127.0.0.1:" + proxy.getLocalPort())).within(Duration.ofMinutes(5));
        final Socket front = keep(proxy.accept());
        final Socket back = keep(new Socket(InetAddress.getLoopbackAddress(), URI.create("//" + ledger.address()).getPort()));
        forward(front, back, () -> false);
        forward(back, front, () -> ledger.balance(CARD) == 4_000);
        final IsoSettings settings = settings("");
        final CompletableFuture<Response> decision = new Issuer(settings, client, Clock.fixed(now, ZoneOffset.UTC))
            .decide(settings.codec.decode(PURCHASE.substring(2).getBytes(StandardCharsets.ISO_8859_1)));
        Await.until("the ledger has paid", () -> ledger.balance(CARD) == 4_000);
        client.close(); // ends the call as its deadline would
        assertEquals(NoResponseException.class, assertThrows(CompletionException.class, decision::join).getCause().getClass());
        start("").play("its repeat");
        ledger.assertBalance(CARD, 4_000);
    }

    @Test
    void shouldNotDeclineAPaidPurchaseAfterItsCardWasRemoved() throws IOException {
        start("").play("purchase");
        final Link link = start("cards.patterns = [\"9(9)\"]");
        link.play("purchase");
        link.play("second reversal");
        ledger.assertBalance(CARD, 10_000);
    }

    @Test
    void shouldTellARepeatAfterNewYearFromAPurchaseOneYearLater() throws IOException {
        start("").play("the first copy");
        now = now.plusSeconds(30);
        start("").play("the first copy");
        ledger.assertBalance(CARD, 9_000);
        now = now.plus(Duration.ofDays(365));
        assertEquals("00", start("").code(Step.named("the first copy").request()));
        ledger.assertBalance(CARD, 8_000);
    }

    @Test
    void shouldKeepItsStoredIdsAndNotes() throws IOException {
        start("").play("purchase");
        final String number = "0200/20261231235950/000004/4801/TILL0001";
        assertEquals(6_000, ledger.client().execute(OrderRecord.read(number)).captured());
        final Transfer note = ledger.client().execute(Transfer.read(DerivedIds.of("iso8583 note", number, 1)));
        assertEquals(List.of(1, 6_000L, new UUID(3_261_231_235_950_000_004L, 3_261_231_235_950_000_004L)),
            List.of(note.userData32(), note.userData64(), note.userData128()));
    }

    @Test
    void shouldRepeatAndReverseAPurchaseWithTheIdThatTheReleaseGaveIt() throws IOException {
        ledger.client().execute(Command.transfer().id(UUID.fromString("46ece5cc-e357-8e87-99b9-682272e026c7"))
            .reference("0200/20261231235950/000004/4801/TILL0001").debitAccountId(CARD).creditAccountId(MERCHANT).amount(6_000).ledger(156)
            .code(1));
        final Link link = start("");
        link.play("its repeat");
        ledger.assertBalance(CARD, 4_000);
        link.play("second reversal");
        ledger.assertBalance(CARD, 10_000);
    }

    @Test
    void shouldLeaveAnAdviceWithTheSwitchUntilItsKeyMayBookFacts(@TempDir final Path home) throws IOException {
        final KeyFile file = new KeyFile(home.resolve("keys"));
        final String narrow = file.createWithin("old", Role.TRANSACT, 0, null, Bounds.parse("ledgers=156"));
        final String right = file.createWithin("new", Role.TRANSACT, 0, null, Bounds.parse("ledgers=156").with(Bound.CHANNEL_FACTS, null));
        final Suanpan engine = keep(Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(1_000).holds(10))));
        final TcpDoor door = keep(new TcpDoor(new TcpContext().port(0).keys(new Keys(file)), new Node(engine, Durability.MEMORY)));
        door.open();
        final SuanpanClient client = keep(SuanpanClient.at("127.0.0.1:" + door.port()).key(right).connect()).within(Duration.ofMinutes(1));
        client
            .execute(new Batch().add(Command.openAccount(CARD).ledger(156).code(1)).add(Command.openAccount(MERCHANT).ledger(156).code(1)));
        final String nodes = "nodes = [\"127.0.0.1:" + door.port() + "\"]";
        final Link link = start(nodes, narrow);
        link.play("purchase");
        link.send(REVERSAL);
        assertSilent(link, Drop.UNKNOWN_OUTCOME, 1);
        assertEquals(0, client.execute(Account.read(CARD)).creditsPosted());
        start(nodes, right).play("second reversal");
        assertEquals(6_000, client.execute(Account.read(CARD)).creditsPosted());
    }

    @Test
    void shouldLetAnAuthorisationExpire() throws IOException {
        final Link link = start("");
        link.play("another authorisation");
        ledger.advance(Duration.ofDays(8));
        ledger.assertAvailable(CARD, 10_000);
        link.play("its reversal");
        link.play("its completion");
        ledger.assertAvailable(CARD, 9_300);
    }

    @Test
    @Tag(Campaign.SCALED)
    void shouldPayOnceInAnyOrderThroughTwoAdapters() throws IOException {
        final Random random = new Random(Seeds.next(IsoServerTest.class));
        final List<Link> links = List.of(start(""), start(""));
        final int rounds = Campaign.size(20, 200);
        move(TestLedger.BANK, CARD, 6_000L * rounds);
        for (int round = 0; round < rounds; round++) {
            final String other = round % 2 == 0 ? PURCHASE : REVERSAL;
            final List<String> messages = Arrays.asList(PURCHASE, Step.named("its repeat").request(), other, other);
            Collections.shuffle(messages, random);
            for (int i = 0; i < messages.size(); i++) {
                links.get(i % 2).send(messages.get(i).replace("TILL0001", "T" + (1_000_000 + round)));
            }
            for (int i = 0; i < messages.size(); i++) {
                final String response = links.get(i % 2).receive();
                assertTrue(response.contains("00T1") || (round % 2 == 1 && response.startsWith("0210", 2) && response.contains("12T1")));
            }
            ledger.assertBalance(MERCHANT, 6_000L * (round / 2 + 1));
        }
    }

    @Test
    @Tag(Campaign.SCALED)
    void shouldDropAndCountTruncatedAndRandomBytes() throws IOException {
        final Random random = new Random(Seeds.next(IsoServerTest.class));
        final Link link = start("");
        final List<String> messages = new ArrayList<>(List.of(PURCHASE.substring(2) + "0", Step.named("purchase").response().substring(2)));
        IntStream.range(3, PURCHASE.length()).forEach(end -> messages.add(PURCHASE.substring(2, end)));
        for (int i = 0; i < Campaign.size(300, 10_000); i++) {
            final byte[] bytes = new byte[1 + random.nextInt(300)];
            random.nextBytes(bytes);
            messages.add((i % 2 == 0 ? "0200" : "") + new String(bytes, StandardCharsets.ISO_8859_1));
        }
        link.send(messages.stream().map(Link::framed).collect(Collectors.joining(Link.framed(""))));
        assertSilent(link, Drop.MALFORMED, messages.size());
        try (Link cut = connect()) {
            cut.send(PURCHASE.substring(0, 50));
        }
        connect().assertClosedAfter("POST" + " ".repeat(('P' << 8 | 'O') - 2) + PURCHASE);
        assertSilent(link, Drop.MALFORMED, messages.size() + 2);
        ledger.assertBalance(CARD, 10_000);
    }

    @Test
    @Tag(Campaign.SCALED)
    void shouldHandleEveryChangedByteWithoutAnInternalError() throws IOException {
        final Random random = new Random(Seeds.next(IsoServerTest.class));
        final IsoSettings settings = settings("");
        final Issuer issuer = new Issuer(settings, ledger.client(), Clock.fixed(now, ZoneOffset.UTC));
        final Set<String> codes = new HashSet<>();
        for (int i = 0; i < Campaign.size(500, 2_000); i++) {
            final byte[] bytes = Step.ALL.get(i % Step.ALL.size()).request().substring(2).getBytes(StandardCharsets.ISO_8859_1);
            bytes[random.nextInt(bytes.length)] = (byte) (random.nextBoolean() ? '0' + random.nextInt(10) : random.nextInt());
            final CardMessage request = settings.codec.decode(bytes);
            try {
                if (request != null) {
                    final Response response = issuer.decide(request).join();
                    assertEquals(bytes[2] + 1, settings.codec.encode(request, response)[2]);
                    assertTrue(response.detail() == null || response.detail().length() <= 25, response::detail);
                    codes.add(response.code());
                }
            } catch (final CompletionException e) {
                assertEquals(NoResponseException.class, e.getCause().getClass(), e::toString);
            }
        }
        assertTrue(codes.containsAll(Set.of("00", "12", "30")), codes::toString);
        assertEquals(10_000, ledger.balance(CARD) + ledger.balance(MERCHANT));
    }

    @Test
    void shouldReadAnotherDialectByteByByte() throws IOException {
        final Link link = start("length-prefix = ascii, bitmap = hex, header-bytes = 3, message-time = local, fields.41 = LLVAR,"
            + "cards.accounts { \"77\" = 20040001 }");
        for (final String sent : List.of("1231155950", "1231160020")) {
            final String common = "0277" + "000000" + "000000000100" + sent + "000001" + "235950" + "1231" + "0248";
            final String rest = "02T1" + "TEAHOUSE       " + "156";
            for (final char c : ("0097ISO02007238000100c08000" + common + rest).toCharArray()) {
                link.send(String.valueOf(c));
            }
            final String response = link.read(Integer.parseInt(link.read(4)));
            assertTrue(response.matches("ISO02107238000106C08000" + common + "[0-9A-F]{6}00" + rest), response);
        }
        ledger.assertBalance(CARD, 9_900);
        link.assertClosedAfter("-001");
    }

    @Test
    void shouldSwapTheAddressesOfATpdu() throws IOException {
        assertHeader("header-bytes = 5", "`\0\u0003\u0080\u00ff", "`\u0080\u00ff\0\u0003");
        assertHeader("header-bytes = 7", "`ABCD12", "`CDAB12");
        assertHeader("header-bytes = 5, swap-tpdu = false", "`ABCD", "`ABCD");
        assertHeader("header-bytes = 5", "ISO01", "ISO01");
        assertHeader("header-bytes = 4", "`ABC", "`ABC");
    }

    private void assertHeader(final String settings, final String sent, final String expected) throws IOException {
        final Link link = start(settings);
        link.send(Link.framed(sent + PURCHASE.substring(2)));
        assertEquals(Link.framed(expected + Step.named("purchase").response().substring(2)), link.receive());
    }

    @Test
    void shouldKeepItsLimits() throws IOException {
        start("idle-timeout = 20ms").assertClosedAfter(PURCHASE.substring(0, 9));
        start("connections = 1").play("echo test");
        connect().assertClosedAfter(PURCHASE);
        final Link link = start("open-messages = 1, node-timeout = 50ms, " + nodes(listen()));
        link.send(PURCHASE.repeat(100));
        Await.until("all are dropped", () -> server.metrics.dropped(Drop.OVERLOADED) + server.metrics.dropped(Drop.UNKNOWN_OUTCOME) == 100);
        assertNotEquals(0, server.metrics.dropped(Drop.OVERLOADED));
        link.play("echo test");
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldServeOnlyCertificatesWithTheRole(@TempDir final Path home) throws Exception {
        final X509Bundle own = certificate();
        final X509Bundle valid = certificate();
        final X509Bundle reader = certificate();
        final KeyFile keys = new KeyFile(home.resolve("keys"));
        keys.create("switch", Role.TRANSACT, 1, valid.getCertificate());
        keys.create("reader", Role.READ, 0, reader.getCertificate());
        start("keys.file = \"" + keys.path() + "\", tls.certificate = \"" + Files.writeString(home.resolve("pem"), own.getCertificatePEM())
            + "\", tls.private-key = \"" + Files.writeString(home.resolve("key"), own.getPrivateKeyPEM()) + "\"").send(PURCHASE);
        Await.until("plain text is refused", () -> server.metrics.dropped(Drop.REFUSED) > 0);
        for (final X509Bundle shown : Arrays.asList(null, own, reader)) {
            connect(own, shown).assertClosedAfter(PURCHASE);
        }
        ledger.assertBalance(CARD, 10_000);
        final Link link = connect(own, valid);
        link.play("purchase");
        connect(own, valid).send(PURCHASE.repeat(100));
        Await.until("the rate of the key is exceeded", () -> server.metrics.dropped(Drop.OVERLOADED) > 0);
        keys.revoke("switch");
        server.refresh();
        link.assertClosedAfter(REVERSAL);
        ledger.assertBalance(CARD, 4_000);
    }

    /** Waits for drops. If one of them had a response, it would arrive before that of the echo test. */
    private void assertSilent(final Link link, final Drop drop, final long count) throws IOException {
        Await.until(count + " messages are dropped as " + drop, () -> server.metrics.dropped(drop) == count);
        link.play("echo test");
    }

    private IsoSettings settings(final String more) throws IOException {
        return IsoSettingsTest.example("port = 0, metrics-port = 0, node-timeout = 1m, nodes = [\"" + ledger.address() + "\"]\n" + more);
    }

    private Link start(final String more) throws IOException {
        return start(more, null);
    }

    private Link start(final String more, final String nodeKey) throws IOException {
        server = keep(new IsoServer(settings(more), nodeKey, null, Clock.fixed(now, ZoneOffset.UTC)));
        server.open();
        return connect();
    }

    private Link connect() throws IOException {
        return keep(new Link(new Socket(InetAddress.getLoopbackAddress(), server.port())));
    }

    private Link connect(final X509Bundle trusted, final X509Bundle shown) throws Exception {
        final SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(shown == null ? null : shown.toKeyManagerFactory().getKeyManagers(), new TrustManager[] {trusted.toTrustManager()}, null);
        return keep(new Link(tls.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), server.port())));
    }

    private static X509Bundle certificate() throws Exception {
        return new CertificateBuilder().subject("CN=test").ecp256().setIsCertificateAuthority(true).buildSelfSigned();
    }

    private ServerSocket listen() throws IOException {
        return keep(new ServerSocket(0, 10, InetAddress.getLoopbackAddress()));
    }

    private static String nodes(final ServerSocket node) {
        return "nodes = [\"127.0.0.1:" + node.getLocalPort() + "\"]";
    }

    private static void forward(final Socket from, final Socket to, final BooleanSupplier isLosing) {
        new Thread(() -> {
            final byte[] bytes = new byte[1_024];
            try {
                for (int read = 0; read >= 0 && !isLosing.getAsBoolean(); read = from.getInputStream().read(bytes)) {
                    to.getOutputStream().write(bytes, 0, read);
                }
            } catch (final IOException e) {
                // The test has closed the sockets.
            }
        }).start();
    }

    private void move(final long from, final long to, final long amount) {
        assertEquals(Reason.OK, ledger.client().execute(
            Command.transfer().id(UUID.randomUUID()).debitAccountId(from).creditAccountId(to).amount(amount).ledger(156).code(1)).reason());
    }

    private <T extends AutoCloseable> T keep(final T one) {
        opened.push(one);
        return one;
    }
}
