package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Account;
import io.suanpan.client.Statement;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.agrona.collections.LongHashSet;

/** Search for money that no settlement plan would pay: merchant and reserve accounts that are in no list of merchants. One thread. */
public final class UnlistedAccounts {
    private final Books books;
    private final List<SettlementPlan> plans;
    private final LongHashSet known = new LongHashSet();
    private final Set<Integer> merchantCodes = new TreeSet<>();
    private final Set<Integer> codes = new TreeSet<>();
    private long found;

    /** Prepares one search, for all plans of one ledger. */
    public UnlistedAccounts(final Books books, final List<SettlementPlan> plans) {
        this.books = books;
        this.plans = plans;
    }

    /** Notes such accounts as unpaid in the first plan's newest run, once for each run. */
    public void search(final AccountLists lists) throws IOException {
        final SettlementPlan first = plans.get(0);
        final Runs runs = new Runs(books, first.controlAccount());
        final Run run = runs.last();
        if (run == null || run.state() == Run.State.BEGUN || runs.attribute(run, RunAttribute.UNLISTED) >= 0) {
            return;
        }
        for (final SettlementPlan plan : plans) {
            readList(plan);
        }
        codes.addAll(merchantCodes);
        for (final int code : codes) {
            lists.read(first.ledger(), code, false, ids -> {
                final Map<Long, UnpaidReason> causes = new LinkedHashMap<>();
                books.accounts(LongStream.of(ids).filter(known::add).toArray()).stream().filter(account -> isOwed(account, run))
                    .forEach(account -> causes.put(account.id(), UnpaidReason.UNLISTED));
                UnpaidReason.write(books, first, runs, run.bookDate(), causes);
                found += causes.size();
            });
        }
        for (int i = plans.size() - 1; i >= 0; i--) { // any plan can get the merchant; the mark of the first ends the search
            final Runs own = new Runs(books, plans.get(i).controlAccount());
            if (own.of(run.bookDate()) != null) {
                own.with(plans.get(i), own.of(run.bookDate()), RunAttribute.UNLISTED, found);
            }
        }
    }

    private void readList(final SettlementPlan plan) throws IOException {
        known.add(plan.bankAccount());
        merchantCodes.addAll(plan.kinds().merchants());
        codes.addAll(plan.kinds().usualReserves());
        MerchantList.forEach(plan, rows -> {
            final long[] accounts = rows.stream().mapToLong(Merchant::account).filter(id -> id != 0).toArray();
            LongStream.concat(LongStream.of(accounts), rows.stream().mapToLong(Merchant::reserveAccount)).forEach(known::add);
            books.accounts(accounts).stream().filter(Objects::nonNull).map(Account::code).filter(plan.kinds()::isMerchant)
                .forEach(merchantCodes::add);
        });
    }

    /** A merchant whose first money came after the run's date can still get into the list in time. */
    private boolean isOwed(final Account account, final Run run) {
        if (Books.free(account) <= 0) {
            return false;
        }
        final Statement credits = Statement.of(account.id()).creditsOnly();
        if (merchantCodes.contains(account.code())) {
            return books.read(credits.limit(1)).rows().stream()
                .allMatch(row -> row.bookDate() == null || !row.bookDate().isAfter(run.bookDate()));
        }
        return books.read(credits.newestFirst().limit(Proceeds.FIRST_ROWS)).rows().stream()
            .anyMatch(row -> SettlementStep.of(row.id(), row.debitAccountId()) == SettlementStep.KEEP);
    }
}
