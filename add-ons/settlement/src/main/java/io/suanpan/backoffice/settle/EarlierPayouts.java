package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutReader;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a merchant's last settlement, in whichever plan. It has the last bank account, and an unclear payout of a former plan suspends the
 * merchant. One thread.
 */
final class EarlierPayouts {
    /** Days whose records one request reads. */
    private static final int DAYS = 45;

    private final Books books;
    private final Schedule schedule;
    private final Map<Long, Runs> formerRuns = new HashMap<>();

    EarlierPayouts(final Books books, final Schedule schedule) {
        this.books = books;
        this.schedule = schedule;
    }

    void check(final MerchantSettlement settlement) {
        final Proceeds proceeds = settlement.proceeds;
        final Transfer last = proceeds.endsAtStart || (proceeds.previous == null && proceeds.forgottenNs != 0) ? search(settlement)
            : proceeds.previous;
        final List<LocalDate> dates = new ArrayList<>(proceeds.cameBack);
        if (last != null && PayoutRecord.of(last).controlAccount() != schedule.plan.controlAccount()) {
            final Runs runs = formerRuns.computeIfAbsent(PayoutRecord.of(last).controlAccount(), id -> new Runs(books, id));
            runs.all().stream().filter(run -> runs.isWatched(run, RunAttribute.HARMLESS)).map(Run::bookDate).forEach(dates::add);
        }
        read(dates, settlement.id()).stream().filter(Payout::holdsBackMerchant).findFirst()
            .ifPresent(payout -> settlement.fail(UnpaidReason.UNCLEAR_PAYOUT,
                "payout " + payout.number + " of the plan with control-account " + payout.controlAccount() + ": " + payout.problem()));
    }

    /** Payouts that other plans have made on some dates. */
    private List<Payout> read(final List<LocalDate> dates, final long merchant) {
        return new PayoutReader(books).complete(records(dates.stream().distinct(), merchant)
            .filter(hold -> hold.amount() > 0 && PayoutRecord.of(hold).controlAccount() != schedule.plan.controlAccount())
            .map(hold -> new Payout(PayoutNumber.ofStep(hold.id(), merchant), hold)).collect(Collectors.toCollection(ArrayList::new)));
    }

    /**
     * Finds the last record before the rows that were read, and its bank account; null = there is none. Any debit that the node has
     * forgotten can have been a payout, to any bank account.
     */
    private Transfer search(final MerchantSettlement settlement) {
        final Statement.Page first = books.pages(List.of(Statement.of(settlement.id()).limit(Proceeds.FIRST_ROWS))).getFirst();
        final LocalDate start = schedule.plan.start();
        final LocalDate oldest = first.rows().stream().map(StatementRow::bookDate).filter(Objects::nonNull).findFirst()
            .orElse(start.minusDays(Books.BATCH));
        for (LocalDate end = start; settlement.proceeds.endsAtStart && end.isAfter(oldest); end = end.minusDays(DAYS)) {
            final Transfer last = records(end.minusDays(DAYS).datesUntil(end), settlement.id()).reduce((_, newer) -> newer).orElse(null);
            if (last != null) {
                settlement.proceeds.lastPayee = PayoutRecord.of(last).payee();
                return last;
            }
        }
        final long forgottenNs = Math.max(first.truncatedAtNs(), settlement.proceeds.forgottenNs);
        if (forgottenNs != 0) {
            final PastBalances then = PastBalances.before(books, settlement.id(), forgottenNs);
            if (then == null || then.debitsPosted() > 0 || then.debitsPending() > 0) {
                settlement.proceeds.lastPayee = PayoutRecord.FORGOTTEN_PAYEE;
            }
        }
        return null;
    }

    private Stream<Transfer> records(final Stream<LocalDate> dates, final long merchant) {
        return books.records(dates.map(date -> SettlementStep.PAYOUT.id(date, merchant)).toList()).stream()
            .filter(record -> record.result() == Reason.OK);
    }
}
