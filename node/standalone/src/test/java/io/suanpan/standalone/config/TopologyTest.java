package io.suanpan.standalone.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Choice of cores on machines that Linux numbers in the usual ways. */
class TopologyTest {
    @TempDir
    private Path directory;

    /** Layout of a machine: its CPUs, and the core, cache and socket of each. */
    enum Machine {
        /** A virtual machine with four cores. The second CPUs of all cores follow the first ones. */
        CLOUD(8, cpu -> cpu % 4, cpu -> 0, cpu -> 0),
        /** The two CPUs of a core are neighbours. */
        PAIRS(8, cpu -> cpu / 2, cpu -> 0, cpu -> 0),
        /** One socket of 16 cores, with a cache for each four. */
        CHIPLETS(32, cpu -> cpu % 16, cpu -> cpu % 16 / 4, cpu -> 0),
        /** Two sockets of 8 cores, which take the numbers in turn. */
        TWO_SOCKETS(32, cpu -> cpu % 16, cpu -> cpu % 2, cpu -> cpu % 2),
        /** One CPU in each core, and no description of a shared cache. */
        PLAIN(8, cpu -> cpu, null, cpu -> 0);

        private final int cpus;
        @SuppressWarnings("ImmutableEnumChecker") // pure functions
        private final List<IntUnaryOperator> places;

        Machine(final int cpus, final IntUnaryOperator core, final IntUnaryOperator cache, final IntUnaryOperator socket) {
            this.cpus = cpus;
            this.places = Arrays.asList(core, cache, socket);
        }

        private String sharing(final IntUnaryOperator place, final int cpu) {
            return IntStream.range(0, cpus).filter(other -> place.applyAsInt(other) == place.applyAsInt(cpu)).mapToObj(Integer::toString)
                .collect(Collectors.joining(",", "", "\n"));
        }
    }

    private Topology read(final Machine machine, final String allowed) throws IOException {
        for (int cpu = 0; cpu < machine.cpus; cpu++) {
            final Path topology = Files.createDirectories(directory.resolve("cpu" + cpu + "/topology"));
            Files.writeString(topology.resolve("thread_siblings_list"), machine.sharing(machine.places.get(0), cpu));
            Files.writeString(topology.resolve("physical_package_id"), machine.places.get(2).applyAsInt(cpu) + "\n");
            if (machine.places.get(1) != null) {
                Files.writeString(Files.createDirectories(topology.resolveSibling("cache/index3")).resolve("shared_cpu_list"),
                    machine.sharing(machine.places.get(1), cpu));
            }
        }
        return Topology.read(directory, Cores.list(allowed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', emptyValue = "", textBlock = """
        CLOUD       | 0-7          | ''       | 3 | 1-3
        CLOUD       | 0-7          | ''       | 4 | ''
        CLOUD       | 0-6          | ''       | 1 | 2
        PAIRS       | 0-7          | ''       | 3 | 2,4,6
        PAIRS       | 0-7          | 7        | 1 | 4
        CHIPLETS    | 0-31         | ''       | 3 | 13-15
        CHIPLETS    | 0-31         | 13-15    | 3 | 9-11
        CHIPLETS    | 0-31         | ''       | 5 | 11-15
        CHIPLETS    | 2-8,18-24    | ''       | 3 | 5-7
        TWO_SOCKETS | 0-31         | ''       | 3 | 11,13,15
        TWO_SOCKETS | 0-31         | 7-15     | 4 | 0,2,4,6
        TWO_SOCKETS | 0-31         | ''       | 9 | ''
        PLAIN       | 0-7          | ''       | 6 | 2-7
        PLAIN       | 0-7          | 5-7      | 4 | ''
        """)
    void shouldChooseWholeCoresOfOneCache(final Machine machine, final String allowed, final String taken, final int threads,
        final String chosen) throws IOException {
        assertEquals(Cores.list(chosen), read(machine, allowed).choose(threads, Set.copyOf(Cores.list(taken))));
    }

    @Test
    void shouldKeepNodesAndOtherThreadsOffClaimedCores() throws IOException {
        final Topology topology = read(Machine.CLOUD, "0-7");
        final CoreClaims first = new CoreClaims(directory, topology);
        final CoreClaims second = new CoreClaims(directory, topology);

        assertEquals(List.of(), first.rest());
        assertEquals(List.of(2, 3), first.claim(2));
        assertEquals(List.of(), second.claim(2));
        assertEquals(List.of(1), second.claim(1));
        assertEquals(List.of(0, 4), first.rest());

        first.release(2);
        first.release(3);
        assertEquals(List.of(0, 2, 3, 4, 6, 7), second.rest());
        second.release(1);
    }
}
