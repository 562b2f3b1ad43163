package io.suanpan.backoffice.settle;

import static io.suanpan.backoffice.settle.MerchantSettlement.ask;
import static io.suanpan.backoffice.settle.MerchantSettlement.select;

import io.suanpan.backoffice.settle.calculation.Terms;
import io.suanpan.backoffice.settle.confirm.Confirmer;
import io.suanpan.backoffice.settle.confirm.Gains;
import io.suanpan.backoffice.settle.confirm.MerchantRows;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Account;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Step of a {@link MerchantChunk}: reads the merchants' accounts, and their postings into {@link Proceeds} and {@link Gains}. */
record ProceedsReader(Books books, Schedule schedule, Confirmer confirmer) {
    /**
     * Reads the recent postings from the bulk read, and the older proceeds from the accounts' statements.
     *
     * @param isRepeat whether another process can have confirmed money since the run began
     */
    void read(final List<MerchantSettlement> all, final MerchantRows recent, final int chunk, final boolean isRepeat) throws IOException {
        final Map<Long, MerchantRows.Reader> readers = new HashMap<>();
        select(all, _ -> true).forEach(each -> readers.put(each.id(), begin(each)));
        recent.read(chunk, true, readers);
        for (final MerchantSettlement each : select(all, _ -> true)) {
            each.proceeds.endRecent(recent.sinceNs(each.id()));
            each.gains = each.isBooked ? each.gains.again() : each.gains.endRecent(recent, isRepeat);
            each.fail(UnpaidReason.BAD_ACCOUNT, each.proceeds.problem);
        }
        readPages(select(all, each -> !each.proceeds.hasRows()), Proceeds.FIRST_ROWS);
        ask(select(all, _ -> true), MerchantSettlement::id, books::accounts, this::onAccount);
        for (List<MerchantSettlement> left = undone(all); !left.isEmpty(); left = undone(left)) {
            readPages(left, Books.ROWS / left.size());
        }
        ask(select(all, each -> !each.isBooked && each.proceeds.needsBalances(each.account)), each -> each.proceeds.balancesRequest(),
            books::pages, (each, page) -> {
                each.proceeds.onBalances(PastBalances.of(each.account, page));
                each.fail(UnpaidReason.BAD_ACCOUNT, each.proceeds.problem);
            });
    }

    private MerchantRows.Reader begin(final MerchantSettlement each) {
        final Terms terms = each.merchant.terms();
        each.gains = confirmer.begin(each.id(), terms.cycle().cutoff(schedule.date, schedule.plan.calendar()), schedule.plan.start(),
            row -> terms.reservePpm() > 0 && each.proceeds.isDueSale(row));
        return (row, order, origin) -> {
            each.proceeds.onRow(row);
            confirmer.onRecent(each.gains, row, origin);
        };
    }

    private static List<MerchantSettlement> undone(final List<MerchantSettlement> all) {
        return select(all, each -> !each.proceeds.isDone);
    }

    private void readPages(final List<MerchantSettlement> some, final int mostRows) {
        ask(some, each -> each.proceeds.next(mostRows), books::pages, (each, page) -> {
            each.proceeds.onPage(page, each.merchant.terms().reservePpm() > 0);
            each.fail(UnpaidReason.BAD_ACCOUNT, each.proceeds.problem);
        });
    }

    private void onAccount(final MerchantSettlement each, final Account account) {
        final Merchant merchant = each.merchant;
        each.account = account;
        if (account == null || account.ledger() != schedule.plan.ledger()) {
            each.fail(UnpaidReason.BAD_ACCOUNT, "the account does not exist in the plan's ledger");
        } else if (!each.isBooked && !schedule.plan.kinds().isMerchant(account.code())) {
            each.fail(UnpaidReason.BAD_ACCOUNT,
                "has the code " + account.code()
                    + ", which is not a merchant's. Fix the number, or name the code in account-codes.merchants");
        } else if (!each.isBooked && merchant.reserveAccount() == 0 && account.creditLimit() == merchant.terms().limit(0)) {
            each.proceeds.limitIfEmpty(account, schedule.settledNs(merchant.terms()));
        }
    }
}
