package io.suanpan.engine.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Line of {@code config/releases}.
 *
 * @param commit first 8 digits of the released commit
 * @param format version of its rules and formats
 */
public record Release(String commit, int format) {
    /** Source of {@link #all} for a parameterized test. */
    public static final String ALL = "io.suanpan.engine.process.Release#all";
    /** Source of {@link #withoutMigration} for a parameterized test. */
    public static final String WITHOUT_MIGRATION = "io.suanpan.engine.process.Release#withoutMigration";
    /** Source of {@link #inTurnWithoutMigration} for a parameterized test. */
    public static final String IN_TURN = "io.suanpan.engine.process.Release#inTurnWithoutMigration";

    /** Lists all releases, the oldest first. */
    public static List<Release> all() {
        final Path file = Checkout.path("config/releases");
        try {
            return Files.readAllLines(file).stream().filter(line -> !line.startsWith("#")).map(line -> line.split(" ", 2))
                .map(words -> new Release(words[0], Integer.parseInt(words[1]))).toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lists the releases whose directories open as they are. */
    public static List<Release> withoutMigration() {
        return all().stream().filter(release -> release.format > 1).toList();
    }

    /**
     * Lists the releases for a long test: those of some formats that {@code SUANPAN_RELEASES} names. CI names the newest and one more.
     * Without the variable, each release has its turn.
     */
    public static List<Release> inTurn(final IntPredicate formats) {
        final String named = System.getenv().getOrDefault("SUANPAN_RELEASES", "");
        return all().stream().filter(release -> formats.test(release.format) && (named.isEmpty() || named.contains(release.commit)))
            .toList();
    }

    /** Lists the releases {@linkplain #inTurn in turn} whose directories open as they are. */
    public static List<Release> inTurnWithoutMigration() {
        return inTurn(format -> format > 1);
    }

    /** Returns the newest release. */
    public static Release last() {
        final List<Release> all = all();
        return all.get(all.size() - 1);
    }
}
