package io.suanpan.replication.member;

import io.suanpan.engine.process.FreePorts;
import java.util.List;

/** Addresses of members on this machine, for tests. No other test has their ports. */
public final class FreeAddresses {
    private FreeAddresses() {}

    /**
     * Finds addresses.
     *
     * @param count number of members
     * @return their addresses. The ports behind the last one are free for a {@link #further} node
     */
    public static List<MemberAddress> of(final int count) {
        return MemberAddress.local(count, FreePorts.take((count + 1) * MemberAddress.PORTS));
    }

    /** Address of a backup or standby beside members. */
    static MemberAddress further(final List<MemberAddress> members) {
        return new MemberAddress("localhost", members.get(members.size() - 1).basePort() + MemberAddress.PORTS);
    }
}
