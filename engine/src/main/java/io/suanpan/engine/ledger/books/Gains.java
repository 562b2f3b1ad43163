package io.suanpan.engine.ledger.books;

import java.util.Arrays;

/**
 * Net gains of the accounts that need confirmation, within one command or one chain. A debit takes from such a gain before it takes
 * available money. Within a command the order of the postings does not matter; in a chain, no later command makes up for a loss.
 *
 * <p>No part of the state: a command that fails ends its chain, so nothing here is ever undone. Allocates only if a chain touches more
 * accounts than any before it.
 */
final class Gains {
    private static final int BUCKETS = 1 << 10;
    private static final int NONE = -1;

    /** Newest entry of each bucket. One that is left from earlier commands does not pass the check of {@link #first}. */
    private final int[] newest = new int[BUCKETS];
    private int[] rows = new int[BUCKETS];
    private int[] older = new int[BUCKETS];
    private long[] nets = new long[BUCKETS];
    /** Command that has last changed each entry. */
    private int[] commands = new int[BUCKETS];
    private int count;
    private int command;
    private boolean isInChain;

    void chain(final boolean isOpen) {
        isInChain = isOpen;
        count = 0;
    }

    void onCommand() {
        command++;
        if (!isInChain) {
            count = 0;
        }
    }

    /** Gain of an account so far, at least 0. */
    long of(final int row) {
        final int entry = find(row);
        return entry == NONE ? 0 : Math.max(0, nets[entry]);
    }

    /** Adds a credit, or a debit as a negative amount. Returns the change of the gain. */
    long add(final int row, final long amount) {
        final int entry = entry(row);
        final long before = Math.max(0, nets[entry]);
        nets[entry] = (commands[entry] == command ? nets[entry] : before) + amount;
        commands[entry] = command;
        return Math.max(0, nets[entry]) - before;
    }

    private int entry(final int row) {
        final int found = find(row);
        if (found != NONE) {
            return found;
        }
        if (count == rows.length) {
            rows = Arrays.copyOf(rows, 2 * count);
            older = Arrays.copyOf(older, 2 * count);
            nets = Arrays.copyOf(nets, 2 * count);
            commands = Arrays.copyOf(commands, 2 * count);
        }
        older[count] = first(bucket(row));
        rows[count] = row;
        nets[count] = 0;
        newest[bucket(row)] = count;
        return count++;
    }

    private int find(final int row) {
        int entry = first(bucket(row));
        while (entry != NONE && rows[entry] != row) {
            entry = older[entry];
        }
        return entry;
    }

    private int first(final int bucket) {
        final int entry = newest[bucket];
        return entry < count && bucket(rows[entry]) == bucket ? entry : NONE;
    }

    private static int bucket(final int row) {
        return AccountTable.place(row) & (BUCKETS - 1);
    }
}
