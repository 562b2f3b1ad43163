package io.suanpan.iso8583;

import io.netty.channel.Channel;
import io.suanpan.iso8583.Response.Idle;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counters of the adapter, in the text format of Prometheus. Thread-safe. */
final class Metrics {
    private static final Logger LOG = LoggerFactory.getLogger(Metrics.class);
    private static final long LOG_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final String PREFIX = "suanpan_iso8583_";

    private final Map<String, Long> responses = new TreeMap<>();
    private final Map<Idle, Long> idleReversals = new EnumMap<>(Idle.class);
    private final Map<Drop, Long> drops = new EnumMap<>(Drop.class);
    private final Map<Drop, Long> loggedNs = new EnumMap<>(Drop.class);

    /** Reason why a message or a connection gets no response. */
    enum Drop {
        UNKNOWN_OUTCOME, MALFORMED, OVERLOADED, REFUSED
    }

    synchronized void onResponse(final CardMessage request, final Response response) {
        responses.merge("{type=\"0" + Integer.toHexString(request.type()) + "\",code=\"" + response.code() + "\"}", 1L, Long::sum);
        if (response.idle() != null) {
            idleReversals.merge(response.idle(), 1L, Long::sum);
        }
    }

    /** Counts a drop. Logs one line a second for each reason at most, so that a sender cannot fill the disk. */
    synchronized void onDrop(final Drop drop, final Channel channel, final String why) {
        drops.merge(drop, 1L, Long::sum);
        final long nowNs = System.nanoTime();
        if (!loggedNs.containsKey(drop) || nowNs - loggedNs.get(drop) >= LOG_PAUSE_NS) {
            loggedNs.put(drop, nowNs);
            LOG.warn("No response to {} ({}): {}", channel.remoteAddress(), label(drop), why);
        }
    }

    synchronized long dropped(final Drop drop) {
        return drops.getOrDefault(drop, 0L);
    }

    synchronized String text(final Map<String, Long> gauges) {
        final StringBuilder out = new StringBuilder("# TYPE " + PREFIX + "responses_total counter\n");
        responses.forEach((labels, count) -> out.append(PREFIX + "responses_total" + labels + " " + count + "\n"));
        out.append("# TYPE " + PREFIX + "reversals_without_money_total counter\n");
        for (final Idle idle : Idle.values()) {
            out.append(
                PREFIX + "reversals_without_money_total{reason=\"" + idle.label() + "\"} " + idleReversals.getOrDefault(idle, 0L) + "\n");
        }
        out.append("# TYPE " + PREFIX + "dropped_total counter\n");
        for (final Drop drop : Drop.values()) {
            out.append(PREFIX + "dropped_total{reason=\"" + label(drop) + "\"} " + dropped(drop) + "\n");
        }
        gauges.forEach((name, value) -> out.append("# TYPE " + PREFIX + name + " gauge\n" + PREFIX + name + " " + value + "\n"));
        return out.toString();
    }

    private static String label(final Drop drop) {
        return drop.name().toLowerCase(Locale.ROOT);
    }
}
