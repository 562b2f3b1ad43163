package io.suanpan.replication.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Notice that a member's disk is almost full. The member sends it to the leader once a second, and the leader passes it on to
 * all sessions. Their clients then accept no payments until the notices end.
 *
 * <p>The clients must refuse, not the ledger: a message fills the log of every member before the ledger sees it. So a notice
 * changes no state, and members cannot differ because of it. A standby ignores it as a malformed message.
 *
 * <pre>
 *  offset size
 *       0    4  magic "SPD1"
 *       4    4  id of the member
 * </pre>
 */
public final class DiskNotice {
    /** Size of a notice. */
    public static final int BYTES = 8;
    /** Member id that means: there is no notice. */
    public static final int NONE = -1;
    /** In place of a member id: another site may have taken over. The leader then has sessions only with members and copies. */
    public static final int OTHER_SITE = 1 << 16;
    /** Time for which a notice counts: longer than a pause of its member. */
    public static final long VALID_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int MAGIC = 0x31445053;

    private DiskNotice() {}

    /** Bytes of a member's notice. */
    public static byte[] of(final int memberId) {
        return ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN).putInt(MAGIC).putInt(memberId).array();
    }

    /** Member that a message names; {@link #NONE} = the message is no notice. */
    public static int member(final DirectBuffer buffer, final int offset, final int length) {
        return length == BYTES && buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN) == MAGIC
            ? buffer.getInt(offset + Integer.BYTES, ByteOrder.LITTLE_ENDIAN)
            : NONE;
    }
}
