package io.suanpan.feed.sink;

import io.suanpan.feed.format.Cursor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The two topics of a feed, for one attempt to connect. All failures of Kafka are a {@link KafkaException}. */
final class KafkaTopics implements AutoCloseable {
    private static final long READ_NS = TimeUnit.SECONDS.toNanos(30);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final int FIRST_LOOK_BACK = 64;
    private static final int MOST_LOOK_BACK = 16_384;
    private static final Pattern EVENT = Pattern.compile("\\{\"id\":\"([^\"]+)\"");

    private final KafkaSettings settings;
    private final Admin admin;

    /** Content of a record, and the offset after it. */
    record Found<T>(T value, long end) {}

    KafkaTopics(final KafkaSettings settings) {
        this.settings = settings;
        admin = Admin.create(settings.admin());
    }

    /** Creates the topics that are missing, and checks the others. Returns whether the cursor's topic was there. */
    boolean prepare() throws IOException, InterruptedException {
        return new TopicSetup(admin).prepare(settings);
    }

    /** Whether anything was ever written to the topic of events. */
    boolean hasEvents() throws InterruptedException {
        return offset(settings.topic(), OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED) > 0;
    }

    /**
     * Reads the last committed mark; null = there is none.
     *
     * @param isAlone whether all other producers are fenced out. It then waits until their transactions have ended
     */
    Mark lastMark(final boolean isAlone) throws InterruptedException {
        return last(settings.cursorTopic(), isAlone, Mark::parse).value();
    }

    /** Reads the id of the last committed event; null and 0 = there is none. All other producers must be fenced out. */
    Found<Cursor> lastEvent() throws InterruptedException {
        return last(settings.topic(), true, text -> {
            final Matcher id = EVENT.matcher(text);
            return id.lookingAt() ? Cursor.parse(id.group(1)) : null;
        });
    }

    /** Refuses topics of which one has lost its end. Returns the offset after the last event. */
    long requireEventsOf(final Mark mark) throws IOException, InterruptedException {
        final Found<Cursor> event = lastEvent();
        if (!mark.equals(lastMark(true))) {
            throw new ProducerFencedException("another feed has written while the topics were compared");
        }
        final Cursor id = event.value();
        if (mark.eventsEnd() > event.end() && mark.eventsEnd() > start(settings.topic())) {
            throw loss(settings.topic(), id);
        }
        if (mark.eventsEnd() != Mark.UNKNOWN ? event.end() > mark.eventsEnd() : id != null && isLater(id, mark.cursor())) {
            throw loss(settings.cursorTopic(), id);
        }
        return event.end();
    }

    private static boolean isLater(final Cursor id, final Cursor cursor) {
        return id.sequence() > cursor.sequence()
            && (cursor.sequence() == 0 || (id.identity() == cursor.identity() && id.epoch() == cursor.epoch()));
    }

    /** Describes the loss of a topic's newest records. The id is that of the last event that is left; null = none is. */
    IOException loss(final String topic, final Cursor id) {
        return new IOException("Kafka has lost the end of the topic " + topic + ": the cursor and the events differ. Check the brokers and"
            + " the consumers (docs/integrate/feed.md). Then start once with --restart --from "
            + (id == null ? "START, because " + settings.topic() + " has no event left" : id.toString()));
    }

    /** Searches backwards for the last committed record that a parser accepts. */
    private <T> Found<T> last(final String topic, final boolean isAlone, final Function<String, T> parser) throws InterruptedException {
        final TopicPartition partition = new TopicPartition(topic, 0);
        final long start = start(topic);
        long end = offset(topic, OffsetSpec.latest(), isAlone ? IsolationLevel.READ_UNCOMMITTED : IsolationLevel.READ_COMMITTED);
        Found<T> last = new Found<>(null, 0);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings.consumer(), new StringDeserializer(),
            new StringDeserializer())) {
            consumer.assign(List.of(partition));
            for (int back = FIRST_LOOK_BACK; last.value() == null && end > start; back = Math.min(MOST_LOOK_BACK, 4 * back)) {
                consumer.seek(partition, Math.max(start, end - back));
                last = lastUpTo(consumer, partition, end, parser);
                end -= back;
            }
        }
        return last;
    }

    private static <T> Found<T> lastUpTo(
        final KafkaConsumer<String, String> consumer, final TopicPartition partition, final long end, final Function<String, T> parser) {
        final long startNs = System.nanoTime();
        Found<T> last = new Found<>(null, 0);
        while (consumer.position(partition) < end) {
            if (System.nanoTime() - startNs > READ_NS) {
                throw new TimeoutException("the end of " + partition.topic() + " cannot be read yet. If that lasts, look for a hanging"
                    + " transaction with kafka-transactions.sh");
            }
            for (final ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                final T value = record.value() == null ? null : parser.apply(record.value());
                last = value == null ? last : new Found<>(value, record.offset() + 1);
            }
        }
        return last;
    }

    /** Offset before which the records have expired. */
    private long start(final String topic) throws InterruptedException {
        return offset(topic, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
    }

    private long offset(final String topic, final OffsetSpec which, final IsolationLevel level) throws InterruptedException {
        final TopicPartition partition = new TopicPartition(topic, 0);
        return await(admin.listOffsets(Map.of(partition, which), new ListOffsetsOptions(level)).partitionResult(partition)).offset();
    }

    static <T> T await(final Future<T> answer) throws InterruptedException {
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
