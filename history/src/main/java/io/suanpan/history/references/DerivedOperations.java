package io.suanpan.history.references;

import io.suanpan.engine.ids.ReferenceHasher;
import org.agrona.concurrent.UnsafeBuffer;

/** Finds out which ids in a {@link ReferenceRing} follow from their texts, so that a block need not store them. One thread at a time. */
final class DerivedOperations {
    private final ReferenceRing ring;
    private final ReferenceHasher hasher = new ReferenceHasher();
    private final int[] operations = new int[ReferenceBlock.MOST];

    DerivedOperations(final ReferenceRing ring) {
        this.ring = ring;
    }

    /** {@link ReferenceHasher#firstAttempt} of each reference of a block, valid until the next call. */
    int[] find(final long first, final int count) {
        final UnsafeBuffer texts = ring.buffer();
        for (int i = 0; i < count; i++) {
            operations[i] = ring.isOfStep(first + i) ? ReferenceHasher.NOT_DERIVED
                : hasher.firstAttempt(texts, ring.textAt(first + i), ring.idLo(first + i), ring.idHi(first + i));
        }
        return operations;
    }
}
