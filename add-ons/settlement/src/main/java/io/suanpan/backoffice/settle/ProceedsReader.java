package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.confirm.MerchantRows;
import io.suanpan.backoffice.settle.plan.AccountKinds;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Account;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Step of a {@link MerchantChunk}: reads the merchants' postings into their {@link Proceeds}, and their accounts. One worker.
 */
final class ProceedsReader {
    private final Books books;
    private final Schedule schedule;
    private final AccountKinds kinds;

    ProceedsReader(final Books books, final Schedule schedule, final AccountKinds kinds) {
        this.books = books;
        this.schedule = schedule;
        this.kinds = kinds;
    }

    /**
     * Reads the recent postings from the bulk read, and the older ones from the accounts' statements.
     *
     * @param others further readers of the recent postings, by account
     */
    Worklist read(final Worklist due, final MerchantRows recent, final int chunk, final Function<Long, MerchantRows.Reader> others)
        throws IOException {
        final Worklist begun = readRecent(due, recent, chunk, others)
            .together(settlement -> !settlement.proceeds().hasBalance(), some -> readPages(some, Proceeds.FIRST_ROWS))
            .together(settlement -> true, this::readAccounts);
        return readOlder(begun)
            .together(settlement -> settlement.proceeds().needsPastBalances() && !settlement.isBooked(), this::readPastBalances)
            .each(settlement -> !settlement.isBooked(), this::checkCode);
    }

    private static Worklist readRecent(final Worklist due, final MerchantRows recent, final int chunk,
        final Function<Long, MerchantRows.Reader> others) throws IOException {
        final Map<Long, MerchantRows.Reader> readers = new HashMap<>();
        for (final MerchantSettlement settlement : due.active(_ -> true)) {
            final MerchantRows.Reader other = others.apply(settlement.merchant().account());
            readers.put(settlement.merchant().account(), (row, order, origin) -> {
                settlement.proceeds().onRecent(row);
                other.onRow(row, order, origin);
            });
        }
        recent.read(chunk, true, readers);
        return due.each(settlement -> true, settlement -> {
            settlement.proceeds().endRecent(recent.sinceNs(settlement.merchant().account()));
            return checked(settlement);
        });
    }

    private Worklist readOlder(final Worklist begun) {
        final Predicate<MerchantSettlement> needsMore = settlement -> !settlement.proceeds().isDone();
        Worklist read = begun;
        while (!read.active(needsMore).isEmpty()) {
            read = read.together(needsMore, some -> readPages(some, Books.ROWS / some.size()));
        }
        return read;
    }

    private List<MerchantSettlement> readPages(final List<MerchantSettlement> of, final int mostRows) {
        return Worklist.zip(of, books.pages(of.stream().map(settlement -> settlement.proceeds().next(mostRows)).toList()),
            (settlement, page) -> {
                settlement.proceeds().onPage(page, settlement.merchant().terms().reservePpm() > 0);
                return checked(settlement);
            });
    }

    private List<MerchantSettlement> readPastBalances(final List<MerchantSettlement> of) {
        return Worklist.zip(of, books.pages(of.stream().map(settlement -> settlement.proceeds().pastBalancesRequest()).toList()),
            (settlement, page) -> {
                settlement.proceeds().onPastBalances(PastBalances.of(settlement.account(), page));
                return checked(settlement);
            });
    }

    private static MerchantSettlement checked(final MerchantSettlement settlement) {
        final Proceeds proceeds = settlement.proceeds();
        return proceeds.problem() == null ? settlement
            : settlement.with(new MerchantSettlement.Failure(UnpaidReason.BAD_ACCOUNT, proceeds.problem(), proceeds.isUnexplained()));
    }

    private List<MerchantSettlement> readAccounts(final List<MerchantSettlement> of) {
        return Worklist.zip(of, books.accounts(of.stream().mapToLong(settlement -> settlement.merchant().account()).toArray()),
            this::withAccount);
    }

    private MerchantSettlement withAccount(final MerchantSettlement settlement, final Account account) {
        if (account == null || account.ledger() != schedule.plan.ledger()) {
            return settlement.failed(UnpaidReason.BAD_ACCOUNT, "the account does not exist in the plan's ledger");
        }
        final Merchant merchant = settlement.merchant();
        if (!settlement.isBooked() && !settlement.proceeds().isOverdue && merchant.reserveAccount() == 0
            && account.creditLimit() == merchant.terms().limit(0)) {
            settlement.proceeds().limitIfEmpty(account, schedule.settledNs(merchant.terms()));
        }
        return settlement.with(account);
    }

    private MerchantSettlement checkCode(final MerchantSettlement settlement) {
        final int code = settlement.account().code();
        if ((settlement.proceeds().hasPrevious() ? kinds.unguarded() : kinds).isMerchant(code)) {
            return settlement;
        }
        return settlement.failed(UnpaidReason.BAD_ACCOUNT,
            "has the code " + code + ", which is not a merchant's. Fix the number, or name the code in account-codes.merchants");
    }
}
