package io.suanpan.spring;

import io.suanpan.client.Batch;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Makes each movement once in the ledger. Thread-safe and without state, so any number of processes can use one number.
 *
 * <p>A business number has the attempts 1, 2, 3 and so on. The id of an attempt is the id of its first leg. An attempt
 * is sent only when the ledger has burnt the id of the attempt before. So at most one attempt succeeds.
 *
 * <p>The ledger burns only the id of the leg that it declines, and only for some reasons. So this class <em>seals</em>
 * an attempt before it reports a decline: it burns the id with a command that must fail. After that no late request can
 * pay, whatever its legs are.
 */
final class WalletPostings {
    private static final UUID NO_HOLD = DerivedIds.of("wallet seal", "no hold has this id", 1);

    private final SuanpanClient client;
    private final Accounts accounts;

    WalletPostings(final SuanpanClient client) {
        this.client = client;
        this.accounts = new Accounts(client);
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
        while (true) {
            final Attempt attempt = current(movement.kind, movement.number);
            if (attempt.isMade) {
                return repeat(movement, attempt);
            }
            final List<Command> legs = legs(movement, attempt);
            final Reason result = legs.isEmpty() ? Reason.ORIGINAL_NOT_FOUND : send(legs);
            if (result == Reason.OK) {
                return attempt;
            }
            if (result != Reason.HOLD_NOT_FOUND) { // otherwise a concurrent call has sealed the attempt before it was judged
                return declineOrRepeat(movement, attempt, result);
            }
        }
    }

    /**
     * Reserves the money with one hold for each leg, unless the movement is made already.
     *
     * @param reservation a new random id. No other call shares these holds, so releasing them can harm no other call
     */
    Attempt reserve(final Movement movement, final UUID reservation, final int timeoutS) {
        final Attempt attempt = current(movement.kind, movement.number);
        if (attempt.isMade) {
            return repeat(movement, attempt);
        }
        final List<Command> holds = new ArrayList<>();
        for (final Share share : movement.shares) {
            holds.add(leg(Command.hold(), movement, share).code(Movement.RESERVATION_CODE).timeoutS(timeoutS)
                .id(DerivedIds.leg(reservation, holds.size() + 1)).reference(movement.number));
        }
        final Reason refundable = movement.kind == Movement.Kind.REFUND ? judgeRefund(movement) : Reason.OK;
        final Reason result = refundable == Reason.OK ? send(holds) : refundable;
        return result == Reason.OK ? attempt : declineOrRepeat(movement, attempt, result);
    }

    /** Ends a reservation and moves its money in one step, so that nobody can spend it in between. Can be repeated. */
    void deliver(final Movement movement, final UUID reservation) {
        final Attempt attempt = current(movement.kind, movement.number);
        final List<Command> legs = legs(movement, attempt);
        if (!attempt.isMade && !legs.isEmpty()) {
            final List<Command> chain = reversals(movement, reservation);
            chain.addAll(legs);
            if (send(chain) == Reason.OK) {
                return;
            }
        }
        // It is made already, its reservation has ended, or a leg is declined. After a decline the money stays reserved.
        post(movement);
        release(movement, reservation);
    }

    /** Ends a reservation, also one that has ended before or has not arrived yet. */
    void release(final Movement movement, final UUID reservation) {
        final Batch batch = new Batch();
        reversals(movement, reservation).forEach(batch::add);
        client.execute(batch).forEach(WalletPostings::answered);
    }

    /** Finds the id of a payment that was made, or else seals its current attempt. */
    Optional<UUID> resolvePayment(final String number) {
        final Attempt attempt = current(Movement.Kind.PAY, number);
        return attempt.isMade || !seal(attempt) ? Optional.of(attempt.id) : Optional.empty();
    }

    /** Finds the first attempt that is not burnt. The burnt attempts have no gaps, so the search can take growing steps. */
    private Attempt current(final Movement.Kind kind, final String number) {
        int burnt = 0;
        int step = 1;
        while (true) {
            final UUID id = kind.id(number, burnt + step);
            final Reason result = accounts.read(Transfer.read(id)).result();
            if (result == Reason.DECLINED || result == Reason.ALREADY_REVERSED) {
                burnt += step;
                step = burnt == 1 ? 1 : 2 * step;
            } else if (step > 1) {
                step = 1;
            } else {
                return new Attempt(id, result == Reason.OK);
            }
        }
    }

    private Attempt declineOrRepeat(final Movement movement, final Attempt attempt, final Reason reason) {
        if (seal(attempt)) {
            throw new WalletDeclinedException(movement, reason);
        }
        return repeat(movement, attempt);
    }

    /** Burns the id of an attempt. Returns false if it is too late: the attempt was made. */
    private boolean seal(final Attempt attempt) {
        return answered(client.execute(Command.release(NO_HOLD).id(attempt.id))).reason() != Reason.EXISTS_WITH_DIFFERENT_FLAGS;
    }

    /** Lets the ledger compare a movement with the attempt that was made. This cannot move money: the first id exists. */
    private Attempt repeat(final Movement movement, final Attempt attempt) {
        final List<Command> legs = legs(movement, attempt);
        if (legs.isEmpty() || send(legs) != Reason.OK) {
            throw new NumberReusedException(movement);
        }
        return new Attempt(attempt.id, true);
    }

    private Reason send(final List<Command> chain) {
        final Outcome outcome = answered(client.execute(Chain.of(chain)));
        return outcome.status() == Outcome.Status.SUCCEEDED ? Reason.OK : outcome.reason();
    }

    /** Commands of an attempt; none for a refund with a share that its payment does not have. */
    private List<Command> legs(final Movement movement, final Attempt attempt) {
        final boolean isRefund = movement.kind == Movement.Kind.REFUND;
        final Map<Long, Original> originals = isRefund ? originals(movement) : Collections.emptyMap();
        final List<Command> legs = new ArrayList<>();
        for (final Share share : movement.shares) {
            final Original original = originals.get(share.wallet.accountId());
            if (isRefund && original == null) {
                return new ArrayList<>();
            }
            final Command leg = isRefund ? Command.refund(original.id).amount(share.amount)
                : leg(Command.transfer(), movement, share).code(movement.kind.code);
            legs.add(leg.id(DerivedIds.leg(attempt.id, legs.size() + 1)).reference(movement.number));
        }
        return legs;
    }

    private static Command leg(final Command command, final Movement movement, final Share share) {
        return command.debitAccountId(movement.from(share)).creditAccountId(movement.to(share)).amount(share.amount)
            .ledger(movement.wallet.currency().getNumericCode());
    }

    private static List<Command> reversals(final Movement movement, final UUID reservation) {
        final List<Command> reversals = new ArrayList<>();
        for (int leg = 1; leg <= movement.shares.size(); leg++) {
            reversals.add(Command.reverse(DerivedIds.leg(reservation, leg)).id(UUID.randomUUID()));
        }
        return reversals;
    }

    /** Checks the rules of a refund that its holds do not check. */
    private Reason judgeRefund(final Movement refund) {
        final Map<Long, Original> originals = originals(refund);
        for (final Share share : refund.shares) {
            final Original original = originals.get(share.wallet.accountId());
            if (original == null) {
                return Reason.ORIGINAL_NOT_FOUND;
            }
            if (share.amount > original.refundable) {
                return Reason.EXCEEDS_ORIGINAL_AMOUNT;
            }
        }
        return Reason.OK;
    }

    /** Legs of the payment that a refund names, by the account that has received them. */
    private Map<Long, Original> originals(final Movement refund) {
        final UUID payment = current(Movement.Kind.PAY, refund.paymentNumber).id;
        final Map<Long, Original> originals = new HashMap<>();
        for (int number = 1;; number++) {
            final UUID id = DerivedIds.leg(payment, number);
            final Transfer leg = accounts.read(Transfer.read(id));
            if (leg.result() != Reason.OK || leg.debitAccountId() != refund.wallet.accountId()) {
                return originals;
            }
            originals.put(leg.creditAccountId(), new Original(id, leg.amount() - leg.refunded()));
        }
    }

    /** Attempt whose id is not burnt. */
    static final class Attempt {
        final UUID id;
        /** Whether another call has made it. */
        final boolean isMade;

        Attempt(final UUID id, final boolean isMade) {
            this.id = id;
            this.isMade = isMade;
        }
    }

    private static final class Original {
        final UUID id;
        final long refundable;

        Original(final UUID id, final long refundable) {
            this.id = id;
            this.refundable = refundable;
        }
    }
}
