package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.Outcome;
import io.suanpan.client.Payment;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.node.Main;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The feed to a real broker. */
@Tag(Campaign.LONG)
class KafkaTest {
    private static final int ACCOUNTS = 20;
    private static final int PROGRESS = 30;
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @TempDir
    private static Path brokerHome;

    private static Broker broker;
    private static int securePort;

    private final ArrayDeque<AutoCloseable> open = new ArrayDeque<>();
    private final AtomicBoolean isPaying = new AtomicBoolean(true);

    @TempDir
    private Path home;

    @BeforeAll
    static void startBroker() throws Exception {
        final int port = FreePorts.take(3);
        securePort = port + 2;
        final X509Bundle tls = new CertificateBuilder().subject("CN=broker").ecp256().setIsCertificateAuthority(true)
            .addSanIpAddress("127.0.0.1").buildSelfSigned();
        Files.writeString(brokerHome.resolve("broker.crt"), tls.getCertificatePEM());
        broker = new Broker(brokerHome, port, """
            listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d,SASL_SSL://127.0.0.1:%d
            listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL
            sasl.enabled.mechanisms=PLAIN
            listener.name.sasl_ssl.plain.sasl.jaas.config=%s user_feed="right";
            ssl.keystore.type=PEM
            ssl.keystore.location=%s
            """.formatted(port, port + 1, securePort, LOGIN,
            Files.writeString(brokerHome.resolve("broker.pem"), tls.getPrivateKeyPEM() + tls.getCertificatePEM())));
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @AfterEach
    void close() {
        isPaying.set(false);
        CloseHelper.closeAll(open);
    }

    @Test
    void shouldDeliverEachEventOnceWhileFeedBrokerAndLeaderAreKilled() throws Exception {
        final Members members = opened(new Members(home));
        final int firstLeader = members.leader();
        final SuanpanClient client = opened(members.connect()).within(Duration.ofSeconds(Await.DEADLINE_S));
        final TopicReader reader = opened(new TopicReader(broker, "payments"));
        final String options = "--declines --heartbeat 1 --to kafka://" + broker.address() + "/payments";
        reader.until("the broker runs", reader::isConnected);
        final long seed = Seeds.next(KafkaTest.class);
        final CompletableFuture<Void> load = CompletableFuture.runAsync(() -> pay(client, new SplittableRandom(seed)),
            task -> new Thread(task).start());
        for (int round = 0; round < Campaign.size(1, 1); round++) {
            final Process killed = process(members.data(firstLeader), options);
            awaitProgress(reader, load, () -> assertTrue(killed.isAlive(), "see standard error"));
            killed.destroyForcibly().waitFor();
        }
        final int leader = members.leader();
        final RunningFeed first = opened(new RunningFeed(members.data((leader + 1) % 3), options));
        awaitProgress(reader, load, first::requireRunning);

        broker.kill();
        members.kill(leader);
        broker.start();
        awaitProgress(reader, load, first::requireRunning);

        final int place = (leader + 2) % 3;
        final RunningFeed second = opened(new RunningFeed(members.data(place), options));
        assertTrue(first.awaitEnd().contains("another feed has taken over"), first::awaitEnd);
        awaitProgress(reader, load, second::requireRunning);
        isPaying.set(false);
        load.join();
        assertEquals(Outcome.Status.SUCCEEDED, client.execute(Command.dayCut(LocalDate.of(2024, 3, 1))).status());
        reader.until("all is delivered", () -> reader.events().get(reader.events().size() - 1).contains("day_cut"));

        assertTrue(reader.events().stream().anyMatch(event -> event.contains("hold_expired")));
        assertEquals(balances(client), Events.addUp(reader.events(), home));
        assertEquals(RunningFeed.once(members.data(place), "--declines"), reader.events());
        assertTrue(members.page(place, "/metrics").contains("suanpan_feed_journal_missing{feed=\"payments\"} 0"));
    }

    private Process process(final Path data, final String options) throws IOException {
        final Process feed = ChildJvm.of(List.of("-Xmx256m"), Main.class, ("feed --data " + data + ' ' + options).split(" ")).start();
        open.push(() -> feed.destroyForcibly().waitFor());
        return feed;
    }

    /** Waits for events of payments that are made from now on. */
    private static void awaitProgress(final TopicReader reader, final CompletableFuture<Void> load, final Runnable requireFeed) {
        final long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        reader.until("events arrive", () -> {
            requireFeed.run();
            load.getNow(null);
            final List<String> events = reader.events();
            return events.size() > PROGRESS && Events.parse(events.get(events.size() - PROGRESS)).get("timestamp").asLong() > nowNs;
        });
    }

    /** Pays until the test ends. Then it waits until the last holds have expired, without a command. */
    private void pay(final SuanpanClient client, final SplittableRandom random) {
        for (int id = 1; id <= ACCOUNTS; id++) {
            final Command account = Command.openAccount(id).ledger(156).code(1);
            client.execute(id == ACCOUNTS ? account.debitsMustNotExceedCredits() : account);
        }
        client.execute(Command.setRule("card", Fee.to(1, 2).ratePpm(6_000)));
        while (isPaying.get()) {
            final UUID paid = UUID.randomUUID();
            final UUID held = UUID.randomUUID();
            final Batch batch = new Batch();
            batch.add(leg(Command.pay("card"), random).id(paid).reference("order " + paid));
            batch.add(Command.refund(paid).id(UUID.randomUUID()).amount(1).proportionalFees());
            batch.add(Payment.of(leg(Command.transfer(), random), leg(Command.transfer(), random)).id(UUID.randomUUID()));
            batch.add(leg(Command.hold(), random).id(held).reference("hold " + held).timeoutS(1));
            batch.add(Command.capture(held).id(UUID.randomUUID()).amount(1).notFinal());
            client.execute(batch);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        Await.until("all holds have expired", () -> {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            return IntStream.rangeClosed(1, ACCOUNTS)
                .allMatch(id -> client.local(0).execute(Account.read(id)).debitsPending() == 0);
        });
    }

    private static Command leg(final Command command, final SplittableRandom random) {
        final int debit = random.nextInt(ACCOUNTS - 1);
        return command.debitAccountId(2 + debit).creditAccountId(2 + (debit + 1 + random.nextInt(ACCOUNTS - 2)) % (ACCOUNTS - 1))
            .amount(1 + random.nextInt(10_000)).ledger(156).code(1);
    }

    private static List<String> balances(final SuanpanClient client) {
        return IntStream.rangeClosed(1, ACCOUNTS).mapToObj(id -> client.execute(Account.read(id))).map(account -> Events.line(account.id(),
            account.version(), account.debitsPending(), account.debitsPosted(), account.creditsPending(), account.creditsPosted()))
            .toList();
    }

    @Test
    void shouldUseTlsAndSaslAndRefuseWhatWouldRepeatEvents() throws Exception {
        final TestBooks books = opened(new TestBooks(home.resolve("data"), ""));
        final TopicReader reader = opened(new TopicReader(broker, "secure"));
        reader.until("the broker runs", reader::isConnected);
        final Path file = home.resolve("kafka.properties");
        final String properties = """
            security.protocol=SASL_SSL
            sasl.mechanism=PLAIN
            sasl.jaas.config=%s username="feed" password="right";
            ssl.truststore.type=PEM
            ssl.truststore.location=%s
            """.formatted(LOGIN, brokerHome.resolve("broker.crt"));
        final String options = "--once --to kafka://127.0.0.1:" + securePort + "/secure --kafka-config " + file;
        Files.writeString(file, '\uFEFF' + properties.replace("\n", "\r\n"));
        for (int run = 0; run < 2; run++) {
            books.order(20);
            assertEquals("", new RunningFeed(books.data, options).awaitEnd());
        }
        final List<String> all = RunningFeed.once(books.data, "");
        reader.until("all is delivered", () -> reader.events().size() >= all.size());
        assertEquals(all, reader.events());

        try (TestBooks other = new TestBooks(home.resolve("other"), "")) {
            other.fill(1);
            RunningFeed.requireRefusal(other.data, options, "foreign");
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()))) {
            admin.deleteTopics(List.of("secure.cursor")).all().get();
        }
        RunningFeed.requireRefusal(books.data, options, "has no cursor");
        Files.writeString(file, properties.replace("right", "wrong"));
        RunningFeed.requireRefusal(books.data, options, "Authentication failed");
        Files.writeString(file, properties.replace("protocol", "protcol"));
        RunningFeed.requireRefusal(books.data, options, "security.protcol is no property");
        Files.writeString(file, properties, StandardCharsets.UTF_16LE);
        RunningFeed.requireRefusal(books.data, options, "is not UTF-8");
        Files.delete(file);
        RunningFeed.requireRefusal(books.data, options, "must be a readable file");
    }

    private <T extends AutoCloseable> T opened(final T part) {
        open.push(part);
        return part;
    }
}
