package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.suanpan.engine.process.Checkout;
import io.suanpan.engine.process.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Directory whose reads can fail, also those of mapped pages; see {@code unreadable-disk.c}. It notes which files a program uses, so a
 * test needs to know none of their names. It needs gcc, and the right to mount a FUSE file system. One thread.
 */
final class UnreadableDisk implements AutoCloseable {
    private static final int DEEPEST = 5;

    private final Path stored;
    private final Path root;
    private final Process server;
    private final BufferedReader answers;

    /** Use of a file, in the order of {@code unreadable-disk.c}. */
    enum Access {
        /** Read of its content. */
        READ,
        /** Look at its name and size, or at the names in a directory. */
        LOOK
    }

    /**
     * Use of all files with the same directory and suffix.
     *
     * @param files pattern of their paths, which begin with a slash
     */
    record Use(String files, Access access, long count) {
        /** Draws a fault that meets this use. */
        Fault fault(final Random random, final boolean isLasting) {
            return new Fault(files, access, random.nextLong(count), isLasting);
        }
    }

    /** Failure of one access after some good ones, or of all later ones too. */
    record Fault(String files, Access access, long skipped, boolean isLasting) {}

    /** Mounts an empty disk below a directory. Skips the test if this process may not mount. */
    UnreadableDisk(final Path home) throws IOException {
        stored = Files.createDirectories(home.resolve("stored")).toRealPath();
        root = Files.createDirectories(home.resolve("disk"));
        final Path program = home.resolve("unreadable-disk");
        run(Programs.require("gcc"), "-O1", "-Wall", "-Wextra", "-Werror", "-pthread", "-o", program,
            Checkout.path("node/src/test/c/unreadable-disk.c"));
        server = new ProcessBuilder(program.toString(), stored.toString(), root.toString()).redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
        answers = new BufferedReader(new InputStreamReader(server.getInputStream(), StandardCharsets.UTF_8));
        assumeTrue(answers.readLine() != null, "this needs /dev/fuse, and the right to mount");
    }

    /** Path of a file, as programs see it. */
    Path path(final String name) {
        return root.resolve(name);
    }

    /** Replaces a directory that no program uses by a copy of another one. The server keeps deleted files open, so they are emptied. */
    void copy(final String from, final String to) throws IOException {
        run("sh", "-ec", "cd \"$0\"; mkdir -p $2; find $2 -type f -exec truncate -s 0 {} +; rm -r $2; cp -a --sparse=always $1 $2", stored,
            from, to);
    }

    /** Lists the uses since the last call. */
    List<Use> uses() {
        final Map<Use, Long> counts = new TreeMap<>(Comparator.comparing(Use::files).thenComparing(Use::access));
        final List<String> lines = ask("report");
        for (final String line : lines.subList(0, lines.size() - 1)) {
            final String[] words = line.split(" ", -1);
            final String files = words[2].replaceFirst("/([^/.\\d]*)\\d[^/]*?(\\.[^./]*)?$", "/$1*$2").replaceAll("\\d+/", "*/")
                .replaceFirst("-\\d+$", "-*");
            for (final Access access : Access.values()) {
                counts.merge(new Use(files, access, 0), Long.parseLong(words[access.ordinal()]), Long::sum);
            }
        }
        return counts.entrySet().stream().filter(each -> each.getValue() > 0)
            .map(each -> new Use(each.getKey().files, each.getKey().access, each.getValue())).toList();
    }

    /** Draws faults. No use gets a second one before all have one. Most are brief, because a program can get past them. */
    static List<Fault> faults(final List<Use> uses, final int count, final Random random) {
        final List<Use> mixed = new ArrayList<>(uses);
        Collections.shuffle(mixed, random);
        final List<Fault> faults = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            faults.add(mixed.get(i % mixed.size()).fault(random, random.nextInt(3) == 0));
        }
        return faults;
    }

    /** Begins a fault, and takes the pages of its files out of the cache. */
    void suffer(final Fault fault) {
        ask(String.format(Locale.ROOT, "fail %d %d %d %s", fault.access.ordinal(), fault.skipped, fault.isLasting ? 1 : 0, fault.files));
        ask("evict " + fault.files);
    }

    /** Number of accesses that the current fault has failed. */
    long failures() {
        return Long.parseLong(ask("").get(0));
    }

    /** Ends the fault. Returns its {@link #failures}. */
    long heal() {
        return Long.parseLong(ask("heal").get(0));
    }

    /** Takes all pages out of the cache, as a kernel does that wants memory. */
    void evict() {
        for (int depth = 1; depth <= DEEPEST; depth++) {
            ask("evict " + "/*".repeat(depth));
        }
    }

    @Override
    public void close() throws IOException {
        server.getOutputStream().close();
        assertEquals(0, server.onExit().join().exitValue(), "the disk is unmounted");
    }

    private List<String> ask(final String line) {
        final List<String> lines = new ArrayList<>();
        try {
            server.getOutputStream().write((line + '\n').getBytes(StandardCharsets.UTF_8));
            server.getOutputStream().flush();
            do {
                lines.add(answers.readLine());
            } while (lines.get(lines.size() - 1).contains(" "));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines;
    }

    private static void run(final Object... command) throws IOException {
        final Process process = new ProcessBuilder(List.of(command).stream().map(Object::toString).toList()).redirectErrorStream(true)
            .start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.onExit().join().exitValue(), output);
    }
}
