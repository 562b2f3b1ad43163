package io.suanpan.history.filters;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.stream.Seeds;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Filters on disk have these bits. With other ones, a search would miss old ids. */
class IdFilterTest {
    private final SplittableRandom random = new SplittableRandom(Seeds.next(IdFilterTest.class));

    @ParameterizedTest
    @ValueSource(ints = {1, 1_000, 600_000})
    void shouldSetAndTestTheBitsOfThePlainFormula(final int ids) {
        final IdFilter filter = new IdFilter(ids);
        final long[] hashes = random.longs(20_000, 0, 1L << IdHash.BITS).toArray();
        final int added = Math.min(3 * ids, hashes.length / 2);
        Arrays.sort(hashes, 0, added / 2);
        filter.add(hashes, added);

        final BitSet expected = new BitSet();
        Arrays.stream(hashes, 0, added).forEach(hash -> bits(filter, hash).forEach(expected::set));
        final LongBuffer stored = LongBuffer.allocate(filter.parts() * filter.partWords());
        final ByteBuffer buffer = ByteBuffer.allocate(IdFilter.PART_BYTES);
        for (int part = 0; part < filter.parts(); part++) {
            filter.store(part, buffer);
            stored.put(buffer.asLongBuffer());
        }
        assertEquals(expected, BitSet.valueOf(stored.flip()));
        Arrays.stream(hashes).forEach(hash -> assertEquals(bits(filter, hash).allMatch(expected::get), filter.mayHave(hash)));
    }

    private static IntStream bits(final IdFilter filter, final long hash) {
        final long place = (hash >>> 8) * filter.parts();
        final long line = ((place & 0xFFFF_FFFFL) * (filter.partWords() / 4)) >>> 32;
        final long word = (place >>> 32) * filter.partWords() + line * 4;
        final long mixed = hash * 0x9E37_79B9_7F4A_7C15L;
        return IntStream.range(0, 8).map(i -> (int) ((word + i / 2) * 64 + ((mixed >>> (16 + 6 * i)) & 63)));
    }
}
