package io.suanpan.replication.member;

import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.BackupQueryDecoder;
import io.aeron.cluster.codecs.HeartbeatRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.StandbySnapshotDecoder;
import io.aeron.security.Authenticator;
import io.aeron.security.AuthorisationService;
import io.aeron.security.SessionProxy;
import io.suanpan.access.AccessKey;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.replication.driver.SessionKey;
import io.suanpan.replication.service.Principal;
import io.suanpan.replication.wire.DiskNotice;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;

/**
 * Authenticates sessions by the keys of the ports, and decides which cluster operations they may request. A key with a
 * rate limit opens no session, because the log accepts commands before anything could count them. Neither does a key with
 * bounds, because only a port adds them to a batch.
 *
 * <p>While the cluster is read-only, a new client gets the {@link DiskNotice} as a challenge. So it knows before it can send.
 * While another site may pay, only members and copies get a session. A client would send the payments that it has accepted before.
 *
 * <p>Owned by the thread of the consensus module.
 */
final class SessionDoor implements Authenticator, AuthorisationService {
    private static final int MOST_CONNECTING = 1_024;

    private final Keys keys;
    private final IntSupplier notice;
    private final Long2ObjectHashMap<AccessKey> connecting = new Long2ObjectHashMap<>();
    private final LongHashSet responded = new LongHashSet();
    private final LongHashSet ofNodes = new LongHashSet();
    private final AtomicLong refused = new AtomicLong();

    SessionDoor(final Keys keys, final IntSupplier notice) {
        this.keys = keys;
        this.notice = notice;
    }

    /** Number of refused sessions and requests. Any thread. */
    long refused() {
        return refused.get();
    }

    @Override
    public void onConnectRequest(final long sessionId, final byte[] key, final long nowMs) {
        if (connecting.size() >= MOST_CONNECTING) {
            connecting.clear(); // most of these clients are gone; the others are refused and try again
            responded.clear();
            ofNodes.clear();
        }
        connecting.put(sessionId, keys.find(key.length == 0 ? null : new String(key, StandardCharsets.US_ASCII)));
    }

    @Override
    public void onConnectedSession(final SessionProxy session, final long nowMs) {
        final int member = notice.getAsInt();
        if (member == DiskNotice.NONE) {
            authenticate(session);
        } else {
            session.challenge(DiskNotice.of(member));
        }
    }

    private void authenticate(final SessionProxy session) {
        final AccessKey key = connecting.get(session.sessionId());
        if (key == null || keys.check(key, 0) != null || key.rate() > 0 || !key.bounds().isNone()) {
            refused.incrementAndGet();
            connecting.remove(session.sessionId());
            session.reject();
        } else if (session.authenticate(Principal.encode(Principal.of(key.number(), key.role())))) {
            connecting.remove(session.sessionId());
        }
    }

    @Override
    public void onChallengeResponse(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        if (connecting.containsKey(sessionId)) {
            (SessionKey.isOfNode(encodedCredentials) ? ofNodes : responded).add(sessionId);
        }
    }

    @Override
    public void onChallengedSession(final SessionProxy session, final long nowMs) {
        // Before its response, the client would not recognise the answer.
        if (ofNodes.remove(session.sessionId()) || (notice.getAsInt() != DiskNotice.OTHER_SITE && responded.remove(session.sessionId()))) {
            authenticate(session);
        }
    }

    @Override
    public boolean isAuthorised(final int protocolId, final int actionId, final Object type, final byte[] encodedPrincipal) {
        final boolean isKnown = protocolId == MessageHeaderDecoder.SCHEMA_ID
            && (actionId == AdminRequestDecoder.TEMPLATE_ID || actionId == BackupQueryDecoder.TEMPLATE_ID
                || actionId == HeartbeatRequestDecoder.TEMPLATE_ID || actionId == StandbySnapshotDecoder.TEMPLATE_ID);
        final boolean isGranted = isKnown && Principal.allows(Principal.decode(encodedPrincipal), Role.OPERATE.operations());
        if (!isGranted) {
            refused.incrementAndGet();
        }
        return isGranted;
    }
}
