package io.suanpan.backoffice.settle.plan;

import java.util.Set;
import java.util.SortedSet;

/**
 * Account codes that a list of merchants may name. An empty set allows all but those that the chart of accounts gives to assets, wallets,
 * suspense, equity, income and costs.
 *
 * @param merchants codes of merchants
 * @param reserves  codes of reserves
 */
public record AccountKinds(SortedSet<Integer> merchants, SortedSet<Integer> reserves) {
    private static final int DEPOSIT = 2003;
    private static final int WALLET = 2004;

    public boolean isMerchant(final int code) {
        return merchants.isEmpty() ? code != DEPOSIT && !isOfOthers(code) : merchants.contains(code);
    }

    public boolean isReserve(final int code) {
        return reserves.isEmpty() ? !isOfOthers(code) : reserves.contains(code);
    }

    /** Codes under which a forgotten reserve is searched. */
    public Set<Integer> usualReserves() {
        return reserves.isEmpty() ? Set.of(DEPOSIT) : reserves;
    }

    private static boolean isOfOthers(final int code) {
        return code == WALLET || (code >= 1000 && code < 2000) || (code >= 2900 && code < 6000);
    }
}
