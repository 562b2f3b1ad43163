package io.suanpan.history;

/** Filter of the hashes of one {@link Run}, or of a {@link RunGroup}. Any thread. */
interface RunFilter {
    /** False if the run certainly does not have a hash. */
    boolean mayHave(long hash);

    /** Reads the memory that {@link #mayHave} needs. Returns what is in it. */
    long touch(long hash);

    /** Heap that it takes, in bytes. */
    long bytes();
}
