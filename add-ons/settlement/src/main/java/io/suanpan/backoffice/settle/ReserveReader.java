package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.plan.AccountKinds;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Account;
import io.suanpan.client.Flag;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import java.util.List;

/** Step of a {@link MerchantChunk}: reads the rolling reserves, and the part of each that is due for release. One worker. */
final class ReserveReader {
    private final Books books;
    private final Schedule schedule;
    private final AccountKinds kinds;

    ReserveReader(final Books books, final Schedule schedule, final AccountKinds kinds) {
        this.books = books;
        this.schedule = schedule;
        this.kinds = kinds;
    }

    /** Reads the reserves of the merchants that are not booked yet. A merchant fails if its row no longer names a reserve with money. */
    Worklist read(final Worklist merchants) {
        return merchants.together(settlement -> settlement.merchant().reserveAccount() != 0 && !settlement.isBooked(), this::readAccounts)
            .together(settlement -> settlement.reserve().balance() > 0 && dueNs(settlement) > 0, this::readMatured)
            .together(settlement -> settlement.reserve().balance() > 0 && dueNs(settlement) == 0, this::readFormerPlans)
            .together(settlement -> !settlement.isBooked() && settlement.proceeds().formerReserve() != 0
                && settlement.proceeds().formerReserve() != settlement.merchant().reserveAccount(), this::checkFormerAccounts);
    }

    /** Reads the present balances of the reserves. */
    List<MerchantSettlement> readAccounts(final List<MerchantSettlement> of) {
        return Worklist.zip(of, books.accounts(of.stream().mapToLong(settlement -> settlement.merchant().reserveAccount()).toArray()),
            this::withAccount);
    }

    private MerchantSettlement withAccount(final MerchantSettlement settlement, final Account reserve) {
        if (reserve == null || reserve.ledger() != schedule.plan.ledger()) {
            return settlement.isBooked() ? settlement : settlement.failed(UnpaidReason.BAD_ACCOUNT,
                "reserve_account " + settlement.merchant().reserveAccount() + " does not exist in the plan's ledger");
        }
        if (!settlement.isBooked() && reserve.has(Flag.NEEDS_CONFIRMATION)) {
            return settlement.failed(UnpaidReason.BAD_ACCOUNT,
                "reserve_account " + reserve.id() + " has the flag needs_confirmation. Fix the number, or open an account without it");
        }
        final boolean isKnown = settlement.proceeds().formerReserve() == reserve.id();
        if (!settlement.isBooked() && !(isKnown ? kinds.unguarded() : kinds).isReserve(reserve.code())) {
            return settlement.failed(UnpaidReason.BAD_ACCOUNT, "reserve_account " + reserve.id() + " has the code " + reserve.code()
                + ", which is not a reserve's. Fix the number, or name the code in account-codes.reserves");
        }
        return settlement.with(new MerchantSettlement.Reserve(reserve, settlement.reserve().matured()));
    }

    /** A reserve is first in, first out: all credits until an earlier run have matured. */
    private List<MerchantSettlement> readMatured(final List<MerchantSettlement> of) {
        return Worklist.zip(of,
            books.pages(of.stream().map(settlement -> credits(settlement.merchant(), dueNs(settlement)).limit(1)).toList()),
            this::withMatured);
    }

    private MerchantSettlement withMatured(final MerchantSettlement settlement, final Statement.Page newest) {
        final Account reserve = settlement.reserve().account();
        if (!newest.rows().isEmpty()) {
            return settlement.with(new MerchantSettlement.Reserve(reserve, matured(settlement.merchant(), newest.rows().get(0))));
        }
        if (newest.truncatedAtNs() == 0) {
            return settlement;
        }
        final PastBalances then = PastBalances.before(books, reserve.id(), dueNs(settlement) + 1);
        if (then == null) {
            return settlement.failed(UnpaidReason.BAD_ACCOUNT,
                "the node no longer has all postings of the reserve account. Rebuild its history");
        }
        return settlement.with(new MerchantSettlement.Reserve(reserve, then.creditsPosted()));
    }

    /** A late run does not show the age of the credits before it. The id of a kept amount does, and the book date of any other credit. */
    private long matured(final Merchant merchant, final StatementRow newest) {
        long matured = newest.creditsPosted();
        List<StatementRow> rows = List.of(newest);
        while (!rows.isEmpty()) {
            for (final StatementRow row : rows) {
                if (Step.of(row.id(), merchant.account()) == Step.KEEP) {
                    if (Step.date(row.id()).isBefore(schedule.firstKept(merchant.terms()))) {
                        return matured;
                    }
                    matured = row.creditsPosted() - row.amount();
                } else if (PastBalances.isPosting(row) && row.bookDate() != null
                    && row.bookDate().isAfter(schedule.firstKept(merchant.terms()))) {
                    matured = row.creditsPosted() - row.amount();
                }
            }
            rows = books.read(credits(merchant, rows.get(rows.size() - 1).timestampNs() - 1).limit(Proceeds.FIRST_ROWS)).rows();
        }
        return matured;
    }

    /** This plan has no run that is old enough, but a former plan can have kept money that is due. */
    private List<MerchantSettlement> readFormerPlans(final List<MerchantSettlement> of) {
        final long beforeNs = schedule.runs.all().stream().mapToLong(Run::begunNs).min().orElse(schedule.untilNs) - 1;
        return Worklist.zip(of, books.pages(of.stream().map(settlement -> credits(settlement.merchant(), beforeNs).limit(1)).toList()),
            (settlement, newest) -> settlement
                .with(new MerchantSettlement.Reserve(settlement.reserve().account(), keptLongAgo(settlement.merchant(), newest.rows()))));
    }

    /** Credits of the reserve up to the newest one whose id shows that it is due. */
    private long keptLongAgo(final Merchant merchant, final List<StatementRow> newest) {
        List<StatementRow> rows = newest;
        while (!rows.isEmpty()) {
            for (final StatementRow row : rows) {
                if (Step.of(row.id(), merchant.account()) == Step.KEEP
                    && Step.date(row.id()).isBefore(schedule.firstKept(merchant.terms()))) {
                    return row.creditsPosted();
                }
            }
            rows = books.read(credits(merchant, rows.get(rows.size() - 1).timestampNs() - 1).limit(Proceeds.FIRST_ROWS)).rows();
        }
        return 0;
    }

    private List<MerchantSettlement> checkFormerAccounts(final List<MerchantSettlement> of) {
        return Worklist.zip(of, books.accounts(of.stream().mapToLong(settlement -> settlement.proceeds().formerReserve()).toArray()),
            (settlement, former) -> {
                if (Books.free(former) <= 0) {
                    return settlement;
                }
                return settlement.failed(UnpaidReason.LOST_RESERVE,
                    "has a reserve of " + schedule.plan.money(Books.free(former)) + " on account "
                        + former.id() + ". Keep that as its reserve_account until it is empty, or move the money");
            });
    }

    private long dueNs(final MerchantSettlement settlement) {
        return schedule.reserveDueNs(settlement.merchant().terms());
    }

    private static Statement credits(final Merchant merchant, final long toNs) {
        return Statement.of(merchant.reserveAccount()).creditsOnly().newestFirst().toNs(toNs);
    }
}
