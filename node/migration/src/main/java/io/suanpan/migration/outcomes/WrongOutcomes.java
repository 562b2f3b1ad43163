package io.suanpan.migration.outcomes;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.OutcomeTrial;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.KeptOutcomes;
import io.suanpan.engine.wire.ReferenceFrames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finds the commands of a replayed entry whose outcomes break the rules for order numbers. The marks do not show them all: a node that
 * searched its history for a wrong id has not recalled the right record, so every replay accepts what that node has accepted.
 */
public final class WrongOutcomes {
    /** Kind of a wrong or unknown outcome. */
    public enum Finding {
        /** Another command with the same number had succeeded before. */
        PAID_TWICE,
        /** The command has succeeded, but its number was cancelled or declined, or its attempt came too early. */
        WRONGLY_ACCEPTED,
        /** The command was refused because of its number, which the rules accept. */
        WRONGLY_REFUSED,
        /** No digest proves the outcome, so the books lack the command. */
        UNPROVEN
    }

    private enum Before {
        UNKNOWN, DECLINED, FOLLOWED, CANCELLED, DONE
    }

    private final Books books;
    private final RecordHistory history;
    private final AttemptIds derived = new AttemptIds();
    private final long[] row = new long[RecordHistory.ROW];

    /** Sequence of the command that is examined. */
    private long sequence;

    /** Takes the history that the ledger feeds; null = none. */
    public WrongOutcomes(final Ledger ledger, final RecordHistory history) {
        books = OutcomeTrial.books(ledger);
        this.history = history;
    }

    /** Findings by sequence, for the entry that the ledger has just applied. */
    public Map<Long, Finding> of(final FrameWindow entry, final FrameWindow results) {
        final Map<Long, Finding> findings = new HashMap<>();
        final UnsafeBuffer buffer = entry.buffer();
        for (int i = 0; i < entry.count() && books.rules().has(RuleChange.ONE_ATTEMPT_SUCCEEDS); i++) {
            final int reference = entry.offset(i);
            if (AttemptIds.mayNameAttempts(buffer, reference) && Extension.REFERENCE.isAt(buffer, reference)) {
                final int index = i - ReferenceFrames.distance(buffer, reference);
                final int result = results.offset(index);
                final Finding finding = examine(buffer, entry.offset(index), reference, ResultFrame.resultCode(results.buffer(), result));
                if (finding != null && (ResultFrame.marks(results.buffer(), result) & ResultFrame.DRY_RUN) == 0) {
                    findings.put(sequence, finding);
                }
            }
        }
        return findings;
    }

    private Finding examine(final UnsafeBuffer buffer, final int command, final int reference, final int code) {
        final int kept = KeptOutcomes.of(buffer, command, KeptOutcomes.OUTCOME);
        sequence = CommandFrame.sequence(buffer, command);
        derived.derive(buffer, command, reference);
        if (code != ResultCode.OK.number()) {
            final boolean mayBeWrong = kept == KeptOutcomes.REFUSED
                || (code == ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED.number() && hasMissedDecline());
            return mayBeWrong && !isForbidden() ? Finding.WRONGLY_REFUSED : null;
        }
        if (kept != KeptOutcomes.ACCEPTED && !isForbidden()) {
            return null;
        }
        return wasDone(buffer, command, ReferenceFrames.text(buffer, reference)) ? Finding.PAID_TWICE : Finding.WRONGLY_ACCEPTED;
    }

    private boolean hasMissedDecline() {
        return before(AttemptIds.PREVIOUS) == Before.DECLINED
            && books.recordBooks.find(derived.lo(AttemptIds.PREVIOUS), derived.hi(AttemptIds.PREVIOUS)) == IdIndex.NONE;
    }

    private boolean isForbidden() {
        final Before next = before(AttemptIds.NEXT);
        boolean isForbidden = before(AttemptIds.OTHER_FORM) != Before.UNKNOWN || (next != Before.UNKNOWN && next != Before.CANCELLED)
            || isFinal(before(AttemptIds.PREVIOUS));
        for (int i = 0; i < derived.earlierIds() && !isForbidden; i++) {
            derived.earlier(i);
            isForbidden = isFinal(before(AttemptIds.EARLIER));
        }
        return isForbidden;
    }

    private static boolean isFinal(final Before attempt) {
        return attempt == Before.DONE || attempt == Before.CANCELLED;
    }

    private boolean wasDone(final UnsafeBuffer buffer, final int command, final String number) {
        final List<Operation> forms = derived.hi(AttemptIds.OTHER_FORM) != 0 ? List.of(Operation.PAY, Operation.TRANSFER)
            : List.of(Operation.ofNumber(CommandFrame.operation(buffer, command)));
        return IntStream.rangeClosed(1, ReferenceIds.FOUND_ATTEMPTS).anyMatch(attempt -> forms.stream()
            .map(form -> ReferenceIds.id(form.text(), number, attempt)).anyMatch(id -> before(id.lo(), id.hi()) == Before.DONE));
    }

    private Before before(final int which) {
        return derived.hi(which) == 0 ? Before.UNKNOWN : before(derived.lo(which), derived.hi(which));
    }

    /** State of an id whose record is older than the examined command. */
    private Before before(final long lo, final long hi) {
        final int record = books.recordBooks.find(lo, hi);
        if (record != IdIndex.NONE) {
            System.arraycopy(books.records.words, books.records.at(record), row, 0, RecordTable.ROW);
        } else if (history == null || history.find(lo, hi, row) <= 0) {
            return Before.UNKNOWN;
        }
        if (RecordKeys.sequence(row, 0) >= sequence) {
            return Before.UNKNOWN;
        }
        if (RecordRows.isMarked(row, 0, RecordTable.DECLINED)) {
            return (row[RecordTable.REASON] & RecordRows.FOLLOWED) == 0 ? Before.DECLINED : Before.FOLLOWED;
        }
        return RecordRows.isMarked(row, 0, RecordTable.TOMBSTONE) ? Before.CANCELLED : Before.DONE;
    }
}
