package io.suanpan.history.segments;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.stream.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A row that neither comes from memory nor counts as missing would have no key, and its order would be paid again. */
class FreshRowsTest {
    private final SplittableRandom random = new SplittableRandom(Seeds.next(FreshRowsTest.class));

    /** The writer is often further ahead than the memory allows. */
    @Test
    void shouldPassOnEachRowOrNameItAsMissing() {
        final FreshRows fresh = new FreshRows(256 << 10, 1 << 10);
        final RowFacts facts = new RowFacts();
        final List<Long> seen = new ArrayList<>();
        long written = 0;
        long missing = 0;
        for (int round = 0; round < 60; round++) {
            for (int block = random.nextInt(round % 2 == 0 ? 200 : 20); block >= 0; block--) {
                final long last = written + 1 + random.nextInt(256);
                fresh.beginBlock(written, last);
                while (written < last) {
                    facts.ordinal = ++written;
                    fresh.add(facts);
                }
            }
            fresh.publish();
            for (final long most = random.nextLong(seen.size(), written + 1); seen.size() < most;) {
                final long after = seen.size();
                final long upTo = fresh.missingUpTo(after, most);
                LongStream.rangeClosed(after + 1, upTo).forEach(seen::add);
                missing += upTo - after;
                assertEquals(upTo == after ? fresh.read(after, most, facts, row -> seen.add(row.ordinal)) : upTo, seen.size());
            }
        }
        assertEquals(LongStream.rangeClosed(1, seen.size()).boxed().toList(), seen);
        assertTrue(missing > 0 && missing < seen.size());
    }
}
