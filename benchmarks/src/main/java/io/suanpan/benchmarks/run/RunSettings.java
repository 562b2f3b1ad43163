package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.OrderFlow;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.log.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Settings of a run, concluded.
 *
 * @param engine        engine to measure, by its name in options
 * @param population    accounts
 * @param ids           kind of the orders' ids
 * @param shape         shape of the load
 * @param durability    failures that an answered command survives on a standalone node
 * @param directory     empty directory for the files of the servers
 * @param retained      records in the ledger's memory
 * @param warmupSeconds longest warm-up; 0 = none
 * @param seconds       measured
 * @param seed          seed for everything random
 * @param yardsticks    whether to measure the machine without the engine for longer
 * @param members       number of members of the measured cluster; 0 = no cluster
 * @param via           port of a node in another process; null = clients call the engine, the cluster or another database directly
 * @param intervalNs    shortest time between two journal entries
 * @param search        goal of a search for the highest rate; null = one measurement
 * @param orders        settings of the orders
 */
public record RunSettings(
    String engine, Population population, IdKind ids, LoadShape shape, Durability durability, Path directory, int retained,
    double warmupSeconds, double seconds, long seed, boolean yardsticks, int members, Via via, long intervalNs, SearchGoal search,
    OrderSettings orders) {

    /** Whether another database is measured. */
    public boolean isRival() {
        return engine.equals("redis") || engine.equals("postgresql");
    }

    /** Guarantee of an answer, by its name in reports: the durability of the node, or that of a cluster. */
    public String promise() {
        return members == 0 ? durability.text() : orders.clusterDurability();
    }

    /** Starts a report with these conditions. */
    public Report report(final String name) {
        final Report report = new Report(name).put("engine", engine).put("durability", promise()).put("members", members)
            .put("accounts", population.accounts()).put(Report.MIX, orders.mix().toString()).put("ids", ids.text())
            .put("batch", shape.batch()).put("sessions", shape.sessions()).put("in_flight", shape.inFlight())
            .put("drivers", shape.drivers()).put("retained", retained).put("offered", shape.isClosed() ? null : shape.rate())
            .put("seed", seed).put("history", !isRival()).put("via", via == null ? null : via.toString())
            .put("legs", orders.legs()).put("arrival", shape.traffic().arrival().toString()).put("entry_interval_us", intervalNs / 1e3);
        return orders.count() == 0 ? report : report.put(Report.COUNT, orders.count());
    }

    /** The same settings for other servers, in a folder of the directory. */
    public RunSettings of(final String otherEngine, final String folder) throws IOException {
        return new RunSettings(otherEngine, population, ids, shape, durability, Files.createDirectories(directory.resolve(folder)),
            otherEngine.equals(engine) ? retained : 1, warmupSeconds, seconds, seed, yardsticks, members, via, intervalNs, search, orders);
    }

    /** Data directory of a node, by its number from 0. */
    public Path nodeDirectory(final int id) {
        return directory.resolve("node-" + id);
    }

    /** Begins the calls of a run. */
    OrderFlow flow() {
        return new OrderFlow(population, ids, seed, orders.legs(), retained, false).use(orders.mix());
    }
}
