package io.suanpan.spring;

import io.suanpan.client.Command;
import io.suanpan.client.Coordinator;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.spring.Movement.Kind;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes movements branches of global transactions ({@code docs/internals/decisions/wallets.md}): the try is a hold, the confirm
 * a capture, the cancel a reversal. Thread-safe. Any process can finish the branch of another.
 *
 * <p>The coordinator stores a branch as the id of its hold and the encoded movement, so every later release must read that text.
 */
final class WalletBranches implements Coordinator.Participant {
    static final String RESOURCE = "suanpan-wallets";
    private static final long SHORTEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final Logger LOG = LoggerFactory.getLogger(WalletBranches.class);

    private final Accounts accounts;
    private final WalletPostings postings;
    private final Deliveries deliveries;
    private final Coordinator coordinator;
    private final String resource;
    private final long patienceNs;
    private final Counters counters;
    private final Consumer<Movement> onMoved;

    private WalletBranches(final SuanpanClient client, final Coordinator coordinator, final String resource, final Duration patience,
        final Counters counters, final Consumer<Movement> onMoved) {
        this.accounts = new Accounts(client);
        this.postings = new WalletPostings(client);
        this.deliveries = new Deliveries(postings);
        this.coordinator = coordinator;
        this.resource = resource;
        this.patienceNs = patience.toNanos();
        this.onMoved = onMoved;
        this.counters = counters;
    }

    /**
     * Begins to finish the branches of a ledger.
     *
     * @param patience longest wait for another global transaction with the same number
     */
    static WalletBranches serve(final SuanpanClient client, final Coordinator coordinator, final String resource, final Duration patience,
        final Counters counters, final Consumer<Movement> onMoved) {
        final WalletBranches branches = new WalletBranches(client, coordinator, resource, patience, counters, onMoved);
        coordinator.serve(resource, branches);
        return branches;
    }

    boolean isActive() {
        return coordinator.current() != null;
    }

    /** Reserves a movement in the global transaction of this thread, unless it is made already. */
    Receipt join(final Movement movement, final Outbox outbox) {
        LocalEnd.undoBefore(movement);
        final String xid = coordinator.current();
        final long startNs = System.nanoTime();
        while (true) {
            final List<Turn> turns = Turn.read(accounts, movement);
            if (turns.stream().anyMatch(turn -> turn.isHeldBy(xid))) {
                return repeat(movement, turns.get(0), xid);
            }
            if (turns.stream().allMatch(turn -> turn.holder == null)) {
                // Read after the turns, so it has what the last holder has made.
                final Attempt attempt = postings.prepare(movement, Collections.emptyList());
                if (attempt.isMade) {
                    return made(movement, attempt);
                }
                try {
                    final List<Leg> legs = postings.holds.needs(movement, attempt);
                    if (reserve(movement, legs, enlist(movement, outbox), turns, xid)) {
                        return new Receipt(attempt.id, false, movement.forecast(accounts.balance(movement.wallet), legs));
                    }
                } catch (final WalletDeclinedException e) {
                    return made(movement, postings.decline(movement, attempt, e));
                }
            }
            pause(movement, System.nanoTime() - startNs);
        }
    }

    /** Whether a global transaction may still make a call. That of a payment also stands for its refunds. */
    boolean isWorkingOn(final Kind kind, final String number) {
        return Turn.read(accounts, kind, number).holder != null;
    }

    /** An application can commit although the try has failed, or while it runs. So only an open hold moves money. */
    @Override
    public void confirm(final String branch) {
        final UUID hold = hold(branch);
        final Movement movement = movement(branch);
        final Transfer found = accounts.read(Transfer.read(hold));
        final Transfer record = found.result() == Reason.NOT_FOUND && isOpen(hold) ? accounts.read(Transfer.read(hold)) : found;
        if (!record.isOpen()) {
            tellIfLost(movement, hold, record);
        } else {
            try {
                post(movement, record);
            } catch (final WalletDeclinedException | NumberReusedException e) {
                if (isOpen(hold)) {
                    final String problem = movement + " is committed, but its money has not moved: " + e.getMessage()
                        + ". Remove the cause, or cancel the order and reverse the hold " + hold;
                    LOG.error(problem);
                    counters.stuckConfirms.increment();
                    throw new IllegalStateException(problem, e);
                }
            }
        }
        onMoved.accept(movement);
    }

    @Override
    public void cancel(final String branch) {
        release(movement(branch), hold(branch));
    }

    /** The coordinator forgets a branch when this returns. So a declined reversal must not pass. */
    private void release(final Movement movement, final UUID hold) {
        postings.holds.release(movement, hold);
        if (isOpen(hold)) {
            throw new IllegalStateException("the ledger has not reversed the hold " + hold + " of " + movement + "; check suanpan.key");
        }
    }

    /** Answers a call whose number this global transaction has used before. */
    private Receipt repeat(final Movement movement, final Turn turn, final String xid) {
        if (!turn.isHeldBy(xid) || !turn.isHeldFor(movement)) {
            throw new IllegalStateException("this global transaction has another call on the number of " + movement
                + ", or on its payment; this call moves no money. Use one global transaction for each");
        }
        final Attempt attempt = postings.orders.attempts(movement).find(movement.kind);
        final Transfer hold = accounts.read(Transfer.read(turn.holder.otherId()));
        final List<Leg> legs = (hold.legs().isEmpty() ? Collections.singletonList(hold) : hold.legs()).stream()
            .map(leg -> new Leg(leg.debitAccountId(), leg.creditAccountId(), leg.amount())).collect(Collectors.toList());
        return new Receipt(attempt.id, true, movement.forecast(accounts.balance(movement.wallet), legs));
    }

    private Receipt made(final Movement movement, final Attempt attempt) {
        return new Receipt(attempt.id, true, accounts.balance(movement.wallet));
    }

    /** Registers the branch before its hold exists, so that the coordinator ends every hold. Returns the id for that hold. */
    private UUID enlist(final Movement movement, final Outbox outbox) {
        final UUID hold = UUID.randomUUID();
        final String branch = hold + "\n" + movement.encode();
        coordinator.enlist(resource, branch);
        LocalEnd.watch(movement, coordinator, outbox, () -> withdraw(movement, hold));
        return hold;
    }

    /** Sends the holds. Returns false if another branch has taken a turn first. */
    private boolean reserve(final Movement movement, final List<Leg> legs, final UUID hold, final List<Turn> turns, final String xid) {
        final List<Command> chain = WalletHolds.commands(movement, legs, hold);
        for (final Command leg : chain) {
            if (movement.kind == Kind.REFUND) { // its user data keeps Reservations from taking it for a dead one
                leg.code(Movement.RESERVATION_CODE).userData128(hold);
            } else {
                leg.code(movement.kind.code);
            }
        }
        turns.forEach(turn -> chain.add(turn.take(hold, xid, movement)));
        final Outcome outcome = postings.transfers.send(chain);
        if (outcome.status() == Outcome.Status.SUCCEEDED) {
            return true;
        }
        if (outcome.reason() == Reason.ALREADY_REVERSED || outcome.reason() == Reason.HOLD_NOT_FOUND) {
            throw new IllegalStateException("the global transaction " + xid + " has ended before " + movement + "; no money moves");
        }
        if (!postings.seal(hold)) { // a copy of the request has passed
            return true;
        }
        if (turns.stream().anyMatch(turn -> turn.isGone(accounts))) { // its holds may be the cause of the decline
            return false;
        }
        throw postings.declines.explain(movement, outcome);
    }

    private void pause(final Movement movement, final long waitedNs) {
        if (waitedNs >= patienceNs || Thread.currentThread().isInterrupted()) {
            throw new OutcomeUnknownException("another global transaction is working on " + movement, null);
        }
        LockSupport.parkNanos(Math.min(SHORTEST_PAUSE_NS + waitedNs / 4, LONGEST_PAUSE_NS));
    }

    /** Reads a hold. If it has not arrived, this burns its id, so that the answer stays true. */
    private boolean isOpen(final UUID hold) {
        final Transfer record = accounts.read(Transfer.read(hold));
        return record.result() == Reason.NOT_FOUND ? !postings.seal(hold) && accounts.read(Transfer.read(hold)).isOpen() : record.isOpen();
    }

    private void post(final Movement movement, final Transfer hold) {
        final Attempt attempt = postings.prepare(movement, Collections.emptyList());
        if (attempt.isMade) { // by another confirm of this branch, or by a call outside global transactions
            release(movement, hold.id());
        } else {
            deliveries.confirm(movement, attempt, hold);
        }
    }

    /** Cancels a branch whose database transaction has rolled back. A burnt id tells its confirm that this was meant. */
    private void withdraw(final Movement movement, final UUID hold) {
        postings.seal(withdrawal(hold));
        release(movement, hold);
        if (postings.orders.attempts(movement).find(movement.kind).isMade) {
            LOG.error("The database transaction of {} has rolled back, but the money has moved. Let the global transaction "
                + "enclose the database transaction", movement);
        }
    }

    /** Raises the alarm for a confirm without a hold, unless the try was declined or withdrawn, or another try makes the call. */
    private void tellIfLost(final Movement movement, final UUID hold, final Transfer record) {
        if (record.result() != Reason.DECLINED && accounts.read(Transfer.read(withdrawal(hold))).result() == Reason.NOT_FOUND
            && !Turn.read(accounts, movement).get(0).isHeldFor(movement)
            && !postings.orders.attempts(movement).find(movement.kind).isMade) {
            counters.lostConfirms.increment();
            LOG.error("{} is committed, but its hold {} is gone, so NO MONEY HAS MOVED. It has never arrived, somebody has ended it, or a "
                + "restore has lost it. Repeat the call if your database has it as made", movement, hold);
        }
    }

    private static UUID withdrawal(final UUID hold) {
        return DerivedIds.of("wallet withdrawn", hold.toString(), 1);
    }

    private static UUID hold(final String branch) {
        return UUID.fromString(branch.substring(0, branch.indexOf('\n')));
    }

    private static Movement movement(final String branch) {
        return Movement.decode(branch.substring(branch.indexOf('\n') + 1));
    }
}
