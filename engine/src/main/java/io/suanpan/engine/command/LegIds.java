package io.suanpan.engine.command;

import io.suanpan.engine.api.Internal;

/**
 * Ids of the legs of a payment, derived from the payment's id. A retry derives the same ids, so a client needs to
 * remember only one.
 *
 * <p>Leg 1 has the payment's id. Each leg n from 2 on has a UUID of version 8 (RFC 9562). Its top 48 bits are those of
 * the payment's id, so that an id that contains its time keeps it. The version and variant bits are fixed, so that the
 * id is never 0, never all ones and never a UUID of another version. The other 74 bits are mixed from the payment's id
 * and n:
 *
 * <pre>{@code
 * hi = top 48 bits of id.hi | 0x8000 | top 12 bits of mix(mix(id.lo + n·G) + id.hi)
 * lo = 2^63 | top 62 bits of mix(mix(id.hi + n·G) + id.lo)
 * }</pre>
 *
 * <p>G and mix are the increment and the finishing step of SplitMix64, all modulo 2^64. The formula is part of the wire
 * format and never changes. It spreads ids but hides nothing: anyone who knows a payment's id can compute the ids of
 * its legs.
 *
 * <p>Stateless, allocates nothing.
 */
public final class LegIds {
    private static final long GAMMA = 0x9E37_79B9_7F4A_7C15L;
    private static final long TOP_48_BITS = -1L << 16;
    private static final long VERSION_8 = 0x8000L;
    private static final long VARIANT = Long.MIN_VALUE;
    private static final int FIRST_LEG = 1;

    private LegIds() {}

    /**
     * Id of a leg.
     *
     * @param paymentId id of the payment
     * @param leg     number of the leg, from 1
     * @return id of the leg
     */
    public static Id128 leg(final Id128 paymentId, final int leg) {
        return new Id128(legHi(paymentId.hi(), paymentId.lo(), leg), legLo(paymentId.hi(), paymentId.lo(), leg));
    }

    /**
     * High half of the id of a leg.
     *
     * @param paymentHi high half of the payment's id
     * @param paymentLo low half of the payment's id
     * @param leg     number of the leg, from 1
     * @return unsigned
     */
    public static long legHi(final long paymentHi, final long paymentLo, final int leg) {
        if (leg == FIRST_LEG) {
            return paymentHi;
        }
        return (paymentHi & TOP_48_BITS) | VERSION_8 | mix(mix(paymentLo + leg * GAMMA) + paymentHi) >>> 52;
    }

    /**
     * Low half of the id of a leg.
     *
     * @param paymentHi high half of the payment's id
     * @param paymentLo low half of the payment's id
     * @param leg     number of the leg, from 1
     * @return unsigned
     */
    public static long legLo(final long paymentHi, final long paymentLo, final int leg) {
        if (leg == FIRST_LEG) {
            return paymentLo;
        }
        return VARIANT | mix(mix(paymentHi + leg * GAMMA) + paymentLo) >>> 2;
    }

    /** Whether the high half of an id has the top bits that every later leg of a payment has. */
    @Internal
    public static boolean mayBeLaterLeg(final long paymentHi, final long hi) {
        return hi >>> 12 == ((paymentHi & TOP_48_BITS) | VERSION_8) >>> 12;
    }

    private static long mix(final long bits) {
        final long once = (bits ^ bits >>> 30) * 0xBF58_476D_1CE4_E5B9L;
        final long twice = (once ^ once >>> 27) * 0x94D0_49BB_1331_11EBL;
        return twice ^ twice >>> 31;
    }
}
