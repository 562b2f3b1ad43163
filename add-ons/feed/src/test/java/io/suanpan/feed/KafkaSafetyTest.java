package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.feed.format.Cursor;
import io.suanpan.standalone.notes.FeedNotes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Topics that lose records, and feeds that compete, on real brokers. */
@Tag(Campaign.LONG)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KafkaSafetyTest {
    /** No broker restarts here, so a slow one need not count as dead. */
    private static final String PATIENT = "broker.session.timeout.ms=300000\n";

    @TempDir
    private static Path brokerHome;

    private static int port;
    private static Broker broker;
    private static Admin admin;

    private final ArrayDeque<AutoCloseable> open = new ArrayDeque<>();

    @TempDir
    private Path home;

    private TestBooks books;

    @BeforeAll
    static void startBroker() throws IOException {
        port = FreePorts.take(4);
        broker = new Broker(brokerHome, port, PATIENT);
        admin = Admin.create(Map.of("bootstrap.servers", broker.address(), "default.api.timeout.ms",
            (int) TimeUnit.SECONDS.toMillis(Await.DEADLINE_S)));
        until("the broker runs", () -> admin.describeCluster().nodes().get().size() == 1);
    }

    @AfterAll
    static void stopBroker() {
        CloseHelper.closeAll(admin, broker);
    }

    @BeforeEach
    void openBooks() {
        books = opened(new TestBooks(home.resolve("data"), ""));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(open);
    }

    @Test
    void shouldStopWhenTheCursorHasGoneBackAndNameTheCure() throws Exception {
        assertEquals("", once("back"));
        final List<String> first = awaitAll("back");
        writeMark("back", Events.idOf(first.get(first.size() - 1)) + " release-without-offsets 1");
        books.fill(1);
        assertEquals("", once("back"));

        String message = "";
        for (final String offset : List.of("", " 0")) {
            writeMark("back", Cursor.BEGINNING + " earlier 1" + offset);
            message = once("back");
            assertTrue(message.contains("lost the end of the topic back.cursor:"), message);
        }
        books.fill(1);
        assertEquals("", once("back " + message.substring(message.indexOf("--restart"))));
        assertEquals("", once("back"));
        awaitAll("back");
    }

    @Test
    void shouldStopWhenEventsAreLostWhileItRunsAndAtEachStart() throws Exception {
        final RunningFeed feed = opened(new RunningFeed(books.data, to("lost --heartbeat 0")));
        awaitAll("lost");
        admin.deleteTopics(List.of("lost")).all().get();
        until("the topic is gone", () -> !admin.listTopics().names().get().contains("lost"));
        create("lost", Map.of());
        books.fill(1);

        for (final String message : List.of(feed.awaitEnd(), once("lost"))) {
            assertTrue(message.contains("lost the end of the topic lost:"), message);
        }
        assertEquals("", once("lost --restart"));
        awaitAll("lost");
    }

    @Test
    void shouldContinueWhenAllEventsHaveExpired() throws Exception {
        assertEquals("", once("old"));
        awaitAll("old");
        admin.deleteRecords(Map.of(new TopicPartition("old", 0), RecordsToDelete.beforeOffset(-1))).all().get();

        assertEquals("", once("old"));
    }

    @Test
    void shouldFenceNoFeedForForeignBooksOrAfterItWasFenced() {
        final RunningFeed first = opened(new RunningFeed(books.data, to("two --name first")));
        awaitAll("two");
        final RunningFeed second = opened(new RunningFeed(books.data, to("two --name second")));
        assertTrue(first.awaitEnd().contains("another feed has taken over"), first::awaitEnd);

        RunningFeed.requireRefusal(opened(new TestBooks(home.resolve("other"), "")).data, to("two"), "foreign");
        books.fill(1);
        final long sequence = books.sequence();
        second.await("the second feed delivers", () -> hasReached("second", sequence));
        final RunningFeed again = opened(new RunningFeed(books.data, to("two --name first --patience 300")));
        again.await("the waiting feed keeps up", () -> hasReached("first", sequence));
        books.fill(1);
        final long later = books.sequence();
        second.await("the second feed still delivers", () -> hasReached("second", later));
        awaitAll("two");
        again.close();
        assertEquals("", again.awaitEnd());
    }

    /** It comes last, because the controller remembers the further brokers. */
    @Test
    @Order(Integer.MAX_VALUE)
    void shouldCreateSafeTopicsAndCheckExistingOnes() throws Exception {
        create("unsafe", Map.of("unclean.leader.election.enable", "true"));
        create("unsafe.cursor", Map.of());
        create("keyed", Map.of("cleanup.policy", "compact"));
        for (int id = 2; id <= 3; id++) {
            opened(new Broker(home.resolve("broker-" + id), port,
                PATIENT + "process.roles=broker\nnode.id=" + id + "\nlisteners=PLAINTEXT://127.0.0.1:" + (port + id)));
        }
        until("three brokers run", () -> admin.describeCluster().nodes().get().size() == 3);

        assertTrue(once("keyed").contains("is compacted"));
        final String message = once("unsafe");
        for (final String cure : List.of("from 1 to 3", "min.insync.replicas=2", "election.enable=false", "cleanup.policy=compact")) {
            assertTrue(message.contains(cure), message);
        }
        assertEquals("", once("safe"));
        assertEquals("", once("safe"));
        awaitAll("safe");
    }

    private boolean hasReached(final String name, final long sequence) {
        return new FeedNotes(books.data).list().stream().anyMatch(note -> note.name().equals(name) && note.sequence() >= sequence);
    }

    /** Requires that a topic has each event of the books once. */
    private List<String> awaitAll(final String topic) {
        final List<String> all = RunningFeed.once(books.data, "");
        try (TopicReader reader = new TopicReader(broker, topic)) {
            reader.until("all is delivered", () -> reader.events().size() >= all.size());
            assertEquals(all, reader.events());
        }
        return all;
    }

    private String once(final String topicAndOptions) {
        return new RunningFeed(books.data, to(topicAndOptions) + " --once").awaitEnd();
    }

    private static String to(final String topicAndOptions) {
        return "--to kafka://" + broker.address() + '/' + topicAndOptions;
    }

    private static void create(final String topic, final Map<String, String> settings) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(settings))).all().get();
    }

    private static void writeMark(final String topic, final String mark) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", broker.address()),
            new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic + ".cursor", topic, mark)).get();
        }
    }

    private static void until(final String what, final Callable<Boolean> condition) {
        Await.until(what, () -> {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            return assertDoesNotThrow(condition::call);
        });
    }

    private <T extends AutoCloseable> T opened(final T part) {
        open.push(part);
        return part;
    }
}
