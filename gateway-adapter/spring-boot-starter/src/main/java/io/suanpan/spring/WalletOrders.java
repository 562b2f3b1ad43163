package io.suanpan.spring;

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

    Optional<WalletOrder> payment(final String number) {
        final Attempts attempts = new Attempts(accounts, number);
        final Attempt attempt = attempts.find(Kind.PAY, false);
        if (!attempt.isMade) {
            return attempt.isCancelled ? Optional.of(new WalletOrder(attempt.id, OrderState.CANCELLED, 0, 0)) : Optional.empty();
        }
        final Transfer first = attempts.record(attempt.id);
        final OrderRecord order = attempt.id.equals(attempt.lock) ? null : accounts.order(number);
        if (isCrossing(first)) {
            throw new OutcomeUnknownException("pay " + number + " has just begun to cross clusters", null);
        }
        if (isHold(first) && order == null) {
            throw new IllegalStateException("pay " + number + " has holds of another program, so the ledger has no state for it; "
                + "use resolvePayment and refundAll");
        }
        if (isHold(first) && order.state() == OrderState.DECLINED) { // the channel has refused another program's authorization
            return Optional.empty();
        }
        if (order != null && order.state() != OrderState.DECLINED) {
            return Optional.of(new WalletOrder(attempt.id, order.state(), order.captured(), order.refunded()));
        }
        final Collection<Transfer> legs = first.legs().rule() != null ? Collections.singleton(first)
            : originals(number, first.debitAccountId()).values();
        return Optional.of(new WalletOrder(attempt.id, legs.stream().mapToLong(Transfer::amount).sum(),
            legs.stream().mapToLong(Transfer::refunded).sum()));
    }

    Optional<UUID> refund(final String number, final String paymentNumber) {
        if (!payment(paymentNumber).isPresent()) {
            return Optional.empty();
        }
        final Attempts attempts = new Attempts(accounts, number);
        final Transfer made = attempts.record(attempts.find(Kind.REFUND, false).id);
        final boolean isMade = made.result() == Reason.OK
            && originals(paymentNumber, made.creditAccountId()).values().stream().anyMatch(leg -> leg.id().equals(made.otherId()));
        return isMade ? Optional.of(made.id()) : refundStep(accounts.order(paymentNumber), number).map(OrderEvent::id);
    }

    /** Cancels an order, and returns the legs that it has had. */
    List<Transfer> cancel(final String number) {
        if (!accounts.hasOrders()) {
            throw new IllegalStateException("cancel " + number + " needs version 4 of the ledger's rules; run suanpan upgrade");
        }
        final Attempt attempt = new Attempts(accounts, number).find(Kind.PAY, false);
        final Outcome outcome = attempt.id.equals(attempt.lock) ? null : accounts.read(OrderCommand.cancel(number));
        if (outcome == null || outcome.reason() == Reason.ORDER_NEEDS_IDS) {
            payment(number); // throws if a crossing has just taken the number
            throw new IllegalStateException("number: " + number + " is no order of a payment, for example because a top-up has it too; "
                + "nothing is cancelled. Use resolvePayment and refundAll");
        }
        requireCancelled(number, outcome);
        return payments(accounts.order(number)).stream().map(id -> accounts.read(Transfer.read(id)))
            .flatMap(first -> first.legs().isEmpty() ? Stream.of(first) : first.legs().stream()).collect(Collectors.toList());
    }

    /** Whether the call that a movement repeats was undone by a cancellation. */
    boolean isCancelled(final Movement movement, final UUID made) {
        final OrderRecord order = Attempts.TRANSFERS.contains(movement.kind) ? accounts.order(movement.number) : null;
        return order != null && order.state() == OrderState.CANCELLED
            && (order.eventsOmitted() > 0 ? movement.kind == Kind.PAY : order.timeline().stream().anyMatch(step -> step.id().equals(made)));
    }

    /** Whether another program has authorized exactly this movement, and has captured all of it. */
    boolean isCaptured(final Movement movement) {
        final OrderRecord order = accounts.order(movement.number);
        final List<Leg> legs = movement.legs();
        return !payments(order).isEmpty() && order.captured() == movement.amount() && Objects.equals(order.rule(), movement.rule)
            && order.payers().equals(Collections.singletonMap(legs.get(0).from, movement.amount()))
            && order.payees().equals(legs.stream().collect(Collectors.toMap(leg -> leg.to, leg -> leg.amount)));
    }

    /**
     * Returns the attempt of a refund after a look at its order, where {@code refund_order} may have made it. The ledger keeps the two
     * apart only if the refund begins with the first leg of the payment. Any other refund takes the id of that call as its gate.
     */
    Attempt heedRefundOfOrder(final Movement refund, final Attempt next) {
        final OrderRecord order = accounts.order(refund.paymentNumber);
        final OrderEvent made = refundStep(order, refund.number).orElse(null);
        if (made != null) {
            if (order.payer() != refund.wallet.accountId() || (refund.amount() != Movement.ALL && refund.amount() != made.amount())) {
                throw new NumberReusedException(refund);
            }
            return new Attempt(next.lock, made.id(), null, true, false);
        }
        if (order != null && !refund.withFees && order.payee() != refund.shares.get(0).wallet.accountId()) {
            next.gate = originals(refund.paymentNumber, order.payer()).values().stream().findFirst().map(Transfer::id)
                .map(first -> new UUID(first.getMostSignificantBits(), first.getLeastSignificantBits() ^ next.id.getLeastSignificantBits()))
                .map(mixed -> DerivedIds.leg(mixed, 0)).orElse(null);
        }
        return next;
    }

    /** Legs that a payer has paid with a number, in their order, by the account that has received them. */
    Map<Long, Transfer> originals(final String number, final long payer) {
        final Attempts attempts = new Attempts(accounts, number);
        final UUID made = attempts.find(Kind.PAY, false).id;
        final List<UUID> payments = isHold(attempts.record(made)) ? payments(accounts.order(number)) : Collections.singletonList(made);
        if (payments.size() > 1) {
            throw new IllegalArgumentException("paymentNumber: " + number + " was captured in parts; refund it with OrderCommand.refund");
        }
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

    /** Ids of the payment of an order, or of its captures. */
    private static List<UUID> payments(final OrderRecord order) {
        return done(order).filter(step -> step.kind() == OrderEvent.Kind.PAYMENT || step.kind() == OrderEvent.Kind.CAPTURE)
            .map(OrderEvent::id).collect(Collectors.toList());
    }

    private static Optional<OrderEvent> refundStep(final OrderRecord order, final String number) {
        return done(order).filter(step -> number.equals(step.number()))
            .filter(step -> step.kind() == OrderEvent.Kind.REFUND || step.kind() == OrderEvent.Kind.REFUND_FAILED)
            .reduce((earlier, later) -> later)
            .filter(step -> step.kind() == OrderEvent.Kind.REFUND);
    }

    private static Stream<OrderEvent> done(final OrderRecord order) {
        return order == null ? Stream.empty() : order.timeline().stream().filter(step -> step.result() == Reason.OK);
    }
}
