package io.suanpan.replication.member;

import java.net.DatagramSocket;
import java.net.SocketException;
import java.util.List;

/**
 * Addresses of members on this machine, for tests. No other process has their ports, and other runs of the tests start to
 * search elsewhere.
 */
public final class FreeAddresses {
    private static final int FIRST_PORT = 20_000;
    /** From here on, the tests of the module node have fixed ports. */
    private static final int END = 26_400;

    private static int next = FIRST_PORT
        + (int) (ProcessHandle.current().pid() % 127) * ((END - FIRST_PORT) / 127 / MemberAddress.PORTS * MemberAddress.PORTS);

    private FreeAddresses() {}

    /**
     * Finds addresses.
     *
     * @param count number of members
     * @return their addresses. The ports behind the last one are free for a {@link #further} node
     */
    public static synchronized List<MemberAddress> of(final int count) {
        final int ports = (count + 1) * MemberAddress.PORTS;
        while (true) {
            final int first = next + ports > END ? FIRST_PORT : next;
            next = first + ports;
            if (areFree(first, ports)) {
                return MemberAddress.local(count, first);
            }
        }
    }

    /** Address of a backup or standby beside members. */
    static MemberAddress further(final List<MemberAddress> members) {
        return new MemberAddress("localhost", members.get(members.size() - 1).basePort() + MemberAddress.PORTS);
    }

    private static boolean areFree(final int first, final int count) {
        for (int port = first; port < first + count; port++) {
            try {
                new DatagramSocket(port).close();
            } catch (final SocketException e) {
                return false;
            }
        }
        return true;
    }
}
