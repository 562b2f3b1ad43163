package io.suanpan.engine.stages;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

/** Races for the turn of the shared stage. */
public final class StageTurnStress {
    private StageTurnStress() {
    }

    private static StageTurn idle(final BooleanSupplier hasCommands, final Runnable wakeOwner) {
        final StageTurn turn = new StageTurn(hasCommands, wakeOwner);
        turn.takeForOwner();
        turn.endOwner();
        return turn;
    }

    /** Owner and guest write plain state. Each sees all that the other has written, or does not get the turn. */
    @JCStressTest
    @Outcome(id = {"1, 0", "0, 1"}, expect = Expect.ACCEPTABLE, desc = "One had the turn.")
    @Outcome(id = {"1, 2", "2, 1"}, expect = Expect.ACCEPTABLE, desc = "One followed the other.")
    @Outcome(expect = Expect.FORBIDDEN, desc = "Two writers at once, or none.")
    @State
    public static class OneWriter {
        private final StageTurn turn = idle(() -> false, () -> { });
        private int entries;

        /** The stage's thread. */
        @Actor
        public void owner(final II_Result result) {
            if (turn.takeForOwner()) {
                result.r1 = ++entries;
                turn.endOwner();
            }
        }

        /** An event loop. */
        @Actor
        public void guest(final II_Result result) {
            if (turn.expectGuest() && turn.takeForGuest()) {
                result.r2 = ++entries;
                turn.endGuest();
            }
        }
    }

    /** A thread publishes commands, as weakly as the Disruptor does, while a guest leaves. */
    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "One of them woke the owner.")
    @Outcome(id = "false", expect = Expect.FORBIDDEN, desc = "The commands wait for ever.")
    @State
    public static class NoCommandLeft {
        private final AtomicInteger commands = new AtomicInteger();
        private volatile boolean woken;
        private final StageTurn turn = idle(() -> commands.get() != 0, () -> woken = true);

        /** The guest is at work. */
        public NoCommandLeft() {
            turn.expectGuest();
            turn.takeForGuest();
        }

        /** An event loop. */
        @Actor
        public void guest() {
            turn.endGuest();
        }

        /** Another thread that submits. */
        @Actor
        public void publisher() {
            commands.setRelease(1);
            turn.onCommands();
        }

        /** Afterwards. */
        @Arbiter
        public void check(final Z_Result result) {
            result.r1 = woken;
        }
    }

    /** The owner is called for a task and tries at once, while a guest comes and goes. */
    @JCStressTest
    @Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "The owner got the turn, or the guest called it again.")
    @Outcome(id = "false", expect = Expect.FORBIDDEN, desc = "The task waits for ever.")
    @State
    public static class NoTaskLeft {
        private final AtomicInteger wakes = new AtomicInteger();
        private final StageTurn turn = idle(() -> false, wakes::incrementAndGet);
        private boolean hadTurn;

        /** An event loop. */
        @Actor
        public void guest() {
            if (turn.expectGuest() && turn.takeForGuest()) {
                turn.endGuest();
            }
        }

        /** The thread with the task, and then the owner. */
        @Actor
        public void owner() {
            turn.callOwner();
            hadTurn = turn.takeForOwner();
        }

        /** Afterwards. */
        @Arbiter
        public void check(final Z_Result result) {
            result.r1 = hadTurn || wakes.get() > 1;
        }
    }
}
