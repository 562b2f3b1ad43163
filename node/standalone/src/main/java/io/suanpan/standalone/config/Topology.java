package io.suanpan.standalone.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Processors of a machine, as Linux describes them. A <i>CPU</i> is what has a number; a core has one or two of them. Immutable.
 *
 * @param cpus description of each CPU that the process may use, by its number
 */
public record Topology(SortedMap<Integer, Cpu> cpus) {
    /**
     * One CPU.
     *
     * @param core  CPUs of its core, with itself
     * @param cache CPUs that share its last cache
     */
    public record Cpu(List<Integer> core, List<Integer> cache, int socket) {}

    /** Reads some CPUs from a directory like {@code /sys/devices/system/cpu}. One without a description counts as a core. */
    public static Topology read(final Path directory, final List<Integer> allowed) {
        final SortedMap<Integer, Cpu> cpus = new TreeMap<>();
        for (final int number : allowed) {
            final Path cpu = directory.resolve("cpu" + number);
            cpus.put(number, new Cpu(Cores.list(text(cpu.resolve("topology/thread_siblings_list"), Integer.toString(number))),
                Cores.list(text(cpu.resolve("cache/index3/shared_cpu_list"), "")),
                Integer.parseInt(text(cpu.resolve("topology/physical_package_id"), "0"))));
        }
        return new Topology(cpus);
    }

    /**
     * Chooses a whole core for each of some threads: of one cache if possible, otherwise of one socket. It prefers the last cores,
     * because the first get most interrupts, and leaves {@value ThreadPlan#SPARE_CORES} CPUs to all other threads.
     *
     * @param taken CPUs whose cores belong to other threads or nodes
     * @return one CPU of each core; empty = there are too few
     */
    public List<Integer> choose(final int threads, final Set<Integer> taken) {
        final List<Integer> free = cpus.keySet().stream().filter(cpu -> core(cpu).get(0).equals(cpu)
            && cpus.keySet().containsAll(core(cpu)) && Collections.disjoint(core(cpu), taken)).sorted(Comparator.reverseOrder()).toList();
        return Stream.<Function<Cpu, Object>>of(cpu -> List.of(cpu.socket, cpu.cache), Cpu::socket)
            .flatMap(group -> free.stream().collect(Collectors.groupingBy(cpu -> group.apply(cpus.get(cpu)), LinkedHashMap::new,
                Collectors.toList())).values().stream())
            .filter(near -> near.size() >= threads).map(near -> near.stream().limit(threads).sorted().toList())
            .filter(chosen -> rest(Stream.concat(chosen.stream(), taken.stream()).toList()).size() >= ThreadPlan.SPARE_CORES).findFirst()
            .orElse(List.of());
    }

    /** CPUs that share no core with some others. */
    public List<Integer> rest(final Collection<Integer> taken) {
        return cpus.keySet().stream().filter(cpu -> Collections.disjoint(core(cpu), taken)).toList();
    }

    private List<Integer> core(final int cpu) {
        return cpus.get(cpu).core;
    }

    private static String text(final Path file, final String otherwise) {
        try {
            return Files.readString(file).strip();
        } catch (final IOException e) {
            return otherwise;
        }
    }
}
