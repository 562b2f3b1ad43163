package io.suanpan.benchmarks.feed;

import io.suanpan.feed.sink.KafkaSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Temporary topic of one partition. */
public final class BenchTopic implements AutoCloseable {
    private final KafkaSettings settings;
    private final Admin admin;

    /** Creates a topic on a broker. */
    public BenchTopic(final String broker) throws IOException, InterruptedException {
        settings = KafkaSettings.of("kafka://" + broker + "/suanpan-bench-" + UUID.randomUUID(), null);
        admin = Admin.create(settings.admin());
        try {
            await(admin.createTopics(List.of(new NewTopic(settings.topic(), Optional.of(1), Optional.empty()))).all());
        } catch (final IOException e) {
            admin.close(Duration.ZERO);
            throw e;
        }
    }

    public String url() {
        return settings.toString();
    }

    /** Records so far. */
    public long records() throws IOException, InterruptedException {
        final TopicPartition partition = new TopicPartition(settings.topic(), 0);
        return await(admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition)).offset();
    }

    /** Sends some events again and again, with the feed's properties but without transactions. Returns the records a second. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback counts
    public double produceBare(final List<byte[]> events, final double seconds) {
        final Curve stored = new Curve();
        final long endNs = System.nanoTime() + (long) (seconds * 1e9);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(settings.producer(), new ByteArraySerializer(),
            new ByteArraySerializer())) {
            for (long sent = 0; sent % 1_000 != 0 || System.nanoTime() - endNs < 0; sent++) {
                producer.send(new ProducerRecord<>(settings.topic(), 0, null, events.get((int) (sent % events.size()))),
                    sent % 1_000 != 0 ? null : (record, failure) -> stored.add(failure == null ? record.offset() : stored.last()));
            }
        }
        return stored.rateAbove(0);
    }

    private <T> T await(final Future<T> answer) throws IOException, InterruptedException {
        try {
            return answer.get();
        } catch (final ExecutionException e) {
            throw new IOException("Kafka at " + settings.servers() + ": " + e.getCause().getMessage(), e);
        }
    }

    /** Deletes the topic, and that of a feed's cursor. */
    @Override
    public void close() {
        admin.deleteTopics(List.of(settings.topic(), settings.cursorTopic()));
        admin.close();
    }
}
