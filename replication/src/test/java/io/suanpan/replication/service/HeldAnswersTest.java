package io.suanpan.replication.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.replication.wire.EgressMessage;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Order of a session's answers while the history reads for one of them. */
class HeldAnswersTest implements HeldAnswers.Session {
    private static final int ROOM = 1_000;

    private final List<ResultHandler> reading = new ArrayList<>();
    private final List<Long> sent = new ArrayList<>();
    private final HeldAnswers answers = new HeldAnswers(this, (results, handler) -> reading.add(handler), ROOM);
    private boolean isMember;
    private boolean isLost;

    @Test
    void shouldKeepTheOrderAndReadOneStatementAtATime() {
        pay(1);
        assertTrue(answers.completes(results(), 2, 2));
        pay(3);
        assertTrue(answers.completes(results(), 4, 4));
        assertEquals(List.of(1L), poll());
        assertEquals(1, reading.size());

        reading.get(0).onResults(results());
        assertEquals(List.of(1L, 2L, 3L), poll());
        reading.get(1).onResults(results());
        assertEquals(List.of(1L, 2L, 3L, 4L), poll());
        assertTrue(answers.isEmpty());
    }

    @Test
    void shouldAnswerAlsoIfTheHistoryFails() {
        answers.completes(results(), 1, 1);
        poll();
        reading.get(0).onUnknown(new IllegalStateException("the disk is gone"));
        assertEquals(List.of(1L), poll());
    }

    @Test
    void shouldGiveUpASessionWithTooManyAnswers() {
        answers.completes(results(), 1, 1);
        for (int id = 2; id < ROOM && !isLost; id++) {
            pay(id);
        }
        assertTrue(isLost);
        assertEquals(List.of(), poll());
    }

    @Test
    void shouldNotMakeAMemberWait() {
        isMember = true;
        assertFalse(answers.completes(results(), 1, 1));
        assertTrue(answers.isEmpty());
    }

    private void pay(final long id) {
        final UnsafeBuffer answer = new UnsafeBuffer(new byte[EgressMessage.bytes(1)]);
        answers.onAnswer(answer, 0, EgressMessage.putFramesHeader(answer, 0, EgressMessage.RESULTS, id, 1, id));
    }

    private static ResultBatch results() {
        final ResultBatch results = new ResultBatch();
        results.frames().wrap(new UnsafeBuffer(new byte[ResultFrame.BYTES]), 1);
        return results;
    }

    private List<Long> poll() {
        return answers.sendNext() ? poll() : sent;
    }

    @Override
    public void onAnswer(final DirectBuffer buffer, final int offset, final int length) {
        sent.add(new EgressMessage().wrap(buffer, offset, length).correlationId());
    }

    @Override
    public long principal() {
        return Principal.NODE;
    }

    @Override
    public boolean wantsOldRows() {
        return !isMember;
    }

    @Override
    public void lose() {
        isLost = true;
    }
}
