package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.benchmarks.report.Report;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Target that keeps books of its orders. */
public interface OrderTarget extends Target {
    /** Notes that the servers will be suspended on purpose, so that their warnings about it are left out. */
    default void expectPauses() {}

    /** Sets the fees of all orders, after the accounts were opened. */
    default void setFees() throws IOException {
        // The programs of other databases contain them.
    }

    /** Searches an order by its number or id. Returns whether it is stored as paid, with the same accounts and amount. */
    boolean finds(LoadOrder order) throws IOException;

    /** Passes on the highest sequence of each answer that has paid something, on the thread that answers; null = no longer. */
    default void watchAnswers(final LongConsumer sequences) {
        // Other databases have no sequences.
    }

    /** Ends a node without a last snapshot, starts it again, and checks that its replay has reached the same state. */
    default void restart(final Report report) throws IOException {
        // Other databases have no digest.
    }

    /** Metrics of the leader's history, by their names without {@code suanpan_history_}. */
    default Map<String, Long> historyMetrics() throws IOException {
        return Map.of();
    }

    /** Main process of each server, the leader first; empty = the run has not started them. Any thread. */
    List<ProcessHandle> servers();

    /** All servers, and their running children. */
    default Stream<ProcessHandle> processes() {
        return servers().stream().flatMap(server -> Stream.concat(Stream.of(server), server.descendants()));
    }

    /** CPU time of those processes, since their start. */
    default long serverCpuNs() {
        return processes().mapToLong(ThreadTimes::cpuNs).sum();
    }
}
