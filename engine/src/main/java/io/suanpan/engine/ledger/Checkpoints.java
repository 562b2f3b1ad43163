package io.suanpan.engine.ledger;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.answers.ResultWriter;
import io.suanpan.engine.ledger.books.BalanceCheck;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.state.StateScalars;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rules of {@code checkpoint}. Compares the digest in the command with the one that this ledger had at the same
 * checkpoint, and remembers the current digest for the next one. In this way every ledger that applies the command is
 * compared with the ledger of the sender: live, in a replay, or on another node. Between checkpoints this costs
 * nothing.
 *
 * <p>A checkpoint names the last checkpoint, or the one before it if two were sent during a change of leader. A ledger
 * that has neither has applied other commands than the sender, and stops. If the sender knows no checkpoint, it names 0
 * and nothing is compared; the next checkpoint names this one.
 *
 * <p>The remembered digests are no part of the state digest, because they follow from digests.
 */
public final class Checkpoints {
    private final Books books;
    private final ResultWriter writer;
    private final long tolerated;
    private long lastSequence;
    private long lastDigest;
    private long earlierSequence;
    private long earlierDigest;
    private long comparedSequence;

    Checkpoints(final Books books, final ResultWriter writer, final long tolerated) {
        this.books = books;
        this.writer = writer;
        this.tolerated = tolerated;
    }

    ResultCode apply(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        final long named = CommandFrame.idLo(commands, command);
        if (named != 0 && named != tolerated && (named == lastSequence || books.rules().has(RuleChange.CHECKPOINT_MUST_BE_KNOWN))) {
            compare(named, CommandFrame.idHi(commands, command));
        }
        comparedSequence = named;
        earlierSequence = lastSequence;
        earlierDigest = lastDigest;
        lastSequence = CommandFrame.sequence(commands, command);
        lastDigest = books.digest(lastSequence, CommandFrame.timestamp(commands, command));
        writer.checkpoint(commands, command, results, result, lastDigest);
        return ResultCode.OK;
    }

    private void compare(final long named, final long digest) {
        if (named != lastSequence && named != earlierSequence) {
            throw DivergenceException.unknown(named, lastSequence);
        }
        final long own = named == lastSequence ? lastDigest : earlierDigest;
        if (digest != own) {
            throw DivergenceException.digests(named, own, digest);
        }
    }

    /**
     * Whether another checkpoint would compare any new commands.
     *
     * @param sequence last applied sequence
     * @return false = there were no commands after the last checkpoint, and that one compared all earlier ones
     */
    public boolean isDue(final long sequence) {
        return sequence != lastSequence || comparedSequence < lastSequence - 1;
    }

    /** Sequence of the last checkpoint that was applied; 0 = none. */
    public long lastSequence() {
        return lastSequence;
    }

    /**
     * Digest for the next checkpoint, besides {@link #lastSequence()}.
     *
     * @return state digest after the last checkpoint; 0 = none
     */
    public long lastDigest() {
        return lastDigest;
    }

    /**
     * The last check that debits equal credits. There is one with each checkpoint, and with each snapshot.
     *
     * @return live; the ledger's thread
     */
    public BalanceCheck balanceCheck() {
        return books.balanceCheck;
    }

    void note(final StateScalars scalars) {
        scalars.put("checkpoint.sequence", lastSequence);
        scalars.put("checkpoint.digest", lastDigest);
        scalars.put("checkpoint.earlier.sequence", earlierSequence);
        scalars.put("checkpoint.earlier.digest", earlierDigest);
        scalars.put("checkpoint.compared", comparedSequence);
    }

    void restore(final StateScalars scalars) {
        lastSequence = scalars.get("checkpoint.sequence", Long.MAX_VALUE);
        lastDigest = scalars.get("checkpoint.digest");
        earlierSequence = scalars.getOrZero("checkpoint.earlier.sequence");
        earlierDigest = scalars.getOrZero("checkpoint.earlier.digest");
        comparedSequence = scalars.getOrZero("checkpoint.compared");
    }
}
