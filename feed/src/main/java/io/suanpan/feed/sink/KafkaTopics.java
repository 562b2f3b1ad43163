package io.suanpan.feed.sink;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The two topics of a feed, for one attempt to connect. All failures are a {@link KafkaException}. */
final class KafkaTopics implements AutoCloseable {
    private static final long READ_NS = TimeUnit.SECONDS.toNanos(30);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final int FIRST_LOOK_BACK = 64;
    private static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact", "segment.bytes", Integer.toString(16 << 20));

    private final KafkaSettings settings;
    private final Admin admin;

    KafkaTopics(final KafkaSettings settings) {
        this.settings = settings;
        admin = Admin.create(settings.admin());
    }

    /** Creates the topics that are missing, with one partition. */
    void create() throws InterruptedException {
        for (final String name : List.of(settings.topic(), settings.cursorTopic())) {
            try {
                await(admin.describeTopics(List.of(name)).allTopicNames());
            } catch (final UnknownTopicOrPartitionException e) {
                final NewTopic topic = new NewTopic(name, Optional.of(1), Optional.empty());
                await(admin.createTopics(List.of(name.equals(settings.topic()) ? topic : topic.configs(COMPACTED))).all());
            }
        }
    }

    /** Whether anything was ever written to the topic of events. */
    boolean hasEvents() throws InterruptedException {
        return end(new TopicPartition(settings.topic(), 0), IsolationLevel.READ_UNCOMMITTED) > 0;
    }

    /**
     * Reads the last committed record of the cursor's topic; null = there is none.
     *
     * @param isAlone whether all other producers are fenced out. It then waits until their transactions have ended
     */
    String lastMark(final boolean isAlone) throws InterruptedException {
        final TopicPartition partition = new TopicPartition(settings.cursorTopic(), 0);
        final long end = end(partition, isAlone ? IsolationLevel.READ_UNCOMMITTED : IsolationLevel.READ_COMMITTED);
        String last = null;
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings.consumer(), new StringDeserializer(),
            new StringDeserializer())) {
            consumer.assign(List.of(partition));
            long from = end;
            for (long back = FIRST_LOOK_BACK; last == null && from > 0; back *= FIRST_LOOK_BACK) {
                from = Math.max(0, end - back);
                consumer.seek(partition, from);
                last = lastUpTo(consumer, partition, end);
            }
        }
        return last;
    }

    private static String lastUpTo(final KafkaConsumer<String, String> consumer, final TopicPartition partition, final long end) {
        final long startNs = System.nanoTime();
        String last = null;
        while (consumer.position(partition) < end) {
            if (System.nanoTime() - startNs > READ_NS) {
                throw new TimeoutException("the end of " + partition.topic() + " cannot be read yet");
            }
            for (final ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                last = record.value();
            }
        }
        return last;
    }

    private long end(final TopicPartition partition, final IsolationLevel level) throws InterruptedException {
        return await(admin.listOffsets(Map.of(partition, OffsetSpec.latest()), new ListOffsetsOptions(level)).partitionResult(partition))
            .offset();
    }

    private static <T> T await(final Future<T> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (final ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
