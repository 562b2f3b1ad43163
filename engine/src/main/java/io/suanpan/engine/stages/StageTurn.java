package io.suanpan.engine.stages;

import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Right to run the shared stage, which one thread has at a time: the stage's own, or a guest that has commands for it. A guest is
 * expected first, then submits without waking the owner, and then takes the turn. Thread-safe; allocates nothing.
 *
 * <p>No work is left behind. A thread that adds work wakes the owner, unless it is the expected guest, or a guest is at work. A guest looks
 * for work after it has given the turn back. Nobody waits for a guest that is only expected.
 */
@SuppressWarnings("ReferenceEquality") // holders and threads have only their identity
final class StageTurn {
    private enum Holder {
        FREE, OWNER, GUEST
    }

    /** A {@link Holder}, or the thread of the guest that is expected. */
    private final AtomicReference<Object> holder = new AtomicReference<>(Holder.FREE);
    private final BooleanSupplier hasCommands;
    private final Runnable wakeOwner;
    /** Whether there is work that only the owner does. Guests stay away until it has come. */
    private volatile boolean isOwnerCalled = true;

    StageTurn(final BooleanSupplier hasCommands, final Runnable wakeOwner) {
        this.hasCommands = hasCommands;
        this.wakeOwner = wakeOwner;
    }

    /** Whether the owner has a reason to take the turn. */
    boolean hasWork() {
        return isOwnerCalled || hasCommands.getAsBoolean();
    }

    /** Takes the turn for the owner. False = a guest is expected or at work. */
    boolean takeForOwner() {
        if (holder.get() != Holder.FREE || !holder.compareAndSet(Holder.FREE, Holder.OWNER)) {
            return false;
        }
        isOwnerCalled = false;
        return true;
    }

    /** Ends the owner's turn. It must look for work again before it sleeps. */
    void endOwner() {
        holder.set(Holder.FREE);
    }

    /** Announces a guest, which must soon call {@link #takeForGuest}. False = the ring is not idle. */
    boolean expectGuest() {
        if (hasWork() || holder.get() != Holder.FREE || !holder.compareAndSet(Holder.FREE, Thread.currentThread())) {
            return false;
        }
        if (hasWork()) { // it has come meanwhile, and the owner may have found the turn taken
            callOwner();
            return false;
        }
        return true;
    }

    /** Takes the turn for a guest. False = the owner was called meanwhile, and does the work. */
    boolean takeForGuest() {
        return holder.compareAndSet(Thread.currentThread(), Holder.GUEST);
    }

    void endGuest() {
        holder.set(Holder.FREE);
        if (hasWork()) {
            wakeOwner.run();
        }
    }

    /** Call it after commands were published. */
    void onCommands() {
        VarHandle.fullFence();
        final Object now = holder.get();
        if (now instanceof Thread && now != Thread.currentThread()) {
            callOwner();
        } else if (now == Holder.FREE || now == Holder.OWNER) {
            wakeOwner.run();
        }
    }

    /** Wakes the owner, and sends a guest away that has not begun. */
    void callOwner() {
        isOwnerCalled = true;
        if (holder.get() instanceof Thread expected) {
            holder.compareAndSet(expected, Holder.FREE);
        }
        wakeOwner.run();
    }
}
