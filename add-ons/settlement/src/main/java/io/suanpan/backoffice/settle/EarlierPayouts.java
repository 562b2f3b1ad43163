package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutReader;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.Step;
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

/** Checks whether an unclear payout of a merchant's former plan suspends the merchant. One thread. */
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

    /** Returns the settlement, which has failed if such a payout exists. */
    MerchantSettlement check(final MerchantSettlement settlement) {
        final Proceeds proceeds = settlement.proceeds();
        final long merchant = settlement.merchant().account();
        final Transfer last = proceeds.endsAtStart && proceeds.balance() > 0 ? beforeStart(merchant) : proceeds.ofFormerPlan();
        final List<LocalDate> dates = new ArrayList<>(proceeds.cameBack);
        if (last != null) {
            final Runs runs = formerRuns.computeIfAbsent(PayoutRecord.of(last).controlAccount(), id -> new Runs(books, id));
            runs.all().stream().filter(run -> runs.isWatched(run, RunAttribute.HARMLESS)).map(Run::bookDate).forEach(dates::add);
        }
        if (dates.isEmpty()) {
            return settlement;
        }
        return settlement.failed(UnpaidReason.UNCLEAR_PAYOUT, read(dates, merchant).stream().filter(Payout::holdsBackMerchant).findFirst()
            .map(payout -> "payout " + payout.number + " of the plan with control-account " + payout.controlAccount() + ": "
                + payout.problem())
            .orElse(null));
    }

    /** Payouts that other plans have made on some dates. */
    private List<Payout> read(final List<LocalDate> dates, final long merchant) {
        return new PayoutReader(books).complete(records(dates.stream().distinct(), merchant)
            .filter(hold -> hold.amount() > 0 && PayoutRecord.of(hold).controlAccount() != schedule.plan.controlAccount())
            .map(hold -> new Payout(PayoutNumber.ofStep(hold.id(), merchant), hold)).collect(Collectors.toCollection(ArrayList::new)));
    }

    /** The last record of a merchant whose rows the plan's start has left unread; null = no plan has settled it. */
    private Transfer beforeStart(final long merchant) {
        final LocalDate oldest = books.pages(List.of(Statement.of(merchant).limit(Proceeds.FIRST_ROWS))).get(0).rows().stream()
            .map(StatementRow::bookDate).filter(Objects::nonNull).findFirst().orElse(schedule.plan.start().minusDays(Books.BATCH));
        for (LocalDate end = schedule.plan.start(); end.isAfter(oldest); end = end.minusDays(DAYS)) {
            final Transfer last = records(end.minusDays(DAYS).datesUntil(end), merchant).reduce((older, newer) -> newer).orElse(null);
            if (last != null) {
                return last;
            }
        }
        return null;
    }

    private Stream<Transfer> records(final Stream<LocalDate> dates, final long merchant) {
        return books.records(dates.map(date -> Step.PAYOUT.id(date, merchant)).toList()).stream()
            .filter(record -> record.result() == Reason.OK);
    }
}
