package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.suanpan.engine.ring.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Consumer that collects the committed events of a topic, from its beginning. */
final class TopicReader implements AutoCloseable {
    private final Broker broker;
    private final KafkaConsumer<String, String> consumer;
    private final List<String> events = new ArrayList<>();

    TopicReader(final Broker broker, final String topic) {
        this.broker = broker;
        consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", broker.address(), "isolation.level", "read_committed",
            "auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(new TopicPartition(topic, 0)));
    }

    /** All events so far, without heartbeats. */
    List<String> events() {
        return events;
    }

    boolean isConnected() {
        try {
            return consumer.listTopics(Duration.ofMillis(500)) != null;
        } catch (final TimeoutException e) {
            return false;
        }
    }

    /** Reads until a condition holds. */
    void until(final String what, final BooleanSupplier condition) {
        Await.until(what, () -> {
            assertDoesNotThrow(broker::requireAlive);
            final List<String> read = new ArrayList<>();
            consumer.poll(Duration.ofMillis(50)).forEach(record -> read.add(record.value()));
            events.addAll(Events.withoutHeartbeats(read));
            return condition.getAsBoolean();
        });
    }

    @Override
    public void close() {
        consumer.close();
    }
}
