package io.suanpan.spring;

import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.spring.Movement.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Lock in the ledger by which global transactions with one business number take turns, as one reading has found it. Immutable.
 *
 * <p>The turns of a number have the ids 1, 2, 3 and so on. A branch takes the next one with an increment of 0, in one chain with its holds.
 * The turn lasts as long as that hold is open. So the command that ends the hold also frees the lock, and no branch can free another's.
 */
final class Turn {
    /** Increment of the branch that has the lock; null = the lock is free. */
    final Transfer holder;
    private final UUID next;

    private Turn(final Transfer holder, final UUID next) {
        this.holder = holder;
        this.next = next;
    }

    /** Reads the locks of a movement. A refund or a top-up with a scope also needs that of its order; frozen money has one lock. */
    static List<Turn> read(final Accounts accounts, final Movement movement) {
        final List<Turn> turns = new ArrayList<>();
        turns.add(read(accounts, movement.isThaw() ? Kind.FREEZE : movement.kind, movement.number));
        if (movement.kind == Kind.REFUND || (movement.kind == Kind.CREDIT && movement.scope.name != null)) {
            turns.add(read(accounts, Kind.PAY, movement.paymentNumber));
        }
        return turns;
    }

    static Turn read(final Accounts accounts, final Kind kind, final String number) {
        final Attempts records = new Attempts(accounts, number);
        final int free = Attempts.firstOpen(turn -> records.record(id(kind, number, turn)).result() != Reason.NOT_FOUND);
        final Transfer last = free == 1 ? null : records.record(id(kind, number, free - 1));
        final boolean isTaken = last != null && last.result() == Reason.OK && records.record(last.otherId()).isOpen();
        return new Turn(isTaken ? last : null, id(kind, number, free));
    }

    /** Command that takes the turn for a hold. Its chain fails if another branch was faster. */
    Command take(final UUID hold, final String xid, final Movement movement) {
        return Command.increment(hold).id(next).userData128(mark(xid)).userData64(content(movement));
    }

    /** Whether a branch has taken the next turn since this reading. */
    boolean isGone(final Accounts accounts) {
        return accounts.read(Transfer.read(next)).result() == Reason.OK;
    }

    boolean isHeldBy(final String xid) {
        return holder != null && holder.userData128().equals(mark(xid));
    }

    boolean isHeldFor(final Movement movement) {
        return holder != null && holder.userData64() == content(movement);
    }

    private static UUID id(final Kind kind, final String number, final int turn) {
        return DerivedIds.of("wallet turn " + kind.text, number, turn);
    }

    private static UUID mark(final String xid) {
        return DerivedIds.of("wallet xid", xid, 1);
    }

    private static long content(final Movement movement) {
        return DerivedIds.of("wallet call", movement.encode(), 1).getLeastSignificantBits();
    }
}
