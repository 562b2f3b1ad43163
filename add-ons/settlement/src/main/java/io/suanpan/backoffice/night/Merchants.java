package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.plan.AccountKinds;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.Account;
import io.suanpan.client.Flag;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.agrona.collections.LongHashSet;

/** Accounts that the settlement plans of a currency pay. The lists are read when a break needs them. */
final class Merchants {
    /** With more merchants, a bill must name its shops. */
    private static final int MOST_COMPARED = 1_000;
    private static final int RECENT_ROWS = 32;

    private final Books books;
    private final List<SettlementPlan> plans;
    private final Map<Long, Set<String>> scopes = new HashMap<>();
    private final Map<Long, Boolean> payees = new HashMap<>();
    private LongHashSet accounts;
    private boolean isWhole = true;

    Merchants(final Books books, final List<SettlementPlan> plans) {
        this.books = books;
        this.plans = plans;
    }

    /** Returns true if a plan may pay an account. */
    boolean has(final long account) {
        return accounts().contains(account) || !isWhole;
    }

    /** Returns true if an account's money waits for confirmations, or would once a list has it. */
    boolean isPayee(final long account) {
        return payees.computeIfAbsent(account, _ -> !payees(Set.of(account)).isEmpty());
    }

    /** Those of some accounts that are {@linkplain #isPayee payees}. */
    SortedSet<Long> payees(final Set<Long> some) {
        return books.accounts(List.copyOf(some)).stream().filter(Objects::nonNull)
            .filter(account -> account.has(Flag.NEEDS_CONFIRMATION) || accounts().contains(account.id())
                || plans.stream().anyMatch(plan -> plan.kinds().isMerchant(account.code())))
            .map(Account::id).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Those of some account codes that a plan names, or that its merchants or their reserves have. */
    Set<Integer> codes(final Set<Integer> some) throws IOException {
        final Set<Integer> found = new TreeSet<>();
        for (final SettlementPlan plan : plans) {
            final AccountKinds kinds = plan.kinds();
            final Set<Integer> allowed = some.stream().filter(code -> kinds.isMerchant(code) || kinds.isReserve(code))
                .collect(Collectors.toSet());
            allowed.stream().filter(code -> kinds.merchants().contains(code) || kinds.reserves().contains(code)).forEach(found::add);
            if (!found.containsAll(allowed)) {
                MerchantList.forEach(plan, rows -> books.accounts(rows.stream()
                    .flatMapToLong(row -> LongStream.of(row.account(), row.reserveAccount())).filter(id -> id != 0).toArray()).stream()
                    .filter(Objects::nonNull).map(Account::code).filter(allowed::contains).forEach(found::add));
            }
        }
        return found;
    }

    /** Returns true if no other shop can have an order with the same number: each merchant is its payee, or sells in its scope. */
    boolean areOneShop(final String scope, final Set<Long> payees) {
        return !accounts().isEmpty() && isWhole && accounts.size() <= MOST_COMPARED && accounts.stream().allMatch(account -> {
            final Set<String> own = scopes.computeIfAbsent(account, this::recentScopes);
            return own.isEmpty() ? payees.contains(account) : own.equals(Set.of(scope));
        });
    }

    private Set<String> recentScopes(final long account) {
        final Statement.Page page = books.read(Statement.of(account).creditsOnly().newestFirst().limit(RECENT_ROWS));
        return page == null ? Set.of() : page.rows().stream().map(Transfer::scope).filter(Objects::nonNull).collect(Collectors.toSet());
    }

    private LongHashSet accounts() {
        if (accounts == null) {
            accounts = new LongHashSet();
            for (final SettlementPlan plan : plans) {
                try {
                    MerchantList.accounts(plan, accounts::add);
                } catch (final IOException | BadInputException e) {
                    isWhole = false; // the settlement of that plan reports it
                }
            }
        }
        return accounts;
    }
}
