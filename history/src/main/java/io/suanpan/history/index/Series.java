package io.suanpan.history.index;

import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.history.filters.IdHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Place of an order number in its <em>series</em>, the numbers with the same length and prefix. It is a tag for the series, and a value of
 * 128 bits that rises with the number. Any such function is safe, if equal numbers get equal places. The files of marks depend on it.
 *
 * <p>One thread; allocates nothing.
 */
final class Series {
    /** Series of all scopes. Its table is tiny, and it is enough where all numbers begin with their time. */
    static final int OF_ALL = 0;
    /** Series of one scope. */
    static final int OF_SCOPE = 1;
    static final int KINDS = 2;

    private static final int LONG_RUN = 8;
    private static final int VALUE_BITS = 2 * Long.SIZE;
    private static final long EACH_BYTE = 0x0101_0101_0101_0101L;
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    /** For each byte: its code, and above that the bits of the code. A digit has four, a letter eight, and all others none. */
    private static final int[] CODES = IntStream.range(0, 1 << Byte.SIZE).map(Series::code).toArray();

    /** Never 0. */
    long tag;
    long hi;
    long lo;

    /** The number, and a zero behind it. */
    private final byte[] text = new byte[ReferenceFrames.MAX_BYTES + 2 * Long.BYTES];
    private int length;
    /** Hash of length and prefix. */
    private long form;
    /** Hash of the scope; 0 = there is none. */
    private long scope;

    /** Takes a number, as {@link RecordHistory#floor} does. */
    void take(final UnsafeBuffer buffer, final int numberAt, final int scopeAt) {
        long hashed = 0;
        int bytes = scopeAt < 0 ? 0 : Long.BYTES;
        for (int at = 0; bytes == Long.BYTES && at < OrderFrames.SCOPE_BYTES; at += Long.BYTES) {
            final long word = buffer.getLong(scopeAt + at, ByteOrder.LITTLE_ENDIAN);
            bytes = ReferenceFrames.length(word);
            hashed = IdHash.ofScope(hashed, word, bytes);
        }
        takeInScope(buffer, numberAt, hashed);
    }

    /** Takes a number with the {@linkplain IdHash#ofScope hash of its scope}. */
    void takeInScope(final UnsafeBuffer buffer, final int numberAt, final long hashedScope) {
        scope = hashedScope;
        length = 0;
        for (int bytes = Long.BYTES; bytes == Long.BYTES && length < ReferenceFrames.MAX_BYTES; length += bytes) {
            final long word = buffer.getLong(numberAt + length, ByteOrder.LITTLE_ENDIAN);
            WORDS.set(text, length, Long.reverseBytes(word));
            bytes = Math.min(ReferenceFrames.length(word), ReferenceFrames.MAX_BYTES - length);
        }
        text[length] = 0;
        final int prefix = prefix();
        form = IdHash.continued(Mixing.mix(length), text, 0, prefix);
        calculate(prefix);
    }

    /** Calculates the tag in a kind of series. Returns false if the number has none of that kind. */
    boolean turnTo(final int kind) {
        tag = Mixing.mix(kind == OF_ALL ? form : form + scope) | Long.MIN_VALUE;
        return kind == OF_ALL || scope != 0;
    }

    /**
     * A prefix ends before eight digits in a row, or before the last digits. It can have one short number of its own, as in
     * {@code shop-17-000123}. Other numbers have no prefix, or else each random one would begin a series.
     */
    private int prefix() {
        int at = 0;
        for (int run = 0; run < 2 && at < length; run++) {
            while (at < length && digits(at) == 0) {
                at++;
            }
            final int end = at + digits(at);
            if (end > at && (end - at == LONG_RUN || end == length)) {
                return at;
            }
            at = CODES[text[end] & 0xFF] == 0 ? end : length;
        }
        return 0;
    }

    /** Number of the digits in a row from an index on, up to eight. */
    private int digits(final int at) {
        final long values = (long) WORDS.get(text, at) ^ ('0' * EACH_BYTE);
        return Long.numberOfLeadingZeros((values | ((values & (0x7F * EACH_BYTE)) + 0x76 * EACH_BYTE)) & (0x80 * EACH_BYTE)) / Byte.SIZE;
    }

    /** The value has the codes of the first characters, from its highest bit on. Digits at the beginning come eight at a time. */
    private void calculate(final int from) {
        long high = 0;
        long low = 0;
        int free = VALUE_BITS;
        int at = from;
        for (; free > 0 && digits(at) == Long.BYTES; at += Long.BYTES, free -= Integer.SIZE) {
            long codes = (long) WORDS.get(text, at) & (0x0F * EACH_BYTE);
            codes = (codes | codes >>> 4) & 0x00FF_00FF_00FF_00FFL;
            codes = (codes | codes >>> 8) & 0x0000_FFFF_0000_FFFFL;
            high = high << Integer.SIZE | low >>> Integer.SIZE;
            low = low << Integer.SIZE | ((codes | codes >>> 16) & 0xFFFF_FFFFL);
        }
        for (; at < length; at++) {
            final int code = CODES[text[at] & 0xFF];
            final int bits = code >>> Byte.SIZE;
            if (bits > free) {
                break;
            }
            high = high << bits | low >>> 1 >>> (Long.SIZE - 1 - bits);
            low = low << bits | (code & 0xFF);
            free -= bits;
        }
        hi = free >= Long.SIZE ? low << (free - Long.SIZE) : high << free | low >>> 1 >>> (Long.SIZE - 1 - free);
        lo = free >= Long.SIZE ? 0 : low << free;
    }

    private static int code(final int character) {
        if (character >= '0' && character <= '9') {
            return 4 << Byte.SIZE | (character - '0');
        }
        return character <= 'z' && Character.isLetter(character) ? 8 << Byte.SIZE | (0xA0 + character - 'A') : 0;
    }
}
