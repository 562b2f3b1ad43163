package io.suanpan.engine.ledger;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.StateDigest;
import io.suanpan.engine.log.DigestTrail;
import io.suanpan.engine.log.EntryHandler;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Applies the entries of a log to a ledger. Checks that sequences have no gap, that timestamps rise, and that the
 * ledger has the digest that each entry names. Each command is applied by the rules of its own time.
 *
 * <p>Not thread-safe. Throws {@link ReplayException} at the first entry that does not fit; do not use the ledger after
 * that.
 */
public final class LedgerReplay implements EntryHandler {
    /** End of a message about digests that differ. */
    public static final String ADVICE = ". If release 0.3 wrote these books, run suanpan migrate: see docs/operate/wrong-hashes.md";

    private final Ledger ledger;
    private final FrameWindow results = new FrameWindow(ResultFrame.BYTES);
    private DigestTrail digests;
    private UnsafeBuffer resultMemory = new UnsafeBuffer(new byte[0]);

    /**
     * Creates a replay on a ledger.
     *
     * @param ledger ledger with the state before the first entry
     */
    public LedgerReplay(final Ledger ledger) {
        this.ledger = ledger;
        this.digests = new DigestTrail(ledger.sequence(), ledger.digest());
    }

    /**
     * Gives an empty ledger the rules with which its log began.
     *
     * @param ledger      ledger before its first command
     * @param firstDigest digest in the first entry of the log. If no empty ledger has it, the ledger stays as it is
     * @throws io.suanpan.engine.command.UnknownRulesException if this build does not support these rules
     */
    public static void begin(final Ledger ledger, final long firstDigest) {
        final int number = StateDigest.rulesOfEmpty(firstDigest);
        if (number != 0 && ledger.digest() != firstDigest) {
            ledger.rules(RulesVersion.of(number));
        }
    }

    /** Results of the last entry; valid until the next one. The rows of its pages are gone. */
    public FrameWindow results() {
        return results;
    }

    /**
     * Lets a ledger that tries other rules on each entry, after this replay, answer {@code recall_needed} for the same batches. The
     * journal has only the recalls of its own rules.
     */
    public void lead(final Ledger trial) {
        trial.dispatcher.recalls().follow(results);
    }

    @Override
    public void onEntry(final FrameWindow frames, final long digestSequence, final long digest, final int bookDate) {
        final UnsafeBuffer buffer = frames.buffer();
        final long first = CommandFrame.sequence(buffer, frames.offset(0));
        if (first != ledger.sequence() + 1) {
            throw new ReplayException("sequence: expected " + (ledger.sequence() + 1) + ", found " + first, first);
        }
        if (first == 1) {
            begin(ledger, digest);
            digests = new DigestTrail(0, ledger.digest());
        }
        final String fault = digests.fault(first + frames.count() - 1, digestSequence, digest);
        if (fault != null) {
            throw new ReplayException(ledger.rules() == RulesVersion.V3 ? fault + ADVICE : fault, first);
        }
        checkFrames(frames);
        if (resultMemory.capacity() < frames.count() * ResultFrame.BYTES) {
            resultMemory = new UnsafeBuffer(
                BufferUtil.allocateDirectAligned(frames.count() * ResultFrame.BYTES, Long.BYTES));
        }
        ledger.apply(frames, results.wrap(resultMemory, frames.count()));
        ledger.rows().freeAll();
        digests.add(ledger.sequence(), ledger.digest());
    }

    private void checkFrames(final FrameWindow frames) {
        final UnsafeBuffer buffer = frames.buffer();
        long timestamp = ledger.timestamp();
        for (int i = 0; i < frames.count(); i++) {
            final int offset = frames.offset(i);
            final long sequence = CommandFrame.sequence(buffer, offset);
            if (sequence != ledger.sequence() + 1 + i) {
                throw new ReplayException(
                    "sequence: expected " + (ledger.sequence() + 1 + i) + ", found " + sequence, sequence);
            }
            final long next = CommandFrame.timestamp(buffer, offset);
            if (next <= timestamp) {
                throw new ReplayException("timestamp: " + next + " is not later than " + timestamp, sequence);
            }
            timestamp = next;
        }
    }
}
