package io.suanpan.history.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.history.blocks.RowView;
import io.suanpan.history.filters.CommonFilter;
import io.suanpan.history.filters.IdFilter;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.pace.Steps;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A new id that passes both the common filter and that of a run costs a read of the disk. */
class CommonFilterTest {
    private static final int IDS = 1 << 16;
    private static final int ASKED = 1_000_000;

    /** With a key for each leg, the second segment would begin another filter. Later legs can come without the first, as recalls do. */
    @Test
    void shouldHaveOneKeyForAllLegsOfAPayment() {
        final IdHash hash = new IdHash(1);
        final CommonFilters filters = new CommonFilters(4 * 2_000, 1);
        final SegmentIds segment = new SegmentIds(3_000, hash, Steps.NONE);
        final Set<CommonFilter> used = new HashSet<>();
        for (int first = 0; first < 6_000; first += 3_000) {
            final List<Id128> legs = IntStream.range(first, first + 3_000).filter(i -> i % 100 != 0)
                .mapToObj(i -> LegIds.leg(ReferenceIds.id("entry", "N-" + i / 3, 1), 1 + i % 3)).toList();
            segment.clear();
            legs.forEach(id -> segment.add(new RowView().wrap(1, new long[] {id.lo(), id.hi()}, 0, null, 0)));
            final CommonFilter filter = filters.add(segment, segment.range());
            legs.forEach(id -> assertTrue(filter.mayHave(hash.ofPayment(id.hi(), id.lo())), id::toString));
            used.add(filter);
        }
        assertEquals(1, used.size());
    }

    /** Both filters can have the same keys. */
    @Test
    void shouldPassOtherIdsByMistakeThanTheFilterOfItsRun() {
        final Random random = new Random(1);
        final CommonFilter common = new CommonFilter(IDS);
        final IdFilter own = new IdFilter(IDS);
        final long[] hashes = random.longs(IDS, 0, 1L << IdHash.BITS).toArray();
        own.add(hashes, IDS);
        common.add(hashes, IDS);
        assertTrue(Arrays.stream(hashes).allMatch(common::mayHave));
        final long[] passed = random.longs(ASKED, 0, 1L << IdHash.BITS).filter(own::mayHave).toArray();
        final long passedBoth = Arrays.stream(passed).filter(common::mayHave).count();
        assertTrue(passedBoth < passed.length / 5, passedBoth + " of " + passed.length + " pass the common filter too");
    }
}
