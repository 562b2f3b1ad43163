package io.suanpan.spring;

import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.spring.Movement.Kind;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Makes each movement once in the ledger. Thread-safe and without state, so any number of processes can use one number.
 *
 * <p>A business number has the {@link Attempts} 1, 2, 3 and so on. An attempt is sent only when the ledger has burnt the lock of the
 * attempt before. So at most one attempt succeeds.
 *
 * <p>A call on an order moves the money, see {@link WalletCalls}. The commands of {@link WalletTransfers} move only what can be no order:
 * frozen money within its wallet, a payment that {@code pay_order} cannot make, and the refunds of a payment that ids have paid.
 *
 * <p>The ledger burns only the id that it declines, and only for some reasons. So this class <em>seals</em> an attempt before it
 * reports a decline: it burns the lock with a command that must fail. After that no late request can pay, whatever its legs are.
 */
final class WalletPostings {
    private static final UUID NO_HOLD = DerivedIds.of("wallet seal", "no hold has this id", 1);
    private static final int MAX_RACES = 100;

    final Accounts accounts;
    final WalletOrders orders;
    final WalletCalls calls;
    final WalletTransfers transfers;
    final Declines declines;
    final WalletHolds holds;
    private final SuanpanClient client;

    WalletPostings(final SuanpanClient client) {
        this.client = client;
        this.accounts = new Accounts(client);
        this.orders = new WalletOrders(accounts);
        this.calls = new WalletCalls(accounts, orders);
        this.transfers = new WalletTransfers(client, accounts, orders);
        this.declines = new Declines(accounts, orders);
        this.holds = new WalletHolds(client, orders, calls, transfers, declines);
    }

    /** Returns an outcome that has a judgement of the ledger, and throws for all others. */
    static Outcome answered(final Outcome outcome) {
        if (outcome.reason() == null || outcome.reason() == Reason.RECALL_NEEDED || outcome.reason() == Reason.ID_EXPIRED) {
            throw new OutcomeUnknownException(outcome.text(), null);
        }
        return outcome;
    }

    /** Moves the money now. */
    Attempt post(final Movement movement) {
        Outcome outcome = null;
        for (int race = 0; race < MAX_RACES; race++) {
            final Attempt attempt = prepare(movement, Collections.emptyList());
            if (attempt.isMade) {
                return attempt;
            }
            if (attempt.isJudged() && attempt.verdict.reason() != Reason.OK) {
                return decline(movement, attempt, declines.explain(movement, attempt.verdict));
            }
            if (attempt.call != null) {
                outcome = calls.send(attempt, Collections.emptyList(), false);
                if (outcome.reason() == Reason.OK) {
                    attempt.id = outcome.id();
                    return attempt;
                }
                if (attempt.isJudged() || hasLostRace(outcome.reason()) || outcome.isReplayed()) {
                    continue;
                }
                if (!isNoOrder(outcome)) {
                    return decline(movement, attempt, declines.explain(movement, outcome));
                }
            }
            final List<Command> commands = transfers.commands(movement, attempt);
            if (commands.isEmpty()) {
                return decline(movement, attempt, Declines.of(movement, Reason.ORIGINAL_NOT_FOUND));
            }
            commands.addAll(0, attempt.prefix());
            outcome = transfers.send(commands);
            if (outcome.status() == Outcome.Status.SUCCEEDED) {
                return attempt;
            }
            if (!hasLostRace(outcome.reason())) {
                if (!outcome.id().equals(attempt.id)) { // the id of a later leg may be burnt, so the next attempt needs other ids
                    seal(attempt.id);
                }
                return decline(movement, attempt, declines.explain(movement, outcome));
            }
        }
        throw new OutcomeUnknownException("other requests have taken the ids of " + movement + ": " + outcome.text(), null);
    }

    /**
     * Finds the attempt of a movement. Throws if its number was used for something else, or the movement breaks a rule of the starter.
     *
     * @param pending movements that the same transaction will make before it
     */
    Attempt prepare(final Movement movement, final List<Movement> pending) {
        final Attempts attempts = orders.attempts(movement);
        final Attempt attempt = attempts.find(movement.kind);
        if (attempt.isMade) {
            return repeat(movement, attempt);
        }
        if (attempt.isCancelled) {
            return decline(movement, attempt, Declines.of(movement, Reason.ALREADY_REVERSED));
        }
        if (movement.kind == Kind.REFUND) {
            return prepareRefund(movement, attempt, attempts.scope);
        }
        if (attempts.scope != null) {
            return calls.judge(movement, attempt, calls.payment(movement));
        }
        final long limit = movement.isThaw() ? new FrozenMoney(attempts, movement, pending).limit(attempt) : Long.MAX_VALUE;
        if (movement.amount() > limit) {
            return decline(movement, attempt,
                new WalletDeclinedException(movement, Reason.EXCEEDS_CREDITS, movement.wallet, movement.amount(), limit));
        }
        return calls.withOrder(movement, attempt);
    }

    private Attempt prepareRefund(final Movement refund, final Attempt next, final String scope) {
        final OrderRecord order = accounts.order(scope, refund.paymentNumber);
        final OrderCommand call = calls.refund(refund, order);
        final boolean isNew = !WalletOrders.refundStep(order, refund.number).isPresent();
        final Attempt byCall = call != null && isNew && !orders.isNoOrder(scope, refund.paymentNumber) ? calls.judge(refund, next, call)
            : null;
        return byCall != null ? byCall : orders.heedRefundOfOrder(refund, next, order);
    }

    /** Whether the ledger leaves the number of a payment to ids, or the key may make no order without a scope or a rule. */
    static boolean isNoOrder(final Outcome call) {
        return call.reason() == Reason.ORDER_NEEDS_IDS || call.reason() == Reason.OUT_OF_BOUNDS;
    }

    /** Finds the id of a payment that was made, or else seals its current attempt. */
    Optional<UUID> resolvePayment(final String scope, final String number) {
        Attempt attempt = new Attempts(accounts, scope, number).find(Kind.PAY);
        if (!attempt.isMade && !seal(attempt.lock)) {
            attempt = new Attempts(accounts, scope, number).find(Kind.PAY);
        }
        if (scope == null && !attempt.isCancelled
            && (!attempt.isMade || WalletOrders.isCrossing(accounts.read(Transfer.read(attempt.id))))) {
            return attempt.isMade ? Optional.of(attempt.id) : Optional.empty();
        }
        final Optional<WalletOrder> order = orders.payment(scope, number);
        if (order.isPresent() && order.get().state() == OrderState.AUTHORIZED) {
            throw new OutcomeUnknownException("another program has authorized " + number + ", and can still capture it", null);
        }
        return order.filter(found -> found.state() != OrderState.CANCELLED && found.state() != OrderState.EXPIRED).map(WalletOrder::id);
    }

    /** Seals an attempt and throws its decline. Returns a repeat if it is too late, also because of a sender that takes no lock. */
    Attempt decline(final Movement movement, final Attempt attempt, final WalletDeclinedException decline) {
        final boolean isSealed = seal(attempt.lock);
        final Attempt now = orders.attempts(movement).find(movement.kind);
        if (isSealed && !now.isMade) {
            throw decline;
        }
        return repeat(movement, now);
    }

    /** Compares a movement with the attempt that was made. */
    Attempt repeat(final Movement movement, final Attempt attempt) {
        if (!attempt.isMade) {
            throw new OutcomeUnknownException("the ledger has not shown the record of " + movement, null);
        }
        final String scope = orders.scopeOf(movement);
        if (movement.kind == Kind.REFUND ? isRefundOfOrder(attempt) : scope != null) {
            final OrderCommand call = movement.kind == Kind.REFUND ? calls.refund(movement, accounts.order(scope, movement.paymentNumber))
                : calls.payment(movement);
            if (call == null) {
                throw new NumberReusedException(movement);
            }
            return calls.judge(movement, attempt, call);
        }
        if (!(movement.kind == Kind.REFUND ? transfers.isSameRefund(movement, attempt) : transfers.isSameTransfer(movement, attempt))) {
            final Reason lapse = Attempts.TRANSFERS.contains(movement.kind) ? orders.lapse(movement, attempt.id) : null;
            throw lapse != null ? Declines.of(movement, lapse) : new NumberReusedException(movement);
        }
        return attempt;
    }

    /** Whether another request has taken or burnt an id since the search. */
    static boolean hasLostRace(final Reason reason) {
        return reason.name().startsWith("EXISTS") || reason == Reason.HOLD_NOT_FOUND || reason == Reason.PREVIOUS_ATTEMPT_NOT_DECLINED
            || reason == Reason.ATTEMPT_REPLACED;
    }

    /** Burns an id. Returns false if it is too late: a command has it. */
    boolean seal(final UUID id) {
        return answered(client.execute(Command.release(NO_HOLD).id(id))).reason() != Reason.EXISTS_WITH_DIFFERENT_FLAGS;
    }

    /** Another step of the order can have taken the id in a marker, or have left it unused. */
    private boolean isRefundOfOrder(final Attempt made) {
        final Transfer record = accounts.read(Transfer.read(made.id));
        return record.result() != Reason.OK || record.step() != null;
    }
}
