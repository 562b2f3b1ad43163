package io.suanpan.replication.backup;

import io.suanpan.engine.api.Internal;
import io.suanpan.engine.background.BytePace;
import io.suanpan.replication.member.LogContext;
import io.suanpan.replication.member.MemberAddress;
import java.util.concurrent.TimeUnit;

/** Settings of a backup. Set them, then pass the context to {@link LogBackup#launch}; later changes have no effect. */
public final class BackupContext extends LogContext<BackupContext> {
    private MemberAddress address = new MemberAddress("localhost", 9_190);
    private String key = "";
    private long queryIntervalNs = TimeUnit.SECONDS.toNanos(5);
    private long bytesPerSecond = BytePace.UNLIMITED;
    private Runnable sourceCheck = () -> {};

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

    /** Sets the highest rate of a fetch of the books. The log has no limit, because the copy must catch up with it. */
    @Internal
    public BackupContext bytesPerSecond(final long value) {
        bytesPerSecond = value;
        return this;
    }

    @Internal
    public long bytesPerSecond() {
        return bytesPerSecond;
    }

    /** Sets a check that throws if the cluster's log no longer continues the copy. It runs before each new connection, and may block. */
    @Internal
    public BackupContext sourceCheck(final Runnable value) {
        sourceCheck = value;
        return this;
    }

    Runnable sourceCheck() {
        return sourceCheck;
    }
}
