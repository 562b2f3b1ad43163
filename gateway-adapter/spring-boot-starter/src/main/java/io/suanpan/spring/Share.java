package io.suanpan.spring;

/** Part of a payment that one wallet receives, or part of a refund that it gives back. */
public final class Share {
    final Wallet wallet;
    final long amount;

    Share(final Wallet wallet, final long amount) {
        this.wallet = wallet;
        this.amount = amount;
    }

    /** Creates the share of a wallet. */
    public static Share of(final Wallet wallet, final Amount amount) {
        return new Share(wallet, amount.minorUnits(wallet.currency()));
    }
}
