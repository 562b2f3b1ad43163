package io.suanpan.standalone.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Cores that a node may use.
 *
 * @param count   number of cores that it can keep busy
 * @param numbers their numbers; empty = they are unknown, or the node has only a share of them
 */
public record Cores(int count, List<Integer> numbers) {
    /** Cores of a tool, which leaves the machine to the nodes. */
    public static final Cores ONE = new Cores(1, List.of());

    private static final String ALLOWED = "Cpus_allowed_list:";
    /** Pinning later narrows what a thread sees. */
    private static final Cores AT_START = read();

    /** Cores of this process. Under a container's quota it can run on more cores than it may keep busy. */
    public static Cores ofProcess() {
        return AT_START;
    }

    private static Cores read() {
        final int count = Runtime.getRuntime().availableProcessors();
        final List<Integer> allowed = allowed(Path.of("/proc/self"));
        return new Cores(count, allowed.size() == count ? allowed : List.of());
    }

    /** Cores on which the process or thread with a directory in {@code /proc} can run; empty = it has ended, or this is not Linux. */
    public static List<Integer> allowed(final Path task) {
        try {
            return Files.readAllLines(task.resolve("status"), StandardCharsets.ISO_8859_1).stream().filter(line -> line.startsWith(ALLOWED))
                .flatMap(line -> list(line.substring(ALLOWED.length()).strip()).stream()).toList();
        } catch (final IOException e) {
            return List.of();
        }
    }

    /** Reads a list of the kernel, such as {@code 0-2,5}. */
    static List<Integer> list(final String text) {
        return Stream.of(text.split(",")).filter(range -> !range.isEmpty()).map(range -> range.split("-"))
            .flatMap(ends -> IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])).boxed()).toList();
    }

    /** Share of one of several nodes on these cores. */
    public Cores sharedBy(final int nodes) {
        return nodes <= 1 ? this : new Cores(Math.max(1, count / nodes), List.of());
    }
}
