package io.suanpan.replication.tail;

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
import io.suanpan.replication.service.CommandApplier;
import io.suanpan.replication.service.MessageSender;
import io.suanpan.replication.service.Principal;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/**
 * Applies the messages of the cluster's log as {@link io.suanpan.replication.service.LedgerService} does on the members, and sends no
 * answers. Ignores entries about timers and snapshots. One thread. An exception means that the state differs, or may differ, from
 * that of the members: do not apply anything after it.
 */
public final class LogReader implements FragmentHandler, MessageSender {
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder message = new SessionMessageHeaderDecoder();
    private final SessionOpenEventDecoder opened = new SessionOpenEventDecoder();
    private final SessionCloseEventDecoder closed = new SessionCloseEventDecoder();
    private final NewLeadershipTermEventDecoder term = new NewLeadershipTermEventDecoder();
    private final CommandApplier applier;
    /** Gets the header of each message before the applier does, and may change it. */
    private final Consumer<Header> preview;
    private final Long2LongHashMap principals;
    private long principal;

    /** Continues from a state, with the principals of its open sessions by session id. Keeps that map, and changes it. */
    public LogReader(final CommandApplier applier, final Consumer<Header> preview, final Long2LongHashMap principals) {
        this.applier = applier;
        this.preview = preview;
        this.principals = principals;
    }

    @Override
    public long principal() {
        return principal;
    }

    @Override
    public boolean wantsAnswers() {
        return false;
    }

    @Override
    public void onAnswer(final DirectBuffer buffer, final int offset, final int length) {
        // The leader answers.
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
                principal = principals.getOrDefault(message.clusterSessionId(), Principal.NODE); // without a session, a member sent it
                final long position = header.position();
                preview.accept(header);
                applier.onMessage(buffer, offset + AeronCluster.SESSION_HEADER_LENGTH, length - AeronCluster.SESSION_HEADER_LENGTH,
                    message.timestamp(), position, this);
            }
            case SessionOpenEventDecoder.TEMPLATE_ID -> {
                opened.wrapAndApplyHeader(buffer, offset, messageHeader);
                opened.skipResponseChannel();
                final byte[] encoded = new byte[opened.encodedPrincipalLength()];
                opened.getEncodedPrincipal(encoded, 0, encoded.length);
                principals.put(opened.clusterSessionId(), Principal.decode(encoded));
            }
            case SessionCloseEventDecoder.TEMPLATE_ID ->
                principals.remove(closed.wrapAndApplyHeader(buffer, offset, messageHeader).clusterSessionId());
            case NewLeadershipTermEventDecoder.TEMPLATE_ID -> {
                term.wrapAndApplyHeader(buffer, offset, messageHeader);
                applier.onTerm(term.termBaseLogPosition(), term.timestamp(), term.appVersion());
            }
            case TimerEventDecoder.TEMPLATE_ID, ClusterActionRequestDecoder.TEMPLATE_ID -> {
                // The ledger does not use this message.
            }
            default -> throw new IllegalStateException("position " + header.position() + " of the log has a message of the unknown type "
                + messageHeader.templateId() + ": this copy of the log is damaged, or a later version wrote it");
        }
    }
}
