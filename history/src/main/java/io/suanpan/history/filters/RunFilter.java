package io.suanpan.history.filters;

/** Filter of the hashes of one {@code Run}. Any thread. */
public interface RunFilter {
    /** False if the run certainly does not have a hash. */
    boolean mayHave(long hash);

    /** Reads the memory that {@link #mayHave} needs. Returns what is in it. */
    long touch(long hash);

    /** Heap that it takes, in bytes. */
    long bytes();
}
