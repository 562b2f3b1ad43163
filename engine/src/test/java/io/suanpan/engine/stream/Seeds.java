package io.suanpan.engine.stream;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Source of the seeds of random tests. They follow from the commit, so each run of one commit draws the same. Thread-safe. */
public final class Seeds {
    /** Far from the seeds that people write by hand. */
    private static final long LEAST = 1L << Integer.SIZE;
    private static final String COMMIT = commit();
    private static final Map<Class<?>, Integer> DRAWS = new ConcurrentHashMap<>();

    private Seeds() {}

    /**
     * Draws a seed and prints it, so that {@code -Dsuanpan.seed=N} repeats a failed run on any commit.
     *
     * @param test that draws
     * @return the next seed of this test and commit, or the one that was asked for
     */
    public static long next(final Class<?> test) {
        final String draw = COMMIT + ' ' + test.getName() + ' ' + DRAWS.merge(test, 1, Integer::sum);
        final long bits = UUID.nameUUIDFromBytes(draw.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits() >>> Short.SIZE;
        final long seed = Long.getLong("suanpan.seed", LEAST + bits);
        System.out.println(test.getSimpleName() + ": -Dsuanpan.seed=" + seed);
        return seed;
    }

    /** Returns the name of the commit; empty = these sources are not in a clone. */
    private static String commit() {
        try {
            final Process git = new ProcessBuilder("git", "rev-parse", "HEAD").redirectError(ProcessBuilder.Redirect.DISCARD).start();
            return new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (final IOException e) {
            return "";
        }
    }
}
