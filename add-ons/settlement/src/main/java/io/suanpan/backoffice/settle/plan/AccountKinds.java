package io.suanpan.backoffice.settle.plan;

import java.util.Set;
import java.util.SortedSet;

/**
 * Account codes that a list of merchants may name. An empty set allows all but those that the chart of accounts gives to assets, wallets,
 * suspense, equity, income and costs.
 *
 * @param merchants codes of merchants
 * @param reserves  codes of reserves
 * @param isGuarded whether an empty set refuses anything. Plans of 5dd34a37 have paid accounts with any code
 */
public record AccountKinds(SortedSet<Integer> merchants, SortedSet<Integer> reserves, boolean isGuarded) {
    private static final int BANK = 1002;
    private static final int CONTROL = 2909;
    private static final int DEPOSIT = 2003;
    private static final int WALLET = 2004;

    /** These kinds, for books that follow the chart of accounts. */
    public AccountKinds guarded() {
        return new AccountKinds(merchants, reserves, true);
    }

    /** These kinds, for books whose bank account and control account have some codes. */
    public AccountKinds inBooks(final int bank, final int control) {
        return bank == BANK && control == CONTROL ? guarded() : this;
    }

    /** These kinds, for an account that an earlier run has accepted. */
    public AccountKinds unguarded() {
        return new AccountKinds(merchants, reserves, false);
    }

    public boolean isMerchant(final int code) {
        return merchants.isEmpty() ? !isGuarded || (code != DEPOSIT && !isOfOthers(code)) : merchants.contains(code);
    }

    public boolean isReserve(final int code) {
        return reserves.isEmpty() ? !isGuarded || !isOfOthers(code) : reserves.contains(code);
    }

    /** Codes under which a forgotten reserve is searched. */
    public Set<Integer> usualReserves() {
        return reserves.isEmpty() ? Set.of(DEPOSIT) : reserves;
    }

    private static boolean isOfOthers(final int code) {
        return code == WALLET || (code >= 1000 && code < 2000) || (code >= 2900 && code < 6000);
    }
}
