package io.suanpan.benchmarks.measure;

import java.util.List;
import java.util.function.ToLongFunction;

/** Share of the JIT compilers in the CPU time of some processes, since it was created. Immutable. */
public final class CompilerShare {
    private final List<ProcessHandle> processes;
    private final long startNs = System.nanoTime();
    private final long compilerNs;
    private final long cpuNs;

    /** Begins to measure. */
    public CompilerShare(final List<ProcessHandle> processes) {
        this.processes = processes;
        this.compilerNs = sum(ThreadTimes::compilerNs);
        this.cpuNs = sum(ThreadTimes::cpuNs);
    }

    /** Reads the share, 0 to 1, of processes that work as fast as they can. */
    public double ofBusy() {
        return of(1);
    }

    /** Reads the share of processes that may be mostly idle. They count as one busy core, because their compiler takes little from them. */
    public double read() {
        return of(System.nanoTime() - startNs);
    }

    private double of(final long leastNs) {
        return (double) Math.max(0, sum(ThreadTimes::compilerNs) - compilerNs) / Math.max(leastNs, sum(ThreadTimes::cpuNs) - cpuNs);
    }

    private long sum(final ToLongFunction<ProcessHandle> time) {
        return processes.stream().mapToLong(time).sum();
    }
}
