package io.suanpan.feed.sink;

import io.suanpan.standalone.notes.FeedNote;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * Address of a topic, and the user's properties of Kafka's clients.
 *
 * @param servers {@code HOST:PORT}, separated by commas
 */
public record KafkaSettings(String servers, String topic, Map<String, Object> properties) {
    /** Form of an address. */
    public static final String FORM = "kafka://HOST:PORT[,HOST:PORT]/TOPIC";

    private static final String SERVER = "(?:[\\w.-]+|\\[[0-9a-fA-F:.]+]):\\d{1,5}";
    private static final Pattern URL = Pattern.compile("kafka://(" + SERVER + "(?:," + SERVER + ")*)/(" + FeedNote.NAME + ")");
    /** Properties on which "exactly once" rests, or that the address gives. */
    private static final Set<String> FIXED = Set.of("bootstrap.servers", "enable.idempotence", "key.serializer", "value.serializer",
        "key.deserializer", "value.deserializer", "isolation.level", "enable.auto.commit");
    private static final Map<String, Object> PRODUCER = Map.of("compression.type", "lz4", "batch.size", 256 << 10, "linger.ms", 20,
        "max.block.ms", 15_000, "retry.backoff.ms", 10, "enable.metrics.push", false);

    /**
     * Reads the settings.
     *
     * @param file properties; null = none
     * @throws IllegalArgumentException if the address or the file is wrong
     */
    public static KafkaSettings of(final String url, final Path file) throws IOException {
        final Matcher parts = URL.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException("--to: must be " + FORM + ". A topic has letters, digits, '.', '_' and '-'");
        }
        return new KafkaSettings(parts.group(1), parts.group(2), file == null ? Map.of() : read(file));
    }

    /** Refuses names that Kafka would ignore: a misspelt one could leave TLS off. */
    private static Map<String, Object> read(final Path file) throws IOException {
        final Properties properties = new Properties();
        properties.load(new StringReader(SettingsFile.text("--kafka-config", file)));
        final boolean hasPlugins = properties.stringPropertyNames().stream()
            .anyMatch(name -> name.matches(".*\\.class(es)?|metric\\.reporters|config\\.providers"));
        final Map<String, Object> all = new HashMap<>();
        for (final String name : properties.stringPropertyNames()) {
            if (FIXED.contains(name)) {
                throw new IllegalArgumentException(file + ": the feed sets " + name + " itself; remove that line");
            }
            if (!hasPlugins && Stream.of(ProducerConfig.configNames(), ConsumerConfig.configNames(), AdminClientConfig.configNames())
                .noneMatch(names -> names.contains(name))) {
                throw new IllegalArgumentException(file + ": " + name + " is no property of Kafka's clients");
            }
            all.put(name, properties.getProperty(name));
        }
        return all;
    }

    /** Whether events would cross a network without TLS, although the user has not chosen that. It is Kafka's default. */
    public boolean isExposed() {
        return !properties.containsKey("security.protocol")
            && !Stream.of(servers.split(",", -1)).allMatch(server -> server.matches("(" + WebhookSink.LOOPBACK + "):\\d+"));
    }

    /** Topic with the cursor. */
    public String cursorTopic() {
        return topic + ".cursor";
    }

    /** Properties of the administration's client. */
    public Map<String, Object> admin() {
        return with(Map.of("default.api.timeout.ms", 15_000, "request.timeout.ms", 15_000));
    }

    /** Properties of a producer, without transactions. */
    public Map<String, Object> producer() {
        return with(PRODUCER);
    }

    Map<String, Object> transactionalProducer() {
        final Map<String, Object> all = producer();
        all.putIfAbsent("transactional.id", "suanpan-feed-" + topic);
        return all;
    }

    /** Longest wait of a producer for Kafka. */
    long blockMs() {
        final String name = ProducerConfig.MAX_BLOCK_MS_CONFIG;
        return Long.parseLong(properties.getOrDefault(name, PRODUCER.get(name)).toString().strip());
    }

    Map<String, Object> consumer() {
        final Map<String, Object> all = with(Map.of("enable.metrics.push", false, "fetch.max.wait.ms", 50));
        all.putAll(Map.of("isolation.level", "read_committed", "enable.auto.commit", false, "allow.auto.create.topics", false,
            "auto.offset.reset", "earliest"));
        all.remove("group.id");
        return all;
    }

    private Map<String, Object> with(final Map<String, Object> defaults) {
        final Map<String, Object> all = new HashMap<>(defaults);
        all.putAll(properties);
        all.put("bootstrap.servers", servers);
        return all;
    }

    /** Leaves out the properties, which can have passwords. */
    @Override
    public String toString() {
        return "kafka://" + servers + '/' + topic;
    }
}
