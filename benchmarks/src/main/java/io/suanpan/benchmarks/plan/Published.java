package io.suanpan.benchmarks.plan;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.Results;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The project's own reports, which the jar contains. The properties {@code plan.*} of this module's {@code pom.xml} select them. */
public final class Published {
    /** Orders at full speed, on a standalone node and on a cluster. */
    public static final Results ORDERS = read("orders");
    /** Run of {@code bench --crossing}. */
    static final Report CROSSING = read("crossing").runs().get(0);
    /** Run of {@code bench --feed}. */
    static final Report FEED = read("feed").runs().get(0);
    /** CPU time of node and tool for an order in the end-of-day run. */
    static final double NIGHT_NS = read("night").runs().get(0).number("night_cpu_ns_per_order");

    private Published() {}

    private static Results read(final String name) {
        try (InputStream file = Published.class.getResourceAsStream(name + "/results.json")) {
            if (file == null) {
                throw new IOException("the property plan." + name + " in benchmarks/pom.xml names no folder of perf-reports");
            }
            return Results.parse(new String(file.readAllBytes(), StandardCharsets.UTF_8));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
