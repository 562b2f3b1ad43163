package io.suanpan.history.runs;

import java.util.ArrayList;
import java.util.List;

/**
 * Runs that may have rows of one order, with what was read of them. A call asks for many ids of its order, one after the other, and only
 * the first needs the index and the disk. One thread.
 */
public final class Family {
    /** The newest first. */
    private final List<Part> parts = new ArrayList<>();
    /** {@link RunFilters#serial} of the runs; 0 = it has no order. */
    private long serial;
    private long top;
    private long floor;
    private long upTo;

    /** Entries of the family in one run. */
    public static final class Part {
        public final Run run;
        /** Null = they are not read yet. */
        List<Entries.Entry> entries;
        /** Row of each entry; null = it is not read yet. */
        long[][] rows;

        Part(final Run run) {
            this.run = run.with(null, null); // an idle thread must not keep filters
        }
    }

    /** Returns true if it has all runs for a search. */
    public boolean covers(final RunFilters runs, final long hi, final long itsFloor, final long itsUpTo) {
        return serial == runs.serial && top == hi >>> Short.SIZE && floor <= itsFloor && upTo == itsUpTo;
    }

    /** Turns to another order. It covers nothing until its {@link #end}. */
    public void begin() {
        serial = 0;
        parts.clear();
    }

    /** Adds a run that is older than the others. */
    public void add(final Run run) {
        parts.add(new Part(run));
    }

    /** Notes the search for which all runs are added. */
    public void end(final RunFilters runs, final long hi, final long itsFloor, final long itsUpTo) {
        serial = runs.serial;
        top = hi >>> Short.SIZE;
        floor = itsFloor;
        upTo = itsUpTo;
    }

    public int size() {
        return parts.size();
    }

    public Part part(final int index) {
        return parts.get(index);
    }
}
