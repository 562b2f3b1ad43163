package io.suanpan.spring;

import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.spring.Movement.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Turns movements into calls on orders, and lets the ledger judge them. Thread-safe.
 *
 * <p>A call ends the chain that takes the lock of its {@link Attempt} and frees its reservation. So a sealed lock stops a late call, and a
 * decline uses up none of the order's attempts.
 */
final class WalletCalls {
    private static final int MAX_PAYEES = 10;
    /** Answers that no repeat of the same call can change. */
    private static final List<Reason> INCOMPLETE = Arrays.asList(Reason.PAYER_MUST_BE_NAMED, Reason.AMOUNT_IS_AMBIGUOUS,
        Reason.SCOPE_MUST_BE_LOWERCASE, Reason.RULE_HAS_SURCHARGE);

    private final Accounts accounts;
    private final WalletOrders orders;

    WalletCalls(final Accounts accounts, final WalletOrders orders) {
        this.accounts = accounts;
        this.orders = orders;
    }

    /** Gives the next attempt of a movement without a scope its call, if the movement can be the order of its number. */
    Attempt withOrder(final Movement movement, final Attempt next) {
        if (next.ofOrder > 0 && next.ofOrder <= Attempts.ATTEMPTS_OF_ORDER && movement.parts().size() <= MAX_PAYEES) {
            next.call = payment(movement.in(Scope.NONE)).attempt(next.ofOrder);
        }
        return next;
    }

    /** Call of a payment, a top-up or a withdrawal. */
    OrderCommand payment(final Movement movement) {
        final List<Leg> legs = movement.parts();
        if (legs.size() > MAX_PAYEES) {
            throw new IllegalArgumentException("shares: must be at most " + MAX_PAYEES + " with suanpan.scope, are " + legs.size());
        }
        final Leg first = legs.get(0);
        final OrderCommand call;
        if (legs.size() > 1) {
            call = OrderCommand.pay(movement.number, movement.amount()).payer(first.from, movement.amount());
            legs.forEach(leg -> call.payee(leg.to, leg.amount));
        } else {
            call = OrderCommand.pay(movement.number, first.from, first.to, first.amount);
        }
        return movement.scope.apply(movement.rule == null ? call : call.rule(movement.rule)).code(movement.kind.code);
    }

    /** Call of a refund; null = only commands with ids can say what it asks for. The order can be null. */
    OrderCommand refund(final Movement refund, final OrderRecord order) {
        final long payer = refund.wallet.accountId();
        if (order == null || order.captured() == 0 || refund.amount() == 0
            || !order.payers().containsKey(payer)) {
            return null;
        }
        final OrderCommand call = OrderCommand.refund(refund.paymentNumber, refund.number).scope(order.scope());
        final Map<Long, Long> payees = order.payees();
        if (order.payers().size() > 1) {
            call.payer(payer);
        }
        if (refund.amount() == Movement.ALL) {
            return call;
        }
        call.amount(refund.amount());
        if (refund.withFees) {
            final boolean hasRule = order.rule() != null || order.payeeFigures().stream().anyMatch(payee -> payee.rule() != null);
            return payees.size() == 1 || hasRule ? call : null;
        }
        if (order.fee() != 0) {
            call.keepFees();
        }
        final List<Leg> legs = refund.legs();
        if (legs.size() == 1 && payees.containsKey(legs.get(0).from)) {
            return payees.size() == 1 ? call : call.payee(legs.get(0).from);
        }
        final boolean isWhole = legs.stream().map(leg -> leg.from).collect(Collectors.toList()).equals(new ArrayList<>(payees.keySet()))
            && legs.stream().allMatch(leg -> payees.get(leg.from) == leg.amount);
        return isWhole ? call : inShares(call, refund.parts(), order);
    }

    private static OrderCommand inShares(final OrderCommand call, final List<Leg> named, final OrderRecord order) {
        if (named.size() > MAX_PAYEES || !named.stream().allMatch(leg -> order.payees().containsKey(leg.from))) {
            return null;
        }
        named.forEach(leg -> call.payee(leg.from, leg.amount));
        return call;
    }

    /** Asks the ledger about a call. Returns the attempt with its verdict, a repeat, or null if the number needs commands with ids. */
    Attempt judge(final Movement movement, final Attempt next, final OrderCommand call) {
        Outcome dry = tryOut(call, new LinkedHashMap<>());
        if (!next.isMade && followsAnother(dry)) {
            dry = tryOut(call.attempt(dry.order().nextAttempt()), new LinkedHashMap<>());
        }
        while (dry.reason() == Reason.ATTEMPT_REPLACED) { // only the attempt that was made answers exists
            dry = tryOut(call.attempt(call.attemptNumber() + 1), new LinkedHashMap<>());
        }
        final Reason reason = dry.reason();
        if (reason == Reason.EXISTS) {
            return new Attempt(next.lock, dry.id(), null, true, false);
        }
        if (next.isMade && (hasFailed(reason) || (reason == Reason.ORDER_CANCELLED && movement.kind != Kind.REFUND))) { // undone later
            return next;
        }
        if (next.isMade || isReused(reason)) {
            throw new NumberReusedException(movement);
        }
        if (reason == Reason.ORDER_NEEDS_IDS && movement.kind == Kind.REFUND) {
            return null;
        }
        final Attempt attempt = new Attempt(next.lock, dry.id(), null, false, next.wasDeclined);
        attempt.gate = next.id.equals(next.lock) ? null : next.id; // so that no refund command can use the number again
        attempt.call = call;
        attempt.verdict = dry;
        return attempt;
    }

    /** Judges an attempt again, and returns what each account would lose. That counts only if its verdict is then {@code ok}. */
    List<Leg> needs(final Movement movement, final Attempt attempt) {
        final List<Leg> named = movement.legs();
        final Map<Long, Long> losses = new LinkedHashMap<>();
        if (movement.withFees) {
            final OrderRecord order = accounts.order(attempt.call.orderScope(), movement.paymentNumber);
            order.payees().keySet().forEach(payee -> losses.put(payee, 0L));
            orders.legs(order).forEach(leg -> losses.put(leg.creditAccountId(), 0L));
        } else {
            named.forEach(leg -> losses.put(leg.from, 0L));
        }
        attempt.verdict = tryOut(attempt.call, losses);
        attempt.id = attempt.verdict.id();
        final List<Leg> legs = new ArrayList<>();
        if (movement.withFees) {
            losses.remove(movement.wallet.accountId());
            losses.forEach((account, loss) -> legs.add(new Leg(account, movement.wallet.accountId(), Math.max(0, loss))));
            return legs;
        }
        legs.addAll(named);
        final Leg first = named.get(0);
        final long onTop = losses.get(first.from) - Movement.taken(named, first.from);
        if (onTop > 0) {
            legs.add(new Leg(first.from, first.to, onTop));
        }
        return legs;
    }

    /** Sends the markers of an attempt, commands that free its money, and its call, as one chain. Only {@code ok} has made it. */
    Outcome send(final Attempt attempt, final List<Command> releases, final boolean isDry) {
        final List<Command> chain = attempt.prefix();
        if (isDry) {
            chain.get(0).dryRun();
        }
        chain.addAll(releases);
        return WalletPostings.answered(accounts.read(Chain.of(chain, attempt.call)));
    }

    /** Returns the outcome of a call of the application, or turns it into an exception. */
    static Outcome succeeded(final OrderCommand call, final Outcome outcome) {
        if (outcome.status() == Outcome.Status.SUCCEEDED) {
            return outcome;
        }
        if (outcome.status() == Outcome.Status.DECLINED) {
            throw new WalletDeclinedException(call, outcome);
        }
        if (outcome.reason() == Reason.CHANNEL_NUMBER_TAKEN || outcome.reason() == Reason.EXISTS_WITH_DIFFERENT_CHANNEL_NUMBER) {
            throw new NumberReusedException("channel_number", call, "has the result " + outcome.text());
        }
        if (outcome.reason() != null && isReused(outcome.reason())) {
            throw new NumberReusedException(call);
        }
        if (outcome.reason() == Reason.PREVIOUS_ATTEMPT_NOT_DECLINED || outcome.reason() == Reason.ATTEMPT_REPLACED) {
            throw new NumberReusedException("attempt", call, "is not the one that stands, nor the next: " + outcome.text());
        }
        if (outcome.reason() == Reason.ORDER_NEEDS_IDS) {
            throw new IllegalStateException("number: " + call.orderNumber() + " was paid by commands with ids, so the ledger refuses "
                + call + ". Use refund, refundAll or cancelPayment");
        }
        if (outcome.status() == Outcome.Status.NOT_APPLIED && outcome.reason() == Reason.OUT_OF_BOUNDS) {
            throw new IllegalStateException("suanpan.key: may not send " + call + ": " + outcome.text());
        }
        if (outcome.status() == Outcome.Status.NOT_APPLIED && INCOMPLETE.contains(outcome.reason())) {
            throw new IllegalArgumentException(call + ": " + outcome.text());
        }
        throw new OutcomeUnknownException(outcome.text(), null);
    }

    /** Whether another sender has made an attempt that has ended. Failed money stays failed, or a late repeat would move it again. */
    private static boolean followsAnother(final Outcome dry) {
        return (dry.isReplayed() || isReused(dry.reason())) && !hasFailed(dry.reason()) && dry.reason() != Reason.EXISTS
            && dry.order() != null && dry.order().nextAttempt() > 0 && (dry.isReplayed() || dry.order().captured() == 0);
    }

    private static boolean hasFailed(final Reason reason) {
        return reason == Reason.REFUND_FAILED || reason == Reason.CAPTURE_FAILED;
    }

    private static boolean isReused(final Reason reason) {
        return reason.name().startsWith("EXISTS_");
    }

    private Outcome tryOut(final OrderCommand call, final Map<Long, Long> losses) {
        final Outcome dry = WalletPostings.answered(accounts.read(call.trial(losses)));
        if (dry.reason() == Reason.LEGS_EXHAUSTED || (dry.reason() == Reason.OUT_OF_BOUNDS && dry.order() == null)) {
            throw new OutcomeUnknownException(dry.text(), null); // the ledger has not looked for a repeat
        }
        return dry;
    }
}
