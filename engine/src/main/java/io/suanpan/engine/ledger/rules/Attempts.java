package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.cache.Lookahead;
import io.suanpan.engine.ledger.cache.OpenBatch;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.wire.KeptOutcomes;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rules for the attempts of an order: each attempt has one outcome in all forms of a payment, an attempt needs the decline of the one
 * before it, and a decline has only one next attempt. So at most one attempt succeeds.
 *
 * <p>A decline is marked as followed only when the chain of the next attempt has ended, because all legs of a payment name it.
 */
public final class Attempts {
    /** Words of a claim: the offset of its command, and the id that it names as the attempt before. */
    private static final int CLAIM = 3;

    private final Books books;
    private final RecordTable records;
    private final Idempotency idempotency;
    private final BareRecords bareRecords;
    private final OpenBatch batch;
    private final Recalls recalls;
    private final Confinement confinement;
    private final Evaluation evaluation;
    private final AttemptIds derived = new AttemptIds();
    private final Lookahead lookahead;

    private long[] claims = new long[CLAIM * 2 * Payment.MAX_LEGS];
    private int claimed;
    /** Leg of the record that {@link #decisive} has found. */
    private int leg;
    private boolean isAlone;

    public Attempts(
        final Books books, final Idempotency idempotency, final BareRecords bareRecords, final OpenBatch batch, final Recalls recalls,
        final Confinement confinement, final Lookahead lookahead, final Evaluation evaluation) {
        this.books = books;
        this.records = books.records;
        this.idempotency = idempotency;
        this.bareRecords = bareRecords;
        this.batch = batch;
        this.recalls = recalls;
        this.confinement = confinement;
        this.evaluation = evaluation;
        this.lookahead = lookahead;
    }

    /** Checks a transfer-like command with a new id against the other attempts of its order. */
    public ResultCode check(final UnsafeBuffer buffer, final int offset) {
        final long now = CommandFrame.timestamp(buffer, offset);
        isAlone = false;
        final boolean isPayment = CommandFrame.isPayment(buffer, offset);
        long lo = isPayment ? CommandFrame.referenceLo(buffer, offset) : 0;
        long hi = isPayment ? CommandFrame.referenceHi(buffer, offset) : 0;
        if (!books.rules().has(RuleChange.ONE_ATTEMPT_SUCCEEDS)) {
            return (lo | hi) == 0 || isOpen(decisive(lo, hi, now)) ? ResultCode.OK : tooEarly(buffer, offset);
        }
        final int detail = isPayment ? OpenBatch.NONE : batch.detail(offset);
        if (detail != OpenBatch.NONE) {
            lo = CommandFrame.idLo(buffer, detail);
            hi = CommandFrame.idHi(buffer, detail);
        }
        final int reference = batch.reference(offset);
        final int kept = KeptOutcomes.of(buffer, offset, KeptOutcomes.OUTCOME);
        if (kept == KeptOutcomes.REFUSED) {
            return ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED;
        }
        if (reference == OpenBatch.NONE || kept != KeptOutcomes.NONE) {
            derived.clear();
        } else if (lookahead.numbers().isNew(lookahead.place(), reference)) {
            isAlone = true;
            return ResultCode.OK;
        } else {
            derived.derive(buffer, offset, batch.entry().offset(reference));
            ResultCode code = checkForms(buffer, offset, now);
            code = code == ResultCode.OK ? checkEarlier(buffer, offset, now) : code;
            if (code != ResultCode.OK) {
                return code;
            }
        }
        return checkPrevious(buffer, offset, lo, hi, now);
    }

    /** Returns true if the payment that was checked last certainly has no other record with its number, also no hold. */
    public boolean isAlone() {
        return isAlone;
    }

    /** Returns true if the id of the command that was checked last, and is not alone, follows from its number as that of a payment. */
    public boolean isPaymentOfNumber() {
        return derived.lo(AttemptIds.NEXT) != 0;
    }

    /** Index in the entry of the reference that {@link #check} hashes for a command, or {@link OpenBatch#NONE}. */
    public int checkedReference(final UnsafeBuffer buffer, final int offset) {
        final boolean mayBeDerived = ReferenceIds.mayBeDerived(CommandFrame.idHi(buffer, offset), CommandFrame.idLo(buffer, offset));
        return mayBeDerived && books.rules().has(RuleChange.ONE_ATTEMPT_SUCCEEDS) ? batch.reference(offset) : OpenBatch.NONE;
    }

    /** As {@link #check}, but the command does not become the next attempt of a decline. */
    public boolean passes(final UnsafeBuffer buffer, final int offset) {
        final int before = claimed;
        final ResultCode code = check(buffer, offset);
        claimed = before;
        return code == ResultCode.OK;
    }

    /** Returns true if the later attempt of a payment, which has just passed, follows a decline of each form. */
    public boolean followsOtherForm(final UnsafeBuffer buffer, final int offset) {
        final long now = CommandFrame.timestamp(buffer, offset);
        return CommandFrame.isPayment(buffer, offset) && known(AttemptIds.PREVIOUS, now) != IdIndex.NONE
            && decisive(CommandFrame.referenceLo(buffer, offset), CommandFrame.referenceHi(buffer, offset), now) != IdIndex.NONE;
    }

    /** Ends a chain that was done, or a command alone: its declined attempts have their next one. */
    public void onDone(final UnsafeBuffer buffer, final int last) {
        for (int at = 0; at < claimed; at += CLAIM) {
            follow(at, buffer, last);
        }
        claimed = 0;
    }

    /** Ends a chain that was undone. A command whose id will be used up is a next attempt too, and so is the first leg of its payment. */
    public void onIdUsedUp(final UnsafeBuffer buffer, final int firstLeg, final int command) {
        for (int at = 0; at < claimed; at += CLAIM) {
            if (claims[at] == firstLeg || claims[at] == command) {
                follow(at, buffer, firstLeg);
            }
        }
        claimed = 0;
    }

    /** Ends a chain that has left no trace. */
    public void onUndone() {
        claimed = 0;
    }

    private ResultCode checkForms(final UnsafeBuffer buffer, final int offset, final long now) {
        final int other = known(AttemptIds.OTHER_FORM, now);
        if (!confinement.sees(other)) {
            return ResultCode.OUT_OF_BOUNDS;
        }
        if (other != IdIndex.NONE) {
            return records.isBare(records.at(other)) || idempotency.belongsToOrder(other) ? idempotency.compare(buffer, offset, other)
                : ResultCode.EXISTS_WITH_DIFFERENT_FLAGS;
        }
        final int next = known(AttemptIds.NEXT, now);
        if (next == IdIndex.NONE || (records.marks(records.at(next)) & RecordTable.TOMBSTONE) != 0) {
            return ResultCode.OK;
        }
        final int declined = decisive(CommandFrame.idLo(buffer, offset), CommandFrame.idHi(buffer, offset), now);
        if (declined != IdIndex.NONE && records.isDeclined(records.at(declined)) && confinement.sees(declined)) {
            evaluation.load(records, declined);
            evaluation.leg = leg;
        }
        return ResultCode.ID_ALREADY_FAILED;
    }

    /** Older rules counted the forms of a payment apart, and no attempts of other operations. So any attempt may have been made. */
    private ResultCode checkEarlier(final UnsafeBuffer buffer, final int offset, final long now) {
        if (derived.earlierIds() > 0 && recalls.areLegsMissing()) {
            return ResultCode.LEGS_EXHAUSTED;
        }
        for (int i = 0; i < derived.earlierIds(); i++) {
            derived.earlier(i);
            final int record = known(AttemptIds.EARLIER, now);
            if (record != IdIndex.NONE && !records.isDeclined(records.at(record))) {
                return tooEarly(buffer, offset);
            }
        }
        return ResultCode.OK;
    }

    private ResultCode checkPrevious(final UnsafeBuffer buffer, final int offset, final long lo, final long hi, final long now) {
        final long otherLo = derived.lo(AttemptIds.PREVIOUS);
        final long otherHi = derived.hi(AttemptIds.PREVIOUS);
        if ((lo | hi | otherLo | otherHi) == 0) {
            return ResultCode.OK;
        }
        if ((otherLo | otherHi) != 0 || !isNamedBefore(buffer, offset)) {
            final int named = decisive(lo, hi, now);
            final int other = decisive(otherLo, otherHi, now);
            if (named == IdIndex.NONE ? !isOpen(other) : !isOpen(named) || (other != IdIndex.NONE && !isOpen(other))) {
                return tooEarly(buffer, offset);
            }
            if (!confinement.sees(named) || !confinement.sees(other)) {
                return ResultCode.OUT_OF_BOUNDS;
            }
            if (idempotency.belongsToOrder(named) || idempotency.belongsToOrder(other)) {
                return ResultCode.BELONGS_TO_ORDER;
            }
        }
        claim(offset, lo, hi);
        claim(offset, otherLo, otherHi);
        return ResultCode.OK;
    }

    /** Returns true if the payment before a payment in its chain names the same attempt. That one has passed, perhaps by the other form. */
    private boolean isNamedBefore(final UnsafeBuffer buffer, final int offset) {
        final int before = batch.linkedTo(offset);
        return before != OpenBatch.NONE && CommandFrame.isPayment(buffer, offset) && CommandFrame.isPayment(buffer, before)
            && CommandFrame.referenceLo(buffer, before) == CommandFrame.referenceLo(buffer, offset)
            && CommandFrame.referenceHi(buffer, before) == CommandFrame.referenceHi(buffer, offset);
    }

    private static ResultCode tooEarly(final UnsafeBuffer buffer, final int offset) {
        final ResultCode form = CommandFrame.isPayment(buffer, offset) ? TransferRules.checkForm(buffer, offset) : ResultCode.OK;
        return form == ResultCode.OK ? ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED : form;
    }

    private void claim(final int offset, final long lo, final long hi) {
        if ((lo | hi) != 0) {
            if (claimed == claims.length) {
                claims = Arrays.copyOf(claims, 2 * claimed);
            }
            claims[claimed++] = offset;
            claims[claimed++] = lo;
            claims[claimed++] = hi;
        }
    }

    private void follow(final int claim, final UnsafeBuffer buffer, final int offset) {
        final int record = decisive(claims[claim + 1], claims[claim + 2], CommandFrame.timestamp(buffer, offset));
        if (isOpen(record) && leg == 1) {
            final int declined = declinedLeg(record);
            books.recordBooks.markFollowed(record);
            if (declined != IdIndex.NONE) {
                books.recordBooks.markFollowed(declined);
            }
        } else if (isOpen(record)) {
            bareRecords.recordFollowedDecline(claims[claim + 1], claims[claim + 2], record, leg, buffer, offset);
        }
    }

    /** Returns true if a record is a decline that has no next attempt yet. */
    private boolean isOpen(final int record) {
        return record != IdIndex.NONE && records.isDeclined(records.at(record))
            && (records.words[records.at(record) + RecordTable.REASON] & RecordRows.FOLLOWED) == 0
            && (declinedLeg(record) == IdIndex.NONE || isOpen(declinedLeg(record)));
    }

    /** Record of the later leg that was declined with a payment, or {@link IdIndex#NONE}. The next attempt can name either. */
    private int declinedLeg(final int payment) {
        final int at = records.at(payment);
        final int number = RecordRows.declinedLeg(records.words, at);
        if (number < 2 || !books.rules().has(RuleChange.DECLINE_HAS_ONE_SUCCESSOR)) {
            return IdIndex.NONE;
        }
        final long lo = records.words[at + RecordTable.ID_LO];
        final long hi = records.words[at + RecordTable.ID_HI];
        final int record = books.recordBooks.find(LegIds.legLo(hi, lo, number), LegIds.legHi(hi, lo, number));
        return record != IdIndex.NONE && records.isDeclined(records.at(record))
            && RecordKeys.sequence(records, records.at(record)) == RecordKeys.sequence(records, at) + number - 1
            && RecordRows.declinedLeg(records.words, records.at(record)) == 0 ? record : IdIndex.NONE;
    }

    private int known(final int which, final long now) {
        return (derived.lo(which) | derived.hi(which)) == 0 ? IdIndex.NONE : idempotency.known(derived.lo(which), derived.hi(which), now);
    }

    /**
     * Record that tells what became of an attempt: that of its first leg that is known. Older rules used up only the id of the leg that
     * was declined. Searches the memory up to {@link Payment#MAX_LEGS} times, if the attempt never arrived.
     */
    private int decisive(final long lo, final long hi, final long now) {
        final boolean isStrict = books.rules().has(RuleChange.DECLINE_HAS_ONE_SUCCESSOR);
        for (leg = 1; leg <= (books.hasOlderRecords() ? Payment.MAX_LEGS : 1) && (lo | hi) != 0; leg++) {
            final int record = idempotency.known(LegIds.legLo(hi, lo, leg), LegIds.legHi(hi, lo, leg), now);
            if (record != IdIndex.NONE && (leg == 1 || !isStrict || records.isDeclined(records.at(record)))) {
                return record;
            }
        }
        return IdIndex.NONE;
    }
}
