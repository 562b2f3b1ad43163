package io.suanpan.replication.service;

import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ring.LedgerHost;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/**
 * Ledger outside of the cluster that follows its log. It applies each message as {@link LedgerService} does on the
 * members, sends no answers, and passes the applied commands on to its own journal. It has the same state as every
 * member, or throws an exception.
 *
 * <p>Owned by one thread. An exception means that the state differs, or may differ, from that of the members: do not
 * apply anything after it.
 */
public final class LedgerReplica {
    private final CommandApplier applier;
    private final Long2LongHashMap principals;
    private final Sender sender = new Sender();

    /** Sender of the current message. */
    private static final class Sender implements MessageSender {
        private long principal;

        @Override
        public long principal() {
            return principal;
        }

        @Override
        public void onAnswer(final DirectBuffer buffer, final int offset, final int length) {
            // The leader answers.
        }
    }

    /**
     * Continues from a state.
     *
     * @param ledger      ledger with the state
     * @param principals  principals of the open sessions, by session id; the replica keeps this map and changes it
     * @param feed        receives applied commands; started here, closed by its owner
     * @param host        host that has started with this ledger
     */
    public LedgerReplica(final Ledger ledger, final Long2LongHashMap principals, final Feed feed, final LedgerHost host) {
        this.principals = principals;
        feed.start(ledger.sequence(), ledger.digest());
        applier = new CommandApplier(ledger, feed, host.progress(), host.results());
    }

    /** Handles the beginning of a term, see {@link CommandApplier#onTerm}. */
    public void onTerm(final long basePosition, final int logVersion) {
        applier.onTerm(basePosition, logVersion);
    }

    /** Notes the principal of a session that was opened. */
    public void onSessionOpen(final long id, final byte[] principal) {
        principals.put(id, Principal.decode(principal));
    }

    /** Removes a session that was closed. */
    public void onSessionClose(final long id) {
        principals.remove(id);
    }

    /**
     * Handles the next message.
     *
     * @param sessionId   session of the sender; if no such session is open, a member has sent the message
     * @param timestampNs timestamp of the message in the cluster
     * @param buffer      buffer with the message
     * @param offset      start of the message
     * @param length      size of the message in bytes
     * @param logPosition position after the message in the log
     */
    public void onMessage(
        final long sessionId, final long timestampNs, final DirectBuffer buffer, final int offset, final int length,
        final long logPosition) {
        sender.principal = principals.getOrDefault(sessionId, Principal.NODE);
        applier.onMessage(buffer, offset, length, timestampNs, logPosition, sender);
    }
}
