package io.suanpan.spring;

/** Money of a wallet at one moment, in minor units. {@link Wallet#decimal} converts them. */
public class WalletBalance {
    private final long balance;
    private final long available;
    private final long frozen;
    private final long version;

    WalletBalance(final long balance, final long available, final long frozen, final long version) {
        this.balance = balance;
        this.available = available;
        this.frozen = frozen;
        this.version = version;
    }

    /** Money in the wallet, without the frozen amount. */
    public final long balance() {
        return balance;
    }

    /** Money that the wallet can spend: the balance without what open transactions have reserved. */
    public final long available() {
        return available;
    }

    /** Frozen amount. */
    public final long frozen() {
        return frozen;
    }

    /** Number that rises with every change of the wallet, by 1 or more. */
    public final long version() {
        return version;
    }

    @Override
    public final String toString() {
        return "balance " + balance + ", available " + available + ", frozen " + frozen + ", version " + version;
    }
}
