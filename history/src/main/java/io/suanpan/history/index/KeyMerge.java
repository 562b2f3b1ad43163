package io.suanpan.history.index;

import java.util.Arrays;
import java.util.List;

/**
 * Merge of neighbours in a chain into one file. Layer n grows by 8^n eras at a time, until it has eight such units and joins the next
 * layer. A large layer is split by its keys into many files, so each merge is small.
 *
 * <p>A unit waits for an eighth of its size. So a late number, which the marks of a recent time do not exclude, meets only small layers.
 *
 * <p>A layer whose filters new ids ask is kept in one piece. Any other is written again only when that doubles it, which halves the writes.
 *
 * @param key a key that the new file must cover
 */
record KeyMerge(List<KeyFile> inputs, long after, long key) {
    private static final int LAYER_BITS = 3;
    /** The entries of a larger layer could not tell their eras apart. */
    private static final int LAYERS = 5;

    /** The smallest merge that is due; null = none. */
    static KeyMerge next(final Layers layers, final IndexShape shape) {
        KeyMerge smallest = null;
        for (int number = 0; number < layers.chains.length; number++) {
            final KeyFile[] chain = layers.chains[number];
            long end = 0;
            for (int to = chain.length, from; to > 0; to = from) {
                if (to == chain.length || !follows(chain, to)) {
                    end = chain[to - 1].name.last(); // the rows before a hole merge as if they were all
                }
                from = firstWorthMerging(chain, firstInLayer(chain, to - 1, end, shape), to - 1);
                final long after = Math.max(layers.after, chain[from].name.after());
                if (to - from > 1 && (smallest == null || chain[to - 1].name.last() - after < smallest.rows())) {
                    smallest = new KeyMerge(Arrays.asList(chain).subList(from, to), after, layers.firstKeyOf(number));
                }
            }
        }
        return smallest;
    }

    long last() {
        return inputs.get(inputs.size() - 1).name.last();
    }

    long rows() {
        return last() - after;
    }

    /** The new file is one of 2^bits parts. Each input covers all its keys. */
    int bits(final IndexShape shape) {
        return Math.max(Long.SIZE - Long.numberOfLeadingZeros(rows() - 1) - shape.fileBits(),
            inputs.stream().mapToInt(file -> file.name.bits()).max().orElseThrow());
    }

    /** First of the neighbours that end in the same layer as a file. */
    private static int firstInLayer(final KeyFile[] chain, final int file, final long end, final IndexShape shape) {
        final long last = chain[file].name.last();
        int layer = 0;
        while (layer < LAYERS && last <= border(layer + 1, end, shape)) {
            layer++;
        }
        final long most = unit(layer + 1, shape);
        final long after = layer == LAYERS ? (last - 1) & -most : border(layer + 1, end, shape);
        int first = file;
        while (layer > 0 && first > 0 && follows(chain, first) && chain[first - 1].name.last() > after
            && last - chain[first - 1].name.after() <= most + most / 2) { // after a cut, a much larger file can end here
            first--;
        }
        return first;
    }

    /** First of some neighbours that are worth merging with the last one. */
    private static int firstWorthMerging(final KeyFile[] chain, final int first, final int file) {
        for (int from = first; from < file; from++) {
            final IndexName oldest = chain[from].name;
            if (chain[file].name.last() - oldest.last() >= oldest.last() - oldest.after()
                || chain[from].parts().anyMatch(filter -> filter.isNeeded)) {
                return from;
            }
        }
        return file;
    }

    private static boolean follows(final KeyFile[] chain, final int file) {
        return chain[file].name.after() <= chain[file - 1].name.last();
    }

    /** Last row of a layer. */
    private static long border(final int layer, final long end, final IndexShape shape) {
        return (end - unit(layer - 1, shape)) & -unit(layer, shape);
    }

    private static long unit(final int layer, final IndexShape shape) {
        return shape.eraRows() << (LAYER_BITS * layer);
    }
}
