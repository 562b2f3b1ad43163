package io.suanpan.history.filters;

import io.suanpan.engine.ledger.books.Mixing;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Hash by which a history finds an id. It is much shorter than the id, so two ids can have the same one; the row then decides.
 * The files contain it, so another formula needs a new format number in {@code Catalog}.
 *
 * @param salt random number of this history, so that no caller can choose ids with the same hash
 */
public record IdHash(long salt) {
    /** Bits of a hash. In the largest run, about one of 10,000 ids shares its hash with another. */
    public static final int BITS = 40;
    public static final long FNV_PRIME = 0x100_0000_01B3L;

    private static final int VERSION_SHIFT = 12;
    private static final long MEMBER_MASK = 0xFF;

    public long of(final long hi, final long lo) {
        return Mixing.mix(lo + Mixing.mix(hi + salt)) >>> (Long.SIZE - BITS);
    }

    /** As {@link #of(long, long)}, but equal for {@linkplain #areOfOnePayment all legs of a payment}. */
    public long ofPayment(final long hi, final long lo) {
        return isDerived(hi) ? Mixing.mix((hi >>> Short.SIZE) + salt) >>> (Long.SIZE - BITS) : of(hi, lo);
    }

    /** Hash that begins as {@link #ofPayment} does, and ends as {@link #of(long, long)} does. */
    public long inFamily(final long hi, final long lo) {
        return familyOf(ofPayment(hi, lo)) | (of(hi, lo) & MEMBER_MASK);
    }

    /** That beginning of a hash. */
    public static long familyOf(final long hash) {
        return hash & ~MEMBER_MASK;
    }

    /** Whether two ids have the form and the top 48 bits that the legs of a payment with a derived id share. By their high halves. */
    public static boolean areOfOnePayment(final long hi, final long otherHi) {
        return isDerived(hi) && isDerived(otherHi) && (hi ^ otherHi) >>> Short.SIZE == 0;
    }

    /** The key of an order with a scope has version 5, and all other derived ids have version 8. */
    public static boolean isDerived(final long hi) {
        final long version = (hi >>> VERSION_SHIFT) & 0xF;
        return version == 8 || version == 5;
    }

    /** Hash of a scope after some bytes of a further little-endian word. It begins as 0, and is never 0 after a byte. It has no salt. */
    public static long ofScope(final long before, final long word, final int bytes) {
        return bytes == 0 ? before : Mixing.mix(before + (word << (Long.SIZE - Byte.SIZE * bytes))) | 1;
    }

    /** Hash of a text: FNV-1a from the salt, mixed. It has fewer bits, because searches for texts are rare. */
    public int of(final byte[] text, final int at, final int length) {
        return finish(continued(salt, text, at, at + length));
    }

    /** State of that hash after further bytes. It begins as the salt. Texts with the same beginning can share it. */
    public static long continued(final long state, final byte[] text, final int from, final int to) {
        long hash = state;
        for (int i = from; i < to; i++) {
            hash = (hash ^ Byte.toUnsignedInt(text[i])) * FNV_PRIME;
        }
        return hash;
    }

    /** Another hash of a text, which takes 8 bytes at a time: a sum of their {@linkplain #term terms}, mixed. No file contains it. */
    public int quick(final byte[] text) {
        final ByteBuffer words = ByteBuffer.wrap(Arrays.copyOf(text, text.length + Long.BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        long sum = 0;
        for (int index = 0; words.remaining() >= Long.BYTES; index++) {
            sum += term(words.getLong(), factor(index));
        }
        return finish(sum);
    }

    /** Factor for the word of a text with an index. */
    public long factor(final int index) {
        return Mixing.mix(salt + index) | 1;
    }

    /** Zeros behind a text add nothing. */
    public static long term(final long word, final long factor) {
        final long product = word * factor;
        return product ^ product >>> Integer.SIZE;
    }

    public static int finish(final long hash) {
        return (int) Mixing.mix(hash);
    }

    /** Hash of a text as a run has it. The zeros at its end take no space there. */
    public static long widened(final int hash) {
        return Integer.toUnsignedLong(hash) << (BITS - Integer.SIZE);
    }
}
