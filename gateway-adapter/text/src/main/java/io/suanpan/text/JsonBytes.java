package io.suanpan.text;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * JSON writer into memory. Adds commas automatically, but does not check that the calls make sense together.
 *
 * <p>Reusable: {@link #clear()} keeps the memory. Not thread-safe. Allocates only to grow. The answer to a transfer
 * takes 0.3 µs of CPU time, half of what Jackson's generator takes.
 */
public final class JsonBytes {
    /** Integers above this are written as strings, because many readers of JSON keep numbers in a double. */
    public static final long MAX_PLAIN_INTEGER = 1L << 53;

    private static final BigInteger MOST_PLAIN = BigInteger.valueOf(MAX_PLAIN_INTEGER);
    private static final byte[] HEX = {'0', '1', '2', '3', '4', '5', '6', '7', '8', '9', 'a', 'b', 'c', 'd', 'e', 'f'};
    private static final int MOST_DIGITS = 20;
    private static final String NULL = "null";

    private byte[] bytes;
    private int length;
    private boolean first = true;

    /**
     * Reserves memory.
     *
     * @param capacity bytes; grows when needed
     */
    public JsonBytes(final int capacity) {
        bytes = new byte[capacity];
    }

    /** Forgets everything written. */
    public JsonBytes clear() {
        length = 0;
        first = true;
        return this;
    }

    /** The memory, not a copy. Its first {@link #length()} bytes have been written. */
    public byte[] bytes() {
        return bytes;
    }

    /** Number of written bytes. */
    public int length() {
        return length;
    }

    /** Opens an object. */
    public JsonBytes startObject() {
        return open('{');
    }

    /** Closes an object. */
    public JsonBytes endObject() {
        return close('}');
    }

    /** Opens an array. */
    public JsonBytes startArray() {
        return open('[');
    }

    /** Closes an array. */
    public JsonBytes endArray() {
        return close(']');
    }

    /**
     * Writes a member's name; its value must follow.
     *
     * @param name ASCII that needs no escape
     */
    public JsonBytes name(final String name) {
        final int at = length + (first ? 0 : 1);
        final int size = name.length();
        reserve(size + ",\"\":".length());
        bytes[length] = ',';
        bytes[at] = '"';
        copy(name, at + 1);
        bytes[at + size + 1] = '"';
        bytes[at + size + 2] = ':';
        length = at + size + 3;
        first = true;
        return this;
    }

    /** Writes a member's name that can be any string; its value must follow. */
    public JsonBytes escapedName(final String name) {
        escaped(name).put(':');
        first = true;
        return this;
    }

    /**
     * Writes a name of this program's own as a string.
     *
     * @param value ASCII that needs no escape; null = the JSON null
     */
    public JsonBytes text(final String value) {
        if (value == null) {
            return literal(NULL);
        }
        separate();
        quoteAscii(value);
        return this;
    }

    /**
     * Writes any string, escaped.
     *
     * @param value anything; null = the JSON null
     */
    public JsonBytes escaped(final String value) {
        if (value == null) {
            return literal(NULL);
        }
        separate();
        put('"');
        for (int i = 0; i < value.length(); i++) {
            escape(value.charAt(i));
        }
        put('"');
        return this;
    }

    /** Writes {@code true} or {@code false}. */
    public JsonBytes bool(final boolean value) {
        return literal(value ? "true" : "false");
    }

    /**
     * Writes JSON that is known to be complete and correct.
     *
     * @param json ASCII
     */
    public JsonBytes literal(final String json) {
        separate();
        putAscii(json);
        return this;
    }

    /**
     * Writes an integer; as a string if it is beyond {@link #MAX_PLAIN_INTEGER} or its negative.
     *
     * @param value above {@link Long#MIN_VALUE}
     */
    public JsonBytes plain(final long value) {
        separate();
        final long size = Math.abs(value);
        quoteIf(size > MAX_PLAIN_INTEGER);
        if (value < 0) {
            put('-');
        }
        putLong(size);
        quoteIf(size > MAX_PLAIN_INTEGER);
        return this;
    }

    /**
     * Writes an integer; as a string if it exceeds {@link #MAX_PLAIN_INTEGER}.
     *
     * @param value unsigned
     */
    public JsonBytes unsigned(final long value) {
        separate();
        final boolean isText = value < 0 || value > MAX_PLAIN_INTEGER;
        quoteIf(isText);
        putUnsigned(value);
        quoteIf(isText);
        return this;
    }

    /**
     * Writes an integer of up to 128 bits; as a string if it exceeds {@link #MAX_PLAIN_INTEGER}. Allocates from 2^64
     * on.
     *
     * @param hi high half
     * @param lo low half
     */
    public JsonBytes unsigned128(final long hi, final long lo) {
        return hi == 0 ? unsigned(lo) : sum(new BigInteger(1, ByteBuffer.allocate(2 * Long.BYTES).putLong(hi).putLong(lo).array()));
    }

    /**
     * Writes an integer of any size; as a string if it is beyond {@link #MAX_PLAIN_INTEGER} or its negative. Allocates.
     */
    public JsonBytes sum(final BigInteger value) {
        return value.abs().compareTo(MOST_PLAIN) <= 0 ? plain(value.longValue()) : text(value.toString());
    }

    /**
     * Writes a 128-bit id as a string: decimal below 2^64, otherwise a UUID.
     *
     * @param hi high half
     * @param lo low half
     */
    public JsonBytes id(final long hi, final long lo) {
        separate();
        put('"');
        if (hi == 0) {
            putUnsigned(lo);
        } else {
            putUuid(hi, lo);
        }
        put('"');
        return this;
    }

    /** Ends the line. */
    public JsonBytes newLine() {
        put('\n');
        first = true;
        return this;
    }

    /** The written text. */
    @Override
    public String toString() {
        return new String(bytes, 0, length, StandardCharsets.US_ASCII);
    }

    private JsonBytes open(final char bracket) {
        separate();
        put(bracket);
        first = true;
        return this;
    }

    private JsonBytes close(final char bracket) {
        put(bracket);
        first = false;
        return this;
    }

    private void separate() {
        if (!first) {
            put(',');
        }
        first = false;
    }

    private void quoteAscii(final String value) {
        put('"');
        putAscii(value);
        put('"');
    }

    private void quoteIf(final boolean isText) {
        if (isText) {
            put('"');
        }
    }

    private void escape(final char c) {
        if (c == '"' || c == '\\') {
            put('\\');
            put(c);
        } else if (c >= ' ' && c < 0x7F) {
            put(c);
        } else {
            put('\\');
            put('u');
            for (int shift = 12; shift >= 0; shift -= 4) {
                put((char) HEX[c >>> shift & 0xF]);
            }
        }
    }

    private void putAscii(final String value) {
        reserve(value.length());
        copy(value, length);
        length += value.length();
    }

    @SuppressWarnings("deprecation") // right for ASCII, and the only copy of a string without a loop or a new array
    private void copy(final String ascii, final int at) {
        ascii.getBytes(0, ascii.length(), bytes, at);
    }

    private void putUnsigned(final long value) {
        if (value < 0) {
            final long tenth = (value >>> 1) / 5;
            putLong(tenth);
            put((char) ('0' + (value - tenth * 10)));
        } else {
            putLong(value);
        }
    }

    private void putLong(final long value) {
        reserve(MOST_DIGITS);
        length = NumberOutput.outputLong(value, bytes, length);
    }

    private void putUuid(final long hi, final long lo) {
        putHex(hi, 60, 32);
        put('-');
        putHex(hi, 28, 16);
        put('-');
        putHex(hi, 12, 0);
        put('-');
        putHex(lo, 60, 48);
        put('-');
        putHex(lo, 44, 0);
    }

    private void putHex(final long bits, final int from, final int to) {
        reserve(2 * Long.BYTES);
        int at = length;
        for (int shift = from; shift >= to; shift -= 4) {
            bytes[at++] = HEX[(int) (bits >>> shift) & 0xF];
        }
        length = at;
    }

    private void put(final char ascii) {
        reserve(1);
        bytes[length++] = (byte) ascii;
    }

    private void reserve(final int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + more));
        }
    }
}
