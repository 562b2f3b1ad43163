package io.suanpan.replication.driver;

import io.aeron.ChannelUriStringBuilder;
import io.aeron.cluster.ClusterBackup;
import io.aeron.driver.status.PublisherPos;
import io.suanpan.engine.command.RulesVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.concurrent.status.CountersReader;

/**
 * Standby or backup that receives the log from a member right now. Members have no list of them. So each copy names its newest
 * rules in the alias of the channel on which it asks for the log, and the member finds that channel in its media driver.
 *
 * @param address     host and port at which it receives the log
 * @param newestRules number of the newest rules that its build supports
 */
public record LogCopy(String address, int newestRules) {
    private static final String AERON_ALIAS = "alias=backup";

    /** Channel on which a copy of this build asks for the log. */
    public static final String CHANNEL = ClusterBackup.Configuration.CLUSTER_BACKUP_CATCHUP_CHANNEL_DEFAULT
        .replace(AERON_ALIAS, AERON_ALIAS + "-rules-" + RulesVersion.NEWEST.number());

    private static final Pattern ALIAS = Pattern.compile(AERON_ALIAS + "-rules-(\\d{1,9})");
    private static final Pattern ENDPOINT = Pattern.compile("endpoint=([^| ]+)");

    /** The {@link #CHANNEL} with a window. Aeron's own has 512 KiB, whatever the distance and the kernel's limit. */
    public static String channel(final SocketWindow window) {
        return new ChannelUriStringBuilder(CHANNEL).receiverWindowLength(window.bytes()).socketRcvbufLength(window.receiveBufferBytes())
            .socketSndbufLength(window.sendBufferBytes()).build();
    }

    /** Finds the copies to which a media driver sends. */
    static List<LogCopy> of(final CountersReader counters) {
        final List<LogCopy> copies = new ArrayList<>();
        counters.forEach((id, type, key, label) -> {
            final Matcher alias = ALIAS.matcher(label);
            final Matcher endpoint = ENDPOINT.matcher(label);
            if (type == PublisherPos.PUBLISHER_POS_TYPE_ID && alias.find() && endpoint.find()) {
                copies.add(new LogCopy(endpoint.group(1), Integer.parseInt(alias.group(1))));
            }
        });
        return copies.stream().distinct().toList();
    }
}
