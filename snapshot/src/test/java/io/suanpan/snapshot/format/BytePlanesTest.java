package io.suanpan.snapshot.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BytePlanesTest {
    /** Each case lets other bits vary: none, those of one byte, those of several, and all. */
    @ParameterizedTest
    @CsvSource({"0, 512, 0", "1, 512, 512", "-9223372036854775808, 48, 48", "72057594037993216, 8192, 16384", "-1, 1024, 8192"})
    void shouldStoreOnlyThePlanesThatVary(final long varying, final int count, final int bytes) {
        final long[] words = new SplittableRandom(count).longs(count).map(word -> 0x1122_3344_5566_7788L ^ (word & varying)).toArray();
        for (int column = 0; column < BytePlanes.ROW; column++) {
            words[BytePlanes.ROW + column] = words[column] ^ varying;
        }
        final ByteBuffer head = ByteBuffer.allocate(3 + BytePlanes.HEAD_BYTES);
        final ByteBuffer planes = ByteBuffer.allocate(count * Long.BYTES);
        new BytePlanes(count).split(words, count, head, 3, planes);
        assertEquals(bytes, BytePlanes.bytes(head, 3, count));

        final long[] read = new SplittableRandom(1).longs(count).toArray();
        new BytePlanes(count).join(head, 3, planes, read, count);
        assertArrayEquals(words, read);
    }
}
