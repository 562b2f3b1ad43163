package io.suanpan.spring;

import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

/** Moves the reserved money of a movement after its transaction has committed. Thread-safe. */
final class Deliveries {
    private final WalletPostings postings;
    private final Accounts accounts;
    private final WalletCalls calls;
    private final WalletTransfers transfers;
    private final WalletHolds holds;
    private final Declines declines;

    Deliveries(final WalletPostings postings) {
        this.postings = postings;
        this.accounts = postings.accounts;
        this.calls = postings.calls;
        this.transfers = postings.transfers;
        this.holds = postings.holds;
        this.declines = postings.declines;
    }

    /** Ends a reservation and moves its money in one step, so that nobody can spend it in between. Can be repeated. */
    void deliver(final Movement movement, final UUID reservation) {
        final Attempt attempt = postings.prepare(movement, Collections.emptyList());
        if (attempt.isMade) {
            holds.release(movement, reservation);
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
        final boolean usesIds = outcome == null
            || (!attempt.isJudged() && (WalletPostings.isNoOrder(outcome) || onlyCaptureCanPay(outcome, hold)));
        if (usesIds) {
            outcome = confirmByIds(movement, attempt, hold);
            if (outcome.status() == Outcome.Status.SUCCEEDED) {
                return;
            }
        }
        if (postings.prepare(movement, Collections.emptyList()).isMade) { // another instance was faster
            holds.release(movement, hold.id());
            return;
        }
        if (WalletPostings.hasLostRace(outcome.reason())) {
            throw new OutcomeUnknownException("another request has taken the ids of " + movement + ": " + outcome.text(), null);
        }
        if (usesIds && !outcome.id().equals(attempt.id) && transfers.hasBurntLeg(movement, attempt)) {
            postings.seal(attempt.id);
        }
        throw declines.explain(movement, outcome);
    }

    /** The marker needs the id of the call. If the reservation has failed its last dry run, another one tells it. */
    private Outcome confirmCall(final Attempt attempt, final Transfer hold) {
        if (attempt.isJudged() && attempt.verdict.reason() != Reason.OK) {
            final Outcome dry = calls.send(attempt, WalletHolds.releases(hold), true);
            if (dry.reason() != Reason.OK) {
                return dry;
            }
            attempt.id = dry.id();
        }
        return calls.send(attempt, WalletHolds.releases(hold), false);
    }

    /** A decline burns ids, of which an order has few, and a committed call is repeated without end. So a dry run comes first. */
    private Outcome confirmByIds(final Movement movement, final Attempt attempt, final Transfer hold) {
        final List<Command> dry = confirmation(movement, attempt, hold);
        dry.forEach(Command::dryRun);
        final Outcome outcome = transfers.send(dry);
        return outcome.status() == Outcome.Status.SUCCEEDED ? transfers.send(confirmation(movement, attempt, hold)) : outcome;
    }

    /** Chain that moves the money of a reservation by ids. */
    private List<Command> confirmation(final Movement movement, final Attempt attempt, final Transfer hold) {
        final List<Command> chain = attempt.prefix();
        if (!isForCapture(hold)) {
            final List<Command> commands = transfers.commands(movement, attempt);
            if (commands.isEmpty()) {
                throw Declines.of(movement, Reason.ORIGINAL_NOT_FOUND);
            }
            chain.addAll(WalletHolds.releases(hold));
            chain.addAll(commands);
            return chain;
        }
        if (movement.rule != null && WalletTransfers.whole(hold.legs()).size() > 1) { // a fee on top is paid from what its hold has freed
            chain.add(Command.release(DerivedIds.leg(hold.id(), 2)).id(UUID.randomUUID()));
        }
        final Command capture = Command.capture(hold.id()).id(attempt.id).reference(movement.number);
        if (attempt.previous != null) {
            capture.previousId(attempt.previous);
        }
        chain.add(movement.rule != null ? capture.rule(movement.rule) : movement.shares.size() > 1 ? capture.whole() : capture);
        return chain;
    }

    /** A freeze or a limit that came after the reservation declines an order, but no capture. The commit has promised the money. */
    private static boolean onlyCaptureCanPay(final Outcome call, final Transfer hold) {
        return isForCapture(hold) && call.status() == Outcome.Status.DECLINED && !WalletPostings.hasLostRace(call.reason())
            && !call.isReplayed();
    }

    /** A capture has the code of its hold. */
    private static boolean isForCapture(final Transfer hold) {
        return hold.isOpen() && hold.code() != Movement.RESERVATION_CODE;
    }
}
