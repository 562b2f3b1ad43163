package io.suanpan.replication.service;

import org.agrona.DirectBuffer;

/** Sender of a log message: its permissions, and where to send the answer. */
public interface MessageSender {
    /** Key and permissions of the caller, see {@link Principal}. They are the same on every node. */
    long principal();

    /**
     * Sends one answer, or a part of it. Must not wait, and must not keep the buffer.
     *
     * @param buffer buffer with the answer
     * @param offset start of the answer
     * @param length size of the answer in bytes
     */
    void onAnswer(DirectBuffer buffer, int offset, int length);
}
