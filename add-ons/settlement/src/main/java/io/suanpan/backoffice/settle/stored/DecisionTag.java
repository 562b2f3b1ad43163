package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Command;
import io.suanpan.client.Transfer;
import java.time.LocalDate;

/**
 * User data of the transfers that book an operator's decision on a break.
 *
 * <pre>{@code
 * user_data_64 = 0x5E7724 (24 bits) | top of the channel's hash (40)
 * user_data_32 = first epoch day of the item
 * }</pre>
 */
public record DecisionTag(long channelHash) {
    private static final long PREFIX = 0x5E7724;
    private static final int CHANNEL_BITS = 40;

    /** Returns true if a decision of any channel has made a transfer. */
    public static boolean isOn(final Transfer transfer) {
        return transfer.userData64() >>> CHANNEL_BITS == PREFIX;
    }

    /** Tags a command, and returns it. */
    public Command writeTo(final Command transfer, final LocalDate since) {
        return transfer.userData64(word()).userData32((int) since.toEpochDay());
    }

    /** First book date of a transfer's item; null = no decision of this channel has made it. */
    public LocalDate since(final Transfer transfer) {
        return transfer.userData64() == word() && transfer.kind().equals("transfer") ? LocalDate.ofEpochDay(transfer.userData32()) : null;
    }

    private long word() {
        return PREFIX << CHANNEL_BITS | channelHash >>> (Long.SIZE - CHANNEL_BITS);
    }
}
