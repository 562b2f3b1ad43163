package io.suanpan.history.references;

import static io.suanpan.history.references.ReferenceBlock.BYTE_VALUES;

import io.suanpan.history.filters.IdHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Texts of one {@link ReferenceBlock}, in columns of 8 bytes. Each step is one loop over a column, and no branch in it depends on the
 * length of a text: a processor cannot predict where a text ends. One thread at a time.
 */
final class TextColumns {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int POSITIONS = ReferenceRing.TEXT_BYTES;

    /** By column and text: its bytes with zeros behind them, and after {@link #encode} their bits. */
    private final long[][] columns = new long[POSITIONS / Long.BYTES][ReferenceBlock.MOST];
    private final int[] lengths = new int[ReferenceBlock.MOST];
    /** {@link IdHash#factor} of each column. */
    private final long[] factors = new long[columns.length];
    /** By place in the current column and byte: its bits, at their place among those of the column. */
    private final long[] codes = new long[Long.BYTES * BYTE_VALUES];
    /** For each byte: 1 = it occurs at the current position. */
    private final byte[] occurs = new byte[BYTE_VALUES];
    private final boolean[] isUsed = new boolean[BYTE_VALUES];
    /** Place of each byte in the alphabet. */
    private final int[] ranks = new int[BYTE_VALUES];
    // For each position in the texts: the least and the largest byte, and the bits of a text before it.
    private final int[] least = new int[POSITIONS];
    private final int[] largest = new int[POSITIONS];
    private final int[] bitsBefore = new int[POSITIONS + 1];

    private ReferenceRing ring;
    private long number;
    private int count;
    /** Number of the first bytes that are equal in all texts, and the state of their hash. */
    private int prefix;
    private long prefixState;
    private int shortest;
    private int longest;
    private int first;
    private int end;

    /** Takes a number of texts from a ring, and encodes them. */
    void take(final ReferenceRing source, final long firstNumber, final int texts, final IdHash hash) {
        ring = source;
        number = firstNumber;
        count = texts;
        Arrays.fill(isUsed, false);
        load(hash);
        prefixState = IdHash.continued(hash.salt(), ring.texts(), ring.textAt(number), ring.textAt(number) + prefix);
        rank();
        for (int column = first; column < end; column++) {
            encode(column);
        }
    }

    /** {@linkplain IdHash#quick Quick hash} of a text. */
    int quickHash(final int text) {
        long sum = 0;
        for (int column = 0; column < end; column++) {
            sum += IdHash.term(ring.word(number + text, column), factors[column]);
        }
        return IdHash.finish(sum);
    }

    /** {@linkplain IdHash#of(byte[], int, int) Hash} of a text. */
    int hash(final int text) {
        final int at = ring.textAt(number + text);
        return IdHash.finish(IdHash.continued(prefixState, ring.texts(), at + prefix, at + lengths[text]));
    }

    int length(final int text) {
        return lengths[text];
    }

    int shortest() {
        return shortest;
    }

    int longest() {
        return longest;
    }

    /** Whether a byte is in the alphabet. */
    boolean isUsed(final int value) {
        return isUsed[value];
    }

    int leastRank(final int position) {
        return ranks[least[position]];
    }

    /** Number of the bits of a text before a position. */
    int bitsBefore(final int position) {
        return bitsBefore[position];
    }

    /** First column that differs between the texts. Those before it, such as a date, have no bits. */
    int first() {
        return first;
    }

    /** Number of columns. */
    int end() {
        return end;
    }

    /** Bits of a text in a column, and zeros if it ends there or before. */
    long bits(final int column, final int text) {
        return columns[column][text];
    }

    private void load(final IdHash hash) {
        Arrays.fill(lengths, 0, count, 0);
        first = 0;
        end = 0;
        prefix = 0;
        int lastBytes;
        do {
            final long common = ring.word(number, end);
            final long differing = ring.copyWords(number, count, end, columns[end]);
            factors[end] = hash.factor(end);
            addLengths(columns[end], differing == 0);
            prefix += first == end ? Long.numberOfTrailingZeros(differing) / Byte.SIZE : 0;
            for (int place = 0; place < Long.BYTES; place++) {
                survey(end * Long.BYTES + place, byteOf(differing, place) == 0 ? 1 : count);
            }
            first += first == end && differing == 0 ? 1 : 0;
            lastBytes = byteOf(differing | common, Long.BYTES - 1);
            end++;
        } while (lastBytes != 0);
        shortest = POSITIONS;
        longest = 0;
        for (int text = 0; text < count; text++) {
            shortest = Math.min(shortest, lengths[text]);
            longest = Math.max(longest, lengths[text]);
        }
        prefix = Math.min(prefix, shortest);
    }

    private void addLengths(final long[] words, final boolean areEqual) {
        if (areEqual) {
            final int length = bytes(words[0]);
            for (int text = 0; text < count; text++) {
                lengths[text] += length;
            }
        } else {
            for (int text = 0; text < count; text++) {
                lengths[text] += bytes(words[text]);
            }
        }
    }

    private static int bytes(final long word) {
        return Long.BYTES - (Long.numberOfLeadingZeros(word) >> 3);
    }

    /** Notes the bytes that the first texts have at a position. */
    private void survey(final int position, final int texts) {
        final long[] words = columns[position / Long.BYTES];
        final int place = position % Long.BYTES;
        Arrays.fill(occurs, (byte) 0);
        for (int text = 0; text < texts; text++) {
            occurs[byteOf(words[text], place)] = 1;
        }
        occurs[0] = 0;
        int low = 0;
        int high = 0;
        for (int at = 0; at < BYTE_VALUES; at += Long.BYTES) {
            for (long rest = (long) WORDS.get(occurs, at); rest != 0; rest &= rest - 1) {
                high = at + Long.numberOfTrailingZeros(rest) / Byte.SIZE;
                low = low == 0 ? high : low;
                isUsed[high] = true;
            }
        }
        least[position] = low;
        largest[position] = high;
    }

    private void rank() {
        for (int value = 0, rank = 0; value < BYTE_VALUES; value++) {
            ranks[value] = rank;
            rank += isUsed[value] ? 1 : 0;
        }
        for (int position = 0; position < end * Long.BYTES; position++) {
            bitsBefore[position + 1] = bitsBefore[position] + ReferenceBlock.width(ranks[largest[position]] - leastRank(position));
        }
    }

    /** The code of the byte 0 is always 0. */
    private void encode(final int column) {
        final int start = column * Long.BYTES;
        for (int position = start; position < start + Long.BYTES; position++) {
            for (int value = least[position]; value <= largest[position]; value++) {
                codes[(position - start) * BYTE_VALUES + value] = (long) (ranks[value] - leastRank(position))
                    << (bitsBefore[position] - bitsBefore[start]);
            }
        }
        final long[] words = columns[column];
        for (int text = 0; text < count; text++) {
            final long word = words[text];
            words[text] = code(word, 0) | code(word, 1) | code(word, 2) | code(word, 3) | code(word, 4) | code(word, 5) | code(word, 6)
                | code(word, 7);
        }
    }

    private long code(final long word, final int place) {
        return codes[place * BYTE_VALUES + byteOf(word, place)];
    }

    private static int byteOf(final long word, final int place) {
        return (int) (word >>> (place * Byte.SIZE)) & 0xFF;
    }
}
