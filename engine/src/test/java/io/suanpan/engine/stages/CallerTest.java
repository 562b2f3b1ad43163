package io.suanpan.engine.stages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.host.StageGuest;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.Batches;
import io.suanpan.engine.ring.StubLog;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.engine.ring.Ticket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Threads of an application run the stage for their own batches. */
class CallerTest {
    private final RingRig rig = new RingRig(ThreadingMode.SHARED, new StubLog().allowingGuests().appendingAtOnce(true));
    private final AtomicLong ids = new AtomicLong(100);

    /** Ticket that notes the thread of its answer. */
    private final class Traced extends Ticket {
        private volatile Thread thread;

        Traced() {
            super(ids.getAndIncrement(), 1, null);
        }

        CommandBatch batch() {
            return Batches.transfers(CommandBatch.onHeap(1), firstId, 1);
        }

        @Override
        public void onResults(final ResultBatch batch) {
            thread = Thread.currentThread();
            super.onResults(batch);
        }

        Thread answeringThread() {
            RingRig.answered(this);
            return thread;
        }
    }

    private StageGuest announce(final Traced ticket) {
        Await.until("a caller may come", () -> {
            RingRig.answered(rig.submit(ids.getAndIncrement(), 1));
            Await.until("the ring sleeps", () -> rig.threads().iterator().next().getState() == Thread.State.WAITING);
            return rig.ring().guest().announceCaller(ticket.batch());
        });
        return rig.ring().guest();
    }

    private Thread execute() {
        final Traced ticket = new Traced();
        final StageGuest stage = announce(ticket);
        rig.submit(ticket, ticket.batch());
        stage.runOwn(ticket);
        return ticket.answeringThread();
    }

    @Test
    void shouldAnswerOnTheCallersThreadOnlyIfTheLogWillNotWait() {
        try (rig) {
            rig.start();
            assertSame(Thread.currentThread(), execute());
            rig.log.appendingAtOnce(false);
            assertNotSame(Thread.currentThread(), execute());
        }
    }

    @Test
    void shouldLeaveTheBatchesBeforeAndBehindItsOwnToTheRing() {
        try (rig) {
            rig.start();
            for (final boolean isOwnFirst : List.of(true, false)) {
                final Traced own = new Traced();
                final Traced other = new Traced();
                final StageGuest stage = announce(own);
                for (final Traced ticket : isOwnFirst ? List.of(own, other) : List.of(other, own)) {
                    rig.submit(ticket, ticket.batch());
                }
                stage.runOwn(own);
                assertNotSame(Thread.currentThread(), other.answeringThread());
                assertEquals(isOwnFirst, own.answeringThread().equals(Thread.currentThread()));
            }
        }
    }

    @Test
    void shouldNeverRunTheHandlerOfAnotherCaller() {
        final AtomicInteger foreign = new AtomicInteger();
        try (rig) {
            rig.start();
            RingRig.inThreads(4, number -> {
                for (int i = 0; i < 2_000; i++) {
                    final Traced ticket = new Traced();
                    final boolean isAnnounced = rig.ring().guest().announceCaller(ticket.batch());
                    rig.submit(ticket, ticket.batch());
                    if (isAnnounced) {
                        rig.ring().guest().runOwn(ticket);
                    }
                    final Thread thread = ticket.answeringThread();
                    foreign.addAndGet(thread.equals(Thread.currentThread()) || rig.threads().contains(thread) ? 0 : 1);
                }
            });
        }
        assertEquals(0, foreign.get());
    }

    @Test
    void shouldLeaveLongWorkToTheRing() {
        final CommandBatch checkpoint = CommandBatch.onHeap(1);
        checkpoint.lookup(Operation.CHECKPOINT);
        final int many = SharedThread.MOST_FRAMES + 1;

        assertTrue(Callers.mayApply(new Traced().batch()));
        assertFalse(Callers.mayApply(checkpoint));
        assertFalse(Callers.mayApply(Batches.transfers(CommandBatch.onHeap(many), 1, many)));
    }

    @Test
    void shouldLeaveTheWorkOfAVirtualThreadToTheRing() {
        assertFalse(CompletableFuture.supplyAsync(() -> Callers.mayApply(new Traced().batch()), Thread::startVirtualThread).join());
    }

    @Test
    void shouldStopTheRingAtAFaultOnTheCallersThread() {
        final Error cause = new InternalError("a page cannot be read");
        try (rig) {
            rig.start();
            final Traced ticket = new Traced();
            final StageGuest stage = announce(ticket);
            rig.log.onCommit(call -> {
                throw cause;
            });
            rig.submit(ticket, ticket.batch());
            stage.runOwn(ticket);
            Await.until("the fault is reported", () -> !rig.faults.isEmpty());
            assertSame(cause, ticket.cause());
        }
    }
}
