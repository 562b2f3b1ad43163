package io.suanpan.history.index;

import io.suanpan.history.runs.IdRange;
import java.io.IOException;

/** Entries from which a {@link KeyFile} is written. An entry is a key, and below it the low bits of its era. */
interface KeySource {
    int ERA_BITS = Long.SIZE - 1 - Section.KEY_BITS;
    long ERA_MASK = (1L << ERA_BITS) - 1;

    /** Estimate of the different keys that it has for a new file; 0 = certainly none. */
    long keys(Section section, IndexName target);

    /** Range of the ids of a section that has keys. */
    IdRange ids(Section section);

    /** Adds the entries from one key to before another, in any order. It may leave out those of the rows up to an ordinal. */
    void gather(Section section, long fromKey, long endKey, long after, KeyEntries entries) throws IOException;
}
