package io.suanpan.replication.standby;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.ClusterActionRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionCloseEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.suanpan.replication.service.LedgerReplica;
import org.agrona.DirectBuffer;

/** Passes the messages of the cluster's log on to a replica. Ignores entries about timers and snapshots. */
final class LogReader implements FragmentHandler {
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder message = new SessionMessageHeaderDecoder();
    private final SessionOpenEventDecoder opened = new SessionOpenEventDecoder();
    private final SessionCloseEventDecoder closed = new SessionCloseEventDecoder();
    private final NewLeadershipTermEventDecoder term = new NewLeadershipTermEventDecoder();
    private final LedgerReplica replica;

    LogReader(final LedgerReplica replica) {
        this.replica = replica;
    }

    /** Handles one complete message. */
    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        messageHeader.wrap(buffer, offset);
        if (messageHeader.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            throw new IllegalStateException("position " + header.position() + " of the log has a message of schema "
                + messageHeader.schemaId());
        }
        switch (messageHeader.templateId()) {
            case SessionMessageHeaderDecoder.TEMPLATE_ID -> {
                message.wrapAndApplyHeader(buffer, offset, messageHeader);
                replica.onMessage(message.clusterSessionId(), message.timestamp(), buffer, offset + AeronCluster.SESSION_HEADER_LENGTH,
                    length - AeronCluster.SESSION_HEADER_LENGTH, header.position());
            }
            case SessionOpenEventDecoder.TEMPLATE_ID -> {
                opened.wrapAndApplyHeader(buffer, offset, messageHeader);
                opened.skipResponseChannel();
                final byte[] principal = new byte[opened.encodedPrincipalLength()];
                opened.getEncodedPrincipal(principal, 0, principal.length);
                replica.onSessionOpen(opened.clusterSessionId(), principal);
            }
            case SessionCloseEventDecoder.TEMPLATE_ID ->
                replica.onSessionClose(closed.wrapAndApplyHeader(buffer, offset, messageHeader).clusterSessionId());
            case NewLeadershipTermEventDecoder.TEMPLATE_ID -> {
                term.wrapAndApplyHeader(buffer, offset, messageHeader);
                replica.onTerm(term.termBaseLogPosition(), term.appVersion());
            }
            case TimerEventDecoder.TEMPLATE_ID, ClusterActionRequestDecoder.TEMPLATE_ID -> {
                // The ledger does not use this message.
            }
            default -> throw new IllegalStateException("position " + header.position() + " of the log has a message of the unknown type "
                + messageHeader.templateId() + ": this copy of the log is damaged, or a later version wrote it");
        }
    }
}
