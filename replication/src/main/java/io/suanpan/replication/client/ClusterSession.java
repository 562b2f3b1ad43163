package io.suanpan.replication.client;

import org.agrona.DirectBuffer;

/**
 * Session with a cluster. While the session and its leader last, messages go in and answers come out, in order and each
 * at most once. When they end, the fate of the messages in flight is unknown.
 *
 * <p>Owned by one thread. No method waits for the cluster; events come only from {@link #poll()}.
 */
public interface ClusterSession extends AutoCloseable {
    /** Result of offering a message to the cluster. */
    enum Offer {
        /** The message was sent. This does not prove that it arrives. */
        SENT,
        /** There is no room at present. Try again. */
        BACK_PRESSURED,
        /** There is no leader at present. Try again until a new leader is announced or the session ends. */
        DISCONNECTED
    }

    /** Receiver of a session's events, on the thread that polls it. */
    interface Events {
        /**
         * Called once, when the session is open. Only a notice of a full disk can come before.
         *
         * @param leaderMemberId member id of the leader
         */
        default void onConnected(final int leaderMemberId) {}

        /** The same event with the leader's term. Sessions that know the term call this one. */
        default void onConnected(final int leaderMemberId, final long leadershipTermId) {
            onConnected(leaderMemberId);
        }

        /**
         * Called when a leader was elected, maybe the same one again. Messages without an answer may be lost.
         *
         * @param leaderMemberId member id of the leader
         */
        default void onNewLeader(final int leaderMemberId) {}

        /** The same event with the leader's term. Sessions that know the term call this one. */
        default void onNewLeader(final int leaderMemberId, final long leadershipTermId) {
            onNewLeader(leaderMemberId);
        }

        /**
         * Called for an answer of the cluster.
         *
         * @param buffer buffer with the message; valid only during this call
         * @param offset start of the message
         * @param length size of the message in bytes
         */
        void onMessage(DirectBuffer buffer, int offset, int length);

        /**
         * Called once, as the last event, when the session has ended or could not be opened.
         *
         * @param cause the reason
         */
        void onClosed(Throwable cause);
    }

    /** Opens sessions. */
    @FunctionalInterface
    interface Opener {
        /**
         * Begins to open a session; {@link #poll()} continues it.
         *
         * @param events receives the events of the session
         * @return a session that is not connected yet
         */
        ClusterSession open(Events events);
    }

    /**
     * Does the pending work: connects, receives answers, follows elections.
     *
     * @return amount of work done; 0 = none
     */
    int poll();

    /**
     * Offers a message to the leader.
     *
     * @param buffer buffer with the message; you may reuse it when this method returns
     * @param offset start of the message
     * @param length size of the message in bytes
     * @return whether the message was sent
     */
    Offer offer(DirectBuffer buffer, int offset, int length);

    /**
     * Sends a keep-alive, and confirms a new leader.
     *
     * @return false = it could not be sent now
     */
    boolean keepAlive();

    /** Ends the session. No event follows. */
    @Override
    void close();
}
