package io.suanpan.replication.seal;

import java.nio.ByteBuffer;

/**
 * Header in front of the DTLS records of a datagram. It only routes the datagram to its keys or its handshake, and proves nothing. Numbers
 * are big-endian. Stateless; allocates nothing.
 *
 * <pre>
 *  0  id of the association, which the caller draws at random
 *  4  marker of the kind. A frame of Aeron has 0 there, so neither is taken for the other
 *
 *  DATA     5  one record. The marker includes its first three bytes
 *  others   8  step of the handshake
 *           9  fingerprint of the secret
 *          17  records, in a FLIGHT; ids, in an OFFER
 * </pre>
 */
enum Envelope {
    /** No datagram of this protocol. */
    PLAIN,
    /** Exactly one record with an encrypted packet, or with a piece of it. */
    DATA,
    /** All records that one side sends in one step of a handshake. */
    FLIGHT,
    /** The answerer does not have this association or handshake, for example after a restart. */
    UNKNOWN,
    /** The answerer does not have this secret. */
    REFUSED,
    /** The caller has {@link Spares} with these ids. */
    OFFER,
    /** The answerer has the spare with this id too, and expects its records now. */
    ACCEPTED,
    /** A known marker with a wrong length or epoch. The JDK could close an association for it, even if a stranger has sent it. */
    BROKEN;

    static final int RECORD_OFFSET = 5;
    static final int FLIGHT_OFFSET = 17;
    /** Header, nonce and tag of a record. */
    static final int RECORD_ADDED_BYTES = 37;
    /** Most bytes that a record carries. */
    static final int MOST_CONTENT_BYTES = 16_384;
    /** Step of an {@link #UNKNOWN} that answers {@link #DATA}. */
    static final int NO_STEP = -1;

    private static final int MOST_FLIGHT_BYTES = 2_048;
    private static final int DATA_MARKER = 0xD0_17_FE_FD;
    private static final int FLIGHT_MARKER = 0xD1_53_50_31;
    private static final int UNKNOWN_MARKER = 0xD2_53_50_31;
    private static final int REFUSED_MARKER = 0xD3_53_50_31;
    private static final int OFFER_MARKER = 0xD4_53_50_31;
    private static final int ACCEPTED_MARKER = 0xD5_53_50_31;
    private static final int MARKER_OFFSET = 4;
    private static final int STEP_OFFSET = 8;
    private static final int FINGERPRINT_OFFSET = 9;
    private static final int EPOCH_OFFSET = RECORD_OFFSET + 3;
    private static final int LENGTH_OFFSET = RECORD_OFFSET + 11;
    private static final int BODY_OFFSET = RECORD_OFFSET + 13;

    /** Returns the kind of the bytes from 0 to the limit. */
    static Envelope of(final ByteBuffer datagram) {
        final int bytes = datagram.limit();
        if (bytes < FLIGHT_OFFSET) {
            return PLAIN;
        }
        return switch ((int) number(datagram, MARKER_OFFSET, Integer.BYTES)) {
            case DATA_MARKER -> hasOneRecord(datagram) ? DATA : BROKEN;
            case FLIGHT_MARKER -> bytes <= MOST_FLIGHT_BYTES ? FLIGHT : BROKEN;
            case UNKNOWN_MARKER -> UNKNOWN;
            case REFUSED_MARKER -> REFUSED;
            case OFFER_MARKER -> bytes <= FLIGHT_OFFSET + Spares.MOST * Integer.BYTES ? OFFER : BROKEN;
            case ACCEPTED_MARKER -> ACCEPTED;
            default -> PLAIN;
        };
    }

    static int id(final ByteBuffer datagram) {
        return (int) number(datagram, 0, Integer.BYTES);
    }

    /** Id at an offset of an {@link #OFFER}. */
    static int offered(final ByteBuffer datagram, final int offset) {
        return (int) number(datagram, offset, Integer.BYTES);
    }

    static int step(final ByteBuffer datagram) {
        return datagram.get(STEP_OFFSET);
    }

    static long fingerprint(final ByteBuffer datagram) {
        return number(datagram, FINGERPRINT_OFFSET, Long.BYTES);
    }

    /** Clears a big-endian buffer, and writes the header of {@link #DATA}. */
    static ByteBuffer beginData(final ByteBuffer datagram, final int id) {
        return datagram.clear().putInt(id).putInt(DATA_MARKER).position(RECORD_OFFSET);
    }

    /** Clears a big-endian buffer, and writes the header of this kind. */
    ByteBuffer begin(final ByteBuffer datagram, final int id, final int step, final long fingerprint) {
        final int marker = switch (this) {
            case FLIGHT -> FLIGHT_MARKER;
            case UNKNOWN -> UNKNOWN_MARKER;
            case REFUSED -> REFUSED_MARKER;
            case OFFER -> OFFER_MARKER;
            case ACCEPTED -> ACCEPTED_MARKER;
            case PLAIN, DATA, BROKEN -> throw new IllegalStateException(this + " has no step");
        };
        return datagram.clear().putInt(id).putInt(marker).put((byte) step).putLong(fingerprint);
    }

    private static boolean hasOneRecord(final ByteBuffer datagram) {
        final int content = datagram.limit() - RECORD_OFFSET - RECORD_ADDED_BYTES;
        return content > 0 && content <= MOST_CONTENT_BYTES && number(datagram, EPOCH_OFFSET, Short.BYTES) == 1
            && number(datagram, LENGTH_OFFSET, Short.BYTES) == datagram.limit() - BODY_OFFSET;
    }

    /** Reads bytes singly, because Aeron's buffers have either order. */
    private static long number(final ByteBuffer datagram, final int offset, final int bytes) {
        long number = 0;
        for (int i = 0; i < bytes; i++) {
            number = number << Byte.SIZE | Byte.toUnsignedLong(datagram.get(offset + i));
        }
        return number;
    }
}
