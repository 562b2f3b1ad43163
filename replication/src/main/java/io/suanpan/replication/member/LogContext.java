package io.suanpan.replication.member;

import io.suanpan.engine.settings.Context;
import io.suanpan.replication.upkeep.UpkeepContext;
import java.nio.file.Path;
import java.util.List;

/**
 * Settings of a process that keeps a cluster's log: a member or a backup.
 *
 * @param <T> the class of all settings
 */
public abstract class LogContext<T extends LogContext<T>> extends Context<T> {
    private List<MemberAddress> members = MemberAddress.local(1, 9_100);
    private Path directory = Path.of("data");
    private NetworkContext network = new NetworkContext();
    private UpkeepContext upkeep = new UpkeepContext();

    /** Sets the addresses of all members, by member id. A backup continues with another when one is down. */
    public T members(final List<MemberAddress> value) {
        members = List.copyOf(value);
        return self();
    }

    public List<MemberAddress> members() {
        return members;
    }

    /** Sets the directory of log, snapshots and journal, for this process only. */
    public T directory(final Path value) {
        directory = value;
        return self();
    }

    public Path directory() {
        return directory;
    }

    /** Sets the network settings. */
    public T network(final NetworkContext value) {
        network = value;
        return self();
    }

    public NetworkContext network() {
        return network;
    }

    /** Sets when the leader takes snapshots, and how much of snapshots and log is kept. */
    public T upkeep(final UpkeepContext value) {
        upkeep = value;
        return self();
    }

    public UpkeepContext upkeep() {
        return upkeep;
    }

    @Override
    protected T complete() {
        network = network.conclude();
        upkeep = upkeep.conclude();
        return self();
    }
}
