package io.suanpan.replication.service;

import io.suanpan.engine.command.ResultBatch;
import org.agrona.DirectBuffer;

/** Sender of a log message: its permissions, and where to send the answer. */
public interface MessageSender {
    /** Key and permissions of the caller, see {@link Principal}. They are the same on every node. */
    long principal();

    /** Whether answers reach the sender from here. If not, they need not be made. */
    default boolean wantsAnswers() {
        return true;
    }

    /**
     * Sends one answer, or a part of it. Must not wait, and must not keep the buffer.
     *
     * @param buffer buffer with the answer
     * @param offset start of the answer
     * @param length size of the answer in bytes
     */
    void onAnswer(DirectBuffer buffer, int offset, int length);

    /**
     * Offers results whose pages lack the rows that have left memory. Must not wait, and must not keep the results.
     *
     * @param results       all results of a message
     * @param correlationId id of the message
     * @param firstSequence sequence for the header of the answer
     * @return true = this sender adds the rows and answers later; false = it wants the answer as it is
     */
    default boolean completes(final ResultBatch results, final long correlationId, final long firstSequence) {
        return false;
    }
}
