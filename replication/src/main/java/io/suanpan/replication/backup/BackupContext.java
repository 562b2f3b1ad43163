package io.suanpan.replication.backup;

import io.suanpan.engine.settings.Context;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.member.NetworkContext;
import io.suanpan.replication.upkeep.UpkeepContext;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Settings of a backup. Set them, then pass the context to {@link LogBackup#launch}; later changes have no effect. */
public final class BackupContext extends Context<BackupContext> {
    private List<MemberAddress> members = MemberAddress.local(1, 9_100);
    private MemberAddress address = new MemberAddress("localhost", 9_190);
    private Path directory = Path.of("backup");
    private NetworkContext network = new NetworkContext();
    private String key = "";
    private UpkeepContext upkeep = new UpkeepContext();
    private long queryIntervalNs = TimeUnit.SECONDS.toNanos(5);

    /**
     * Sets the members whose log is copied. If there are several, the backup continues with another when one is down.
     */
    public BackupContext members(final List<MemberAddress> value) {
        members = List.copyOf(value);
        return this;
    }

    public List<MemberAddress> members() {
        return members;
    }

    /**
     * Sets the address at which members reach this backup. It uses the ports for consensus, catch-up and archive
     * control.
     */
    public BackupContext address(final MemberAddress value) {
        address = value;
        return this;
    }

    public MemberAddress address() {
        return address;
    }

    /**
     * Sets the directory of the copy. It has the same layout as a member's directory.
     *
     * @param value directory for this backup only
     */
    public BackupContext directory(final Path value) {
        directory = value;
        return this;
    }

    public Path directory() {
        return directory;
    }

    /**
     * Sets the network settings.
     *
     * @param value the same as on the members
     */
    public BackupContext network(final NetworkContext value) {
        network = value;
        return this;
    }

    public NetworkContext network() {
        return network;
    }

    /**
     * Sets how much of the log and how many snapshots are kept, and the size of the log's files.
     *
     * @param value the same as on the members; the members decide when to take snapshots
     */
    public BackupContext upkeep(final UpkeepContext value) {
        upkeep = value;
        return this;
    }

    public UpkeepContext upkeep() {
        return upkeep;
    }

    /** Sets the key of the backup; empty = none. It needs the role {@code operate}. */
    public BackupContext key(final String value) {
        key = value;
        return this;
    }

    public String key() {
        return key;
    }

    /** Sets how often the backup asks the cluster for snapshots and terms, in nanoseconds. */
    public BackupContext queryIntervalNs(final long value) {
        if (value <= 0) {
            throw new IllegalArgumentException("query_interval: must be above 0, is " + value);
        }
        queryIntervalNs = value;
        return this;
    }

    public long queryIntervalNs() {
        return queryIntervalNs;
    }

    @Override
    protected BackupContext complete() {
        network = network.conclude();
        upkeep = upkeep.conclude();
        return this;
    }
}
