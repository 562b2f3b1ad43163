package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.cache.Lookahead;
import io.suanpan.engine.ledger.cache.OpenBatch;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.log.Numbering;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.TransferCommandEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rules of the commands that make several legs: {@code pay}, a capture with fees, and the commands on all legs of a payment. Each leg
 * is written as a command of its own, and checked by the rules of that command. If one is declined, all are undone.
 *
 * <p>Leg n has the id {@link LegIds#leg} and the sequence of the command. The legs take the nanoseconds up to its timestamp, which
 * {@link Numbering} has left free.
 */
public final class LegRules {
    private static final int TRANSFER = Operation.TRANSFER.number();
    private static final int HOLD = Operation.HOLD.number();
    private static final int CAPTURE = Operation.CAPTURE.number();
    private static final int REFUND = Operation.REFUND.number();
    private static final int REVERSE = Operation.REVERSE.number();
    private static final int PAY = Operation.PAY.number();

    private final Books books;
    private final RecordTable records;
    private final Idempotency idempotency;
    private final SingleRules singleRules;
    private final RecordWriter recordWriter;
    private final Lookahead lookahead;
    private final OpenBatch batch;
    private final Recalls recalls;
    private final Confinement confinement;
    private final Evaluation evaluation;
    private final SharedFees sharedFees;
    private final LegWalk walk;
    private final FeeAmounts fees;
    private final Legs refunded = new Legs();
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[CommandFrame.BYTES]);
    private final TransferCommandEncoder leg = new TransferCommandEncoder().wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH);
    // For each leg to make, from 1: the leg of the payment on which it acts, and its amount.
    private final int[] targets = new int[Payment.MAX_LEGS + 1];
    private final long[] amounts = new long[Payment.MAX_LEGS + 1];
    /** For each leg from {@link #firstShared} on: the fee of the order that it refunds. */
    private final Leg[] shared = new Leg[Payment.MAX_LEGS + 1];

    private int count;
    private int firstShared;
    /** True if the further legs are fees of a rule that the key's restrictions name. */
    private boolean areFeesFree;
    /** True if the further legs give back the fees of a rule. */
    private boolean returnsFees;

    public LegRules(
        final Books books, final Idempotency idempotency, final SingleRules singleRules, final RecordWriter recordWriter,
        final Lookahead lookahead, final OpenBatch batch, final Recalls recalls, final Confinement confinement, final Evaluation evaluation,
        final SharedFees sharedFees) {
        this.books = books;
        this.records = books.records;
        this.idempotency = idempotency;
        this.singleRules = singleRules;
        this.recordWriter = recordWriter;
        this.lookahead = lookahead;
        this.batch = batch;
        this.recalls = recalls;
        this.confinement = confinement;
        this.evaluation = evaluation;
        this.sharedFees = sharedFees;
        this.walk = new LegWalk(books, idempotency);
        this.fees = new FeeAmounts(books.feeRules);
    }

    /** Checks a command with a new id that {@linkplain CommandFrame#mostLegs can have legs}, and applies it if all checks pass. */
    public ResultCode apply(final UnsafeBuffer buffer, final int offset) {
        final int operation = CommandFrame.operation(buffer, offset);
        final long key = CommandFrame.ruleKey(buffer, offset);
        returnsFees = false;
        if (key != 0) {
            return applyWithFees(buffer, offset, books.feeRules.newest(key));
        }
        count = 1;
        firstShared = Integer.MAX_VALUE;
        final boolean isKnown = walk.start(CommandFrame.referenceLo(buffer, offset), CommandFrame.referenceHi(buffer, offset),
            CommandFrame.timestamp(buffer, offset), null);
        final boolean sharesFees = isKnown && undoesSharingCapture(buffer, offset, operation);
        if (sharesFees || (isKnown && walk.mayGoOn())) {
            if (recalls.areLegsMissing()) {
                return ResultCode.LEGS_EXHAUSTED;
            }
            final int first = walk.at();
            plan(buffer, offset, operation);
            if (sharesFees && !planSharedFees(buffer, offset, first)) {
                return ResultCode.LEGS_EXHAUSTED;
            }
        }
        if (count == 1) {
            return singleRules.apply(buffer, offset, operation);
        }
        if (!batch.take(offset, count - 1)) {
            return ResultCode.LEGS_EXHAUSTED;
        }
        books.begin();
        return end(Operations.isOnOriginal(operation) ? giveBack(buffer, offset) : endHolds(buffer, offset));
    }

    /** Lists the legs on which a command acts. If it does not act on the first one, that one alone decides the result. */
    private void plan(final UnsafeBuffer buffer, final int offset, final int operation) {
        final int first = walk.at();
        targets[1] = 1;
        areFeesFree = confinement.namesRule(RecordRows.rule(records.words, first));
        returnsFees = Operations.isOnOriginal(operation) && RecordRows.rule(records.words, first) != FeeRules.NONE;
        if (operation == REVERSE) {
            planReverse(buffer, offset, first);
        } else if (operation == REFUND) {
            planRefund(CommandFrame.amount(buffer, offset), first);
        } else if (records.isLiveHold(first)) {
            while (walk.next()) {
                if (records.kind(walk.at()) == HOLD && (operation == CAPTURE || !isFreed(walk.at()))) {
                    add(CommandFrame.ALL);
                }
            }
        }
    }

    /** Returns true if a command gives back all that is left of the walk's record, a capture that shares its fees. */
    private boolean undoesSharingCapture(final UnsafeBuffer buffer, final int offset, final int operation) {
        final int first = walk.at();
        if (!Operations.isOnOriginal(operation) || !records.sharesFees(first) || !books.rules().has(RuleChange.CAPTURE_CAN_BE_UNDONE)) {
            return false;
        }
        if (operation == REVERSE) {
            return !records.isDisputed(first) && !isLegByLeg(buffer, offset);
        }
        final long left = Math.max(0, records.words[first + RecordTable.AMOUNT] - records.words[first + RecordTable.REFUNDED]);
        final long named = CommandFrame.amount(buffer, offset);
        return (named == CommandFrame.ALL || named == left) && (left > 0 || !records.isDisputed(first));
    }

    /** Replaces the planned fees of a capture by those that its order must return. Returns false if the command must come again. */
    private boolean planSharedFees(final UnsafeBuffer buffer, final int offset, final int first) {
        final Legs ofOrder = sharedFees.read(first, CommandFrame.timestamp(buffer, offset));
        if (ofOrder == null) {
            return !sharedFees.awaitsHistory();
        }
        final boolean isReversal = CommandFrame.operation(buffer, offset) == REVERSE;
        final long lo = CommandFrame.referenceLo(buffer, offset);
        final long hi = CommandFrame.referenceHi(buffer, offset);
        final int planned = count;
        for (count = 0; count < planned; count++) { // the postings of the sale come first
            final Leg sale = ofOrder.find(LegIds.legLo(hi, lo, targets[count + 1]), LegIds.legHi(hi, lo, targets[count + 1]));
            if (sale.role != Roles.SALE) {
                break;
            }
            sale.due = isReversal || count == 0 ? Math.max(0, sale.left) : amounts[count + 1];
        }
        sharedFees.setDues(isReversal);
        firstShared = count + 1;
        for (int role = Roles.SALE + 1; Roles.isFee(role); role++) {
            for (int i = 0; i < ofOrder.count(); i++) {
                if (ofOrder.get(i).role == role && ofOrder.get(i).due > 0) {
                    shared[++count] = ofOrder.get(i);
                    targets[count] = count;
                }
            }
        }
        return true;
    }

    private void planReverse(final UnsafeBuffer buffer, final int offset, final int first) {
        if ((records.kind(first) != HOLD && !records.isPosting(first)) || isLegByLeg(buffer, offset)) {
            return;
        }
        boolean isAnyOpen = isOpen(first);
        while (walk.next()) {
            isAnyOpen |= isOpen(walk.at());
            if (records.kind(walk.at()) != REFUND || !books.rules().has(RuleChange.CAPTURE_CAN_BE_UNDONE)) { // a fee that has fallen
                add(0);
            }
        }
        count = isAnyOpen ? count : 1;
    }

    /** Returns true if the next command of the chain reverses leg 2: the caller names each leg that it means. */
    private boolean isLegByLeg(final UnsafeBuffer buffer, final int offset) {
        final long lo = CommandFrame.referenceLo(buffer, offset);
        final long hi = CommandFrame.referenceHi(buffer, offset);
        final int next = (CommandFrame.flags(buffer, offset) & TransferFlags.LINKED) == 0 ? OpenBatch.NONE : batch.next(offset);
        return next != OpenBatch.NONE && CommandFrame.operation(buffer, next) == REVERSE
            && CommandFrame.referenceLo(buffer, next) == LegIds.legLo(hi, lo, 2)
            && CommandFrame.referenceHi(buffer, next) == LegIds.legHi(hi, lo, 2);
    }

    private void planRefund(final long named, final int first) {
        final long gross = records.words[first + RecordTable.AMOUNT];
        final long before = Math.min(gross, records.words[first + RecordTable.REFUNDED]);
        final boolean heedsOrder = (records.role(first) != Roles.NONE || records.isDisputed(first) || records.hasWithheldFees(first))
            && books.rules().has(RuleChange.REFUND_HEEDS_ORDER);
        if (!records.isPosting(first) || named > gross - before || (heedsOrder && records.isDisputed(first) && before == gross)) {
            return;
        }
        final long total = named == CommandFrame.ALL ? gross : before + named;
        final int rule = RecordRows.rule(records.words, first);
        if (rule != FeeRules.NONE) {
            fees.calculate(rule, 0, 0, 0);
        }
        refunded.clear();
        refunded.add(records, walk.record(), Roles.SALE).due = total - before;
        while (walk.next()) {
            if (records.isPosting(walk.at())) {
                final int role = records.role(walk.at()) == Roles.NONE ? walk.leg() : records.role(walk.at());
                refunded.add(records, walk.record(), rule != FeeRules.NONE && Roles.isFee(role) ? role : Roles.PASSED_ON);
                add(0);
            }
        }
        refunded.takeTerms(fees);
        refunded.returnFees(total, gross);
        if (books.rules().has(RuleChange.FEES_BLOCK_NOTHING)) {
            refunded.roundUpWhereLacking(total, gross, 0);
        }
        if (heedsOrder && before > 0) {
            refunded.keepWithheldFees(before, total, gross);
        }
        for (int number = 2; number <= count; number++) {
            amounts[number] = refunded.get(number - 1).due;
        }
    }

    private boolean isOpen(final int at) {
        return records.isPosting(at) || records.isLiveHold(at);
    }

    private boolean isFreed(final int hold) {
        return !records.isLiveHold(hold) && records.ended(hold) != ResultCode.HOLD_ALREADY_CAPTURED;
    }

    private void add(final long amount) {
        count++;
        targets[count] = walk.leg();
        amounts[count] = amount;
    }

    /** The last leg goes back first, so each account has again what it has passed on. */
    private ResultCode giveBack(final UnsafeBuffer buffer, final int offset) {
        ResultCode code = ResultCode.OK;
        for (int number = count; number >= 1 && code == ResultCode.OK; number--) {
            code = onLeg(buffer, offset, number, number - 1);
        }
        return code;
    }

    private ResultCode endHolds(final UnsafeBuffer buffer, final int offset) {
        ResultCode code = onLeg(buffer, offset, 1, count - 1);
        evaluation.keep(count - 1);
        for (int number = 2; number <= count && code == ResultCode.OK; number++) {
            code = onLeg(buffer, offset, number, count - number);
        }
        return code == ResultCode.OK ? evaluation.restore() : code;
    }

    private ResultCode onLeg(final UnsafeBuffer buffer, final int offset, final int number, final int earlierNs) {
        write(buffer, offset, number, earlierNs);
        if (number >= firstShared) {
            leg.operation((short) REFUND).referenceLo(shared[number].idLo).referenceHi(shared[number].idHi).amount(shared[number].due)
                .debitAccountId(0).creditAccountId(0).ledger(0).code(0);
        } else if (number > 1) {
            final long lo = CommandFrame.referenceLo(buffer, offset);
            final long hi = CommandFrame.referenceHi(buffer, offset);
            leg.referenceLo(LegIds.legLo(hi, lo, targets[number])).referenceHi(LegIds.legHi(hi, lo, targets[number]))
                .amount(amounts[number]).debitAccountId(0).creditAccountId(0).ledger(0).code(0);
        }
        return applyLeg(number, targets[number], false);
    }

    private ResultCode applyWithFees(final UnsafeBuffer buffer, final int offset, final int rule) {
        final boolean isPay = CommandFrame.operation(buffer, offset) == PAY;
        final ResultCode form = isPay ? TransferRules.checkForm(buffer, offset) : ResultCode.OK;
        if (form != ResultCode.OK) {
            return form;
        }
        if (rule == FeeRules.NONE) {
            return ResultCode.RULE_NOT_FOUND;
        }
        count = 1 + fees.count(rule);
        areFeesFree = confinement.namesRule(rule);
        lookahead.fees(count - 1);
        if (!batch.take(offset, count - 1)) {
            return ResultCode.LEGS_EXHAUSTED;
        }
        books.begin();
        write(buffer, offset, 1, count - 1);
        leg.operation((short) (isPay ? TRANSFER : CAPTURE));
        recordWriter.rule(rule);
        final ResultCode code = applyLeg(1, 1, false);
        recordWriter.rule(FeeRules.NONE);
        return end(code == ResultCode.OK ? takeFees(buffer, offset, rule) : code);
    }

    /** Fees have the ledger and the user data of the first leg, which a capture may have taken from its hold. */
    private ResultCode takeFees(final UnsafeBuffer buffer, final int offset, final int rule) {
        final long[] words = records.words;
        final int first = records.at(recordWriter.last());
        final long dataLo = words[first + RecordTable.USER_DATA_128_LO];
        final long dataHi = words[first + RecordTable.USER_DATA_128_HI];
        final long data64 = words[first + RecordTable.USER_DATA_64];
        final int data32 = records.userData32(first);
        final int ledger = records.ledger(first);
        fees.calculate(rule, evaluation.amount, books.accounts.rows[evaluation.debitRow + AccountTable.ID],
            books.accounts.rows[evaluation.creditRow + AccountTable.ID]);
        evaluation.keep(count - 1);
        ResultCode code = ResultCode.OK;
        leg.operation((short) TRANSFER).ledger(Integer.toUnsignedLong(ledger)).referenceLo(0).referenceHi(0)
            .userData128Lo(dataLo).userData128Hi(dataHi).userData64(data64).userData32(Integer.toUnsignedLong(data32));
        for (int fee = 1; fee < count && code == ResultCode.OK; fee++) {
            number(buffer, offset, fee + 1, count - 1 - fee);
            leg.debitAccountId(fees.payer(fee)).creditAccountId(fees.receiver(fee)).amount(fees.amount(fee)).code(fees.code(fee));
            code = applyLeg(fee + 1, fee + 1, !fees.isOnTop(fee) && books.rules().has(RuleChange.FEES_BLOCK_NOTHING));
        }
        return code == ResultCode.OK ? evaluation.restore() : code;
    }

    /** Writes a leg as a copy of its command. */
    private void write(final UnsafeBuffer buffer, final int offset, final int number, final int earlierNs) {
        frame.putBytes(0, buffer, offset, CommandFrame.BYTES);
        leg.timeoutS(0).ruleKeyHi(0);
        number(buffer, offset, number, earlierNs);
    }

    /** Gives the leg that was written last the id, the flags and the time of a leg of its command. */
    private void number(final UnsafeBuffer buffer, final int offset, final int number, final int earlierNs) {
        final long lo = CommandFrame.idLo(buffer, offset);
        final long hi = CommandFrame.idHi(buffer, offset);
        final int flags = CommandFrame.flags(buffer, offset);
        leg.idLo(LegIds.legLo(hi, lo, number)).idHi(LegIds.legHi(hi, lo, number))
            .flags((number == 1 ? flags : flags & TransferFlags.HAS_REFERENCE) | (number < count ? TransferFlags.MORE_LEGS : 0))
            .timestamp(CommandFrame.timestamp(buffer, offset) - earlierNs);
    }

    private ResultCode applyLeg(final int number, final int named, final boolean isPassedOn) {
        lookahead.leg(number);
        final long lo = CommandFrame.idLo(frame, 0);
        final long hi = CommandFrame.idHi(frame, 0);
        final boolean isTaken = number > 1
            && idempotency.claim(Mixing.mix(lo, hi), lo, hi, CommandFrame.timestamp(frame, 0)) != IdIndex.NONE;
        final ResultCode code = isTaken ? ResultCode.EXISTS_WITH_DIFFERENT_FLAGS
            : number > 1 && !areFeesFree && !confinement.allowsLeg(frame, returnsFees) ? ResultCode.OUT_OF_BOUNDS
            : isPassedOn ? singleRules.applyFee(frame, 0) : singleRules.applyLeg(frame, 0);
        evaluation.leg = code == ResultCode.OK || count == 1 ? 0 : named;
        return code;
    }

    private ResultCode end(final ResultCode code) {
        if (code == ResultCode.OK) {
            books.commit();
            evaluation.hasLegs = true;
        } else {
            books.rollback();
        }
        return code;
    }
}
