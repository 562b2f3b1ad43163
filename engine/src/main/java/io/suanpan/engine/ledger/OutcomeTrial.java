package io.suanpan.engine.ledger;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.cache.OpenBatch;
import io.suanpan.engine.state.StateScalars;
import io.suanpan.engine.wire.KeptOutcomes;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Applies journal entries with the outcomes that a witness names, {@linkplain KeptOutcomes marks} those that differ from the rules, and
 * undoes it all. For a migration, on a ledger that feeds no history and is discarded afterwards. One thread; allocates.
 */
public final class OutcomeTrial {
    /** Source of the outcomes of commands that have an order number and a new id. */
    public interface Witness {
        /**
         * Returns true if a command has passed the check of its number.
         *
         * @param command   its offset
         * @param reference index of its reference in the entry
         * @param byRules   the answer of the rules
         */
        boolean passes(FrameWindow entry, int command, int reference, boolean byRules);

        /** Returns true if a command that has passed has also followed the decline that only its number leads to. */
        boolean follows(long sequence);
    }

    private final Ledger ledger;
    private final Books books;
    private final Dispatcher dispatcher;
    private final FrameWindow results = new FrameWindow(ResultFrame.BYTES);

    private UnsafeBuffer resultMemory = new UnsafeBuffer(new byte[0]);
    private FrameWindow entry;
    private Witness witness;
    private long records;

    /** Prepares trials on a ledger. */
    public OutcomeTrial(final Ledger ledger) {
        this.ledger = ledger;
        books = ledger.books;
        dispatcher = ledger.dispatcher;
    }

    /** Books of a ledger, for reading. */
    public static Books books(final Ledger ledger) {
        return ledger.books;
    }

    /** Tries the ledger's next entries, which have no marks of outcomes yet. Returns the digest after them. */
    public long run(final List<FrameWindow> entries, final Witness source) {
        final long sequence = ledger.sequence;
        final long timestamp = ledger.timestamp;
        final RulesVersion rules = books.rules();
        final StateScalars idTimes = new StateScalars();
        books.retention.note(idTimes);
        witness = source;
        dispatcher.trial = this;
        books.begin();

        entries.forEach(this::apply);
        final long digest = ledger.digest();
        records = books.records.inserted();

        books.rollback();
        dispatcher.trial = null;
        books.retention.restore(idTimes);
        books.rules(rules);
        ledger.sequence = sequence;
        ledger.timestamp = timestamp;
        return digest;
    }

    /** Number of all records at the end of the last trial. */
    public long records() {
        return records;
    }

    /** Returns true for the commands that cannot be undone. They change no digest, so a trial leaves them out. */
    static boolean skips(final int operation) {
        return operation == Operation.CHECKPOINT.number() || operation == Operation.GROW.number();
    }

    /** Marks a command right before the ledger checks its attempts. */
    void onOrder(final UnsafeBuffer buffer, final int command) {
        final int reference = dispatcher.attempts.checkedReference(buffer, command);
        if (reference == OpenBatch.NONE) {
            return;
        }
        final boolean byRules = dispatcher.attempts.passes(buffer, command);
        final int outcome;
        if (!witness.passes(entry, command, reference, byRules)) {
            outcome = byRules && leavesRecord(buffer, command) ? KeptOutcomes.REFUSED : KeptOutcomes.NONE;
        } else if (!byRules) {
            outcome = KeptOutcomes.ACCEPTED;
        } else {
            outcome = AttemptIds.isGuessed(buffer, command) || !dispatcher.attempts.followsOtherForm(buffer, command)
                || witness.follows(CommandFrame.sequence(buffer, command)) ? KeptOutcomes.NONE : KeptOutcomes.UNCHECKED;
        }
        KeptOutcomes.put(buffer, command, KeptOutcomes.OUTCOME, outcome);
    }

    private void apply(final FrameWindow frames) {
        if (resultMemory.capacity() < frames.count() * ResultFrame.BYTES) {
            resultMemory = new UnsafeBuffer(new byte[frames.count() * ResultFrame.BYTES]);
        }
        entry = frames;
        ledger.apply(frames, results.wrap(resultMemory, frames.count()));
        ledger.rows().freeAll();
    }

    /** No digest shows a wrong refusal of a command that another rule refuses too. */
    private boolean leavesRecord(final UnsafeBuffer buffer, final int command) {
        books.begin();
        final ResultCode code = dispatcher.applyAttempt(buffer, command, CommandFrame.operation(buffer, command));
        books.rollback();
        return code == ResultCode.OK || code.isTransient();
    }
}
