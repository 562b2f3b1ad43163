package io.suanpan.backoffice.settle;

import static io.suanpan.backoffice.settle.MerchantSettlement.ask;
import static io.suanpan.backoffice.settle.MerchantSettlement.select;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Account;
import io.suanpan.client.Flag;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Step of a {@link MerchantChunk}: reads the rolling reserves, and the part of each that is due for release. */
record ReserveReader(Books books, Schedule schedule) {
    /** Reads the reserves of some merchants. One fails if its row names the reserve of another, or no longer names its own. */
    void read(final List<MerchantSettlement> some) {
        readAccounts(some);
        ask(select(some, each -> each.reserveBalance() > 0), each -> credits(each, 0).limit(2), books::pages,
            (each, newest) -> newest.rows().forEach(row -> requireOwn(each, row)));
        ask(select(some, each -> each.reserveBalance() > 0), each -> credits(each, maturedNs(each)).limit(1), books::pages, this::onNewest);
        ask(select(some, each -> each.proceeds.formerReserve != 0 && each.proceeds.formerReserve != each.merchant.reserveAccount()),
            each -> each.proceeds.formerReserve, books::accounts, (each, former) -> {
                if (Books.free(former) > 0) {
                    each.fail(UnpaidReason.LOST_RESERVE, "has a reserve of " + schedule.plan.money(Books.free(former)) + " on account "
                        + former.id() + ". Keep that as its reserve_account until it is empty, or move the money");
                }
            });
    }

    /** Reads the present balances of the reserves. */
    void readAccounts(final List<MerchantSettlement> some) {
        ask(select(some, each -> each.merchant.reserveAccount() != 0), each -> each.merchant.reserveAccount(), books::accounts,
            (each, reserve) -> {
                each.reserve = reserve;
                if (!each.isBooked && fault(reserve) != null) {
                    each.fail(UnpaidReason.BAD_ACCOUNT, "reserve_account " + each.merchant.reserveAccount() + fault(reserve));
                }
            });
    }

    /** Sales that are due and that no bill has confirmed, whatever fees and refunds have left of them to withhold. */
    long unconfirmedSales(final MerchantSettlement each) {
        if (each.merchant.terms().reservePpm() == 0 || each.confirmation == null) {
            return 0;
        }
        final Map<UUID, Long> byBreak = new HashMap<>();
        each.waiting().stream().filter(claim -> claim.cause().isSale())
            .forEach(claim -> byBreak.merge(claim.item(), claim.amount(), Math::addExact));
        schedule.unbilledSales.of(books, each.id()).stream().filter(each.confirmation::isConfirmedButFor)
            .forEach(sale -> byBreak.merge(sale.item(), sale.amount(), Math::max));
        return byBreak.values().stream().reduce(each.confirmation.openSales, Math::addExact);
    }

    /** No list shows the rows of other plans, so the account's own credits tell whose reserve it has. */
    private static void requireOwn(final MerchantSettlement each, final StatementRow credit) {
        final long owner = credit.debitAccountId();
        if (owner != each.id() && SettlementStep.of(credit.id(), owner) == SettlementStep.KEEP
            && credit.creditsPosted() > each.reserve.debitsPosted()) {
            each.fail(UnpaidReason.BAD_ACCOUNT, "reserve_account " + each.reserve.id() + " has the reserve of account " + owner
                + ". Give each merchant a reserve_account of its own, and move its part there");
        }
    }

    private String fault(final Account reserve) {
        if (reserve == null || reserve.ledger() != schedule.plan.ledger()) {
            return " does not exist in the plan's ledger";
        }
        if (reserve.has(Flag.NEEDS_CONFIRMATION)) {
            return " has the flag needs_confirmation. Fix the number, or open an account without it";
        }
        return schedule.plan.kinds().isReserve(reserve.code()) ? null
            : " has the code " + reserve.code() + ", which is not a reserve's. Fix the number, or name the code in account-codes.reserves";
    }

    /** If this plan has no run that is old enough, a former plan can have kept money that is due. */
    private long maturedNs(final MerchantSettlement each) {
        final long dueNs = schedule.reserveDueNs(each.merchant.terms());
        return dueNs > 0 ? dueNs : schedule.runs.all().stream().mapToLong(Run::begunNs).min().orElse(schedule.untilNs) - 1;
    }

    /** A reserve is first in, first out: all credits until an earlier run have matured. */
    private void onNewest(final MerchantSettlement each, final Statement.Page newest) {
        final long dueNs = schedule.reserveDueNs(each.merchant.terms());
        if (!newest.rows().isEmpty() || newest.truncatedAtNs() == 0 || dueNs == 0) {
            each.matured = matured(each, newest.rows(), dueNs > 0);
            return;
        }
        final PastBalances then = PastBalances.before(books, each.reserve.id(), dueNs + 1);
        if (then == null) {
            each.fail(UnpaidReason.BAD_ACCOUNT, "the node no longer has all postings of the reserve account. Rebuild its history");
        } else {
            each.matured = then.creditsPosted();
        }
    }

    /**
     * A late run does not show the age of the credits before it. The id of a kept amount does, and the book date of any other credit.
     *
     * @param isAfterRun whether a run of this plan that is old enough has followed the rows. Otherwise only a kept amount is evidence
     */
    private long matured(final MerchantSettlement each, final List<StatementRow> newest, final boolean isAfterRun) {
        final LocalDate firstKept = schedule.firstKept(each.merchant.terms());
        long matured = newest.isEmpty() ? 0 : newest.getFirst().creditsPosted();
        List<StatementRow> rows = newest;
        while (!rows.isEmpty()) {
            for (final StatementRow row : rows) {
                requireOwn(each, row);
                final boolean isKept = SettlementStep.of(row.id(), each.id()) == SettlementStep.KEEP;
                if (isKept && SettlementStep.date(row.id()).isBefore(firstKept)) {
                    return isAfterRun ? matured : row.creditsPosted();
                }
                if (isKept || (PastBalances.isPosting(row) && row.bookDate() != null && row.bookDate().isAfter(firstKept))) {
                    matured = row.creditsPosted() - row.amount();
                }
            }
            rows = books.read(credits(each, rows.getLast().timestampNs() - 1).limit(Proceeds.FIRST_ROWS)).rows();
        }
        return isAfterRun ? matured : 0;
    }

    private static Statement credits(final MerchantSettlement each, final long toNs) {
        return Statement.of(each.merchant.reserveAccount()).creditsOnly().newestFirst().toNs(toNs);
    }
}
