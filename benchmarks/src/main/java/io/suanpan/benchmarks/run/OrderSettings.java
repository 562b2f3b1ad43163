package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.load.NumberKind;
import java.nio.file.Path;
import java.util.List;

/**
 * Settings of the orders of a run, and of its further measurements.
 *
 * @param mix               shares of the calls
 * @param legs              legs of each order
 * @param byRule            whether the ledger calculates the fees; false = the client sends each leg
 * @param isOrderCall       whether the client sends {@code pay_order} with a scope; false = commands with ids or references
 * @param preload           orders before the warm-up, if these are more than fill the memory
 * @param clusterDurability value of {@code cluster.durability}
 * @param echo              whether the latency is compared with that of an echo: at the rates, or else at half of the highest
 * @param rates             commands a second at which the latency is measured too, rising; empty = none
 * @param program           launcher of the build whose nodes are measured; null = this build
 * @param config            more settings of the nodes; null = none
 * @param feed              whether a feed is measured afterwards
 * @param lanes ways to servers that take turns at the rates; empty = none
 * @param kafka             address of a broker for that feed; null = none
 * @param numbers           kind of the order numbers
 * @param count             calls after which the load ends; 0 = it ends after a time
 */
public record OrderSettings(
    Mix mix, int legs, boolean byRule, boolean isOrderCall, long preload, String clusterDurability, boolean echo, List<Integer> rates,
    Path program, Path config, boolean feed, String kafka, List<String> lanes, NumberKind numbers, long count) {
    /** Whether latency is measured against the rate. */
    public boolean hasCurve() {
        return !rates.isEmpty() && lanes.isEmpty();
    }
}
