package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.history.DiskHistory;
import io.suanpan.history.HistoryContext;
import io.suanpan.standalone.config.IdleStrategyName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Settings of a run, concluded.
 *
 * @param engine        engine to measure, by its name in options
 * @param scenario      commands that the clients send
 * @param population    accounts and the distribution of transfers
 * @param ids           kind of the transfers' ids
 * @param shape         shape of the load
 * @param durability    failures that an answered command survives
 * @param directory     empty directory for the journal; null = in memory
 * @param threading     threading mode of the ring
 * @param idle          idle strategy of the ring's threads
 * @param ringCommands  size of the ring
 * @param entryCommands cap on commands in one journaled entry
 * @param retained      transfers that the ledger remembers
 * @param holds         holds that may be live at once
 * @param warmupSeconds longest warm-up; 0 = none
 * @param seconds       measured
 * @param seed          seed for everything random
 * @param yardsticks    whether to measure the machine without the engine too
 * @param members       number of members of the measured cluster; 0 = an engine in this process
 * @param history       whether a history on disk remembers every payment
 * @param via           port of a node in another process; null = clients call the engine or the cluster directly
 * @param forceDelayNs  time that is added to each forced write, to imitate a slower disk
 * @param intervalNs    shortest time between two journal entries
 * @param search        goal of a search for the highest rate; null = one measurement
 * @param orders        settings of the scenario {@code orders}; null = another scenario
 */
public record RunSettings(
    String engine,
    Scenario scenario,
    Population population,
    IdKind ids,
    LoadShape shape,
    Durability durability,
    Path directory,
    ThreadingMode threading,
    IdleStrategyName idle,
    int ringCommands,
    int entryCommands,
    int retained,
    int holds,
    double warmupSeconds,
    double seconds,
    long seed,
    boolean yardsticks,
    int members,
    boolean history,
    Via via,
    long forceDelayNs,
    long intervalNs,
    SearchGoal search,
    OrderSettings orders) {
    /** Whether another database is measured. */
    public boolean isRival() {
        return engine.equals("redis") || engine.equals("postgresql");
    }

    /**
     * Guarantee of an answer, by its name in reports.
     *
     * @return durability of the engine, or that of a cluster
     */
    public String promise() {
        return members == 0 ? durability.text() : orders == null ? "cluster" : orders.clusterDurability();
    }

    /** Starts a report with these conditions. */
    public Report report(final String name) {
        final Report report = new Report(name).put("engine", engine).put("durability", promise()).put("members", members)
            .put("threading", threading.name().toLowerCase(Locale.ROOT)).put("idle", idle.toString())
            .put("accounts", population.accounts()).put("hot_share", population.hotShare()).put("ids", ids.text())
            .put("batch", shape.batch()).put("sessions", shape.sessions()).put("in_flight", shape.inFlight())
            .put("drivers", shape.drivers()).put("retained", retained).put("offered", shape.isClosed() ? null : shape.rate())
            .put("seed", seed).put("history", history).put("via", via == null ? null : via.toString())
            .put("legs", shape.traffic().legs()).put("arrival", shape.traffic().arrival().toString())
            .put("force_delay_us", forceDelayNs / 1e3).put("entry_interval_us", intervalNs / 1e3);
        return orders == null || orders.count() == 0 ? report : report.put(Report.COUNT, orders.count());
    }

    /** Capacity of the ledger. */
    LedgerContext ledger() {
        return new LedgerContext().accounts(population.accounts()).transfers(retained).holds(holds).remembersAll(history);
    }

    /** Settings of the engine, with its log open, and a history with a node's default memory. */
    SuanpanContext engine(final LogSource logs) {
        return new SuanpanContext()
            .ledger(ledger())
            .history(history
                ? new DiskHistory(new HistoryContext().directory(historyDirectory()).segmentRows(HistoryContext.segmentRowsFor(ledger())))
                : null)
            .commandLog(logs.open(this, (documents, sequence, bytes, totalBytes) -> {}))
            .ringCommands(ringCommands)
            .entryCommands(entryCommands)
            .entryIntervalNs(intervalNs)
            .threadingMode(threading)
            .idleStrategy(idle.strategy());
    }

    /** The same settings for other servers, in a folder of the directory. */
    public RunSettings of(final String otherEngine, final String folder) throws IOException {
        return new RunSettings(otherEngine, scenario, population, ids, shape, durability,
            Files.createDirectories(directory.resolve(folder)), threading, idle, ringCommands, entryCommands,
            otherEngine.equals(engine) ? retained : 1, holds, warmupSeconds, seconds, seed, yardsticks, members, history, via, forceDelayNs,
            intervalNs, search, orders);
    }

    /** Data directory of a node of the scenario {@code orders}, by its number from 0. */
    public Path nodeDirectory(final int id) {
        return directory.resolve("node-" + id);
    }

    /** Directory of the history; of a cluster, that of its first member. */
    Path historyDirectory() {
        return (orders == null ? directory : nodeDirectory(0)).resolve("history");
    }
}
