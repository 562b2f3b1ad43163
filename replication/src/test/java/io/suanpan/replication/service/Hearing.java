package io.suanpan.replication.service;

import io.suanpan.replication.wire.EgressMessage;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Caller that keeps its answers. */
final class Hearing implements MessageSender {
    private final long principal;
    private final List<UnsafeBuffer> answers = new ArrayList<>();
    private boolean wantsAnswers = true;

    Hearing(final long principal) {
        this.principal = principal;
    }

    /** Lets it be the session of a follower. */
    Hearing deaf() {
        wantsAnswers = false;
        return this;
    }

    @Override
    public boolean wantsAnswers() {
        return wantsAnswers;
    }

    @Override
    public long principal() {
        return principal;
    }

    @Override
    public void onAnswer(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        answers.add(new UnsafeBuffer(bytes));
    }

    /** Answers since the last call. */
    List<UnsafeBuffer> take() {
        final List<UnsafeBuffer> taken = List.copyOf(answers);
        answers.clear();
        return taken;
    }

    /** The only answer since the last call. */
    EgressMessage takeOne() {
        final List<UnsafeBuffer> taken = take();
        if (taken.size() != 1) {
            throw new AssertionError(taken.size() + " answers");
        }
        final EgressMessage answer = new EgressMessage().wrap(taken.get(0), 0, taken.get(0).capacity());
        if (!answer.isWellFormed()) {
            throw new AssertionError("an answer that is none");
        }
        return answer;
    }
}
