package io.suanpan.engine.model;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderEvent.Kind;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.wire.OrderFrames;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One call on an order, evaluated as docs/reference/orders.md says. */
final class ModelOrderCall {
    private static final int MOST_STEPS = 1_000;
    private static final int MOST_DISPUTES = 16;
    private static final int MOST_LEGS = 220;

    private final ModelState state;
    private final Stamped stamped;
    private final Command command;
    private final OrderTerms terms;
    private final ModelOrder order;
    private final boolean isPayment;

    private ModelFeeRules.Version rule;
    private List<ModelMove> moves = List.of();
    private long amount;
    /** Fees on top that a failure leaves overpaid, or that a reversal returns. */
    private long onTop;
    private int timeoutS;
    private int attempt;
    private boolean isForced;
    private Figures figures;
    /** Decline by an account; null = there was none. */
    private Result declined;

    ModelOrderCall(final ModelState state, final Stamped stamped) {
        this.state = state;
        this.stamped = stamped;
        command = stamped.command();
        terms = command.order();
        order = new ModelOrder(new ModelNumber(state, terms.scope(), terms.number(), stamped.timestamp()), command.operation());
        isPayment = command.operation() == Operation.PAY_ORDER;
        rule = isPayment ? state.feeRules().find(command.rule(), 0) : order.rule();
        amount = Math.max(0, command.amount());
        timeoutS = command.timeoutS();
        attempt = Math.max(1, terms.attempt());
    }

    Result read() {
        if (order.state() != null && order.isGuessed() && !order.adoptCapture()) {
            return stamped.decline(ResultCode.ORDER_NEEDS_IDS);
        }
        return ModelOrderAnswers.of(stamped, order, order.state() == null ? ResultCode.NOT_FOUND : ResultCode.OK, order.opening(), false);
    }

    /** A chain that a call breaks has no figures of payees. */
    Result apply(final ModelLegs legs, final boolean endsChain) {
        final Result answer = decide(legs, endsChain);
        final boolean showsPayees = state.rules() >= 8 && answer.order() != null && (!endsChain || answer.code() == ResultCode.OK);
        return showsPayees ? ModelOrderAnswers.withPayees(answer, new ModelOrder(order.number(), command.operation())) : answer;
    }

    private Result decide(final ModelLegs legs, final boolean endsChain) {
        final ResultCode ofState = ModelStateTable.refusal(command, order);
        final ModelNote last = last();
        if (state.rules() >= 8 && order.state() == null
            && terms.scope().matches("(?=.*[A-F])\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            return refuse(ResultCode.SCOPE_MUST_BE_LOWERCASE);
        }
        if (ofState == ResultCode.ORDER_NOT_FOUND) {
            return refuse(ofState);
        }
        if (order.state() == null && state.records().isOutOfTime(order.number().id(ModelNumber.ENTRY, 1), stamped.timestamp())) {
            return refuse(ResultCode.ID_EXPIRED);
        }
        if (state.rules() >= 8 && order.isMade() && !order.hasEventOfCall()) {
            return refuse(ResultCode.ORDER_NEEDS_IDS);
        }
        if (isFailure() && (terms.attempt() == 0 ? order.made(terms.stepNumber(), subjectKind()).size() > 1 : mayMeanCancellation())) {
            return refuse(ResultCode.ATTEMPT_MUST_BE_NAMED);
        }
        if (kind() == Kind.REVERSAL && terms.attempt() == 0 && order.opening() != null && order.opening().event().attempt() > 1) {
            return refuse(ResultCode.ATTEMPT_MUST_BE_NAMED);
        }
        if (last != null && last.isOutcome() && attempt < last.event().attempt()) {
            return refuse(ResultCode.OUTCOME_CHANGED);
        }
        if (isRepeat(last, ofState) && isOtherAttempt(last)) {
            return refuse(attempt > last.event().attempt() ? ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED : ResultCode.ATTEMPT_REPLACED);
        }
        if (isRepeat(last, ofState)) {
            return repeat(last, endsChain);
        }
        if (isAfterSecondSale() && !order.wasAuthorized()) {
            return refuse(ResultCode.CAPTURE_NEEDS_NEW_ORDER);
        }
        if (ofState == ResultCode.ORDER_CANCELLED || order.needsIds()) {
            return refuse(ofState == ResultCode.ORDER_CANCELLED ? ofState : ResultCode.ORDER_NEEDS_IDS);
        }
        final boolean countsCancellations = kind() == Kind.CANCELLATION && state.rules() >= 7;
        final int next = countsCancellations ? order.nextCancellation() : last == null ? 1 : order.lastAttempt(last) + 1;
        if (countsCancellations && attempt < next) {
            return repeatOvertakenCancellation(endsChain);
        }
        final boolean isCounted = hasAttempts() || kind() == Kind.CANCELLATION;
        if (isCounted && attempt < next) {
            final ResultCode failure = isPayment ? ResultCode.AUTHORIZATION_FAILED
                : kind() == Kind.CAPTURE ? ResultCode.CAPTURE_FAILED : ResultCode.REFUND_FAILED;
            return ModelOrderAnswers.of(stamped, order, last.isDone() ? failure : last.event().result(), last, true);
        }
        if (isCounted && attempt > next) {
            return refuse(ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED);
        }
        if (state.rules() >= 7 && (!isFact() || (kind() == Kind.REFUND && !stamped.has(OrderFrames.INCLUDES_FEES))) && mayBeOldCopy()) {
            final ResultCode code = ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED;
            return ModelOrderAnswers.of(stamped, order, code, note(code, Id128.ZERO), false, false);
        }
        if (kind() == Kind.CAPTURE && isFact()) {
            order.resume();
            rule = order.rule();
        }
        if (!isPayment && unclear() != null) {
            return refuse(unclear());
        }
        final ResultCode wrong = ofState == null || ofState == ResultCode.EXCEEDS_ORIGINAL_AMOUNT ? plan() : ofState;
        assertTrue(ofState == null || wrong == ofState || wrong == ResultCode.PARTY_NOT_FOUND, "the table of states");
        final ResultCode code = wrong != null ? wrong : checkAccounts();
        if (state.rules() >= 5 && declined != null) {
            searchAvailable();
        }
        return endsChain && code != null ? refuse(code) : write(code != null ? code : checkRoom(legs));
    }

    /** Returns true for the channel's capture of an order of which several attempts were made. */
    private boolean isAfterSecondSale() {
        return kind() == Kind.CAPTURE && isFact() && !order.needsIds()
            && order.events().stream().filter(event -> event.isAttemptToPay() && event.isDone()).count() > 1;
    }

    /** Why a new fact has no single meaning; null = it has. */
    private ResultCode unclear() {
        if (state.rules() < 8 || !isFact() || isFailure() || command.operation() == Operation.CLOSE_DISPUTE) {
            return null;
        }
        final boolean isSaid = kind() == Kind.DISPUTE ? command.amount() != CommandFrame.ALL
            : command.amount() == CommandFrame.ALL || stamped.has(OrderFrames.INCLUDES_FEES) || stamped.has(OrderFrames.EXCLUDES_FEES);
        return ModelChecks.first(
            when(isPayment ? payers().size() > 1 : command.debitAccountId() == 0 && order.hasHadSeveralPayers(),
                ResultCode.PAYER_MUST_BE_NAMED),
            when(!isSaid && fees().anyMatch(Fee::onTop), ResultCode.AMOUNT_IS_AMBIGUOUS));
    }

    // Repeats

    private boolean isOtherAttempt(final ModelNote last) {
        final boolean isOnlyCancellation = kind() == Kind.CANCELLATION
            && order.events().stream().filter(note -> note.isDone(Kind.CANCELLATION)).count() == 1;
        return state.rules() >= 8 && (hasAttempts() || kind() == Kind.CANCELLATION) && !order.hasEnded(last)
            && (attempt > last.event().attempt() || (attempt < last.event().attempt() && !isOnlyCancellation));
    }

    private boolean mayMeanCancellation() {
        final ModelNote named = subject();
        return state.rules() == 7 && named != null && named.isDone(Kind.REFUND)
            && order.made(terms.stepNumber(), Kind.REFUND).stream().dropWhile(made -> !made.equals(named))
                .filter(made -> made.isDone(Kind.CANCELLATION) && order.lastOwnAttempt(made) >= attempt)
                .anyMatch(made -> !order.hasEnded(made) || !order.hasEnded(named));
    }

    private boolean mayBeOldCopy() {
        return switch (kind()) {
            case AUTHORIZATION -> order.isLikeOldAuthorization(command);
            case CANCELLATION -> order.hasOldCancellation();
            case RAISE, REFUND -> order.made(terms.stepNumber(), kind()).stream()
                .anyMatch(made -> made.isDone(kind()) && order.isOld(made) && differenceOfStep(made) == null);
            default -> false;
        };
    }

    private Result repeat(final ModelNote last, final boolean endsChain) {
        final ResultCode difference = isPayment ? differenceOfPayment() : differenceOfStep(last);
        if (difference != null) {
            return refuse(difference);
        }
        final ResultCode code = order.repeat(last, attempt);
        final boolean isShort = code == ResultCode.EXISTS && attempt > last.event().attempt() && order.isShort(last);
        return replay(isShort ? ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED : code, last, endsChain);
    }

    private Result replay(final ResultCode code, final ModelNote last, final boolean endsChain) {
        final Result answer = ModelOrderAnswers.of(stamped, order, code, last, true);
        if (code == ResultCode.EXISTS && !endsChain && attempt > order.lastOwnAttempt(last) && order.canEnd(last)) {
            new ModelOrderRecords(order, stamped, rule).repeat(last, attempt);
        }
        return answer;
    }

    private Result repeatOvertakenCancellation(final boolean endsChain) {
        final ModelNote last = order.events().stream().filter(note -> note.isDone(Kind.CANCELLATION)).reduce((one, later) -> later)
            .orElseThrow();
        if (!order.hasEnded(last) && order.takenByDisputes() > 0) {
            return refuse(ResultCode.ORDER_DISPUTED);
        }
        final boolean holds = !order.hasEnded(last)
            && order.postings().stream().allMatch(leg -> leg.role() == ModelMove.DISPUTE_FEE || leg.left() == 0);
        return replay(holds ? ResultCode.EXISTS : ResultCode.REFUND_FAILED, last, endsChain);
    }

    private ModelNote last() {
        return switch (command.operation()) {
            case PAY_ORDER -> order.opening();
            case CANCEL_ORDER -> order.cancellation() == null ? order.failedCancellation() : order.cancellation();
            case REFUND_ORDER -> order.lastRefund(command);
            case CLOSE_DISPUTE, FAIL_ORDER, FAIL_REFUND, FAIL_CAPTURE, FAIL_CANCELLATION -> subject() == null ? null : order.end(subject());
            default -> order.last(terms.stepNumber(), kind());
        };
    }

    private boolean isRepeat(final ModelNote last, final ResultCode ofState) {
        if (isPayment || kind() == Kind.CANCELLATION) {
            return ofState == ResultCode.EXISTS && !(isPayment && order.needsIds());
        }
        return last != null && (last.isOutcome() ? attempt == last.event().attempt()
            : !order.hasEnded(last) || (last.isDone(Kind.RAISE) && attempt <= order.lastAttempt(last)));
    }

    /** Dispute, refund or authorization that a fact is about; null = it was not made. */
    private ModelNote subject() {
        return order.failing(terms.stepNumber(), subjectKind(), isFailure() ? terms.attempt() : 0);
    }

    private Kind subjectKind() {
        return switch (kind()) {
            case REFUND_FAILED -> Kind.REFUND;
            case AUTHORIZATION_FAILED -> Kind.AUTHORIZATION;
            case CAPTURE_FAILED -> Kind.CAPTURE;
            default -> Kind.DISPUTE;
        };
    }

    private ResultCode differenceOfPayment() {
        final List<Party> payers = order.parties(ModelMove::debit, false);
        final List<Party> payees = order.parties(ModelMove::credit, false);
        return ModelChecks.first(
            when(kind() != order.opening().event().kind(), ResultCode.EXISTS_WITH_DIFFERENT_FLAGS),
            when(!accounts(payers).equals(accounts(payers())), ResultCode.EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID),
            when(!accounts(payees).equals(accounts(payees())), ResultCode.EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID),
            when(stamped.has(OrderFrames.INCLUDES_FEES) ? command.amount() != paidWithFees()
                : !shares(payers).equals(shares(payers())) || !shares(payees).equals(shares(payees())),
                ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT),
            when(order.rule() == null ? !command.rule().isEmpty() : !order.rule().isNamed(command.rule()),
                ResultCode.EXISTS_WITH_DIFFERENT_RULE),
            when(kind() == Kind.AUTHORIZATION && command.timeoutS() != order.first().content().timeoutS(),
                ResultCode.EXISTS_WITH_DIFFERENT_TIMEOUT),
            when(command.code() != 0 && command.code() != order.code(), ResultCode.EXISTS_WITH_DIFFERENT_CODE),
            when(!terms.metadata().equals(order.metadata()), ResultCode.EXISTS_WITH_DIFFERENT_METADATA));
    }

    private long paidWithFees() {
        return (order.holds().isEmpty() ? order.postings() : order.holds()).stream()
            .filter(leg -> leg.isSale() || new ModelFacts(order).isOnTop(leg)).mapToLong(leg -> leg.target().content().amount()).sum();
    }

    /** Payer that a step names; 0 = none, or the only one. */
    private long otherPayer(final Command step) {
        return state.rules() >= 8 && accounts(order.parties(ModelMove::debit, false)).equals(Set.of(step.debitAccountId())) ? 0
            : step.debitAccountId();
    }

    private ResultCode differenceOfStep(final ModelNote first) {
        final boolean isReported = kind() == Kind.REFUND || kind() == Kind.CAPTURE;
        final boolean isSameAmount = (isReported && stamped.has(OrderFrames.INCLUDES_FEES))
            ? command.amount() == first.event().amount() + new ModelFacts(order).movedOnTop(first)
                || (command.amount() == first.event().amount() && !(kind() == Kind.REFUND ? new ModelFacts(order).refundsFirstPayer(command)
                    : new ModelFacts(order).chargesFirstPayer(command)))
            : (command.amount() == first.call().amount()
                && !(isReported && stamped.has(OrderFrames.EXCLUDES_FEES) && first.has(OrderFrames.INCLUDES_FEES)))
                || (command.amount() == first.event().amount() && !(kind() == Kind.REVERSAL && stamped.has(OrderFrames.INCLUDES_FEES)));
        final int ignored = (isReported ? OrderFrames.BY_CHANNEL | OrderFrames.INCLUDES_FEES : 0)
            | (first.isOutcome() ? 0 : OrderFrames.EXCLUDES_FEES);
        return ModelChecks.first(
            when(kind() != first.event().kind() || ((command.flags() ^ first.call().flags()) & ~ignored) != 0
                || (kind() == Kind.REVERSAL && attempt != first.event().attempt()),
                ResultCode.EXISTS_WITH_DIFFERENT_FLAGS),
            when(!isSameAmount || terms.fee() != first.call().order().fee()
                || !shares(terms.payees()).equals(shares(first.call().order().payees())), ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT),
            when(otherPayer(command) != otherPayer(first.call()), ResultCode.EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID),
            when(command.creditAccountId() != first.call().creditAccountId() || terms.stepPayee() != first.call().order().stepPayee(),
                ResultCode.EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID),
            when(command.timeoutS() != first.call().timeoutS(), ResultCode.EXISTS_WITH_DIFFERENT_TIMEOUT),
            when(!terms.metadata().equals(first.call().order().metadata()), ResultCode.EXISTS_WITH_DIFFERENT_METADATA));
    }

    // New calls

    /** Finds the amount and the moves; null = nothing is wrong. */
    private ResultCode plan() {
        final ModelOrderMoves planner = new ModelOrderMoves(state, rule, isFact());
        if (kind() == Kind.REVERSAL && irreversible() != null) {
            return irreversible();
        }
        if (!isPayment && !hasNamedParties()) {
            return isAfterSecondSale() ? ResultCode.CAPTURE_NEEDS_NEW_ORDER : ResultCode.PARTY_NOT_FOUND;
        }
        if (state.rules() >= 8 && isAfterSecondSale()
            && order.mayMeanOtherAuthorization(command.debitAccountId(), terms.stepPayee(), command.amount() != CommandFrame.ALL)) {
            return ResultCode.CAPTURE_NEEDS_NEW_ORDER;
        }
        return switch (command.operation()) {
            case PAY_ORDER -> planPayment(planner);
            case RAISE_ORDER -> planRaise(planner);
            case FAIL_ORDER, FAIL_REFUND, FAIL_CANCELLATION -> planFailure();
            case FAIL_CAPTURE, REVERSE_ORDER -> planReversal();
            case CAPTURE_ORDER -> planCapture(planner);
            case REFUND_ORDER, DISPUTE_ORDER -> planReturn(planner);
            case CLOSE_DISPUTE -> planClose();
            default -> {
                if (order.takenByDisputes() > 0) { // of a forgotten payment
                    yield ResultCode.ORDER_DISPUTED;
                }
                attempt = state.rules() >= 8 ? attempt : state.rules() == 7 ? Math.max(attempt, order.lastRepeatOfOwnRefund() + 1) : 1;
                amount = order.left() + order.reserved();
                moves = planner.cancel(order);
                yield null;
            }
        };
    }

    private ResultCode planPayment(final ModelOrderMoves planner) {
        final List<Party> parties = Stream.concat(payers().stream(), payees().stream()).toList();
        final ResultCode wrong = ModelChecks.first(
            when(accounts(parties).size() < parties.size(), ResultCode.ACCOUNTS_MUST_BE_DIFFERENT),
            when(!exist(payers()), ResultCode.DEBIT_ACCOUNT_NOT_FOUND), when(!exist(payees()), ResultCode.CREDIT_ACCOUNT_NOT_FOUND),
            when(rule == null && !command.rule().isEmpty(), ResultCode.RULE_NOT_FOUND));
        if (wrong != null) {
            return wrong;
        }
        final ResultCode unfit = ModelChecks.first(
            when(Stream.concat(accounts(parties).stream(), fees().map(Fee::creditAccountId))
                .anyMatch(id -> state.account(id).ledger() != ledger()), ResultCode.ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER),
            when(ModelHold.dueNs(stamped.timestamp(), command.timeoutS()) < 0, ResultCode.OVERFLOWS_TIMEOUT), unclear());
        if (unfit != null) {
            return unfit;
        }
        final boolean includesFees = stamped.has(OrderFrames.INCLUDES_FEES);
        amount = includesFees ? planner.saleIn(order, command.debitAccountId(), amount) : amount;
        moves = planner.pay(paymentKind(), payers(), payees(), Math.max(1, command.code()),
            includesFees ? command.amount() - amount : null);
        isForced = stamped.has(OrderFrames.BY_CHANNEL);
        return null;
    }

    /** Why the order has nothing that a reversal can mean; null = it has. */
    private ResultCode irreversible() {
        final boolean frees = stamped.has(OrderFrames.AUTHORIZE);
        final int last = order.opening().event().attempt();
        return ModelChecks.first(when(attempt < last, ResultCode.ATTEMPT_REPLACED),
            when(frees && (attempt > last || order.openHolds().isEmpty()), ResultCode.ORDER_NOT_AUTHORIZED),
            when(!frees && (attempt > last || order.postings().isEmpty() || order.isTakenBack()), ResultCode.ORDER_NOT_PAID),
            when(!frees && !order.first().isOfCall(), ResultCode.ORDER_NEEDS_IDS));
    }

    private ResultCode planReversal() {
        final ModelReversal reversal = new ModelReversal(order, command);
        if (kind() == Kind.REVERSAL) {
            amount = command.amount() == CommandFrame.ALL ? reversal.all() : amount;
            if (amount == 0 || amount > reversal.most()) {
                return exceeds(stamped.has(OrderFrames.AUTHORIZE) ? ResultCode.EXCEEDS_HOLD_AMOUNT : ResultCode.EXCEEDS_ORIGINAL_AMOUNT,
                    reversal.most());
            }
            reversal.reverse(amount);
        } else {
            final ModelNote capture = subject();
            if (capture == null) {
                return ResultCode.CAPTURE_NOT_FOUND;
            }
            attempt = capture.event().attempt();
            amount = capture.event().amount();
            if (order.isReversedAfter(capture) || !reversal.fail(capture)) {
                return exceeds(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, reversal.paid());
            }
        }
        amount = reversal.due(ModelMove::isSale);
        onTop = reversal.due(new ModelFacts(order)::isOnTop);
        isForced = true;
        moves = reversal.moves();
        final long newFees = moves.stream().filter(move -> move.kind() == Operation.TRANSFER).count();
        return when((kind() == Kind.REVERSAL && isFull())
            || (newFees > 0 && order.holds().size() + order.postings().size() + newFees > MOST_LEGS), ResultCode.STEPS_EXHAUSTED);
    }

    private ResultCode planCapture(final ModelOrderMoves planner) {
        final long reserved = order.holds().stream().filter(hold -> hold.isNamedBy(command)).mapToLong(order::left).sum();
        final boolean isFact = stamped.has(OrderFrames.BY_CHANNEL);
        final List<ModelMove> named = order.holds().stream().filter(hold -> hold.isNamedBy(command)).toList();
        final boolean isLate = isFact && named.stream().noneMatch(order.openHolds()::contains);
        amount = command.amount() != CommandFrame.ALL ? amount : isLate ? named.stream().mapToLong(order::freed).sum() : reserved;
        if (isFact && order.captured() + order.reserved() + Math.max(0, amount - reserved) < 0) {
            return ResultCode.OVERFLOWS_DEBITS;
        }
        if (isFact && named.isEmpty()) {
            return ResultCode.ORDER_NOT_AUTHORIZED;
        }
        if (amount > reserved && !isFact) {
            return exceeds(ResultCode.EXCEEDS_HOLD_AMOUNT, reserved);
        }
        if (stamped.has(OrderFrames.INCLUDES_FEES) && new ModelFacts(order).chargesFirstPayer(command)) {
            amount = state.rules() >= 8 ? new ModelSurcharges(order).saleIn(amount)
                : planner.saleIn(order, order.holds().get(0).debit(), amount);
        }
        moves = planner.capture(order, command, amount, !stamped.has(TransferFlags.NOT_FINAL) || amount >= reserved);
        isForced = isFact || moves.stream().anyMatch(move -> move.kind() == Operation.REFUND);
        final boolean isCart = state.rules() >= 8 && order.parties(ModelMove::credit, false).size() > 1;
        final long spared = isCart && !isFact && stamped.has(TransferFlags.NOT_FINAL) && amount < reserved
            ? 1 + fees().count() * order.openHolds().stream().filter(ModelMove::isSale).count() : 0;
        final long ofHolds = (isCart ? order.openHolds() : order.holds()).size() + spared;
        return ModelChecks.first(when(moves.stream().noneMatch(ModelMove::isSale), ResultCode.ORDER_NOT_AUTHORIZED),
            when(isFull() || ofHolds + order.postings().size() + moves.size() > MOST_LEGS, ResultCode.STEPS_EXHAUSTED));
    }

    private ResultCode planRaise(final ModelOrderMoves planner) {
        final ModelMove raised = order.openHolds().stream().filter(hold -> hold.isNamedBy(command)).findFirst().orElse(null);
        final boolean isFixed = state.rules() >= 8 && fees().anyMatch(Fee::onTop) && (!order.postings().isEmpty() || order.isPartlyFreed());
        if (raised != null && isFixed && amount > 0) {
            return ResultCode.SURCHARGE_IS_FIXED;
        }
        if (raised == null || order.amount() + amount < 0) {
            return raised == null ? ResultCode.ORDER_NOT_AUTHORIZED : ResultCode.OVERFLOWS_DEBITS;
        }
        moves = isFixed ? new ArrayList<>(List.of(raised.again(Operation.INCREMENT, 0))) : planner.raise(order, raised, amount);
        final long newHolds = newHolds();
        final long expiryNs = state.records().live(raised.target().id()).expiryNs();
        if (timeoutS == 0 && newHolds > 0 && expiryNs != 0) {
            timeoutS = (int) -Math.floorDiv(stamped.timestamp() - expiryNs, 1_000_000_000L);
        }
        moves.addAll(order.openHolds().stream()
            .filter(hold -> timeoutS != 0 && moves.stream().noneMatch(move -> hold.target().equals(move.target())))
            .map(hold -> hold.again(Operation.INCREMENT, 0)).toList());
        return ModelChecks.first(when(ModelHold.dueNs(stamped.timestamp(), timeoutS) < 0, ResultCode.OVERFLOWS_TIMEOUT),
            when(isFull() || order.holds().size() + order.postings().size() + newHolds > MOST_LEGS, ResultCode.STEPS_EXHAUSTED));
    }

    private ResultCode planFailure() {
        final ModelNote failed = subject();
        final boolean isLast = failed != null && failed.equals(order.opening());
        if (failed == null || (isLast && order.openHolds().isEmpty() && !order.hasEnded(failed))) {
            return kind() == Kind.REFUND_FAILED ? ResultCode.REFUND_NOT_FOUND : ResultCode.ORDER_NOT_AUTHORIZED;
        }
        attempt = failed.event().attempt();
        isForced = true;
        if (kind() == Kind.REFUND_FAILED) {
            moves = new ModelFacts(order).failRefund(failed);
            amount = moves.stream().filter(ModelMove::isSale).mapToLong(ModelMove::amount).sum();
            onTop = state.rules() >= 8 ? 0
                : new ModelOrderMoves(state, rule, true).overpaid(order, moves, failed.has(OrderFrames.KEEP_FEES) ? 0 : amount);
            final boolean isCountedOn = state.rules() >= 6 && !failed.has(OrderFrames.KEEP_FEES)
                && (order.standingCaptures().anyMatch(note -> note.event().timestamp() > failed.event().timestamp()) || order.undone() > 0
                    || (order.standingCaptures().count() > 1 && order.knowsFeesByPayee()))
                && order.events().stream().noneMatch(note -> note.isDone(Kind.CANCELLATION) && !order.hasEnded(note));
            final List<ModelMove> all = isCountedOn ? new ModelOrderMoves(state, rule, isFact()).failRefund(order, moves, amount) : moves;
            moves = order.holds().size() + order.postings().size() + all.size() > MOST_LEGS ? moves : all;
            moves = order.isMade() ? moves : List.of(); // before version 6, of a forgotten payment
            return when(amount == 0 && (state.rules() < 7 || moves.stream().noneMatch(new ModelFacts(order)::isOnTop)),
                ResultCode.REFUND_NOT_FOUND);
        } else if (isLast) {
            amount = order.reserved();
            moves = order.openHolds().stream().map(hold -> hold.again(Operation.RELEASE, order.left(hold))).toList();
        }
        return null;
    }

    private ResultCode planReturn(final ModelOrderMoves planner) {
        long onTopLeft = new ModelFacts(order).returnable(command).stream().mapToLong(ModelMove::left).sum();
        for (final Party share : terms.payees()) {
            if (!accounts(order.parties(ModelMove::credit, false)).contains(share.account())) {
                return ResultCode.PARTY_NOT_FOUND;
            }
            final long left = new ModelFacts(order).mostOf(command, share.account());
            final long ofFees = new ModelFacts(order).isPaidByFirstPayer(command, share.account()) ? onTopLeft : 0;
            if (share.amount() - left > ofFees) {
                return exceeds(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, left + ofFees);
            }
            onTopLeft -= Math.max(0, share.amount() - left);
        }
        final long most = new ModelFacts(order).most(command);
        amount = command.amount() == CommandFrame.ALL ? new ModelFacts(order).all(command) : amount;
        if (amount > most || amount == 0) {
            return exceeds(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, most);
        }
        isForced = kind() == Kind.DISPUTE || stamped.has(OrderFrames.BY_CHANNEL);
        onTop = kind() == Kind.REFUND && !isFull() ? new ModelFacts(order).partOnTop(command) : 0;
        amount -= onTop;
        moves = kind() == Kind.DISPUTE ? new ModelFacts(order).dispute(command, amount) : planner.refund(order, command, amount, onTop);
        if (isFull() || terms.fee() == 0) {
            return when(isFull(), ResultCode.STEPS_EXHAUSTED);
        }
        return planFeeOfDispute();
    }

    private ResultCode planFeeOfDispute() {
        final long payee = order.postings().stream().filter(leg -> leg.isNamedBy(command)).findFirst().orElseThrow().credit();
        final ModelAccount receiver = state.account(
            command.creditAccountId() != 0 ? command.creditAccountId() : fees().findFirst().map(Fee::creditAccountId).orElse(0L));
        if (receiver == null) {
            return ResultCode.ACCOUNT_NOT_FOUND;
        }
        final Map<Long, Long> taken = new LinkedHashMap<>();
        moves.stream().filter(move -> move.debit() != receiver.id()).forEach(move -> taken.merge(move.debit(), move.amount(), Long::sum));
        if (state.rules() >= 8 && order.postings().size() + taken.size() > Payment.MAX_LEGS) {
            return ResultCode.STEPS_EXHAUSTED;
        }
        if (state.rules() < 7 || taken.isEmpty()
            || (state.rules() == 7 && taken.size() > 1 && order.holds().size() + order.postings().size() + taken.size() > MOST_LEGS)) {
            taken.clear();
            taken.put(payee, 1L);
        }
        final Iterator<Long> shares = ModelMove.divide(terms.fee(), List.copyOf(taken.values())).iterator();
        taken.keySet().stream().map(payer -> new ModelMove(Operation.TRANSFER, ModelMove.DISPUTE_FEE, payer, receiver.id(), shares.next(),
            fees().findFirst().map(Fee::code).orElse(order.code()), null)).filter(move -> move.amount() > 0).forEachOrdered(moves::add);
        return ModelChecks.first(when(taken.containsKey(receiver.id()), ResultCode.ACCOUNTS_MUST_BE_DIFFERENT),
            when(receiver.ledger() != ledger(), ResultCode.ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER));
    }

    private ResultCode planClose() {
        final ModelNote dispute = order.last(terms.stepNumber(), Kind.DISPUTE);
        if (dispute == null || !dispute.isDone()) {
            return ResultCode.DISPUTE_NOT_FOUND;
        }
        amount = amount == 0 ? dispute.event().amount() : amount;
        if (amount > dispute.event().amount()) {
            return exceeds(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, dispute.event().amount());
        }
        final long won = kind() == Kind.DISPUTE_WON ? amount : 0;
        final long changes = order.events().stream().filter(ModelNote::isOutcome).count()
            - order.disputes().filter(one -> order.end(one) != null).count();
        isForced = state.rules() >= 6 || (order.end(dispute) != null && won <= order.won(dispute));
        moves = order.isMade() ? new ModelFacts(order).close(dispute, won, stamped.has(OrderFrames.RETURN_FEE)) : List.of();
        return when(order.end(dispute) != null && changes == MOST_DISPUTES, ResultCode.STEPS_EXHAUSTED);
    }

    private boolean hasNamedParties() {
        return (command.debitAccountId() == 0 || accounts(order.parties(ModelMove::debit, false)).contains(command.debitAccountId()))
            && (terms.stepPayee() == 0 || accounts(order.parties(ModelMove::credit, false)).contains(terms.stepPayee()));
    }

    /** Null = no account refuses the moves. */
    private ResultCode checkAccounts() {
        declined = new ModelNetChecks(state, moves).check(stamped, isForced, state.rules() >= 7 && isFact());
        if (declined == null && !isFact()) {
            declined = new ModelNetChecks(state, moves).checkUnreserved(stamped);
        }
        if (declined != null) {
            figures = declined.figures();
            return declined.code();
        }
        return when(!state.records().hasRoomForHolds((int) newHolds()), ResultCode.HOLDS_EXHAUSTED);
    }

    /** Bisects, and tries the figure of the account and the amount above it first. */
    private void searchAvailable() {
        if (figures == null || declined.code() == ResultCode.EXCEEDS_VELOCITY_COUNT || amount == 0 || !hasAttempts()
            || !terms.payees().isEmpty()) {
            return;
        }
        final long guess = figures.available();
        long low = 0;
        long high = amount;
        while (high - low > 1) {
            final long next = guess > low && guess < high ? guess : guess == low ? low + 1 : low + (high - low) / 2;
            final ModelOrderCall other = new ModelOrderCall(state, stamped.with(command.toBuilder().amount(next).build()));
            if (other.plan() == null && other.checkAccounts() == null) {
                low = next;
            } else {
                high = next;
            }
        }
        figures = new Figures(low, figures.limit());
        declined = stamped.decline(declined.code(), amount, figures);
    }

    private long newHolds() {
        return moves.stream().filter(move -> move.kind() == Operation.HOLD).count();
    }

    private ResultCode checkRoom(final ModelLegs legs) {
        final Id128 id = id();
        if (IntStream.rangeClosed(1, moves.size()).mapToObj(leg -> order.number().known(LegIds.leg(id, leg)))
            .anyMatch(record -> record != null && !record.has(ModelRecord.TOMBSTONE))) {
            return ResultCode.ORDER_NEEDS_IDS;
        }
        return moves.isEmpty() || legs.take(moves.size()) ? ResultCode.OK : ResultCode.LEGS_EXHAUSTED;
    }

    private Result write(final ResultCode code) {
        final boolean isKept = code.isTransient() && hasAttempts() && order.state() != OrderState.CANCELLED;
        if (code != ResultCode.OK && !isKept) {
            return refuse(code);
        }
        moves = isKept ? List.of() : moves;
        final ModelNote note = note(code, isFirstAttempt() || !moves.isEmpty() ? id() : Id128.ZERO);
        final ModelOrderRecords records = new ModelOrderRecords(order, stamped, rule);
        if (!isFirstAttempt()) {
            records.step(note, moves, timeoutS);
        } else if (isKept) {
            final boolean keepsTerms = state.rules() >= 7 && code == ResultCode.CREDIT_ACCOUNT_FROZEN
                && payers().size() + payees().size() == 2;
            records.decline(Command.of(paymentKind()).id(id()).debitAccountId(payers().get(0).account())
                .creditAccountId(payees().get(0).account()).amount(amount).ledger(ledger()).code(Math.max(1, command.code()))
                .ruleVersion(keepsTerms ? 1 + (rule == null ? 0 : rule.row()) : 0),
                declined == null ? stamped.decline(code) : declined);
        } else {
            records.pay(id(), moves);
        }
        return ModelOrderAnswers.of(stamped, new ModelOrder(order.number(), command.operation()), code, note, false);
    }

    private Result refuse(final ResultCode code) {
        return ModelOrderAnswers.of(stamped, new ModelOrder(order.number(), command.operation()), code, note(code, Id128.ZERO), false);
    }

    private ModelNote note(final ResultCode code, final Id128 id) {
        final boolean isRefund = kind() == Kind.REFUND && code == ResultCode.OK && state.rules() >= 7;
        final boolean isBack = isRefund || (kind() == Kind.CANCELLATION && code == ResultCode.OK && state.rules() >= 7);
        final long fee = isBack ? moves.stream().filter(move -> move.kind() != Operation.RELEASE)
            .filter(new ModelFacts(order)::isOnTop).mapToLong(ModelMove::amount).sum()
            : (isFailure() || kind() == Kind.REVERSAL) && code == ResultCode.OK ? onTop : terms.fee();
        final boolean leads = moves.stream().anyMatch(move -> move.kind() == Operation.TRANSFER && move.isFee())
            || (isRefund && stamped.has(OrderFrames.KEEP_FEES) && terms.stepPayee() == 0 && order.hasFeesByPayee());
        return new ModelNote(new OrderEvent(kind(), code, terms.stepNumber(), attempt, amount, fee, id,
            stamped.timestamp() - Math.max(0, moves.size() - 1), state.bookDate(),
            0, 0, 0, false, 0, Map.of(), false, 0, ""), command, figures, ledger(),
            kind() == Kind.RAISE && code == ResultCode.OK && timeoutS != 0 ? ModelHold.dueNs(stamped.timestamp(), timeoutS) : 0,
            leads);
    }

    private ResultCode exceeds(final ResultCode code, final long available) {
        figures = new Figures(available, 0);
        return code;
    }

    /** Id of its first posting. */
    private Id128 id() {
        if (isFirstAttempt()) {
            return order.number().id(ModelNumber.ENTRY, attempt);
        }
        return kind() == Kind.REFUND && terms.scope().isEmpty()
            && order.made(terms.stepNumber(), Kind.REFUND).stream().noneMatch(made -> made.isDone(Kind.REFUND))
                ? ModelNumber.refundId(order.postings().get(0).target().id(),
                    stepNumber().id("refund", stepNumber().afterDeclines("refund")))
                : LegIds.leg(order.nextNote(1), 0);
    }

    private Kind kind() {
        return switch (command.operation()) {
            case PAY_ORDER -> stamped.has(OrderFrames.AUTHORIZE) ? Kind.AUTHORIZATION : Kind.PAYMENT;
            case CAPTURE_ORDER -> Kind.CAPTURE;
            case REFUND_ORDER -> Kind.REFUND;
            case DISPUTE_ORDER -> Kind.DISPUTE;
            case CLOSE_DISPUTE -> stamped.has(OrderFrames.WON) ? Kind.DISPUTE_WON : Kind.DISPUTE_LOST;
            case RAISE_ORDER -> Kind.RAISE;
            case FAIL_ORDER -> Kind.AUTHORIZATION_FAILED;
            case FAIL_REFUND, FAIL_CANCELLATION -> Kind.REFUND_FAILED;
            case FAIL_CAPTURE -> Kind.CAPTURE_FAILED;
            case REVERSE_ORDER -> Kind.REVERSAL;
            default -> Kind.CANCELLATION;
        };
    }

    private Operation paymentKind() {
        return kind() == Kind.PAYMENT ? Operation.TRANSFER : Operation.HOLD;
    }

    private boolean isFull() {
        final List<Kind> counted = kind() == Kind.DISPUTE ? List.of(Kind.DISPUTE)
            : List.of(Kind.CAPTURE, Kind.RAISE, Kind.REFUND, Kind.REVERSAL);
        final long count = order.events().stream().filter(note -> counted.contains(note.event().kind())).count();
        return count >= (kind() == Kind.DISPUTE ? MOST_DISPUTES : MOST_STEPS);
    }

    private boolean isFact() {
        return stamped.has(OrderFrames.BY_CHANNEL) || isFailure() || kind() == Kind.DISPUTE || kind() == Kind.REVERSAL
            || command.operation() == Operation.CLOSE_DISPUTE;
    }

    private boolean isFailure() {
        return kind() == Kind.REFUND_FAILED || kind() == Kind.AUTHORIZATION_FAILED || kind() == Kind.CAPTURE_FAILED;
    }

    private boolean hasAttempts() {
        return !isFailure() && kind() != Kind.CANCELLATION && kind() != Kind.REVERSAL && command.operation() != Operation.CLOSE_DISPUTE;
    }

    private boolean isFirstAttempt() {
        return isPayment && !order.isMade() && !order.isRetried() && order.state() != OrderState.CANCELLED;
    }

    private int ledger() {
        return !isPayment ? order.ledger() : exist(payers()) ? state.account(payers().get(0).account()).ledger() : 0;
    }

    private ModelNumber stepNumber() {
        return new ModelNumber(state, terms.scope(), terms.stepNumber(), stamped.timestamp());
    }

    private Stream<Fee> fees() {
        return rule == null ? Stream.of() : rule.fees().stream();
    }

    private List<Party> payers() {
        return terms.payers().isEmpty() ? List.of(new Party(command.debitAccountId(), amount)) : terms.payers();
    }

    private List<Party> payees() {
        return terms.payees().isEmpty() ? List.of(new Party(command.creditAccountId(), amount)) : terms.payees();
    }

    private boolean exist(final List<Party> parties) {
        return parties.stream().allMatch(party -> state.account(party.account()) != null);
    }

    private static Set<Long> accounts(final List<Party> parties) {
        return shares(parties).keySet();
    }

    private static Map<Long, Long> shares(final List<Party> parties) {
        return parties.stream().collect(Collectors.toMap(Party::account, Party::amount, Long::sum));
    }

    private static ResultCode when(final boolean applies, final ResultCode code) {
        return applies ? code : null;
    }
}
