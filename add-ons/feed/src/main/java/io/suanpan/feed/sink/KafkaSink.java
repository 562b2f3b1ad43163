package io.suanpan.feed.sink;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.feed.format.Cursor;
import io.suanpan.feed.format.Parcel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Kafka, exactly once. Each transaction has events, and a {@link Mark} in a second topic. All feeds of a topic have one transactional id,
 * so the one that connects fences out the others.
 *
 * <p>After a failure the sink does not know whether its transaction was committed. It connects again and reads the last mark. Its new
 * mark means yes, the one before means no, and any other means that another feed has taken over.
 *
 * <p>A broker can lose the end of either topic. So each connect compares the mark with the last event, and each transaction checks that
 * its events stand behind the earlier ones.
 */
public final class KafkaSink implements SharedSink {
    private static final long FIRST_PAUSE_MS = 1_000;
    private static final long MOST_PAUSE_MS = 10_000;
    /** Failures that no further attempt mends. */
    private static final List<Class<?>> FINAL = List.of(AuthenticationException.class, AuthorizationException.class,
        InvalidTopicException.class, InvalidReplicationFactorException.class, PolicyViolationException.class,
        RecordTooLargeException.class, UnsupportedVersionException.class);

    private final KafkaSettings settings;
    /** Exists from the moment that this feed is fenced out until it takes over. Its loss costs only one more change of feeds. */
    private final Path fenced;
    private final String process = UUID.randomUUID().toString();
    /** A flush has no deadline, so another thread waits for it. */
    private final ExecutorService flusher = Executors.newSingleThreadExecutor(task -> {
        final Thread thread = new Thread(task, "suanpan-feed-flush");
        thread.setDaemon(true);
        return thread;
    });
    /** Events of the open transaction. */
    private final List<byte[]> events = new ArrayList<>();

    private KafkaProducer<byte[], byte[]> producer;
    private long transactions;
    /** Last mark that is known to be committed; null = the topic has none. */
    private Mark committed;
    /** Offset after the last committed event. */
    private long eventsEnd;
    /** First and last event that the open transaction has sent; null = none. */
    private Future<RecordMetadata> firstSent;
    private Future<RecordMetadata> lastSent;
    private boolean isBegun;
    /** Failure of the open transaction; null = none. */
    private RuntimeException failure;

    private interface Step<T> {
        T run(KafkaTopics topics) throws IOException, InterruptedException;
    }

    /**
     * Creates a sink, which connects later.
     *
     * @param directory that of the feed's own files
     */
    public KafkaSink(final KafkaSettings settings, final Path directory) {
        this.settings = settings;
        fenced = directory.resolve("fenced");
    }

    @Override
    public Cursor open(final boolean forgets) throws IOException, InterruptedException {
        final Mark mark = retry(topics -> topics.prepare() ? topics.lastMark(false) : null);
        return forgets || mark == null ? null : mark.cursor();
    }

    @Override
    public boolean wasFenced() {
        return FileLookup.exists(fenced);
    }

    @Override
    public Mark look() throws IOException, InterruptedException {
        return retry(topics -> topics.lastMark(false));
    }

    @Override
    public Cursor takeOver(final boolean forgets) throws IOException, InterruptedException {
        eventsEnd = retry(topics -> {
            connect();
            committed = topics.lastMark(true);
            if (!forgets && committed == null && topics.hasEvents()) {
                throw new IOException("the topic " + settings.topic() + " is in use, but " + settings.cursorTopic() + " has no cursor."
                    + " Name another topic, or use --restart --from ID, with the id of the last event in it");
            }
            return forgets || committed == null ? topics.lastEvent().end() : topics.requireEventsOf(committed);
        });
        Files.deleteIfExists(fenced);
        if (forgets || committed == null) {
            return null;
        }
        commit(committed.cursor()); // as this process's, so that an older feed does not connect again
        return committed.cursor();
    }

    private <T> T retry(final Step<T> step) throws IOException, InterruptedException {
        final Backoff backoff = backoff();
        while (true) {
            boolean hasClient = false;
            try (KafkaTopics topics = new KafkaTopics(settings)) {
                hasClient = true;
                final T result = step.run(topics);
                backoff.onSuccess();
                return result;
            } catch (final KafkaException e) {
                if (!hasClient || causes(e).anyMatch(ConfigException.class::isInstance)) {
                    throw new IOException("cannot create Kafka's client; check --to and --kafka-config: " + Backoff.text(e), e);
                }
                pause(backoff, e);
            }
        }
    }

    @Override
    public void send(final Parcel parcel) {
        for (int i = 0; i < parcel.count(); i++) {
            final byte[] event = parcel.event(i);
            events.add(event);
            produce(event);
        }
    }

    @Override
    public void commit(final Cursor place) throws IOException, InterruptedException {
        final Backoff backoff = backoff();
        transactions++;
        end(place);
        while (failure != null) {
            pause(backoff, failure);
            failure = null;
            recover(place);
        }
        backoff.onSuccess();
        eventsEnd = committed.eventsEnd();
        events.clear();
    }

    /** Looks before it connects, because that would fence out a feed that has taken over. */
    private void recover(final Cursor place) throws IOException, InterruptedException {
        try (KafkaTopics topics = new KafkaTopics(settings)) {
            requireOwn(topics.lastMark(false));
            connect();
            final Mark last = topics.lastMark(true);
            requireOwn(last);
            if (isOwn(last)) { // an earlier feed's was compared at the takeover, or is to be ignored
                topics.requireEventsOf(last);
            }
            if (isOwn(last) && last.transaction() == transactions) {
                committed = last;
            } else if (Objects.equals(last, committed)) {
                events.forEach(this::produce);
                end(place);
            } else {
                throw topics.loss(settings.cursorTopic(), topics.lastEvent().value());
            }
        } catch (final KafkaException e) {
            failure = e;
        }
    }

    private boolean isOwn(final Mark mark) {
        return mark != null && mark.process().equals(process);
    }

    private void requireOwn(final Mark last) throws IOException {
        if (last != null && !isOwn(last) && !last.equals(committed)) {
            throw giveWay("", null);
        }
    }

    /** Notes for the next run that this one was fenced out, and returns the failure that ends it. */
    private IOException giveWay(final String more, final Throwable cause) throws IOException {
        Files.write(fenced, new byte[0]);
        return new IOException("another feed has taken over the topic " + settings.topic() + ", so this one stops. Its next start waits"
            + " for as long as the other one works" + more, cause);
    }

    private void connect() {
        disconnect();
        isBegun = false;
        firstSent = null;
        producer = new KafkaProducer<>(settings.transactionalProducer(), new ByteArraySerializer(), new ByteArraySerializer());
        producer.initTransactions();
    }

    private void produce(final byte[] event) {
        try {
            if (failure == null) {
                lastSent = write(settings.topic(), null, event);
                firstSent = firstSent == null ? lastSent : firstSent;
            }
        } catch (final KafkaException | IllegalStateException e) { // the latter if the producer has already met a failure
            failure = e;
        }
    }

    private Future<RecordMetadata> write(final String topic, final byte[] key, final byte[] value) {
        if (!isBegun) {
            producer.beginTransaction();
            isBegun = true;
        }
        return producer.send(new ProducerRecord<>(topic, 0, key, value));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the commit fails if a record has failed
    private void end(final Cursor place) throws InterruptedException {
        if (failure != null) {
            return;
        }
        try {
            final Mark mark = new Mark(place, process, transactions, firstSent == null ? eventsEnd : awaitEvents());
            write(settings.cursorTopic(), settings.topic().getBytes(StandardCharsets.UTF_8),
                mark.toString().getBytes(StandardCharsets.UTF_8));
            producer.commitTransaction();
            committed = mark;
            isBegun = false;
            firstSent = null;
        } catch (final KafkaException | IllegalStateException e) {
            failure = e;
        }
    }

    /** Returns the offset after the events of the open transaction. */
    private long awaitEvents() throws InterruptedException {
        flusher.execute(producer::flush);
        try {
            final long first = firstSent.get(settings.blockMs(), TimeUnit.MILLISECONDS).offset();
            final long end = lastSent.get(settings.blockMs(), TimeUnit.MILLISECONDS).offset() + 1;
            if (first < eventsEnd || end - first < events.size()) {
                throw new KafkaException("the offsets of the topic " + settings.topic() + " have gone back");
            }
            return end;
        } catch (final ExecutionException e) {
            throw new KafkaException("the events were not stored", e.getCause());
        } catch (final TimeoutException e) {
            throw new KafkaException("no answer within " + settings.blockMs() + " ms", e);
        }
    }

    private void pause(final Backoff backoff, final RuntimeException cause) throws IOException, InterruptedException {
        if (cause instanceof InterruptException && Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (causes(cause).anyMatch(one -> one instanceof ProducerFencedException || one instanceof InvalidProducerEpochException)) {
            // The other feed may have no mark yet, and a new connection would fence it out.
            throw giveWay(". Kafka also fences out a feed that has paused for transaction.timeout.ms", cause);
        }
        if (causes(cause).anyMatch(one -> FINAL.stream().anyMatch(type -> type.isInstance(one)))) {
            throw new IOException("Kafka refuses the feed: " + Backoff.text(cause), cause);
        }
        disconnect();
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
        disconnect();
        flusher.shutdown();
    }

    private void disconnect() {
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
