package io.suanpan.migration.outcomes;

import io.suanpan.engine.command.ReferenceIds;
import java.security.MessageDigest;

/** SHA-256 that can answer with the hash of the previous message, as that of release 5dd34a37 did. */
final class LateHash extends MessageDigest {
    private final MessageDigest right = ReferenceIds.sha256();

    boolean isLate;
    /** Right hash of the last message. It is replaced, and never changed. */
    byte[] last = new byte[right.getDigestLength()];

    LateHash() {
        super("late SHA-256");
    }

    @Override
    protected int engineGetDigestLength() {
        return last.length;
    }

    @Override
    protected void engineUpdate(final byte input) {
        right.update(input);
    }

    @Override
    protected void engineUpdate(final byte[] input, final int offset, final int length) {
        right.update(input, offset, length);
    }

    @Override
    protected byte[] engineDigest() {
        final byte[] previous = last;
        last = right.digest();
        return isLate ? previous : last;
    }

    @Override
    protected void engineReset() {
        right.reset();
    }
}
