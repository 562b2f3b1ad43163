package io.suanpan.engine.state;

import java.util.Arrays;

/**
 * Numbered places for images. They lie in several arrays, because the JVM cannot stop a thread that allocates one: each collection, and so
 * each payment, would wait until the system has cleared hundreds of megabytes.
 */
final class Images {
    /** Words of an image: one that names its block, then the block as it was. */
    static final int WORDS = 1 + StateTable.BLOCK;
    /** Images of one array. With its header, it fills whole regions of the heap. */
    static final int OF_ARRAY = (32 << 20) / (WORDS * Long.BYTES) - 1;

    final int count;
    private final long[][] arrays;

    Images(final int count) {
        this.count = count;
        arrays = new long[count / OF_ARRAY + 1][];
        Arrays.setAll(arrays, array -> new long[Math.min(OF_ARRAY, count - array * OF_ARRAY) * WORDS]);
    }

    /** Index of an image in its array. */
    static int at(final int image) {
        return image % OF_ARRAY * WORDS;
    }

    long[] arrayOf(final int image) {
        return arrays[image / OF_ARRAY];
    }
}
