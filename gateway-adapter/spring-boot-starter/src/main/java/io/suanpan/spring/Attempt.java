package io.suanpan.spring;

import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Try of a business number whose lock is not burnt; see {@link Attempts}. It belongs to one call. */
final class Attempt {
    final UUID lock;
    /** Id of the first leg of the money. That of a call is what its last dry run has told. */
    UUID id;
    /** Declined order id before this one; null = none must be named. */
    final UUID previous;
    /** Whether another call has made it. */
    final boolean isMade;
    /** Whether an earlier call with this number was declined. */
    final boolean wasDeclined;
    /** Whether another sender has reversed the order before it arrived. */
    boolean isCancelled;
    /** Number of the attempt whose order id is the id; 0 = the id is the lock, or was made. */
    int ofOrder;
    /** Id that only one of two competing operations can take; null = none. */
    UUID gate;
    /** Call on the order that moves the money; null = commands with ids move it. */
    OrderCommand call;
    /** Outcome of the last dry run of the call; null = it has had none. */
    Outcome verdict;

    Attempt(final UUID lock, final UUID id, final UUID previous, final boolean isMade, final boolean wasDeclined) {
        this.lock = lock;
        this.id = id;
        this.previous = previous;
        this.isMade = isMade;
        this.wasDeclined = wasDeclined;
    }

    /** Whether only a dry run can tell the id. A payment without a scope needs none, and ids can stand in for its call. */
    boolean isJudged() {
        return verdict != null;
    }

    /** Markers that must stand in one chain with the money, before it. */
    List<Command> prefix() {
        final List<Command> markers = new ArrayList<>();
        if (!id.equals(lock)) {
            markers.add(Attempts.marker(lock, id));
        }
        if (gate != null) {
            markers.add(Attempts.marker(gate, lock));
        }
        return markers;
    }
}
