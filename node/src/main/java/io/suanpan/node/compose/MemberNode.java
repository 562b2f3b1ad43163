package io.suanpan.node.compose;

import io.suanpan.access.AccessKey;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.history.DiskHistory;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.node.config.ClusterSettings;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.client.AeronSessions;
import io.suanpan.replication.client.ClusterClient;
import io.suanpan.replication.member.ClusterMember;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.read.WholeStatements;
import io.suanpan.replication.service.ReadAhead;
import io.suanpan.replication.wire.EgressMessage;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * Running cluster member, and the client that sends the commands of its HTTP server to the leader.
 *
 * <p>One thread must open and close it, and it must not be one of the member's threads. It closes in this order: the
 * client, which answers the batches in flight; its sessions; the member, whose journal then has everything that it
 * applied.
 */
public final class MemberNode implements AutoCloseable {
    private final ClusterMemberContext context;
    private final ClusterMember member;
    private final AeronSessions sessions;
    private final ClusterClient client;
    private final Submitter commands;
    private final Submitter reads;

    private MemberNode(
        final ClusterMemberContext context, final ClusterMember member, final AeronSessions sessions, final ClusterClient client) {
        this.context = context;
        this.member = member;
        this.sessions = sessions;
        this.client = client;
        this.commands = new ReadAhead(member.service(), new WholeStatements(client, member.reads()));
        this.reads = new ReadAhead(member.service(), member.reads());
    }

    /**
     * Starts a member. From now on it takes part in the cluster, and recovers its log in the background.
     *
     * @param settings      all other settings
     * @param directory     directory for this member only
     * @param keys          keys with which clients open sessions
     * @param onFault       called on one of the member's threads when the cluster has ended this member, or when it
     *                      cannot join
     * @return the member
     * @throws OpeningException if it cannot be started; nothing stays open
     */
    public static MemberNode open(final NodeSettings settings, final Path directory, final Keys keys, final Consumer<Throwable> onFault) {
        requireOwnKey(keys);
        EngineOpening.requireMigrated(directory);
        try {
            final LedgerContext ledger = settings.clusterLedger(JournaledParameters.read(directory));
            HeapNeed.require(ledger, Runtime.getRuntime().maxMemory());
            final ClusterMemberContext context = settings.cluster().member().directory(directory)
                .onTermination(() -> onFault.accept(new IllegalStateException("the cluster has ended this member")))
                .onOutOfReach(onFault::accept).journal(settings.journal().durability(Durability.PROCESS));
            context.service().ledger(ledger).keys(keys).history(history(settings, ledger, directory));
            return join(context, settings.cluster());
        } catch (final DirectoryInUseException e) {
            throw new OpeningException(e.getMessage(), e);
        } catch (final UncheckedIOException e) {
            throw new OpeningException(e.getMessage() + ": " + e.getCause().getMessage(), e);
        }
    }

    /** A member sends the commands of all its clients to the leader, so its own key must allow everything. */
    private static void requireOwnKey(final Keys keys) {
        final AccessKey own = keys.find(NodeSettings.OWN_KEY);
        if (own.fault() != null || own.role() != Role.OPERATE || own.rate() > 0) {
            throw new OpeningException("this member has keys, so it needs one itself. Set SUANPAN_KEY to a valid key with the role operate"
                + " and no rate limit (docs/operate/security.md)", null);
        }
    }

    /** Opener of the history in a directory; null = the ledger has none. */
    static Supplier<RecordHistory> history(final NodeSettings settings, final LedgerContext ledger, final Path directory) {
        return !ledger.remembersAll() ? null : () -> new DiskHistory(EngineOpening.history(settings, ledger, directory));
    }

    static MemberNode join(final ClusterMemberContext context, final ClusterSettings settings) {
        final ClusterMember member = ClusterMember.launch(context);
        AeronSessions sessions = null;
        try {
            sessions = new AeronSessions(settings.sessions(context.members(), context.members().get(context.memberId()).host())
                .aeronDirectory(member.aeronDirectory()).driverClock(member.driverClock()).egressStream(EgressMessage.MEMBER_STREAM));
            return new MemberNode(context, member, sessions, new ClusterClient(settings.client(), sessions));
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietCloseAll(sessions, member);
            throw e;
        }
    }

    /** Settings of the member, read-only. */
    public ClusterMemberContext context() {
        return context;
    }

    /** Capacity of the ledger, and its rules for remembering ids, read-only. */
    public LedgerContext ledger() {
        return context.service().ledger();
    }

    /** The member, open until this is closed. */
    public ClusterMember member() {
        return member;
    }

    /** Client that sends commands to the leader, open until this is closed. */
    public ClusterClient client() {
        return client;
    }

    /** Submitter for the commands of this member's HTTP server. */
    public Submitter commands() {
        return commands;
    }

    /** Reads that this member answers from its own state. */
    public Submitter reads() {
        return reads;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, sessions, member);
    }
}
