package io.suanpan.feed.sink;

import io.suanpan.feed.format.Cursor;
import io.suanpan.feed.format.Parcel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Kafka, exactly once. Each transaction has events, and a <em>mark</em> in a second topic: the cursor, this process, and the number of
 * the transaction. All feeds of a topic have one transactional id, so the newest fences out the others.
 *
 * <p>After a failure the sink does not know whether its transaction was committed. It connects again and reads the last mark. Its new
 * mark means yes, the one before means no, and any other means that another feed has taken over.
 */
public final class KafkaSink implements Sink {
    private static final long FIRST_PAUSE_MS = 1_000;
    private static final long MOST_PAUSE_MS = 10_000;
    /** Failures that no further attempt mends. */
    private static final List<Class<?>> FINAL = List.of(AuthenticationException.class, AuthorizationException.class,
        InvalidTopicException.class, InvalidReplicationFactorException.class, PolicyViolationException.class,
        RecordTooLargeException.class, UnsupportedVersionException.class);

    private final KafkaSettings settings;
    private final UUID process = UUID.randomUUID();
    /** Events of the open transaction. */
    private final List<byte[]> events = new ArrayList<>();

    private KafkaProducer<byte[], byte[]> producer;
    private long transactions;
    /** Last mark that is known to be committed; null = the topic has none. */
    private String committed;
    private boolean isBegun;
    /** Failure of the open transaction; null = none. */
    private RuntimeException failure;

    public KafkaSink(final KafkaSettings settings) {
        this.settings = settings;
    }

    @Override
    public Cursor open(final boolean forgets) throws IOException, InterruptedException {
        final Backoff backoff = backoff();
        while (true) {
            boolean hasClient = false;
            try (KafkaTopics topics = new KafkaTopics(settings)) {
                hasClient = true;
                topics.create();
                connect();
                committed = topics.lastMark(true);
                backoff.onSuccess();
                return forgets ? null : resume(topics);
            } catch (final KafkaException e) {
                if (!hasClient || causes(e).anyMatch(ConfigException.class::isInstance)) {
                    throw new IOException("cannot create Kafka's client; check --to and --kafka-config: " + Backoff.text(e), e);
                }
                pause(backoff, e);
            }
        }
    }

    /** Commits the stored cursor as this process's, so that an older feed stops at once. */
    private Cursor resume(final KafkaTopics topics) throws IOException, InterruptedException {
        final Cursor cursor = committed == null ? null : Cursor.parse(committed.split(" ", 2)[0]);
        if (cursor != null) {
            commit(cursor);
        } else if (committed != null || topics.hasEvents()) {
            throw new IOException("the topic " + settings.topic() + " is in use, but " + settings.cursorTopic() + " has no cursor. Name"
                + " another topic, or use --restart --from ID, with the id of the last event in it");
        }
        return cursor;
    }

    @Override
    public void send(final Parcel parcel) {
        for (int i = 0; i < parcel.count(); i++) {
            final byte[] event = parcel.event(i);
            events.add(event);
            produce(settings.topic(), null, event);
        }
    }

    @Override
    public void commit(final Cursor place) throws IOException, InterruptedException {
        final String mark = place + " " + process + ' ' + ++transactions;
        final Backoff backoff = backoff();
        end(mark);
        while (failure != null) {
            pause(backoff, failure);
            failure = null;
            recover(mark);
        }
        backoff.onSuccess();
        committed = mark;
        events.clear();
    }

    /** Looks before it connects, because that would fence out a feed that has taken over. */
    private void recover(final String mark) throws IOException, InterruptedException {
        try (KafkaTopics topics = new KafkaTopics(settings)) {
            requireOwn(topics.lastMark(false), mark);
            connect();
            final String last = topics.lastMark(true);
            requireOwn(last, mark);
            if (!mark.equals(last)) {
                events.forEach(event -> produce(settings.topic(), null, event));
                end(mark);
            }
        } catch (final KafkaException e) {
            failure = e;
        }
    }

    private void requireOwn(final String last, final String mark) throws IOException {
        if (!Objects.equals(last, committed) && !mark.equals(last)) {
            throw new IOException(last == null ? "the topic " + settings.cursorTopic() + " has lost the cursor" : takenOver());
        }
    }

    private String takenOver() {
        return "another feed has taken over the topic " + settings.topic() + ", so this one stops. Run one feed for each topic";
    }

    private void connect() {
        close();
        isBegun = false;
        producer = new KafkaProducer<>(settings.transactionalProducer(), new ByteArraySerializer(), new ByteArraySerializer());
        producer.initTransactions();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the commit fails if a record has failed
    private void produce(final String topic, final byte[] key, final byte[] value) {
        if (failure != null) {
            return;
        }
        try {
            if (!isBegun) {
                producer.beginTransaction();
                isBegun = true;
            }
            producer.send(new ProducerRecord<>(topic, 0, key, value));
        } catch (final KafkaException | IllegalStateException e) { // the latter if the producer has already met a failure
            failure = e;
        }
    }

    private void end(final String mark) {
        produce(settings.cursorTopic(), settings.topic().getBytes(StandardCharsets.UTF_8), mark.getBytes(StandardCharsets.UTF_8));
        try {
            if (failure == null) {
                producer.commitTransaction();
                isBegun = false;
            }
        } catch (final KafkaException | IllegalStateException e) {
            failure = e;
        }
    }

    private void pause(final Backoff backoff, final RuntimeException cause) throws IOException, InterruptedException {
        if (cause instanceof InterruptException && Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (causes(cause).anyMatch(one -> one instanceof ProducerFencedException || one instanceof InvalidProducerEpochException)) {
            // The other feed may have no mark yet, and a new connection would fence it out.
            throw new IOException(takenOver() + ". Kafka also fences out a feed that has paused for transaction.timeout.ms", cause);
        }
        if (causes(cause).anyMatch(one -> FINAL.stream().anyMatch(type -> type.isInstance(one)))) {
            throw new IOException("Kafka refuses the feed: " + Backoff.text(cause), cause);
        }
        close();
        backoff.await(Backoff.text(cause), 0);
    }

    private Backoff backoff() {
        return new Backoff("Kafka at " + settings.servers(), FIRST_PAUSE_MS, MOST_PAUSE_MS);
    }

    private static Stream<Throwable> causes(final Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    @Override
    public void close() {
        try {
            if (producer != null) {
                producer.close(Duration.ZERO);
            }
        } catch (final InterruptException e) {
            // The feed is ending. The producer is closed, and the thread still has its interrupt.
        }
        producer = null;
    }
}
