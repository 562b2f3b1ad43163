package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AttemptIds;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.DetailFrames;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.Mixing;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Quick test for the usual order: a first attempt of which the ledger knows no other form and no next attempt. Like {@link Lookahead}, it
 * prepares a group of payments, so that their searches wait for the memory together. It never changes a result.
 */
final class FirstPayments {
    private static final int GROUP = 64;
    private static final int IDS = 2;

    private final IdIndex index;
    private final OpenBatch batch;
    private final GuessedIds guesses;
    private final long[] hashes = new long[IDS * GROUP];
    private final long[] los = new long[IDS * GROUP];
    private final long[] his = new long[IDS * GROUP];

    /** Sequence of the first reference of the group. */
    private long first;
    private int count;
    /** Receives the values of the reads, so that the compiler does not remove them. */
    long sink;

    FirstPayments(final IdIndex index, final OpenBatch batch, final GuessedIds guesses) {
        this.index = index;
        this.batch = batch;
        this.guesses = guesses;
    }

    /** Forgets the group, before a new entry. */
    void clear() {
        count = 0;
    }

    /** Whether the reference of a {@linkplain AttemptIds#isFirstPayment first payment} leads to no other record. */
    boolean isAlone(final UnsafeBuffer buffer, final int reference) {
        final long sequence = CommandFrame.sequence(buffer, reference);
        if (sequence < first || sequence >= first + count) {
            first = sequence;
            prepare(buffer, reference);
        }
        final int at = IDS * (int) (sequence - first);
        return isUnknown(at) && isUnknown(at + 1);
    }

    private void prepare(final UnsafeBuffer buffer, final int reference) {
        count = 0;
        for (int frame = reference; frame != OpenBatch.NONE && count < GROUP; frame = batch.next(frame)) {
            final int command = batch.command(frame);
            if (DetailFrames.kind(buffer, frame) == 0 && AttemptIds.isFirstPayment(buffer, command)) {
                final AttemptIds attempts = guesses.of(buffer, command, frame);
                keep(IDS * count, attempts, AttemptIds.OTHER_FORM);
                keep(IDS * count + 1, attempts, AttemptIds.NEXT);
            }
            count++;
        }
        long seen = 0;
        for (int at = 0; at < IDS * count; at++) {
            seen += index.touch(hashes[at]);
        }
        sink += seen;
    }

    private void keep(final int at, final AttemptIds attempts, final int which) {
        los[at] = attempts.lo(which);
        his[at] = attempts.hi(which);
        hashes[at] = Mixing.mix(los[at], his[at]);
    }

    private boolean isUnknown(final int at) {
        return (los[at] | his[at]) == 0 || index.find(hashes[at], los[at], his[at]) == IdIndex.NONE;
    }
}
