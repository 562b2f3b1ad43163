package io.suanpan.node.compose;

import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.client.AeronSessionContext;
import io.suanpan.replication.client.AeronSessions;
import io.suanpan.replication.client.ClusterClient;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.seal.MissingSecretException;
import io.suanpan.replication.wire.EgressMessage;
import io.suanpan.standalone.compose.OpeningException;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.List;
import org.agrona.CloseHelper;

/** Client of a cluster in a process that is not a member, with its own media driver. */
public final class ClusterConnection implements AutoCloseable {
    private final AeronSessions sessions;
    private final ClusterClient client;

    /**
     * Starts the client, which searches for the leader.
     *
     * @param settings settings of the client
     * @param members  addresses of the members
     * @throws OpeningException if the members' names cannot be resolved, the secret is missing, or there is no leader
     */
    public ClusterConnection(final NodeSettings settings, final List<MemberAddress> members) {
        final AeronSessionContext context = settings.cluster().sessions(members, ownHost(members.get(0)));
        try {
            sessions = new AeronSessions(context.egressStream(EgressMessage.TOOL_STREAM));
        } catch (final MissingSecretException e) {
            throw new OpeningException(e.getMessage(), e);
        }
        client = new ClusterClient(settings.cluster().client(), sessions);
    }

    /** Address of this machine from which packets to a member leave. Nothing is sent to find it. */
    private static String ownHost(final MemberAddress member) {
        try (DatagramSocket probe = new DatagramSocket()) {
            probe.connect(new InetSocketAddress(member.host(), member.basePort()));
            final InetAddress own = probe.getLocalAddress();
            return own instanceof Inet6Address ? "[" + own.getHostAddress() + "]" : own.getHostAddress();
        } catch (final SocketException | IllegalArgumentException e) {
            throw new OpeningException("cannot connect to " + member.ingress() + ": " + e.getMessage(), e);
        }
    }

    /** The client, open until this is closed. */
    public ClusterClient client() {
        return client;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, sessions);
    }
}
