package io.suanpan.engine.model;

import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.ReferenceIds;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.stream.IntStream;

/**
 * Ids that follow from a number, and their records at one moment.
 *
 * @param state has the records
 * @param scope empty = none
 * @param text  the number
 * @param now   nanoseconds since 1970
 */
record ModelNumber(ModelState state, String scope, String text, long now) {
    static final String ENTRY = "entry";
    static final String TRANSFER = "transfer";
    static final String HOLD = "hold";
    static final int MOST_ATTEMPTS = 32;

    Id128 id(final String form, final int attempt) {
        if (scope.isEmpty()) {
            return ReferenceIds.id(form, text, attempt);
        }
        final ByteBuffer hash = ByteBuffer
            .wrap(sha256(("order\n" + attempt + "\n" + text + "\n").getBytes(StandardCharsets.UTF_8), bytes(scope)));
        final Id128 id = new Id128(hash.getLong(), (hash.getLong() & ~(3L << 62)) | 2L << 62);
        return new Id128((id.hi() & ~0xF000L) | 0x5000L, id.lo());
    }

    boolean gives(final String form, final Id128 id) {
        return ReferenceIds.mayBeDerived(id.hi(), id.lo())
            && IntStream.rangeClosed(1, ReferenceIds.FOUND_ATTEMPTS).anyMatch(attempt -> id(form, attempt).equals(id));
    }

    ModelRecord known(final Id128 id) {
        return state.records().known(id, now);
    }

    /** Commands with ids have no scope. */
    ModelRecord known(final String form, final int attempt) {
        return scope.isEmpty() || form.equals(ENTRY) ? known(id(form, attempt)) : null;
    }

    /** First attempt that is not declined. */
    int afterDeclines(final String form) {
        return IntStream.range(1, MOST_ATTEMPTS).filter(attempt -> !isDeclined(known(form, attempt))).findFirst().orElse(MOST_ATTEMPTS);
    }

    /** Record of that attempt, if it was made; otherwise null. */
    ModelRecord made(final String form) {
        final ModelRecord record = known(form, afterDeclines(form));
        return record == null || record.isContentless() ? null : record;
    }

    /** The {@code capture} with this number, if it is one of a hold; otherwise null. */
    ModelRecord captureOf(final ModelRecord hold) {
        final ModelRecord capture = made("capture");
        return capture != null && capture.isPosting() && capture.content().reference().equals(hold.id()) ? capture : null;
    }

    /** Of a hold that has ended, the ledger knows only whether it was captured. */
    long captured(final ModelRecord hold) {
        if (state.records().isLive(hold)) {
            return state.records().live(hold.id()).captured();
        }
        return hold.status() == HoldStatus.CAPTURED || hold.has(ModelRecord.PARTLY_CAPTURED) ? hold.settled() : 0;
    }

    /** Id of the refund of an order without a scope. */
    static Id128 refundId(final Id128 payment, final Id128 refund) {
        return LegIds.leg(new Id128(payment.hi(), payment.lo() ^ refund.lo()), 0);
    }

    static boolean isDeclined(final ModelRecord record) {
        return record != null && record.has(ModelRecord.DECLINED);
    }

    /** A UUID is its digits, with 128 added to the first. */
    static byte[] bytes(final String scope) {
        final byte[] bytes = (scope.length() > 32 ? scope.replace("-", "") : scope).getBytes(StandardCharsets.UTF_8);
        if (scope.length() > 32) {
            bytes[0] = (byte) (bytes[0] + 128);
        }
        return bytes;
    }

    private static byte[] sha256(final byte[] first, final byte[] second) {
        try {
            final MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(first);
            return digest.digest(second);
        } catch (final NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }
}
