package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderEvent.Kind;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.wire.OrderFrames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Order at one moment, put together from the records of its number. */
final class ModelOrder {
    private final ModelState state;
    private final ModelNumber number;
    private final Id128 key;
    private final boolean givesBack;
    private final List<ModelNote> events = new ArrayList<>();
    private final List<ModelMove> holds = new ArrayList<>();
    private final List<ModelMove> postings = new ArrayList<>();
    private final List<ModelRecord> declinedPayments = new ArrayList<>();
    private final List<ModelRecord> declinedHolds = new ArrayList<>();

    /** Record of the attempt that was made, or else of the last declined one, and its event. */
    private ModelRecord first;
    private ModelNote opening;
    /** Expiries of its earlier attempts. */
    private final List<OrderEvent> expiries = new ArrayList<>();
    /** Highest attempts of repeats, by the timestamps of their events. */
    private final Map<Long, Integer> repeats = new HashMap<>();
    /** Restores the last authorization after declined attempts; null = there is none to restore. */
    private Runnable resumption;
    /** Timestamps of the notes from before version 7. */
    private final Set<Long> oldNotes = new HashSet<>();
    /** For each authorization from before version 7: whether a call is like it. */
    private final List<Predicate<Command>> oldAuthorizations = new ArrayList<>();
    /** Timestamps of the notes from version 8 on, and of the cancellations that have given money back. */
    private final Set<Long> newNotes = new HashSet<>();
    private final Set<Long> givingBack = new HashSet<>();
    /** Payers of all attempts, as far as their records tell. */
    private final Set<Long> payers = new HashSet<>();
    /** Attempts that were made, and that another one has followed. */
    private final List<Authorization> replaced = new ArrayList<>();
    private ModelOrder beforeTakeBack;
    private boolean isRetried;
    private long raisedDueNs;
    private Map<String, String> metadata = Map.of();
    private int notes;
    private int adoptedRule;
    private int nextPayment = 1;
    private int nextHold;
    private long capturedByIds;
    private boolean isReversed;
    private boolean hasAttemptOfCall;
    private boolean isLastDeclineFollowed;
    /** True if money of the number may be in neither list. */
    private boolean hasOtherMoney;

    ModelOrder(final ModelNumber number) {
        this(number, true);
    }

    /** Reads an order, if wanted only what its payment leads to. */
    ModelOrder(final ModelNumber number, final boolean isWhole) {
        this(number, isWhole, null);
    }

    /** The same from an attempt that was made; null = from the first. */
    ModelOrder(final ModelNumber number, final boolean isWhole, final ModelRecord made) {
        this(number, isWhole, made, false);
    }

    /** Reads an order for a call. One that takes no money and does not cancel ignores the money beside its payment. */
    ModelOrder(final ModelNumber number, final Operation call) {
        this(number, true, null, number.state().rules() >= 8 && !Set.of(Operation.PAY_ORDER, Operation.RAISE_ORDER, Operation.CAPTURE_ORDER,
            Operation.CANCEL_ORDER, Operation.LOOKUP_ORDER).contains(call));
    }

    private ModelOrder(final ModelNumber number, final boolean isWhole, final ModelRecord made, final boolean givesBack) {
        this.givesBack = givesBack;
        this.state = number.state();
        this.number = number;
        this.key = number.id(ModelNumber.ENTRY, 1);
        final boolean hasPlainIds = isWhole && number.scope().isEmpty();
        final boolean isKnown = made != null || readAttempts(hasPlainIds && state.hasOlderRecords() ? ReferenceIds.FOUND_ATTEMPTS : 1);
        if (made != null) {
            readAttempt(made, 1);
        }
        if (hasPlainIds && !(givesBack && isMade())) {
            readHold();
        }
        if (isKnown) {
            readNotes();
        }
        noteOldAuthorization();
        hasOtherMoney |= !isMade() && isLastDeclineFollowed && cancellation() == null;
        hasOtherMoney |= state.rules() >= 6 && !isMade()
            && events.stream().anyMatch(note -> note.isDone(Kind.REFUND) || note.isDone(Kind.DISPUTE));
        hasOtherMoney |= sales(openHolds(), hold -> hold.target().role() == 0 ? 0 : number.captured(hold.target())) - undone() > captured();
    }

    OrderState state() {
        if (cancellation() != null || (isReversed && !isMade())) {
            return OrderState.CANCELLED;
        }
        if (!isMade()) {
            return first == null ? null : OrderState.DECLINED;
        }
        if (takenByDisputes() > 0) {
            return disputed() > 0 ? OrderState.DISPUTED : OrderState.CHARGED_BACK;
        }
        if (!openHolds().isEmpty()) {
            return OrderState.AUTHORIZED;
        }
        if (isTakenBack() || (postings.isEmpty() && hasFailed(opening))) {
            return OrderState.DECLINED;
        }
        if (postings.isEmpty() && !hasOtherMoney) {
            return hasExpired() || needsIds() ? OrderState.EXPIRED : OrderState.CANCELLED;
        }
        return refunded() == 0 ? OrderState.PAID : refunded() < captured() ? OrderState.PARTLY_REFUNDED : OrderState.REFUNDED;
    }

    boolean isMade() {
        return opening != null && opening.isDone();
    }

    /** Part of the sale that the channel has failed or reversed after it was paid. */
    long undone() {
        return sales(postings, leg -> leg.target().content().amount() - leg.amount());
    }

    boolean isTakenBack() {
        return undone() > 0 && captured() == 0;
    }

    /** Shows a posting as it is once an amount of it counts as never paid. */
    void takeBack(final Id128 id, final long amount) {
        beforeTakeBack = beforeTakeBack == null ? new ModelOrder(number, Operation.REVERSE_ORDER) : beforeTakeBack;
        postings.replaceAll(leg -> !leg.target().id().equals(id) ? leg : new ModelMove(leg.kind(), leg.role(), leg.debit(), leg.credit(),
            leg.amount() - amount, leg.code(), leg.target().refunded(amount)));
    }

    /** The order as its records have it. */
    ModelOrder recorded() {
        return beforeTakeBack == null ? this : beforeTakeBack;
    }

    /** Returns true if a reversal after a capture has taken back paid money, and not only of another payee. */
    boolean isReversedAfter(final ModelNote capture) {
        return events.stream().anyMatch(note -> note.isDone(Kind.REVERSAL) && !note.has(OrderFrames.AUTHORIZE)
            && note.event().timestamp() > capture.event().timestamp() && !areOfOtherPayees(note, capture));
    }

    private static boolean areOfOtherPayees(final ModelNote one, final ModelNote other) {
        return Stream.of(one, other).mapToLong(note -> note.call().order().stepPayee()).filter(payee -> payee != 0).distinct().count() == 2;
    }

    /** Returns true if something was freed of the parts that an authorization or its increment concerns. */
    private boolean isFreed(final ModelNote done) {
        final long payee = done.isDone(Kind.RAISE) && state.rules() >= 8 ? done.call().order().stepPayee() : 0;
        return ordered().stream().anyMatch(hold -> hold.target().status() == HoldStatus.RELEASED && (payee == 0 || hold.credit() == payee))
            || events.stream().anyMatch(note -> note.isDone(Kind.REVERSAL) && note.has(OrderFrames.AUTHORIZE)
                && attemptOf(note).equals(opening) && (payee == 0 || !areOfOtherPayees(note, done)));
    }

    boolean hasHadSeveralPayers() {
        return payers.size() > 1 || parties(ModelMove::debit, false).size() > 1;
    }

    /** Returns true if its fees no longer have the postings of one payment. */
    boolean hasChangedSale() {
        return standingCaptures().count() > 1 || undone() > 0;
    }

    Stream<ModelNote> standingCaptures() {
        return events.stream().filter(note -> note.isDone(Kind.CAPTURE) && end(note) == null);
    }

    private boolean hasFailed(final ModelNote attempt) {
        return end(attempt) != null || (attempt.equals(opening) && amount() == 0 && isPartlyFreed());
    }

    /** Returns true if a reversal has freed reserved money of the last attempt. */
    boolean isPartlyFreed() {
        return events.stream()
            .anyMatch(note -> note.isDone(Kind.REVERSAL) && note.has(OrderFrames.AUTHORIZE) && attemptOf(note).equals(opening));
    }

    boolean needsIds() {
        return hasOtherMoney || holds.stream().anyMatch(hold -> hold.target().role() == 0);
    }

    /** A cancellation without postings can be that of a {@code reverse}. */
    boolean hasEventOfCall() {
        return hasAttemptOfCall || isRetried || events.stream()
            .anyMatch(note -> !note.isAttemptToPay() && !(note.isDone(Kind.CANCELLATION) && note.event().id().equals(Id128.ZERO)));
    }

    boolean hasOtherMoney() {
        return hasOtherMoney;
    }

    /** Returns true if it is paid, reserved or disputed. */
    boolean hasMoney() {
        return postings.stream().anyMatch(leg -> leg.isSale() && leg.left() > 0) || !openHolds().isEmpty() || disputed() != 0
            || hasOtherMoney;
    }

    boolean hasExpired() {
        return holds.stream().anyMatch(hold -> hold.target().status() == HoldStatus.EXPIRED);
    }

    boolean isRetried() {
        return isRetried;
    }

    /** Returns true if an attempt of a payment or a step was declined, has failed or has expired. */
    boolean hasEnded(final ModelNote attempt) {
        if (attempt.isDone() && attempt.isAttemptToPay()) {
            return state.rules() >= 5 && !needsIds() && openHolds().isEmpty() && postings.isEmpty()
                && (hasExpired() || hasFailed(attempt));
        }
        if (attempt.isDone(Kind.RAISE)) {
            return state.rules() >= 6 && !needsIds() && (!attemptOf(attempt).equals(opening) || hasEnded(opening));
        }
        return !attempt.isDone()
            || (Stream.of(Kind.CAPTURE, Kind.REFUND, Kind.CANCELLATION).anyMatch(attempt::isDone) && end(attempt) != null);
    }

    /** Result of the repeat of an event, with the same content and any attempt. */
    ResultCode repeat(final ModelNote done, final int attempt) {
        final boolean reserves = done.isDone(Kind.AUTHORIZATION) || done.isDone(Kind.RAISE);
        if (isTakenBack() && !needsIds() && state() != OrderState.CANCELLED
            && (done.isDone(Kind.CAPTURE) || ((reserves || done.isAttemptToPay()) && openHolds().isEmpty()))) {
            return ResultCode.CAPTURE_FAILED;
        }
        if (state.rules() < 6 || needsIds() || !(reserves || done.isDone(Kind.CAPTURE))) {
            return ResultCode.EXISTS;
        }
        if (state() == OrderState.CANCELLED || !reserves) {
            return state() == OrderState.CANCELLED ? ResultCode.ORDER_CANCELLED : ResultCode.EXISTS;
        }
        final boolean renews = done.isAttemptToPay() && attempt > done.event().attempt() && openHolds().isEmpty() && captured() < amount();
        return ModelChecks.first(hasFailed(attemptOf(done)) ? ResultCode.AUTHORIZATION_FAILED : null,
            hasExpired() || !attemptOf(done).equals(opening) ? ResultCode.HOLD_EXPIRED : null,
            isMade() && isFreed(done) ? ResultCode.HOLD_ALREADY_RELEASED : null,
            renews ? ResultCode.HOLD_ALREADY_CAPTURED : ResultCode.EXISTS);
    }

    /** Returns true if an event that was done has no higher attempt, because some of its money has gone back or was freed. */
    boolean isShort(final ModelNote done) {
        return state.rules() >= 7 && switch (done.event().kind()) {
            case PAYMENT, AUTHORIZATION, RAISE -> left() + reserved() < amount();
            case CAPTURE -> refunded() + takenByDisputes() > 0;
            case DISPUTE -> won(done) > 0;
            default -> false;
        };
    }

    /** Returns true if a repeat uses up its attempt, because the event can still fail or expire. */
    boolean canEnd(final ModelNote done) {
        final boolean reserves = done.isDone(Kind.AUTHORIZATION) || done.isDone(Kind.RAISE);
        final boolean givesBack = done.isDone(Kind.CANCELLATION) || (done.isDone(Kind.REFUND) && events.contains(done));
        final boolean canFail = done.isDone(Kind.AUTHORIZATION) && !openHolds().isEmpty();
        final boolean canBeOvertaken = done.isDone(Kind.CANCELLATION) && wasAuthorized();
        return state.rules() == 7 && !needsIds() && (postings.isEmpty() ? reserves || canBeOvertaken : givesBack || canFail);
    }

    /** Event that a failure with an attempt is about, or with 0 the first; null = there is none. */
    ModelNote failing(final String step, final Kind kind, final int attempt) {
        final List<ModelNote> using = made(step, kind).stream()
            .filter(made -> made.event().attempt() < attempt && attempt <= lastOwnAttempt(made)).toList();
        return made(step, kind).stream().filter(made -> attempt == 0 || made.event().attempt() == attempt).findFirst()
            .orElse(using.size() == 1 ? using.get(0) : null);
    }

    /** Highest attempt that a repeat of the refund with the order's number has used up. */
    int lastRepeatOfOwnRefund() {
        return made(number.text(), Kind.REFUND).stream().mapToInt(note -> repeats.getOrDefault(note.event().timestamp(), 0)).max()
            .orElse(0);
    }

    /** Highest attempt that an event has used up. A cancellation follows the earlier attempts of its refund. */
    int lastAttempt(final ModelNote note) {
        if (note.isDone(Kind.CAPTURE) && !newNotes.contains(note.event().timestamp())) { // each attempt may have answered exists
            return ModelNumber.MOST_ATTEMPTS;
        }
        final ModelNote before = !note.isDone(Kind.CANCELLATION) || note.event().number().isEmpty() ? null
            : events.stream().limit(events.indexOf(note)).filter(other -> other.event().number().equals(number.text()))
                .filter(other -> other.event().kind() == Kind.REFUND || other.event().kind() == Kind.CANCELLATION)
                .reduce(null, (earlier, later) -> later);
        return Math.max(lastOwnAttempt(note), before == null ? 0 : lastAttempt(before));
    }

    int lastOwnAttempt(final ModelNote note) {
        return Math.max(note.event().attempt(), repeats.getOrDefault(note.event().timestamp(), 0));
    }

    /** Attempt with which it can be cancelled from version 7 on. */
    int nextCancellation() {
        return events.stream().filter(note -> note.isDone(Kind.CANCELLATION)).mapToInt(this::lastAttempt)
            .reduce(0, (before, attempt) -> Math.max(before + 1, attempt)) + 1;
    }

    /** Returns true if a later call can need the sums of each payee. */
    boolean hasFeesByPayee() {
        return state.rules() >= (holds.isEmpty() ? 8 : 7) && !postings.isEmpty() && parties(ModelMove::credit, false).size() > 1
            && rule() != null;
    }

    boolean hasMoreThanRates() {
        return rule() != null
            && rule().fees().stream().anyMatch(fee -> fee.fixed() != 0 || fee.min() != 0 || fee.max() != 0 || !fee.bands().isEmpty());
    }

    /** Returns true if each payee's fees follow from its own sums. */
    boolean knowsFeesByPayee() {
        return hasFeesByPayee() && (hasMoreThanRates() || refunded() > refundedWithoutFees() || undone() > 0)
            && events.stream().filter(note -> note.isDone(Kind.REFUND) && note.has(OrderFrames.KEEP_FEES) && !note.hasPostings()).skip(16)
                .allMatch(note -> note.call().order().stepPayee() != 0 || end(note) != null);
    }

    Stream<ModelNote> refundsWithoutFees() {
        return events.stream().filter(note -> note.isDone(Kind.REFUND) && note.has(OrderFrames.KEEP_FEES) && end(note) == null);
    }

    private ModelNote attemptOf(final ModelNote step) {
        return events.stream().limit(events.indexOf(step) + 1L).filter(ModelNote::isAttemptToPay).reduce(step, (earlier, later) -> later);
    }

    /** Returns true if its figures would be a guess. */
    boolean isGuessed() {
        return state.rules() >= 5 && hasOtherMoney && (!isMade() || (first.kind() == Operation.HOLD && first.role() == 0));
    }

    /** Takes the legs of the capture of a {@code hold} as its postings. Returns false if that may not be the only one. */
    boolean adoptCapture() {
        final boolean isHold = isMade() && first.id().equals(number.id(ModelNumber.HOLD, opening.event().attempt()));
        final ModelRecord capture = isHold ? number.captureOf(first) : null;
        if (capture == null || capture.hasFlag(TransferFlags.NOT_FINAL) || first.has(ModelRecord.PARTLY_CAPTURED)
            || first.status() == HoldStatus.HELD
            || (state.hasOlderRecords() && capture.content().amount() < number.captured(first)
                && capture.has(ModelRecord.TOOK_ALL))) {
            return false;
        }
        postings.addAll(withRoles(capture.rule() == 0 ? List.of(capture) : legs(capture.id())));
        adoptedRule = capture.rule();
        capturedByIds = 0;
        return true;
    }

    boolean isPaidByCaptureOf(final Id128 hold) {
        return first.kind() == Operation.CAPTURE && first.content().reference().equals(hold);
    }

    // Amounts

    long amount() {
        return opening == null ? 0 : opening.event().amount() + sales(holds, this::raised);
    }

    long raised(final ModelMove hold) {
        if (hold.kind() != Operation.HOLD || hold.target() == null || hold.target().role() == 0
            || hold.target().has(ModelRecord.DECLINED)) {
            return 0;
        }
        return (hold.target().status() == HoldStatus.HELD ? state.records().live(hold.target().id()).inAll() : hold.target().settled())
            - hold.amount();
    }

    long reserved() {
        return sales(holds, this::left);
    }

    long captured() {
        return sales(postings, ModelMove::amount) + capturedByIds;
    }

    long left() {
        return sales(postings, this::left);
    }

    long left(final ModelMove leg) {
        return leg.kind() != Operation.HOLD ? leg.left()
            : leg.target().status() == HoldStatus.HELD ? state.records().live(leg.target().id()).remaining() : 0;
    }

    /** Part of a hold that is neither reserved nor captured. */
    long freed(final ModelMove hold) {
        return Math.max(0, hold.amount() + raised(hold) - left(hold)
            - sales(postings, leg -> leg.target().content().reference().equals(hold.target().id()) ? leg.amount() : 0));
    }

    long refunded() {
        return sales(postings, leg -> leg.target().settled()) - undone() - takenByDisputes();
    }

    long refundedWithoutFees() {
        return refundsWithoutFees().mapToLong(note -> note.event().amount()).sum() + new ModelWithheld(this).amount();
    }

    Stream<ModelNote> standingRefunds() {
        return events.stream().filter(note -> note.isDone(Kind.REFUND) && end(note) == null);
    }

    long takenByDisputes() {
        return disputes().mapToLong(dispute -> dispute.event().amount() - won(dispute)).sum();
    }

    long disputed() {
        return disputes().filter(dispute -> end(dispute) == null).mapToLong(dispute -> dispute.event().amount()).sum();
    }

    long won(final ModelNote dispute) {
        return end(dispute) == null ? 0 : end(dispute).won();
    }

    // Parts

    ModelNumber number() {
        return number;
    }

    ModelRecord first() {
        return first;
    }

    ModelNote opening() {
        return opening;
    }

    ModelFeeRules.Version shownRule() {
        return isMade() || isRetried || first == null || first.keptTerms() == 0 ? rule() : state.feeRules().at(first.keptTerms() - 1);
    }

    ModelFeeRules.Version rule() {
        return isMade() ? state.feeRules().at(first.rule() + first.heldRule() + adoptedRule) : null;
    }

    Map<String, String> metadata() {
        return metadata;
    }

    List<ModelNote> events() {
        return events;
    }

    ModelNote cancellation() {
        final ModelNote last = events.isEmpty() ? null : events.get(events.size() - 1);
        return last != null && last.isDone(Kind.CANCELLATION) ? last : null;
    }

    ModelNote failedCancellation() {
        return events.stream().filter(note -> note.isDone(Kind.CANCELLATION) && hasEnded(note)).reduce(null, (earlier, later) -> later);
    }

    /** Last attempt of the refund that a call names, also one of {@code refund}; null = there is none. */
    ModelNote lastRefund(final Command call) {
        final ModelNote own = lastAttemptToRefund(call.order().stepNumber());
        final ModelRecord plain = own != null && own.isDone(Kind.REFUND) ? null
            : new ModelNumber(state, number.scope(), call.order().stepNumber(), number.now()).made("refund");
        if (plain == null || postings.stream().noneMatch(leg -> leg.target().id().equals(plain.content().reference()))) {
            return own;
        }
        final long refunded = plain.content().amount();
        final OrderCall same = OrderCall.refund(number.text(), call.order().stepNumber());
        return new ModelNote(ModelNote.of(Kind.REFUND, plain, 1, refunded).event(),
            same.build().toBuilder().flags(call.flags()).amount(plain.has(ModelRecord.TOOK_ALL) ? CommandFrame.ALL : refunded).build(),
            null);
    }

    ModelNote lastAttemptToRefund(final String step) {
        final ModelNote own = last(step, Kind.REFUND);
        return cancellation() != null || (own != null && !hasEnded(own)) ? own
            : events.stream().filter(note -> note.event().kind() == Kind.REFUND || givingBack.contains(note.event().timestamp()))
                .filter(note -> numberOf(note).equals(step)).reduce(null, (earlier, later) -> later);
    }

    Stream<ModelNote> disputes() {
        return events.stream().filter(note -> note.isDone(Kind.DISPUTE));
    }

    /** Attempts with a number that were made. */
    List<ModelNote> made(final String step, final Kind kind) {
        return events.stream().filter(note -> note.isDone(kind) || (kind == Kind.REFUND && givingBack.contains(note.event().timestamp())))
            .filter(note -> numberOf(note).equals(step)).toList();
    }

    /** Returns true for a cancellation that has given money back. */
    boolean givesBack(final ModelNote note) {
        return note.isDone(Kind.CANCELLATION) && givingBack.contains(note.event().timestamp());
    }

    /** From version 8 on, calls find a cancellation by the order's number only if it has failed by that. */
    private String numberOf(final ModelNote note) {
        final boolean hasNone = state.rules() >= 8 && note.isDone(Kind.CANCELLATION)
            && (end(note) == null || newNotes.contains(end(note).event().timestamp()));
        return hasNone ? "" : note.event().number();
    }

    /** Last outcome of a dispute, or the failure of a refund or an authorization; null = there is none. */
    ModelNote end(final ModelNote made) {
        if (made.isDone(Kind.DISPUTE)) {
            return last(made.event().number(), Kind.DISPUTE_WON, Kind.DISPUTE_LOST);
        }
        if (made.isDone(Kind.REFUND) && made.event().number().isEmpty()) { // of a command with an id
            return null;
        }
        final Kind kind = made.isAttemptToPay() ? Kind.AUTHORIZATION_FAILED
            : made.isDone(Kind.CAPTURE) ? Kind.CAPTURE_FAILED : Kind.REFUND_FAILED;
        return events.stream().filter(failure -> failure.isDone(kind) && failure.event().attempt() == made.event().attempt())
            .filter(failure -> !newNotes.contains(made.event().timestamp()) || newNotes.contains(failure.event().timestamp()))
            .filter(failure -> (made.isDone(Kind.CANCELLATION) && newNotes.contains(failure.event().timestamp()))
                ? (failure.event().number().isEmpty() && givingBack.contains(made.event().timestamp()))
                : failure.event().number().equals(made.event().number()))
            .findFirst().orElse(null);
    }

    /** Postings that an event has made, with their roles. */
    List<ModelMove> postingsOf(final ModelNote note) {
        return ModelLegs.legs(state, note.event().id(), number.now()).values().stream().map(leg -> ModelMove.of(leg, leg.role())).toList();
    }

    /** Posting that another has given back. */
    ModelMove originalOf(final ModelMove back) {
        return postings.stream().filter(leg -> leg.target().id().equals(back.target().content().reference())).findAny().orElseThrow();
    }

    List<OrderEvent> expiries() {
        if (!hasExpired()) {
            return List.copyOf(expiries);
        }
        final int timeoutS = first.kind() == Operation.HOLD ? first.content().timeoutS() : 0;
        final long dueNs = raisedDueNs != 0 ? raisedDueNs : ModelHold.dueNs(first.timestamp() + holds.size() - 1, timeoutS);
        final long amount = state.rules() < 5 || needsIds() ? Math.max(0, opening.event().amount() - captured())
            : sales(holds, hold -> hold.target().status() != HoldStatus.EXPIRED ? 0 : hold.target().settled()
                - sales(postings, leg -> leg.target().content().reference().equals(hold.target().id())
                    && leg.target().hasFlag(TransferFlags.NOT_FINAL) ? leg.target().content().amount() : 0));
        return Stream.concat(expiries.stream(), Stream.of(new OrderEvent(Kind.EXPIRY, ResultCode.OK, "",
            state.rules() < 5 ? 1 : opening.event().attempt(), amount, 0, Id128.ZERO, dueNs,
            holds.stream().mapToInt(hold -> state.expiryDate(hold.target())).max().orElseThrow(),
            0, 0, 0, false, 0, Map.of(), false, 0, ""))).toList();
    }

    int ledger() {
        return isRetried && !isMade() ? opening.ledger() : first == null ? 0 : first.content().ledger();
    }

    /** Last event with a number and one of some kinds; null = there is none. */
    ModelNote last(final String step, final Kind... kinds) {
        return events.stream().filter(note -> note.event().number().equals(step) && List.of(kinds).contains(note.event().kind()))
            .reduce(null, (earlier, later) -> later);
    }

    List<ModelMove> holds() {
        return holds;
    }

    List<ModelMove> openHolds() {
        return holds.stream().filter(hold -> hold.target().status() == HoldStatus.HELD).toList();
    }

    List<ModelMove> postings() {
        return postings;
    }

    /** Transfers or holds from payers to payees that the last attempt has asked for. */
    List<ModelMove> ordered() {
        if (isRetried && !isMade()) {
            return List.of(opening.asked());
        }
        if (first == null || first.has(ModelRecord.DECLINED)) {
            return first != null && Payment.isLeg(first.kind()) ? List.of(ModelMove.of(first, ModelMove.SALE)) : List.of();
        }
        return (first.kind() == Operation.HOLD ? holds : postings).stream().filter(ModelMove::isSale)
            .map(leg -> leg.again(leg.kind(), leg.target().content().amount())).toList();
    }

    List<Party> parties(final ToLongFunction<ModelMove> side, final boolean withRaises) {
        final Map<Long, Long> shares = new LinkedHashMap<>();
        ordered().forEach(leg -> shares.merge(side.applyAsLong(leg), leg.amount() + (withRaises ? raised(leg) : 0), Long::sum));
        return shares.entrySet().stream().map(share -> new Party(share.getKey(), share.getValue())).toList();
    }

    int code() {
        return isMade() || isRetried ? ordered().get(0).code() : first == null ? 0 : first.content().code();
    }

    /** Id of a note that it does not have yet, from 1. */
    Id128 nextNote(final int further) {
        return LegIds.leg(key, -notes - further);
    }

    List<ModelRecord> declinedPayments() {
        return declinedPayments;
    }

    List<ModelRecord> declinedHolds() {
        return declinedHolds;
    }

    /** Ids with which the number can still be paid or held. */
    List<Id128> nextAttempts() {
        return Stream.of(nextPayment == 0 ? null : number.id(ModelNumber.ENTRY, nextPayment),
            nextHold == 0 ? null : number.id(ModelNumber.HOLD, nextHold)).filter(Objects::nonNull).toList();
    }

    /** Older rules can have left no record of a declined attempt. Returns true if any attempt has one. */
    private boolean readAttempts(final int least) {
        boolean isKnown = false;
        boolean mayFollow = true;
        for (int attempt = 1; attempt <= (mayFollow ? ModelNumber.MOST_ATTEMPTS : least); attempt++) {
            final List<ModelRecord> forms = Stream.of(number.known(ModelNumber.ENTRY, attempt),
                mayFollow ? number.known(ModelNumber.TRANSFER, attempt) : null).filter(Objects::nonNull).toList();
            mayFollow = forms.stream().anyMatch(ModelNumber::isDeclined);
            isLastDeclineFollowed &= !mayFollow;
            isKnown |= !forms.isEmpty();
            for (final ModelRecord record : forms) {
                readAttempt(record, attempt);
            }
        }
        return isKnown;
    }

    private void readAttempt(final ModelRecord record, final int attempt) {
        if (givesBack && isMade() && first.isOfCall()) {
            return;
        }
        if (record.has(ModelRecord.TOMBSTONE)) {
            isReversed |= attempt <= (opening == null ? 1 : opening.event().attempt() + 1);
            nextPayment = isReversed ? 0 : nextPayment;
        } else if (record.has(ModelRecord.DECLINED)) {
            final List<ModelRecord> ofDecline = ModelAttempts.declinedTogether(state, record, number.now());
            declinedPayments.addAll(ofDecline);
            isLastDeclineFollowed |= ofDecline.stream().anyMatch(each -> each.settled() != 0);
            nextPayment = nextPayment == 0 || attempt == ModelNumber.MOST_ATTEMPTS ? 0 : attempt + 1;
            if (!isMade()) {
                open(record, attempt);
                ordered().forEach(asked -> payers.add(asked.debit()));
            }
        } else if (isMade() || !(record.isPosting() || record.kind() == Operation.HOLD)) {
            hasOtherMoney = true;
        } else {
            nextPayment = 0;
            add(legs(record.id()), record);
            open(record, attempt);
        }
    }

    private void open(final ModelRecord record, final int attempt) {
        first = record;
        hasAttemptOfCall |= record.isOfCall();
        opening = ModelNote.of(record.kind() == Operation.HOLD ? Kind.AUTHORIZATION : Kind.PAYMENT, record, attempt,
            record.has(ModelRecord.DECLINED) ? Math.max(0, record.content().amount()) : sales(ordered(), ModelMove::amount));
        events.add(opening);
    }

    /** Reads what {@code hold} and {@code capture} have done with the number. */
    private void readHold() {
        final int attempt = number.afterDeclines(ModelNumber.HOLD);
        IntStream.range(1, attempt).forEach(earlier -> declinedHolds.add(number.known(ModelNumber.HOLD, earlier)));
        final ModelRecord hold = number.known(ModelNumber.HOLD, attempt);
        if (hold == null) {
            nextHold = attempt;
            hasOtherMoney |= attempt > 1 && declinedHolds.get(attempt - 2).settled() != 0;
        }
        if (hold == null || hold.status() == null) {
            return;
        }
        if (isMade()) {
            hasOtherMoney |= hold.status() == HoldStatus.HELD || hold.has(ModelRecord.PARTLY_CAPTURED)
                || (number.captured(hold) != 0 && !isPaidByCaptureOf(hold.id()));
        } else {
            add(List.of(hold), hold);
            open(hold, attempt);
        }
        final ModelRecord capture = number.captureOf(hold);
        hasOtherMoney |= capture != null;
        capturedByIds = capture != null && postings.isEmpty() && openHolds().isEmpty() ? capture.content().amount() : capturedByIds;
    }

    /** A note that is older than the event before it belongs to a forgotten order. */
    private void readNotes() {
        long lastNs = first == null ? 0 : first.timestamp();
        ModelRecord record = number.known(nextNote(1));
        while (record != null && record.isNote() && record.timestamp() >= lastNs) {
            final ModelNote note = state.note(record);
            if (note != null) {
                if (!record.has(ModelRecord.NOTES_REPEATS)) {
                    oldNotes.add(record.timestamp());
                }
                if (record.has(ModelRecord.OWN_ATTEMPTS)) {
                    newNotes.add(record.timestamp());
                }
                read(note);
            } else if (record.content().code() == ModelNote.REPEAT) {
                repeats.put(record.content().amount(), record.content().ledger());
            } else if (notes == 0) {
                metadata = record.content().order().metadata();
            }
            notes++;
            lastNs = record.timestamp();
            record = number.known(nextNote(1));
        }
    }

    private void read(final ModelNote note) {
        final List<ModelRecord> legs = note.hasPostings() ? legs(note.event().id()) : List.of();
        if (note.isDone(Kind.CAPTURE)) {
            resume();
        }
        if (note.isAttemptToPay()) {
            noteOldAuthorization();
            if (isMade()) {
                replaced.add(authorization());
            }
            if (!note.isDone()) {
                payers.add(note.asked().debit());
            }
            resumption = note.isDone() ? null : isMade() ? resumption() : resumption;
            final List<OrderEvent> before = List.copyOf(expiries());
            expiries.clear();
            expiries.addAll(before);
            holds.clear();
            first = legs.isEmpty() ? first : legs.get(0);
            opening = note;
            metadata = note.call().order().metadata();
            isRetried = true;
            isReversed = false;
            isLastDeclineFollowed = false;
            raisedDueNs = 0;
        }
        final boolean isRefund = state.rules() >= 6 && note.isDone(Kind.CANCELLATION) && !postings.isEmpty()
            && (note.event().amount() > 0 || note.event().fee() > 0 || mayHaveReturnedOnTop(note)) && !note.event().id().equals(Id128.ZERO);
        if (isRefund) {
            givingBack.add(note.event().timestamp());
        }
        final ModelNote earlier = isRefund ? last(number.text(), Kind.REFUND, Kind.CANCELLATION) : null;
        events.add(isRefund && !newNotes.contains(note.event().timestamp())
            ? note.asAttempt(number.text(), Math.max(note.event().attempt(), earlier == null ? 1 : earlier.event().attempt() + 1)) : note);
        raisedDueNs = note.dueNs() == 0 ? raisedDueNs : note.dueNs();
        add(legs.stream().filter(leg -> (leg.isPosting() && leg.role() != ModelMove.COVER) || leg.kind() == Operation.HOLD).toList(),
            first);
        final boolean undoes = note.isDone(Kind.CAPTURE) || note.shrinksSale();
        legs.stream().filter(leg -> undoes && leg.kind() == Operation.REFUND).forEach(back -> postings.replaceAll(
            fee -> fee.target().id().equals(back.content().reference()) ? fee.again(fee.kind(), fee.amount() - back.content().amount())
                : fee));
    }

    /** The note that is read does not tell that if it is old. It counts only if no old event follows. */
    private boolean mayHaveReturnedOnTop(final ModelNote note) {
        return state.rules() >= 7 && isOld(note) && rule() != null && rule().fees().stream().anyMatch(Fee::onTop)
            && Stream.iterate(2, further -> further + 1).map(further -> number.known(nextNote(further)))
                .takeWhile(record -> record != null && record.isNote())
                .noneMatch(record -> state.note(record) != null && !record.has(ModelRecord.NOTES_REPEATS));
    }

    private void noteOldAuthorization() {
        if (isMade() && !holds.isEmpty() && !holds.get(0).target().has(ModelRecord.NOTES_REPEATS)) {
            final long amount = sales(holds, ModelMove::amount);
            final long payer = holds.get(0).debit();
            final Map<String, String> itsMetadata = metadata;
            oldAuthorizations.add(call -> call.amount() == amount && call.order().metadata().equals(itsMetadata)
                && (call.order().payers().isEmpty() ? call.debitAccountId() == payer
                    : call.order().payers().stream().anyMatch(party -> party.account() == payer)));
        }
    }

    boolean isLikeOldAuthorization(final Command call) {
        return oldAuthorizations.stream().anyMatch(isLike -> isLike.test(call));
    }

    boolean isOld(final ModelNote note) {
        return oldNotes.contains(note.event().timestamp());
    }

    boolean hasOldCancellation() {
        return events.stream().filter(note -> note.isDone(Kind.CANCELLATION)).anyMatch(note -> isOld(note)
            || (!newNotes.contains(note.event().timestamp()) && isMade() && events.indexOf(opening) > events.indexOf(note)));
    }

    private Runnable resumption() {
        final ModelNote made = opening;
        final List<ModelMove> itsHolds = List.copyOf(holds);
        final List<OrderEvent> earlier = List.copyOf(expiries);
        final Map<String, String> itsMetadata = metadata;
        final long dueNs = raisedDueNs;
        return () -> {
            opening = made;
            holds.addAll(itsHolds);
            expiries.clear();
            expiries.addAll(earlier);
            metadata = itsMetadata;
            raisedDueNs = dueNs;
        };
    }

    /** The amounts are those of the holds, with their raises. */
    private record Authorization(ModelFeeRules.Version rule, List<ModelMove> holds, List<Long> amounts) {
        boolean has(final long payer, final long payee) {
            return holds.stream().anyMatch(
                hold -> hold.role() == ModelMove.SALE && (payer == 0 || hold.debit() == payer) && (payee == 0 || hold.credit() == payee));
        }

        List<Object> terms(final boolean namesAmount) {
            return Arrays.asList(rule, holds.stream().map(hold -> List.of(hold.debit(), hold.credit())).toList(),
                namesAmount && holds.size() == 1 ? null : amounts);
        }
    }

    private Authorization authorization() {
        return new Authorization(rule(), List.copyOf(holds), holds.stream().map(hold -> hold.amount() + raised(hold)).toList());
    }

    /** Returns true if a capture can mean an earlier authorization, which would book it in another way. */
    boolean mayMeanOtherAuthorization(final long payer, final long payee, final boolean namesAmount) {
        final Authorization present = authorization();
        return replaced.stream().filter(earlier -> earlier.has(payer, payee))
            .anyMatch(earlier -> !present.has(payer, payee) || !earlier.terms(namesAmount).equals(present.terms(namesAmount)));
    }

    /** Returns true if the channel can capture an attempt of it. */
    boolean wasAuthorized() {
        return resumption != null || (isMade() && !holds.isEmpty());
    }

    /** Turns back to the authorization before the declined attempts, if there is one. */
    void resume() {
        if (resumption != null) {
            resumption.run();
            resumption = null;
        }
    }

    /** Legs up to the first one that is forgotten. */
    private List<ModelRecord> legs(final Id128 id) {
        final Map<Integer, ModelRecord> known = ModelLegs.legs(state, id, number.now());
        final List<ModelRecord> legs = Stream.iterate(1, known::containsKey, leg -> leg + 1).map(known::get).toList();
        hasOtherMoney |= legs.isEmpty() || legs.get(legs.size() - 1).hasFlag(TransferFlags.MORE_LEGS);
        return legs;
    }

    private void add(final List<ModelRecord> all, final ModelRecord head) {
        final List<ModelRecord> legs = all.stream().filter(leg -> head != null && leg.content().ledger() == head.content().ledger())
            .toList();
        hasOtherMoney |= legs.size() < all.size();
        all.stream().filter(leg -> leg.role() == ModelMove.SALE || (leg.rule() != 0 && leg.equals(head)))
            .forEach(leg -> payers.add(leg.content().debitAccountId()));
        postings.addAll(withRoles(legs.stream().filter(ModelRecord::isPosting).toList()));
        holds.addAll(withRoles(legs.stream().filter(leg -> !leg.isPosting()).toList()));
        for (final ModelRecord leg : legs) {
            if (!leg.isPosting() && leg.role() == 0) {
                hasOtherMoney |= number.captured(leg) != 0;
                capturedByIds = leg.serial() == head.serial() ? number.captured(leg) : capturedByIds;
            }
        }
    }

    /** In an entry, a leg counts as a fee if another leg credits its debit account. In a circle, the first is the sale. */
    private static List<ModelMove> withRoles(final List<ModelRecord> legs) {
        final Predicate<ModelRecord> isPassedOn = leg -> legs.stream()
            .anyMatch(other -> other.content().creditAccountId() == leg.content().debitAccountId());
        return IntStream.range(0, legs.size()).mapToObj(i -> {
            final ModelRecord leg = legs.get(i);
            final boolean isSale = !isPassedOn.test(leg) || (i == 0 && legs.stream().allMatch(isPassedOn));
            return ModelMove.of(leg, leg.role() != 0 ? leg.role()
                : legs.get(0).rule() != 0 ? ModelMove.SALE + i : isSale ? ModelMove.SALE : ModelMove.PASSED_ON);
        }).toList();
    }

    private static long sales(final List<ModelMove> legs, final ToLongFunction<ModelMove> amount) {
        return legs.stream().filter(ModelMove::isSale).mapToLong(amount).sum();
    }
}
