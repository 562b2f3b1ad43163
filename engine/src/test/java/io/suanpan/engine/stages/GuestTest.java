package io.suanpan.engine.stages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.suanpan.engine.host.StageGuest;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.StubLog;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.engine.ring.Ticket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Other threads run the shared stage. Closing the rig checks that each batch has one answer, in order, and after its commit. */
class GuestTest {
    private final RingRig rig = new RingRig(ThreadingMode.SHARED, new StubLog().allowingGuests());
    private final AtomicLong ids = new AtomicLong(100);

    /** A slow entry keeps guests away until a quick one has followed. */
    private void announce() {
        Await.until("a guest may come", () -> {
            RingRig.answered(submit(1));
            Await.until("the ring sleeps", () -> rig.threads().iterator().next().getState() == Thread.State.WAITING);
            return rig.ring().guest().announce();
        });
    }

    private Ticket submit(final int count) {
        return rig.submit(ids.getAndAdd(count), count);
    }

    @Test
    void shouldCommitAndAnswerOnTheGuestsThread() {
        try (rig) {
            rig.open();
            announce();
            final List<Object> seen = new CopyOnWriteArrayList<>();
            rig.log.onCommit(call -> seen.add(Thread.currentThread())).onSettle(call -> seen.add("deferred"));
            final Ticket ticket = submit(2);
            assertFalse(ticket.isAnswered());
            rig.ring().guest().run(() -> seen.add(ticket.isKnown()));
            assertEquals(List.of(Thread.currentThread(), true, "deferred"), seen);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"large batch", "full ring", "task", "other caller"})
    void shouldWakeTheRingsOwnThreadFor(final String work) {
        try (rig) {
            rig.commands(work.equals("full ring") ? 16 : 1_024).entryCommands(8).open();
            announce();
            if (work.equals("task")) {
                final AtomicBoolean hasRun = new AtomicBoolean();
                rig.ring().onLedger(ledger -> hasRun.set(true));
                Await.until("the task has run", hasRun::get);
            } else if (work.equals("other caller")) {
                RingRig.inThreads(1, number -> RingRig.answered(submit(1)));
            } else if (work.equals("full ring")) {
                Stream.generate(() -> submit(8)).limit(3).toList().forEach(ticket -> assertTrue(ticket.isAccepted()));
            } else {
                RingRig.answered(submit(SharedThread.MOST_FRAMES + 1));
            }
            rig.ring().guest().run(() -> fail("the guest was sent away"));
        }
    }

    @Test
    void shouldLeaveNothingBehindAmongGuestsCallersAndTasks() {
        try (rig) {
            rig.open();
            RingRig.inThreads(4, number -> {
                for (int i = 0; i < 1_500; i++) {
                    final boolean isGuest = number > 0 && rig.ring().guest().announce();
                    final Ticket ticket = submit(1 + i % 2);
                    if (i % 100 == number) {
                        rig.ring().wake();
                    }
                    if (isGuest) {
                        rig.ring().guest().run(Thread::yield);
                    }
                    RingRig.answered(ticket);
                }
            });
            assertEquals(List.of(), rig.faults);
        }
    }

    @Test
    void shouldStopTheRingAtAFaultOfTheGuest() {
        final RuntimeException cause = new IllegalStateException("the disk has failed");
        try (rig) {
            rig.open();
            announce();
            rig.log.onCommit(call -> {
                throw cause;
            });
            final Ticket ticket = submit(1);
            rig.ring().guest().run(() -> assertFalse(ticket.isKnown()));
            Await.until("the fault is reported", () -> !rig.faults.isEmpty());
            assertSame(cause, ticket.cause());
            assertEquals(Submission.STOPPED, submit(1).submission());
        }
        assertEquals(1, rig.faults.size());
    }

    @Test
    void shouldKeepTheLogOpenWhileAGuestHangs() {
        final CountDownLatch hanging = new CountDownLatch(1);
        final CountDownLatch released = new CountDownLatch(1);
        final Throwable cause = new IllegalStateException("it stands still");
        try (rig) {
            rig.open();
            final CompletableFuture<Ticket> ticket = new CompletableFuture<>();
            new Thread(() -> {
                announce();
                rig.log.onCommit(call -> {
                    hanging.countDown();
                    ThreadEnd.await(released);
                });
                ticket.complete(submit(1));
                rig.ring().guest().run(() -> {});
            }).start();
            ThreadEnd.await(hanging);

            rig.ring().abandon(cause);

            assertSame(cause, ticket.join().cause());
            assertThrows(IllegalStateException.class, rig.ring()::close);
            assertEquals(0, rig.log.closes());
            released.countDown();
            Await.ended(rig.threads());
        }
    }

    @Test
    void shouldLetAHandlerOnTheGuestsThreadCloseTheRing() {
        try (rig) {
            rig.open();
            announce();
            rig.onAnswer(rig.ring()::close);
            final Ticket ticket = submit(1);
            rig.ring().guest().run(() -> assertEquals(0, rig.log.closes()));
            assertTrue(ticket.isKnown());
        }
    }

    @Test
    void shouldKeepGuestsFromALogThatExpectsOneThread() {
        try (RingRig other = new RingRig(ThreadingMode.SHARED, new StubLog()).open()) {
            assertSame(StageGuest.NEVER, other.ring().guest());
        }
    }
}
