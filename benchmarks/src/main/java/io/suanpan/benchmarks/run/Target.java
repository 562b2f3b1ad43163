package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.measure.StageUse;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.ring.Submitter;
import java.io.IOException;
import java.util.Map;
import java.util.function.Supplier;

/** Ledger that is measured: an engine in this process, a node, a cluster or another database. */
public interface Target extends Submitter, AutoCloseable {
    /** Opens the target of a run. */
    @FunctionalInterface
    interface Factory {
        /** Returns a running target. */
        Target open(RunSettings settings) throws IOException;
    }

    /**
     * Progress of a target; 0 = the benchmark cannot see this value.
     *
     * @param sequence  of the last command
     * @param transfers number of transfers that it has
     * @param digest    of its state after that command
     */
    record State(long sequence, long transfers, long digest) {}

    /** Whether it accepts commands. */
    boolean isRunning();

    /** Reads its progress. */
    default State state() throws IOException {
        return new State(0, 0, 0);
    }

    /** Entrance for the clients of the warm-up and the measurement. All other phases use the target itself. */
    default Submitter clients(final LoadShape shape) {
        return this;
    }

    /** Begins to measure the use of the stages, until the result is read. Do both without load, which they could disturb. */
    default Supplier<StageUse> meterStages() {
        return () -> StageUse.UNKNOWN;
    }

    /** Begins to measure the CPU time of its processes, until the result is read: nanoseconds by role, such as {@code leader}. */
    default Supplier<Map<String, Double>> meterProcesses() {
        return Map::of;
    }

    /** Adds checks of its own, after the last answer. */
    default void check(final Report report) {
        // Most targets have only the checks of every run.
    }

    @Override
    void close();
}
