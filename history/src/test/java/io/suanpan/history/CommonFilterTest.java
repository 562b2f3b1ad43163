package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A new id that passes both the common filter and that of a run costs a read of the disk. */
class CommonFilterTest {
    private static final int IDS = 1 << 16;
    private static final int ASKED = 1_000_000;

    /** A large merged run fills a common filter alone, so both have the same ids in the same order. */
    @Test
    void shouldPassOtherIdsByMistakeThanTheFilterOfItsRun() {
        final Random random = new Random(1);
        final CommonFilter common = new CommonFilter(IDS);
        final IdFilter own = new IdFilter(IDS);
        final Entries entries = new Entries(IDS);
        for (int i = 0; i < IDS; i++) {
            entries.add(random.nextLong(1L << IdHash.BITS), i + 1);
            own.add(entries.hash(i));
        }
        common.add(entries);
        for (int i = 0; i < IDS; i++) {
            assertTrue(common.mayHave(entries.hash(i)));
        }
        final long[] passed = random.longs(ASKED, 0, 1L << IdHash.BITS).filter(own::mayHave).toArray();
        final long passedBoth = Arrays.stream(passed).filter(common::mayHave).count();
        assertTrue(passedBoth < passed.length / 5, passedBoth + " of " + passed.length + " pass the common filter too");
    }
}
