package io.suanpan.benchmarks.plan;

import io.suanpan.benchmarks.report.Report;

/**
 * Price of a payment between two clusters.
 *
 * @param rate       crossings a second that one machine carries, with its coordinator, its application and two nodes
 * @param nodeCost   CPU time of both nodes for a crossing, in payments inside one cluster
 * @param aloneP50Us median time of a crossing without other load
 * @param isMeasured whether the user has measured it
 */
record Crossings(double rate, double nodeCost, double aloneP50Us, boolean isMeasured) {
    /** Takes the figures of the user's run; null = those of the published one. */
    static Crossings of(final Report own) {
        final Report run = own == null ? Published.CROSSING : own;
        return new Crossings(run.number("tps"), Math.max(1, run.number("node_cost")), run.number("alone_p50_us"), own != null);
    }
}
