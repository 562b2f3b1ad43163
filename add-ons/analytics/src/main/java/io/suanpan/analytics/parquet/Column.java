package io.suanpan.analytics.parquet;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Values of one column in the open row group. The caller adds one value to each column, by the method for its type. */
public final class Column {
    private static final byte[] NOTHING = {};

    final byte[] name;
    final ColumnType type;
    /** Dictionary of a {@link ColumnType#WORD}, as a page. */
    final Bytes dictionary = new Bytes();
    final Map<String, Integer> words = new HashMap<>();
    /** Bounds of the values, in their plain form; null = unknown. */
    byte[] least;
    byte[] most;
    int nulls;
    private final Bytes bytes = new Bytes();
    private long[] nullRows = new long[0];
    private int count;
    private long leastNumber;
    private long mostNumber;
    private byte[] last = NOTHING;
    private Object lastValue;
    private int lastWord;

    /** Creates an empty column. */
    public Column(final String name, final ColumnType type) {
        this.name = name.getBytes(StandardCharsets.UTF_8);
        this.type = type;
    }

    /** Adds a null. */
    public void none() {
        final int row = count + nulls++;
        if (row >>> 6 >= nullRows.length) {
            nullRows = Arrays.copyOf(nullRows, (row >>> 5) + 1);
        }
        nullRows[row >>> 6] |= 1L << row;
    }

    /** Adds an integer or a time. */
    public void number(final long value) {
        leastNumber = count == 0 ? value : Math.min(leastNumber, value);
        mostNumber = count == 0 ? value : Math.max(mostNumber, value);
        bytes.fixed(value, Long.BYTES);
        count++;
    }

    /** Adds an integer of at most 38 digits. */
    public void sum(final BigInteger value) {
        bytes.fixed(Long.reverseBytes(value.shiftRight(Long.SIZE).longValueExact()), Long.BYTES)
            .fixed(Long.reverseBytes(value.longValue()), Long.BYTES);
        count++;
    }

    /** Adds true or false. */
    public void flag(final boolean value) {
        if (count % Byte.SIZE == 0) {
            bytes.fixed(0, 1);
        }
        bytes.array[bytes.length - 1] |= (byte) ((value ? 1 : 0) << (count++ % Byte.SIZE));
    }

    /** Adds a text or a word. */
    public void text(final String value) {
        if (type == ColumnType.WORD) {
            word(value);
        } else if (value.equals(lastValue)) {
            repeat();
        } else {
            text(value, value.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Adds the text of a value, in UTF-8. It keeps the array. */
    public void text(final Object value, final byte[] text) {
        bound(text);
        last = text;
        lastValue = value;
        repeat();
    }

    /** Value of the last text in this row group; null = none. */
    public Object lastValue() {
        return lastValue;
    }

    /** Adds the last text again. */
    public void repeat() {
        bytes.fixed(last.length, Integer.BYTES).add(last, 0, last.length);
        count++;
    }

    int rows() {
        return count + nulls;
    }

    /** Writes the body of a data page. */
    void writeTo(final Bytes page) {
        final Bytes levels = levels();
        page.fixed(levels.length, Integer.BYTES).take(levels);
        if (count == 0) {
            return;
        }
        switch (type) {
            case NUMBER, TIME -> {
                page.take(bytes);
                least = new Bytes().fixed(leastNumber, Long.BYTES).array;
                most = new Bytes().fixed(mostNumber, Long.BYTES).array;
            }
            case WORD -> writeWords(page);
            case UNSIGNED, TEXT, SUM, FLAG -> page.take(bytes);
        }
    }

    /** Begins the next row group. */
    void clear() {
        Arrays.fill(nullRows, 0);
        words.clear();
        count = 0;
        nulls = 0;
        least = null;
        most = null;
        last = NOTHING;
        lastValue = null;
    }

    private void word(final String value) {
        if (!value.equals(lastValue)) {
            final Integer known = words.get(value);
            lastValue = value;
            lastWord = known == null ? newWord(value) : known;
        }
        bytes.fixed(lastWord, Short.BYTES);
        count++;
    }

    private int newWord(final String value) {
        final byte[] text = value.getBytes(StandardCharsets.UTF_8);
        dictionary.fixed(text.length, Integer.BYTES).add(text, 0, text.length);
        bound(text);
        words.put(value, words.size());
        return words.size() - 1;
    }

    private void bound(final byte[] text) {
        if (least == null) {
            least = text;
            most = text;
        } else if (Arrays.compareUnsigned(text, most) > 0) {
            most = text;
        } else if (Arrays.compareUnsigned(text, least) < 0) {
            least = text;
        }
    }

    /** One run of 16-bit indexes, in groups of eight. */
    private void writeWords(final Bytes page) {
        final int groups = (count + 7) / 8;
        for (int i = count; i < 8 * groups; i++) {
            bytes.fixed(0, Short.BYTES);
        }
        page.fixed(Short.SIZE, 1).unsigned(2L * groups + 1).take(bytes);
    }

    /** One run of equal definition levels, or one of bits. */
    private Bytes levels() {
        if (count == 0 || nulls == 0) {
            return new Bytes().unsigned(2L * rows()).fixed(nulls == 0 ? 1 : 0, 1);
        }
        final int groups = (rows() + 7) / 8;
        final Bytes levels = new Bytes().unsigned(2L * groups + 1);
        for (int at = 0; at < groups; at += Long.BYTES) {
            levels.fixed(at / Long.BYTES < nullRows.length ? ~nullRows[at / Long.BYTES] : -1, Math.min(Long.BYTES, groups - at));
        }
        return levels;
    }
}
