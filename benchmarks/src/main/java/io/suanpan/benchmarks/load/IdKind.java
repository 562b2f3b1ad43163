package io.suanpan.benchmarks.load;

import java.util.Locale;

/** Kind of ids that a client gives its transfers. All of them are unique. */
public enum IdKind {
    /** UUID version 7, as clients make them: milliseconds, a counter, 62 random bits. */
    UUIDV7,
    /** Random ids of 128 bits, like UUID version 4 without its six fixed bits. */
    RANDOM,
    /** A counter. */
    SEQUENTIAL,

    /** No id: an {@link LoadOrder#number order number}, which follows from the time and a counter. */
    NUMBERS;

    /** The name in options and reports, for example {@code uuidv7}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
