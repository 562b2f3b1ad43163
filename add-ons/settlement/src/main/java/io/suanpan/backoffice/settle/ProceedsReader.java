package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.plan.AccountKinds;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.stored.Arrears;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Standing;
import io.suanpan.client.Account;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Step of a {@link Portion}: reads the merchants' postings into their {@link Takings}, and their accounts where needed. One worker. */
final class ProceedsReader {
    private final Books books;
    private final Schedule schedule;
    private final AccountKinds kinds;

    ProceedsReader(final Books books, final Schedule schedule, final AccountKinds kinds) {
        this.books = books;
        this.schedule = schedule;
        this.kinds = kinds;
    }

    /** Reads the recent postings from the bulk read, and the older ones from the accounts' statements. */
    Worklist read(final Worklist due, final MerchantRows recent, final int portion) throws IOException {
        final Worklist begun = readRecent(due, recent, portion)
            .together(slip -> !slip.takings().hasBalance(), some -> readPages(some, Takings.FIRST_ROWS))
            .together(slip -> slip.takings().needsAccount() || slip.merchant().terms().setsLimit(), this::readAccounts);
        return readOlder(begun)
            .together(slip -> slip.takings().needsStanding() && !slip.isBooked(), this::readStandings)
            .together(this::lacksAccount, this::readAccounts)
            .each(slip -> slip.account() != null && !slip.isBooked(), this::checkCode);
    }

    private static Worklist readRecent(final Worklist due, final MerchantRows recent, final int portion) throws IOException {
        final Map<Long, MerchantRows.Reader> readers = new HashMap<>();
        due.active(slip -> true).forEach(slip -> readers.put(slip.merchant().account(), (row, order) -> slip.takings().onRecent(row)));
        recent.read(portion, true, readers);
        return due.each(slip -> true, slip -> {
            slip.takings().endRecent(recent.sinceNs(slip.merchant().account()));
            return checked(slip);
        });
    }

    private Worklist readOlder(final Worklist begun) {
        final Predicate<Slip> needsMore = slip -> !slip.takings().isDone();
        Worklist read = begun;
        while (!read.active(needsMore).isEmpty()) {
            read = read.together(needsMore, some -> readPages(some, Books.ROWS / some.size()));
        }
        return read;
    }

    private List<Slip> readPages(final List<Slip> of, final int mostRows) {
        return Worklist.zip(of, books.pages(of.stream().map(slip -> slip.takings().next(mostRows)).toList()), (slip, page) -> {
            slip.takings().onPage(page, slip.merchant().terms().reservePpm() > 0);
            return checked(slip);
        });
    }

    private List<Slip> readStandings(final List<Slip> of) {
        return Worklist.zip(of, books.pages(of.stream().map(slip -> slip.takings().standingRequest()).toList()), (slip, page) -> {
            slip.takings().onStanding(Standing.of(slip.account(), page));
            return checked(slip);
        });
    }

    private static Slip checked(final Slip slip) {
        final Takings takings = slip.takings();
        return takings.problem() == null ? slip
            : slip.with(new Slip.Failure(Arrears.BAD_ACCOUNT, takings.problem(), takings.isUnexplained()));
    }

    /** A record that names its payee shows that an earlier run has checked the account's code. */
    private boolean lacksAccount(final Slip slip) {
        return slip.account() == null
            && (!slip.takings().previousRecord().hasPayee() || slip.hasSetLimit() || !schedule.plan.kinds().merchants().isEmpty());
    }

    private List<Slip> readAccounts(final List<Slip> of) {
        return Worklist.zip(of, books.accounts(of.stream().mapToLong(slip -> slip.merchant().account()).toArray()), this::withAccount);
    }

    private Slip withAccount(final Slip slip, final Account account) {
        if (account == null || account.ledger() != schedule.plan.ledger()) {
            return slip.failed(Arrears.BAD_ACCOUNT, "the account does not exist in the plan's ledger");
        }
        final Merchant merchant = slip.merchant();
        if (!slip.isBooked() && !slip.takings().isOverdue && merchant.reserveAccount() == 0
            && account.creditLimit() == merchant.terms().limit(0)) {
            slip.takings().limitIfEmpty(account, schedule.settledNs(merchant.terms()));
        }
        return slip.with(account);
    }

    private Slip checkCode(final Slip slip) {
        final int code = slip.account().code();
        if ((slip.takings().hasPrevious() ? kinds.unguarded() : kinds).isMerchant(code)) {
            return slip;
        }
        return slip.failed(Arrears.BAD_ACCOUNT,
            "has the code " + code + ", which is not a merchant's. Fix the number, or name the code in account-codes.merchants");
    }
}
