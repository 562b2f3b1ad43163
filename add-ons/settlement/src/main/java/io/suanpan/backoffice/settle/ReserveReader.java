package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.plan.AccountKinds;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.stored.Arrears;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Standing;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.client.Account;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import java.util.List;

/** Step of a {@link Portion}: reads the rolling reserves, and the part of each that is due for release. One worker. */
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
        return merchants.together(slip -> slip.merchant().reserveAccount() != 0 && !slip.isBooked(), this::readAccounts)
            .together(slip -> slip.reserve().balance() > 0 && dueNs(slip) > 0, this::readMatured)
            .together(slip -> !slip.isBooked() && slip.takings().formerReserve() != 0
                && slip.takings().formerReserve() != slip.merchant().reserveAccount(), this::checkFormerAccounts);
    }

    /** Reads the present balances of the reserves. */
    List<Slip> readAccounts(final List<Slip> of) {
        return Worklist.zip(of, books.accounts(of.stream().mapToLong(slip -> slip.merchant().reserveAccount()).toArray()),
            this::withAccount);
    }

    private Slip withAccount(final Slip slip, final Account reserve) {
        if (reserve == null || reserve.ledger() != schedule.plan.ledger()) {
            return slip.isBooked() ? slip : slip.failed(Arrears.BAD_ACCOUNT,
                "reserve_account " + slip.merchant().reserveAccount() + " does not exist in the plan's ledger");
        }
        final boolean isKnown = slip.takings().formerReserve() == reserve.id();
        if (!slip.isBooked() && !(isKnown ? kinds.unguarded() : kinds).isReserve(reserve.code())) {
            return slip.failed(Arrears.BAD_ACCOUNT, "reserve_account " + reserve.id() + " has the code " + reserve.code()
                + ", which is not a reserve's. Fix the number, or name the code in account-codes.reserves");
        }
        return slip.with(new Slip.Reserve(reserve, slip.reserve().matured()));
    }

    /** A reserve is first in, first out: all credits until an earlier run have matured. */
    private List<Slip> readMatured(final List<Slip> of) {
        return Worklist.zip(of, books.pages(of.stream().map(slip -> credits(slip.merchant(), dueNs(slip)).limit(1)).toList()),
            this::withMatured);
    }

    private Slip withMatured(final Slip slip, final Statement.Page newest) {
        final Account reserve = slip.reserve().account();
        if (!newest.rows().isEmpty()) {
            return slip.with(new Slip.Reserve(reserve, matured(slip.merchant(), newest.rows().get(0))));
        }
        if (newest.truncatedAtNs() == 0) {
            return slip;
        }
        final Standing then = Standing.before(books, reserve.id(), dueNs(slip) + 1);
        if (then == null) {
            return slip.failed(Arrears.BAD_ACCOUNT, "the node no longer has all postings of the reserve account. Rebuild its history");
        }
        return slip.with(new Slip.Reserve(reserve, then.creditsPosted()));
    }

    /** A new plan settles earlier dates late, so its runs do not show the age of what another plan has kept. The ids do. */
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
                }
            }
            rows = books.read(credits(merchant, rows.get(rows.size() - 1).timestampNs() - 1).limit(Takings.FIRST_ROWS)).rows();
        }
        return matured;
    }

    private List<Slip> checkFormerAccounts(final List<Slip> of) {
        return Worklist.zip(of, books.accounts(of.stream().mapToLong(slip -> slip.takings().formerReserve()).toArray()), (slip, former) -> {
            if (Books.free(former) <= 0) {
                return slip;
            }
            return slip.failed(Arrears.LOST_RESERVE, "has a reserve of " + schedule.plan.money(Books.free(former)) + " on account "
                + former.id() + ". Keep that as its reserve_account until it is empty, or move the money");
        });
    }

    private long dueNs(final Slip slip) {
        return schedule.reserveDueNs(slip.merchant().terms());
    }

    private static Statement credits(final Merchant merchant, final long toNs) {
        return Statement.of(merchant.reserveAccount()).creditsOnly().newestFirst().toNs(toNs);
    }
}
