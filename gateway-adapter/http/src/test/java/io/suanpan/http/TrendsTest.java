package io.suanpan.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.junit.jupiter.api.Test;

/** Points from samples of metrics, at times that the test chooses. */
class TrendsTest {
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Trends trends = new Trends(registry::scrape);

    private String write(final boolean byMinute, final long afterMs) {
        return trends.write(byMinute, afterMs).toString().replace('"', '\'');
    }

    @Test
    void shouldShowWhatHappenedBetweenTwoSamples() {
        final Counter commands = Counter.builder().name("suanpan_commands_total").labelNames("operation", "result").register(registry);
        final Histogram answers = Histogram.builder().name("suanpan_request_duration_seconds").labelNames("port").classicOnly()
            .classicUpperBounds(0.001, 0.002, 0.005).register(registry);
        commands.labelValues("transfer", "ok").inc(1_000);
        answers.labelValues("tcp").observe(0.0001);
        trends.sample(1_000);
        assertEquals("{'points':[]}", write(false, 0));
        for (final String result : new String[] {"ok", "exists", "linked_event_failed", "exceeds_credits"}) {
            commands.labelValues("transfer", result).inc(1);
            commands.labelValues("capture", result).inc(2);
            commands.labelValues("hold", result).inc(4);
            answers.labelValues("tcp").observe(0.0015);
        }
        answers.labelValues("http").observe(60);
        Counter.builder().name("suanpan_legs_total").register(registry).inc(3);
        Counter.builder().name("suanpan_orders_total").register(registry).inc(2);
        trends.sample(2_500);
        final String point = "{'at_ms':2500,'duration_ms':1500,'payments':3,'orders':2,'reads':0,'declines':{'exceeds_credits':7},"
            + "'new_rows':{},'answer_us':{'p50':1625,'p99':5000}}";
        assertEquals("{'recent':" + point + ",'points':[" + point + "]}", write(false, 0));
        assertEquals("{'recent':" + point + ",'points':[]}", write(false, 2_500));
    }

    @Test
    void shouldKeepOnlyTheNewestPoints() {
        for (long step = 0; step <= 3_000; step++) {
            trends.sample(step * 30_000);
        }
        assertTrue(write(false, 0).contains("'points':[{'at_ms':" + 2_401 * 30_000 + ",'duration_ms':30000,"));
        assertTrue(write(true, 0).contains("'points':[{'at_ms':" + 61 * 60_000 + ",'duration_ms':60000,"));
    }
}
