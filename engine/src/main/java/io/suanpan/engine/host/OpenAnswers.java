package io.suanpan.engine.host;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Handlers that wait for an answer outside the ring. The thread that removes one answers it. Thread-safe; allocates. */
final class OpenAnswers {
    private final Set<Answer> open = ConcurrentHashMap.newKeySet();

    private final class Answer implements ResultHandler {
        private final ResultHandler handler;

        Answer(final ResultHandler handler) {
            this.handler = handler;
        }

        @Override
        public void onResults(final ResultBatch results) {
            if (open.remove(this)) {
                handler.onResults(results);
            }
        }

        @Override
        public void onUnknown(final Throwable cause) {
            if (open.remove(this)) {
                handler.onUnknown(cause);
            }
        }
    }

    /** Submits a batch. The target must refuse it once {@link #giveUp} has begun. */
    Submission submit(final Submitter target, final CommandBatch batch, final ResultHandler handler) {
        final Answer answer = new Answer(handler);
        open.add(answer);
        final Submission submission = target.submit(batch, answer);
        final boolean isRefused = submission != Submission.ACCEPTED && open.remove(answer);
        return isRefused ? submission : Submission.ACCEPTED; // a batch that has got an answer must not also be refused
    }

    /** Answers all as unknown. */
    void giveUp(final Throwable cause) {
        open.forEach(answer -> RingFault.answerUnknown(answer, cause));
    }
}
