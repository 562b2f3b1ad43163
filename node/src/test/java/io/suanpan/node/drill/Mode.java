package io.suanpan.node.drill;

import io.suanpan.standalone.config.Cores;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/** Threads of a drill's nodes. The seed chooses, unless {@code -Dsuanpan.mode} names one. */
enum Mode {
    DEFAULT(""),
    /** The threads of a machine with many cores. */
    DEDICATED("node.threading-mode = dedicated, tcp.threads = 4"),
    /** Clients come while a killed node warms up. */
    LOWEST("node { latency = lowest, warm-up = 10 s }"),
    /** Each ledger polls on one core. */
    PINNED("node { idle-strategy = backoff, cores = [%d] }"),
    /** Only by name, because it is very slow without a core for each thread. */
    SPINNING("node.idle-strategy = busy-spin, cluster.timeouts = patient");

    private final String settings;

    Mode(final String settings) {
        this.settings = settings;
    }

    static Mode of(final long seed) {
        return valueOf(System.getProperty("suanpan.mode", values()[new SplittableRandom(seed).nextInt(SPINNING.ordinal())].name()));
    }

    String settings(final int node) {
        final List<Integer> cores = Cores.allowed(Path.of("/proc/self"));
        return settings.formatted(cores.get(node % cores.size())) + '\n';
    }
}
