package io.suanpan.spring;

import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.spring.Movement.Kind;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and cancels payments as the ledger's orders, whichever program has made them. Thread-safe. */
final class WalletOrders {
    /** User data by which the client marks the holds of a payment between clusters. */
    private static final int CROSSING = 3002;

    private final Accounts accounts;

    WalletOrders(final Accounts accounts) {
        this.accounts = accounts;
    }

    static boolean isCrossing(final Transfer payment) {
        return isHold(payment) && payment.userData32() == CROSSING;
    }

    static boolean isHold(final Transfer record) {
        return !record.status().isEmpty();
    }

    static void requireCancelled(final String number, final Outcome outcome) {
        if (outcome.status() == Outcome.Status.DECLINED) {
            throw new WalletDeclinedException("cancel " + number, outcome.reason());
        }
        if (outcome.status() != Outcome.Status.SUCCEEDED) {
            throw new OutcomeUnknownException(outcome.text(), null);
        }
    }

    /** Scope that an order has in the ledger. A number that the starter has used without a scope must not be paid again with one. */
    String scopeOf(final Scope scope, final String number, final Kind... kinds) {
        if (scope.name == null) {
            return null;
        }
        final Attempts without = new Attempts(accounts, number);
        return Stream.of(kinds).anyMatch(kind -> isOurs(without, kind, number)) && accounts.order(scope.name, number) == null ? null
            : scope.name;
    }

    /** Notes that a starter works on an order without a scope. A call of the application takes no lock that would tell. */
    void remember(final String number) {
        final UUID note = note(number);
        final Outcome outcome = WalletPostings.answered(accounts.read(Attempts.marker(note, note)));
        if (outcome.status() != Outcome.Status.SUCCEEDED) {
            throw new OutcomeUnknownException(outcome.text(), null);
        }
    }

    /** An order between wallets counts whoever has sent it. Any other can be that of a program whose numbers a scope keeps apart. */
    private boolean isOurs(final Attempts without, final Kind kind, final String number) {
        final Attempt found = without.find(kind);
        if (!found.isMade && !found.isCancelled) {
            return false;
        }
        final Transfer first = without.record(found.id);
        return without.locked(kind).isMade || without.record(note(number)).result() == Reason.OK
            || (found.isMade && accounts.areWallets(first.debitAccountId(), first.creditAccountId()));
    }

    private static UUID note(final String number) {
        return DerivedIds.of("wallet without scope", number, 1);
    }

    String scopeOf(final Movement movement) {
        return scopeOf(movement.scope, movement.paymentNumber, movement.kind == Kind.REFUND ? Kind.PAY : movement.kind);
    }

    Attempts attempts(final Movement movement) {
        return new Attempts(accounts, scopeOf(movement), movement.number);
    }

    /** Whether the starter has made a payment that is not the order of its number. */
    boolean isNoOrder(final String scope, final String number) {
        final Attempt attempt = scope == null ? new Attempts(accounts, number).locked(Kind.PAY) : null;
        return attempt != null && attempt.isMade && attempt.id.equals(attempt.lock);
    }

    Optional<WalletOrder> payment(final String scope, final String number) {
        if (scope == null) {
            return payment(number);
        }
        return Optional.ofNullable(accounts.order(scope, number))
            .filter(order -> order.state() != OrderState.DECLINED && order.code() != Kind.CREDIT.code)
            .map(order -> new WalletOrder(order.id(), order.state(), order.captured(), order.refunded()));
    }

    private Optional<WalletOrder> payment(final String number) {
        final Attempts attempts = new Attempts(accounts, number);
        final Attempt attempt = attempts.find(Kind.PAY);
        if (!attempt.isMade && !attempt.isCancelled) {
            return Optional.empty();
        }
        final Transfer first = attempts.record(attempt.id);
        final OrderRecord order = attempt.id.equals(attempt.lock) ? null : accounts.order(null, number);
        if (attempt.isCancelled && (order == null || order.captured() == 0)) { // otherwise the channel has paid it afterwards
            return Optional.of(new WalletOrder(attempt.id, OrderState.CANCELLED, 0, 0));
        }
        if (isCrossing(first)) {
            throw new OutcomeUnknownException("pay " + number + " has just begun as a cross-shard payment", null);
        }
        if (isHold(first) && order == null) {
            throw new IllegalStateException("pay " + number + " has holds of another program, so the ledger has no state for it; "
                + "use resolvePayment and refundAll");
        }
        if (order != null && order.state() != OrderState.DECLINED) {
            return Optional
                .of(new WalletOrder(attempt.isMade ? attempt.id : order.id(), order.state(), order.captured(), order.refunded()));
        }
        if (isHold(first) || (order != null && order.reason() == Reason.CAPTURE_FAILED)) { // the channel has refused or reversed it
            return Optional.empty();
        }
        final Collection<Transfer> legs = first.legs().rule() != null ? Collections.singleton(first)
            : originals(null, number, first.debitAccountId()).values();
        return Optional.of(new WalletOrder(attempt.id, legs.stream().mapToLong(Transfer::amount).sum(),
            legs.stream().mapToLong(Transfer::refunded).sum()));
    }

    Optional<UUID> refund(final String scope, final String number, final String paymentNumber) {
        if (!payment(scope, paymentNumber).isPresent()) {
            return Optional.empty();
        }
        final Attempts attempts = new Attempts(accounts, scope, number);
        final Transfer made = attempts.record(attempts.find(Kind.REFUND).id);
        final boolean isMade = made.result() == Reason.OK && made.step() == null
            && originals(scope, paymentNumber, made.creditAccountId()).values().stream().anyMatch(leg -> leg.id().equals(made.otherId()));
        if (isMade) {
            return Optional.of(made.id());
        }
        final OrderRecord order = accounts.order(scope, paymentNumber);
        if (order != null && order.eventsOmitted() > 0 && made.step() != null) {
            final Outcome dry = tryRefund(order, number);
            return dry.reason().name().startsWith("EXISTS") || dry.reason() == Reason.ATTEMPT_REPLACED ? Optional.of(made.id())
                : Optional.empty();
        }
        return refundStep(order, number).map(OrderEvent::id);
    }

    /** Cancels an order, and returns the legs that it has had. */
    List<Transfer> cancel(final String scope, final String number) {
        final Attempts attempts = new Attempts(accounts, scope, number);
        final Attempt attempt = attempts.find(scope == null ? Kind.PAY : Kind.CREDIT);
        final boolean isOfOther = scope == null ? attempt.id.equals(attempt.lock) : attempt.isMade;
        if (scope == null && !isOfOther) {
            remember(number);
        }
        Outcome outcome = isOfOther ? null : accounts.read(OrderCommand.cancel(number).scope(scope));
        if (outcome != null && outcome.reason() == Reason.ORDER_NEEDS_IDS && attempt.isMade && !isHold(attempts.record(attempt.id))
            && !attempts.hasHold()) { // ids have paid it, and the ledger shows it as cancelled after their reversal
            final OrderRecord paid = accounts.order(null, number);
            if (paid != null && paid.state() == OrderState.CANCELLED) {
                return legs(paid);
            }
            outcome = paid == null ? outcome : accounts.read(Command.reverse(attempt.id).id(UUID.randomUUID()).reference(number));
        }
        if (outcome == null || outcome.reason() == Reason.ORDER_NEEDS_IDS) {
            payment(scope, number); // throws if a crossing has just taken the number
            throw new IllegalStateException("number: " + number + " is no order of a payment, for example because a top-up has it too; "
                + "nothing is cancelled. Use resolvePayment and refundAll");
        }
        requireCancelled(number, outcome);
        return legs(accounts.order(scope, number));
    }

    /** Postings of the payment that a movement makes or refunds. */
    List<Transfer> legs(final Movement movement) {
        final String scope = scopeOf(movement);
        final List<Transfer> legs = scope != null ? Collections.emptyList()
            : legs(Collections.singletonList(new Attempts(accounts, movement.paymentNumber).find(Kind.PAY).id));
        return scope != null || legs.stream().anyMatch(WalletOrders::isHold) ? legs(accounts.order(scope, movement.paymentNumber)) : legs;
    }

    /** Postings of the sale of an order, with its fees. */
    List<Transfer> legs(final OrderRecord order) {
        return legs(payments(order));
    }

    /** Postings of all events of an order. */
    List<Transfer> allLegs(final String scope, final String number) {
        return legs(done(accounts.order(scope, number)).map(OrderEvent::id).collect(Collectors.toList()));
    }

    /** All legs of the records with some ids. */
    List<Transfer> legs(final List<UUID> ids) {
        return ids.stream().map(id -> accounts.read(Transfer.read(id))).filter(first -> first.result() == Reason.OK)
            .flatMap(first -> first.legs().isEmpty() ? Stream.of(first) : first.legs().stream()).collect(Collectors.toList());
    }

    /** Reason why the call that a movement repeats is no longer in effect; null = it is. */
    Reason lapse(final Movement movement, final UUID made) {
        switch (movement.kind) {
            case UNFREEZE :
                return null;
            case FREEZE :
            case TAKE_FROZEN :
                return lapseOfWithdrawal(movement, made);
            case REFUND :
                return hasFailed(movement) ? Reason.REFUND_FAILED : null;
            default :
                return lapseOfPayment(movement, made);
        }
    }

    private Reason lapseOfWithdrawal(final Movement movement, final UUID made) {
        final FrozenMoney money = new FrozenMoney(attempts(movement), movement, Collections.emptyList());
        final Reason ofOrder = movement.isThaw() ? lapseOfPayment(movement, made) : null;
        if (ofOrder != null) {
            return ofOrder;
        }
        return money.hasComeBack() || (movement.kind == Kind.FREEZE && money.isUnfrozen()) ? Reason.ALREADY_REVERSED : null;
    }

    private Reason lapseOfPayment(final Movement movement, final UUID made) {
        final String scope = scopeOf(movement);
        final OrderRecord order = movement.isThaw() ? accounts.orderIfAllowed(movement.number) : accounts.order(scope, movement.number);
        if (order == null || (order.state() != OrderState.CANCELLED && order.reason() != Reason.CAPTURE_FAILED)) {
            return null;
        }
        final Reason reason = order.state() == OrderState.CANCELLED ? Reason.ALREADY_REVERSED : Reason.CAPTURE_FAILED;
        final boolean isItsOrder = scope != null
            || (order.eventsOmitted() > 0 ? movement.kind == Kind.PAY : order.timeline().stream().anyMatch(step -> step.id().equals(made)));
        return isItsOrder ? reason : null;
    }

    /** Whether the channel has failed the refund that a movement repeats. */
    private boolean hasFailed(final Movement movement) {
        final OrderRecord order = accounts.order(scopeOf(movement), movement.paymentNumber);
        if (order == null || refundStep(order, movement.number).isPresent()) {
            return false;
        }
        return done(order).anyMatch(step -> step.kind() == OrderEvent.Kind.REFUND_FAILED && movement.number.equals(step.number()))
            || (order.eventsOmitted() > 0 && tryRefund(order, movement.number).reason() == Reason.REFUND_FAILED);
    }

    /** Whether another program has authorized exactly this movement, and has captured all of it. */
    boolean isCaptured(final Movement movement) {
        final OrderRecord order = accounts.order(null, movement.number);
        final List<Leg> legs = movement.legs();
        return !payments(order).isEmpty() && order.captured() == movement.amount() && Objects.equals(order.rule(), movement.rule)
            && order.payers().equals(Collections.singletonMap(legs.get(0).from, movement.amount()))
            && order.payees().equals(legs.stream().collect(Collectors.toMap(leg -> leg.to, leg -> leg.amount)));
    }

    /**
     * Returns the attempt of a refund after a look at its order, where {@code refund_order} may have made it. The ledger keeps the two
     * apart only if the refund begins with the first leg of the payment. Any other refund takes the id of that call as its gate.
     */
    Attempt heedRefundOfOrder(final Movement refund, final Attempt next, final OrderRecord order) {
        final OrderEvent made = refundStep(order, refund.number).orElse(null);
        if (made != null) {
            if (order.payer() != refund.wallet.accountId() || (refund.amount() != Movement.ALL && refund.amount() != made.amount())) {
                throw new NumberReusedException(refund);
            }
            return new Attempt(next.lock, made.id(), null, true, false);
        }
        if (order != null && order.scope() == null && !refund.withFees && order.payee() != refund.shares.get(0).wallet.accountId()) {
            next.gate = originals(null, refund.paymentNumber, order.payer()).values().stream().findFirst().map(Transfer::id)
                .map(first -> new UUID(first.getMostSignificantBits(), first.getLeastSignificantBits() ^ next.id.getLeastSignificantBits()))
                .map(mixed -> DerivedIds.leg(mixed, 0)).orElse(null);
        }
        return next;
    }

    /** Legs of the payment of a refund, in their order, by the account that has received them. Of several captures, the first counts. */
    Map<Long, Transfer> originals(final Movement refund) {
        return originals(scopeOf(refund), refund.paymentNumber, refund.wallet.accountId());
    }

    private Map<Long, Transfer> originals(final String scope, final String number, final long payer) {
        final Attempts attempts = new Attempts(accounts, number);
        final UUID made = scope == null ? attempts.find(Kind.PAY).id : null;
        final List<UUID> payments = made == null || isHold(attempts.record(made)) ? payments(accounts.order(scope, number))
            : Collections.singletonList(made);
        final Map<Long, Transfer> originals = new LinkedHashMap<>();
        for (int index = 1; !payments.isEmpty(); index++) {
            final Transfer leg = attempts.record(DerivedIds.leg(payments.get(0), index));
            if (leg.result() != Reason.OK || leg.debitAccountId() != payer) {
                break;
            }
            originals.putIfAbsent(leg.creditAccountId(), leg);
        }
        return originals;
    }

    /** Asks for a refund that a long timeline may have left out. */
    private Outcome tryRefund(final OrderRecord order, final String number) {
        return WalletPostings.answered(accounts.read(OrderCommand.refund(order.number(), number).scope(order.scope()).dryRun()));
    }

    /** Ids of the payment of an order, or of its captures. */
    private static List<UUID> payments(final OrderRecord order) {
        return done(order).filter(step -> step.kind() == OrderEvent.Kind.PAYMENT || step.kind() == OrderEvent.Kind.CAPTURE)
            .map(OrderEvent::id).collect(Collectors.toList());
    }

    /** Refund with a number that {@code refund_order} has made, and that has not failed. */
    static Optional<OrderEvent> refundStep(final OrderRecord order, final String number) {
        return done(order).filter(step -> number.equals(step.number()))
            .filter(step -> step.kind() == OrderEvent.Kind.REFUND || step.kind() == OrderEvent.Kind.REFUND_FAILED)
            .reduce((earlier, later) -> later)
            .filter(step -> step.kind() == OrderEvent.Kind.REFUND);
    }

    private static Stream<OrderEvent> done(final OrderRecord order) {
        return order == null ? Stream.empty() : order.timeline().stream().filter(step -> step.result() == Reason.OK);
    }
}
