package io.suanpan.migration.outcomes;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.Mixing;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Prediction of the check of order numbers in release 5dd34a37. That check had two steps with a hash each: a quick test of first payments,
 * and the full check. A prediction can be wrong: it only chooses what a search tries first.
 */
final class FaultModel {
    private final Books books;
    private final LateHash hash = new LateHash();
    private final AttemptIds derived = new AttemptIds(hash);
    private final QuickTestModel quick = new QuickTestModel();

    private byte[] hashBefore;

    FaultModel(final Books books) {
        this.books = books;
    }

    /** Continues after the last trial, with the next entries. */
    void startEntries() {
        hashBefore = hash.last;
        quick.clear();
    }

    /** Begins a trial of these entries. */
    void startTrial() {
        hash.last = hashBefore;
        quick.startTrial();
    }

    /**
     * Predicts whether the next command passes the quick test.
     *
     * @param isOtherKnown says whether the ledger has an id that the model cannot calculate
     */
    boolean passesQuickly(final FrameWindow entry, final int command, final int reference, final boolean isLate,
        final BooleanSupplier isOtherKnown) {
        final QuickTestModel.Asked asked = AttemptIds.isGuessed(entry.buffer(), command) ? quick.asked(entry, reference, isLate) : null;
        return asked != null && !mayBeKnown(asked.next(), isOtherKnown) && !mayBeKnown(asked.otherForm(), isOtherKnown);
    }

    /** Predicts whether it passes the full check, apart from that of an attempt which it names itself. */
    boolean passesFully(final FrameWindow entry, final int command, final int reference, final boolean isLate) {
        final UnsafeBuffer buffer = entry.buffer();
        hash.isLate = isLate;
        derived.derive(buffer, command, entry.offset(reference));
        if (find(AttemptIds.OTHER_FORM) != IdIndex.NONE || find(AttemptIds.NEXT) != IdIndex.NONE) {
            return false;
        }
        for (int i = 0; i < derived.earlierIds(); i++) {
            derived.earlier(i);
            if (find(AttemptIds.EARLIER) != IdIndex.NONE && !isDeclined(find(AttemptIds.EARLIER))) {
                return false;
            }
        }
        if (find(AttemptIds.PREVIOUS) != IdIndex.NONE) {
            return isDeclined(find(AttemptIds.PREVIOUS));
        }
        return derived.hi(AttemptIds.PREVIOUS) == 0 || (CommandFrame.isPayment(buffer, command) && namesKnown(buffer, command));
    }

    private boolean namesKnown(final UnsafeBuffer buffer, final int payment) {
        return books.recordBooks.find(CommandFrame.referenceLo(buffer, payment), CommandFrame.referenceHi(buffer, payment)) != IdIndex.NONE;
    }

    private boolean mayBeKnown(final Id128 id, final BooleanSupplier isOtherKnown) {
        return id == null ? isOtherKnown.getAsBoolean() : books.ids.mayHave(Mixing.mix(id.lo(), id.hi()));
    }

    private int find(final int which) {
        return (derived.lo(which) | derived.hi(which)) == 0 ? IdIndex.NONE : books.recordBooks.find(derived.lo(which), derived.hi(which));
    }

    private boolean isDeclined(final int record) {
        return books.records.isDeclined(books.records.at(record));
    }
}
