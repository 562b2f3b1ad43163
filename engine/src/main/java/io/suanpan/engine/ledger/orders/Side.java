package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Payment;

/** Payers or payees of an order, each account once, with their shares. Reused. */
final class Side {
    final long[] accounts = new long[Payment.MAX_LEGS];
    final long[] amounts = new long[Payment.MAX_LEGS];
    int count;

    /** Adds to the share of an account. Returns false if it had one. */
    boolean add(final long account, final long amount) {
        final int index = indexOf(account);
        if (index >= 0) {
            amounts[index] += amount;
            return false;
        }
        accounts[count] = account;
        amounts[count++] = amount;
        return true;
    }

    /** Hash of the accounts and their shares, in any order; 0 for none. */
    long hash() {
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += LegIds.legLo(accounts[i], amounts[i], 0);
        }
        return sum;
    }

    /** Place of an account; -1 = it has none. */
    int indexOf(final long account) {
        int index = count - 1;
        while (index >= 0 && accounts[index] != account) {
            index--;
        }
        return index;
    }

    /** Returns true if another side has the same accounts, in any order, and if wanted the same shares. */
    boolean matches(final Side other, final boolean withAmounts) {
        for (int i = 0; i < count; i++) {
            final int index = other.indexOf(accounts[i]);
            if (index < 0 || (withAmounts && other.amounts[index] != amounts[i])) {
                return false;
            }
        }
        return count == other.count;
    }
}
