package io.suanpan.engine.stages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.host.ThreadEnd;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.StubLog;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.engine.ring.Ticket;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A stage hangs, and another thread abandons the ring. Closing the rig checks that every batch has exactly one answer. */
class AbandonTest {
    private final Throwable cause = new IllegalStateException("it stands still");
    private final CountDownLatch hanging = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    private void hang() {
        hanging.countDown();
        ThreadEnd.await(released);
    }

    private void awaitHang() {
        Await.until("the stage hangs", () -> hanging.getCount() == 0);
    }

    private void release(final RingRig rig) {
        released.countDown();
        Await.ended(rig.threads());
        rig.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldAnswerUnknownAndKeepTheLogOpenWhileACommitHangs(final ThreadingMode mode) {
        final RingRig rig = new RingRig(mode, new StubLog()).open();
        rig.log.onCommit(call -> hang());
        final Ticket inLog = rig.submit(100, 3);
        awaitHang();
        final Ticket behind = rig.submit(200, 1);

        rig.ring().abandon(cause);

        assertSame(cause, inLog.cause());
        assertSame(cause, behind.cause());
        assertEquals(List.of(cause), rig.faults);
        assertEquals(Submission.STOPPED, rig.submit(300, 1).submission());
        RingRig.inThreads(1, number -> assertThrows(IllegalStateException.class, rig.ring()::close));
        assertEquals(0, rig.log.closes());
        release(rig);
    }

    @ParameterizedTest
    @EnumSource
    void shouldAnswerOnlyTheBatchesBehindAHandlerThatHangs(final ThreadingMode mode) {
        final RingRig rig = new RingRig(mode, new StubLog()).onAnswer(this::hang).open();
        final List<Ticket> tickets = IntStream.range(0, 10).mapToObj(i -> rig.submit(100 + i, 1)).toList();
        awaitHang();

        rig.ring().abandon(cause);

        assertTrue(tickets.get(0).isKnown());
        tickets.stream().skip(1).forEach(ticket -> assertSame(cause, ticket.cause()));
        release(rig);
    }

    @ParameterizedTest
    @EnumSource
    void shouldAnswerOnceIfTheStageContinuesMeanwhile(final ThreadingMode mode) {
        for (int round = 0; round < 20; round++) {
            try (RingRig rig = new RingRig(mode, new StubLog()).open()) {
                IntStream.range(0, 1_000).forEach(i -> rig.submit(100 + i, 1));
                rig.ring().abandon(cause);
                Await.ended(rig.threads());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldAnswerTheReadsOfAReadOnlyNode(final ThreadingMode mode) {
        final RingRig rig = new RingRig(mode, new StubLog()).open();
        rig.ring().host().readOnly(() -> true);
        rig.ring().onLedger(ledger -> hang());
        awaitHang();
        final CommandBatch lookup = new CommandBatch(1);
        Command.of(Operation.LOOKUP_ACCOUNT).id(1).build().encode(lookup);
        final Ticket read = new Ticket(1, 1, null);
        read.submitted(rig.ring().host().submit(lookup, read));

        rig.ring().abandon(cause);

        assertSame(cause, read.cause());
        assertEquals(Submission.STOPPED, rig.ring().host().submit(lookup, read));
        release(rig);
        assertNull(read.verdict());
    }
}
