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
 * <p>The ledger burns only the id that it declines, and only for some reasons. So this class <em>seals</em> an attempt before it
 * reports a decline: it burns the lock with a command that must fail. After that no late request can pay, whatever its legs are.
 */
final class WalletPostings {
    private static final UUID NO_HOLD = DerivedIds.of("wallet seal", "no hold has this id", 1);
    private static final int MAX_RACES = 100;

    final Accounts accounts;
    final WalletOrders orders;
    final WalletCalls calls;
    private final SuanpanClient client;

    WalletPostings(final SuanpanClient client) {
        this.client = client;
        this.accounts = new Accounts(client);
        this.orders = new WalletOrders(accounts);
        this.calls = new WalletCalls(accounts, orders);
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
            if (attempt.call != null) {
                if (attempt.verdict.reason() != Reason.OK) {
                    return decline(movement, attempt, declinedCall(movement, attempt.verdict));
                }
                outcome = calls.send(attempt, Collections.emptyList(), false);
                if (outcome.reason() == Reason.OK) {
                    attempt.id = outcome.id();
                    return attempt;
                }
                continue;
            }
            final List<Command> commands = commands(movement, attempt);
            if (commands.isEmpty()) {
                return decline(movement, attempt, declined(movement, Reason.ORIGINAL_NOT_FOUND));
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
                return decline(movement, attempt, declined(movement, attempt.id, outcome));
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
        final Attempt attempt = attempts.find(movement);
        if (attempt.isMade) {
            return repeat(movement, attempt);
        }
        if (attempt.isCancelled) {
            return decline(movement, attempt, declined(movement, Reason.ALREADY_REVERSED));
        }
        if (movement.kind == Kind.REFUND) {
            return prepareRefund(movement, attempt, attempts.scope);
        }
        if (attempts.scope != null) {
            return calls.judge(movement, attempt, calls.payment(movement));
        }
        final long limit = movement.isThaw() ? new FrozenMoney(attempts, movement, pending).limit(attempt) : Long.MAX_VALUE;
        return movement.amount() <= limit ? attempt : decline(movement, attempt,
            new WalletDeclinedException(movement, Reason.EXCEEDS_CREDITS, movement.wallet, movement.amount(), limit));
    }

    private Attempt prepareRefund(final Movement refund, final Attempt next, final String scope) {
        final OrderRecord order = accounts.order(scope, refund.paymentNumber);
        final boolean isEmpty = order != null && refund.amount() == Movement.ALL && order.refunded() > 0
            && order.refunded() >= order.captured(); // it succeeds without money, where refund_order would refuse it
        final OrderCommand call = order != null && !isEmpty ? calls.refund(refund, order) : null;
        final boolean isNew = !WalletOrders.refundStep(order, refund.number).isPresent();
        final Attempt byCall = call != null && isNew && !orders.isNoOrder(scope, refund.paymentNumber) ? calls.judge(refund, next, call)
            : null;
        if (byCall != null) {
            return byCall;
        }
        if (isNew && refund.amount() == Movement.ALL && order != null && order.disputed() + order.chargedBack() > 0
            && order.refunded() + order.disputed() + order.chargedBack() >= order.captured()) { // disputes have taken all that was left
            return decline(refund, next, new WalletDeclinedException(refund, Reason.EXCEEDS_ORIGINAL_AMOUNT, refund.wallet, 0, 0));
        }
        return orders.heedRefundOfOrder(refund, next, order);
    }

    /** Returns the money that a movement needs. Throws the declines that its holds would not show, without sealing. */
    List<Leg> judge(final Movement movement, final Attempt attempt) {
        if (attempt.call != null) {
            final List<Leg> legs = calls.needs(movement, attempt);
            if (hasLostRace(attempt.verdict.reason())) {
                throw new OutcomeUnknownException("another request has just made " + movement, null);
            }
            if (attempt.verdict.reason() != Reason.OK) {
                throw declinedCall(movement, attempt.verdict);
            }
            return legs;
        }
        if (movement.isLedgerPriced()) {
            final List<Command> commands = commands(movement, attempt);
            if (commands.isEmpty()) {
                throw declined(movement, Reason.ORIGINAL_NOT_FOUND);
            }
            final UUID id = UUID.randomUUID();
            final Outcome dry = send(Collections.singletonList(commands.get(0).id(id).dryRun()));
            return priced(movement, id, dry);
        }
        if (movement.kind == Kind.REFUND) {
            final Map<Long, Transfer> originals = originals(movement);
            for (final Share share : movement.shares) {
                final Transfer original = originals.get(share.wallet.accountId());
                if (original == null) {
                    throw declined(movement, Reason.ORIGINAL_NOT_FOUND);
                }
                if (share.amount > original.amount() - original.refunded()) {
                    throw new WalletDeclinedException(movement, Reason.EXCEEDS_ORIGINAL_AMOUNT, share.wallet, share.amount,
                        original.amount() - original.refunded());
                }
            }
        }
        return movement.legs();
    }

    /** As {@link #judge}, from the dry run with an id of a movement whose legs only the ledger knows. Fees on top are a second leg. */
    List<Leg> priced(final Movement movement, final UUID id, final Outcome dry) {
        // A payment may lack money only because of a dead reservation. Its hold will tell.
        final boolean isLeftToHold = !movement.withFees && dry.reason() == Reason.EXCEEDS_CREDITS && dry.leg() <= 1;
        if (dry.status() != Outcome.Status.SUCCEEDED && !isLeftToHold) {
            throw declined(movement, id, dry);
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
        if (!attempt.isMade) {
            final Transfer hold = accounts.read(Transfer.read(reservation));
            if (attempt.call != null || !hold.isOpen() || hold.code() != Movement.RESERVATION_CODE) {
                confirm(movement, attempt, hold);
                return;
            }
            final List<Command> commands = commands(movement, attempt);
            final List<Command> chain = new ArrayList<>(Collections.singleton(end(hold)));
            chain.addAll(attempt.prefix());
            chain.addAll(commands);
            if (!commands.isEmpty() && send(chain).status() == Outcome.Status.SUCCEEDED) {
                return;
            }
            post(movement); // its reservation has ended, or a leg is declined. After a decline the money stays reserved
        }
        release(movement, reservation);
    }

    /**
    * Makes a committed movement, with its hold if that is open. A decline burns ids, of which an order has few, and a committed call is
    * repeated without end. So a dry run comes first.
    */
    void confirm(final Movement movement, final Attempt attempt, final Transfer hold) {
        if (attempt.call != null) {
            confirmCall(movement, attempt, hold);
            return;
        }
        final List<Command> dry = confirmation(movement, attempt, hold);
        dry.forEach(Command::dryRun);
        Outcome outcome = send(dry);
        if (outcome.status() == Outcome.Status.SUCCEEDED) {
            outcome = send(confirmation(movement, attempt, hold));
        }
        if (outcome.status() == Outcome.Status.SUCCEEDED) {
            return;
        }
        if (prepare(movement, Collections.emptyList()).isMade) { // another instance was faster
            release(movement, hold.id());
            return;
        }
        if (hasLostRace(outcome.reason())) {
            throw new OutcomeUnknownException("another request has taken the ids of " + movement + ": " + outcome.text(), null);
        }
        if (!outcome.id().equals(attempt.id) && hasBurntLeg(movement, attempt)) {
            seal(attempt.id);
        }
        throw declined(movement, attempt.id, outcome);
    }

    /** The dry run tells the id for the marker. */
    private void confirmCall(final Movement movement, final Attempt attempt, final Transfer hold) {
        final List<Command> releases = hold.isOpen() || hold.legs().stream().anyMatch(Transfer::isOpen)
            ? Collections.singletonList(end(hold)) : Collections.emptyList();
        Outcome outcome = attempt.verdict.reason() == Reason.OK ? attempt.verdict : calls.send(attempt, releases, true);
        if (outcome.reason() == Reason.OK) {
            attempt.id = outcome.id();
            outcome = calls.send(attempt, releases, false);
        }
        if (outcome.reason() == Reason.OK) {
            return;
        }
        if (prepare(movement, Collections.emptyList()).isMade) { // another instance was faster
            release(movement, hold.id());
            return;
        }
        if (hasLostRace(outcome.reason())) {
            throw new OutcomeUnknownException("another request has taken the ids of " + movement + ": " + outcome.text(), null);
        }
        throw declined(movement, reasonOf(movement, outcome));
    }

    /** The answer of a call names no account. So the same postings, as a dry run of commands, say which wallet is the cause. */
    private WalletDeclinedException declinedCall(final Movement movement, final Outcome verdict) {
        final Reason reason = reasonOf(movement, verdict);
        final UUID id = UUID.randomUUID();
        try {
            final List<Command> commands = commands(movement, new Attempt(id, id, null, false, false));
            commands.forEach(Command::dryRun);
            final Outcome dry = commands.isEmpty() ? null : send(commands);
            if (dry != null && dry.reason() == reason) {
                return declined(movement, id, dry);
            }
        } catch (final IllegalArgumentException e) {
            // No command can refund an order with several captures. The call's own figures follow.
        }
        return new WalletDeclinedException(movement, reason, movement.wallet, Math.max(0, movement.amount()), available(verdict));
    }

    /** A cancelled payment has the same reasons with and without a scope. */
    private static Reason reasonOf(final Movement movement, final Outcome outcome) {
        if (outcome.reason() != Reason.ORDER_CANCELLED) {
            return outcome.reason();
        }
        return movement.kind == Kind.REFUND ? Reason.EXCEEDS_ORIGINAL_AMOUNT : Reason.ALREADY_REVERSED;
    }

    /** Chain that captures a number of holds as the payment of their order. A fee on top is paid from what its hold has freed. */
    static List<Command> capture(final Movement movement, final Attempt attempt, final UUID hold, final int holds) {
        final List<Command> chain = attempt.prefix();
        if (movement.rule != null && holds > 1) {
            chain.add(Command.release(DerivedIds.leg(hold, 2)).id(UUID.randomUUID()));
        }
        final Command capture = Command.capture(hold).id(attempt.id).reference(movement.number);
        if (attempt.previous != null) {
            capture.previousId(attempt.previous);
        }
        chain.add(movement.rule != null ? capture.rule(movement.rule) : movement.shares.size() > 1 ? capture.whole() : capture);
        return chain;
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
        Attempt attempt = new Attempts(accounts, scope, number).find(Kind.PAY, false);
        if (!attempt.isMade && !seal(attempt.lock)) {
            attempt = new Attempts(accounts, scope, number).find(Kind.PAY, false);
        }
        if (scope == null && (!attempt.isMade || WalletOrders.isCrossing(accounts.read(Transfer.read(attempt.id))))) {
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
        final Attempt now = orders.attempts(movement).find(movement);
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
            throw orders.isCancelled(movement, attempt.id) ? declined(movement, Reason.ALREADY_REVERSED)
                : new NumberReusedException(movement);
        }
        return attempt;
    }

    /** Commands that move the money of an attempt; none for a refund that does not fit its payment. */
    List<Command> commands(final Movement movement, final Attempt attempt) {
        final List<Command> commands = new ArrayList<>();
        if (movement.kind == Kind.REFUND) {
            commands.addAll(refunds(movement));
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

    /** Describes the decline of the commands or holds of a movement, whose first has an id. */
    WalletDeclinedException declined(final Movement movement, final UUID first, final Outcome outcome) {
        if (movement.isLedgerPriced()) {
            return declinedWithFees(movement, first, outcome);
        }
        final List<Leg> legs = movement.legs();
        final int index = IntStream.range(0, legs.size()).filter(i -> DerivedIds.leg(first, i + 1).equals(outcome.id())).findFirst()
            .orElse(0);
        final Leg leg = legs.get(index);
        final Wallet wallet = movement.owner(isOfReceiver(outcome.reason()) ? leg.to : leg.from);
        final boolean isSum = outcome.reason() == Reason.EXCEEDS_CREDITS || outcome.reason() == Reason.EXCEEDS_VELOCITY_AMOUNT;
        if (!isSum) {
            return new WalletDeclinedException(movement, outcome.reason(), wallet, leg.amount, available(outcome));
        }
        // The ledger names what the legs before this one have left.
        return new WalletDeclinedException(movement, outcome.reason(), wallet, Movement.taken(legs, leg.from),
            outcome.available() + Movement.taken(legs.subList(0, index), leg.from));
    }

    Outcome send(final List<Command> chain) {
        return answered(client.execute(Chain.of(chain)));
    }

    /** Whether another request has taken or burnt an id since the search. */
    static boolean hasLostRace(final Reason reason) {
        return reason.name().startsWith("EXISTS") || reason == Reason.HOLD_NOT_FOUND || reason == Reason.PREVIOUS_ATTEMPT_NOT_DECLINED;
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
        final List<Command> commands = commands(movement, attempt);
        return !commands.isEmpty() && send(commands).status() == Outcome.Status.SUCCEEDED;
    }

    /** Compares only accounts, amounts and rule, because another sender may have used another command or code. */
    private boolean isSameTransfer(final Movement movement, final Attempt attempt) {
        final List<Leg> legs = movement.legs();
        final List<Transfer> made = accounts.read(Transfer.readAll(
            IntStream.rangeClosed(1, legs.size() + 1).mapToObj(leg -> DerivedIds.leg(attempt.id, leg)).collect(Collectors.toList())));
        if (WalletOrders.isHold(made.get(0))) {
            return orders.isCaptured(movement);
        }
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

    private static Legs whole(final Legs legs) {
        if (legs.areOmitted()) {
            throw new OutcomeUnknownException("the node has no room for the legs in its answer", null);
        }
        return legs;
    }

    private List<Command> refunds(final Movement refund) {
        final Map<Long, Transfer> originals = originals(refund);
        final List<Command> commands = new ArrayList<>();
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

    private Map<Long, Transfer> originals(final Movement refund) {
        return orders.originals(orders.scopeOf(refund), refund.paymentNumber, refund.wallet.accountId());
    }

    /** What each account loses in a refund with fees. The merchant gets its fees back first, so it needs only the rest. */
    private List<Leg> net(final Movement refund, final Outcome dry) {
        final long payer = refund.wallet.accountId();
        if (whole(dry.legs()).isEmpty()) {
            return Collections.singletonList(new Leg(originals(refund).keySet().iterator().next(), payer, dry.amount()));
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

    private static Command posting(final Command command, final Movement movement, final Leg leg) {
        return command.debitAccountId(leg.from).creditAccountId(leg.to).amount(leg.amount)
            .ledger(movement.wallet.currency().getNumericCode()).reference(movement.number);
    }

    /** Frees all holds of a reservation. Support would take a reversal for a failure, but only that works after the first has ended. */
    static Command end(final Transfer hold) {
        return (hold.isOpen() ? Command.release(hold.id()).whole() : Command.reverse(hold.id())).id(UUID.randomUUID());
    }

    /** A refund with fees has one share, whose reversal ends all holds. */
    private static List<Command> reversals(final Movement movement, final UUID reservation) {
        final List<Command> reversals = new ArrayList<>();
        for (int leg = 1; leg <= movement.shares.size(); leg++) {
            reversals.add(Command.reverse(DerivedIds.leg(reservation, leg)).id(UUID.randomUUID()));
        }
        return reversals;
    }

    static WalletDeclinedException declined(final Movement movement, final Reason reason) {
        return new WalletDeclinedException(movement, reason, movement.wallet, Math.max(0, movement.amount()),
            WalletDeclinedException.NO_FIGURE);
    }

    private WalletDeclinedException declinedWithFees(final Movement movement, final UUID first, final Outcome outcome) {
        final int leg = first.equals(outcome.id()) ? Math.max(1, outcome.leg()) : 1;
        final boolean isOnTop = !movement.withFees && outcome.reason() == Reason.EXCEEDS_CREDITS;
        Wallet wallet = isOnTop || (isOfReceiver(outcome.reason()) == movement.withFees && leg == 1) ? movement.wallet
            : movement.shares.get(0).wallet;
        if (movement.withFees && !wallet.equals(movement.wallet)) {
            final Attempts attempts = new Attempts(accounts, orders.scopeOf(movement), movement.paymentNumber);
            final UUID payment = attempts.find(Kind.PAY, false).id;
            final Transfer named = attempts.record(DerivedIds.leg(payment, leg));
            final Transfer paid = named.result() == Reason.OK ? named : attempts.record(payment); // a lone leg has its place in the chain
            wallet = accounts.wallet(paid.creditAccountId(), movement.wallet.currency()).orElse(movement.wallet);
        }
        final long available = available(outcome);
        return new WalletDeclinedException(movement, outcome.reason(), wallet,
            available == WalletDeclinedException.NO_FIGURE ? Math.max(0, movement.amount()) : outcome.amount(), available);
    }

    private static boolean isOfReceiver(final Reason reason) {
        return reason.name().startsWith("CREDIT_ACCOUNT") || reason == Reason.EXCEEDS_DEBITS;
    }

    private static long available(final Outcome outcome) {
        return outcome.reason().name().startsWith("EXCEEDS") ? outcome.available() : WalletDeclinedException.NO_FIGURE;
    }

    /** Whether the next attempt needs other ids, although that of the first leg is free. */
    private boolean hasBurntLeg(final Movement movement, final Attempt attempt) {
        return accounts.read(Transfer.readAll(IntStream.rangeClosed(1, movement.shares.size())
            .mapToObj(leg -> DerivedIds.leg(attempt.id, leg)).collect(Collectors.toList())))
            .stream().anyMatch(leg -> leg.result() == Reason.DECLINED);
    }

    /** Only a {@code refund} counts against its payment, so it cannot be a capture. */
    private List<Command> confirmation(final Movement movement, final Attempt attempt, final Transfer hold) {
        if (hold.isOpen() && movement.kind != Kind.REFUND) {
            return capture(movement, attempt, hold.id(), whole(hold.legs()).size());
        }
        final List<Command> chain = commands(movement, attempt);
        if (chain.isEmpty()) {
            throw declined(movement, Reason.ORIGINAL_NOT_FOUND);
        }
        if (hold.isOpen() || hold.legs().stream().anyMatch(Transfer::isOpen)) {
            chain.add(0, end(hold));
        }
        chain.addAll(0, attempt.prefix());
        return chain;
    }
}
