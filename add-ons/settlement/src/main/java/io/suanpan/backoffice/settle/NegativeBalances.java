package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.Balances;
import java.io.IOException;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Customer accounts with a negative balance. A debt is not money, so bank reconciliation must not net it against the other customers'
 * balances.
 */
public final class NegativeBalances {
    private final Books books;
    private final Set<Long> debtors = new HashSet<>();
    private final Map<Long, Long> reserves = new HashMap<>();

    /** Finds the accounts of some codes that are below zero now, and the reserves that the plans give them. */
    public NegativeBalances(final Books books, final AccountLists lists, final int ledger, final Set<Integer> codes,
        final List<SettlementPlan> plans)
        throws IOException {
        this.books = books;
        for (final int code : codes) {
            lists.read(ledger, code, true,
                ids -> books.accounts(ids).stream().filter(account -> account.debitsPosted() > account.creditsPosted())
                    .forEach(account -> debtors.add(account.id())));
        }
        for (final SettlementPlan plan : debtors.isEmpty() ? List.<SettlementPlan>of() : plans) {
            MerchantList.forEach(plan, rows -> rows.stream().filter(row -> debtors.contains(row.account()) && row.reserveAccount() != 0)
                .forEach(row -> reserves.put(row.account(), row.reserveAccount())));
        }
        reserves.values()
            .removeIf(id -> books.accounts(id).stream().noneMatch(reserve -> reserve != null && codes.contains(reserve.code())));
    }

    /** Sum of their debts at the close of a date, less what their own reserves cover. */
    public BigInteger at(final LocalDate date) {
        return debtors.stream()
            .map(id -> -balance(id, date) - (reserves.containsKey(id) ? Math.max(0, balance(reserves.get(id), date)) : 0))
            .filter(debt -> debt > 0).map(BigInteger::valueOf).reduce(BigInteger.ZERO, BigInteger::add);
    }

    private long balance(final long account, final LocalDate date) {
        final Balances closing = books.read(Balances.at(account, date));
        return closing == null ? 0 : closing.creditsPosted() - closing.debitsPosted();
    }
}
