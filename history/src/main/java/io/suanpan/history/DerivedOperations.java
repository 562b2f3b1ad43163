package io.suanpan.history;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceHasher;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ReferenceLanes;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finds out which ids in a {@link ReferenceRing} follow from their texts, so that a block need not store them. It tries the usual
 * operation for all references at once, and the others one by one. One thread at a time.
 */
final class DerivedOperations {
    private final ReferenceRing ring;
    private final ReferenceLanes lanes = new ReferenceLanes();
    private final ReferenceHasher others = new ReferenceHasher();
    private final int[] operations = new int[ReferenceBlock.MOST];
    /** Index of each lane's reference in the block. */
    private final int[] indexes = new int[ReferenceLanes.MOST];

    private int usual = Operation.PAY.number();

    DerivedOperations(final ReferenceRing ring) {
        this.ring = ring;
    }

    /** {@link ReferenceHasher#firstAttempt} of each reference of a block, valid until the next call. */
    int[] find(final long first, final int count) {
        final UnsafeBuffer texts = ring.buffer();
        lanes.begin(texts);
        for (int i = 0; i < count; i++) {
            final boolean isKnown = ring.isFirstEntry(first + i);
            operations[i] = isKnown ? Operation.PAY.number() : ReferenceHasher.NOT_DERIVED;
            if (!isKnown && ReferenceIds.mayBeDerived(ring.idHi(first + i), ring.idLo(first + i))) {
                indexes[lanes.add(ring.textAt(first + i))] = i;
            }
            if (lanes.size() == ReferenceLanes.MOST || i == count - 1) {
                findLanes(first, texts);
                lanes.begin(texts);
            }
        }
        return operations;
    }

    private void findLanes(final long first, final UnsafeBuffer texts) {
        int unusual = 0;
        int last = usual;
        lanes.choose(usual, 1, lanes.size());
        for (int lane = 0; lane < lanes.size(); lane++) {
            final long number = first + indexes[lane];
            lanes.calculate(lane);
            final int operation = lanes.lo() == ring.idLo(number) && lanes.hi() == ring.idHi(number) ? usual
                : others.firstAttempt(texts, ring.textAt(number), ring.idLo(number), ring.idHi(number));
            operations[indexes[lane]] = operation;
            if (operation != usual && operation != ReferenceHasher.NOT_DERIVED) {
                unusual++;
                last = operation;
            }
        }
        usual = 2 * unusual > lanes.size() ? last : usual;
    }
}
