package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Command;
import io.suanpan.client.Transfer;
import java.util.UUID;

/**
 * User data of the record that settles a merchant for a book date: the hold of its payout, or a note if nothing is paid.
 *
 * <pre>{@code
 * user_data_128 = next statement's start (64 bits) | due (64)
 * user_data_64  = control account
 * user_data_32  = payee (31 bits) | sets the limit (1)
 * }</pre>
 *
 * @param nextStatementNs time of the first posting that this settlement has left out
 * @param due             amount that the books owed on this payday
 * @param payee           fingerprint of the bank account that was last paid; 0 = release 0.3 has written the record
 * @param setsLimit       true if settlement manages the merchant's credit limit
 */
public record PayoutRecord(long controlAccount, long nextStatementNs, long due, int payee, boolean setsLimit) {
    /** Stands for the last record of a merchant that has none. */
    public static final PayoutRecord NONE = new PayoutRecord(0, 0, 0, 0, false);

    /** Stands for a bank account that the node has forgotten. No fingerprint has this value. */
    public static final int FORGOTTEN_PAYEE = 4;

    private static final int SETS_LIMIT = 1;

    /** Decodes a record with an id of {@link SettlementStep#PAYOUT}. */
    public static PayoutRecord of(final Transfer record) {
        final UUID words = record.userData128();
        return new PayoutRecord(record.userData64(), words.getMostSignificantBits(), words.getLeastSignificantBits(),
            record.userData32() & ~SETS_LIMIT, (record.userData32() & SETS_LIMIT) != 0);
    }

    /** The record has no room left, so the transfer to the reserve has the amount that a later settlement is to keep. */
    public static Command withDeferred(final Command keep, final long amount) {
        return keep.userData64(amount);
    }

    /** Decodes that amount from a transfer to or from the reserve; 0 = it has none. */
    public static long deferredOf(final Transfer move) {
        return move.userData64();
    }

    /** Returns true if {@link #payee} and {@link #setsLimit} are known. */
    public boolean hasPayee() {
        return payee != 0;
    }

    /** Sets the user data of a command, and returns it. */
    public Command writeTo(final Command command) {
        return command.userData128(new UUID(nextStatementNs, due)).userData64(controlAccount)
            .userData32(payee | (setsLimit ? SETS_LIMIT : 0));
    }
}
