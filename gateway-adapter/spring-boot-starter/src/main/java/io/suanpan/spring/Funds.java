package io.suanpan.spring;

import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Balance and frozen amount of a wallet, or a change of both, in minor units. Immutable. */
final class Funds {
    static final Funds NONE = new Funds(0, 0);

    final long balance;
    final long frozen;

    Funds(final long balance, final long frozen) {
        this.balance = balance;
        this.frozen = frozen;
    }

    /** Changes that a movement makes, in the order in which all transactions lock the wallets. The outside has no row. */
    static SortedMap<Wallet, Funds> changes(final Movement movement) {
        final SortedMap<Wallet, Funds> changes = new TreeMap<>(Comparator.comparingLong(Wallet::accountId));
        for (final Share share : movement.shares) {
            changes.merge(movement.wallet, change(movement, share, movement.wallet), Funds::plus);
            if (share.wallet.kind() != Wallet.OUTSIDE && !share.wallet.equals(movement.wallet)) {
                changes.put(share.wallet, change(movement, share, share.wallet));
            }
        }
        return changes;
    }

    /** Adds the changes of a movement to sums by wallet. */
    static void add(final Map<Wallet, Funds> sums, final Movement movement) {
        changes(movement).forEach((wallet, change) -> sums.merge(wallet, change, Funds::plus));
    }

    Funds plus(final Funds other) {
        return new Funds(Math.addExact(balance, other.balance), Math.addExact(frozen, other.frozen));
    }

    Funds minus(final Funds other) {
        return new Funds(Math.subtractExact(balance, other.balance), Math.subtractExact(frozen, other.frozen));
    }

    Funds max(final Funds other) {
        return new Funds(Math.max(balance, other.balance), Math.max(frozen, other.frozen));
    }

    boolean isNone() {
        return balance == 0 && frozen == 0;
    }

    @Override
    public String toString() {
        return "balance " + balance + ", frozen " + frozen;
    }

    private static Funds change(final Movement movement, final Share share, final Wallet wallet) {
        return new Funds(change(movement, share, wallet.accountId()), change(movement, share, wallet.frozenAccountId()));
    }

    private static long change(final Movement movement, final Share share, final long accountId) {
        return movement.to(share) == accountId ? share.amount : movement.from(share) == accountId ? -share.amount : 0;
    }
}
