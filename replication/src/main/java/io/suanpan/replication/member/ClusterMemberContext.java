package io.suanpan.replication.member;

import io.suanpan.engine.api.Internal;
import io.suanpan.journal.JournalContext;
import io.suanpan.replication.service.LedgerServiceContext;
import io.suanpan.replication.upkeep.OutOfReachException;
import io.suanpan.replication.wire.LogVersion;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Settings of a member. Set them, then pass the context to {@link ClusterMember#launch}, which concludes it; later
 * changes have no effect.
 */
public final class ClusterMemberContext extends LogContext<ClusterMemberContext> {
    /**
     * Version of this build's interpretation of the log. The major number changes when a message gets another effect on
     * state, digest, answer or journal, because all members must interpret a log alike.
     */
    public static final int LOG_VERSION = LogVersion.OWN;

    private int memberId;
    private Timeouts timeouts = Timeouts.DEFAULT;
    private ClusterDurability durability = ClusterDurability.CLUSTER;
    private int maxSessions = 1_000;
    private int logVersion = LOG_VERSION;
    private LedgerServiceContext service = new LedgerServiceContext();
    private JournalContext journal;
    private Runnable onTermination = () -> {};
    private Consumer<OutOfReachException> onOutOfReach = fault -> {};
    private BooleanSupplier mayConnect;
    private BooleanSupplier yieldsToOtherSite = () -> false;

    /**
     * Sets the id of this member.
     *
     * @param value index in the list of members, from 0
     */
    public ClusterMemberContext memberId(final int value) {
        memberId = value;
        return this;
    }

    public int memberId() {
        return memberId;
    }

    /**
     * Sets the timeouts between members.
     *
     * @param value the same on every member
     */
    public ClusterMemberContext timeouts(final Timeouts value) {
        timeouts = value;
        return this;
    }

    public Timeouts timeouts() {
        return timeouts;
    }

    /** Sets the failures that an acknowledged command survives. */
    public ClusterMemberContext durability(final ClusterDurability value) {
        durability = value;
        return this;
    }

    public ClusterDurability durability() {
        return durability;
    }

    /** Sets how many clients can be connected at the same time. */
    public ClusterMemberContext maxSessions(final int value) {
        maxSessions = value;
        return this;
    }

    public int maxSessions() {
        return maxSessions;
    }

    /**
     * Sets the version of this build's interpretation of the log. Only for builds that must differ, such as in tests.
     *
     * @param value version in Agrona's encoding; members with different major numbers refuse each other's log. A new
     *              cluster takes its rules from the minor number, see {@link LogVersion}
     */
    public ClusterMemberContext logVersion(final int value) {
        logVersion = value;
        return this;
    }

    public int logVersion() {
        return logVersion;
    }

    /**
     * Sets the settings of the service.
     *
     * @param value settings whose feed is replaced by one for {@link #journal()}
     */
    public ClusterMemberContext service(final LedgerServiceContext value) {
        service = value;
        return this;
    }

    public LedgerServiceContext service() {
        return service;
    }

    /**
     * Sets the settings of this member's journal.
     *
     * @param value null = no journal; its directory is replaced by {@link #directory()}
     */
    public ClusterMemberContext journal(final JournalContext value) {
        journal = value;
        return this;
    }

    public JournalContext journal() {
        return journal;
    }

    /**
     * Sets the receiver of a fault: this member can no longer join, because the others have purged the part of the log
     * that it lacks.
     *
     * @param value called on the upkeep's thread; must not close the member on that thread
     */
    public ClusterMemberContext onOutOfReach(final Consumer<OutOfReachException> value) {
        onOutOfReach = value;
        return this;
    }

    public Consumer<OutOfReachException> onOutOfReach() {
        return onOutOfReach;
    }

    /**
     * Sets the callback for the case that the cluster has ended this member.
     *
     * @param value called on one of Aeron's threads; must not close the member on that thread
     */
    public ClusterMemberContext onTermination(final Runnable value) {
        onTermination = value;
        return this;
    }

    public Runnable onTermination() {
        return onTermination;
    }

    /**
     * Sets the condition for new connections to the other members' consensus modules. A media driver in another process ignores it.
     *
     * @param value called on the driver's threads, so it must not block; null = always
     */
    @Internal
    public ClusterMemberContext mayConnect(final BooleanSupplier value) {
        mayConnect = value;
        return this;
    }

    BooleanSupplier mayConnect() {
        return mayConnect;
    }

    /** Sets the condition under which new clients learn that another site may have taken over. It must not block. */
    @Internal
    public ClusterMemberContext yieldsToOtherSite(final BooleanSupplier value) {
        yieldsToOtherSite = value;
        return this;
    }

    BooleanSupplier yieldsToOtherSite() {
        return yieldsToOtherSite;
    }

    @Override
    protected ClusterMemberContext complete() {
        if (members().isEmpty() || members().size() % 2 == 0) {
            throw new IllegalArgumentException("members: must be an odd number, is " + members().size());
        }
        if (memberId < 0 || memberId >= members().size()) {
            throw new IllegalArgumentException("member_id: must be 0 to " + (members().size() - 1) + ", is " + memberId);
        }
        if (maxSessions < 1) {
            throw new IllegalArgumentException("max_sessions: must be at least 1, is " + maxSessions);
        }
        super.complete();
        upkeep().complete(network().complete(members()).termBytes());
        service = service.conclude();
        if (journal != null) {
            journal = journal.conclude().directory(directory()).parameters(service.ledger().parameters());
        }
        return this;
    }

    /** Address of this member. */
    MemberAddress address() {
        return members().get(memberId);
    }

    /** Directory of the media driver: the configured one, or one that no other member on this machine uses. */
    String driverDirectory() {
        return network().aeronDirectory() != null ? network().aeronDirectory() : address().driverDirectory();
    }
}
