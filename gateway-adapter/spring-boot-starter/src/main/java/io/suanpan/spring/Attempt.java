package io.suanpan.spring;

import io.suanpan.client.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Try of a business number whose lock is not burnt; see {@link Attempts}. It belongs to one call. */
final class Attempt {
    final UUID lock;
    /** Id of the first leg of the money. */
    final UUID id;
    /** Declined order id before this one; null = none must be named. */
    final UUID previous;
    /** Whether another call has made it. */
    final boolean isMade;
    /** Whether an earlier call with this number was declined. */
    final boolean wasDeclined;
    /** Whether another sender has reversed the order before it arrived. */
    boolean isCancelled;
    /** Id that only one of two competing operations can take; null = none. */
    UUID gate;

    Attempt(final UUID lock, final UUID id, final UUID previous, final boolean isMade, final boolean wasDeclined) {
        this.lock = lock;
        this.id = id;
        this.previous = previous;
        this.isMade = isMade;
        this.wasDeclined = wasDeclined;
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
