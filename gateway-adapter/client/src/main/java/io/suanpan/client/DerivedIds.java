package io.suanpan.client;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;

/** Ids of payments. They have 128 bits; small numbers are ids too. */
public final class DerivedIds {
    private static final long GAMMA = 0x9E37_79B9_7F4A_7C15L;
    private static final long VERSION_8 = 0x8000L;
    private static final byte[] FIRST_ENTRY = lines("entry", 1);
    /** Looking one up takes longer than using it. */
    private static final ThreadLocal<MessageDigest> SHA_256 = ThreadLocal.withInitial(DerivedIds::sha256);

    private DerivedIds() {}

    /**
     * Id that is a number.
     *
     * @param number from 1
     */
    public static UUID of(final long number) {
        return new UUID(0, number);
    }

    /**
     * Id of a command that was sent with a reference and without an id.
     *
     * @param operation {@code transfer}, {@code hold}, {@code capture}, {@code release}, {@code increment},
     *                  {@code refund}, {@code reverse}, or {@code entry} for a payment with legs; {@code pay} has the ids of
     *                  {@code entry}
     * @param reference the reference
     * @param attempt   number of the attempt, from 1
     */
    public static UUID of(final String operation, final String reference, final int attempt) {
        return of(operation, String.valueOf(reference).getBytes(StandardCharsets.UTF_8), attempt);
    }

    static UUID of(final String operation, final byte[] reference, final int attempt) {
        final boolean isEntry = operation.equals("pay") || operation.equals("entry");
        final MessageDigest sha256 = SHA_256.get();
        sha256.update(isEntry && attempt == 1 ? FIRST_ENTRY : lines(isEntry ? "entry" : operation, attempt));
        final ByteBuffer digest = ByteBuffer.wrap(sha256.digest(reference));
        return new UUID((digest.getLong() & ~0xF000L) | VERSION_8, (digest.getLong() & -1L >>> 2) | Long.MIN_VALUE);
    }

    /**
     * Id of one leg of a payment, for example to refund it.
     *
     * @param payment id of the payment
     * @param leg     number of the leg, from 1. The first leg has the id of the payment
     */
    public static UUID leg(final UUID payment, final int leg) {
        if (leg == 1) {
            return payment;
        }
        final long hi = payment.getMostSignificantBits();
        final long lo = payment.getLeastSignificantBits();
        return new UUID((hi & -1L << 16) | VERSION_8 | mix(mix(lo + leg * GAMMA) + hi) >>> 52,
            Long.MIN_VALUE | mix(mix(hi + leg * GAMMA) + lo) >>> 2);
    }

    /** First four bytes of the SHA-256, as an unsigned number. */
    static long hash32(final byte[] text) {
        return Integer.toUnsignedLong(ByteBuffer.wrap(SHA_256.get().digest(text)).getInt());
    }

    /** The two lines before the reference. */
    private static byte[] lines(final String operation, final int attempt) {
        return (operation + '\n' + Integer.toUnsignedString(attempt) + '\n').getBytes(StandardCharsets.UTF_8);
    }

    private static long mix(final long bits) {
        final long once = (bits ^ bits >>> 30) * 0xBF58_476D_1CE4_E5B9L;
        final long twice = (once ^ once >>> 27) * 0x94D0_49BB_1331_11EBL;
        return twice ^ twice >>> 31;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
