package io.suanpan.spring;

import io.suanpan.client.Batch;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Legs;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.spring.Movement.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Makes each movement once in the ledger. Thread-safe and without state, so any number of processes can use one number.
 *
 * <p>A business number has the {@link Attempts} 1, 2, 3 and so on. An attempt is sent only when the ledger has burnt the lock of the
 * attempt before. So at most one attempt succeeds.
 *
 * <p>A call on an order moves the money, see {@link WalletCalls}. Commands with ids move only what can be no order: frozen money within its
 * wallet, a payment that {@code pay_order} cannot make, and the refunds of a payment that ids have paid.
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
    final Declines declines;
    private final SuanpanClient client;

    WalletPostings(final SuanpanClient client) {
        this.client = client;
        this.accounts = new Accounts(client);
        this.orders = new WalletOrders(accounts);
        this.calls = new WalletCalls(accounts, orders);
        this.declines = new Declines(accounts, orders);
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
            final List<Command> commands = commands(movement, attempt);
            if (commands.isEmpty()) {
                return decline(movement, attempt, Declines.of(movement, Reason.ORIGINAL_NOT_FOUND));
            }
            commands.addAll(0, attempt.prefix());
            outcome = send(commands);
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

    /** Returns the money that a movement needs. Throws the declines that its holds would not show, without sealing. */
    List<Leg> judge(final Movement movement, final Attempt attempt) {
        if (attempt.isJudged()) {
            final List<Leg> legs = calls.needs(movement, attempt);
            if (hasLostRace(attempt.verdict.reason())) {
                throw new OutcomeUnknownException("another request has just made " + movement, null);
            }
            if (attempt.verdict.reason() != Reason.OK) {
                throw declines.explain(movement, attempt.verdict);
            }
            return legs;
        }
        final List<Command> commands = commands(movement, attempt);
        if (commands.isEmpty()) {
            throw Declines.of(movement, Reason.ORIGINAL_NOT_FOUND);
        }
        if (movement.isLedgerPriced()) {
            return priced(movement, send(Collections.singletonList(commands.get(0).id(UUID.randomUUID()).dryRun())));
        }
        if (movement.kind == Kind.REFUND) {
            declines.excess(movement).ifPresent(decline -> {
                throw decline;
            });
        }
        return movement.legs();
    }

    /** As {@link #judge}, from the dry run of a movement whose legs only the ledger knows. Fees on top are a second leg. */
    List<Leg> priced(final Movement movement, final Outcome dry) {
        // A payment may lack money only because of a dead reservation. Its hold will tell.
        final boolean isLeftToHold = !movement.withFees && dry.reason() == Reason.EXCEEDS_CREDITS && dry.leg() <= 1;
        if (dry.status() != Outcome.Status.SUCCEEDED && !isLeftToHold) {
            throw declines.explain(movement, dry);
        }
        if (movement.withFees) {
            return net(movement, dry);
        }
        final List<Leg> legs = new ArrayList<>(movement.legs());
        whole(dry.legs()).stream().skip(1).filter(fee -> fee.debitAccountId() == movement.wallet.accountId())
            .map(fee -> new Leg(fee.debitAccountId(), fee.creditAccountId(), fee.amount()))
            .reduce((sum, fee) -> new Leg(sum.from, sum.to, sum.amount + fee.amount)).ifPresent(legs::add);
        return legs;
    }

    /** One hold for each leg, with ids that follow from a reservation. */
    static List<Command> holds(final Movement movement, final List<Leg> legs, final UUID reservation) {
        final List<Command> holds = new ArrayList<>();
        for (final Leg leg : legs) {
            holds.add(posting(Command.hold(), movement, leg).id(DerivedIds.leg(reservation, holds.size() + 1)));
        }
        return holds;
    }

    /** Ends a reservation and moves its money in one step, so that nobody can spend it in between. Can be repeated. */
    void deliver(final Movement movement, final UUID reservation) {
        final Attempt attempt = prepare(movement, Collections.emptyList());
        if (attempt.isMade) {
            release(movement, reservation);
        } else {
            confirm(movement, attempt, accounts.read(Transfer.read(reservation)));
        }
    }

    /** The same in one request, for a call that was prepared with its reservation. Returns false if nothing has changed. */
    boolean deliverAtOnce(final Attempt ready, final UUID reservation) {
        final Command release = Command.release(reservation).whole().id(UUID.randomUUID());
        return calls.send(ready, Collections.singletonList(release), false).reason() == Reason.OK;
    }

    /** Makes a committed movement, with its hold if that is open. After a decline the money stays reserved. */
    void confirm(final Movement movement, final Attempt attempt, final Transfer hold) {
        Outcome outcome = attempt.call == null ? null : confirmCall(attempt, hold);
        if (outcome != null && outcome.reason() == Reason.OK) {
            return;
        }
        final boolean usesIds = outcome == null || (!attempt.isJudged() && (isNoOrder(outcome) || onlyCaptureCanPay(outcome, hold)));
        if (usesIds) {
            outcome = confirmByIds(movement, attempt, hold);
            if (outcome.status() == Outcome.Status.SUCCEEDED) {
                return;
            }
        }
        if (prepare(movement, Collections.emptyList()).isMade) { // another instance was faster
            release(movement, hold.id());
            return;
        }
        if (hasLostRace(outcome.reason())) {
            throw new OutcomeUnknownException("another request has taken the ids of " + movement + ": " + outcome.text(), null);
        }
        if (usesIds && !outcome.id().equals(attempt.id) && hasBurntLeg(movement, attempt)) {
            seal(attempt.id);
        }
        throw declines.explain(movement, outcome);
    }

    /** The marker needs the id of the call. If the reservation has failed its last dry run, another one tells it. */
    private Outcome confirmCall(final Attempt attempt, final Transfer hold) {
        if (attempt.isJudged() && attempt.verdict.reason() != Reason.OK) {
            final Outcome dry = calls.send(attempt, releases(hold), true);
            if (dry.reason() != Reason.OK) {
                return dry;
            }
            attempt.id = dry.id();
        }
        return calls.send(attempt, releases(hold), false);
    }

    /** A decline burns ids, of which an order has few, and a committed call is repeated without end. So a dry run comes first. */
    private Outcome confirmByIds(final Movement movement, final Attempt attempt, final Transfer hold) {
        final List<Command> dry = confirmation(movement, attempt, hold);
        dry.forEach(Command::dryRun);
        final Outcome outcome = send(dry);
        return outcome.status() == Outcome.Status.SUCCEEDED ? send(confirmation(movement, attempt, hold)) : outcome;
    }

    /** Whether the ledger leaves the number of a payment to ids, or the key may make no order without a scope or a rule. */
    private static boolean isNoOrder(final Outcome call) {
        return call.reason() == Reason.ORDER_NEEDS_IDS || call.reason() == Reason.OUT_OF_BOUNDS;
    }

    /** A freeze or a limit that came after the reservation declines an order, but no capture. The commit has promised the money. */
    private static boolean onlyCaptureCanPay(final Outcome call, final Transfer hold) {
        return isForCapture(hold) && call.status() == Outcome.Status.DECLINED && !hasLostRace(call.reason()) && !call.isReplayed();
    }

    /** A capture has the code of its hold. */
    private static boolean isForCapture(final Transfer hold) {
        return hold.isOpen() && hold.code() != Movement.RESERVATION_CODE;
    }

    /** Ends a reservation, also one that has ended before or has not arrived yet. */
    void release(final Movement movement, final UUID reservation) {
        final Batch batch = new Batch();
        for (int leg = 1; movement.kind != Kind.REFUND && leg <= movement.shares.size(); leg++) { // so that statements show no reversal
            batch.add(Command.release(DerivedIds.leg(reservation, leg)).id(UUID.randomUUID()));
        }
        reversals(movement, reservation).forEach(batch::add);
        client.execute(batch).forEach(WalletPostings::answered);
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
        if (!(movement.kind == Kind.REFUND ? isSameRefund(movement, attempt) : isSameTransfer(movement, attempt))) {
            final Reason lapse = Attempts.TRANSFERS.contains(movement.kind) ? orders.lapse(movement, attempt.id) : null;
            throw lapse != null ? Declines.of(movement, lapse) : new NumberReusedException(movement);
        }
        return attempt;
    }

    /** Commands that move the money of an attempt; none for a refund that does not fit its payment. */
    List<Command> commands(final Movement movement, final Attempt attempt) {
        final List<Command> commands = new ArrayList<>();
        if (movement.kind == Kind.REFUND) {
            commands.addAll(refunds(movement, attempt.id));
        } else {
            for (final Leg leg : movement.legs()) {
                final Command command = posting(movement.rule == null ? Command.transfer() : Command.pay(movement.rule), movement, leg);
                commands.add((attempt.previous == null ? command : command.previousId(attempt.previous)).code(movement.kind.code));
            }
        }
        for (int i = 0; i < commands.size(); i++) {
            commands.get(i).id(DerivedIds.leg(attempt.id, i + 1)).reference(movement.number);
        }
        return commands;
    }

    Outcome send(final List<Command> chain) {
        return answered(client.execute(Chain.of(chain)));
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

    /** Lets the ledger compare. This cannot move money: the first id exists. */
    private boolean isSameRefund(final Movement movement, final Attempt attempt) {
        if (movement.amount() == 0) {
            return accounts.read(Transfer.read(attempt.id)).amount() == 0;
        }
        final List<Command> commands = commands(movement, attempt);
        return !commands.isEmpty() && send(commands).status() == Outcome.Status.SUCCEEDED;
    }

    /** Compares only accounts, amounts and rule, because another sender may have used another command or code. */
    private boolean isSameTransfer(final Movement movement, final Attempt attempt) {
        final List<Transfer> made = legs(attempt, movement.shares.size() + 1);
        if (WalletOrders.isHold(made.get(0))) {
            return orders.isCaptured(movement);
        }
        final List<Leg> legs = made.get(0).step() == null ? movement.legs() : movement.parts();
        for (int i = 0; i < legs.size(); i++) {
            final Transfer record = made.get(i);
            if (record.result() != Reason.OK || "hold".equals(record.kind()) || record.amount() != legs.get(i).amount
                || record.debitAccountId() != legs.get(i).from || record.creditAccountId() != legs.get(i).to) {
                return false;
            }
        }
        return Objects.equals(movement.rule, whole(made.get(0).legs()).rule())
            && (movement.rule != null || made.get(legs.size()).result() != Reason.OK);
    }

    private List<Transfer> legs(final Attempt attempt, final int count) {
        return accounts.read(
            Transfer
                .readAll(IntStream.rangeClosed(1, count).mapToObj(leg -> DerivedIds.leg(attempt.id, leg)).collect(Collectors.toList())));
    }

    private static Legs whole(final Legs legs) {
        if (legs.areOmitted()) {
            throw new OutcomeUnknownException("the node has no room for the legs in its answer", null);
        }
        return legs;
    }

    private List<Command> refunds(final Movement refund, final UUID id) {
        final Map<Long, Transfer> originals = orders.originals(refund);
        final List<Command> commands = new ArrayList<>();
        if (refund.amount() == 0 && originals.values().stream().anyMatch(leg -> leg.step() != null)) { // an order has no step of 0
            commands.add(Attempts.marker(id, id));
            return commands;
        }
        if (refund.withFees && !originals.isEmpty()) {
            final Command command = Command.refund(originals.values().iterator().next().id()).proportionalFees();
            if (refund.amount() != Movement.ALL && originals.size() > 1 && originals.values().iterator().next().legs().rule() == null) {
                throw new IllegalArgumentException("paymentNumber: " + refund.paymentNumber + " was paid in shares; name each in refund");
            }
            commands.add(refund.amount() == Movement.ALL ? command : command.amount(refund.amount()));
            return commands;
        }
        for (final Share share : refund.shares) {
            final Transfer original = originals.get(share.wallet.accountId());
            if (original == null) {
                return new ArrayList<>();
            }
            commands.add(Command.refund(original.id()).amount(share.amount));
        }
        return commands;
    }

    /** What each account loses in a refund with fees. The merchant gets its fees back first, so it needs only the rest. */
    private List<Leg> net(final Movement refund, final Outcome dry) {
        final long payer = refund.wallet.accountId();
        if (whole(dry.legs()).isEmpty()) {
            return Collections.singletonList(new Leg(orders.originals(refund).keySet().iterator().next(), payer, dry.amount()));
        }
        final Map<Long, Long> losses = new LinkedHashMap<>();
        for (final Transfer leg : dry.legs()) {
            losses.merge(leg.debitAccountId(), leg.amount(), Long::sum);
            losses.merge(leg.creditAccountId(), -leg.amount(), Long::sum);
        }
        losses.remove(payer);
        return losses.entrySet().stream().map(loss -> new Leg(loss.getKey(), payer, Math.max(0, loss.getValue())))
            .collect(Collectors.toList());
    }

    static Command posting(final Command command, final Movement movement, final Leg leg) {
        return command.debitAccountId(leg.from).creditAccountId(leg.to).amount(leg.amount)
            .ledger(movement.wallet.currency().getNumericCode()).reference(movement.number);
    }

    /** Frees all holds of a reservation. Support would take a reversal for a failure, but only that works after the first has ended. */
    static Command end(final Transfer hold) {
        return (hold.isOpen() ? Command.release(hold.id()).whole() : Command.reverse(hold.id())).id(UUID.randomUUID());
    }

    /** The same, if any of them is open. */
    static List<Command> releases(final Transfer hold) {
        return hold.isOpen() || hold.legs().stream().anyMatch(Transfer::isOpen) ? Collections.singletonList(end(hold))
            : Collections.emptyList();
    }

    /** A refund with fees has one share, whose reversal ends all holds. */
    private static List<Command> reversals(final Movement movement, final UUID reservation) {
        final List<Command> reversals = new ArrayList<>();
        for (int leg = 1; leg <= movement.shares.size(); leg++) {
            reversals.add(Command.reverse(DerivedIds.leg(reservation, leg)).id(UUID.randomUUID()));
        }
        return reversals;
    }

    /** Whether the next attempt needs other ids, although that of the first leg is free. */
    private boolean hasBurntLeg(final Movement movement, final Attempt attempt) {
        return legs(attempt, movement.shares.size()).stream().anyMatch(leg -> leg.result() == Reason.DECLINED);
    }

    /** Chain that moves the money of a reservation by ids. */
    private List<Command> confirmation(final Movement movement, final Attempt attempt, final Transfer hold) {
        final List<Command> chain = attempt.prefix();
        if (!isForCapture(hold)) {
            final List<Command> commands = commands(movement, attempt);
            if (commands.isEmpty()) {
                throw Declines.of(movement, Reason.ORIGINAL_NOT_FOUND);
            }
            chain.addAll(releases(hold));
            chain.addAll(commands);
            return chain;
        }
        if (movement.rule != null && whole(hold.legs()).size() > 1) { // a fee on top is paid from what its hold has freed
            chain.add(Command.release(DerivedIds.leg(hold.id(), 2)).id(UUID.randomUUID()));
        }
        final Command capture = Command.capture(hold.id()).id(attempt.id).reference(movement.number);
        if (attempt.previous != null) {
            capture.previousId(attempt.previous);
        }
        chain.add(movement.rule != null ? capture.rule(movement.rule) : movement.shares.size() > 1 ? capture.whole() : capture);
        return chain;
    }
}
