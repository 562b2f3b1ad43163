package io.suanpan.feed.sink;

import static io.suanpan.feed.sink.KafkaTopics.await;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the topics of a feed, and refuses unsafe ones. Kafka does not fsync its files, so only replicas protect a record. */
final class TopicSetup {
    private static final Logger LOG = LoggerFactory.getLogger(TopicSetup.class);
    private static final int COPIES = 3;
    private static final int CONFIRMED_COPIES = 2;
    private static final String IN_SYNC = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";
    private static final String CLEANUP = "cleanup.policy";
    private static final String COMPACT = "compact";
    private static final int CURSOR_SEGMENT_BYTES = 16 << 20;

    private final Admin admin;
    private final int copies;
    private final int confirmedCopies;
    private final List<String> cures = new ArrayList<>();

    TopicSetup(final Admin admin) throws InterruptedException {
        this.admin = admin;
        copies = Math.min(COPIES, brokers(admin));
        confirmedCopies = Math.min(CONFIRMED_COPIES, copies);
        if (copies == 0) {
            throw new BrokerNotAvailableException("no broker is ready yet");
        }
    }

    /** Also counts the brokers that are down, which Kafka tells from version 4. */
    private static int brokers(final Admin admin) throws InterruptedException {
        try {
            return await(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true)).nodes()).size();
        } catch (final UnsupportedVersionException e) {
            return await(admin.describeCluster().nodes()).size();
        }
    }

    /** Checks both topics, or creates them. Returns whether the cursor's topic was there. */
    boolean prepare(final KafkaSettings settings) throws IOException, InterruptedException {
        prepare(settings.topic(), false);
        final boolean wasThere = prepare(settings.cursorTopic(), true);
        if (!cures.isEmpty()) {
            throw new IOException("Kafka could lose records of the feed. " + String.join(". ", cures));
        }
        return wasThere;
    }

    private boolean prepare(final String name, final boolean isCursor) throws IOException, InterruptedException {
        try {
            final int found = await(admin.describeTopics(List.of(name)).allTopicNames()).get(name).partitions().get(0).replicas().size();
            cureIf(found < copies, name, "increase its replicas from " + found + " to " + copies + " with kafka-reassign-partitions.sh");
            checkSettings(name, isCursor);
            return true;
        } catch (final UnknownTopicOrPartitionException e) {
            final Map<String, String> safe = new HashMap<>(Map.of(IN_SYNC, Integer.toString(confirmedCopies)));
            safe.putAll(isCursor ? Map.of(CLEANUP, COMPACT, "segment.bytes", Integer.toString(CURSOR_SEGMENT_BYTES))
                : Map.of(CLEANUP, "delete"));
            create(new NewTopic(name, 1, (short) copies), safe, isCursor);
            return false;
        }
    }

    private void create(final NewTopic topic, final Map<String, String> safe, final boolean isCursor)
        throws IOException, InterruptedException {
        try {
            safe.put(UNCLEAN, "false");
            await(admin.createTopics(List.of(topic.configs(safe))).all());
        } catch (final PolicyViolationException e) { // a hosted Kafka can keep this setting to itself
            safe.remove(UNCLEAN);
            await(admin.createTopics(List.of(topic.configs(safe))).all());
            checkSettings(topic.name(), isCursor);
        }
        LOG.info("Created the topic {} with a replication factor of {}", topic.name(), copies);
    }

    private void checkSettings(final String name, final boolean isCursor) throws IOException, InterruptedException {
        final ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        final Config config;
        try {
            config = await(admin.describeConfigs(List.of(topic)).all()).get(topic);
        } catch (final AuthorizationException | UnsupportedVersionException e) {
            throw new IOException("cannot check whether the topic " + name + " is safe: " + e.getMessage()
                + ". Give the feed's user the right DescribeConfigs", e);
        }
        final String cleanup = value(config, CLEANUP, "delete");
        if (!isCursor && cleanup.contains(COMPACT)) {
            throw new IOException("the topic " + name + " is compacted, but events have no key. Set " + CLEANUP + "=delete");
        }
        cureIf(isCursor && !cleanup.equals(COMPACT), name, "set " + CLEANUP + '=' + COMPACT);
        cureIf(Integer.parseInt(value(config, IN_SYNC, "1")) < confirmedCopies, name, "set " + IN_SYNC + '=' + confirmedCopies);
        cureIf(Boolean.parseBoolean(value(config, UNCLEAN, "false")), name, "set " + UNCLEAN + "=false");
    }

    private static String value(final Config config, final String name, final String usual) {
        final ConfigEntry entry = config.get(name);
        return entry == null || entry.value() == null ? usual : entry.value();
    }

    private void cureIf(final boolean isUnsafe, final String name, final String cure) {
        if (isUnsafe) {
            cures.add("For the topic " + name + ", " + cure);
        }
    }
}
