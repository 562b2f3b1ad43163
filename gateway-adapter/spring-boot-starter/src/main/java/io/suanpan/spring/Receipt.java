package io.suanpan.spring;

import java.util.UUID;

/**
 * Answer to a call that has succeeded, with the money of its wallet after it. For payments and refunds that is the
 * payer's wallet. Inside a transaction the amounts are a forecast: the ledger's amounts plus the effect of this call.
 */
public final class Receipt extends WalletBalance {
    private final UUID id;
    private final boolean isRepeat;

    Receipt(final UUID id, final boolean isRepeat, final WalletBalance after) {
        super(after.balance(), after.available(), after.frozen(), after.version());
        this.id = id;
        this.isRepeat = isRepeat;
    }

    /** Id of the first leg in the ledger. Inside a transaction it is a forecast: a delivery that is declined changes it. */
    public UUID id() {
        return id;
    }

    /**
     * Whether an earlier call has made this operation. Of all committed transactions with one number, exactly one sees
     * false. Outside transactions this is only a hint: the first answer may be lost, and concurrent calls may all see false.
     */
    public boolean isRepeat() {
        return isRepeat;
    }
}
