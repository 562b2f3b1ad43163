package io.suanpan.benchmarks.measure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** CPU time of each thread of a node at one moment, as Linux counts it. Immutable. */
public final class ThreadTimes {
    /** Stages by the beginnings of their threads' names, of which Linux keeps 15 characters. */
    private static final Map<String, String> STAGES = Map.of(
        "port", "suanpan-(tcp|http|egress|answers)",
        "journal", "suanpan-journal",
        "ledger", "suanpan-(ring|ledger)|clustered-serv",
        "preparation", "suanpan-prepare",
        "history", "(suanpan-)?history|rocksdb",
        "replication", "suanpan-(cluster|member)|consensus|archive|driver-|sender|receiver|aeron|/dev/shm",
        "snapshot", "suanpan-snapsho",
        "collector", "GC Thread|G1 |VM Thread",
        "compiler", "C[12] Compiler");

    /** Stages of the names that were seen. A reading must be cheap, because it runs beside the load. */
    private static final Map<String, String> SEEN = new ConcurrentHashMap<>();

    private final Map<Path, Reading> threads = new HashMap<>();

    private record Reading(String name, long ns) {}

    /**
     * CPU time of each stage of a process, added up from reading to reading. So a thread that has ended, such as one that joined files of
     * the history, still counts up to its last reading. One thread.
     */
    public static final class Sum {
        private final ProcessHandle process;
        private final Map<String, Long> stages = new TreeMap<>();
        private Map<Path, Reading> last = Map.of();

        /** Prepares the readings of a process. */
        public Sum(final ProcessHandle process) {
            this.process = process;
        }

        /** Reads the threads, and returns a copy of the nanoseconds of each stage so far. */
        public Map<String, Long> read() {
            final ThreadTimes now = new ThreadTimes(process);
            now.since(last).forEach((stage, ns) -> stages.merge(stage, ns, Long::sum));
            last = now.threads;
            return new TreeMap<>(stages);
        }
    }

    /** Reads the threads of a process. One that has ended has none. */
    public ThreadTimes(final ProcessHandle process) {
        try (Stream<Path> tasks = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
            tasks.forEach(this::read);
        } catch (final IOException | UncheckedIOException e) {
            threads.clear();
        }
    }

    /** CPU time of a process since its start, with threads that have ended; 0 if it has ended itself. */
    public static long cpuNs(final ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    /** CPU time of all children of this process that have ended. Linux counts it in hundredths of a second. */
    public static long endedChildrenNs() throws IOException {
        final String stat = Files.readString(Path.of("/proc/self/stat"));
        final String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) * 10_000_000;
    }

    /** CPU time of the JIT compiler of a process. */
    public static long compilerNs(final ProcessHandle process) {
        return new ThreadTimes(process).total().getOrDefault("compiler", 0L);
    }

    /** Stage of each thread, by its directory in {@code /proc}. */
    public Map<Path, String> stages() {
        return threads.keySet().stream().collect(Collectors.toMap(task -> task, task -> stage(threads.get(task).name)));
    }

    /** Nanoseconds of each stage since its threads began. */
    public Map<String, Long> total() {
        return since(Map.of());
    }

    /** Nanoseconds of each stage since an earlier reading, without threads that have ended. */
    public Map<String, Long> since(final ThreadTimes before) {
        return since(before.threads);
    }

    private Map<String, Long> since(final Map<Path, Reading> before) {
        final Map<String, Long> stages = new TreeMap<>();
        threads.forEach((task, now) -> stages.merge(stage(now.name), now.ns - (before.containsKey(task) ? before.get(task).ns : 0),
            Long::sum));
        return stages;
    }

    private void read(final Path task) {
        try {
            threads.put(task, new Reading(Files.readString(task.resolve("comm")).strip(),
                Long.parseLong(Files.readString(task.resolve("schedstat")).split(" ", -1)[0])));
        } catch (final IOException e) {
            // The thread has ended meanwhile.
        }
    }

    private static String stage(final String thread) {
        return SEEN.computeIfAbsent(thread,
            name -> STAGES.keySet().stream().filter(stage -> name.matches("(" + STAGES.get(stage) + ").*")).findAny().orElse("other"));
    }
}
