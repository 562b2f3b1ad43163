package io.suanpan.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One call with an order: finds the attempt of its number, and makes it directly or as the try of a {@link Crossing}. One thread.
 *
 * <p>The attempts have the ids of {@code entry} or {@code refund}, so the ledger itself refuses the number to every other client. It allows
 * no next attempt after a claim that was released. The attempts after a rollback therefore have ids that follow from that claim.
 */
final class OrderCall {
    /** Operation in the ids of the attempts to cancel a crossing. Ledgers store them. */
    static final String CANCELLATION = "crossing cancellation";

    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Result of a step after which the ledger must be asked again. */
    private static final Outcome AGAIN = Outcome.missing(true, "");

    private final Bridges bridges;
    private final Coordinator coordinator;
    private final Order order;
    private final int home;
    private final SuanpanClient client;
    /** Global transaction of the caller; null = none. */
    private final String outer;

    /** Token of the last try; null = there was none. */
    private UUID token;
    private Outcome tried;
    /** Last try, if all holds of its payment were made in a transaction of this call; otherwise null. */
    private Crossing.Held ready;
    private String obstacle;

    OrderCall(final Bridges bridges, final Coordinator coordinator, final Order order, final int home) {
        this.bridges = bridges;
        this.coordinator = coordinator;
        this.order = order;
        this.home = home;
        this.client = bridges.client(home);
        this.outer = coordinator.current();
    }

    static String resource(final Bridges bridges) {
        return "suanpan-" + bridges.setId;
    }

    /** Finds the attempt of a number that is made, is under way, or comes next. */
    static Records.Found attempt(final SuanpanClient client, final String operation, final String number) {
        return afterRollbacks(client, afterDeclines(client, operation, number));
    }

    /** Finds the first attempt that was not declined. Only this one counts for the ledger's own order. */
    static Records.Found afterDeclines(final SuanpanClient client, final String operation, final String number) {
        return Records.first(client, attempt -> DerivedIds.of(operation, number, attempt), Records::isBurnt);
    }

    static Records.Found afterRollbacks(final SuanpanClient client, final Records.Found first) {
        if (!isRolledBack(first.record)) {
            return first;
        }
        final List<Transfer> claims = new ArrayList<>(Collections.singleton(first.record));
        final Records.Found later = Records.first(client, attempt -> DerivedIds.of("crossing attempt", first.id.toString(), attempt),
            record -> Records.isBurnt(record) || (isRolledBack(record) && claims.add(record)));
        return new Records.Found(later.id, null, later.record, claims.get(claims.size() - 1));
    }

    Outcome run(final long patienceNs) {
        final long deadlineNs = System.nanoTime() + patienceNs;
        try {
            Outcome outcome = isDirectPayment() ? pay(DerivedIds.of("entry", order.number, 1), null) : AGAIN;
            for (long pauseNs = 0; outcome == AGAIN; pauseNs = Math.min(LONGEST_PAUSE_NS, 2 * pauseNs + FIRST_PAUSE_NS)) {
                if (pauseNs > 0 && (System.nanoTime() - deadlineNs > 0 || Thread.currentThread().isInterrupted())) {
                    return Outcome.missing(true, obstacle);
                }
                LockSupport.parkNanos(pauseNs);
                outcome = order.isCancellation ? cancel() : step();
            }
            // A caller would ship the order after a repeat.
            return outcome.reason() == Reason.EXISTS && !order.isRefund() && isCancelled()
                ? Outcome.declined(Reason.ALREADY_REVERSED, 0, 0) : outcome;
        } catch (final UnansweredException e) {
            return Outcome.missing(true, e.getMessage());
        }
    }

    private static boolean isRolledBack(final Transfer record) {
        return Crossing.isHold(record) && Crossing.isReleased(record);
    }

    private boolean isDirectPayment() {
        return outer == null && !order.isRefund() && isLocal();
    }

    private boolean isLocal() {
        return order.payees.stream().allMatch(payee -> Clusters.route(payee.owner, bridges.size()) == home);
    }

    private Outcome step() {
        final Records.Found attempt = attempt(client, order.isRefund() ? "refund" : "entry", order.number);
        final Transfer record = attempt.record;
        if (Records.isBlocked(record)) {
            return Outcome.declined(Reason.ALREADY_REVERSED, 0, 0);
        }
        if (record.result() == Reason.OK) {
            return known(attempt);
        }
        if (order.isRefund()) {
            return refund(attempt);
        }
        return isDirectPayment() ? pay(attempt.id, attempt.previous) : payGlobally(attempt);
    }

    private boolean isCancelled() {
        return CrossingRecord.read(client, home, order.number).map(CrossingRecord::state).orElseGet(() -> {
            final OrderRecord known = client.execute(OrderRecord.readIfShown(null, order.number));
            return known == null ? null : known.state();
        }) == OrderState.CANCELLED;
    }

    /** The ledger cancels a number that no command with an id has made. Otherwise this blocks its next attempt, or undoes its payment. */
    private Outcome cancel() {
        final Records.Found first = afterDeclines(client, "entry", order.number);
        if (!Crossing.isHold(first.record)) {
            if (turn(first).record.isOpen()) {
                return again("a refund of " + order.number + " is under way; suanpan holds lists it");
            }
            final Outcome outcome = client.execute(OrderCommand.cancel(order.number));
            return outcome.reason() == Reason.ORDER_NEEDS_IDS ? cancelByIds(outcome) : outcome;
        }
        final Records.Found payment = afterRollbacks(client, first);
        if (payment.record.result() == Reason.NOT_FOUND) {
            return unlessOvertaken(client.execute(Records.block(payment.id)), payment.id);
        }
        if (Records.isBlocked(payment.record)) {
            return Outcome.succeeded(Reason.EXISTS, payment.id);
        }
        final Records.Found attempt = attempt(client, CANCELLATION, order.number);
        return attempt.record.result() == Reason.OK ? known(attempt) : refund(attempt);
    }

    /** A {@code hold} with the number is the job of another program, which would go on after the reversal. */
    private Outcome cancelByIds(final Outcome refusal) {
        final Records.Found payment = afterDeclines(client, "entry", order.number);
        if (Crossing.isHold(payment.record)) {
            return again("another call has order " + order.number);
        }
        if (isCancelled()) {
            return Outcome.succeeded(Reason.EXISTS, payment.id);
        }
        if (!Records.isPosting(payment.record) || afterDeclines(client, "hold", order.number).record.result() == Reason.OK) {
            return refusal;
        }
        final Records.Found attempt = attempt(client, CANCELLATION, order.number);
        return attempt.record.result() == Reason.OK ? known(attempt) : refund(attempt);
    }

    /** Answers for a number that has a record. */
    private Outcome known(final Records.Found attempt) {
        final Transfer record = attempt.record;
        if (Crossing.isHold(record) && record.isOpen()) {
            if (outer != null && record.userData128().getMostSignificantBits() == Crossing.token(outer).getMostSignificantBits()) {
                return isHeld(record) ? Outcome.succeeded(Reason.EXISTS, attempt.id)
                    : Outcome.missing(true, "this global transaction has tried order " + order.number + " already; end it first");
            }
            return again("order " + order.number + " is under way in a global transaction; suanpan holds lists it");
        }
        if (Records.isPosting(record) && !order.isRefund() && isLocal()) {
            return client.execute(direct(attempt.id, attempt.previous)); // the id exists, so the ledger only compares
        }
        if (record.userData64() != order.fingerprint()) {
            return Outcome.declined(Reason.EXISTS_WITH_DIFFERENT_FLAGS, 0, 0);
        }
        return Outcome.succeeded(record.userData128().equals(token) ? Reason.OK : Reason.EXISTS, attempt.id);
    }

    /** Whether a claim is for this payment, and all its holds are made. */
    private boolean isHeld(final Transfer claim) {
        final Crossing crossing = new Crossing(order.number, home, claim.id(), claim.userData128());
        return !order.isRefund() && claim.userData64() == order.fingerprint()
            && order.payees.stream().map(payee -> Clusters.route(payee.owner, bridges.size()))
                .allMatch(cluster -> bridges.client(cluster).execute(Transfer.read(crossing.holdId(cluster))).isOpen());
    }

    private Outcome pay(final UUID id, final UUID previous) {
        return unlessOvertaken(client.execute(direct(id, previous)), id);
    }

    private Request<Outcome> direct(final UUID id, final UUID previous) {
        if (order.rule == null) {
            return payment(order.payees.stream().map(payee -> leg(Command.transfer(), order.payer.accountId, payee.accountId, payee))
                .toArray(Command[]::new), id, previous);
        }
        final Order.Party payee = order.payees.get(0);
        final Command pay = leg(Command.pay(order.rule), order.payer.accountId, payee.accountId, payee).id(id).reference(order.number);
        return previous == null ? pay : pay.previousId(previous);
    }

    private Outcome payGlobally(final Records.Found attempt) {
        final NavigableMap<Integer, List<Command>> holds = new TreeMap<>();
        for (final Order.Party payee : order.payees) {
            final int cluster = Clusters.route(payee.owner, bridges.size());
            final long source = cluster == home ? order.payer.accountId : Bridges.account(order.ledger, home);
            if (cluster != home) {
                bridges.open(home, order.ledger);
                bridges.open(cluster, order.ledger);
                holds.computeIfAbsent(home, key -> new ArrayList<>())
                    .add(leg(Command.hold(), order.payer.accountId, Bridges.account(order.ledger, cluster), payee));
            }
            holds.computeIfAbsent(cluster, key -> new ArrayList<>()).add(leg(Command.hold(), source, payee.accountId, payee));
            if (order.rule != null) { // a hold does not judge the fees
                final Outcome dry = Records.answered(bridges.client(cluster)
                    .execute(leg(Command.pay(order.rule), source, payee.accountId, payee).id(UUID.randomUUID()).dryRun()));
                if (dry.status() == Outcome.Status.DECLINED) {
                    return unlessTaken(dry.asReal(), attempt.id);
                }
                if (Records.whole(dry.legs()).stream().skip(1).anyMatch(fee -> fee.debitAccountId() == source)) {
                    throw new IllegalArgumentException("rule: " + order.rule + " has a fee on top, which an order in a global transaction "
                        + "cannot reserve; name the fee's account as a payee instead");
                }
            }
        }
        return globally(attempt, holds, null, null);
    }

    /** Finds the turn of a payment's refunds that is taken, or comes next. */
    private Records.Found turn(final Records.Found payment) {
        return Records.first(client, number -> DerivedIds.of("crossing turn", payment.id.toString(), number),
            record -> record.result() != Reason.NOT_FOUND && !record.isOpen());
    }

    private Outcome refund(final Records.Found attempt) {
        // An operator can have released the claim after a peer has posted. Another try would take the money there again.
        if (attempt.rolledBack != null && !Crossing.ofRefund(client, home, order.number, attempt.rolledBack).stopRefund(bridges)) {
            return again("refund " + order.number + " is half posted, and the coordinator must finish it; run suanpan bridges");
        }
        final UUID id = attempt.id;
        final Records.Found payment = attempt(client, "entry", order.paymentNumber);
        if (Crossing.isHold(payment.record) && payment.record.isOpen()) {
            return again("the payment " + order.paymentNumber + " is under way in a global transaction");
        }
        if (!Crossing.isHold(payment.record) && !Records.isPosting(payment.record)) {
            if (order.isCancellation) {
                return again("order " + order.number + " was just rolled back");
            }
            return Outcome.declined(Reason.ORIGINAL_NOT_FOUND, 0, 0);
        }
        final Records.Found turn = turn(payment);
        if (turn.record.isOpen()) {
            return again("another refund of " + order.paymentNumber + " is under way; suanpan holds lists it");
        }
        final Refund plan = new Refund(bridges, home, order, client.execute(Transfer.read(payment.id)));
        if (plan.decline != null) {
            return unlessTaken(unlessTaken(plan.decline.asReal(), turn.id), id);
        }
        final int ledger = payment.record.ledger();
        bridges.open(home, ledger);
        if (outer != null || plan.holds.size() > 1) {
            return globally(new Records.Found(id, null, payment.record), plan.holds, plan, turn.id);
        }
        final List<Command> chain = new ArrayList<>();
        chain.add(Bridges.lock(ledger, home).id(turn.id).userData128(UUID.randomUUID()));
        chain.add(Command.release(turn.id).id(UUID.randomUUID()));
        if (order.isCancellation && Records.isPosting(payment.record)) { // after a reversal, the ledger shows the number as cancelled
            plan.lines.forEach(line -> line.covers.forEach(cover -> chain.add(cover.command())));
            chain.add(Command.reverse(payment.id).id(id).reference(order.number).userData64(order.fingerprint()));
        } else if (plan.lines.isEmpty()) { // a cancellation that has nothing to give back
            chain.add(Records.block(id));
        } else {
            Refund.commands(plan.lines, home, id, order.number).forEach(refund -> chain.add(refund.userData64(order.fingerprint())));
        }
        final Outcome outcome = client.execute(Chain.of(chain));
        return outcome.status() == Outcome.Status.SUCCEEDED ? Outcome.succeeded(Reason.OK, id) : unlessOvertaken(outcome, id, turn.id);
    }

    /** Tries in the caller's global transaction, or in a new one. For a refund, the record of the attempt is that of its payment. */
    private Outcome globally(final Records.Found attempt, final NavigableMap<Integer, List<Command>> holds, final Refund plan,
        final UUID turn) {
        tried = null;
        token = null;
        ready = null;
        final Runnable work = () -> {
            final UUID own = Crossing.token(coordinator.current());
            final Crossing crossing = new Crossing(order.number, home, attempt.id, own);
            holds.keySet().stream().filter(cluster -> cluster != home).forEach(crossing.peers::add);
            crossing.rule = order.rule;
            crossing.turn = turn;
            if (plan != null) {
                crossing.lines.addAll(plan.lines);
            }
            coordinator.enlist(resource(bridges), crossing.encode());
            token = own;
            tried = hold(crossing, attempt, holds);
            if (tried.status() != Outcome.Status.SUCCEEDED && outer == null) {
                throw new UnansweredException(tried.text()); // rolls back
            }
            if (outer == null && plan == null) {
                ready = new Crossing.Held(holds);
                bridges.committing.put(own, ready);
            }
        };
        try {
            if (outer != null) {
                work.run();
                return tried;
            }
            coordinator.run("suanpan " + order.number, work);
        } catch (final RuntimeException e) {
            if (token == null && e instanceof IllegalArgumentException) {
                throw e;
            }
            if (tried == null) {
                return Outcome.missing(token != null, (token == null ? "the coordinator has failed: " : "") + e.getMessage());
            }
        } finally {
            if (ready != null) {
                bridges.committing.remove(token);
            }
        }
        if (ready != null && ready.isPosted) {
            return tried;
        }
        // The coordinator's answer does not tell a commit from a rollback after a timeout. The claim does.
        return tried.status() == Outcome.Status.SUCCEEDED ? again("the coordinator has not finished order " + order.number) : tried;
    }

    /** Makes the claim, and then the holds in the other clusters. */
    private Outcome hold(final Crossing crossing, final Records.Found attempt, final NavigableMap<Integer, List<Command>> holds) {
        holds.values().forEach(legs -> legs.forEach(this::marked));
        final Outcome claimed;
        if (crossing.turn == null) {
            claimed = unlessOvertaken(client.execute(payment(holds.get(home).toArray(new Command[0]), attempt.id, attempt.previous)),
                attempt.id);
        } else {
            final List<Command> chain = new ArrayList<>();
            chain.add(marked(Bridges.lock(attempt.record.ledger(), home)).id(attempt.id).reference(order.number));
            chain.add(marked(Bridges.lock(attempt.record.ledger(), home)).id(crossing.turn));
            for (final Command leg : holds.get(home)) {
                chain.add(leg.id(DerivedIds.leg(crossing.holdId(home), chain.size() - 1)).reference(order.number));
            }
            claimed = unlessOvertaken(client.execute(Chain.of(chain)), attempt.id, crossing.turn);
        }
        if (claimed.status() != Outcome.Status.SUCCEEDED) {
            return claimed;
        }
        for (final Map.Entry<Integer, List<Command>> side : holds.entrySet()) {
            final Outcome held = side.getKey() == home ? claimed
                : Records.answered(bridges.client(side.getKey())
                    .execute(payment(side.getValue().toArray(new Command[0]), crossing.holdId(side.getKey()), null)));
            if (held.status() == Outcome.Status.DECLINED) {
                crossing.cancel(bridges);
                final boolean isLate = held.reason() == Reason.ALREADY_REVERSED || held.reason() == Reason.HOLD_NOT_FOUND;
                return isLate ? Outcome.missing(false, "the global transaction has ended before order " + order.number + " was held")
                    : held;
            }
        }
        return Outcome.succeeded(Reason.OK, attempt.id);
    }

    /** Replaces a decline that only says that another call has used one of the ids first. */
    private Outcome unlessOvertaken(final Outcome outcome, final UUID... ids) {
        if (outcome.status() != Outcome.Status.DECLINED) {
            return outcome;
        }
        if (outcome.wasDeclinedBefore()) {
            Records.decided(client, ids[0]); // the decline can be that of the other form, transfer
            return again("other calls with order " + order.number + " were declined");
        }
        Outcome result = outcome;
        for (final UUID id : ids) {
            result = unlessTaken(result, id);
        }
        return result;
    }

    private Outcome unlessTaken(final Outcome decline, final UUID id) {
        return client.execute(Transfer.read(id)).result() == Reason.OK ? again("another call has order " + order.number) : decline;
    }

    private Outcome again(final String why) {
        obstacle = why;
        return AGAIN;
    }

    private Command marked(final Command hold) {
        return Crossing.marked(hold, token, order.fingerprint());
    }

    private Command leg(final Command command, final long from, final long to, final Order.Party payee) {
        return command.debitAccountId(from).creditAccountId(to).amount(payee.amount).ledger(order.ledger).code(order.code);
    }

    private Payment payment(final Command[] legs, final UUID id, final UUID previous) {
        final Payment payment = Payment.of(legs).id(id).reference(order.number);
        return previous == null ? payment : payment.previousId(previous);
    }
}
