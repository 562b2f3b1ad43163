package io.suanpan.engine.command;

import static java.lang.Integer.rotateRight;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * SHA-256 (FIPS 180-4) of many messages of one block, each in a lane of its own. Every step is a short loop over the lanes, which the
 * compiler turns into vector instructions. A single hash cannot use these, because each of its rounds needs the one before. Do not join
 * the loops: the compiler then often leaves them as they are, and they take four times as long.
 *
 * <p>One thread; allocates nothing after construction.
 */
final class Sha256Lanes {
    /** So many that the starts and ends of the loops count little, and so few that all lanes fit into the first-level cache. */
    static final int LANES = 256;
    /** Words of a block. */
    static final int WORDS = 16;

    /** With its header, a row fills whole cache lines. So neighbouring rows are aligned alike, and fewer vectors cross a line. */
    private static final int PADDING = 12;
    private static final int STATE = 8;
    private static final int ROUNDS = 64;
    private static final int[] FIRST_STATE = primes(STATE).map(prime -> fraction(StrictMath.sqrt(prime))).toArray();
    private static final int[] CONSTANTS = primes(ROUNDS).map(prime -> fraction(StrictMath.cbrt(prime))).toArray();

    /** The padded blocks, by word and lane. {@link #hash} overwrites them. */
    final int[][] words = new int[WORDS][LANES + PADDING];

    private final int[][] state = new int[STATE][LANES + PADDING];

    /** Whether lanes are faster here than the JDK's hash: the processor has wide vectors, and no instructions for SHA. */
    static boolean areFaster() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"), StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.startsWith("flags")).limit(1)
                .anyMatch(flags -> flags.contains(" avx2") && !flags.contains(" sha_ni"));
        } catch (final IOException | UncheckedIOException e) {
            return false; // not Linux; the ids are the same either way
        }
    }

    /** Hashes the first lanes. The rows of the state change their roles in each round, so nothing is copied. */
    void hash(final int lanes) {
        for (int word = 0; word < STATE; word++) {
            Arrays.fill(state[word], 0, lanes, FIRST_STATE[word]);
        }
        for (int round = 0; round < ROUNDS; round++) {
            if (round >= WORDS) {
                extend(word(round), word(round - 2), word(round - 7), word(round - 15), lanes);
            }
            final int[] sum = row(7, round);
            addSigma1(row(4, round), CONSTANTS[round], sum, lanes);
            addChoice(row(4, round), row(5, round), row(6, round), sum, lanes);
            addWord(word(round), sum, row(3, round), lanes);
            addSigma0(row(0, round), sum, lanes);
            addMajority(row(0, round), row(1, round), row(2, round), sum, lanes);
        }
    }

    /** Eight bytes of a lane's hash, by their index from 0 to 3. */
    long result(final int lane, final int index) {
        final int high = state[2 * index][lane] + FIRST_STATE[2 * index];
        return (long) high << Integer.SIZE | Integer.toUnsignedLong(state[2 * index + 1][lane] + FIRST_STATE[2 * index + 1]);
    }

    private int[] word(final int round) {
        return words[round & (WORDS - 1)];
    }

    private int[] row(final int role, final int round) {
        return state[(role - round) & (STATE - 1)];
    }

    private static void extend(final int[] word, final int[] back2, final int[] back7, final int[] back15, final int lanes) {
        for (int i = 0; i < lanes; i++) {
            final int x = back15[i];
            final int y = back2[i];
            word[i] += back7[i] + (rotateRight(x, 7) ^ rotateRight(x, 18) ^ x >>> 3) + (rotateRight(y, 17) ^ rotateRight(y, 19) ^ y >>> 10);
        }
    }

    private static void addSigma1(final int[] e, final int constant, final int[] sum, final int lanes) {
        for (int i = 0; i < lanes; i++) {
            sum[i] += (rotateRight(e[i], 6) ^ rotateRight(e[i], 11) ^ rotateRight(e[i], 25)) + constant;
        }
    }

    private static void addChoice(final int[] e, final int[] f, final int[] g, final int[] sum, final int lanes) {
        for (int i = 0; i < lanes; i++) {
            sum[i] += g[i] ^ (e[i] & (f[i] ^ g[i]));
        }
    }

    private static void addWord(final int[] word, final int[] sum, final int[] d, final int lanes) {
        for (int i = 0; i < lanes; i++) {
            final int whole = sum[i] + word[i];
            sum[i] = whole;
            d[i] += whole;
        }
    }

    private static void addSigma0(final int[] a, final int[] sum, final int lanes) {
        for (int i = 0; i < lanes; i++) {
            sum[i] += rotateRight(a[i], 2) ^ rotateRight(a[i], 13) ^ rotateRight(a[i], 22);
        }
    }

    private static void addMajority(final int[] a, final int[] b, final int[] c, final int[] sum, final int lanes) {
        for (int i = 0; i < lanes; i++) {
            sum[i] += (a[i] & b[i]) | (c[i] & (a[i] | b[i]));
        }
    }

    private static IntStream primes(final int count) {
        return IntStream.iterate(2, n -> n + 1).filter(n -> IntStream.range(2, n).noneMatch(factor -> n % factor == 0)).limit(count);
    }

    /** The first 32 bits after the point. */
    private static int fraction(final double root) {
        return (int) (long) Math.scalb(root, Integer.SIZE);
    }
}
